//! The report on the keys of a file, as text.

use super::{Hottest, Move, RepartitionReport, Report, Salt, Spread};
use crate::table;
use partitura_format::{percent_exact, ratio_rounded};
use std::fmt::Write as _;

impl Report {
    /// Formats the whole report.
    pub(in crate::keys) fn table(&self) -> String {
        let mut text = self.about_input();
        let has_partitions = !self.in_file.is_empty();
        // `now` is the load by the partitions in the file, and `computed` is the load by the chosen partitioner.
        if has_partitions {
            let _ = write!(text, "\nThe load in the file\n{}", self.now.table());
        }
        if self.keys == 0 {
            return text;
        }
        let _ = writeln!(text, "\n{} --partitioner chooses another.", self.about_partitioner);
        let _ = writeln!(text, "\n{}", self.top_keys());
        // Print the computed load, unless it would repeat the table of the load in the file.
        if !has_partitions || self.computed != self.now {
            text.push_str(&self.computed.table());
        }
        if let Some(hot) = &self.hottest {
            text.push_str(&hot.sentence());
        }
        if let Some(repartitioned) = &self.then {
            text.push_str(&repartitioned.table());
        }
        if let Some(salt) = &self.salted {
            text.push_str(&salt.table());
        }
        text.push_str("\nAgainst the Java client, with the same number of partitions:\n");
        for client in &self.clients {
            let keys = client.keys_elsewhere;
            let weight = percent_exact(client.weight_elsewhere_permille.into());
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
        let columns = if self.in_file.is_empty() {
            head.len() - 1
        } else {
            head.len()
        };
        let rows = self.top.iter().map(|key| {
            let in_file: Vec<String> = key.partitions_in_file.iter().map(u32::to_string).collect();
            let row = [
                quoted(&key.key),
                key.rows.to_string(),
                key.weight.clone().unwrap_or_default(),
                percent_exact(key.share_permille.into()),
                key.partition.to_string(),
                in_file.join(", ") + if key.in_more_partitions { " and more" } else { "" },
            ];
            row[..columns].to_vec()
        });
        table::render(&head[..columns], &rows.collect::<Vec<_>>())
    }

    /// Describes the rows that were read, and the bad rows.
    fn about_input(&self) -> String {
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
        if let Some(other_lines) = &self.other_lines {
            let _ = writeln!(text, "{other_lines}");
        }
        if let Some(warning) = &self.sample_warning {
            let _ = writeln!(text, "\nwarning: {warning}\n");
        }
        // Remarks on the file: its partitions, a key with large records, its partitioner, and schema ids in its keys.
        for sentence in self
            .in_file
            .iter()
            .chain(&self.large_key)
            .chain(&self.placed)
            .chain(&self.schema)
        {
            let _ = writeln!(text, "{sentence}");
        }
        text
    }
}

impl Spread {
    /// Formats the load of each partition, and the skew. The last column is shown only if the bytes are skewed.
    fn table(&self) -> String {
        let head = ["partition", "keys", "rows", "weight", "share", "share of bytes"];
        let columns = if self.has_byte_skew { head.len() } else { head.len() - 1 };
        let all_bytes: u64 = self.partitions.iter().map(|load| load.value_bytes).sum();
        let rows = self.partitions.iter().map(|load| {
            let row = [
                load.partition.to_string(),
                load.keys.to_string(),
                load.rows.to_string(),
                load.weight.clone().unwrap_or_default(),
                percent_exact(load.share_permille.into()),
                percent_exact(load.value_bytes.saturating_mul(1000) / all_bytes.max(1)),
            ];
            row[..columns].to_vec()
        });
        let table = table::render(&head[..columns], &rows.collect::<Vec<_>>());
        let skew = ratio_rounded(self.skew_permille);
        let gini = ratio_rounded(self.gini_permille);
        format!("{table}skew: max ÷ mean {skew}, Gini {gini}\n")
    }
}

impl Hottest {
    /// Names the hottest key, and says from which count on more partitions do not help.
    fn sentence(&self) -> String {
        let key = quoted(&self.key);
        // `fits_until` is the highest partition count at which the key is at most one partition's fair share of the
        // load.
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

impl RepartitionReport {
    /// Formats the load with the new partition count, and the keys that move to another partition.
    fn table(&self) -> String {
        let mut text = format!(
            "\nwith {} partitions\n{}",
            self.spread.partitions.len(),
            self.spread.table()
        );
        let weight = percent_exact(self.moved_weight_permille.into());
        let expected = percent_exact(self.expected_permille.into());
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
    /// Formats the skew before and after salting, and the share of each partition after it.
    fn table(&self) -> String {
        let before = ratio_rounded(self.skew_permille_before);
        let after = ratio_rounded(self.skew_permille);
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

/// The number of leading and trailing characters that are shown of a long key. Keys mostly differ at their end.
const SHOWN: [usize; 2] = [16, 44];

/// Puts a key in quotes, on one line and shortened.
pub(in crate::keys) fn quoted(key: &str) -> String {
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
