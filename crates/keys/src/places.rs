//! The partitions in which the records of each key were.

use crate::keys::KeyAt;

/// The number of partitions kept per key. Two of them show that the key has moved. A third shows that two client rules
/// cannot explain it.
const KEPT: usize = 3;

/// Marks an unused place.
const NONE: u32 = u32::MAX;

/// The partitions of each key, from the rows of a file.
#[derive(Clone, Debug, Default)]
pub struct KeyPartitions {
    /// Indexed by the number of the key.
    seen: Vec<[u32; KEPT]>,
    highest: Option<u32>,
}

impl KeyPartitions {
    /// Returns whether no row has a partition.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.highest.is_none()
    }

    /// The highest partition; `None` if no row has one.
    #[must_use]
    pub fn highest(&self) -> Option<u32> {
        self.highest
    }

    /// The first partitions of a key, at most three.
    pub fn of(&self, key: KeyAt) -> impl Iterator<Item = u32> + '_ {
        let seen = self.seen.get(key as usize).into_iter().flatten().copied();
        seen.take_while(|partition| *partition != NONE)
    }

    /// Adds a partition in which a record with this key was.
    pub(crate) fn note(&mut self, key: KeyAt, partition: u32) {
        let key = key as usize;
        if self.seen.len() <= key {
            self.seen.resize(key + 1, [NONE; KEPT]);
        }
        let slot = self.seen[key]
            .iter_mut()
            .find(|seen| **seen == partition || **seen == NONE);
        if let Some(slot) = slot {
            *slot = partition;
        }
        self.highest = self.highest.max(Some(partition));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_key_has_its_distinct_partitions() {
        let mut places = KeyPartitions::default();
        assert!(places.is_empty());
        for (key, partition) in [(2, 5), (0, 1), (2, 5), (2, 3), (2, 5), (0, 1)] {
            places.note(key, partition);
        }
        let of = |key| places.of(key).collect::<Vec<_>>();
        assert_eq!((of(0), of(1), of(2), of(9)), (vec![1], vec![], vec![5, 3], vec![]));
        assert_eq!(places.highest(), Some(5));
    }
}
