//! Setups that several files start from.

use partitura_harness::TestSetup;

/// One partition that broker 1 leads, and no consumer. One producer sends ten records a second from 1 s on.
pub(crate) fn one_partition(seed: u64) -> TestSetup {
    TestSetup::new(seed, "orders")
        .set("partitions=1 replica.assignment=1:2:3 producers=1 consumers=0")
        .set("own.keys=anna rate=10 start.producers.ms=1000")
}

/// Four keys and a group that forms quickly. The producers start at 2 s.
pub(crate) fn four_keys(topic: &str) -> TestSetup {
    TestSetup::new(7, topic)
        .set("own.keys=a,b,c,d start.producers.ms=2000")
        .set("group.initial.rebalance.delay.ms=100 offsets.topic.num.partitions=1")
}
