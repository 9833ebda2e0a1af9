//! Adds applications that write to topics to a storm: with retries, with several outputs, alongside other writers, or
//! as the two stages of a salted count. Uses its own random stream, so that the rest of the storm does not change.

use super::applications::consumers;
use super::draw::StormRng;
use super::logs;
use super::topics::set;
use partitura_engine::base::Micros;
use partitura_engine::setup::{Limits, Setup, parse_action};
use partitura_engine::sim::Command;

/// Percentage of storms with applications that write to topics.
const PERCENT: u32 = 20;

const CARTS: &str = "carts";
const WISHES: &str = "wishes";
const QUOTES: &str = "quotes";
const RECEIPTS: &str = "receipts";
const PRICING: &str = "pricing";

const VIEWS: &str = "views";
const COUNTS: &str = "view-counts";
const CHANGELOG: &str = "view-changelog";
const TOTALS: &str = "view-totals";
const COUNTER: &str = "counter";
const MERGER: &str = "merger";

/// Adds up to four topics with their applications to some storms, and their faults before `calm_us`, when all faults
/// end.
pub(super) fn add(setup: &mut Setup, calm_us: Micros, faults: &mut Vec<(Micros, Command)>) {
    let mut draw = StormRng::named(setup.seed, "storm pipeline");
    // Leave room for the topics and producers that are added here, and for one more topic with two producers that may
    // be drawn later.
    let has_capacity =
        setup.topics.len() + 5 <= Limits::MAX_TOPICS && setup.producer_count() + 8 <= Limits::MAX_ALL_PRODUCERS;
    if !draw.percent(PERCENT) || !has_capacity {
        return;
    }
    // Set up the brokers for transactions, and for frequent log cleaning.
    logs::brokers(setup, &mut draw);
    // Consumers are numbered across all groups, so the new applications get the numbers from here on.
    let first_consumer = consumers(setup) + 1;
    let application_faults = if draw.percent(60) {
        writers(setup, &mut draw)
    } else {
        salted_count(setup, &mut draw)
    };
    for _ in 0..draw.small(2, 8) {
        let at = draw.between(3_000_000, calm_us - 3_000_000);
        let actions = if draw.percent(45) {
            draw.one_of(&application_faults)
        } else {
            draw_fault(draw.small(first_consumer, consumers(setup)), setup, &mut draw)
        };
        // A fault is one action, or two that are separated by a space. The second follows within 3 s, and so before
        // `calm_us`.
        for (action, at) in actions.split(' ').zip([at, at + draw.millis(100, 2_900)]) {
            faults.push((at, parse_action(action).expect("invariant storm-has-valid-actions")));
        }
    }
    faults.sort_by_key(|(at, _)| *at);
}

/// Draws a fault of a consumer. Returns its action and the action that ends it, separated by a space.
fn draw_fault(consumer: u8, setup: &Setup, draw: &mut StormRng) -> String {
    match draw.below(5) {
        0 => format!("crash:c{consumer} start:c{consumer}"),
        1 => format!("pause:c{consumer} resume:c{consumer}"),
        2 => format!("cut:c{consumer}:b{} heal", draw.small(1, setup.brokers)),
        _ => {
            let call = draw.one_of(&["poll", "send", "send", "send-offsets", "commit"]);
            format!("crash-after:c{consumer}:{call} start:c{consumer}")
        }
    }
}

/// Adjusts the transaction timeout and the brokers' throughput so that transactional applications make progress on slow
/// brokers. After a fault, an application sends its whole backlog in one transaction. If the brokers cannot take that
/// within `transaction.timeout.ms`, the coordinator aborts each attempt
/// (`TransactionCoordinator.abortTimedOutTransactions`), and the application never advances. The backlog can also be
/// one request. If that takes longer than `request.timeout.ms`, every attempt times out.
pub(super) fn fit_transactions(setup: &mut Setup) {
    const MIN_TIMEOUT_MS: u64 = 15_000;
    const BACKLOG_RECORDS: u64 = 2_000;
    // A rate of 0 means that the brokers have no limit.
    if setup.broker.records_per_s == 0 && setup.broker.bytes_per_s == 0 {
        return;
    }
    for group in setup.group_indexes() {
        // An application's producer has the settings of the producers of its first input topic.
        let input = &setup.topics[setup.topics_of(group)[0]];
        if !setup.groups[group].application.has_transactions() {
            continue;
        }
        if setup.broker.records_per_s > 0 {
            // The brokers must take the whole backlog within one request timeout.
            let min_records_per_s = BACKLOG_RECORDS * 1_000_000 / input.producer.request_timeout_us.max(1);
            setup.broker.records_per_s = setup.broker.records_per_s.max(min_records_per_s);
        }
        if input.producer.transaction_timeout_us < MIN_TIMEOUT_MS * 1_000 {
            set(setup, &input.name.clone(), "transaction.timeout.ms", &MIN_TIMEOUT_MS);
        }
    }
}

/// Adds a topic that keeps all its records. Without producers, only applications write it.
fn add_topic(topic: &str, has_producers: bool, setup: &mut Setup, draw: &mut StormRng) {
    logs::add_topic(topic, setup, draw);
    set(setup, topic, "transactional.id", &"");
    set(setup, topic, "transaction.timeout.ms", &draw.between(2_000, 6_000));
    set(setup, topic, "cleanup.policy", &"delete");
    set(setup, topic, "retention.ms", &-1);
    set(setup, topic, "retention.bytes", &-1);
    if !has_producers {
        set(setup, topic, "rate", &0);
        set(setup, topic, "producers", &0);
    }
}

/// Adds a group that reads `inputs` from their start, and writes `outputs`.
fn add_group(group: &str, (inputs, outputs): (&str, &str), setup: &mut Setup, draw: &mut StormRng) {
    setup.groups.add(group, draw.small(1, 2));
    set(setup, group, "group.topics", &inputs);
    set(setup, group, "output.topic", &outputs);
    set(setup, group, "commit", &"each-poll");
    set(setup, group, "enable.auto.commit", &false);
    set(setup, group, "auto.offset.reset", &"earliest");
    set(setup, group, "max.poll.records", &draw.one_of(&[5, 10]));
    let level = if draw.percent(90) {
        "read_committed"
    } else {
        "read_uncommitted"
    };
    set(setup, group, "isolation.level", &level);
    let guarantee = if draw.percent(75) {
        "exactly_once_v2"
    } else {
        "at_least_once"
    };
    set(setup, group, "processing.guarantee", &guarantee);
}

/// Adds an application with one or two output topics, and with either retries or a second input topic. Other clients
/// may write to its first output, too. Returns the faults that the application can have.
fn writers(setup: &mut Setup, draw: &mut StormRng) -> Vec<String> {
    // The flag says whether a topic has producers. So `QUOTES`, an output, sometimes has other writers.
    add_topic(CARTS, true, setup, draw);
    add_topic(WISHES, true, setup, draw);
    add_topic(QUOTES, draw.percent(30), setup, draw);
    add_topic(RECEIPTS, false, setup, draw);
    let both = format!("{QUOTES},{RECEIPTS}");
    let outputs = draw.one_of(&[QUOTES, &both]);
    let has_retries = draw.percent(75);
    let inputs = if has_retries {
        CARTS.to_owned()
    } else {
        format!("{CARTS},{WISHES}")
    };
    add_group(PRICING, (&inputs, outputs), setup, draw);
    match draw.below(10) {
        0 | 1 => set(setup, PRICING, "processing.guarantee", &"outbox"),
        2..=4 => {
            set(
                setup,
                PRICING,
                "stream.operation",
                &draw.one_of(&["map", "repartition"]),
            );
            set(setup, PRICING, "kafka.streams", &false);
        }
        _ => {}
    }
    if has_retries {
        let policy = draw.one_of(&["in-place", "retry-topics", "retry-topics"]);
        set(setup, PRICING, "failure.policy", &policy);
        set(setup, PRICING, "dead.letters", &draw.one_of(&["on", "on", "on", "off"]));
    }
    set(setup, PRICING, "retry.delays.ms", &draw.one_of(&["100", "50,400"]));
    if draw.percent(50) {
        add_group("discounts", (draw.one_of(&[CARTS, WISHES]), QUOTES), setup, draw);
    }
    // This group reads both outputs, and writes no topic.
    add_group("checkout", (&both, ""), setup, draw);
    set(setup, "checkout", "sink.dedup", &"on");
    // Each fault is the action that begins it and the action that follows it up, separated by a space.
    [
        ("failure.percent:30", "failure.percent:0"),
        ("failure.percent:60", "redrive:all"),
        ("poison:key:key-1", "poison:none"),
        ("downstream:down", "downstream:up"),
    ]
    .map(|(begins, ends)| format!("{PRICING}/{begins} {PRICING}/{ends}"))
    .into()
}

/// Adds one or two applications that count records with salted or compound keys, and one that merges their partial
/// counts. Returns the faults that they can have.
fn salted_count(setup: &mut Setup, draw: &mut StormRng) -> Vec<String> {
    // Only the first topic has producers. The two stages write the others.
    add_topic(VIEWS, true, setup, draw);
    add_topic(COUNTS, false, setup, draw);
    add_topic(TOTALS, false, setup, draw);
    let key = draw.one_of(&["salt:4", "salt:8:key-1", "compound:region:3"]);
    set(setup, VIEWS, "key", &key);
    // A size of 0 means no windows.
    let window_ms = if draw.percent(35) { draw.between(500, 5_000) } else { 0 };
    // The second counter is added one time in three.
    let counters = &[COUNTER, "second-counter"][..draw.one_of(&[1, 1, 2])];
    for counter in counters {
        add_step(counter, "count", (VIEWS, COUNTS), setup, draw);
        set(setup, counter, "window.size.ms", &window_ms);
        // No window closes, so each record must be counted.
        set(setup, counter, "window.grace.ms", &3_600_000);
    }
    add_step(MERGER, "merge", (COUNTS, TOTALS), setup, draw);
    // Scaling a group moves its partitions, and so its state.
    let mut possible_faults = vec![format!("{MERGER}/consumers:3"), format!("{COUNTER}/consumers:3")];
    if draw.percent(30) {
        add_topic(CHANGELOG, false, setup, draw);
        // A changelog needs as many partitions as the input, so no fault may add any to the input.
        let partitions = setup
            .find_topic(VIEWS)
            .map_or(1, |topic| setup.topics[topic].partitions);
        set(setup, CHANGELOG, "partitions", &partitions);
        set(setup, COUNTER, "state.restore", &"changelog");
        set(setup, COUNTER, "output.topic", &format!("{CHANGELOG},{COUNTS}"));
    } else {
        possible_faults.push(format!("{VIEWS}/add-partitions:4"));
    }
    possible_faults
}

/// Adds one stage of a salted count, usually with Kafka Streams. The stage then commits often, so that no lag is left
/// when the storm is over.
fn add_step(group: &str, operation: &str, topics: (&str, &str), setup: &mut Setup, draw: &mut StormRng) {
    add_group(group, topics, setup, draw);
    set(setup, group, "stream.operation", &operation);
    set(setup, group, "restore.ms", &draw.one_of(&[0, 5]));
    if draw.percent(25) {
        return set(setup, group, "kafka.streams", &false);
    }
    set(setup, group, "commit.interval.ms", &draw.one_of(&[0, 100, 500, 2_000]));
    set(
        setup,
        group,
        "statestore.cache.max.bytes",
        &draw.one_of(&[0, 200, 10 * 1024 * 1024]),
    );
}
