//! Contradictions between settings are reported with the settings' names.

use super::command::MAX_SENT_BYTES;
use super::*;
use crate::apps::workload::{Burst, KeyRule};
use crate::command::Command;

fn message(change: impl Fn(&mut Setup)) -> String {
    let mut setup = Setup::new(1, "topic");
    change(&mut setup);
    validate(&setup).unwrap_err().message
}

#[test]
fn the_defaults_are_valid() {
    assert_eq!(validate(&Setup::new(1, "topic")), Ok(()));
}

#[test]
fn contradicting_settings_are_reported_by_name() {
    let copies = message(|setup| setup.brokers = 1);
    assert_eq!(
        copies,
        "replication.factor is 3, but there is only 1 broker: each replica needs its own"
    );
    let roles = message(|setup| {
        (setup.controllers, setup.combined) = (3, true);
        (setup.brokers, setup.topics[0].replication_factor) = (2, 2);
    });
    assert_eq!(
        roles,
        "process.roles is broker,controller, but there are 3 controllers and only 2 brokers: each needs a broker to live \
         with"
    );
    assert_eq!(
        message(|setup| setup.controllers = 6),
        "controllers must be 1 to 5, not 6"
    );
    let crash = crate::setup::parse_action("crash:b4").unwrap();
    assert_eq!(
        message(|setup| setup.commands = vec![(0, crash.clone())]),
        "crash:b4: there is no b4, only b1 to b3"
    );
    let delivery = message(|setup| setup.topics[0].producer.delivery_timeout_us = Some(30_000_000));
    assert_eq!(
        delivery,
        "delivery.timeout.ms is 30000, but must be at least linger.ms + request.timeout.ms = 30005"
    );
    assert!(message(|setup| setup.groups[0].consumer.session_timeout_us = 1_000_000).contains("6000 to 1800000"));
    assert!(
        message(|setup| setup.groups[0].consumer.heartbeat_interval_us = 45_000_000)
            .contains("below session.timeout.ms")
    );
    assert!(message(|setup| setup.topics[0].workload.rate.per_second = 5).contains("own.keys is empty"));
    assert!(message(|setup| setup.racks = vec!["a".into()]).contains("1 brokers have a rack"));
    assert!(message(|setup| setup.network.client.latency_us = 0).contains("at least 0.01"));
    assert_eq!(
        message(|setup| setup.topics[0].partitions = 0),
        "partitions must be 1 to 128, not 0"
    );
    let burst = Burst {
        from_us: 5,
        until_us: 5,
        per_second: 0,
    };
    assert_eq!(
        message(|setup| setup.topics[0].workload.rate.bursts = vec![burst]),
        "a burst must end after it has begun"
    );
}

#[test]
fn settings_with_which_kafka_does_not_start_are_rejected() {
    let refused = |settings: &[(&str, &str)]| {
        let mut setup = Setup::new(1, "topic");
        let settings = settings
            .iter()
            .map(|(name, value)| (Setting::find(name).unwrap(), (*value).to_owned()));
        let applied = crate::setup::apply_all(
            &settings
                .map(|(setting, value)| (setting.into(), value))
                .collect::<Vec<_>>(),
            &mut setup,
        );
        match applied {
            Err(error) => Some(error.to_string()),
            Ok(()) => validate(&setup).err().map(|problem| problem.message),
        }
    };
    let cases: [(&[(&str, &str)], &str); 8] = [
        (
            &[("max.in.flight.requests.per.connection", "6")],
            "Kafka refuses more than 5",
        ),
        (&[("enable.idempotence", "true"), ("acks", "1")], "set acks to all"),
        (&[("enable.idempotence", "true"), ("retries", "0")], "allow retries"),
        (
            &[("group.protocol", "consumer"), ("session.timeout.ms", "20000")],
            "put it back to 45000",
        ),
        (
            &[("group.protocol", "consumer"), ("heartbeat.interval.ms", "1000")],
            "put it back to 3000",
        ),
        (
            &[
                ("group.protocol", "consumer"),
                ("partition.assignment.strategy", "range"),
            ],
            "use group.remote.assignor",
        ),
        (
            &[("group.remote.assignor", "range")],
            "cannot be set with group.protocol=classic",
        ),
        (&[("replica.lag.time.max.ms", "200")], "brokers do not start"),
    ];
    for (settings, part) in cases {
        let message = refused(settings).unwrap_or_default();
        assert!(message.contains(part), "{settings:?}: {message:?}");
    }
    for starts in [
        &[("acks", "1")][..],
        &[("retries", "0")],
        &[
            ("enable.idempotence", "false"),
            ("max.in.flight.requests.per.connection", "6"),
        ],
        &[("linger.ms", "119999")], // The default of delivery.timeout.ms grows with linger.ms.
    ] {
        assert_eq!(refused(starts), None, "{starts:?}");
    }
}

#[test]
fn commands_beyond_their_limits_are_rejected() {
    assert!(check_command(&Command::Rate(2_000_000)).is_err());
    assert!(
        check_command(&Command::Consumers(65))
            .unwrap_err()
            .message
            .contains("0 to 64")
    );
    let value = "x".repeat(MAX_SENT_BYTES + 1);
    assert!(
        check_command(&Command::Send {
            key: None,
            value,
            partition: None,
        })
        .unwrap_err()
        .message
        .contains("not 1001")
    );
    assert_eq!(check_command(&Command::Key(KeyRule::Subject)), Ok(()));
}

#[test]
fn a_link_without_bandwidth_is_reported_by_that_name() {
    assert_eq!(
        message(|setup| setup.network.client.bytes_per_s = 0),
        "network.bytes.per.second must be above 0, on every link"
    );
}

#[test]
fn a_setting_of_classic_groups_is_refused_with_the_name_of_the_streams_protocol() {
    let mut setup = Setup::new(1, "topic");
    Setting::GROUP_PROTOCOL.apply("streams", &mut setup).unwrap();
    Setting::SESSION_TIMEOUT_MS.apply("20000", &mut setup).unwrap();
    let message = group_protocol(&setup, GroupIndex(0)).unwrap_err().message;
    assert!(message.contains("no effect with group.protocol=streams"), "{message}");
}
