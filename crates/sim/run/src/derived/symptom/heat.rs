//! Decides when a partition, a broker or a consumer is hot. All thresholds for that are in this module.

use partitura_engine::observe::PartitionView;

/// The load level of a partition, a broker or a consumer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Heat {
    /// There is spare capacity, or the share of the traffic is about even.
    #[default]
    Cool,
    /// The load is at least 60 % of capacity, so a peak can exhaust it, or is more than 1.2 times an even share.
    Warm,
    /// The load is at least 80 % of capacity, so work sometimes queues, or is at least 2.2 times an even share.
    Hot,
    /// The load exceeds capacity, so the queue keeps growing.
    Over,
}

/// The minimum number of records sent to a partition before its share of the traffic is meaningful.
const MIN_RECORDS: u64 = 50;

impl Heat {
    /// Classifies a load given in thousandths of capacity. `None` means unlimited capacity, which is `Cool`.
    #[must_use]
    pub fn from_load(permille: Option<u32>) -> Self {
        match permille.unwrap_or(0) {
            ..600 => Self::Cool,
            600..800 => Self::Warm,
            800..=1_000 => Self::Hot,
            _ => Self::Over,
        }
    }

    /// Classifies the traffic of one of `partitions` partitions, given in thousandths of an even share.
    #[must_use]
    pub fn from_fair_shares(permille: u64, partitions: u64) -> Self {
        // Two equally busy keys in one partition make twice an even share, which is common. With only two partitions
        // that is already the maximum, so there a partition is hot from nine tenths of all records.
        let hot = (900 * partitions).min(2_200);
        match permille {
            ..=1_200 => Self::Cool,
            _ if permille < hot => Self::Warm,
            _ => Self::Hot,
        }
    }

    /// Classifies a partition by the load on its leader or, if the leader has no capacity limit, by its share of the
    /// topic's recent records.
    #[must_use]
    pub fn from_partition(partition: &PartitionView, partitions: usize) -> Self {
        if partition.heat_permille.is_some() || partition.sent < MIN_RECORDS {
            return Self::from_load(partition.heat_permille);
        }
        let partitions = partitions as u64;
        Self::from_fair_shares(u64::from(partition.recent_permille) * partitions, partitions)
    }

    /// Whether the level is `Hot` or `Over`.
    #[must_use]
    pub fn is_hot(self) -> bool {
        self >= Self::Hot
    }
}

#[cfg(test)]
mod tests {
    use super::Heat::{self, Cool, Hot, Over, Warm};

    #[test]
    fn a_load_is_hot_from_four_fifths_of_the_capacity() {
        let loads = [599, 600, 799, 800, 1_000, 1_001].map(|permille| Heat::from_load(Some(permille)));
        assert_eq!(loads, [Cool, Warm, Warm, Hot, Hot, Over]);
        assert_eq!(Heat::from_load(None), Cool);
    }

    #[test]
    fn a_share_is_hot_well_above_twice_a_fair_one() {
        let of_six = [1_200, 1_201, 2_000, 2_200].map(|permille| Heat::from_fair_shares(permille, 6));
        assert_eq!(of_six, [Cool, Warm, Warm, Hot]);
        assert_eq!(
            [1_799, 1_800].map(|permille| Heat::from_fair_shares(permille, 2)),
            [Warm, Hot]
        );
        assert_eq!(Heat::from_fair_shares(1_000, 1), Cool);
    }
}
