//! The effect of changing the partition count: which keys move, and what that breaks.

use super::text::part;
use partitura_draw::KeyMark;
use partitura_format::{counted, grouped, percent_exact};
use partitura_keys::{ClientHash, KeyIndex, Keys, moved};

/// A key that gets another partition.
#[derive(Debug, Clone, PartialEq)]
pub struct MoveRow {
    /// The key's letters and colour.
    pub tile: KeyMark,
    /// The whole key.
    pub text: String,
    /// The key's share of the load, formatted in percent.
    pub share: String,
    /// The key's partition before and after the change.
    pub from_to: (u32, u32),
}

/// The effect of another number of partitions.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct PartitionCountChange {
    /// How many keys move, as text: `3 of 12 keys`.
    pub keys: String,
    /// The share of all keys that move, formatted in percent.
    pub keys_part: String,
    /// The share of the load that moves, formatted in percent.
    pub load_part: String,
    /// The heaviest of the keys that move.
    pub rows: Vec<MoveRow>,
    /// Number of keys that move and are not in `rows`.
    pub more: u64,
    /// What the change does to order, joins and state stores, in sentences.
    pub breaks: String,
    /// Why that many keys move.
    pub why: Option<String>,
}

const LISTED: usize = 8;
const LOOKED_AT: usize = 400;

/// Works out which keys move when a topic goes from `from` to `to` partitions. `tile` returns the mark of a key, given
/// its index and its rank.
pub fn change(keys: &Keys, from: u32, to: u32, tile: &dyn Fn(KeyIndex, usize) -> KeyMark) -> PartitionCountChange {
    let moved = moved(keys, from, to);
    let key_count = keys.len() as u64;
    let total_weight = keys.total().weight.max(1);
    // A row for a key that moves. `part` formats a share, and its flag keeps a tiny one from being shown as zero.
    let row = |(rank, key): (usize, KeyIndex)| {
        let before = keys.partition(key, from);
        let after = keys.partition(key, to);
        if before == after {
            return None;
        }
        let weight = keys.tally(key).weight;
        Some(MoveRow {
            tile: tile(key, rank),
            text: keys.key(key).to_owned(),
            share: part((weight * 1000 / total_weight) as u32, weight > 0),
            from_to: (before, after),
        })
    };
    // List the heaviest keys that move.
    let top = keys.top(LOOKED_AT).into_iter().enumerate();
    let rows: Vec<MoveRow> = top.filter_map(row).take(LISTED).collect();
    let keys_permille = (u128::from(moved.keys) * 1000)
        .checked_div(u128::from(key_count))
        .unwrap_or(0) as u32;

    let expected = percent_exact(u64::from(moved.expected_permille));
    // Explain the share of keys that the two partition counts alone would predict to move.
    let why = if moved.expected_permille == 0 {
        None
    } else if moved.only_into_new() {
        Some(format!(
            "{to} is a multiple of {from}: a key stays, or moves to a new partition, never to another old one. \
             On average, {expected} of the keys move."
        ))
    } else {
        Some(format!(
            "{to} is not a multiple of {from}, so keys also move between old partitions. On average, \
             {expected} of the keys move. With a multiple, fewer would."
        ))
    };
    PartitionCountChange {
        keys: format!("{} of {}", grouped(moved.keys), counted(key_count, "key")),
        keys_part: part(keys_permille, moved.keys > 0),
        load_part: part(moved.weight_permille, moved.tally.weight > 0),
        more: moved.keys - rows.len() as u64,
        rows,
        breaks: breaks(moved.keys, key_count, from, to),
        why,
    }
}

/// Describes what a change from `from` to `to` partitions breaks, if `moved` of `all` keys get another partition.
fn breaks(moved: u64, all: u64, from: u32, to: u32) -> String {
    if from == to {
        return "Nothing changes.".to_owned();
    }
    if to < from {
        return format!("Kafka cannot remove partitions. For {to}, create a new topic and write all records again.");
    }
    if all == 0 {
        return "There are no keys to check yet.".to_owned();
    }
    if moved == 0 {
        return "No key moves, so all of them stay in order.".to_owned();
    }
    "Old records stay where they are. Only new ones go to the new partition, so a consumer may read a new record of a \
     key before an old one. Joins and state stores, which work by partition, no longer find these keys."
        .to_owned()
}

/// Returns the partition of a key with `from` and with `to` partitions, or `None` if the partitioner treats the record
/// as keyless.
pub fn partitions_before_and_after(key: &[u8], partitioner: ClientHash, from: u32, to: u32) -> Option<(u32, u32)> {
    partitioner.partition(key, from).zip(partitioner.partition(key, to))
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_keys::ONE;

    fn users(count: u32) -> Keys {
        let names: Vec<String> = (0..count).map(|i| format!("user-{i}")).collect();
        Keys::weighted(names.iter().map(|name| (name.as_str(), ONE)))
    }

    fn of(from: u32, to: u32) -> PartitionCountChange {
        change(&users(1000), from, to, &|_, rank| crate::palette::mark_of_rank(rank))
    }

    #[test]
    fn doubling_moves_about_half_of_the_keys_and_only_to_new_partitions() {
        let change = of(6, 12);
        assert!(change.why.unwrap().contains("never to another old one"));
        assert!(change.rows.iter().all(|row| row.from_to.1 == row.from_to.0 + 6));
        assert!(change.breaks.contains("stay where they are"));
        assert_eq!(change.rows.len(), LISTED);
        assert!(change.more > 400);
    }

    #[test]
    fn one_more_partition_moves_most_keys() {
        let change = of(6, 7);
        assert!(change.keys_part.starts_with('8'), "{}", change.keys_part);
        assert!(change.why.unwrap().contains("not a multiple"));
    }

    #[test]
    fn kafka_cannot_remove_partitions() {
        assert!(of(6, 4).breaks.contains("cannot remove partitions"));
        assert_eq!(of(6, 6).breaks, "Nothing changes.");
        assert_eq!(
            partitions_before_and_after(b"user-1", ClientHash::Java, 6, 8),
            Some((2, 4))
        );
    }
}
