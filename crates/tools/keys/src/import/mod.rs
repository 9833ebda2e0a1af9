//! Reads the keys of a file, in chunks of any size.

mod bad;
mod collect;
mod delimited;
mod json;
mod json_values;
mod lines;
mod notice;
mod number;
mod pattern_rows;
mod row;
mod sample;
mod timestamp;
mod total;

pub use bad::{BadKind, BadRow, BadRows, MAX_SHOWN};
pub(crate) use collect::key_of;
pub use collect::{MAX_ARENA_BYTES, MAX_DISTINCT_KEYS};
pub(crate) use delimited::{sample_rows, separator_line};
pub(crate) use json::fields as json_fields;
pub(crate) use json_values::{parse_value, value_end};
pub(crate) use lines::trim_line_end;
pub(crate) use notice::is_notice;
pub(crate) use number::parse_weight;
pub(crate) use pattern_rows::PatternRows;
pub use sample::{SampleRecord, SourceLine};
pub(crate) use timestamp::parse_timestamp;

use crate::key_partitions::KeyPartitions;
use crate::keys::{Keys, Tally};
use crate::layout::{Format, Layout};
use collect::Collector;
use delimited::Delimited;
use json_values::JsonValues;
use lines::Lines;
use memchr::memchr;
use partitura_format::{Charset, Decoder, counted};
use total::HeaviestRow;

/// The largest size of a row, in bytes. That is enough for a record of Kafka's default maximum (1 MB) in hexadecimal or
/// with escapes. A quote that is still open after this size is not the start of a quoted field.
pub const MAX_ROW_BYTES: usize = 4 << 20;

/// The progress of an import.
#[derive(Clone, Copy, Debug, Default, Eq, PartialEq)]
pub struct Progress {
    /// Bytes read.
    pub bytes: u64,
    /// Rows read, including bad rows.
    pub rows: u64,
    /// Bad rows.
    pub bad: u64,
    /// Distinct keys.
    pub keys: usize,
}

/// The time range of the rows, in µs since 1970.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct TimeSpan {
    /// The earliest timestamp.
    pub first_us: u64,
    /// The latest timestamp.
    pub last_us: u64,
    /// The number of rows with a timestamp.
    pub rows: u64,
}

/// The result of an import.
#[derive(Clone, Debug, Default)]
pub struct Import {
    /// The distinct keys with their rows and weights.
    pub keys: Keys,
    /// The partitions of each key, if the layout has a partition.
    pub key_partitions: KeyPartitions,
    /// Rows without a key. Their key is null in JSON, missing in a JSON object, or the text for a missing key
    /// ([`KeyForm::none`](crate::KeyForm::none)).
    pub without_key: Tally,
    /// All rows: with a key, without a key, and bad. The header is not a row.
    pub rows: u64,
    /// Rows that were not counted, with the reasons.
    pub bad: BadRows,
    /// The number of empty lines. These do not count as rows.
    pub blank_lines: u64,
    /// The number of messages from the tool itself, such as `Processed a total of 40 messages`. These do not count as
    /// rows.
    pub notices: u64,
    /// The number of lines that continue the previous row's value. These do not count as rows.
    pub more_lines: u64,
    /// The number of lines above the data.
    skipped_lines: u64,
    /// The number of rows that ended with spaces.
    trimmed_rows: u64,
    /// The first topics that the records name, in order of appearance.
    pub topics: Vec<String>,
    /// The first record of the second topic, or else of the only one.
    pub(crate) topic_line: Option<SourceLine>,
    /// The number of records that are not in the chosen topic. These do not count as rows.
    in_other_topics: u64,
    /// The number of lines with the sum of the rows above them. These do not count as rows.
    totals: u64,
    /// `None` if the layout has no weight.
    heaviest_row: Option<HeaviestRow>,
    /// The first line that was added to a value only because it does not look like a record.
    pub(crate) first_continuation: Option<SourceLine>,
    /// The first records, and then the first record of each further key, up to a limit.
    pub(crate) sample: Vec<SampleRecord>,
    /// The time range of the rows, if the layout has a timestamp.
    pub times: Option<TimeSpan>,
    /// Bytes read.
    pub bytes: u64,
    /// The encoding of the file.
    pub charset: Charset,
}

impl Import {
    /// The number of rows that are not bad.
    #[must_use]
    pub fn good_rows(&self) -> u64 {
        self.keys.total().rows + self.without_key.rows
    }

    /// Accounts for the lines that are not rows, and for ignored spaces; `None` if there are none.
    #[must_use]
    pub fn other_lines(&self) -> Option<String> {
        let kinds = [
            (self.skipped_lines, "line", " above the data"),
            (
                self.blank_lines,
                "empty line",
                " (in a list of keys from kcat, these are records without a key)",
            ),
            (self.more_lines, "line", " inside values"),
            (self.notices, "message", " from the tool"),
            (self.totals, "line", " with the total"),
            (self.in_other_topics, "record", " of other topics"),
        ];
        let present = kinds.into_iter().filter(|(count, ..)| *count > 0);
        let phrases: Vec<String> = present
            .map(|(count, noun, detail)| counted(count, noun) + detail)
            .collect();
        let mut sentences = Vec::new();
        if !phrases.is_empty() {
            sentences.push(format!("Not counted as rows: {}.", phrases.join(", ")));
        }
        if self.trimmed_rows > 0 {
            let rows = counted(self.trimmed_rows, "row");
            sentences.push(format!("The spaces at the end of {rows} are ignored."));
        }
        (!sentences.is_empty()).then(|| sentences.join(" "))
    }

    /// The number of rows per second, in thousandths: the intervals between the rows, divided by the time from the
    /// first to the last. `None` without timestamps, or if all timestamps are the same.
    #[must_use]
    pub fn rate_permille(&self) -> Option<u64> {
        let TimeSpan {
            first_us,
            last_us,
            rows,
        } = self.times?;
        let steps = u128::from(rows - 1);
        let span_us = u128::from(last_us - first_us);
        let rate = (steps * 1_000_000_000 + span_us / 2).checked_div(span_us)?;
        Some(u64::try_from(rate).unwrap_or(u64::MAX))
    }

    /// The number of rows per second, rounded, at least 1. `None` without timestamps, or if all timestamps are the
    /// same.
    #[must_use]
    pub fn rows_per_s(&self) -> Option<u64> {
        self.rate_permille()
            .map(|rate| (rate.saturating_add(500) / 1000).max(1))
    }
}

/// Reads a file in chunks and counts its keys.
///
/// The size of the chunks does not change the result. A chunk of 64 KB takes a few milliseconds. Memory is limited:
/// there are limits for the distinct keys and their bytes, the current row, and the bad rows shown.
#[derive(Debug)]
pub struct Importer {
    decoder: Decoder,
    /// The bytes that have arrived but are not read yet, in UTF-8.
    buffer: Vec<u8>,
    has_cr_line_ends: bool,
    /// The number of lines above the data that are still to come.
    lines_to_skip: usize,
    bytes: u64,
    reader: Reader,
    collector: Collector,
}

#[derive(Debug)]
enum Reader {
    Lines(Lines),
    Delimited(Box<Delimited>),
    JsonValues(JsonValues),
}

impl Importer {
    /// Creates an import for a file with this layout.
    #[must_use]
    pub fn new(layout: Layout) -> Self {
        let has_header = layout.has_header;
        let lines_to_skip = layout.dialect.skipped_lines;
        let first_line = lines_to_skip as u64 + 1;
        let reader = match &layout.format {
            Format::Delimited(separator) => {
                let mut rows = Delimited::new(*separator, has_header, first_line);
                // A spreadsheet writes an empty row as tabs, too. Only other records without a key show a tool's dump.
                let has_empty_keys = layout.key_form.none.as_deref() == Some("");
                rows.has_empty_records = *separator == b'\t' && !has_header && has_empty_keys;
                Reader::Delimited(Box::new(rows))
            }
            Format::List => Reader::Lines(Lines::new("\n", has_header, first_line)),
            // JSON never has a header.
            Format::JsonLines => Reader::Lines(Lines::new("\n", false, first_line)),
            Format::Json(depth) => Reader::JsonValues(JsonValues::new(*depth, first_line)),
            Format::Pattern(pattern) => Reader::Lines(Lines::new(pattern.end(), has_header, first_line)),
        };
        Self {
            decoder: Decoder::default(),
            buffer: Vec::new(),
            has_cr_line_ends: layout.dialect.has_cr_line_ends,
            lines_to_skip,
            bytes: 0,
            reader,
            collector: Collector::new(layout),
        }
    }

    /// Reads the next bytes of the file.
    pub fn push(&mut self, chunk: &[u8]) -> Progress {
        self.bytes += chunk.len() as u64;
        self.read(chunk, false);
        self.progress()
    }

    /// Reads the rest at the end of the file, and returns the result.
    #[must_use]
    pub fn finish(mut self) -> Import {
        self.read(&[], true);
        self.collector.finish(self.bytes, self.decoder.charset())
    }

    /// The progress so far.
    #[must_use]
    pub fn progress(&self) -> Progress {
        self.collector.progress(self.bytes)
    }

    /// Reads the rows that `chunk` completes, and keeps the rest for the next chunk. `at_end` says that none follows.
    fn read(&mut self, chunk: &[u8], at_end: bool) {
        let kept = self.buffer.len();
        self.decoder.push(chunk, at_end, &mut self.buffer);
        if self.has_cr_line_ends {
            for byte in self.buffer[kept..].iter_mut().filter(|byte| **byte == b'\r') {
                *byte = b'\n';
            }
        }
        while self.lines_to_skip > 0 {
            let Some(end) = memchr(b'\n', &self.buffer) else {
                return self.buffer.clear();
            };
            self.buffer.drain(..=end);
            self.lines_to_skip -= 1;
        }

        let consumed = match &mut self.reader {
            Reader::Lines(lines) => lines.read(&self.buffer, at_end, &mut self.collector),
            Reader::Delimited(delimited) => delimited.read(&self.buffer, at_end, &mut self.collector),
            Reader::JsonValues(values) => values.read(&self.buffer, at_end, &mut self.collector),
        };
        self.buffer.drain(..consumed.min(self.buffer.len()));
    }
}

/// Imports a list of keys, for tests.
#[cfg(test)]
pub(crate) fn list(text: &str) -> Keys {
    let mut importer = Importer::new(Layout::list());
    importer.push(text.as_bytes());
    importer.finish().keys
}
