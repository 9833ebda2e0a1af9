//! librdkafka's partitioner for records without a key.

use super::PartitionAvailability;
use crate::base::{Micros, Random};

/// librdkafka's default of `sticky.partitioning.linger.ms`.
const LINGER_US: Micros = 10_000;

/// Keeps a partition for a time rather than for a batch (`rd_kafka_msg_sticky_partition`).
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct IntervalSticky {
    current: Option<(u32, Micros)>,
    /// The last sticky partition whose leader was connected.
    kept: Option<u32>,
}

impl IntervalSticky {
    /// Returns the partition for the next record, and whether it has just become the sticky partition. Picks a random
    /// partition after the interval, or if the current one has no leader or its leader is not connected yet. So the
    /// first records of a new producer are scattered.
    pub(super) fn partition(
        &mut self,
        topic: PartitionAvailability,
        is_connected: impl Fn(u32) -> bool,
        now: Micros,
        random: &mut Random,
    ) -> Option<(u32, bool)> {
        if topic.partitions == 0 {
            return None;
        }
        let can_keep = |partition: u32| topic.is_available(partition) && is_connected(partition);
        let unexpired = self
            .current
            .filter(|(partition, since)| can_keep(*partition) && now - since <= LINGER_US);
        let (partition, since) = unexpired.unwrap_or_else(|| (draw(topic, random), now));
        self.current = Some((partition, since));
        // Report a move only to a partition that can be kept, so not while records are scattered for lack of a
        // connection. `self.kept` is the last partition that was reported.
        let moved = self.kept != Some(partition) && is_connected(partition);
        if moved {
            self.kept = Some(partition);
        }
        Some((partition, moved))
    }
}

/// Picks a random partition. If that one has no leader, picks once more and accepts the result
/// (`rd_kafka_msg_partitioner_random`).
fn draw(topic: PartitionAvailability, random: &mut Random) -> u32 {
    let drawn = random.below(topic.partitions);
    if topic.is_available(drawn) {
        drawn
    } else {
        random.below(topic.partitions)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ALL: PartitionAvailability = PartitionAvailability {
        available: &[0, 1, 2, 3, 4, 5, 6, 7],
        partitions: 8,
    };

    #[test]
    fn a_partition_is_kept_for_10_ms_or_until_it_loses_its_leader() {
        let mut random = Random::named(1, "interval");
        let mut sticky = IntervalSticky::default();
        let mut at = |topic, now| sticky.partition(topic, |_| true, now, &mut random);
        let (first, _) = at(ALL, 0).unwrap();
        for now in [0, 5_000, 10_000] {
            assert_eq!(at(ALL, now), Some((first, false)));
        }
        let (second, _) = at(ALL, 10_001).unwrap();
        let one = [(second + 1) % 8];
        let topic = PartitionAvailability {
            available: &one,
            partitions: 8,
        };
        let state = sticky;
        let mut drawn_again = (0..50).map(|seed| {
            let mut sticky = state;
            let mut random = Random::named(seed, "x");
            sticky.partition(topic, |_| true, 10_002, &mut random).unwrap().0
        });
        assert!(drawn_again.any(|partition| partition == one[0]));
    }

    #[test]
    fn records_are_scattered_until_a_partition_can_be_kept() {
        let mut random = Random::named(1, "interval");
        let mut sticky = IntervalSticky::default();
        let first: Vec<_> = (0..20)
            .filter_map(|_| sticky.partition(ALL, |_| false, 0, &mut random))
            .collect();
        let mut partitions: Vec<u32> = first.iter().map(|(partition, _)| *partition).collect();
        partitions.sort_unstable();
        partitions.dedup();
        assert!(partitions.len() > 4, "{first:?}");
        assert!(first.iter().all(|(_, moved)| !moved), "none of them is kept");
        let last = first.last().map(|(partition, _)| *partition);
        let mut then = || sticky.partition(ALL, |_| true, 1, &mut random);
        assert_eq!(
            then(),
            last.map(|partition| (partition, true)),
            "the last one is, once it can be"
        );
        assert_eq!(then(), last.map(|partition| (partition, false)));
    }
}
