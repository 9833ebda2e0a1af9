//! The keys that move to another partition when a topic's partition count changes.
//!
//! Existing records stay in their partitions; only new records go to the new one. So a key that moves has its older
//! records in one partition and its newer records in another. A consumer may read the newer ones first, so the key
//! loses its order across the change.

use crate::keys::{KeyIndex, Keys, Tally};

/// A key that changes its partition.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct Move {
    pub key: KeyIndex,
    /// The partition of the key's existing records.
    pub from: u32,
    /// The partition of the key's new records.
    pub to: u32,
}

/// The keys that change their partition when the number of partitions changes.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Moved {
    /// The old number of partitions.
    pub from: u32,
    /// The new number of partitions.
    pub to: u32,
    /// The number of keys that move. They lose their order across the change.
    pub keys: u64,
    /// The row count and total weight of the keys that move.
    pub tally: Tally,
    /// The number of keys that move to a partition that existed before the change.
    pub into_old: u64,
    /// The moved keys' share of the weight of all keys, in thousandths, rounded down.
    pub weight_permille: u32,
    /// The part of the keys that a uniform hash would move, in thousandths: 1 − min(N, M) ÷ lcm(N, M).
    ///
    /// A key stays if its hash has the same remainder for both numbers of partitions. Among the hashes from 0 to lcm(N,
    /// M) − 1, there is exactly one for each remainder that both numbers allow, and there are min(N, M) such
    /// remainders.
    pub expected_permille: u32,
}

impl Moved {
    /// Returns whether the new number is a multiple of the old one. In that case a key stays or moves to a new
    /// partition, never to another old one, and each old partition loses the same part of its keys.
    #[must_use]
    pub fn only_into_new(&self) -> bool {
        grows_by_a_factor(self.from, self.to)
    }
}

/// Finds the keys that move when the number of partitions changes from `from` to `to`.
#[must_use]
pub fn moved(keys: &Keys, from: u32, to: u32) -> Moved {
    let mut moved = Moved {
        from,
        to,
        keys: 0,
        tally: Tally::default(),
        into_old: 0,
        weight_permille: 0,
        expected_permille: expected_permille(from, to),
    };
    for Move { key, to: partition, .. } in keys.moves(from, to) {
        let Tally { rows, weight } = keys.tally(key);
        moved.keys += 1;
        moved.tally.rows += rows;
        moved.tally.weight += weight;
        // The key moves to a partition that existed before the change.
        moved.into_old += u64::from(partition < from);
    }
    let total = keys.total().weight;
    moved.weight_permille = (moved.tally.weight * 1000).checked_div(total).unwrap_or(0) as u32;
    moved
}

impl Keys {
    /// The keys that move when the number of partitions changes from `from` to `to`, in the order of their first rows.
    pub fn moves(&self, from: u32, to: u32) -> impl Iterator<Item = Move> + '_ {
        let key_count = if from > 0 && to > 0 { self.len() } else { 0 };
        let keys = self.partitioned_ids().take(key_count);
        let moves = keys.map(move |key| Move {
            key,
            from: self.partition(key, from),
            to: self.partition(key, to),
        });
        moves.filter(|key_move| key_move.from != key_move.to)
    }
}

fn grows_by_a_factor(from: u32, to: u32) -> bool {
    to > from && to.checked_rem(from) == Some(0)
}

/// See [`Moved::expected_permille`].
fn expected_permille(from: u32, to: u32) -> u32 {
    let (from, to) = (u64::from(from), u64::from(to));
    let Some(lcm) = (from * to)
        .checked_div(greatest_common_divisor(from, to))
        .filter(|lcm| *lcm > 0)
    else {
        return 0;
    };
    let stay = from.min(to);
    (u128::from(lcm - stay) * 1000 / u128::from(lcm)) as u32
}

fn greatest_common_divisor(a: u64, b: u64) -> u64 {
    if b == 0 { a } else { greatest_common_divisor(b, a % b) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::import::list;

    fn thousand() -> Keys {
        list(&(0..1000).map(|i| format!("user-{i}\n")).collect::<String>())
    }

    #[test]
    fn from_6_to_12_partitions_half_the_keys_move_and_only_into_new_ones() {
        let keys = thousand();
        let moved = moved(&keys, 6, 12);
        assert_eq!(
            (moved.expected_permille, moved.only_into_new(), moved.into_old),
            (500, true, 0)
        );
        assert!((400..600).contains(&moved.keys), "{}", moved.keys);
        assert!(keys.moves(6, 12).all(|a| a.to == a.from + 6));
        assert_eq!(keys.moves(6, 12).count() as u64, moved.keys);
    }

    #[test]
    fn from_6_to_7_partitions_most_keys_move_and_some_into_old_ones() {
        let moved = moved(&thousand(), 6, 7);
        // 6 of the 42 pairs of remainders are equal.
        assert_eq!((moved.expected_permille, moved.only_into_new()), (857, false));
        assert!(moved.into_old > 0);
        assert_eq!(u64::from(moved.weight_permille), moved.keys);
    }

    #[test]
    fn the_expected_part_matches_the_remainders_that_differ() {
        for (from, to) in [(1, 2), (2, 3), (4, 6), (6, 9), (12, 8), (5, 5), (10, 100)] {
            let all = from * to;
            let differ = (0..all).filter(|hash| hash % from != hash % to).count() as u32;
            assert_eq!(expected_permille(from, to), differ * 1000 / all, "{from} to {to}");
        }
    }

    #[test]
    fn the_same_or_an_invalid_number_moves_no_key() {
        for (from, to) in [(0, 3), (3, 0), (0, 0), (4, 4)] {
            let moved = moved(&thousand(), from, to);
            assert_eq!(
                (moved.keys, moved.expected_permille, moved.only_into_new()),
                (0, 0, false)
            );
        }
        assert_eq!(expected_permille(u32::MAX, u32::MAX - 1), 999);
    }
}
