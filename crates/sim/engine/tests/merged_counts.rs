//! A count of salted keys, and the second step that merges it.

use crate::fixtures::one_partition;
use partitura_engine::apps::consumer_app::Windows;
use partitura_engine::base::{Micros, SECOND};
use partitura_engine::log::Timestamp;
use partitura_engine::sim::World;
use partitura_harness::{TestSetup, committed, group};
use std::collections::{BTreeMap, BTreeSet};

/// `orders` → `counter` (c1, c2) → `counts` → `merger` (c3, c4) → `totals`.
const STEPS: [(&str, &str); 21] = [
    ("partitions", "3"),
    ("own.keys", "ad-1,ad-2,ad-3"),
    ("key", "salt:8:ad-1"),
    ("rate", "30"),
    ("more.topics", "counts,totals"),
    ("group.id", "counter"),
    ("consumers", "2"),
    ("more.groups", "merger:2"),
    ("session.timeout.ms", "6000"),
    ("transaction.timeout.ms", "5000"),
    ("processing.guarantee", "exactly_once_v2"),
    ("isolation.level", "read_committed"),
    ("counts/producers", "0"),
    ("counts/partitions", "5"),
    ("totals/producers", "0"),
    ("totals/partitions", "2"),
    ("counter/stream.operation", "count"),
    ("counter/output.topic", "counts"),
    ("merger/group.topics", "counts"),
    ("merger/stream.operation", "merge"),
    ("merger/output.topic", "totals"),
];

/// The time at which both steps have processed all records.
const END: Micros = 35 * SECOND;

/// Both steps, with orders until 15 s.
fn two_steps() -> TestSetup {
    one_partition(3).settings(&STEPS).at(15 * SECOND, "rate:0")
}

/// Checks the last total of each window and subject, with that many counts of each order. Returns their number.
#[track_caller]
fn assert_exact(world: &World, counts: u32) -> usize {
    let windows = Windows::new(&group(world, "counter").group().application.stream);
    let mut right: BTreeMap<(Timestamp, String), u32> = BTreeMap::new();
    for order in committed(world, "orders") {
        *right
            .entry((windows.start_of(order.timestamp), order.subject))
            .or_default() += counts;
    }
    let mut totals = BTreeMap::new();
    for total in committed(world, "totals") {
        assert_eq!(total.key, total.subject);
        totals.insert((windows.start_of(total.timestamp), total.subject), total.sequence);
    }
    assert_eq!(totals, right);
    totals.len()
}

#[test]
fn the_counts_of_a_subject_meet_in_one_partition_and_add_up() {
    let world = two_steps().play(END);
    assert_eq!(assert_exact(&world, 1), 3);
    let mut counts = committed(&world, "counts");
    counts.retain(|count| count.subject.starts_with("ad-1"));
    let keys: BTreeSet<&str> = counts.iter().map(|count| count.subject.as_str()).collect();
    assert_eq!((keys.len(), keys.first()), (8, Some(&"ad-1#0")));
    assert!(counts.iter().all(|count| count.partition == counts[0].partition));
}

#[test]
fn totals_stay_exact_when_both_steps_crash() {
    let crashes = [
        (7 * SECOND, "crash-after:c1:send"),
        (8 * SECOND, "crash-after:c3:send"),
        (8 * SECOND, "crash-after:c4:send-offsets"),
        (10 * SECOND, "start:c1"),
        (11 * SECOND, "start:c3"),
    ];
    let at_least_once = [("processing.guarantee", "at_least_once"), ("commit.interval.ms", "500")];
    for settings in [&[][..], &[("merger/state.restore", "changelog")], &at_least_once] {
        let world = two_steps().settings(settings).actions(&crashes).play(END);
        assert_exact(&world, 1);
        assert!(group(&world, "merger").stream().restored > 0, "{settings:?}");
    }
}

#[test]
fn a_count_with_an_internal_changelog_is_exact_only_with_transactions() {
    let crash = [(7 * SECOND, "crash-after:c1:send"), (10 * SECOND, "start:c1")];
    let internal = ("counter/state.restore", "internal");
    let world = two_steps().settings(&[internal]).actions(&crash).play(END);
    assert_exact(&world, 1);
    assert!(group(&world, "counter").stream().restored > 0);

    let at_least_once = [
        internal,
        ("processing.guarantee", "at_least_once"),
        ("commit.interval.ms", "500"),
    ];
    let world = two_steps().settings(&at_least_once).actions(&crash).play(END);
    let counted: u64 = group(&world, "counter").counts(None).sum();
    assert!(
        counted > committed(&world, "orders").len() as u64,
        "the changelog was ahead of the offsets"
    );
}

#[test]
fn a_merge_has_the_windows_of_its_count() {
    let windows = [("counter/window.size.ms", "2000"), ("counter/window.grace.ms", "60000")];
    let world = two_steps()
        .settings(&windows)
        .actions(&[(7 * SECOND, "crash:c1"), (9 * SECOND, "crash:c3")])
        .play(END);
    assert!(assert_exact(&world, 1) > 15);
}

#[test]
fn a_key_that_several_tasks_count_adds_up_too() {
    assert_exact(&two_steps().set("counter/kafka.streams=false").play(END), 1);
    let compound = [("key", "compound:region:3"), ("metadata.max.age.ms", "1000")];
    assert_exact(
        &two_steps()
            .settings(&compound)
            .at(6 * SECOND, "add-partitions:4")
            .play(END),
        1,
    );
}

#[test]
fn a_merge_adds_up_several_counts() {
    assert_exact(
        &two_steps()
            .set("more.groups=merger:2,second:1 second/stream.operation=count second/output.topic=counts")
            .play(END),
        2,
    );
}

#[test]
fn a_merge_that_cannot_be_exact_is_refused() {
    for (setting, why) in [
        (
            ("merger/group.topics", "orders"),
            "no application with stream.operation=count writes orders",
        ),
        (("merger/group.topics", "counts,orders"), "a merge reads one topic"),
        (
            ("counter/stream.operation", "map"),
            "counter writes other records to counts",
        ),
        (("counts/producers", "1"), "the producers of counts send other records"),
        (("merger/window.size.ms", "1000"), "but counter has 0, not 1000"),
        (("merger/window.emit", "suppress"), "set window.emit for the count"),
    ] {
        let told = one_partition(1).settings(&STEPS).settings(&[setting]).refusal();
        assert!(told.contains(why), "{setting:?}: {told}");
    }
    let changelog = [("counts/partitions", "3"), ("counter/state.restore", "changelog")];
    let told = one_partition(1).settings(&STEPS).settings(&changelog).refusal();
    assert!(told.contains("counts is the changelog of counter"), "{told}");
}
