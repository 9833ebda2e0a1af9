//! The effect of salting: a key's records are spread over `key#0` … `key#K-1`.

use crate::keys::{KeyIndex, Keys, Weight};
use crate::skew::Skew;

/// The keys to salt.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum SaltWhich {
    /// All keys. This hashes each shard of each key.
    All,
    /// Only the N heaviest keys.
    Top(usize),
}

/// The partitions before and after salting. Salting has a price that is not included here: a salted key loses its
/// order, and a consumer of the key has to read all of its shards.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Salted {
    /// The number of shards per salted key. A consumer of one key has to read all of them.
    pub shards: u32,
    /// The number of salted keys.
    pub salted: u64,
    /// The share of each partition after salting, in thousandths of the weight of all keys.
    pub permille: Vec<u32>,
    /// The skew of the partitions without the salt.
    pub before: Skew,
    /// The skew of the partitions with the salt.
    pub after: Skew,
    /// The share of the heaviest key or shard after salting, in thousandths. This is a lower bound for the share of its
    /// partition.
    pub heaviest_permille: u32,
}

/// Computes the shares of the partitions if each record of a salted key gets one of `shards` shards with equal
/// probability.
#[must_use]
pub fn salted(keys: &Keys, partitions: u32, shards: u32, which: SaltWhich) -> Salted {
    let shards = shards.max(1);
    let is_salted = chosen(keys, which);
    let suffixes: Vec<String> = (0..shards).map(|shard| format!("#{shard}")).collect();

    // All weights are multiplied by `shards`, so that the part of a shard is a whole number.
    let mut before: Vec<Weight> = vec![0; partitions as usize];
    let mut after = before.clone();
    // The largest weight of an unsalted key, or of one shard of a salted key.
    let mut heaviest = 0;
    let mut salted_key = Vec::new();
    let hash = keys.partitioner().key_hash();
    // Without partitions, no key can be placed.
    let key_count = if partitions > 0 { keys.len() } else { 0 };
    for index in keys.partitioned_ids().take(key_count) {
        let weight = keys.tally(index).weight;
        let partition = keys.partition(index, partitions) as usize;
        let scaled_weight = weight * Weight::from(shards);
        before[partition] += scaled_weight;
        if is_salted[index as usize] {
            heaviest = heaviest.max(weight);
            let key = keys.bytes(index);
            salted_key.clear();
            salted_key.extend_from_slice(&key);
            for suffix in &suffixes {
                salted_key.truncate(key.len());
                salted_key.extend_from_slice(suffix.as_bytes());
                after[hash.partition(&salted_key, partitions).unwrap_or(0) as usize] += weight;
            }
        } else {
            heaviest = heaviest.max(scaled_weight);
            after[partition] += scaled_weight;
        }
    }

    let total = keys.total().weight * Weight::from(shards);
    let permille = |part: Weight| (part * 1000).checked_div(total).unwrap_or(0) as u32;
    Salted {
        shards,
        salted: keys
            .partitioned_ids()
            .filter(|index| is_salted[*index as usize])
            .count() as u64,
        permille: after.iter().copied().map(permille).collect(),
        before: Skew::from_parts(before),
        after: Skew::from_parts(after),
        heaviest_permille: permille(heaviest),
    }
}

/// Returns for each key whether it is salted.
fn chosen(keys: &Keys, which: SaltWhich) -> Vec<bool> {
    match which {
        SaltWhich::All => vec![true; keys.len()],
        SaltWhich::Top(max_keys) => {
            let mut chosen = vec![false; keys.len()];
            let top: Vec<KeyIndex> = keys.top(max_keys);
            for at in top {
                chosen[at as usize] = true;
            }
            chosen
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::import::list;
    use crate::keys::hash_of;

    #[test]
    fn salting_spreads_a_hot_key() {
        let mut text = "celebrity\n".repeat(60);
        text.extend((0..40).map(|i| format!("user-{i}\n")));
        let keys = list(&text);
        let hot = salted(&keys, 6, 8, SaltWhich::Top(1));
        assert!(hot.before.max_over_mean_permille >= 3600, "{hot:?}");
        assert!(
            hot.after.max_over_mean_permille < hot.before.max_over_mean_permille,
            "{hot:?}"
        );
        assert_eq!((hot.salted, hot.heaviest_permille), (1, 75));
        assert_eq!(salted(&keys, 6, 8, SaltWhich::All).salted, 41);
    }

    #[test]
    fn a_shard_has_the_partition_of_its_own_name() {
        let keys = list("a\n");
        let salted = salted(&keys, 5, 2, SaltWhich::All);
        let mut expected = [0; 5];
        for shard in ["a#0", "a#1"] {
            expected[(hash_of(shard.as_bytes()) % 5) as usize] += 500;
        }
        assert_eq!(salted.permille, expected);
    }

    #[test]
    fn a_single_shard_changes_the_name_too() {
        let keys = list("a\n");
        let one = salted(&keys, 7, 1, SaltWhich::All);
        assert_eq!(one.permille[(hash_of(b"a#0") % 7) as usize], 1000);
        assert_eq!(salted(&keys, 7, 0, SaltWhich::All), one);
        assert_eq!(salted(&keys, 0, 3, SaltWhich::All).permille, [0; 0]);
    }
}
