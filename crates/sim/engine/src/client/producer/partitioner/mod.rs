//! Partitioners: they choose the partition of each record.

mod byte_sticky;
mod interval_sticky;
mod least_bytes;
mod round_robin;
mod sticky_cache;

use super::built_in_partitioner::{LoadStats, StickyPartition, next_partition};
use super::config::ProducerConfig;
use super::key_hash::KeyHash;
use super::keyless::Keyless;
use super::partitioner_class::{ByKey, PartitionerClass};
use crate::base::murmur2::to_positive;
use crate::base::{Dictionary, KeyId, Micros, Random};
use crate::log::size::first_body_bytes;
use byte_sticky::ByteSticky;
use interval_sticky::IntervalSticky;
use least_bytes::LeastBytes;
use round_robin::RoundRobin;
use sticky_cache::StickyPartitionCache;

/// The input of a partitioner: the topic's partitions and which have a leader, according to the producer's metadata.
#[derive(Debug, Clone, Copy)]
pub(super) struct PartitionAvailability<'m> {
    /// Partitions with a leader.
    pub(super) available: &'m [u32],
    /// The number of partitions, with or without a leader.
    pub(super) partitions: u32,
}

impl PartitionAvailability<'_> {
    fn is_available(&self, partition: u32) -> bool {
        self.available.contains(&partition)
    }
}

/// A record that has no partition yet.
#[derive(Debug, Clone, Copy)]
pub(super) struct UnpartitionedRecord {
    pub(super) key: Option<KeyId>,
    pub(super) value_bytes: u32,
}

/// The partitioner's decision for a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PartitionChoice {
    /// The accumulator's current sticky partition (`RecordMetadata.UNKNOWN_PARTITION`).
    Sticky,
    /// The record goes to this partition.
    Partition(u32),
    /// The record goes to this partition, which becomes the new sticky partition.
    Moved(u32),
}

/// A producer's partitioner: Kafka's own (`KafkaProducer.partition`, `BuiltInPartitioner`), or that of another client.
///
/// Holds the state of every strategy; only one of them is in use. A new process starts with a new state.
#[derive(Debug, Clone)]
pub(super) struct Partitioner {
    class: PartitionerClass,
    /// Whether whole keys are hashed as in Java's client.
    is_as_java: bool,
    ignore_keys: bool,
    sticky: StickyPartition,
    load: LoadStats,
    /// The batch queues as (partition, length). The load statistics are rebuilt from them lazily, before their next
    /// use.
    queues: Vec<(u32, u32)>,
    queues_of_topic: usize,
    is_weighed: bool,
    cache: StickyPartitionCache,
    round_robin: Option<RoundRobin>,
    interval: IntervalSticky,
    bytes: ByteSticky,
    least_bytes: LeastBytes,
}

impl Partitioner {
    /// Creates a partitioner with the state of every rule for records without a key. `class` picks the rule in use.
    pub(super) fn new(config: &ProducerConfig, class: PartitionerClass) -> Self {
        Self {
            ignore_keys: config.partitioner_ignore_keys && class.is_built_in(),
            is_as_java: matches!(&class, PartitionerClass::Named(named) if named.by_key.hash() == Some(KeyHash::JAVA)),
            class,
            sticky: StickyPartition::new(config.batch_size),
            load: LoadStats::default(),
            queues: Vec::new(),
            queues_of_topic: 0,
            // Whether `load` is up to date with `queues`. Both are empty.
            is_weighed: true,
            cache: StickyPartitionCache::default(),
            round_robin: None,
            interval: IntervalSticky::default(),
            bytes: ByteSticky::default(),
            least_bytes: LeastBytes::default(),
        }
    }

    pub(super) fn class(&self) -> &PartitionerClass {
        &self.class
    }

    /// Returns whether records are sent without their keys.
    #[inline]
    pub(super) fn drops_keys(&self) -> bool {
        self.class.by_key() == ByKey::Dropped
    }

    /// Returns whether the partitioner fails for a record without a key.
    #[inline]
    pub(super) fn needs_keys(&self) -> bool {
        self.class.without_key() == Keyless::Refused
    }

    /// Returns the decision for a record whose [key](Self::by_key) does not decide, or `None` if the topic has no
    /// partitions. `is_connected` returns whether the producer has a connection to a partition's leader.
    pub(super) fn choose_without_key(
        &mut self,
        record: UnpartitionedRecord,
        topic: PartitionAvailability,
        is_connected: impl Fn(u32) -> bool,
        now: Micros,
        random: &mut Random,
        dictionary: &Dictionary,
    ) -> Option<PartitionChoice> {
        // Bring `load` up to date with the lengths of the batch queues.
        self.weigh();
        match self.class.without_key() {
            Keyless::StickyByBatchSize => Some(PartitionChoice::Sticky),
            Keyless::StickyByBatch => self.cache.partition(topic, random).map(PartitionChoice::Partition),
            Keyless::StickyByTime => sticky_choice(self.interval.partition(topic, is_connected, now, random)),
            Keyless::StickyBy64KiB => {
                let load = &self.load;
                let draw = || next_partition(random.int(), load, topic.available, topic.partitions);
                let key_len = record.key.map(|key| dictionary.key_bytes(key));
                // franz-go counts a record as if it were the first of a batch, without its length prefix.
                let bytes = first_body_bytes(key_len, record.value_bytes);
                sticky_choice(self.bytes.partition(bytes, topic, draw))
            }
            Keyless::InTurn => self
                .round_robin
                .get_or_insert_default()
                .next(topic)
                .map(PartitionChoice::Partition),
            Keyless::InTurnFromAny => self
                .round_robin
                .get_or_insert_with(|| RoundRobin::from_any(random))
                .next(topic)
                .map(PartitionChoice::Partition),
            // Without load statistics, all available partitions are equally likely.
            Keyless::Random => next_partition(random.int(), &LoadStats::default(), topic.available, topic.partitions)
                .map(PartitionChoice::Partition),
            Keyless::LeastBytes => {
                let key_bytes = record.key.map_or(0, |key| dictionary.key_bytes(key));
                let bytes = key_bytes.saturating_add(record.value_bytes);
                self.least_bytes
                    .partition(bytes, topic.partitions)
                    .map(PartitionChoice::Partition)
            }
            Keyless::First => (topic.partitions > 0).then_some(PartitionChoice::Partition(0)),
            Keyless::AsEmptyKey => {
                let hash = self.class.by_key().hash()?;
                hash.partition(b"", topic.partitions).map(PartitionChoice::Partition)
            }
            // A record without a key was rejected earlier, or the application has already chosen its partition.
            Keyless::Refused | Keyless::ByApplication => None,
        }
    }

    /// Returns the key's hash modulo the number of *all* partitions, with or without a leader. `None` if the key does
    /// not decide the partition. As in Kafka, `partitioner.ignore.keys` has no effect on a configured class.
    #[inline(always)]
    pub(super) fn by_key(&self, key: Option<KeyId>, partitions: u32, dictionary: &Dictionary) -> Option<u32> {
        let key = key?;
        if self.ignore_keys {
            return None;
        }
        // The dictionary computes this hash once per key.
        if self.is_as_java {
            return to_positive(dictionary.key_hash(key)).checked_rem(partitions);
        }
        let hash = self.class.by_key().hash()?;
        hash.partition(self.class.part_of(dictionary.key_text(key)).as_bytes(), partitions)
    }

    /// Tells the partitioner that a record needs a new batch in that partition, for classes with
    /// [`PartitionerClass::hears_of_new_batches`]. Returns the new sticky partition if it has changed.
    pub(super) fn on_new_batch(
        &mut self,
        partition: u32,
        topic: PartitionAvailability,
        random: &mut Random,
    ) -> Option<u32> {
        if self.cache.on_new_batch(partition, topic, random) {
            self.cache.partition(topic, random)
        } else {
            None
        }
    }

    /// Returns the sticky partition for records without a key.
    pub(super) fn sticky(&mut self, random: &mut Random, topic: PartitionAvailability) -> Option<u32> {
        self.weigh();
        let load = &self.load;
        self.sticky
            .current(|| next_partition(random.int(), load, topic.available, topic.partitions))
    }

    /// Counts bytes appended to the sticky partition. Returns whether the partitioner switched to a new sticky
    /// partition.
    pub(super) fn appended(
        &mut self,
        bytes: u32,
        all_full: bool,
        random: &mut Random,
        topic: PartitionAvailability,
    ) -> bool {
        self.weigh();
        let load = &self.load;
        self.sticky.produced(bytes, all_full, || {
            next_partition(random.int(), load, topic.available, topic.partitions)
        })
    }

    /// Stores the queue lengths, which weight the partitions for the next record without a key (KIP-794). `read` fills
    /// in the lengths and returns the topic's total number of queues, or `None` to keep the stored lengths.
    pub(super) fn note_queues(&mut self, read: impl FnOnce(&mut Vec<(u32, u32)>) -> Option<usize>) {
        if let Some(queues_of_topic) = read(&mut self.queues) {
            self.queues_of_topic = queues_of_topic;
            self.is_weighed = false;
        }
    }

    /// Rebuilds the load statistics if the queue lengths were stored since the last call.
    fn weigh(&mut self) {
        if !self.is_weighed {
            self.load.rebuild(&self.queues, self.queues_of_topic);
            self.is_weighed = true;
        }
    }
}

/// Converts a sticky partition, and whether it has just changed, to a [`PartitionChoice`].
fn sticky_choice(kept: Option<(u32, bool)>) -> Option<PartitionChoice> {
    let (partition, moved) = kept?;
    Some(if moved {
        PartitionChoice::Moved(partition)
    } else {
        PartitionChoice::Partition(partition)
    })
}

#[cfg(test)]
mod tests;
