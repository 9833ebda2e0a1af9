//! What is on the brokers' disks: after deletions, after a power cut, and when brokers come and go.

mod membership;
mod power;

use partitura_engine::base::SECOND;
use partitura_harness::TestSetup;

/// Three brokers and one partition that gets 10 records a second.
fn three_brokers() -> TestSetup {
    TestSetup::new(5, "orders")
        .set("partitions=1 producers=1 consumers=1 own.keys=a,b,c,d,e,f,g,h rate=10 start.producers.ms=1000")
        .set("min.insync.replicas=2 offsets.topic.num.partitions=1 group.initial.rebalance.delay.ms=0")
}

#[test]
fn a_broker_removes_deleted_segments_when_it_starts() {
    let settings = "consumers=0 value.bytes=1000 disk.bytes=1000000 retention.ms=1000 log.initial.task.delay.ms=15000";
    let world = three_brokers()
        .set(settings)
        .actions(&[
            (11 * SECOND, "rate:0"),
            (16 * SECOND, "crash:b1"),
            (17 * SECOND, "start:b1"),
        ])
        .play(18 * SECOND);
    let used = [1, 2].map(|n| world.disk_percent(partitura_engine::base::BrokerId(n)));
    assert_eq!(used, [Some(0), Some(10)]);
}
