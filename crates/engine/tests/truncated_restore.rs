//! The log is cut while a consumer restores its state from it.

use crate::played::{metric, play};

#[test]
fn a_restore_begins_again_with_an_empty_store() {
    let settings = [
        ("consumers", "1"),
        ("group.initial.rebalance.delay.ms", "0"),
        ("auto.offset.reset", "earliest"),
        ("min.insync.replicas", "1"),
        ("broker.session.timeout.ms", "2000"),
        ("broker.heartbeat.interval.ms", "500"),
        ("replica.lag.time.max.ms", "2000"),
        ("kafka.streams", "false"),
        ("stream.operation", "count"),
        ("restore.ms", "50"),
        ("rate", "20"),
    ];
    let actions = [
        (2_000, "fall-behind:0:b2"),
        (2_100, "fall-behind:0:b3"),
        (20_000, "rate:0"),
        (21_000, "stop:c1"),
        (22_000, "start:c1"),
        (27_000, "crash:b1"),
        (30_000, "elect:unclean"),
        (40_000, "rate:20"),
        (42_000, "rate:0"),
    ];
    let world = play(1, &settings, &actions, 45_000);
    let in_log: u64 = world.first().longest_logs().map(|replica| replica.log().end()).sum();
    assert!(metric(&world, "restored") > in_log, "it has read records that are lost");
    assert_eq!(metric(&world, "counted"), in_log);
}
