//! Applications that write topics: with retries, beside other writers, and to several topics.

use crate::fixtures::one_partition;
use partitura_engine::base::{MS, Micros, SECOND};
use partitura_engine::sim::World;
use partitura_engine::trace::FatalError;
use partitura_harness::{TestSetup, committed, fatal_errors, group};

/// `orders` → `billing` (c1) → `invoices` → `mail`.
const BILLING: [(&str, &str); 13] = [
    ("own.keys", "anna,ben"),
    ("more.topics", "invoices,audit"),
    ("group.id", "billing"),
    ("consumers", "1"),
    ("more.groups", "mail:1"),
    ("session.timeout.ms", "6000"),
    ("isolation.level", "read_committed"),
    ("processing.guarantee", "exactly_once_v2"),
    ("retry.delays.ms", "200,500"),
    ("invoices/producers", "0"),
    ("audit/producers", "0"),
    ("billing/output.topic", "invoices"),
    ("mail/group.topics", "invoices"),
];
/// The setting that gives `billing` retry topics. Their consumers are c2 and c3.
const RETRIES: (&str, &str) = ("billing/failure.policy", "retry-topics");

/// The time at which all records have passed the pipeline.
const END: Micros = 35 * SECOND;

/// The pipeline with further settings and actions. The orders stop at 12 s.
fn billing(settings: &[(&str, &str)], actions: &[(Micros, &str)]) -> TestSetup {
    let pipeline = one_partition(5).settings(&BILLING).settings(settings);
    pipeline.actions(actions).at(12 * SECOND, "rate:0")
}

/// The subject and the sequence number of each record of a topic, ascending.
fn ids(world: &World, topic: &str) -> Vec<(String, u32)> {
    let records = committed(world, topic).into_iter();
    let mut ids: Vec<(String, u32)> = records.map(|record| (record.subject, record.sequence)).collect();
    ids.sort();
    ids
}

/// The subject and the sequence number of each record of a topic, once each. Redriven dead letters are duplicates.
fn distinct(world: &World, topic: &str) -> Vec<(String, u32)> {
    let mut ids = ids(world, topic);
    ids.dedup();
    ids
}

#[test]
fn each_record_gets_its_result_after_retries_and_a_redrive() {
    let by_hand = [("billing/stream.operation", "map"), ("billing/kafka.streams", "false")];
    let guarantee = |name| [("processing.guarantee", name)];
    for own in [&[][..], &guarantee("at_least_once"), &guarantee("outbox"), &by_hand] {
        let settings = [&[RETRIES, ("billing/failure.percent", "50")], own].concat();
        let world = billing(
            &settings,
            &[(20 * SECOND, "failure.percent:0"), (21 * SECOND, "redrive:all")],
        )
        .play(END);
        let retries = group(&world, "billing").retries();
        assert!(
            retries.counters.sent_to_retry > 20 && retries.counters.redriven > 0,
            "{own:?}"
        );
        assert_eq!((retries.in_retry(), retries.dead), (0, 0), "{own:?}");
        assert_eq!(ids(&world, "invoices"), distinct(&world, "orders"), "{own:?}");
    }
}

#[test]
fn a_retry_belongs_to_the_transaction() {
    let actions = [
        (6 * SECOND, "downstream:down"),
        (6_100 * MS, "crash-after:c1:send"),
        (7 * SECOND, "downstream:up"),
        (8 * SECOND, "start:c1"),
    ];
    let slow = ("retry.delays.ms", "3000");
    let world = billing(&[RETRIES, slow], &actions).play(END);
    assert_eq!(ids(&world, "invoices"), ids(&world, "orders"));
    let world = billing(&[RETRIES, slow, ("processing.guarantee", "at_least_once")], &actions).play(END);
    assert!(ids(&world, "invoices").len() > ids(&world, "orders").len());
}

#[test]
fn a_broken_record_becomes_a_dead_letter_and_has_no_result() {
    for policy in ["retry-topics", "in-place", "seek-back"] {
        let world = billing(
            &[("billing/failure.policy", policy), ("billing/poison", "offset:0:3")],
            &[],
        )
        .play(END);
        assert_eq!(group(&world, "billing").retries().dead, 1, "{policy}");
        assert_eq!(
            ids(&world, "invoices").len() + 1,
            ids(&world, "orders").len(),
            "{policy}"
        );
    }
}

#[test]
fn a_copy_that_is_too_large_for_its_transaction_ends_the_application() {
    let settings = [
        RETRIES,
        ("billing/poison", "offset:0:3"),
        ("billing/retry.max.message.bytes", "200"),
    ];
    let world = billing(&settings, &[]).play(END);
    let errors = fatal_errors(&world);
    assert!(matches!(errors[..], [FatalError::ResultRefused(_)]), "{errors:?}");
}

#[test]
fn several_outputs_get_all_results_of_a_transaction_or_none() {
    let both = ("billing/output.topic", "invoices, audit");
    let killed = billing(&[both], &[(8 * SECOND, "crash-after:c1:send-offsets")]).play(END);
    assert_eq!(ids(&killed, "invoices"), ids(&killed, "audit"));
    assert!(group(&killed, "mail").writes().relayed > ids(&killed, "invoices").len() as u64);
    let restarted = billing(
        &[both],
        &[(8 * SECOND, "crash-after:c1:send-offsets"), (9 * SECOND, "start:c1")],
    )
    .play(END);
    for topic in ["invoices", "audit"] {
        assert_eq!(ids(&restarted, topic), ids(&restarted, "orders"));
    }
}

#[test]
fn the_records_of_several_writers_stay_apart_and_keep_their_keys_together() {
    let settings = [
        ("more.groups", "mail:1,shipping:1"),
        ("shipping/output.topic", "invoices"),
        ("invoices/producers", "1"),
        ("invoices/partitions", "5"),
    ];
    let world = billing(&settings, &[(12 * SECOND, "invoices/rate:0")]).play(END);
    let orders = ids(&world, "orders");
    let invoices = committed(&world, "invoices");
    for source in [" via billing", " via shipping"] {
        let all = ids(&world, "invoices").into_iter();
        let own = all.filter_map(|(subject, sequence)| Some((subject.strip_suffix(source)?.to_owned(), sequence)));
        assert_eq!(own.collect::<Vec<_>>(), orders);
    }
    let mail = group(&world, "mail");
    assert_eq!(invoices.len() as u64, 2 * orders.len() as u64 + mail.writes().sent);
    assert_eq!(
        (mail.effects().applied, mail.effects().repeated),
        (invoices.len() as u64, 0)
    );
    assert_eq!(mail.reads().out_of_order, 0);
    assert!(invoices.iter().all(|one| one.subject.starts_with(&one.key)));
    let mut positions: Vec<(&str, usize)> = invoices.iter().map(|one| (one.key.as_str(), one.partition)).collect();
    positions.sort_unstable();
    positions.dedup();
    assert_eq!(positions.len(), 2);
}

#[test]
fn a_poison_key_fails_whichever_source_it_comes_from() {
    let settings = [
        ("invoices/producers", "1"),
        ("mail/poison", "key:anna"),
        ("mail/failure.policy", "skip"),
    ];
    let world = billing(&settings, &[(12 * SECOND, "invoices/rate:0")]).play(END);
    let of_anna = committed(&world, "invoices")
        .iter()
        .filter(|one| one.key == "anna")
        .count();
    assert_eq!(group(&world, "mail").reads().retries.skipped, of_anna as u64);
}

#[test]
fn an_application_passes_on_the_records_of_several_topics() {
    for guarantee in ["exactly_once_v2", "outbox"] {
        let settings = [
            ("audit/producers", "1"),
            ("billing/group.topics", "orders,audit"),
            ("processing.guarantee", guarantee),
        ];
        let world = billing(&settings, &[(12 * SECOND, "audit/rate:0")]).play(END);
        let named = |topic: &'static str| {
            let ids = ids(&world, topic).into_iter();
            ids.map(move |(subject, sequence)| (format!("{subject} via {topic}/billing"), sequence))
        };
        let mut expected: Vec<(String, u32)> = named("orders").chain(named("audit")).collect();
        expected.sort();
        assert_eq!(ids(&world, "invoices"), expected, "{guarantee}");
    }
}

#[test]
fn a_join_writes_the_records_that_have_a_row() {
    let settings = [
        ("audit/producers", "1"),
        ("audit/rate", "0"),
        ("billing/group.topics", "orders,audit"),
        ("billing/stream.operation", "join"),
        ("billing/join.table", "audit"),
        ("orders/start.producers.ms", "6000"),
    ];
    let world = billing(&settings, &[(2 * SECOND, "audit/send-to:0:anna:gold")]).play(END);
    let mut of_anna = ids(&world, "orders");
    of_anna.retain(|(subject, _)| subject == "anna");
    assert!(!of_anna.is_empty());
    assert_eq!(ids(&world, "invoices"), of_anna);
}

#[test]
fn what_cannot_work_is_refused_with_its_reason() {
    let operation = |name| ("billing/stream.operation", name);
    let changelog = ("billing/state.restore", "changelog");
    for (settings, why) in [
        (
            &[("billing/output.topic", "invoices,orders")][..],
            "has orders, whose records come back",
        ),
        (
            &[("billing/output.topic", "invoices,bills")],
            "has bills, but there is no such topic",
        ),
        (&[RETRIES, operation("map")], "Kafka Streams has no retry topics"),
        (&[RETRIES, operation("count")], "their consumers do not have that state"),
        (
            &[RETRIES, ("billing/retry.producer", "acks:1")],
            "the producer of the results writes the retries",
        ),
        (
            &[operation("count"), changelog, ("invoices/producers", "1")],
            "only the application itself",
        ),
    ] {
        let told = one_partition(1).settings(&BILLING).settings(settings).refusal();
        assert!(told.contains(why), "{settings:?}: {told}");
    }
}
