//! How client libraries fetch ahead, compared with measurements on one broker of Kafka 4.4.0.

use crate::played::Played;
use partitura_engine::setup::Setup;
use partitura_engine::trace::Fact;

/// One consumer of three partitions on one broker.
fn one_consumer(library: &str, settings: &[(&str, &str)], actions: &[(u64, &str)]) -> Played {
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
    Played::start(&Played::changed(
        Setup::new(7, "orders"),
        &[&common, settings].concat(),
        actions,
    ))
}

/// Returns the median number of hot records that are processed while a cold one waits. Each takes a millisecond.
fn cold_wait(library: &str, seconds: u64) -> u64 {
    // The key `user-12` goes to partition 0.
    let settings = [
        ("own.keys", "user-12"),
        ("rate", "40000"),
        ("value.bytes", "200"),
        ("processing.ms", "1"),
    ];
    let mut actions = vec![(4_000, "rate:0")];
    actions.extend((1..30).flat_map(|second| {
        [
            (second * 1_000, "send-to:1:cold"),
            (second * 1_000 + 500, "send-to:2:cold"),
        ]
    }));
    let mut world = one_consumer(library, &settings, &actions).until(6).0;

    let mut waits = Vec::new();
    while world.now() < seconds * 1_000_000 {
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
        let simulated = cold_wait(library, 40 + real / 1_000);
        assert!(
            (real / 2..=real * 2).contains(&simulated),
            "{library}: {simulated}, and really {real}"
        );
    }
}

#[test]
fn idle_partitions_slow_a_busy_one_only_in_aiokafka() {
    let settings = [
        ("own.keys", "a"),
        ("rate", "20000"),
        ("value.bytes", "1000"),
        ("processing.ms", "0.4"),
        ("fetch.max.wait.ms", "5000"),
    ];
    for (library, real_per_s) in [("java", 2_200), ("confluent-kafka", 3_100), ("aiokafka", 204)] {
        let played = one_consumer(library, &settings, &[(4_000, "rate:0")]).until(25);
        let per_s = played.read("readers", "processed") / 20;
        assert!(
            (real_per_s / 2..=real_per_s * 2).contains(&per_s),
            "{library}: {per_s} records/s"
        );
    }
}
