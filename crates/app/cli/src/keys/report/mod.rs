//! The report on the keys of a file. Its fields are the keys of `partitura keys --json`.

mod text;

pub(super) use text::quoted;

use super::reading::Reading;
use super::{Args, DEFAULT_PARTITIONS};
use partitura_keys::{
    BadRow, ByteSkew, ClientHash, DUMP_COMMAND, Import, InferredPartitioning, KeyIndex, ONE, Partitioner, SaltWhich,
    SampleBias, Shares, Tally, Weight, about_schema_id, decimal, disagreement, moved, salted, schema_ids, shares,
};
use serde::{Serialize, Serializer, ser::Error as _};
use serde_json::value::RawValue;

#[derive(Debug, Serialize)]
pub(super) struct Report {
    #[serde(flatten)]
    reading: Reading,
    rows: u64,
    blank_lines: u64,
    notices: u64,
    more_lines: u64,
    #[serde(skip)]
    other_lines: Option<String>,
    rows_without_key: u64,
    rows_per_s: Option<u64>,
    #[serde(serialize_with = "number")]
    records_per_second: Option<String>,
    bad_rows: u64,
    bad: Vec<Bad>,
    bad_shown: Vec<BadRowSample>,
    keys: usize,
    partitions: u32,
    top: Vec<Key>,
    placed_by: Option<&'static str>,
    placed_partitions: Option<u32>,
    placed: Option<String>,
    sample_warning: Option<String>,
    schema_ids: Vec<u32>,
    schema: Option<String>,
    now: Spread,
    in_file: Vec<String>,
    large_key: Option<String>,
    keys_in_several: u64,
    partitioner: &'static str,
    partitioner_source: &'static str,
    #[serde(skip)]
    about_partitioner: String,
    computed: Spread,
    hottest: Option<Hottest>,
    then: Option<RepartitionReport>,
    salted: Option<Salt>,
    clients: Vec<Client>,
}

#[derive(Debug, Serialize)]
struct Bad {
    reason: &'static str,
    rows: u64,
}

#[derive(Debug, Serialize)]
struct BadRowSample {
    line: u64,
    reason: &'static str,
    excerpt: String,
}

#[derive(Debug, Serialize)]
struct Key {
    key: String,
    rows: u64,
    #[serde(serialize_with = "number")]
    weight: Option<String>,
    share_permille: u32,
    partition: u32,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    partitions_in_file: Vec<u32>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    in_more_partitions: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    partition_then: Option<u32>,
}

#[derive(Debug, PartialEq, Serialize)]
struct Spread {
    skew_permille: u64,
    gini_permille: u64,
    /// The smallest possible share of the busiest partition, as in `Shares::least_possible`.
    least_possible_permille: Option<u32>,
    has_byte_skew: bool,
    partitions: Vec<Partition>,
}

#[derive(Debug, PartialEq, Serialize)]
struct Partition {
    partition: u32,
    keys: u64,
    value_bytes: u64,
    rows: u64,
    #[serde(serialize_with = "number")]
    weight: Option<String>,
    share_permille: u32,
}

#[derive(Debug, Serialize)]
struct Hottest {
    key: String,
    share_permille: u32,
    /// The highest partition count at which this key alone fits into one partition's fair share of the load. `None` if
    /// the key exceeds a fair share even with two partitions.
    fits_until: Option<u64>,
}

#[derive(Debug, Serialize)]
struct RepartitionReport {
    spread: Spread,
    moved_keys: u64,
    moved_rows: u64,
    moved_weight_permille: u32,
    expected_permille: u32,
    only_into_new: bool,
    /// The heaviest keys that move to another partition when the partition count changes.
    moves: Vec<Move>,
}

#[derive(Debug, Serialize)]
struct Move {
    key: String,
    from: u32,
    to: u32,
}

#[derive(Debug, Serialize)]
struct Salt {
    shards: u32,
    salted_keys: u64,
    skew_permille_before: u64,
    skew_permille: u64,
    gini_permille: u64,
    heaviest_permille: u32,
    share_permille: Vec<u32>,
}

/// How many keys a client library sends to a different partition than the Java client does, and their share of the
/// weight.
#[derive(Debug, Serialize)]
struct Client {
    client: &'static str,
    keys_elsewhere: u64,
    weight_elsewhere_permille: u32,
}

/// The parameters of the report: the current partition count, the new count if any, and the number of keys to list.
#[derive(Clone, Copy, Debug)]
struct ReportParams {
    now: u32,
    then: Option<u32>,
    max_keys: usize,
}

impl Report {
    /// Builds the report on the keys in `import`. `reading` says how the file was read. `placed` is the partitioning
    /// inferred from the partitions in the file, if it has any. `partitioner` is the one that the report computes with.
    pub(super) fn of(
        args: &Args,
        reading: Reading,
        import: &Import,
        placed: Option<&InferredPartitioning>,
        partitioner: Partitioner,
    ) -> Self {
        let keys = &import.keys;
        let partitions_in_file = placed.map(|placed| placed.partitions);
        // `now` is the current partition count, and `then` the count after a planned change.
        let assumed_partitions = partitions_in_file.unwrap_or(DEFAULT_PARTITIONS);
        let params = ReportParams {
            now: args.partitions.map_or(assumed_partitions, |asked| asked.now),
            then: args.partitions.and_then(|asked| asked.then),
            max_keys: args.max_keys(),
        };
        let name = |index: KeyIndex| keys.key(index).to_owned();
        // `computed` is the load that the partitioner gives. `in_file` is the load by the partitions that the rows
        // name, if they name any.
        let computed = shares(keys, params.now);
        let in_file = import.key_partitions.shares(keys, params.now);
        let total_weight = keys.total().weight;
        let top = keys.top(params.max_keys).into_iter().map(|index| {
            let Tally { rows, weight } = keys.tally(index);
            Key {
                key: name(index),
                rows,
                weight: Some(decimal(weight)),
                share_permille: (weight * 1000).checked_div(total_weight).unwrap_or(0) as u32,
                partition: keys.partition(index, params.now),
                partitions_in_file: import.key_partitions.of(index).collect(),
                in_more_partitions: import.key_partitions.has_more(index),
                partition_then: params.then.map(|then| keys.partition(index, then)),
            }
        });
        let schema_ids = schema_ids(keys);
        let bad_row = |row: &BadRow| BadRowSample {
            line: row.line,
            reason: row.kind.reason(),
            excerpt: row.excerpt.clone(),
        };
        Self {
            reading,
            rows: import.rows,
            blank_lines: import.blank_lines,
            notices: import.notices,
            more_lines: import.more_lines,
            other_lines: import.other_lines(),
            rows_without_key: import.without_key.rows,
            rows_per_s: import.rows_per_s(),
            // Convert the rate from thousandths to a `Weight`, a fixed-point number in which `ONE` is 1.
            records_per_second: import
                .rate_permille()
                .map(|rate| decimal(Weight::from(rate) * (ONE / 1000))),
            bad_rows: import.bad.total(),
            bad: import
                .bad
                .kinds()
                .map(|(kind, rows)| Bad {
                    reason: kind.reason(),
                    rows,
                })
                .collect(),
            bad_shown: import.bad.shown().iter().map(bad_row).collect(),
            keys: keys.len(),
            partitions: params.now,
            top: top.collect(),
            placed_by: placed.and_then(InferredPartitioning::client).map(ClientHash::name),
            placed_partitions: partitions_in_file,
            placed: placed.map(InferredPartitioning::sentence),
            sample_warning: SampleBias::find(import, placed)
                .map(|bias| format!("{}\n  {DUMP_COMMAND}", bias.warning())),
            schema: schema_ids.first().map(|id| about_schema_id(*id)),
            schema_ids,
            hottest: computed.hottest.map(|hot| Hottest {
                key: name(hot.key),
                share_permille: hot.permille,
                fits_until: hot.fits_until,
            }),
            now: Spread::of(in_file.as_ref().unwrap_or(&computed)),
            in_file: import.key_partitions.sentences(),
            large_key: ByteSkew::of_keys(keys)
                .map(|skew| skew.sentence(&format!("The key {}", quoted(keys.key(skew.index))))),
            keys_in_several: import.key_partitions.keys_in_several(),
            partitioner: partitioner.hash.name(),
            partitioner_source: partitioner.source.name(),
            about_partitioner: match (args.partitions, placed) {
                (None, None) => format!(
                    "The file names no partitions, so {DEFAULT_PARTITIONS} are assumed: set --partitions.\n{}",
                    partitioner.sentence(keys)
                ),
                _ => partitioner.sentence(keys),
            },
            computed: Spread::of(&computed),
            then: params.then.map(|then| RepartitionReport::of(import, params, then)),
            salted: args.salt.map(|shards| Salt::of(import, args, params.now, shards)),
            clients: clients(import, params.now),
        }
    }
}

impl Spread {
    /// Describes how the load spreads over the partitions: the share of each, and how uneven the shares are.
    fn of(shares: &Shares) -> Self {
        let partitions = (0..).zip(&shares.partitions).map(|(partition, share)| Partition {
            partition,
            keys: share.keys,
            value_bytes: share.value_bytes,
            rows: share.tally.rows,
            weight: Some(decimal(share.tally.weight)),
            share_permille: share.permille,
        });
        Self {
            skew_permille: shares.skew.max_over_mean_permille,
            gini_permille: shares.skew.gini_permille,
            least_possible_permille: shares.least_possible(),
            has_byte_skew: ByteSkew::of_partitions(shares).is_some(),
            partitions: partitions.collect(),
        }
    }
}

impl RepartitionReport {
    /// Reports what changes if the partition count goes from the current one to `to`. Lists the heaviest keys that
    /// move.
    fn of(import: &Import, params: ReportParams, to: u32) -> Self {
        let keys = &import.keys;
        let from = params.now;
        let moved = moved(keys, from, to);
        // All keys, the heaviest first, each with its old and its new partition.
        let key_partitions = keys
            .top(keys.len())
            .into_iter()
            .map(|index| (index, keys.partition(index, from), keys.partition(index, to)));
        let moves = key_partitions.filter(|(_, from, to)| from != to).take(params.max_keys);
        Self {
            spread: Spread::of(&shares(keys, to)),
            moved_keys: moved.keys,
            moved_rows: moved.tally.rows,
            moved_weight_permille: moved.weight_permille,
            expected_permille: moved.expected_permille,
            only_into_new: moved.only_into_new(),
            moves: moves
                .map(|(index, from, to)| Move {
                    key: keys.key(index).to_owned(),
                    from,
                    to,
                })
                .collect(),
        }
    }
}

impl Salt {
    fn of(import: &Import, args: &Args, partitions: u32, shards: u32) -> Self {
        let which = args.salted.map_or(SaltWhich::All, SaltWhich::Top);
        let salted = salted(&import.keys, partitions, shards, which);
        Self {
            shards,
            salted_keys: salted.salted,
            skew_permille_before: salted.before.max_over_mean_permille,
            skew_permille: salted.after.max_over_mean_permille,
            gini_permille: salted.after.gini_permille,
            heaviest_permille: salted.heaviest_permille,
            share_permille: salted.permille,
        }
    }
}

/// Compares the most common other clients with Java's client.
fn clients(import: &Import, partitions: u32) -> Vec<Client> {
    let others = [
        ClientHash::ConsistentRandom,
        ClientHash::Murmur2Random,
        ClientHash::Sarama,
    ];
    let against_java = others.into_iter().map(|client| {
        let apart = disagreement(&import.keys, partitions, ClientHash::Java, client);
        Client {
            client: match client {
                ClientHash::ConsistentRandom => "librdkafka (consistent_random)",
                ClientHash::Sarama => "Sarama",
                _ => "librdkafka with murmur2_random",
            },
            keys_elsewhere: apart.keys,
            weight_elsewhere_permille: apart.weight_permille,
        }
    });
    against_java.collect()
}

/// Serializes a decimal string as a raw JSON number, so that no digits are lost.
fn number<S: Serializer>(digits: &Option<String>, serializer: S) -> Result<S::Ok, S::Error> {
    let raw = digits.clone().map(RawValue::from_string).transpose();
    raw.map_err(S::Error::custom)?.serialize(serializer)
}
