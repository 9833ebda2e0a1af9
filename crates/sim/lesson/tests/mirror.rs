//! MirrorMaker, in cases that its lessons do not play. The test `conformance` of the engine compares it with the real one.

use crate::fixtures::mirrored;
use partitura_engine::base::{MS, SECOND};
use partitura_engine::command::Region;
use partitura_engine::log::LogConfig;
use partitura_harness::group_metric;

const EMIT: &str = "emit.checkpoints.interval.seconds";
const SYNC: &str = "sync.group.offsets.interval.seconds";

#[test]
fn a_group_in_the_middle_of_the_log_repeats_all_that_it_has_read() {
    let actions = [
        (27 * SECOND, "consumers:0"),
        (52_150 * MS, "rate:0"),
        (65 * SECOND, "region:east:down"),
        (66 * SECOND, "failover:west"),
    ];
    let world = mirrored()
        .settings(&[("orders/rate", "200"), (EMIT, "60"), (SYNC, "60")])
        .actions(&actions)
        .play(75 * SECOND);
    let in_east = group_metric(&world, "billing", "processed");
    let in_both = group_metric(&world, "billing", "processed_in_both");
    assert!(in_east > 4_900 && in_both == in_east - 1, "{in_both} of {in_east}");
}

#[test]
fn the_first_round_commits_in_a_cluster_that_has_had_no_group() {
    let actions = [(28 * SECOND, "region:east:down"), (29 * SECOND, "failover:west")];
    let world = mirrored()
        .settings(&[(EMIT, "15"), (SYNC, "15")])
        .actions(&actions)
        .play(35 * SECOND);
    let repeated = group_metric(&world, "billing", "processed_in_both");
    assert!(
        (500..640).contains(&repeated),
        "the records of 13 s and one step, not {repeated}"
    );
}

#[test]
fn a_new_group_has_no_offsets_until_a_refresh_finds_it() {
    let actions = [
        (SECOND, "consumers:1"),
        (20 * SECOND, "consumers:0"),
        (20 * SECOND, "rate:0"),
    ];
    for (refresh_s, is_found) in [("600", false), ("5", true)] {
        let settings = [
            ("billing/consumers", "0"),
            ("refresh.groups.interval.seconds", refresh_s),
        ];
        let world = mirrored().settings(&settings).actions(&actions).play(25 * SECOND);
        let west = world.region(Region::West).unwrap();
        let remote = west.remote_topic().unwrap().topic_id().unwrap().partition_at(0);
        assert_eq!(west.committed_offset("billing", remote).flatten().is_some(), is_found);
    }
}

#[test]
fn only_a_crash_makes_it_copy_records_twice() {
    for (end, copies_twice) in [("crash:mirror", true), ("stop:mirror", false)] {
        let world = mirrored()
            .actions(&[(5 * SECOND, end), (6 * SECOND, "start:mirror"), (8 * SECOND, "rate:0")])
            .play(10 * SECOND);
        let remote = world.region(Region::West).unwrap().remote_topic().unwrap();
        assert_eq!(remote.ledger().outcomes.stored_twice > 0, copies_twice, "{end}");
        assert_eq!(group_metric(&world, "billing", "not_mirrored"), 0, "{end}");
    }
}

#[test]
fn new_partitions_wait_for_the_next_refresh() {
    let mut world = mirrored()
        .set("metadata.max.age.ms=500 refresh.topics.interval.seconds=12")
        .actions(&[(4 * SECOND, "add-partitions:3"), (8 * SECOND, "rate:0")])
        .play(11 * SECOND);
    assert!(group_metric(&world, "billing", "not_mirrored") > 50);
    world.run_until(15 * SECOND);
    assert_eq!(group_metric(&world, "billing", "not_mirrored"), 0);
}

#[test]
fn the_copy_gets_the_retention_of_its_source() {
    let settings = [("orders/retention.ms", "60000"), ("west.orders/retention.ms", "-1")];
    let world = mirrored().settings(&settings).play(3 * SECOND);
    let log_of = |region, topic| -> LogConfig {
        let (_, state) = world
            .region(region)
            .unwrap()
            .authoritative_image()
            .topic(topic)
            .unwrap();
        state.log.as_deref().cloned().unwrap_or_default()
    };
    assert_eq!(log_of(Region::West, "east.orders"), log_of(Region::East, "orders"));
}

#[test]
fn a_source_that_is_made_again_is_copied_from_its_start_only_if_mirrormaker_notices() {
    let remake = [
        (5 * SECOND, "delete-topic:orders"),
        (6 * SECOND, "create-topic:orders:partitions=1,replication.factor=3"),
        (12 * SECOND, "rate:0"),
    ];
    let world = mirrored().actions(&remake).play(15 * SECOND);
    assert_eq!(group_metric(&world, "billing", "not_mirrored"), 0);
    let unnoticed = [
        &[(4_900 * MS, "stop:mirror")],
        &remake[..],
        &[(13 * SECOND, "start:mirror")],
    ]
    .concat();
    let world = mirrored().actions(&unnoticed).play(15 * SECOND);
    let missing = group_metric(&world, "billing", "not_mirrored");
    assert!(
        (100..120).contains(&missing),
        "as many as the old topic had, not {missing}"
    );
}
