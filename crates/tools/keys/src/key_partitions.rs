//! The partitions that a file reports for its records: the partitions of each key, and the load of each partition.

use crate::byte_skew::ByteSkew;
use crate::import::MAX_DISTINCT_KEYS;
use crate::keys::{KeyIndex, Keys, ONE, Weight};
use crate::shares::{PartitionShare, Shares};
use partitura_format::{counted, percent_exact};
use std::collections::BTreeSet;

/// The number of partitions kept per key. Two show that the key has moved. A third shows that two partitioners cannot
/// explain it.
const KEPT: usize = 3;

/// Marks an unused slot.
const NONE: u32 = u32::MAX;

/// The largest number of partitions. A higher number in a file is not taken for a partition.
pub const MAX_PARTITIONS: u32 = 10_000;

/// The partitions that the rows of a file name.
#[derive(Clone, Debug, Default)]
pub struct KeyPartitions {
    /// The first partitions in which each key was seen, indexed by key.
    seen: Vec<[u32; KEPT]>,
    /// The partitions of a key that do not fit in `seen`, kept so that a partition counts each key once. The size is
    /// bounded.
    further: BTreeSet<(KeyIndex, u32)>,
    /// The keys and rows of each partition, up to the highest one.
    loads: Vec<PartitionShare>,
    /// The partition of the latest row.
    latest: Option<u32>,
    switches: u64,
}

impl KeyPartitions {
    /// Returns whether no row has a partition.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.loads.is_empty()
    }

    /// The highest partition; `None` if no row has one.
    #[must_use]
    pub fn highest(&self) -> Option<u32> {
        (self.loads.len() as u32).checked_sub(1)
    }

    /// Returns the first partitions in which `key` was seen, at most three.
    pub fn of(&self, key: KeyIndex) -> impl Iterator<Item = u32> + '_ {
        let seen = self.seen.get(key as usize).into_iter().flatten().copied();
        seen.take_while(|partition| *partition != NONE)
    }

    /// Returns whether `key` was seen in more partitions than [`Self::of`] lists.
    #[must_use]
    pub fn has_more(&self, key: KeyIndex) -> bool {
        self.further.range((key, 0)..=(key, u32::MAX)).next().is_some()
    }

    /// The number of rows whose partition differs from that of the row before.
    pub(crate) fn switches(&self) -> u64 {
        self.switches
    }

    /// The number of keys that are in more than one partition.
    #[must_use]
    pub fn keys_in_several(&self) -> u64 {
        self.seen.iter().filter(|seen| seen[1] != NONE).count() as u64
    }

    /// Returns the partition load that the file shows, including rows without a key; `None` if no row has a partition.
    /// The list is padded with empty partitions up to `partitions`.
    #[must_use]
    pub fn shares(&self, keys: &Keys, partitions: u32) -> Option<Shares> {
        let mut loads = self.loads.clone();
        loads.resize(partitions.max(self.highest()? + 1) as usize, PartitionShare::default());
        Some(Shares::new(loads, keys.hottest()))
    }

    /// Says which partition of the file is the busiest, and how many keys are in more than one.
    #[must_use]
    pub fn sentences(&self) -> Vec<String> {
        let shares = Shares::new(self.loads.clone(), None);
        let Some((busiest, share)) = shares.busiest() else {
            return Vec::new();
        };
        let rows: u64 = self.loads.iter().map(|load| load.tally.rows).sum();
        let mut sentences = vec![if share.tally.rows == rows {
            format!("All records are in partition {busiest}.")
        } else {
            // `ONE` is the weight of a row that has none of its own.
            let is_weighted = share.tally.weight != Weight::from(share.tally.rows) * ONE;
            let whole = if is_weighted { "weight" } else { "records" };
            let share = percent_exact(share.permille.into());
            format!("In the file, partition {busiest} is the busiest, with {share} of the {whole}.")
        }];
        if let Some(skew) = ByteSkew::of_partitions(&shares) {
            sentences.push(skew.sentence(&format!("Partition {}", skew.index)));
        }
        match self.keys_in_several() {
            0 => {}
            1 => sentences.push("1 key is in more than one partition, so its records have no ordering.".to_owned()),
            keys => sentences.push(format!(
                "{} are in more than one partition, so their records have no ordering.",
                counted(keys, "key")
            )),
        }
        sentences
    }

    /// Counts a row that was in `partition`. `key` is `None` for a row without a key.
    pub(crate) fn count_row(&mut self, key: Option<KeyIndex>, partition: u32, weight: Weight) {
        // Such a high number is not taken for a partition.
        if partition >= MAX_PARTITIONS {
            return;
        }
        if self.latest.is_some_and(|latest| latest != partition) {
            self.switches += 1;
        }
        self.latest = Some(partition);

        let is_new_here = key.is_some_and(|key| self.add_partition(key, partition));
        if self.loads.len() <= partition as usize {
            self.loads.resize(partition as usize + 1, PartitionShare::default());
        }
        let load = &mut self.loads[partition as usize];
        load.keys += u64::from(is_new_here);
        load.tally.add(weight);
    }

    pub(crate) fn add_value_bytes(&mut self, partition: u32, bytes: u64) {
        if let Some(load) = self.loads.get_mut(partition as usize) {
            load.value_bytes += bytes;
        }
    }

    /// Adds a partition to those of a key, and returns whether the key did not have it yet.
    fn add_partition(&mut self, key: KeyIndex, partition: u32) -> bool {
        if self.seen.len() <= key as usize {
            self.seen.resize(key as usize + 1, [NONE; KEPT]);
        }
        let mut slots = self.seen[key as usize].iter_mut();
        match slots.find(|seen| **seen == partition || **seen == NONE) {
            Some(slot) => std::mem::replace(slot, partition) == NONE,
            None => self.further.len() < MAX_DISTINCT_KEYS && self.further.insert((key, partition)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_in_a_fourth_partition_has_more_than_are_listed() {
        let mut places = KeyPartitions::default();
        for (key, partition) in [(0, 1), (0, 2), (0, 3), (0, 3), (1, 1), (1, 2), (1, 3), (1, 0)] {
            places.count_row(Some(key), partition, 1);
        }
        assert_eq!([0, 1, 2].map(|key| places.has_more(key)), [false, true, false]);
    }

    #[test]
    fn each_key_has_its_distinct_partitions() {
        let mut places = KeyPartitions::default();
        assert!(places.is_empty());
        for (key, partition) in [(2, 5), (0, 1), (2, 5), (2, 3), (2, 5), (0, 1)] {
            places.count_row(Some(key), partition, 1);
        }
        let of = |key| places.of(key).collect::<Vec<_>>();
        assert_eq!((of(0), of(1), of(2), of(9)), (vec![1], vec![], vec![5, 3], vec![]));
        assert_eq!(places.highest(), Some(5));
    }

    #[test]
    fn a_partition_counts_each_key_once_and_all_rows() {
        let mut places = KeyPartitions::default();
        for partition in (0..5).chain(0..5) {
            places.count_row(Some(0), partition, 1);
        }
        places.count_row(None, 4, 10);
        let shares = places.shares(&Keys::default(), 6).unwrap();
        let load = |share: &PartitionShare| (share.keys, share.tally.rows, share.permille);
        let loads: Vec<_> = shares.partitions.iter().map(load).collect();
        assert_eq!(loads[3..], [(1, 2, 100), (1, 3, 600), (0, 0, 0)]);
    }
}
