//! Workers behind one consumer: what they make faster, what they keep in order, and what a crash costs.

use crate::fixtures::one_partition;
use partitura_engine::base::{Micros, Offset, SECOND};
use partitura_harness::{TestSetup, metric, metrics};

/// One consumer with eight workers. Its partition gets 40 records a second of 100 ms each, until 40 s.
fn eight_workers() -> TestSetup {
    one_partition(1)
        .settings(&[("own.keys", "ida\njon\nkai\nlea\nmax\nnoa\noli\npia")])
        .set("rate=40 consumers=1 workers=8 processing.ms=100 session.timeout.ms=6000")
        .set("group.initial.rebalance.delay.ms=0")
        .at(40 * SECOND, "rate:0")
}

#[test]
fn the_order_decides_how_many_workers_a_partition_can_use() {
    let processed = |settings: &[(&str, &str)]| {
        let world = eight_workers().settings(settings).play(39 * SECOND);
        (metric(&world, "unprocessed") < 30, metric(&world, "out_of_order") == 0)
    };
    assert_eq!(processed(&[]), (true, true));
    assert_eq!(processed(&[("workers", "1")]), (false, true));
    assert_eq!(processed(&[("worker.order", "partition")]), (false, true));
    let four = [("worker.order", "partition"), ("partitions", "4"), ("rate", "12")];
    assert_eq!(processed(&four), (true, true));
}

#[test]
fn only_workers_without_order_keep_up_with_one_hot_key() {
    let waiting = |order| {
        let world = eight_workers()
            .settings(&[("keys", "hot:90"), ("worker.order", order)])
            .play(39 * SECOND);
        metric(&world, "unprocessed")
    };
    assert!(waiting("key") > 800);
    assert!(waiting("none") < 30);
}

#[test]
fn a_failing_record_is_overtaken_only_without_order() {
    let failing = [("failure.percent", "10"), ("retry.delays.ms", "300")];
    let overtaken = |order| {
        let world = eight_workers()
            .settings(&failing)
            .settings(&[("worker.order", order)])
            .play(60 * SECOND);
        metric(&world, "out_of_order")
    };
    assert_eq!(overtaken("key"), 0);
    assert!(overtaken("none") > 0);
}

const CRASH: [(Micros, &str); 2] = [(20 * SECOND, "crash:c1"), (21 * SECOND, "start:c1")];

#[test]
fn a_crash_repeats_records_beyond_the_finished_prefix_and_loses_none() {
    let world = eight_workers().set("keys=hot:30").actions(&CRASH).play(120 * SECOND);
    let [sent, effects, lost, repeated, lag] =
        metrics(&world, ["sent", "effects", "lost_by_group", "redelivered", "lag"]);
    assert_eq!((effects, lost, lag), (sent, 0, 0));
    assert!(repeated > 0);
}

#[test]
fn an_automatic_commit_loses_what_the_workers_had() {
    let lost = |store| {
        let automatic = [
            ("keys", "hot:60"),
            ("enable.auto.commit", "true"),
            ("enable.auto.offset.store", store),
        ];
        let world = eight_workers().settings(&automatic).actions(&CRASH).play(160 * SECOND);
        let [sent, effects, lost] = metrics(&world, ["sent", "effects", "lost_by_group"]);
        assert_eq!(effects + lost, sent);
        lost
    };
    assert!(lost("true") > 100);
    assert_eq!(lost("false"), 0);
}

#[test]
fn a_record_that_always_fails_holds_the_commit_and_its_key() {
    let left = |order| {
        let world = eight_workers()
            .settings(&[("poison", "offset:0:100"), ("worker.order", order)])
            .play(60 * SECOND);
        assert_eq!(world.first().view().partitions[0].progress.committed, Some(Offset(100)));
        let [sent, processed, unprocessed] = metrics(&world, ["sent", "processed", "unprocessed"]);
        assert_eq!(processed + unprocessed, sent);
        unprocessed
    };
    assert_eq!(left("none"), 1);
    assert!((150..220).contains(&left("key")), "an eighth of 1 450 records");
}

#[test]
fn a_worker_sends_a_record_on_before_it_is_committed() {
    for policy in ["in-place", "retry-topics"] {
        let settings = [
            ("poison", "offset:0:100"),
            ("failure.policy", policy),
            ("retry.delays.ms", "200"),
        ];
        let world = eight_workers().settings(&settings).play(60 * SECOND);
        let [sent, processed, lag] = metrics(&world, ["sent", "processed", "lag"]);
        assert_eq!(
            (processed + 1, world.first().retries().dead, lag),
            (sent, 1, 0),
            "{policy}"
        );
    }
}

#[test]
fn a_rebalance_loses_nothing() {
    for protocol in ["classic", "consumer"] {
        let settings = [
            ("partitions", "4"),
            ("group.protocol", protocol),
            ("session.timeout.ms", "45000"),
        ];
        let world = eight_workers()
            .settings(&settings)
            .actions(&[(15 * SECOND, "consumers:3"), (30 * SECOND, "consumers:2")])
            .play(70 * SECOND);
        let [sent, effects, lag] = metrics(&world, ["sent", "effects", "lag"]);
        assert_eq!((effects, lag), (sent, 0), "{protocol}");
    }
}

#[test]
fn what_workers_cannot_do_is_refused() {
    for (name, value) in [("commit", "each-record"), ("failure.policy", "seek-back")] {
        let message = one_partition(1).settings(&[("workers", "4"), (name, value)]).refusal();
        assert!(
            message.starts_with(&format!("workers do not go with this {name}")),
            "{message}"
        );
    }
}
