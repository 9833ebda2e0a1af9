//! The sticky partition of Kafka 2.4 to 3.2 (KIP-480).

use super::PartitionAvailability;
use crate::base::Random;
use crate::base::murmur2::to_positive;

/// The partition that records are sent to until one of them needs a new batch (`StickyPartitionCache`).
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct StickyPartitionCache {
    current: Option<u32>,
}

impl StickyPartitionCache {
    /// Returns the sticky partition. The first call picks it at random.
    pub(super) fn partition(&mut self, topic: PartitionAvailability, random: &mut Random) -> Option<u32> {
        if self.current.is_none() {
            self.current = next(None, topic, random);
        }
        self.current
    }

    /// Handles a record that needs a new batch in `partition`. If that is the sticky partition, draws another one,
    /// never the same if at least two have a leader. Returns whether the sticky partition has changed.
    pub(super) fn on_new_batch(&mut self, partition: u32, topic: PartitionAvailability, random: &mut Random) -> bool {
        let before = self.current;
        if before.is_none_or(|current| current == partition) {
            self.current = next(before, topic, random);
        }
        self.current != before
    }
}

/// Picks a random partition, other than `old` if at least two have a leader (`StickyPartitionCache.nextPartition`).
fn next(old: Option<u32>, topic: PartitionAvailability, random: &mut Random) -> Option<u32> {
    let mut draw = || to_positive(random.int());
    match *topic.available {
        [] => draw().checked_rem(topic.partitions),
        [only] => Some(only),
        [..] => loop {
            let drawn = topic.available[draw() as usize % topic.available.len()];
            if Some(drawn) != old {
                return Some(drawn);
            }
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const ALL: PartitionAvailability = PartitionAvailability {
        available: &[0, 1, 2],
        partitions: 3,
    };

    #[test]
    fn a_new_batch_always_changes_the_sticky_partition() {
        let mut random = Random::named(1, "sticky");
        let mut cache = StickyPartitionCache::default();
        for _ in 0..200 {
            let before = cache.partition(ALL, &mut random).unwrap();
            assert_eq!(cache.partition(ALL, &mut random), Some(before), "it sticks");
            assert!(cache.on_new_batch(before, ALL, &mut random));
            assert_ne!(cache.partition(ALL, &mut random), Some(before));
        }
    }

    #[test]
    fn a_new_batch_in_another_partition_changes_nothing() {
        let mut random = Random::named(1, "sticky");
        let mut cache = StickyPartitionCache::default();
        let sticky = cache.partition(ALL, &mut random).unwrap();
        assert!(!cache.on_new_batch((sticky + 1) % 3, ALL, &mut random));
        assert_eq!(cache.partition(ALL, &mut random), Some(sticky));
    }

    #[test]
    fn the_only_partition_with_a_leader_is_chosen_again() {
        let one = PartitionAvailability {
            available: &[2],
            partitions: 3,
        };
        let mut cache = StickyPartitionCache::default();
        assert_eq!(cache.partition(one, &mut Random::named(1, "sticky")), Some(2));
        assert!(!cache.on_new_batch(2, one, &mut Random::named(1, "sticky")));
        assert_eq!(cache.partition(one, &mut Random::named(1, "sticky")), Some(2));
    }
}
