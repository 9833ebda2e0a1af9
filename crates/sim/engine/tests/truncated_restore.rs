//! The log is cut while a consumer restores its state from it.

use crate::fixtures::one_partition;
use partitura_engine::base::{MS, SECOND};
use partitura_harness::metric;

#[test]
fn a_restore_begins_again_with_an_empty_store() {
    let actions = [
        (2 * SECOND, "fall-behind:0:b2"),
        (2_100 * MS, "fall-behind:0:b3"),
        (20 * SECOND, "rate:0"),
        (21 * SECOND, "stop:c1"),
        (22 * SECOND, "start:c1"),
        (27 * SECOND, "crash:b1"),
        (30 * SECOND, "elect:unclean"),
        (40 * SECOND, "rate:20"),
        (42 * SECOND, "rate:0"),
    ];
    let world = one_partition(1)
        .set("consumers=1 group.initial.rebalance.delay.ms=0 auto.offset.reset=earliest min.insync.replicas=1")
        .set("broker.session.timeout.ms=2000 broker.heartbeat.interval.ms=500 replica.lag.time.max.ms=2000")
        .set("kafka.streams=false stream.operation=count restore.ms=50 rate=20")
        .actions(&actions)
        .play(45 * SECOND);
    let in_log: u64 = world
        .first()
        .leaders_or_longest()
        .map(|replica| replica.log().end().0)
        .sum();
    assert!(metric(&world, "restored") > in_log, "it has read records that are lost");
    assert_eq!(metric(&world, "counted"), in_log);
}
