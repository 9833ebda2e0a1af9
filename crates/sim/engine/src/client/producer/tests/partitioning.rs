//! Partitions of records, with brokers that respond, are late, or are cut off.

use super::little_brokers::LittleBrokers;
use crate::base::{BrokerId, Micros};
use crate::client::producer::ProducerConfig;
use crate::client::producer::partitioner_class::PartitionerClass;
use crate::trace::Fact;

/// Partitions of the records that were sent since then, in order.
fn sent_since(brokers: &LittleBrokers, since: Micros) -> Vec<u16> {
    let sent = brokers.events().filter(|event| event.at >= since);
    let partitions = sent.filter_map(|event| match event.fact {
        Fact::RecordSent { partition, .. } => Some(partition.index),
        _ => None,
    });
    partitions.collect()
}

fn class(name: &str) -> impl Fn(&mut ProducerConfig) {
    let class = PartitionerClass::parse(name).unwrap();
    move |config| config.partitioners = vec![class.clone()]
}

fn started(brokers: &mut LittleBrokers) {
    brokers.start();
    brokers.pass(100_000);
}

#[test]
fn a_record_goes_to_the_partition_that_the_application_chooses() {
    let mut brokers = LittleBrokers::new(4, |_| {});
    started(&mut brokers);
    for partition in 0..4 {
        brokers.send_to(Some("the same key"), Some(partition));
    }
    brokers.pass(100_000);
    assert!((0..4).all(|partition| brokers.stored(partition) == [0]));
}

#[test]
fn send_blocks_until_the_chosen_partition_exists() {
    let mut brokers = LittleBrokers::new(2, |_| {});
    started(&mut brokers);
    brokers.send_to(Some("k"), Some(3));
    brokers.send_to(Some("k"), Some(0));
    brokers.pass(1_000_000);
    assert!(brokers.producer.is_blocked());
    assert_eq!(brokers.stored(0), [0; 0], "what comes behind waits its turn");
    brokers.set_partitions(4);
    brokers.pass(2_000_000);
    assert!(!brokers.producer.is_blocked());
    assert_eq!((brokers.stored(3), brokers.stored(0)), (vec![0], vec![0]));
}

#[test]
fn send_fails_after_max_block_ms_if_the_partition_never_exists() {
    let mut brokers = LittleBrokers::new(2, |config| config.max_block_us = 500_000);
    started(&mut brokers);
    brokers.send_to(Some("k"), Some(9));
    brokers.pass(499_999);
    assert!(brokers.producer.is_blocked());
    brokers.pass(1);
    assert!(!brokers.producer.is_blocked());
    assert_eq!(brokers.count(|fact| matches!(fact, Fact::SendTimedOut)), 1);
}

#[test]
fn batches_skip_their_linger_only_while_send_waits_for_memory() {
    let mut brokers = LittleBrokers::new(2, |config| config.linger_us = 1_000_000);
    started(&mut brokers);
    brokers.send_to(Some("k"), Some(0));
    brokers.send_to(Some("k"), Some(9));
    brokers.pass(500_000);
    assert_eq!(brokers.stored(0), [0; 0], "it lingers, though send() blocks");
    brokers.pass(600_000);
    assert_eq!(brokers.stored(0), [0]);
}

#[test]
fn round_robin_is_called_once_per_record_even_without_memory() {
    let mut brokers = LittleBrokers::new(4, |config| {
        class("round-robin")(config);
        (config.batch_size, config.buffer_memory) = (200, 400);
    });
    started(&mut brokers);
    let since = brokers.now;
    (0..12).for_each(|_| brokers.send("k"));
    brokers.pass(1_000_000);
    assert!(brokers.count(|fact| matches!(fact, Fact::SendBlocked)) > 0);
    assert_eq!(sent_since(&brokers, since), [0, 1, 2, 3, 0, 1, 2, 3, 0, 1, 2, 3]);
}

#[test]
fn uniform_sticky_changes_the_partition_after_each_full_batch() {
    let mut brokers = LittleBrokers::new(4, |config| {
        class("uniform-sticky")(config);
        (config.batch_size, config.linger_us) = (300, 1_000_000);
    });
    started(&mut brokers);
    let since = brokers.now;
    (10..45).for_each(|n| brokers.send(&format!("key {n}")));
    let sent = sent_since(&brokers, since);
    let mut runs: Vec<usize> = sent.chunk_by(|a, b| a == b).map(<[u16]>::len).collect();
    runs.pop();
    assert!(runs.len() == 3 && runs[0] > 1, "{sent:?}");
    assert!(runs.iter().all(|run| *run == runs[0]), "one batch each: {sent:?}");
}

#[test]
fn round_robin_starts_at_partition_0_in_a_new_process() {
    for name in ["kafka-go", "platformatic", "kafka-ts", "kafka-rust", "afkak"] {
        for _ in 0..2 {
            let mut brokers = LittleBrokers::new(4, class(name));
            started(&mut brokers);
            let since = brokers.now;
            (0..6).for_each(|_| brokers.send_to(None, None));
            assert_eq!(sent_since(&brokers, since), [0, 1, 2, 3, 0, 1], "{name}");
        }
    }
}

#[test]
fn librdkafka_scatters_records_until_it_is_connected_and_then_keeps_a_partition_for_10_ms() {
    let mut brokers = LittleBrokers::new(8, class("consistent_random"));
    (0..30).for_each(|_| brokers.send_to(None, None));
    started(&mut brokers);
    let mut first = sent_since(&brokers, 0);
    assert_eq!(first.len(), 30);
    first.sort_unstable();
    first.dedup();
    assert!(first.len() > 4, "{first:?}");
    // All brokers have responded by now.
    let since = brokers.now;
    (0..30).for_each(|_| brokers.send_to(None, None));
    let mut then = sent_since(&brokers, since);
    then.dedup();
    assert_eq!(then.len(), 1, "{then:?}");
    let since = brokers.now;
    for _ in 0..30 {
        brokers.send_to(None, None);
        brokers.pass(20_000);
    }
    let mut rare = sent_since(&brokers, since);
    rare.dedup();
    assert!(rare.len() > 15, "each at random: {rare:?}");
}

#[test]
fn with_acks_0_librdkafka_keeps_a_partition_after_a_write_to_its_leader() {
    let mut brokers = LittleBrokers::new(8, |config| {
        class("murmur2_random")(config);
        config.acks = crate::wire::Acks::None;
    });
    started(&mut brokers);
    for _ in 0..20 {
        brokers.send_to(None, None);
        brokers.pass(20_000);
    }
    let since = brokers.now;
    (0..30).for_each(|_| brokers.send_to(None, None));
    let mut then = sent_since(&brokers, since);
    then.dedup();
    assert_eq!(then.len(), 1, "{then:?}");
}

#[test]
fn some_clients_send_no_key_and_some_reject_a_record_without_one() {
    let mut brokers = LittleBrokers::new(4, class("watermill-kafka"));
    started(&mut brokers);
    brokers.send("user-1");
    assert_eq!(
        brokers.count(|fact| matches!(fact, Fact::RecordSent { key: None, .. })),
        1
    );

    let mut brokers = LittleBrokers::new(4, class("pykafka-hashing"));
    started(&mut brokers);
    brokers.send_to(None, None);
    brokers.send_to(None, Some(2));
    brokers.send("user-1");
    assert_eq!(brokers.count(|fact| matches!(fact, Fact::KeyRequired { .. })), 1);
    assert_eq!(brokers.count(|fact| matches!(fact, Fact::RecordSent { .. })), 2);
    assert!(!brokers.producer.is_blocked());
}

/// Cuts off broker 2, which leads the odd partitions, and sends records without a key for two seconds. Returns how many
/// of the last second's records go to that broker.
fn to_the_broker_that_is_cut_off(timeout_us: Micros) -> usize {
    let mut brokers = LittleBrokers::new(4, |config| {
        config.partitioner_availability_timeout_us = timeout_us;
        (config.batch_size, config.max_in_flight) = (100, 2);
    });
    started(&mut brokers);
    brokers.cut.insert(BrokerId(2));
    for _ in 0..1_000 {
        brokers.send_to(None, None);
        brokers.pass(2_000);
    }
    let sent = sent_since(&brokers, brokers.now - 1_000_000);
    assert!(sent.len() > 400);
    sent.iter().filter(|partition| *partition % 2 == 1).count()
}

#[test]
fn records_avoid_a_blocked_broker_if_the_availability_timeout_is_set() {
    assert!(
        to_the_broker_that_is_cut_off(0) > 0,
        "its queues grow, and are drawn now and then"
    );
    assert_eq!(to_the_broker_that_is_cut_off(200_000), 0);
}
