//! How client libraries fetch ahead, compared with measurements on one broker of Kafka 4.4.0.

use partitura_engine::base::{MS, Micros, SECOND};
use partitura_engine::trace::Fact;
use partitura_harness::{TestSetup, metric};

/// One consumer of three partitions on one broker.
fn one_consumer(library: &str) -> TestSetup {
    let common = [
        ("brokers", "1"),
        ("replication.factor", "1"),
        ("offsets.topic.replication.factor", "1"),
        ("group.initial.rebalance.delay.ms", "0"),
        ("partitions", "3"),
        ("producers", "1"),
        ("consumers", "1"),
        ("consumer.client", library),
        ("auto.offset.reset", "earliest"),
        ("enable.auto.commit", "true"),
        ("start.consumers.ms", "5000"),
    ];
    TestSetup::new(7, "orders").settings(&common)
}

/// Returns the median number of hot records that are processed while a cold one waits. Each takes a millisecond.
fn cold_wait(library: &str, until: Micros) -> u64 {
    // The key `user-12` goes to partition 0.
    let settings = [
        ("own.keys", "user-12"),
        ("rate", "40000"),
        ("value.bytes", "200"),
        ("processing.ms", "1"),
    ];
    let mut actions = vec![(4 * SECOND, "rate:0")];
    actions.extend((1..30).flat_map(|second| {
        [
            (second * SECOND, "send-to:1:cold"),
            (second * SECOND + 500 * MS, "send-to:2:cold"),
        ]
    }));
    let mut world = one_consumer(library)
        .settings(&settings)
        .actions(&actions)
        .play(6 * SECOND);

    let mut waits = Vec::new();
    while world.now() < until {
        let seen = world.trace().count();
        world.run_until(world.now() + 100_000);
        for event in world.trace().since(seen) {
            if let Fact::RecordProcessed {
                partition, latency_us, ..
            } = event.fact
                && partition.index > 0
            {
                waits.push(latency_us / 1_000);
            }
        }
    }
    waits.sort_unstable();
    waits[waits.len() / 2]
}

#[test]
fn a_cold_partition_waits_as_long_as_in_the_real_library() {
    let medians = [
        ("java", 7_200),
        ("confluent-kafka", 107_000),
        ("aiokafka", 6_700),
        ("kafka-go", 120),
        ("kafka-python", 4_900),
        ("kafkajs", 4_900),
        ("franz-go", 7_400),
    ];
    for (library, real) in medians {
        let simulated = cold_wait(library, (40 + real / 1_000) * SECOND);
        assert!(
            (real / 2..=real * 2).contains(&simulated),
            "{library}: {simulated}, and really {real}"
        );
    }
}

#[test]
fn idle_partitions_slow_a_busy_one_only_in_aiokafka() {
    for (library, real_per_s) in [("java", 2_200), ("confluent-kafka", 3_100), ("aiokafka", 204)] {
        let world = one_consumer(library)
            .set("own.keys=a rate=20000 value.bytes=1000 processing.ms=0.4 fetch.max.wait.ms=5000")
            .at(4 * SECOND, "rate:0")
            .play(25 * SECOND);
        let per_s = metric(&world, "processed") / 20;
        assert!(
            (real_per_s / 2..=real_per_s * 2).contains(&per_s),
            "{library}: {per_s} records/s"
        );
    }
}
