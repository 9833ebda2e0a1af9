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
mod value_end;

pub use bad::{BadKind, BadRow, BadRows, MAX_SHOWN};
pub(crate) use collect::key_of;
pub use collect::{MAX_ARENA_BYTES, MAX_DISTINCT_KEYS};
pub(crate) use delimited::{sample_rows, separator_line};
pub(crate) use json::fields as json_fields;
pub(crate) use notice::is_notice;
pub(crate) use number::parse_weight;
pub(crate) use pattern_rows::PatternRows;
pub use sample::{SampleRecord, SourceLine};
pub(crate) use timestamp::parse_timestamp;
pub(crate) use value_end::value_end;

use crate::charset::Decoder;
use crate::key_partitions::KeyPartitions;
use crate::keys::{Keys, Tally};
use crate::layout::{Format, Layout};
use collect::Collector;
use delimited::Delimited;
use json_values::JsonValues;
use lines::Lines;
use partitura_format::counted;
use total::HeaviestRow;

/// The largest size of a row, in bytes. That is enough for a record of Kafka's default maximum (1 MB) in hexadecimal or
/// with escapes. A quote that is still open after this size is not the start of a quoted field.
pub const MAX_ROW_BYTES: usize = 4 << 20;

/// UTF-8's byte order mark, which some programs put at the start of a file.
pub(crate) const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";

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
}

impl Import {
    /// The number of rows that are not bad.
    #[must_use]
    pub fn good_rows(&self) -> u64 {
        self.keys.total().rows + self.without_key.rows
    }

    /// Accounts for the lines that are not rows, in a sentence; `None` if there are none.
    #[must_use]
    pub fn other_lines(&self) -> Option<String> {
        let kinds = [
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
        (!phrases.is_empty()).then(|| format!("Not counted as rows: {}.", phrases.join(", ")))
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
    /// Whether the import has looked for a byte order mark.
    begun: bool,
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
        let reader = match &layout.format {
            Format::Delimited(separator) => Reader::Delimited(Box::new(Delimited::new(*separator, has_header))),
            Format::List => Reader::Lines(Lines::new("\n", has_header)),
            // JSON never has a header.
            Format::JsonLines => Reader::Lines(Lines::new("\n", false)),
            Format::Json(depth) => Reader::JsonValues(JsonValues::new(*depth)),
            Format::Pattern(pattern) => Reader::Lines(Lines::new(pattern.end(), has_header)),
        };
        Self {
            decoder: Decoder::new(layout.charset),
            buffer: Vec::new(),
            begun: false,
            bytes: 0,
            reader,
            collector: Collector::new(layout),
        }
    }

    /// Reads the next bytes of the file.
    pub fn push(&mut self, chunk: &[u8]) -> Progress {
        self.bytes += chunk.len() as u64;
        self.decoder.push(chunk, &mut self.buffer);
        self.read(false);
        self.progress()
    }

    /// Reads the rest at the end of the file, and returns the result.
    #[must_use]
    pub fn finish(mut self) -> Import {
        self.decoder.finish(&mut self.buffer);
        self.read(true);
        self.collector.finish(self.bytes)
    }

    /// The progress so far.
    #[must_use]
    pub fn progress(&self) -> Progress {
        self.collector.progress(self.bytes)
    }

    /// Reads the complete rows in the buffer, and keeps the rest for the next chunk. `at_end` says that none follows.
    fn read(&mut self, at_end: bool) {
        if !self.begun {
            // The first chunk may end inside a byte order mark.
            if self.buffer.len() < BYTE_ORDER_MARK.len() && BYTE_ORDER_MARK.starts_with(&self.buffer) && !at_end {
                return;
            }
            self.begun = true;
            if self.buffer.starts_with(BYTE_ORDER_MARK) {
                self.buffer.drain(..BYTE_ORDER_MARK.len());
            }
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
