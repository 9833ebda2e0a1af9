//! Tiered storage (KIP-405) with a steady producer. The recordings compare single steps with a real cluster.

use crate::fixtures::one_partition;
use partitura_engine::base::{BrokerId, MS, SECOND};
use partitura_engine::log::Log;
use partitura_engine::sim::World;
use partitura_harness::{TestSetup, committed, metric, partition_metric};

/// Segments of five records. The disks keep two seconds.
const TIERED: [(&str, &str); 7] = [
    ("remote.log.storage.system.enable", "true"),
    ("remote.storage.enable", "true"),
    ("local.retention.ms", "2000"),
    ("segment.ms", "450"),
    ("remote.log.manager.task.interval.ms", "500"),
    ("log.retention.check.interval.ms", "500"),
    ("log.initial.task.delay.ms", "500"),
];

fn tiered() -> TestSetup {
    one_partition(1).settings(&TIERED)
}

fn log_at(world: &World, broker: u8) -> &Log {
    let partition = world.first().topic_id().unwrap().partition_at(0);
    world.replica_at(BrokerId(broker), partition).unwrap().log()
}

#[test]
fn a_record_that_is_only_in_the_store_is_not_lost() {
    let world = tiered()
        .actions(&[(8 * SECOND, "rate:0"), (12 * SECOND, "consumers:1")])
        .play(25 * SECOND);
    let written = partition_metric(&world, 0, "log_end");
    assert!(written > 60);
    assert_eq!(
        partition_metric(&world, 0, "local_start"),
        written,
        "an idle topic moves out whole"
    );
    assert_eq!((metric(&world, "local_bytes"), metric(&world, "lost")), (0, 0));
    assert_eq!(
        (metric(&world, "stored"), metric(&world, "processed")),
        (written, written)
    );
}

#[test]
fn a_record_that_expires_in_the_store_is_not_lost() {
    let world = tiered().set("retention.ms=5000").play(15 * SECOND);
    assert!(partition_metric(&world, 0, "log_start") > 50);
    assert!(partition_metric(&world, 0, "local_start") > partition_metric(&world, 0, "log_start") + 20);
    assert_eq!(metric(&world, "lost"), 0);
}

#[test]
fn a_lag_of_bytes_counts_only_with_a_lag_of_time() {
    let copied = |lag_ms| {
        let lags = [
            ("local.retention.ms", "-2"),
            ("remote.copy.lag.ms", lag_ms),
            ("remote.copy.lag.bytes", "5000"),
        ];
        metric(&tiered().settings(&lags).play(10 * SECOND), "remote_bytes")
    };
    let at_once = copied("0");
    let later = copied("-1");
    assert!(
        later > 0 && (3_500..5_500).contains(&(at_once - later)),
        "{at_once} {later}"
    );
}

#[test]
fn a_wiped_follower_copies_only_the_disk_and_serves_all_as_leader() {
    let actions = [
        (8 * SECOND, "lose-disk:b2"),
        (20 * SECOND, "start:b2"),
        (30 * SECOND, "rate:0"),
        (31 * SECOND, "stop:b1"),
        (33 * SECOND, "consumers:1"),
    ];
    let world = tiered().actions(&actions).play(25_500 * MS);
    assert!(log_at(&world, 2).local_start() > 100);
    let world = tiered().actions(&actions).play(50 * SECOND);
    assert_eq!((partition_metric(&world, 0, "leader"), metric(&world, "lost")), (2, 0));
    assert_eq!(metric(&world, "processed"), partition_metric(&world, 0, "log_end"));
}

#[test]
fn read_committed_skips_aborted_records_in_the_store() {
    let world = tiered()
        .set("transactional.id=t transaction.interval.ms=1200 transaction.abort.percent=50")
        .set("isolation.level=read_committed")
        .actions(&[(15 * SECOND, "rate:0"), (22 * SECOND, "consumers:1")])
        .play(35 * SECOND);
    let valid = committed(&world, "orders").len() as u64;
    assert!(valid > 0 && valid < metric(&world, "stored"));
    assert_eq!((metric(&world, "local_bytes"), metric(&world, "processed")), (0, valid));
}

#[test]
fn only_deleting_records_frees_the_disk_while_the_store_refuses() {
    let actions = [(0, "store:no-writes"), (10 * SECOND, "delete-records:0:40")];
    let at = |until| log_at(&tiered().set("retention.ms=3000").actions(&actions).play(until), 1).segments()[0].base;
    assert_eq!(at(9_900 * MS), 0);
    assert!((35..=40).contains(&at(12 * SECOND).0));
}

#[test]
fn a_topic_that_is_deleted_while_the_store_refuses_leaves_its_segments() {
    let left = |fault| {
        let actions = [
            (5 * SECOND, fault),
            (6 * SECOND, "delete-topic:orders"),
            (8 * SECOND, "store:up"),
        ];
        let world = tiered().actions(&actions).play(15 * SECOND);
        world
            .remote_store()
            .bytes(world.first().topic_id().unwrap().partition_at(0))
    };
    assert_eq!(left("store:no-reads"), 0);
    assert!(left("store:no-deletes") > 0);
}

#[test]
fn a_setup_that_kafka_refuses_is_refused() {
    for (setting, expected) in [
        (
            ("remote.log.storage.system.enable", "false"),
            "needs remote.log.storage.system.enable",
        ),
        (
            ("cleanup.policy", "compact"),
            "only supports topics with cleanup.policy=delete",
        ),
        (("retention.ms", "1000"), "must not be more than retention.ms"),
    ] {
        let message = tiered().settings(&[setting]).refusal();
        assert!(message.contains(expected), "{message}");
    }
}
