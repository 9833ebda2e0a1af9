//! Tiered storage (KIP-405) with a steady producer. The recordings compare single steps with a real cluster.

use crate::played::{play, refusal};
use partitura_engine::base::BrokerId;
use partitura_engine::log::Log;
use partitura_engine::observe::{Metric, Readings};
use partitura_engine::sim::World;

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

fn tiered(settings: &[(&str, &str)], actions: &[(u64, &str)], until_ms: u64) -> World {
    play(1, &[&TIERED[..], settings].concat(), actions, until_ms)
}

fn metric(world: &World, name: &str) -> u64 {
    let partition = ["log_start", "local_start", "log_end", "leader"].contains(&name);
    Readings::new(world.first()).value(Metric::named(name).unwrap(), partition.then_some(0))
}

fn log_at(world: &World, broker: u8) -> &Log {
    let partition = world.first().topic_id().unwrap().partition_at(0);
    world.replica_at(BrokerId(broker), partition).unwrap().log()
}

#[test]
fn a_record_that_is_only_in_the_store_is_not_lost() {
    let world = tiered(&[], &[(8_000, "rate:0"), (12_000, "consumers:1")], 25_000);
    let written = metric(&world, "log_end");
    assert!(written > 60);
    assert_eq!(metric(&world, "local_start"), written, "an idle topic moves out whole");
    assert_eq!((metric(&world, "local_bytes"), metric(&world, "lost")), (0, 0));
    assert_eq!(
        (metric(&world, "stored"), metric(&world, "processed")),
        (written, written)
    );
}

#[test]
fn a_record_that_expires_in_the_store_is_not_lost() {
    let world = tiered(&[("retention.ms", "5000")], &[], 15_000);
    assert!(metric(&world, "log_start") > 50);
    assert!(metric(&world, "local_start") > metric(&world, "log_start") + 20);
    assert_eq!(metric(&world, "lost"), 0);
}

#[test]
fn local_retention_does_nothing_on_a_plain_topic() {
    let world = tiered(&[("remote.storage.enable", "false")], &[], 10_000);
    assert_eq!((metric(&world, "local_start"), metric(&world, "remote_bytes")), (0, 0));
}

#[test]
fn a_lag_of_bytes_counts_only_with_a_lag_of_time() {
    let copied = |lag_ms| {
        let lags = [
            ("local.retention.ms", "-2"),
            ("remote.copy.lag.ms", lag_ms),
            ("remote.copy.lag.bytes", "5000"),
        ];
        metric(&tiered(&lags, &[], 10_000), "remote_bytes")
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
        (8_000, "lose-disk:b2"),
        (20_000, "start:b2"),
        (30_000, "rate:0"),
        (31_000, "stop:b1"),
        (33_000, "consumers:1"),
    ];
    let world = tiered(&[], &actions, 25_500);
    assert!(log_at(&world, 2).local_start() > 100);
    let world = tiered(&[], &actions, 50_000);
    assert_eq!((metric(&world, "leader"), metric(&world, "lost")), (2, 0));
    assert_eq!(metric(&world, "processed"), metric(&world, "log_end"));
}

#[test]
fn read_committed_skips_aborted_records_in_the_store() {
    let settings = [
        ("transactional.id", "t"),
        ("transaction.interval.ms", "1200"),
        ("transaction.abort.percent", "50"),
        ("isolation.level", "read_committed"),
    ];
    let world = tiered(&settings, &[(15_000, "rate:0"), (22_000, "consumers:1")], 35_000);
    let valid = crate::played::committed(&world, "orders").len() as u64;
    assert!(valid > 0 && valid < metric(&world, "stored"));
    assert_eq!((metric(&world, "local_bytes"), metric(&world, "processed")), (0, valid));
}

#[test]
fn only_deleting_records_frees_the_disk_while_the_store_refuses() {
    let actions = [(0, "store:no-writes"), (10_000, "delete-records:0:40")];
    let at = |ms| log_at(&tiered(&[("retention.ms", "3000")], &actions, ms), 1).segments()[0].base;
    assert_eq!(at(9_900), 0);
    assert!((35..=40).contains(&at(12_000)));
}

#[test]
fn a_topic_that_is_deleted_while_the_store_refuses_leaves_its_segments() {
    let left = |fault| {
        let actions = [(5_000, fault), (6_000, "delete-topic:orders"), (8_000, "store:up")];
        let world = tiered(&[], &actions, 15_000);
        world
            .remote_store()
            .bytes(world.first().topic_id().unwrap().partition_at(0))
    };
    assert_eq!(left("store:no-reads"), 0);
    assert!(left("store:no-deletes") > 0);
}

#[test]
fn records_from_the_future_stay_on_the_disk() {
    let world = tiered(
        &[("retention.ms", "3000"), ("producer.clock", "ahead:1800000")],
        &[],
        10_000,
    );
    assert!(metric(&world, "remote_bytes") > 0);
    assert_eq!(metric(&world, "local_start"), 0);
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
        let message = refusal(&[&TIERED[..], &[setting]].concat(), &[]);
        assert!(message.contains(expected), "{message}");
    }
}
