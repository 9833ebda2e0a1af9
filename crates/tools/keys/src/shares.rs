//! The share of each partition, and whether more partitions can help.

use crate::keys::{KeyIndex, Keys, Tally, Weight};
use crate::skew::Skew;

/// The share of a partition in the load of its topic.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct PartitionShare {
    /// The number of distinct keys.
    pub keys: u64,
    /// The rows and their weight.
    pub tally: Tally,
    /// The total size of the values; 0 if the file has none.
    pub value_bytes: u64,
    /// The weight as a part of the weight of all partitions, in thousandths.
    pub permille: u32,
}

/// The key with the largest weight.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct Hottest {
    pub key: KeyIndex,
    /// The key's part of the weight of all keys, in thousandths, rounded down.
    pub permille: u32,
    /// The largest number of partitions for which this key alone is not more than a fair share of a partition: ⌊1 ÷
    /// share⌋. With more partitions, the partition of this key stays the busiest and keeps the key's whole load, so
    /// further partitions do not help. `None` if the key has more than half of the weight, which is too much even for
    /// two partitions.
    pub fits_until: Option<u64>,
}

/// The load of a topic's partitions.
///
/// Computed shares include only records with a key. The built-in partitioner spreads records without a key evenly in sticky
/// batches (KIP-480, KIP-794), so they add the same load to each partition.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Shares {
    /// The shares, in the order of the partitions.
    pub partitions: Vec<PartitionShare>,
    /// How uneven the partitions' weights are.
    pub skew: Skew,
    /// The hottest key; `None` if the total weight is 0.
    pub hottest: Option<Hottest>,
}

impl Shares {
    /// Computes the shares and the skew from the tallies of the partitions.
    pub(crate) fn new(mut partitions: Vec<PartitionShare>, hottest: Option<Hottest>) -> Self {
        let weights: Vec<Weight> = partitions.iter().map(|share| share.tally.weight).collect();
        let total: Weight = weights.iter().sum();
        for share in &mut partitions {
            share.permille = (share.tally.weight * 1000).checked_div(total).unwrap_or(0) as u32;
        }
        Self {
            partitions,
            skew: Skew::from_parts(weights),
            hottest,
        }
    }

    /// The partition with the largest weight. If several are equal, the first one.
    #[must_use]
    pub fn busiest(&self) -> Option<(u32, PartitionShare)> {
        let all = (0..).zip(self.partitions.iter().copied());
        all.reduce(|best, next| {
            if next.1.tally.weight > best.1.tally.weight {
                next
            } else {
                best
            }
        })
    }

    /// The smallest possible share of the busiest partition, in thousandths. That is the share of the hottest key or a
    /// fair share, whichever is larger. More partitions, another hash or another placement of whole keys cannot do
    /// better. Only splitting the key can.
    #[must_use]
    pub fn least_possible(&self) -> Option<u32> {
        least_possible(self.hottest?, self.partitions.len() as u64)
    }
}

/// See [`Shares::least_possible`].
fn least_possible(hottest: Hottest, partitions: u64) -> Option<u32> {
    let fair = 1000_u64.checked_div(partitions)? as u32;
    Some(hottest.permille.max(fair))
}

/// Computes the share of each partition with the [partitioner](Keys::partitioner) of the keys.
///
/// Memory grows with `partitions`, so the caller must limit the number to what a topic can have.
#[must_use]
pub fn shares(keys: &Keys, partitions: u32) -> Shares {
    let mut shares = vec![PartitionShare::default(); partitions as usize];
    if partitions == 0 {
        return Shares::new(shares, keys.hottest());
    }

    for key in keys.partitioned_ids() {
        let share = &mut shares[keys.partition(key, partitions) as usize];
        let Tally { rows, weight } = keys.tally(key);
        share.keys += 1;
        share.value_bytes += keys.value_bytes(key);
        share.tally.rows += rows;
        share.tally.weight += weight;
    }
    Shares::new(shares, keys.hottest())
}

impl Keys {
    /// The hottest key; `None` if the total weight is 0. It does not depend on the number of partitions.
    #[must_use]
    pub fn hottest(&self) -> Option<Hottest> {
        let key = *self.top(1).first()?;
        let weight = self.tally(key).weight;
        let total = self.total().weight;
        let fits = u64::try_from(total.checked_div(weight)?).unwrap_or(u64::MAX);
        Some(Hottest {
            key,
            permille: (weight * 1000 / total) as u32,
            fits_until: (fits >= 2).then_some(fits),
        })
    }

    /// The skew of the keys' weights, independent of the partitions. This sorts all weights.
    #[must_use]
    pub fn skew(&self) -> Skew {
        Skew::from_parts(self.weights().to_vec())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::import::{Importer, list};

    #[test]
    fn shares_follow_kafkas_hash() {
        let keys = list("user-1\nuser-1\nuser-3\n");
        let shares = shares(&keys, 6);
        assert_eq!(shares.partitions[2].tally.rows, 2);
        assert_eq!(shares.partitions[2].permille, 666);
        assert_eq!(shares.busiest().map(|(partition, _)| partition), Some(2));
    }

    #[test]
    fn a_key_with_a_quarter_of_the_load_fits_up_to_four_partitions() {
        let hottest = |text| list(text).hottest().unwrap();
        let quarter = hottest("hot\nhot\na\nb\nc\nd\ne\nf\n");
        assert_eq!((quarter.permille, quarter.fits_until), (250, Some(4)));
        assert_eq!(least_possible(quarter, 2), Some(500));
        assert_eq!(least_possible(quarter, 4), Some(250));
        assert_eq!(least_possible(quarter, 100), Some(250));
        // Exactly half is a fair share of one of two partitions; more than half is not.
        assert_eq!(hottest("a\na\nb\nc\n").fits_until, Some(2));
        assert_eq!(hottest("a\na\nb\n").fits_until, None);
    }

    #[test]
    fn without_keys_there_is_no_hottest_key_and_no_skew() {
        let keys = Importer::new(crate::Layout::list()).finish().keys;
        let none = shares(&keys, 3);
        assert_eq!(
            (none.hottest, none.skew, none.least_possible()),
            (None, Skew::default(), None)
        );
        assert_eq!(shares(&list("a\n"), 0).partitions, []);
    }
}
