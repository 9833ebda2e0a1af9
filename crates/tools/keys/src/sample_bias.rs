//! Detects files that cannot stand for the traffic of their topic.
//!
//! A consumer fetches up to a megabyte from one partition before it turns to the next. So the first records of a topic
//! come from a few partitions, or equally from all, whatever their load is.

use crate::import::Import;
use crate::keys::{Keys, ONE};
use crate::placed::{InferredPartitioning, MAX_GUESSED_PARTITIONS};
use partitura_engine::client::producer::key_hash::ClientHash;
use partitura_format::{counted, grouped, listed_up_to};

/// The recommended way to dump keys. It samples new records as they arrive, and escapes binary keys.
///
/// Kafka 4.2 deprecates `--property`, but older tools do not know its replacement, `--formatter-property`.
pub const DUMP_COMMAND: &str = "kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic TOPIC \
    --max-messages 10000 --property print.partition=true --property print.key=true \
    --key-deserializer org.apache.kafka.common.serialization.BytesDeserializer";

/// With fewer rows than this, a regularity may be chance.
const MIN_ROWS: u64 = 20;
/// The largest number of partitions that a warning lists.
const MAX_LISTED: usize = 12;
/// The numbers of lines that people ask `head` for.
const USUAL_TOP_LISTS: [u64; 8] = [5, 10, 15, 20, 25, 30, 50, 100];

/// A sign that a file does not represent the traffic of its topic.
#[derive(Clone, Debug, Eq, PartialEq)]
pub enum SampleBias {
    /// The file has so many keys that these partitions cannot be empty by chance.
    MissingPartitions {
        /// The partitions without a record.
        missing: Vec<u32>,
        /// The number of partitions that the topic seems to have.
        total: u32,
    },
    /// The busiest partitions all have this number of records, as after `kcat -o -100`.
    EqualCounts(u64),
    /// The partitions follow one another, and the file has this round number of records.
    StoppedAtLimit(u64),
    /// The file has a round number of counts in descending order, as after `sort -rn | head`.
    TopKeysOnly(u64),
    /// No key repeats, as after `sort -u` or compaction.
    NoRepeats,
}

impl SampleBias {
    /// Returns the strongest sign of bias in an import, if there is any.
    #[must_use]
    pub fn find(import: &Import, placed: Option<&InferredPartitioning>) -> Option<Self> {
        let by_partitions = match placed {
            Some(placed) => in_partitions(import, placed),
            None => in_hashes(&import.keys),
        };
        by_partitions.or_else(|| in_counts(import))
    }

    /// Explains the bias to the user. The text has nothing from the file, and [`DUMP_COMMAND`] should follow it.
    #[must_use]
    pub fn warning(&self) -> String {
        let evidence = match self {
            Self::MissingPartitions { missing, total } => format!(
                "The topic seems to have {total} partitions, and the file is missing {}: {}. A dump from the \
                 beginning often stops before it reaches the hot partition.",
                counted(missing.len() as u64, "partition"),
                listed_up_to(MAX_LISTED, missing.iter().map(u32::to_string)),
            ),
            Self::EqualCounts(rows) => format!(
                "Several partitions have exactly {} records. A limit per partition hides a hot one.",
                grouped(*rows)
            ),
            Self::StoppedAtLimit(rows) => format!(
                "It has exactly {} records, read one partition after another. If a limit stopped the dump, the \
                 shares show what was fetched first.",
                grouped(*rows)
            ),
            Self::TopKeysOnly(keys) => {
                format!("If it lists only the top {keys} keys, their real shares are smaller.")
            }
            Self::NoRepeats => {
                return "Every key occurs once. If that is an id of the record, choose another column as the key. If not, \
                        the file may not be a fair sample: compaction or removing duplicates hides a hot key. To sample \
                        the live traffic, run:"
                    .to_owned();
            }
        };
        format!("This file may not be a fair sample of the topic. {evidence} To sample the live traffic, run:")
    }
}

/// Looks for a bias in the partitions that the file names. `placed` is the partitioning that explains them.
fn in_partitions(import: &Import, placed: &InferredPartitioning) -> Option<SampleBias> {
    let total = placed.partitions;
    let shares = import.key_partitions.shares(&import.keys, total)?;
    let rows: Vec<u64> = shares.partitions.iter().map(|share| share.tally.rows).collect();

    let missing: Vec<u32> = (0..total).filter(|index| rows[*index as usize] == 0).collect();
    let used = total - missing.len() as u32;
    // With few keys, partitions can be empty by chance. Report them only if that chance is below 1 %.
    if chance_of_using(used, total, placed.keys) < 0.01 {
        return Some(SampleBias::MissingPartitions { missing, total });
    }

    let max_rows = rows.iter().copied().max()?;
    // A tie for the most records suggests a limit if most partitions share it, or if the number is round.
    let tied = rows.iter().filter(|rows| **rows == max_rows).count();
    if max_rows >= MIN_ROWS && tied > 1 && (2 * tied > used as usize || max_rows.is_multiple_of(10)) {
        return Some(SampleBias::EqualCounts(max_rows));
    }

    // A dump that has read one partition after another switches between them at most once in `MIN_ROWS` rows. If it has
    // a round number of records too, a limit has probably stopped it.
    let is_in_blocks = import.key_partitions.switches() * MIN_ROWS <= import.rows;
    (is_in_blocks && import.rows.is_multiple_of(100)).then_some(SampleBias::StoppedAtLimit(import.rows))
}

/// Finds missing partitions in a file that names none: for the topic's partition count, its keys hash to only a few.
fn in_hashes(keys: &Keys) -> Option<SampleBias> {
    const MAX_KEYS: usize = 2_000;
    // Hundreds of combinations are tried, so the evidence must be strong.
    const MAX_CHANCE: f64 = 1e-6;
    let mut lowest_chance = MAX_CHANCE;
    let mut found = None;

    // Try the default hashes of Java's client and of librdkafka with each partition count. Keep the result that chance
    // explains least.
    for client in [ClientHash::Java, ClientHash::ConsistentRandom] {
        let rule = client.key_hash();
        let hashes: Vec<u32> = keys
            .sample(MAX_KEYS)
            .map(|key| rule.sign.of(rule.algorithm.hash(&keys.bytes(key))))
            .collect();
        for total in 2..=MAX_GUESSED_PARTITIONS {
            let mut is_used = vec![false; total as usize];
            for hash in &hashes {
                is_used[(hash % total) as usize] = true;
            }
            let missing: Vec<u32> = (0..total).filter(|index| !is_used[*index as usize]).collect();
            // With more keys, the chances would all round to zero.
            let chance_among =
                |partitions| chance_of_using(total - missing.len() as u32, partitions, hashes.len().min(150));
            // CRC32 is linear, so the low bits of numbered keys leave gaps in a complete file, too.
            if client == ClientHash::ConsistentRandom && chance_among(reached_by_low_bits(&is_used)) >= MAX_CHANCE {
                continue;
            }
            let chance = chance_among(total);
            if chance < lowest_chance {
                lowest_chance = chance;
                found = Some(SampleBias::MissingPartitions { missing, total });
            }
        }
    }
    found
}

/// Counts the partitions that share their low bits with a used one. With 24 partitions, those are the three lowest bits.
fn reached_by_low_bits(is_used: &[bool]) -> u32 {
    let period = 1 << is_used.len().trailing_zeros();
    let is_reached = |index: &usize| is_used.iter().skip(index % period).step_by(period).any(|used| *used);
    (0..is_used.len()).filter(is_reached).count() as u32
}

/// Looks at how often the keys occur.
fn in_counts(import: &Import) -> Option<SampleBias> {
    let weights = import.keys.weights();
    // Both signs need a file with one row for each key.
    if import.keys.total().rows != weights.len() as u64 {
        return None;
    }
    if weights.len() as u64 >= MIN_ROWS && weights.iter().all(|weight| *weight == ONE) {
        return Some(SampleBias::NoRepeats);
    }
    let is_ranking = weights.is_sorted_by(|one, next| one >= next) && weights.last() > Some(&ONE);
    (is_ranking && USUAL_TOP_LISTS.contains(&import.rows)).then_some(SampleBias::TopKeysOnly(import.rows))
}

/// An upper bound on the probability that `keys` random keys fall into only `used` of `total` partitions.
fn chance_of_using(used: u32, total: u32, keys: usize) -> f64 {
    // Only products, because `powi` may differ between platforms.
    let fewer = used.min(total - used);
    let subsets: f64 = (0..fewer)
        .map(|index| f64::from(total - index) / f64::from(index + 1))
        .product();
    (0..keys).fold(subsets, |chance, _| chance * f64::from(used) / f64::from(total))
}
