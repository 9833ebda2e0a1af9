//! `alter-configs` and `create-topic`: what is refused, what is only stored, and whose value counts.

use crate::fixtures::one_partition;
use partitura_engine::base::{BrokerId, ErrorCode, MS, Micros, SECOND};
use partitura_engine::log::LogConfig;
use partitura_engine::sim::World;
use std::borrow::Cow;

/// The error and the reason of each entry that the action leaves.
fn not_done(action: &str) -> Vec<(Option<ErrorCode>, Cow<'static, str>)> {
    let world = one_partition(1).at(2 * SECOND, action).play(2_100 * MS);
    world
        .not_done()
        .iter()
        .map(|entry| (entry.error, entry.why.clone()))
        .collect()
}

#[test]
fn a_wrong_name_or_value_is_refused() {
    let error = |action: &str| not_done(action).pop().and_then(|(error, _)| error);
    for config in [
        "retention.ms=5s",
        "flush.messages=0",
        "flush.ms=-7",
        "file.delete.delay.ms=-1",
        "message.timestamp.type=Foo",
        "follower.replication.throttled.replicas=all",
        "no.such=1",
    ] {
        let action = format!("alter-configs:topics/orders:{config}");
        assert_eq!(error(&action), Some(ErrorCode::InvalidConfig), "{config}");
    }
    assert_eq!(
        error("alter-configs:groups/g:no.such=1"),
        Some(ErrorCode::InvalidConfig)
    );
    for action in [
        "alter-configs:brokers/:log.retention.ms=5s",
        "alter-configs:clients/shop:foo=1",
        "alter-configs:clients/shop:request_percentage=0",
        "create-topic:new:partitions=many",
    ] {
        assert_eq!(error(action), Some(ErrorCode::InvalidRequest), "{action}");
    }
}

#[test]
fn a_topic_with_a_wrong_config_is_not_created() {
    let world = one_partition(1)
        .at(2 * SECOND, "create-topic:new:partitions=1,flush.messages=0")
        .play(3 * SECOND);
    assert_eq!(world.not_done()[0].error, Some(ErrorCode::InvalidConfig));
    assert!(world.metadata().topic("new").is_none());
}

#[test]
fn a_config_that_is_only_stored_is_listed() {
    for (action, why) in [
        ("clients/shop:request_percentage=5", World::NOT_SIMULATED),
        ("brokers/:num.io.threads=9", World::NOT_SIMULATED),
        ("brokers/:log.retension.ms=9", World::NOT_SIMULATED),
        ("topics/orders:preallocate=true", World::NOT_SIMULATED),
        ("topics/orders:flush.ms=5", World::NO_FLUSHER),
    ] {
        assert_eq!(
            not_done(&format!("alter-configs:{action}")),
            [(None, why.into())],
            "{action}"
        );
    }
    assert_eq!(not_done("alter-configs:brokers/:log.retention.ms=5000"), []);
}

#[test]
fn the_value_of_the_topic_comes_before_that_of_the_broker_and_that_of_the_cluster() {
    let retention = |settings: &[(&str, &str)], more: &[(Micros, &str)]| {
        let defaults = [
            (2 * SECOND, "alter-configs:brokers/:log.retention.ms=5000"),
            (2 * SECOND, "alter-configs:brokers/2:log.retention.ms=7000"),
        ];
        let world = one_partition(1)
            .settings(settings)
            .actions(&defaults)
            .actions(more)
            .play(5 * SECOND);
        let (topic, _) = world.metadata().topic("orders").unwrap();
        [1, 2].map(|id| {
            let mut replicas = world.running_broker(BrokerId(id)).unwrap().replicas();
            let (_, replica) = replicas.find(|(partition, _)| partition.topic == topic).unwrap();
            replica.log().config().text("retention.ms").unwrap()
        })
    };
    let usual = LogConfig::default().text("retention.ms").unwrap();
    assert_eq!(retention(&[], &[]), ["5000", "7000"]);
    assert_eq!(retention(&[("retention.ms", "9000")], &[]), ["9000", "9000"]);
    let own = format!("alter-configs:topics/orders:retention.ms={usual}");
    assert_eq!(retention(&[], &[(3 * SECOND, &own)]), [&*usual, &*usual]);
    assert_eq!(
        retention(&[], &[(3 * SECOND, "alter-configs:brokers/:log.retention.ms")]),
        [&*usual, "7000"]
    );
}
