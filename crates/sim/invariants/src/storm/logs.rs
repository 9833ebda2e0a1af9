//! Transactions, retention and compaction in a storm. Drawn from a random stream of its own, so that the rest of the
//! storm does not change.

use super::applications::consumers;
use super::draw::StormRng;
use super::target;
use super::target::StormTarget;
use super::topics::set;
use partitura_engine::base::{EventId, Micros};
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::{Setup, parse_action};
use partitura_engine::sim::{Command, World};
use partitura_engine::trace::Fact;

/// The percentage of storms with transactions, retention and compaction.
const PERCENT: u32 = 50;
/// The topic that producers write to in transactions.
pub(super) const INPUT: &str = "transfers";
/// The topic for the results of the application that reads [`INPUT`].
const OUTPUT: &str = "balances";
const PROCESSOR: &str = "bookkeeping";

/// Adds a pipeline to some storms, to test retention, compaction and transactions: a group processes the topic `INPUT`
/// and writes to `OUTPUT`. Also adds its faults before `calm_us`, when all faults end.
pub(super) fn add(setup: &mut Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
    let mut draw = StormRng::named(setup.seed, "storm logs");
    if !draw.percent(PERCENT) {
        return;
    }
    brokers(setup, &mut draw);

    // The number of the first consumer that is added below. It belongs to the group that processes `INPUT`.
    let first_consumer = consumers(setup) + 1;
    let policies = draw.one_of(&[
        ["delete", "compact"],
        ["compact", "delete"],
        ["compact,delete", "compact"],
    ]);
    for (topic, policy) in [INPUT, OUTPUT].into_iter().zip(policies) {
        add_topic(topic, setup, &mut draw);
        log(topic, policy, setup, &mut draw);
    }
    // Only that group writes to `OUTPUT`.
    set(setup, OUTPUT, "rate", &0);
    transactions(INPUT, setup, &mut draw);
    add_groups(setup, &mut draw);
    if draw.percent(25) {
        // The storm's main topic sometimes gets a short retention too, and sometimes transactions.
        log(target::TOPIC, "delete", setup, &mut draw);
    }
    if draw.percent(25) && setup.stormy_topic().producer.is_idempotent() {
        transactions(target::TOPIC, setup, &mut draw);
    }

    for _ in 0..draw.small(1, 6) {
        let at = draw.between(3_000_000, calm_us - 3_000_000);
        let consumer = draw.small(first_consumer, consumers(setup));
        let actions = draw_fault((first_consumer, consumer), setup, &mut draw);
        // `actions` has two, separated by a space: one starts the fault, and the other ends it a little later.
        for (action, at) in actions.split(' ').zip([at, at + draw.millis(100, 2_900)]) {
            faults.push((at, parse_action(action).expect("invariant storm-has-valid-actions")));
        }
    }
    faults.sort_by_key(|(at, _)| *at);
}

pub(super) fn brokers(setup: &mut Setup, draw: &mut StormRng) {
    let broker = &mut setup.broker;
    broker.log_initial_task_delay_us = draw.millis(500, 3_000);
    broker.log_retention_check_interval_us = draw.millis(500, 3_000);
    broker.log_cleaner_backoff_us = draw.millis(500, 3_000);
    broker.groups.offsets_topic_segment_bytes = draw.one_of(&[10_000, 20_000, 1 << 20]);
    let transactions = &mut broker.groups.transactions;
    transactions.version = draw.one_of(&[1, 2, 2, 2]);
    transactions.abort_interval_us = draw.millis(200, 2_000);
    transactions.partitions = draw.between(1, 2) as u16;
    transactions.replication_factor = setup.brokers.min(3);
    transactions.min_insync_replicas = broker.min_insync_replicas;
}

/// Adds a small topic with idempotent producers, which send keyed records at a low rate.
pub(super) fn add_topic(topic: &str, setup: &mut Setup, draw: &mut StormRng) {
    setup.topics.add(topic);
    let replication_factor = setup.stormy_topic().replication_factor;
    set(setup, topic, "partitions", &draw.small(1, 3));
    set(setup, topic, "replication.factor", &replication_factor);
    set(setup, topic, "producers", &draw.small(1, 2));
    set(setup, topic, "acks", &"all");
    set(setup, topic, "enable.idempotence", &true);
    set(setup, topic, "key", &"subject");
    // The brokers' capacity was chosen for the storm's main topic, so the other topics add little load.
    set(setup, topic, "rate", &draw.one_of(&[2, 5, 10]));
    set(setup, topic, "value.bytes", &10);
    set(setup, topic, "send.limit", &"");
    set(
        setup,
        topic,
        "compression.type",
        &draw.one_of(&["none", "none", "lz4", "zstd"]),
    );
}

pub(super) fn log(topic: &str, policy: &str, setup: &mut Setup, draw: &mut StormRng) {
    set(setup, topic, "cleanup.policy", &policy);
    set(setup, topic, "internal.segment.bytes", &draw.one_of(&[0, 20_000]));
    set(setup, topic, "segment.ms", &draw.between(300, 4_000));
    set(setup, topic, "retention.ms", &draw.between(1_000, 15_000));
    set(setup, topic, "retention.bytes", &draw.one_of(&[-1, -1, 3_000]));
    set(setup, topic, "delete.retention.ms", &draw.one_of(&[1_000, 86_400_000]));
    set(
        setup,
        topic,
        "min.cleanable.dirty.ratio",
        &draw.one_of(&["0.01", "0.5"]),
    );
}

pub(super) fn transactions(topic: &str, setup: &mut Setup, draw: &mut StormRng) {
    set(setup, topic, "transactional.id", &topic);
    set(setup, topic, "transaction.timeout.ms", &draw.between(1_000, 6_000));
    set(setup, topic, "transaction.interval.ms", &draw.one_of(&[50, 300, 900]));
    set(setup, topic, "transaction.abort.percent", &draw.one_of(&[0, 20, 50]));
}

/// Adds two groups: the application that processes `INPUT`, and a reader of its results.
fn add_groups(setup: &mut Setup, draw: &mut StormRng) {
    for (group, topic) in [(PROCESSOR, INPUT), ("statements", OUTPUT)] {
        setup.groups.add(group, draw.small(1, 2));
        set(setup, group, "group.topics", &topic);
        set(setup, group, "failure.policy", &"in-place");
        set(setup, group, "max.poll.records", &draw.one_of(&[5, 10]));
        set(setup, group, "order.repair", &"off");
        let level = if draw.percent(85) {
            "read_committed"
        } else {
            "read_uncommitted"
        };
        set(setup, group, "isolation.level", &level);
    }
    set(setup, PROCESSOR, "dead.letters", &"off");
    set(setup, PROCESSOR, "output.topic", &OUTPUT);
    let guarantee = if draw.percent(75) {
        "exactly_once_v2"
    } else {
        draw.one_of(&["at_least_once", "outbox"])
    };
    set(setup, PROCESSOR, "processing.guarantee", &guarantee);
    set(
        setup,
        PROCESSOR,
        "restart.transactional.id",
        &draw.one_of(&["same", "same", "new"]),
    );
    // The stream operation has a random stream of its own, so that it does not change the other draws.
    let mut draw = StormRng::named(setup.seed, "storm repartitions");
    if guarantee != "outbox" && draw.percent(30) {
        let operation = draw.one_of(&["repartition", "repartition", "map"]);
        set(setup, PROCESSOR, "stream.operation", &operation);
        set(setup, PROCESSOR, "commit.interval.ms", &draw.one_of(&[0, 100, 500]));
    }
}

/// Returns a random fault as two actions, separated by a space: the first starts the fault, and the second ends it.
fn draw_fault((processor, consumer): (u8, u8), setup: &Setup, draw: &mut StormRng) -> String {
    let broker = draw.small(1, setup.brokers);
    match draw.below(7) {
        0 => format!("crash:c{consumer} start:c{consumer}"),
        1 | 2 => format!("pause:c{consumer} resume:c{consumer}"),
        3 | 4 => {
            let call = draw.one_of(&["poll", "begin", "send", "send-offsets", "commit"]);
            format!("crash-after:c{processor}:{call} start:c{processor}")
        }
        5 => format!("cut:c{processor}:b{broker} heal"),
        _ => format!("cut:p{}:b{broker} heal", setup.producer_count()),
    }
}

/// Returns the commands that restart the applications that `crash-after` has killed since the event `seen`. The call
/// that kills one may come after the storm's last scheduled restart.
pub(super) fn restarts(world: &World, seen: EventId) -> Vec<Command> {
    let events = world.trace().since(seen);
    let killed = events.filter(|event| matches!(event.fact, Fact::KilledAfter { .. }));
    let fault = ProcessFault::Start;
    killed
        .map(|event| Command::Process {
            node: event.node,
            fault,
        })
        .collect()
}
