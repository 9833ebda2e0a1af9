//! The rules about producers. Their runs use all pasted settings of the producer, so a remedy must work together with
//! those.

use super::rule::{Check, Criterion, Harm, Rule};
use crate::client_check::{is_idempotent, number_or_default};
use crate::cluster::{Role, Settings};
use crate::remedy_plan::Change;
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::observe::Measure;
use partitura_engine::setup::Setting;
use partitura_format::joined;

const DELIVERY: &Setting = Setting::DELIVERY_TIMEOUT_MS;
const IN_FLIGHT: &Setting = Setting::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
const SESSION: &Setting = Setting::BROKER_SESSION_TIMEOUT_MS;

pub(super) static RULES: [Rule; 5] = [
    Rule {
        title: "acks is not all",
        fault_description: "The followers are a moment behind, and the leader is killed.",
        harm: Harm::LOST,
        check: Check::Client(Role::Producer, |client, _| {
            let change = Change::default().with(Setting::ACKS, "all");
            (client.settings.value(Setting::ACKS)? != "all").then(|| without_new_duplicates(change, &client.settings))
        }),
        inject_faults: |moment| {
            let (leader, followers) = moment.replicas.split_at(1);
            let followers = joined(followers.iter().map(|id| format!("b{id}")), ",");
            moment.script.set(Setting::RATE, 200);
            // The delay must exceed `linger.ms`. Otherwise a follower's fetch waits at the leader and gets each batch
            // at once.
            let delay_ms = number_or_default(moment.client, Setting::LINGER_MS).min(1_000) + 100;
            moment.script.act(
                moment.at_ms - 3_000,
                format!("impair:b{}:{followers}:{delay_ms}:0", leader[0]),
            );
            moment.act(0, "crash", leader);
            12
        },
        remark: None,
    },
    Rule {
        title: "The producer is not idempotent",
        fault_description: "The answers of a leader do not reach the producer until its request times out.",
        harm: Harm::new("stored records twice", Criterion::Grows(Measure::DUPLICATED)),
        check: Check::Client(Role::Producer, |client, _| {
            can_duplicate(&client.settings).then(|| with_idempotence(Change::default(), &client.settings))
        }),
        inject_faults: |moment| {
            // A short timeout keeps the run short. It must leave time to send again.
            let timeout_ms = (number_or_default(moment.client, DELIVERY) / 4).clamp(1, 2_000);
            let given = moment
                .script
                .value(Setting::REQUEST_TIMEOUT_MS)
                .and_then(|given| given.parse().ok());
            moment
                .script
                .set(Setting::REQUEST_TIMEOUT_MS, timeout_ms.min(given.unwrap_or(u64::MAX)));
            moment
                .script
                .act(moment.at_ms, format!("cut-one-way:b{}:p", moment.replicas[0]));
            moment.script.act(moment.at_ms + timeout_ms * 3 / 2, "heal");
            6
        },
        remark: None,
    },
    Rule {
        title: "Few retries",
        fault_description: "Only one replica is up for about 10 s. The producer has acks=all, and min.insync.replicas is 2.",
        harm: Harm::FAILED,
        check: Check::Client(Role::Producer, |client, brokers| {
            has_few_retries(&client.settings).then(|| longer_retries(&client.settings, brokers))
        }),
        inject_faults: |moment| {
            moment.script.set(Setting::ACKS, "all");
            moment.act(0, "stop", &moment.replicas[1..]);
            moment.act(7_000, "start", &moment.replicas[1..]);
            15
        },
        remark: None,
    },
    Rule {
        title: "A short delivery.timeout.ms",
        fault_description: "The leader is killed, or its machine stops answering.",
        harm: Harm::FAILED,
        check: Check::Client(Role::Producer, |client, brokers| {
            has_short_timeout(&client.settings, brokers).then(|| longer_retries(&client.settings, brokers))
        }),
        inject_faults: |moment| {
            moment.with_broker_settings(&[SESSION]);
            moment.act(
                0,
                if moment.pair_index % 2 == 0 { "crash" } else { "pause" },
                &moment.replicas[..1],
            );
            (number_or_default(moment.brokers, SESSION) / 1_000).min(300) + 16
        },
        remark: None,
    },
    Rule {
        title: "Java and librdkafka hash keys differently",
        fault_description: "Nothing fails. Both write the same keys.",
        harm: Harm::new(
            "put the records of one key into two partitions, where they have no ordering",
            Criterion::Above(Measure::KEYS_SPREAD, 0),
        ),
        check: Check::TwoHashes,
        inject_faults: |moment| {
            let second = if moment.is_remedied {
                "murmur2_random"
            } else {
                "consistent_random"
            };
            moment.script.set(Setting::SUBJECTS, "all");
            moment.script.set(Setting::OWN_KEYS, "anna,ben,carla,dora,emil,fred");
            moment
                .script
                .set(Setting::PARTITIONER_CLASS, format!("default,{second}"));
            1
        },
        remark: Some("The keys of these producers change their partitions once. Let the consumers catch up first."),
    },
];

fn can_duplicate(settings: &Settings) -> bool {
    // Duplicates come from retries, and a producer with `acks=0` gets no response to retry on.
    settings.value(Setting::ACKS) != Some("0")
        && settings.value(Setting::RETRIES) != Some("0")
        && !is_idempotent(settings)
}

/// Adds `enable.idempotence=true` to `change`, with the `acks` and in-flight limit that it requires.
fn with_idempotence(change: Change, settings: &Settings) -> Change {
    let has_many = settings.number(IN_FLIGHT) > Some(ProducerConfig::MAX_IN_FLIGHT.into());
    let needs_acks = settings.value(Setting::ACKS) == Some("1") && !change.sets(Setting::ACKS);
    let change = change
        .with(Setting::ENABLE_IDEMPOTENCE, true)
        .with_if(needs_acks, Setting::ACKS, "all");
    change.with_if(has_many, IN_FLIGHT, ProducerConfig::MAX_IN_FLIGHT)
}

fn has_few_retries(settings: &Settings) -> bool {
    settings.number(Setting::RETRIES).is_some_and(|retries| retries < 100)
}

/// Whether `delivery.timeout.ms` is shorter than a failover: the broker session timeout, plus the time until the
/// producer learns of the new leader.
fn has_short_timeout(settings: &Settings, brokers: &Settings) -> bool {
    let failover_ms = number_or_default(brokers, SESSION).saturating_add(5_000);
    settings.number(DELIVERY).is_some_and(|timeout| timeout < failover_ms)
}

/// Returns a change that raises `retries` and `delivery.timeout.ms` where they are too low. A record fails when either
/// runs out, so one remedy covers both.
fn longer_retries(settings: &Settings, brokers: &Settings) -> Change {
    let timeout_ms = number_or_default(brokers, SESSION)
        .saturating_mul(2)
        .clamp(120_000, i32::MAX as u64);
    let change = Change::default().with_if(has_few_retries(settings), Setting::RETRIES, i32::MAX);
    let change = change.with_if(has_short_timeout(settings, brokers), DELIVERY, timeout_ms);
    without_new_duplicates(change, settings)
}

/// Adds idempotence to `change` if the producer could otherwise start to write duplicates, even in combination with a
/// second remedy.
fn without_new_duplicates(change: Change, settings: &Settings) -> Change {
    // With `acks=0` and `retries=0`, duplicates appear only after both remedies. Idempotence needs both too, so each
    // remedy makes all three changes.
    let remedied = change.applied_to(settings);
    let lacks_both = settings.value(Setting::ACKS) == Some("0") && settings.value(Setting::RETRIES) == Some("0");
    if lacks_both && settings.value(Setting::ENABLE_IDEMPOTENCE) == Some("false") {
        let change = change
            .with_if(remedied.value(Setting::ACKS) == Some("0"), Setting::ACKS, "all")
            .with_if(has_few_retries(&remedied), Setting::RETRIES, i32::MAX);
        with_idempotence(change, settings)
    } else if !can_duplicate(settings) && can_duplicate(&remedied) {
        with_idempotence(change, settings)
    } else {
        change
    }
}
