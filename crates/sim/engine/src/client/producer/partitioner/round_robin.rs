//! The round-robin partitioner.

use super::PartitionAvailability;
use crate::base::Random;
use crate::base::murmur2::to_positive;

/// Counter over the partitions with a leader, or over all if none has one (`RoundRobinPartitioner`).
///
/// Kafka 4.x calls the partitioner once per record. Versions 2.4 to 3.x called it twice for a record that needed a new
/// batch, so with small batches every other partition got no records (KAFKA-9965).
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct RoundRobin {
    counter: i32,
}

impl RoundRobin {
    /// Starts at a random partition, as in kafkajs.
    pub(super) fn from_any(random: &mut Random) -> Self {
        Self { counter: random.int() }
    }

    pub(super) fn next(&mut self, topic: PartitionAvailability) -> Option<u32> {
        let value = to_positive(self.counter);
        self.counter = self.counter.wrapping_add(1);
        match topic.available {
            [] => value.checked_rem(topic.partitions),
            available => Some(available[value as usize % available.len()]),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partitions_without_a_leader_are_skipped_unless_none_has_one() {
        let mut round = RoundRobin::default();
        let mut take = |available: &[u32]| {
            let topic = PartitionAvailability {
                available,
                partitions: 4,
            };
            [(); 4].map(|()| round.next(topic).unwrap())
        };
        assert_eq!(take(&[0, 1, 2, 3]), [0, 1, 2, 3]);
        assert_eq!(take(&[0, 2, 3]), [2, 3, 0, 2], "the counter goes on: 4 of 3 is 1");
        assert_eq!(take(&[]), [0, 1, 2, 3]);
    }

    #[test]
    fn the_counter_wraps_around() {
        let mut round = RoundRobin { counter: i32::MAX };
        let topic = PartitionAvailability {
            available: &[],
            partitions: 5,
        };
        assert_eq!(round.next(topic), Some(2_147_483_647 % 5));
        assert_eq!(round.next(topic), Some(0), "the sign is dropped");
    }
}
