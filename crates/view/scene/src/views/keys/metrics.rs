//! The load of each partition as bars, and the heaviest keys.

use super::text;
use partitura_draw::KeyMark;
use partitura_format::{counted, percent_exact, ratio_rounded};
use partitura_keys::{KeyIndex, KeyPartitions, Keys, Skew, shares};
use partitura_run::derived::symptom::Heat;

/// The row of one partition.
#[derive(Debug, Clone, PartialEq)]
pub struct PartitionLoad {
    /// The partition's share of the load, formatted in percent.
    pub share: String,
    /// The partition's share divided by a fair share: `×1.73`.
    pub over: String,
    /// How hot the partition is, which decides the colour of its bar.
    pub heat: Heat,
    /// Length of its bar in percent.
    pub bar: u64,
    /// The number of distinct keys in the partition.
    pub keys: u64,
    /// The partition's heaviest keys, each as its mark and its shortened text.
    pub tiles: Vec<(KeyMark, String)>,
}

/// One of the heaviest keys.
#[derive(Debug, Clone, PartialEq)]
pub struct TopKey {
    /// The key's letters and colour.
    pub tile: KeyMark,
    /// The whole key.
    pub text: String,
    /// The key's share of the load, formatted in percent.
    pub share: String,
    /// Length of its bar in percent.
    pub bar: u64,
    /// The index of the key's partition. If an imported file has the key in several partitions, this is the first.
    pub partition: u32,
}

/// How a load spreads over a given number of partitions.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct LoadMetrics {
    /// One row for each partition, in index order.
    pub rows: Vec<PartitionLoad>,
    /// The position of a fair share on the bars, in percent of the full length.
    pub fair_at: u64,
    /// A fair share, formatted in percent.
    pub fair: String,
    /// The heaviest keys, the heaviest first; at most 12.
    pub top: Vec<TopKey>,
    /// Number of different keys.
    pub keys: u64,
    /// The largest partition's share divided by the mean share, formatted.
    pub skew: String,
    /// How hot the busiest partition is.
    pub heat: Heat,
    /// A sentence about the hottest key.
    pub hottest: Option<String>,
    /// A sentence about the busiest partition.
    pub busiest: Option<String>,
}

/// The maximum number of keys in the list of the heaviest. `MAX_SEARCHED_KEYS` is the maximum number searched for the
/// keys of each row.
const LISTED: usize = 12;
const MAX_SEARCHED_KEYS: usize = 400;
/// The maximum number of keys named in a partition's row.
const NAMED: usize = 6;

/// Computes the load of each partition, from the partitions in the file if `in_file` is given, or else from the keys'
/// partitioner. `tile` returns the mark of a key, given its index and its rank.
pub fn metrics(
    keys: &Keys,
    in_file: Option<&KeyPartitions>,
    partitions: u32,
    tile: &dyn Fn(KeyIndex, usize) -> KeyMark,
) -> LoadMetrics {
    let observed = in_file.and_then(|key_partitions| key_partitions.shares(keys, partitions));
    let shares = observed.unwrap_or_else(|| shares(keys, partitions));
    // A file can have more partitions than were asked for.
    let partitions = shares.partitions.len() as u32;
    let partitions_of_key = |key: KeyIndex| match in_file {
        Some(key_partitions) => key_partitions.of(key).collect(),
        None => vec![keys.partition(key, partitions)],
    };
    let Skew {
        max_over_mean_permille, ..
    } = shares.skew;

    let partition_shares = shares.partitions.iter();
    let total_weight = partition_shares
        .clone()
        .map(|share| share.tally.weight)
        .sum::<u128>()
        .max(1);
    let max_weight = partition_shares
        .clone()
        .map(|share| share.tally.weight)
        .max()
        .unwrap_or(0);
    // The longest bar is that of the busiest partition, or of twice a fair share if that is more.
    let partition_count = u128::from(partitions.max(1));
    let full_bar_weight = max_weight.max(2 * total_weight / partition_count).max(1);
    let mut rows: Vec<PartitionLoad> = partition_shares
        .map(|share| row(share, total_weight, partition_count, full_bar_weight))
        .collect();

    let top = keys.top(MAX_SEARCHED_KEYS);
    // Each partition's row names its heaviest keys, up to `NAMED`.
    for (rank, key) in top.iter().enumerate() {
        for partition in partitions_of_key(*key) {
            if let Some(row) = rows.get_mut(partition as usize).filter(|row| row.tiles.len() < NAMED) {
                row.tiles.push((tile(*key, rank), text::both_ends(keys.key(*key))));
            }
        }
    }

    // The list of the heaviest keys, whose bars are relative to the first one.
    let heaviest = top.first().map_or(1, |key| keys.tally(*key).weight.max(1));
    let top_key = |(rank, key): (usize, &KeyIndex)| {
        let weight = keys.tally(*key).weight;
        TopKey {
            tile: tile(*key, rank),
            text: keys.key(*key).to_owned(),
            share: text::part((weight * 1000 / keys.total().weight.max(1)) as u32, weight > 0),
            bar: (weight * 100 / heaviest) as u64,
            partition: partitions_of_key(*key).first().copied().unwrap_or(0),
        }
    };

    let busiest = shares.busiest().filter(|(_, share)| share.tally.weight > 0);
    LoadMetrics {
        rows,
        // The length of the bar of a fair share, in percent.
        fair_at: (total_weight * 100 / partition_count / full_bar_weight) as u64,
        fair: percent_exact((1000 / partition_count) as u64),
        top: top.iter().take(LISTED).enumerate().map(top_key).collect(),
        keys: keys.len() as u64,
        skew: ratio_rounded(max_over_mean_permille),
        heat: Heat::from_fair_shares(max_over_mean_permille, partitions.into()),
        hottest: shares
            .hottest
            .map(|hottest| text::hottest(keys.key(hottest.key), hottest, partitions)),
        busiest: busiest.map(|(partition, share)| {
            format!(
                "P{partition} is the busiest: {} of the load, with {}.",
                percent_exact(u64::from(share.permille)),
                counted(share.keys, "key")
            )
        }),
    }
}

/// Builds the row of a partition, without its keys. A partition with `full_bar_weight` gets a bar of 100 %.
fn row(
    share: &partitura_keys::PartitionShare,
    total_weight: u128,
    partition_count: u128,
    full_bar_weight: u128,
) -> PartitionLoad {
    let weight = share.tally.weight;
    // The partition's load relative to an even split, where 1000 is exactly a fair share.
    let over_fair_permille = (weight * 1000 * partition_count / total_weight) as u64;
    let mut over_text = String::from("×");
    over_text.push_str(&ratio_rounded(over_fair_permille));
    PartitionLoad {
        share: text::part(share.permille, weight > 0),
        over: over_text,
        heat: Heat::from_fair_shares(over_fair_permille, partition_count as u64),
        bar: (weight * 100 / full_bar_weight) as u64,
        keys: share.keys,
        tiles: Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_keys::ONE;

    fn of(list: &[(&str, u128)], partitions: u32) -> LoadMetrics {
        let keys = Keys::weighted(list.iter().map(|(key, weight)| (*key, weight * ONE)));
        metrics(&keys, None, partitions, &|_, rank| crate::palette::mark_of_rank(rank))
    }

    #[test]
    fn a_partition_with_one_very_heavy_key_is_hot() {
        let metrics = of(&[("user-1", 60), ("a", 10), ("b", 10), ("c", 10), ("d", 10)], 6);
        let row = &metrics.rows[2];
        assert!(row.heat == Heat::Hot && metrics.heat == Heat::Hot);
        assert_eq!(row.bar, 100, "the busiest one's bar is full");
        assert_eq!(row.tiles[0].0.letters, "A", "the heaviest is an A");
        assert_eq!(metrics.top[0].partition, 2);
        assert_eq!(metrics.top[0].share, "60 %");
        assert!(metrics.hottest.unwrap().contains("Only splitting"));
        assert!(metrics.busiest.unwrap().starts_with("P2"));
    }

    #[test]
    fn a_fair_share_is_half_a_bar() {
        let metrics = of(&[("a", 1)], 1);
        assert_eq!(
            (metrics.rows[0].heat, metrics.rows[0].bar, metrics.fair_at),
            (Heat::Cool, 50, 50)
        );
        assert_eq!(metrics.skew, "1.00");
    }

    #[test]
    fn no_load_has_no_metrics() {
        let metrics = of(&[], 4);
        assert_eq!((metrics.rows.len(), metrics.hottest, metrics.busiest), (4, None, None));
        assert_eq!(of(&[("a", 0)], 3).rows.len(), 3);
        assert_eq!(of(&[("a", 1)], 0).rows.len(), 0);
    }
}
