//! Tests each partitioner class by its rule, and the range of all of them.

use super::*;
use crate::client::producer::partitioner_class::NamedPartitioner;
use proptest::prelude::*;

struct Harness {
    partitioner: Partitioner,
    random: Random,
    dictionary: Dictionary,
}

impl Harness {
    fn new(class: &str) -> Self {
        Self::with(class, &ProducerConfig::new("orders"))
    }

    fn with(class: &str, config: &ProducerConfig) -> Self {
        Self {
            partitioner: Partitioner::new(config, PartitionerClass::parse(class).unwrap()),
            random: Random::named(3, "harness"),
            dictionary: Dictionary::default(),
        }
    }

    fn choose(&mut self, key: Option<&str>, available: &[u32], partitions: u32) -> Option<PartitionChoice> {
        let key = key.and_then(|key| self.dictionary.key(key));
        if let Some(partition) = self.partitioner.by_key(key, partitions, &self.dictionary) {
            return Some(PartitionChoice::Partition(partition));
        }
        let topic = PartitionAvailability { available, partitions };
        let record = UnpartitionedRecord { key, value_bytes: 100 };
        self.partitioner
            .choose_without_key(record, topic, |_| true, 0, &mut self.random, &self.dictionary)
    }
}

#[test]
fn only_the_built_in_partitioner_can_ignore_keys() {
    let mut config = ProducerConfig::new("orders");
    assert_eq!(
        Harness::with("default", &config).choose(Some("user-1"), &[0, 1], 6),
        Some(PartitionChoice::Partition(2)),
        "whether it has a leader or not"
    );
    config.partitioner_ignore_keys = true;
    assert_eq!(
        Harness::with("default", &config).choose(Some("user-1"), &[0, 1], 6),
        Some(PartitionChoice::Sticky)
    );
    assert_eq!(
        Harness::with("murmur2_random", &config).choose(Some("user-1"), &[0, 1], 6),
        Some(PartitionChoice::Partition(2))
    );
}

#[test]
fn round_robin_and_uniform_sticky_ignore_keys() {
    let mut round = Harness::new("round-robin");
    let chosen = [(); 4].map(|()| round.choose(Some("user-1"), &[0, 1, 2], 3).unwrap());
    assert_eq!(chosen, [0, 1, 2, 0].map(PartitionChoice::Partition));
    let mut sticky = Harness::new("uniform-sticky");
    let first = sticky.choose(Some("user-1"), &[0, 1, 2], 3);
    assert!((0..9).all(|n| sticky.choose(Some(&format!("user-{n}")), &[0, 1, 2], 3) == first));
}

#[test]
fn keys_with_the_same_part_share_a_partition() {
    let mut harness = Harness::new("part:|:0");
    let of = |harness: &mut Harness, key| harness.choose(Some(key), &[], 7);
    assert_eq!(of(&mut harness, "ad-1|eu"), of(&mut harness, "ad-1|us"));
    assert_eq!(
        of(&mut harness, "ad-1|eu"),
        Harness::new("default").choose(Some("ad-1"), &[], 7)
    );
    assert_ne!(of(&mut harness, "ad-1|eu"), of(&mut harness, "ad-4|eu"));
}

#[test]
fn librdkafka_keeps_a_partition_for_records_without_a_key_and_reports_each_change() {
    let mut harness = Harness::new("consistent_random");
    let all = [0, 1, 2, 3];
    let Some(PartitionChoice::Moved(first)) = harness.choose(None, &all, 4) else {
        panic!("the first is a move")
    };
    assert_eq!(
        harness.choose(Some(""), &all, 4),
        Some(PartitionChoice::Partition(first)),
        "empty is no key"
    );
    assert_eq!(harness.choose(None, &all, 4), Some(PartitionChoice::Partition(first)));
}

#[test]
fn records_without_a_key_follow_the_rule_of_each_client() {
    let all = [0, 1, 2, 3, 4, 5];
    let of = |class: &str| {
        let mut harness = Harness::new(class);
        [(); 12].map(|()| match harness.choose(None, &all, 6) {
            Some(PartitionChoice::Partition(partition) | PartitionChoice::Moved(partition)) => partition,
            other => panic!("{class}: {other:?}"),
        })
    };
    let in_turn = [0, 1, 2, 3, 4, 5, 0, 1, 2, 3, 4, 5];
    assert_eq!(of("kafka-go"), in_turn);
    assert_eq!(of("kafka-go-least-bytes"), in_turn);
    assert_eq!(of("kafka-node"), [0; 12]);
    assert_eq!(of("quixstreams"), [3; 12]);
    assert_eq!(of("kafka-node-keyed"), [1; 12]);
    let sticky = of("franz-go");
    assert_eq!(sticky, [sticky[0]; 12]);
    let kafkajs = of("kafkajs");
    assert_eq!(
        kafkajs,
        in_turn.map(|step| (kafkajs[0] + step) % 6),
        "from a random one"
    );
    let mut random = of("sarama").to_vec();
    random.dedup();
    assert!(random.len() > 5, "{random:?}");
}

#[test]
fn clients_that_hash_keys_choose_the_expected_partition() {
    let of = |class: &str, key| Harness::new(class).choose(Some(key), &[], 6);
    for (class, partition) in [
        ("kafkajs", 2),
        ("platformatic", 4),
        ("kafkajs-legacy", 3),
        ("rdkafka", 4),
    ] {
        assert_eq!(
            of(class, "user-2"),
            Some(PartitionChoice::Partition(partition)),
            "{class}"
        );
    }
    assert_eq!(
        of("kafka-ts", ""),
        Some(PartitionChoice::Partition(0)),
        "the empty key is none there: the first in turn"
    );
}

proptest! {
    #[test]
    fn every_class_returns_an_existing_partition(
        key in prop::option::of(".{0,20}"),
        partitions in 1..40_u32,
        leaders in prop::collection::vec(any::<bool>(), 40),
        prefix in 1..5_u32,
        seed in any::<u64>(),
    ) {
        let available: Vec<u32> = (0..partitions).filter(|p| leaders[*p as usize]).collect();
        let prefix = format!("prefix:{prefix}");
        let named = NamedPartitioner::all().map(|named| named.name);
        for class in named.chain([&*prefix, "part:|:1", "part:a:0"]) {
            let mut harness = Harness::new(class);
            harness.random = Random::named(seed, "range");
            for _ in 0..3 {
                let partition = match harness.choose(key.as_deref(), &available, partitions) {
                    Some(PartitionChoice::Partition(partition) | PartitionChoice::Moved(partition)) => partition,
                    Some(PartitionChoice::Sticky) => {
                        let topic = PartitionAvailability { available: &available, partitions };
                        harness.partitioner.sticky(&mut harness.random, topic).unwrap()
                    }
                    None if harness.partitioner.needs_keys() && key.is_none() => continue,
                    None => panic!("{class} has no answer"),
                };
                prop_assert!(partition < partitions, "{class}: {partition}");
                let topic = PartitionAvailability { available: &available, partitions };
                let moved = harness.partitioner.on_new_batch(partition, topic, &mut harness.random);
                prop_assert!(moved.is_none_or(|p| p < partitions), "{class}");
            }
        }
    }
}
