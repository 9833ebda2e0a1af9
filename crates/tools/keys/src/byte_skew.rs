//! Skew in bytes. A few large records can load a partition more than many small ones.

use crate::keys::{KeyIndex, Keys, Weight};
use crate::shares::Shares;
use partitura_format::percent_exact;

/// By how much a share of the bytes must exceed the share of the records to be reported, in thousandths.
const NOTABLE_PERMILLE: u32 = 100;

/// A partition or a key that has clearly more of the values' bytes than of the records.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct ByteSkew {
    /// The partition, or the [`KeyIndex`].
    pub index: u32,
    /// The share of the bytes, in thousandths.
    pub bytes_permille: u32,
    /// The share of the records, in thousandths.
    pub records_permille: u32,
}

impl ByteSkew {
    /// Finds the partition with the most bytes, among those with large records.
    #[must_use]
    pub fn of_partitions(shares: &Shares) -> Option<Self> {
        let partitions = shares.partitions.iter();
        Self::find(partitions.map(|share| (share.value_bytes, share.tally.weight)))
    }

    /// Finds the key with the most bytes, among those with large records.
    #[must_use]
    pub fn of_keys(keys: &Keys) -> Option<Self> {
        let ids = 0..keys.len() as KeyIndex;
        Self::find(ids.map(|key| (keys.value_bytes(key), keys.tally(key).weight)))
    }

    /// Finds the item with the most bytes, among those with large records. `None` without bytes or weight.
    fn find(bytes_and_weights: impl Iterator<Item = (u64, Weight)> + Clone) -> Option<Self> {
        let all_bytes: u64 = bytes_and_weights.clone().map(|(bytes, _)| bytes).sum();
        let all_weight: Weight = bytes_and_weights.clone().map(|(_, weight)| weight).sum();
        let shares = (0..).zip(bytes_and_weights).map_while(|(index, (bytes, weight))| {
            Some(Self {
                index,
                bytes_permille: (u128::from(bytes) * 1000).checked_div(all_bytes.into())? as u32,
                records_permille: (weight * 1000).checked_div(all_weight)? as u32,
            })
        });
        shares
            .filter(|share| share.bytes_permille >= share.records_permille + NOTABLE_PERMILLE)
            .max_by_key(|share| share.bytes_permille)
    }

    /// Describes the skew in a sentence about `subject`, such as `Partition 3`.
    #[must_use]
    pub fn sentence(self, subject: &str) -> String {
        format!(
            "{subject} has {} of the bytes, with only {} of the records.",
            percent_exact(self.bytes_permille.into()),
            percent_exact(self.records_permille.into())
        )
    }
}
