//! Reproduces the iteration order of a Java `HashMap`, in which Kafka's tools print many tables.

use partitura_engine::server::coordinator::partition_for::java_hash;
use tiny_sort::stable::{sort, sort_by_key};

/// A partition as the tools name it. It need not exist.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct TopicPartition {
    pub(crate) topic: String,
    pub(crate) index: i64,
}

impl TopicPartition {
    pub(crate) fn new(topic: &str, index: i64) -> Self {
        let topic = topic.to_owned();
        Self { topic, index }
    }

    /// Returns the same value as Java's `TopicPartition.hashCode`.
    pub(crate) fn hash(&self) -> i32 {
        let index = (self.index as i32).wrapping_add(31).wrapping_mul(31);
        index.wrapping_add(java_hash(&self.topic))
    }
}

impl std::fmt::Display for TopicPartition {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}-{}", self.topic, self.index)
    }
}

/// Returns the bucket index of `hash` in a Java `HashMap` with `entries` entries and at least `min_buckets` buckets.
pub(crate) fn bucket(hash: i32, entries: usize, min_buckets: usize) -> usize {
    // A `HashMap` has a load factor of 0.75, and its number of buckets is a power of two.
    let size = (entries * 4).div_ceil(3).next_power_of_two().max(min_buckets);
    let hash = hash.cast_unsigned();
    // A `HashMap` mixes the high bits of a hash into the low bits that select the bucket.
    (hash ^ (hash >> 16)) as usize & (size - 1)
}

/// Sorts names as a `HashMap` with these keys returns them. Keys of one bucket keep their order.
pub(crate) fn names_by_hash(names: &mut [String]) {
    let entries = names.len();
    sort_by_key(names, |name| bucket(java_hash(name), entries, 16));
}

/// Sorts topics in the order of a `HashMap` that was sized for that many entries, as the result of `describeTopics` is.
pub(crate) fn topics_by_hash(names: &mut [String]) {
    let entries = names.len();
    sort_by_key(names, |name| bucket(java_hash(name), entries, 1));
}

/// Sorts partitions as a `HashMap` with these keys returns them.
pub(crate) fn partitions_by_hash(partitions: &mut [TopicPartition]) {
    let entries = partitions.len();
    sort_by_key(partitions, |partition| bucket(partition.hash(), entries, 16));
}

/// Sorts `items` and removes duplicates.
pub(crate) fn sorted<T: Ord>(mut items: Vec<T>) -> Vec<T> {
    sort(&mut items);
    items.dedup();
    items
}

/// Returns the first item that duplicates an earlier one.
pub(crate) fn first_duplicate<T: PartialEq>(items: &[T]) -> Option<&T> {
    let index = (1..items.len()).find(|index| items[..*index].contains(&items[*index]))?;
    Some(&items[index])
}
