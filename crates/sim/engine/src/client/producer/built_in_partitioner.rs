//! The built-in partitioner for records without a key (KIP-794).
//!
//! The producer keeps a partition until it has sent about `batch.size` bytes to it, so that batches fill. Then it draws
//! the next one at random and prefers partitions with short queues. [`next_partition`] draws, and [`StickyPartition`]
//! keeps the partition.

use crate::base::murmur2::to_positive;

/// Probability of each partition, from the lengths of the producer's queues (`BuiltInPartitioner.PartitionLoadStats`).
/// By default all partitions are equally likely.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LoadStats {
    partitions: Vec<u32>,
    /// Running sum of the partitions' weights, strictly ascending. Empty if all are equally likely.
    cumulative: Vec<u32>,
}

impl LoadStats {
    /// Weighs partitions by how much shorter their queue is than the longest: longest + 1 − own
    /// (`updatePartitionLoadStats`).
    ///
    /// `queues` has each partition with its number of waiting batches, in the order of the producer's queues. It leaves
    /// out partitions without a leader and slow ones (`partitioner.availability.timeout.ms`); `queues_of_topic` counts
    /// those, too. All partitions with a leader are equally likely if there are fewer than two queues, or if none was
    /// left out and all have the same length.
    ///
    /// Each partition of the topic must have had a queue before: a partition without one could not be drawn.
    pub fn rebuild(&mut self, queues: &[(u32, u32)], queues_of_topic: usize) {
        self.clear();
        if queues.is_empty() || queues_of_topic < 2 {
            return;
        }
        let longest = queues.iter().map(|&(_, length)| length).max().unwrap_or(0);
        let all_equal = queues.iter().all(|&(_, length)| length == longest);
        if all_equal && queues.len() == queues_of_topic {
            return;
        }
        let mut sum = 0_u32;
        for &(partition, length) in queues {
            sum = sum.saturating_add(longest - length).saturating_add(1);
            self.partitions.push(partition);
            self.cumulative.push(sum);
        }
    }

    /// Clears the statistics: all partitions are equally likely. This is also the state with
    /// `partitioner.adaptive.partitioning.enable=false`, or while a partition has no queue.
    pub fn clear(&mut self) {
        self.partitions.clear();
        self.cumulative.clear();
    }
}

/// Draws the next sticky partition (`BuiltInPartitioner.nextPartition`).
///
/// `random` is any int; its sign is dropped. Without load statistics, the choice is among `available`, the partitions
/// with a leader in the order of the client's metadata. If none has a leader, the choice is among all `partitions`.
/// Returns `None` only if the topic has no partitions.
#[must_use]
pub fn next_partition(random: i32, stats: &LoadStats, available: &[u32], partitions: u32) -> Option<u32> {
    let random = to_positive(random);
    if let Some(&total) = stats.cumulative.last() {
        let drawn = random % total;
        let index = stats.cumulative.partition_point(|&sum| sum <= drawn);
        return stats.partitions.get(index).copied();
    }
    if available.is_empty() {
        return random.checked_rem(partitions);
    }
    available.get(random as usize % available.len()).copied()
}

/// The current partition for a topic's records without a key, and the bytes that it has received
/// (`BuiltInPartitioner.StickyPartitionInfo`).
#[derive(Clone, Debug)]
pub(crate) struct StickyPartition {
    sticky_batch_size: u32,
    current: Option<u32>,
    produced_bytes: u32,
}

impl StickyPartition {
    /// Creates a sticky partition that switches about every `batch_size` bytes (`batch.size`). Kafka treats 0, which
    /// turns batching off, as 1.
    #[must_use]
    pub(crate) fn new(batch_size: u32) -> Self {
        Self {
            sticky_batch_size: batch_size.max(1),
            current: None,
            produced_bytes: 0,
        }
    }

    /// Returns the current partition. The first call uses `draw` to choose one, and returns `None` if `draw` does.
    pub(crate) fn current(&mut self, draw: impl FnOnce() -> Option<u32>) -> Option<u32> {
        if self.current.is_none() {
            self.current = draw();
        }
        self.current
    }

    /// Counts bytes appended to the current partition. Returns whether the limit is reached; then `draw` chooses the
    /// next partition, which may be the same one (`updatePartitionInfo`).
    ///
    /// `enable_switch` is true if all batches in the partition's queue are full. Otherwise the switch is delayed to
    /// avoid half-filled batches, but not beyond twice the batch size. The first record of a batch counts with the
    /// batch header.
    pub(crate) fn produced(
        &mut self,
        appended_bytes: u32,
        enable_switch: bool,
        draw: impl FnOnce() -> Option<u32>,
    ) -> bool {
        self.produced_bytes = self.produced_bytes.saturating_add(appended_bytes);
        let enough = if enable_switch {
            self.sticky_batch_size
        } else {
            self.sticky_batch_size.saturating_mul(2)
        };
        let switch = self.produced_bytes >= enough;
        if switch {
            self.current = draw();
            self.produced_bytes = 0;
        }
        switch
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_longer_queue_is_drawn_less_often() {
        let mut stats = LoadStats::default();
        stats.rebuild(&[(0, 0), (1, 3), (2, 1)], 3);
        let drawn: Vec<_> = (0..8)
            .filter_map(|random| next_partition(random, &stats, &[], 3))
            .collect();
        assert_eq!(drawn, [0, 0, 0, 0, 1, 2, 2, 2]);
    }

    #[test]
    fn an_excluded_partition_is_not_drawn_even_if_the_others_are_equal() {
        let mut stats = LoadStats::default();
        stats.rebuild(&[(0, 2), (2, 2)], 3);
        assert!((0..100).all(|random| next_partition(random, &stats, &[0, 1, 2], 3) != Some(1)));
    }

    #[test]
    fn without_any_leader_all_partitions_are_drawn() {
        assert_eq!(next_partition(5, &LoadStats::default(), &[], 4), Some(1));
        assert_eq!(next_partition(5, &LoadStats::default(), &[], 0), None);
    }

    #[test]
    fn sticks_until_the_batch_is_full_or_twice_the_size_is_reached() {
        let mut sticky = StickyPartition::new(100);
        assert_eq!(sticky.current(|| Some(1)), Some(1));
        assert!(
            !sticky.produced(150, false, || Some(2)),
            "enough, but a batch is still filling"
        );
        assert!(sticky.produced(50, false, || Some(2)), "twice the batch size");
        assert!(!sticky.produced(99, true, || Some(3)));
        assert!(sticky.produced(1, true, || Some(3)));
        assert_eq!(sticky.current(|| None), Some(3));
    }
}
