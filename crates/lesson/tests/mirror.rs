//! MirrorMaker, in cases that its lessons do not play. The test `conformance` of the engine compares it with the real one.

use crate::played::Played;
use partitura_engine::command::Region;
use partitura_engine::log::LogConfig;

const EMIT: &str = "emit.checkpoints.interval.seconds";
const SYNC: &str = "sync.group.offsets.interval.seconds";

fn failover(settings: &[(&str, &str)], actions: &[(u64, &str)], until_s: u64) -> Played {
    Played::mirrored(settings, actions).until(until_s)
}

#[test]
fn a_group_in_the_middle_of_the_log_repeats_all_that_it_has_read() {
    let actions = [
        (27_000, "consumers:0"),
        (52_150, "rate:0"),
        (65_000, "region:east:down"),
        (66_000, "failover:west"),
    ];
    let run = failover(&[("orders/rate", "200"), (EMIT, "60"), (SYNC, "60")], &actions, 75);
    let in_east = run.read("billing", "processed");
    let in_both = run.read("billing", "processed_in_both");
    assert!(in_east > 4_900 && in_both == in_east - 1, "{in_both} of {in_east}");
}

#[test]
fn the_first_round_commits_in_a_cluster_that_has_had_no_group() {
    let actions = [(28_000, "region:east:down"), (29_000, "failover:west")];
    let repeated = failover(&[(EMIT, "15"), (SYNC, "15")], &actions, 35).read("billing", "processed_in_both");
    assert!(
        (500..640).contains(&repeated),
        "the records of 13 s and one step, not {repeated}"
    );
}

#[test]
fn a_new_group_has_no_offsets_until_a_refresh_finds_it() {
    let actions = [(1_000, "consumers:1"), (20_000, "consumers:0"), (20_000, "rate:0")];
    for (refresh_s, is_found) in [("600", false), ("5", true)] {
        let settings = [
            ("billing/consumers", "0"),
            ("refresh.groups.interval.seconds", refresh_s),
        ];
        let world = failover(&settings, &actions, 25).0;
        let west = world.region(Region::West).unwrap();
        let remote = west.remote_topic().unwrap().topic_id().unwrap().partition_at(0);
        assert_eq!(west.committed_offset("billing", remote).flatten().is_some(), is_found);
    }
}

#[test]
fn only_a_crash_makes_it_copy_records_twice() {
    for (end, copies_twice) in [("crash:mirror", true), ("stop:mirror", false)] {
        let run = failover(&[], &[(5_000, end), (6_000, "start:mirror"), (8_000, "rate:0")], 10);
        let remote = run.0.region(Region::West).unwrap().remote_topic().unwrap();
        assert_eq!(remote.ledger().outcomes.stored_twice > 0, copies_twice, "{end}");
        assert_eq!(run.read("billing", "not_mirrored"), 0, "{end}");
    }
}

#[test]
fn new_partitions_wait_for_the_next_refresh() {
    let settings = [
        ("metadata.max.age.ms", "500"),
        ("refresh.topics.interval.seconds", "12"),
    ];
    let waiting = failover(&settings, &[(4_000, "add-partitions:3"), (8_000, "rate:0")], 11);
    assert!(waiting.read("billing", "not_mirrored") > 50);
    assert_eq!(waiting.until(15).read("billing", "not_mirrored"), 0);
}

#[test]
fn the_copy_gets_the_retention_of_its_source() {
    let settings = [("orders/retention.ms", "60000"), ("west.orders/retention.ms", "-1")];
    let world = failover(&settings, &[], 3).0;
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
        (5_000, "delete-topic:orders"),
        (6_000, "create-topic:orders:partitions=1,replication.factor=3"),
        (12_000, "rate:0"),
    ];
    assert_eq!(failover(&[], &remake, 15).read("billing", "not_mirrored"), 0);
    let unnoticed = [&[(4_900, "stop:mirror")], &remake[..], &[(13_000, "start:mirror")]].concat();
    let missing = failover(&[], &unnoticed, 15).read("billing", "not_mirrored");
    assert!(
        (100..120).contains(&missing),
        "as many as the old topic had, not {missing}"
    );
}
