//! What is hot. The thresholds are only here.

use partitura_engine::observe::PartitionView;

/// How much a partition, a broker or a consumer gets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub enum Heat {
    /// There is capacity left, or the share is about fair.
    #[default]
    Cool,
    /// From 60 % of the capacity, which a peak can fill. Or more than 1.2 fair shares.
    Warm,
    /// From 80 % of the capacity, where work waits now and then. Or from 2.2 fair shares.
    Hot,
    /// Above the capacity: work waits longer and longer.
    Over,
}

/// Fewer records say nothing about a share.
const MIN_RECORDS: u64 = 50;

impl Heat {
    /// By the load, in thousandths of the capacity. Without a limit, it is cool.
    #[must_use]
    pub fn from_load(permille: Option<u32>) -> Self {
        match permille.unwrap_or(0) {
            ..600 => Self::Cool,
            600..800 => Self::Warm,
            800..=1_000 => Self::Hot,
            _ => Self::Over,
        }
    }

    /// By what one of that many partitions gets, in thousandths of a fair share.
    #[must_use]
    pub fn from_fair_shares(permille: u64, partitions: u64) -> Self {
        // Two equal keys in one partition make two fair shares, and that is common. One of two partitions cannot get
        // more, so there nine tenths of all records are hot.
        let hot = (900 * partitions).min(2_200);
        match permille {
            ..=1_200 => Self::Cool,
            _ if permille < hot => Self::Warm,
            _ => Self::Hot,
        }
    }

    /// By the load on its leader. If that has no limit, by its share of the latest records of that many partitions.
    #[must_use]
    pub fn from_partition(partition: &PartitionView, partitions: usize) -> Self {
        if partition.heat_permille.is_some() || partition.sent < MIN_RECORDS {
            return Self::from_load(partition.heat_permille);
        }
        let partitions = partitions as u64;
        Self::from_fair_shares(u64::from(partition.recent_permille) * partitions, partitions)
    }

    /// Whether it is hot, or more than that.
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
