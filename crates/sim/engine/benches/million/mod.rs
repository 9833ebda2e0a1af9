//! The run that both benchmarks measure, natively and in wasm: a million records of 100 bytes, end to end.

use partitura_engine::apps::workload::Rate;
use partitura_engine::setup::Setup;
use partitura_engine::sim::World;
use partitura_engine::wire::Acks;

/// The number of records in the run.
pub(crate) const RECORDS: u64 = 1_000_000;

/// Three brokers, twelve partitions, three replicas, acks=all, and one group of three consumers. There are 1000 keys
/// with equal shares, and 200 000 records per second. All other settings are Kafka's defaults, except that the group
/// does not wait for more members.
pub(crate) fn setup() -> Setup {
    let mut setup = Setup::new(42, "events");
    setup.brokers = 3;
    setup.topics[0].partitions = 12;
    setup.topics[0].replication_factor = 3;
    setup.topics[0].producers = 4;
    setup.topics[0].producer.acks = Acks::All;
    setup.broker.min_insync_replicas = 2;
    setup.broker.groups.initial_rebalance_delay_us = 0;
    setup.topics[0].producers_start_us = 1_000_000;
    setup.topics[0].workload.keys = (1..=1000).map(|number| format!("key-{number}")).collect();
    setup.topics[0].workload.rate = Rate {
        per_second: 200_000,
        bursts: Vec::new(),
    };
    setup.topics[0].workload.value_bytes = 100;
    setup.limits.records = RECORDS;
    setup.limits.trace_events = 10_000;
    setup
}

/// Runs the world until the group has processed all records, and returns the world.
///
/// # Panics
/// If the run takes more than a minute of virtual time, or if a record was lost or out of order. The result would not
/// be comparable.
pub(crate) fn run() -> World {
    let mut world = World::new(&setup());
    while world.first().reads().processed < RECORDS {
        assert!(world.now() < 60_000_000, "a million records take less than a minute");
        world.run_until(world.now() + 10_000);
    }
    let writes = world.first().writes();
    let reads = world.first().reads();
    assert_eq!((writes.acknowledged, reads.out_of_order), (RECORDS, 0));
    world
}
