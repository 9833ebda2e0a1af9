//! Counts rows by key.

use super::bad::BadKind;
use super::lines::trim_line_end;
use super::pattern_rows::{NoRecord, PatternRows};
use super::row::{RawKey, RowFields};
use super::total::HeaviestRow;
use super::{Import, Progress, SampleRecord, SourceLine, TimeSpan, json};
use crate::key_encoding::decode_key;
use crate::keys::{KeyIndex, Keys, hash_of};
use crate::layout::{Field, Format, KeyForm, Layout};
use hashbrown::HashTable;
use hashbrown::hash_table::Entry;
use partitura_engine::base::KeyEncoding;
use partitura_format::Charset;
use std::borrow::Cow;

/// The largest number of distinct keys. Rows with further keys are bad rows.
pub const MAX_DISTINCT_KEYS: usize = 1_000_000;

/// The largest size of all distinct keys together, in bytes.
pub const MAX_ARENA_BYTES: usize = 64 << 20;

/// The largest number of topics that are offered to choose from.
const MAX_TOPICS: usize = 100;

/// Reads the fields of rows as the layout says, and counts the rows.
#[derive(Debug)]
pub(super) struct Collector {
    layout: Layout,
    pattern: Option<PatternRows>,
    /// Maps the hash of a key to its index. The table is never iterated, so its order has no effect.
    table: HashTable<KeyIndex>,
    /// The key of the latest record, whose value the next line may continue.
    latest_key: Option<KeyIndex>,
    latest_partition: Option<u32>,
    import: Import,
}

impl Collector {
    pub(super) fn new(layout: Layout) -> Self {
        Self {
            pattern: match &layout.format {
                Format::Pattern(pattern) => Some(PatternRows::new(pattern.clone())),
                _ => None,
            },
            import: Import {
                keys: Keys::with_encoding(layout.key_form.encoding),
                skipped_lines: layout.dialect.skipped_lines as u64,
                ..Import::default()
            },
            layout,
            table: HashTable::new(),
            latest_key: None,
            latest_partition: None,
        }
    }

    /// Counts a row without columns: a key, a JSON value, or a record that fits a pattern.
    pub(super) fn line(&mut self, line: u64, row: &[u8]) {
        if self.layout.dialect.is_prompt(row) {
            return self.notice();
        }
        let row = self.trimmed(row);
        if let Some(pattern) = &mut self.pattern {
            // `true` accepts a key that is not text, because Kafka's tools write such a key as raw bytes.
            let fields = match pattern.line(row) {
                Ok(cells) => {
                    RowFields::from_columns(&self.layout, true, |column| cells.get(column).copied()).map(|fields| {
                        RowFields {
                            // A size that the record states wins over the length of the value as it is printed.
                            value_bytes: pattern.value_length(&cells).map_or(fields.value_bytes, u64::from),
                            ..fields
                        }
                    })
                }
                // A line that is no record may continue the previous record's value, or be a message of the tool.
                Err(NoRecord::MoreJson) => return self.continue_value(row),
                Err(NoRecord::More) => {
                    // Outside JSON this is only a guess, so the first such line is kept for the checks of the import.
                    self.import
                        .first_continuation
                        .get_or_insert_with(|| SourceLine::new(line, row));
                    return self.continue_value(row);
                }
                Err(NoRecord::Notice) => return self.notice(),
                Err(NoRecord::Unknown) => Err(BadKind::MissingField),
            };
            return self.row(line, row, fields);
        }

        if self.layout.format.is_json() {
            // A value may have invalid bytes while the key beside it is valid text.
            let text = std::str::from_utf8(row).map_or_else(|_| String::from_utf8_lossy(row), Cow::Borrowed);
            let is_lossy = matches!(text, Cow::Owned(_));
            let fields = json::pick(&text, &self.layout).and_then(|fields| match &fields.key {
                Some(RawKey::Text(key)) if is_lossy && key.contains(char::REPLACEMENT_CHARACTER) => {
                    Err(BadKind::NotUtf8)
                }
                _ => Ok(fields),
            });
            return self.row(line, row, fields);
        }

        let fields = match std::str::from_utf8(row) {
            Err(_) => Err(BadKind::NotUtf8),
            Ok(text) => Ok(RowFields {
                key: Some(RawKey::Text(Cow::Borrowed(text))),
                ..RowFields::default()
            }),
        };
        self.row(line, row, fields);
    }

    /// Removes the spaces at the end of a row, unless its pattern needs them in front of an empty value.
    fn trimmed<'a>(&mut self, row: &'a [u8]) -> &'a [u8] {
        let trimmed = trim_line_end(row);
        if trimmed.len() == row.len() {
            return row;
        }
        if let Format::Pattern(pattern) = &self.layout.format
            && pattern.cut(trimmed).is_none()
        {
            return row;
        }
        self.import.trimmed_rows += u64::from(row[trimmed.len()..].contains(&b' '));
        trimmed
    }

    /// Counts a row with columns. `row` has the bytes of the whole row, as in the file. `width` is the number of
    /// columns in the first row.
    pub(super) fn columns(&mut self, line: u64, row: &[u8], columns: &Columns<'_>, width: usize) {
        if self.layout.dialect.is_prompt(row) {
            return self.notice();
        }
        // An empty weight at the end of the first row does not make the table narrower.
        let width = match self.layout.weight {
            Some(Field::Column(weight)) => width.max(weight + 1),
            _ => width,
        };
        // A count such as 48,200 would be read as 48. Without a header, the first row may be the one that is too wide.
        let is_misaligned = columns.width() > width || (columns.ends.len() < width && !self.layout.has_header);
        if is_misaligned && self.layout.weight.is_some() {
            return self.bad(line, BadKind::ColumnCount, row);
        }
        // Spaces at the end of the line are outside any quotes, and are the end of the last column.
        let text = row.strip_suffix(b"\n").or(row.strip_suffix(b"\r")).unwrap_or(row);
        let spaces = text.len() - self.trimmed(text).len();
        let length = columns.bytes.len().saturating_sub(spaces);
        let columns = Columns {
            bytes: &columns.bytes[..length],
            ends: columns.ends,
        };
        let column = |number| {
            let cell = columns.column(number)?;
            if self.layout.dialect.skips_initial_space {
                Some(cell.trim_ascii_start())
            } else {
                Some(cell)
            }
        };
        let fields = RowFields::from_columns(&self.layout, false, column);
        self.row(line, row, fields);
    }

    /// Counts a row that cannot be split into fields.
    pub(super) fn bad(&mut self, line: u64, kind: BadKind, row: &[u8]) {
        self.row(line, row, Err(kind));
    }

    pub(super) fn blank_line(&mut self) {
        self.import.blank_lines += 1;
    }

    /// Counts a message that a tool wrote among the records.
    pub(super) fn notice(&mut self) {
        self.import.notices += 1;
    }

    /// Counts a row as good or bad, unless it is in another topic or is a total.
    fn row(&mut self, line: u64, row: &[u8], fields: Result<RowFields<'_>, BadKind>) {
        if let Ok(RowFields { topic: Some(topic), .. }) = &fields {
            let topic = topic.trim();
            self.add_topic(line, row, topic);
            if !self.layout.includes_topic(topic) {
                self.import.in_other_topics += 1;
                // Lines that continue this value must not count for an earlier record.
                self.latest_key = None;
                self.latest_partition = None;
                return;
            }
        }
        if fields.as_ref().is_ok_and(|fields| self.is_total(fields)) {
            self.import.totals += 1;
            return;
        }
        self.import.rows += 1;
        if let Err(kind) = fields.and_then(|fields| self.count(line, row, &fields)) {
            self.import.bad.add(line, kind, row);
        }
    }

    fn add_topic(&mut self, line: u64, row: &[u8], topic: &str) {
        let topics = &mut self.import.topics;
        if topics.len() < MAX_TOPICS && !topics.iter().any(|known| known == topic) {
            topics.push(topic.to_owned());
            if topics.len() <= 2 {
                self.import.topic_line = Some(SourceLine::new(line, row));
            }
        }
    }

    /// Returns whether a row is labelled as a total, and has the sum of the rows above it.
    fn is_total(&self, fields: &RowFields<'_>) -> bool {
        fields.has_total_label() && fields.weight(self.layout.decimal_mark) == Ok(self.import.weight())
    }

    /// Counts a row, or returns an error and counts nothing.
    fn count(&mut self, line: u64, row: &[u8], fields: &RowFields<'_>) -> Result<(), BadKind> {
        let weight = fields.weight(self.layout.decimal_mark)?;
        let at_us = fields.at_us()?;
        let known_keys = self.import.keys.len();
        let key = match &fields.key {
            Some(RawKey::Text(text)) => key_of(text, &self.layout.key_form)
                .map(|text| self.intern(&text))
                .transpose()?,
            Some(RawKey::Bytes(bytes)) => Some(self.intern_bytes(bytes)?),
            None => None,
        };

        match key {
            Some(index) => self.import.keys.count(index, weight),
            None => self.import.without_key.add(weight),
        }
        // The value, and any further lines of it, count for this key and partition.
        self.latest_key = key;
        self.latest_partition = fields.partition();
        if let Some(partition) = self.latest_partition {
            self.import.key_partitions.count_row(key, partition, weight);
        }
        // A row with a weight stands for many records, so its value does not tell their size.
        if fields.value_bytes > 0 && fields.weight.is_none() {
            self.count_value(fields.value_bytes);
        }

        let is_new_key = self.import.keys.len() > known_keys;
        // The sample has the first records, and the first record of each of the first keys.
        if self.import.samples(is_new_key) {
            self.import.sample.push(SampleRecord {
                line: SourceLine::new(line, row),
                key,
                partition: self.latest_partition,
                weight: fields.weight.is_some().then_some(weight),
            });
        }
        // The heaviest row is kept because it may be a total that was counted by mistake.
        let heaviest = &mut self.import.heaviest_row;
        if fields.weight.is_some() && heaviest.as_ref().is_none_or(|heaviest| weight > heaviest.weight) {
            *heaviest = Some(HeaviestRow {
                line: SourceLine::new(line, row),
                position: self.import.rows,
                weight,
                has_total_label: fields.has_total_label(),
            });
        }

        if let Some(at_us) = at_us {
            let times = self.import.times.get_or_insert(TimeSpan {
                first_us: at_us,
                last_us: at_us,
                rows: 0,
            });
            times.first_us = times.first_us.min(at_us);
            times.last_us = times.last_us.max(at_us);
            times.rows += 1;
        }
        Ok(())
    }

    fn continue_value(&mut self, row: &[u8]) {
        self.import.more_lines += 1;
        self.count_value(row.len() as u64 + 1);
    }

    /// Adds to the size of the latest record's value.
    fn count_value(&mut self, bytes: u64) {
        if let Some(key) = self.latest_key {
            self.import.keys.add_value_bytes(key, bytes);
        }
        if let Some(partition) = self.latest_partition {
            self.import.key_partitions.add_value_bytes(partition, bytes);
        }
    }

    /// Returns the index of a key, adding the key if it is new. Fails if the text is invalid in the key encoding, or a
    /// limit on keys is reached.
    fn intern(&mut self, text: &str) -> Result<KeyIndex, BadKind> {
        let encoding = self.layout.key_form.encoding;
        let key = decode_key(encoding, text).map_err(|_| BadKind::from(encoding))?;
        self.intern_with(&key, text.len(), |keys, hash| keys.insert(text, hash))
    }

    /// Returns the index of a binary key, adding the key if it is new. Fails if the layout expects encoded keys, or a
    /// limit on keys is reached.
    fn intern_bytes(&mut self, key: &[u8]) -> Result<KeyIndex, BadKind> {
        if self.layout.key_form.encoding != KeyEncoding::Text {
            return Err(BadKind::NotUtf8);
        }
        // Each byte takes at most four characters as an escape.
        self.intern_with(key, 4 * key.len(), |keys, hash| keys.insert_bytes(key, hash))
    }

    /// Returns the index of `key`. If it is new, `insert` adds it, which takes at most `text_bytes` of the arena.
    fn intern_with(
        &mut self,
        key: &[u8],
        text_bytes: usize,
        insert: impl FnOnce(&mut Keys, u32) -> KeyIndex,
    ) -> Result<KeyIndex, BadKind> {
        let keys = &self.import.keys;
        let hash = hash_of(key);
        let same = |index: &KeyIndex| keys.hash(*index) == hash && keys.is(*index, key);
        // The table stores only indices. It needs a 64-bit hash, so Kafka's hash is spread over those bits.
        match self.table.entry(spread(hash), same, |index| spread(keys.hash(*index))) {
            Entry::Occupied(entry) => Ok(*entry.get()),
            Entry::Vacant(entry) => {
                if keys.len() >= MAX_DISTINCT_KEYS || keys.text_bytes() + text_bytes > MAX_ARENA_BYTES {
                    return Err(BadKind::TooManyKeys);
                }
                entry.insert(keys.len() as KeyIndex);
                Ok(insert(&mut self.import.keys, hash))
            }
        }
    }

    pub(super) fn progress(&self, bytes: u64) -> Progress {
        Progress {
            bytes,
            rows: self.import.rows,
            bad: self.import.bad.total(),
            keys: self.import.keys.len(),
        }
    }

    pub(super) fn finish(self, bytes: u64, charset: Charset) -> Import {
        Import {
            bytes,
            charset,
            ..self.import
        }
    }
}

/// Spreads Kafka's 31-bit hash over 64 bits. The table uses the highest and the lowest bits.
fn spread(hash: u32) -> u64 {
    u64::from(hash).wrapping_mul(0x9e37_79b9_7f4a_7c15)
}

/// Returns the text of a key; `None` if `written` stands for a missing key.
pub(crate) fn key_of<'a>(written: &'a str, form: &KeyForm) -> Option<Cow<'a, str>> {
    if form.none.as_deref() == Some(written) {
        return None;
    }
    // An encoded key has no quotes of its own.
    let has_own_quotes = !form.without_quotes && form.encoding == KeyEncoding::Text;
    Some(if has_own_quotes {
        Cow::Borrowed(written)
    } else {
        without_quotes(written)
    })
}

/// Removes the quotes around a text, if there are any, and resolves the escapes between them.
fn without_quotes(written: &str) -> Cow<'_, str> {
    let inside = written.strip_prefix('"').and_then(|written| written.strip_suffix('"'));
    match inside {
        Some(inside) if inside.contains('\\') => {
            serde_json::from_str(written).map_or(Cow::Borrowed(inside), Cow::Owned)
        }
        _ => Cow::Borrowed(inside.unwrap_or(written)),
    }
}

/// The columns of a row: their bytes one after the other, and the end of each column.
pub(super) struct Columns<'a> {
    pub(super) bytes: &'a [u8],
    pub(super) ends: &'a [usize],
}

impl<'a> Columns<'a> {
    fn column(&self, number: usize) -> Option<&'a [u8]> {
        let end = *self.ends.get(number)?;
        let start = number.checked_sub(1).map_or(0, |before| self.ends[before]);
        self.bytes.get(start..end.min(self.bytes.len()))
    }

    /// The number of columns, without the empty ones at the end.
    pub(super) fn width(&self) -> usize {
        let length = self.bytes.trim_ascii_end().len();
        self.ends
            .iter()
            .position(|end| *end >= length)
            .map_or(0, |last| last + 1)
    }
}
