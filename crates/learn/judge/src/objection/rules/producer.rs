//! The rules about producers. Their runs use all settings of the producer, so a remedy must work together with
//! those.

use crate::objection::change::Change;
use crate::objection::rule::{Check, Criterion, Harm, Rule};
use crate::objection::settings::Settings;
use partitura_engine::client::producer::ProducerConfig;
use partitura_engine::observe::Metric;
use partitura_engine::setup::Setting;
use partitura_format::joined;

const DELIVERY: &Setting = Setting::DELIVERY_TIMEOUT_MS;
const IN_FLIGHT: &Setting = Setting::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION;
/// The length of a failover: the default `broker.session.timeout.ms`, plus the time until the producer learns of the
/// new leader.
const FAILOVER_MS: u64 = 9_000 + 5_000;

pub(super) static RULES: [Rule; 5] = [
    Rule {
        title: "acks is not all",
        fault_description: "The followers are a moment behind, and the leader is killed.",
        harm: Harm::LOST,
        check: Check::Producer(|client| {
            let change = Change::of(Setting::ACKS, "all");
            (client.value(Setting::ACKS)? != "all").then(|| without_new_duplicates(change, client))
        }),
        inject_faults: |context| {
            let (leader, followers) = context.replicas.split_at(1);
            let followers = joined(followers.iter().map(|id| format!("b{id}")), ",");
            context.script.set(Setting::RATE, 200);
            // The delay must exceed `linger.ms`. Otherwise a follower's fetch waits at the leader and gets each batch
            // at once.
            let delay_ms = context.client.number_or_default(Setting::LINGER_MS).min(1_000) + 100;
            context.script.act(
                context.at_ms - 3_000,
                format!("impair:b{}:{followers}:{delay_ms}:0", leader[0]),
            );
            context.act(0, "crash", leader);
            12
        },
        remark: None,
    },
    Rule {
        title: "The producer is not idempotent",
        fault_description: "The answers of a leader do not reach the producer until its request times out.",
        harm: Harm::new("stored records twice", Criterion::Grows(Metric::DUPLICATED)),
        check: Check::Producer(|client| can_duplicate(client).then(|| with_idempotence(Change::default(), client))),
        inject_faults: |context| {
            // A short timeout keeps the run short. It must leave time to send again.
            let delivery_ms = context.client.number(DELIVERY);
            let timeout_ms = delivery_ms.map_or(2_000, |ms| (ms / 4).clamp(1, 2_000));
            let given = context
                .script
                .value(Setting::REQUEST_TIMEOUT_MS)
                .and_then(|given| given.parse().ok());
            context
                .script
                .set(Setting::REQUEST_TIMEOUT_MS, timeout_ms.min(given.unwrap_or(u64::MAX)));
            context
                .script
                .act(context.at_ms, format!("cut-one-way:b{}:p", context.replicas[0]));
            context.script.act(context.at_ms + timeout_ms * 3 / 2, "heal");
            6
        },
        remark: None,
    },
    Rule {
        title: "Few retries",
        fault_description: "Only one replica is up for about 10 s. The producer has acks=all, and min.insync.replicas is 2.",
        harm: Harm::FAILED,
        check: Check::Producer(|client| has_few_retries(client).then(|| longer_retries(client))),
        inject_faults: |context| {
            context.script.set(Setting::ACKS, "all");
            context.act(0, "stop", &context.replicas[1..]);
            context.act(7_000, "start", &context.replicas[1..]);
            15
        },
        remark: None,
    },
    Rule {
        title: "A short delivery.timeout.ms",
        fault_description: "The leader is killed, or its machine stops answering.",
        harm: Harm::FAILED,
        check: Check::Producer(|client| has_short_timeout(client).then(|| longer_retries(client))),
        inject_faults: |context| {
            context.act(
                0,
                if context.pair_index % 2 == 0 { "crash" } else { "pause" },
                &context.replicas[..1],
            );
            FAILOVER_MS / 1_000 + 11
        },
        remark: None,
    },
    Rule {
        title: "Java and librdkafka hash keys differently",
        fault_description: "Nothing fails. Both write the same keys.",
        harm: Harm::new(
            "put the records of one key into two partitions, where they have no ordering",
            Criterion::Above(Metric::KEYS_SPREAD, 0),
        ),
        check: Check::TwoHashes(|| Change {
            // The setting is librdkafka's, so the simulator does not have it.
            settings: vec![("partitioner", "murmur2_random".to_owned())],
            ..Change::default()
        }),
        inject_faults: |context| {
            let second = if context.is_remedied {
                "murmur2_random"
            } else {
                "consistent_random"
            };
            context.script.set(Setting::SUBJECTS, "all");
            context.script.set(Setting::OWN_KEYS, "anna,ben,carla,dora,emil,fred");
            context
                .script
                .set(Setting::PARTITIONER_CLASS, format!("default,{second}"));
            1
        },
        remark: None,
    },
];

fn can_duplicate(settings: &Settings) -> bool {
    // Duplicates come from retries, and a producer with `acks=0` gets no response to retry on.
    settings.value(Setting::ACKS) != Some("0")
        && settings.value(Setting::RETRIES) != Some("0")
        && !settings.is_idempotent()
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

fn has_short_timeout(settings: &Settings) -> bool {
    settings.number(DELIVERY).is_some_and(|timeout| timeout < FAILOVER_MS)
}

/// Returns a change that raises `retries` and `delivery.timeout.ms` where they are too low. A record fails when either
/// runs out, so one remedy covers both.
fn longer_retries(settings: &Settings) -> Change {
    let change = Change::default().with_if(has_few_retries(settings), Setting::RETRIES, i32::MAX);
    let change = change.with_if(has_short_timeout(settings), DELIVERY, DELIVERY.default());
    without_new_duplicates(change, settings)
}

/// Adds idempotence to `change` if the producer could otherwise start to write duplicates, even in combination with a
/// second remedy.
fn without_new_duplicates(change: Change, settings: &Settings) -> Change {
    // A producer with `acks=0` and `retries=0` is offered a remedy for each. Neither causes duplicates alone, but the
    // two together do. Idempotence requires both changes, so each remedy sets `acks`, `retries` and idempotence.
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
