//! The report on the keys of a file, as JSON and as text.

use super::reading::Reading;
use super::{Args, USUAL_PARTITIONS};
use crate::table;
use partitura_keys::{
    BadRow, ClientHash, Import, KeyAt, ONE, Partitioner, Placed, SaltWhich, Shares, Tally, Weight, about_schema_id,
    disagreement, moved, salted, schema_ids, shares,
};
use partitura_words::{percent_exact, ratio_rounded};
use serde::{Serialize, Serializer, ser::Error as _};
use serde_json::value::RawValue;
use std::fmt::Write as _;

#[derive(Debug, Serialize)]
pub(super) struct Report {
    #[serde(flatten)]
    reading: Reading,
    rows: u64,
    blank_lines: u64,
    notices: u64,
    more_lines: u64,
    rows_without_key: u64,
    rows_per_s: Option<u64>,
    #[serde(serialize_with = "number")]
    records_per_second: Option<String>,
    bad_rows: u64,
    bad: Vec<Bad>,
    bad_shown: Vec<Shown>,
    keys: usize,
    partitions: u32,
    top: Vec<Key>,
    placed_by: Option<&'static str>,
    placed_partitions: Option<u32>,
    placed: Option<String>,
    schema_ids: Vec<u32>,
    schema: Option<String>,
    now: Spread,
    in_file: Vec<String>,
    keys_in_several: u64,
    partitioner: &'static str,
    partitioner_source: &'static str,
    #[serde(skip)]
    about_partitioner: String,
    computed: Spread,
    hottest: Option<Hottest>,
    then: Option<Then>,
    salted: Option<Salt>,
    clients: Vec<Client>,
}

#[derive(Debug, Serialize)]
struct Bad {
    reason: &'static str,
    rows: u64,
}

#[derive(Debug, Serialize)]
struct Shown {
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
    #[serde(skip_serializing_if = "Option::is_none")]
    partition_then: Option<u32>,
}

#[derive(Debug, PartialEq, Serialize)]
struct Spread {
    skew_permille: u64,
    gini_permille: u64,
    /// The smallest possible share of the busiest partition, as in `Shares::least_possible`.
    least_possible_permille: Option<u32>,
    partitions: Vec<Partition>,
}

#[derive(Debug, PartialEq, Serialize)]
struct Partition {
    partition: u32,
    keys: u64,
    rows: u64,
    #[serde(serialize_with = "number")]
    weight: Option<String>,
    share_permille: u32,
}

#[derive(Debug, Serialize)]
struct Hottest {
    key: String,
    share_permille: u32,
    /// The largest number of partitions for which this key alone is not more than a fair share of a partition. `None`
    /// if it is more than that even with two partitions.
    fits_until: Option<u64>,
}

#[derive(Debug, Serialize)]
struct Then {
    spread: Spread,
    moved_keys: u64,
    moved_rows: u64,
    moved_weight_permille: u32,
    expected_permille: u32,
    only_into_new: bool,
    /// The heaviest keys that move.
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

/// The keys about which a client and Java's client disagree.
#[derive(Debug, Serialize)]
struct Client {
    client: &'static str,
    keys_elsewhere: u64,
    weight_elsewhere_permille: u32,
}

/// The numbers for which the report is computed.
#[derive(Clone, Copy, Debug)]
struct For {
    now: u32,
    then: Option<u32>,
    most: usize,
}

impl Report {
    pub(super) fn of(
        args: &Args,
        reading: Reading,
        import: &Import,
        placed: Option<&Placed>,
        partitioner: Partitioner,
    ) -> Self {
        let keys = &import.keys;
        let of_file = placed.map(|placed| placed.partitions);
        let numbers = For {
            now: args
                .partitions
                .map_or(of_file.unwrap_or(USUAL_PARTITIONS), |asked| asked.now),
            then: args.partitions.and_then(|asked| asked.then),
            most: args.most(),
        };
        let name = |at: KeyAt| keys.key(at).to_owned();
        let computed = shares(keys, numbers.now);
        let in_file = import.places.shares(keys, numbers.now);
        let whole = keys.total().weight;
        let top = keys.top(numbers.most).into_iter().map(|at| {
            let Tally { rows, weight } = keys.tally(at);
            Key {
                key: name(at),
                rows,
                weight: Some(decimal(weight)),
                share_permille: (weight * 1000).checked_div(whole).unwrap_or(0) as u32,
                partition: keys.partition(at, numbers.now),
                partitions_in_file: import.places.of(at).collect(),
                partition_then: numbers.then.map(|then| keys.partition(at, then)),
            }
        });
        let schema_ids = schema_ids(keys);
        let bad_row = |row: &BadRow| Shown {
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
            rows_without_key: import.without_key.rows,
            rows_per_s: import.rows_per_s(),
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
            partitions: numbers.now,
            top: top.collect(),
            placed_by: placed.and_then(Placed::client).map(ClientHash::name),
            placed_partitions: of_file,
            placed: placed.map(Placed::sentence),
            schema: schema_ids.first().map(|id| about_schema_id(*id)),
            schema_ids,
            hottest: computed.hottest.map(|hot| Hottest {
                key: name(hot.key),
                share_permille: hot.permille,
                fits_until: hot.fits_until,
            }),
            now: Spread::of(in_file.as_ref().unwrap_or(&computed)),
            in_file: import.places.sentences(),
            keys_in_several: import.places.keys_in_several(),
            partitioner: partitioner.hash.name(),
            partitioner_source: partitioner.source.name(),
            about_partitioner: partitioner.sentence(keys),
            computed: Spread::of(&computed),
            then: numbers.then.map(|then| Then::of(import, numbers, then)),
            salted: args.salt.map(|shards| Salt::of(import, args, numbers.now, shards)),
            clients: clients(import, numbers.now),
        }
    }

    pub(super) fn table(&self) -> String {
        let mut text = self.read();
        let has_partitions = !self.in_file.is_empty();
        if has_partitions {
            let _ = write!(text, "\nThe load in the file\n{}", self.now.table());
        }
        if self.keys == 0 {
            return text;
        }
        let _ = writeln!(text, "\n{} --partitioner chooses another.", self.about_partitioner);
        let _ = writeln!(text, "\n{}", self.top_keys());
        if !has_partitions || self.computed != self.now {
            text.push_str(&self.computed.table());
        }
        if let Some(hot) = &self.hottest {
            text.push_str(&hot.sentence());
        }
        if let Some(then) = &self.then {
            text.push_str(&then.table());
        }
        if let Some(salt) = &self.salted {
            text.push_str(&salt.table());
        }
        text.push_str("\nAgainst the Java client, with the same number of partitions:\n");
        for client in &self.clients {
            let (keys, weight) = (
                client.keys_elsewhere,
                percent_exact(client.weight_elsewhere_permille.into()),
            );
            let _ = writeln!(
                text,
                "  {}: {keys} keys elsewhere, {weight} of the weight",
                client.client
            );
        }
        text
    }

    /// Returns the table of the heaviest keys. If the file has partitions, they are in a further column.
    fn top_keys(&self) -> String {
        let head = ["key", "rows", "weight", "share", "partition", "in the file"];
        let columns = head.len() - usize::from(self.in_file.is_empty());
        let rows = self.top.iter().map(|key| {
            let in_file: Vec<String> = key.partitions_in_file.iter().map(u32::to_string).collect();
            let row = [
                quoted(&key.key),
                key.rows.to_string(),
                key.weight.clone().unwrap_or_default(),
                percent_exact(key.share_permille.into()),
                key.partition.to_string(),
                in_file.join(", "),
            ];
            row[..columns].to_vec()
        });
        table::render(&head[..columns], &rows.collect::<Vec<_>>())
    }

    /// Describes the rows that were read, and the bad rows.
    fn read(&self) -> String {
        let mut text = self.reading.text();
        let _ = write!(
            text,
            "{} rows, {} keys, {} rows without a key",
            self.rows, self.keys, self.rows_without_key
        );
        if let Some(rate) = &self.records_per_second {
            let _ = write!(text, ", {rate} records/s");
        }
        let _ = writeln!(text, "\n{} bad rows, left out", self.bad_rows);
        for bad in &self.bad {
            let _ = writeln!(text, "  {} × {}", bad.rows, bad.reason);
        }
        for row in &self.bad_shown {
            let _ = writeln!(text, "  line {} {}: {}", row.line, row.reason, row.excerpt);
        }
        for sentence in self.in_file.iter().chain(&self.placed).chain(&self.schema) {
            let _ = writeln!(text, "{sentence}");
        }
        text
    }
}

impl Spread {
    fn of(shares: &Shares) -> Self {
        let partitions = (0..).zip(&shares.partitions).map(|(partition, share)| Partition {
            partition,
            keys: share.keys,
            rows: share.tally.rows,
            weight: Some(decimal(share.tally.weight)),
            share_permille: share.permille,
        });
        Self {
            skew_permille: shares.skew.max_over_mean_permille,
            gini_permille: shares.skew.gini_permille,
            least_possible_permille: shares.least_possible(),
            partitions: partitions.collect(),
        }
    }

    fn table(&self) -> String {
        let rows = self.partitions.iter().map(|p| {
            let counts = [p.keys, p.rows].map(|count| count.to_string());
            let [keys, rows] = counts;
            vec![
                p.partition.to_string(),
                keys,
                rows,
                p.weight.clone().unwrap_or_default(),
                percent_exact(p.share_permille.into()),
            ]
        });
        let head = ["partition", "keys", "rows", "weight", "share"];
        let table = table::render(&head, &rows.collect::<Vec<_>>());
        let (skew, gini) = (ratio_rounded(self.skew_permille), ratio_rounded(self.gini_permille));
        format!("{table}skew: max ÷ mean {skew}, Gini {gini}\n")
    }
}

impl Hottest {
    fn sentence(&self) -> String {
        let key = quoted(&self.key);
        let until = match self.fits_until {
            Some(until) => format!(
                "with more than {until} partitions it alone is more than a fair share of one, and more do not help"
            ),
            None => {
                "it alone is more than a fair share of one partition of two, so more partitions do not help".to_owned()
            }
        };
        format!(
            "hottest key: {key} with {}: {until}\n",
            percent_exact(self.share_permille.into())
        )
    }
}

impl Then {
    fn of(import: &Import, numbers: For, to: u32) -> Self {
        let (keys, from) = (&import.keys, numbers.now);
        let moved = moved(keys, from, to);
        let places = keys
            .top(keys.len())
            .into_iter()
            .map(|at| (at, keys.partition(at, from), keys.partition(at, to)));
        let moves = places.filter(|(_, from, to)| from != to).take(numbers.most);
        Self {
            spread: Spread::of(&shares(keys, to)),
            moved_keys: moved.keys,
            moved_rows: moved.tally.rows,
            moved_weight_permille: moved.weight_permille,
            expected_permille: moved.expected_permille,
            only_into_new: moved.only_into_new(),
            moves: moves
                .map(|(at, from, to)| Move {
                    key: keys.key(at).to_owned(),
                    from,
                    to,
                })
                .collect(),
        }
    }

    fn table(&self) -> String {
        let mut text = format!(
            "\nwith {} partitions\n{}",
            self.spread.partitions.len(),
            self.spread.table()
        );
        let (weight, expected) = (
            percent_exact(self.moved_weight_permille.into()),
            percent_exact(self.expected_permille.into()),
        );
        let _ = writeln!(
            text,
            "{} keys move ({weight} of the weight; {expected} of the keys expected), {}. Their older records stay: order \
             across the change is lost for them.",
            self.moved_keys,
            if self.only_into_new {
                "all into new partitions"
            } else {
                "also among the old partitions"
            }
        );
        for Move { key, from, to } in &self.moves {
            let _ = writeln!(text, "  {}: {from} → {to}", quoted(key));
        }
        text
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

    fn table(&self) -> String {
        let (before, after) = (
            ratio_rounded(self.skew_permille_before),
            ratio_rounded(self.skew_permille),
        );
        let mut text = format!(
            "\nwith {} keys salted, {} shards each: max ÷ mean {after} instead of {before}, Gini {}; the heaviest shard or \
             key has {}\n",
            self.salted_keys,
            self.shards,
            ratio_rounded(self.gini_permille),
            percent_exact(self.heaviest_permille.into())
        );
        let rows = (0..)
            .zip(&self.share_permille)
            .map(|(partition, share): (u32, _)| vec![partition.to_string(), percent_exact((*share).into())]);
        text.push_str(&table::render(&["partition", "share"], &rows.collect::<Vec<_>>()));
        text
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

/// The number of characters shown of a long key, from its start and from its end. Keys mostly differ at their end.
const SHOWN: [usize; 2] = [16, 44];

/// Puts a key in quotes, on one line and shortened.
fn quoted(key: &str) -> String {
    let [start, end] = SHOWN;
    let count = key.chars().count();
    let shown = if count <= start + end {
        key.to_owned()
    } else {
        let start = key.chars().take(start).chain(['…']);
        start.chain(key.chars().skip(count - end)).collect()
    };
    serde_json::to_string(&shown).unwrap_or_default()
}

/// Writes a number with all of its digits.
fn number<S: Serializer>(digits: &Option<String>, serializer: S) -> Result<S::Ok, S::Error> {
    let raw = digits.clone().map(RawValue::from_string).transpose();
    raw.map_err(S::Error::custom)?.serialize(serializer)
}

/// Writes a weight without trailing zeros.
fn decimal(weight: Weight) -> String {
    let text = format!("{}.{:06}", weight / ONE, weight % ONE);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}
