//! Rows that a tool wrote with a fixed pattern. A value may contain line ends, so a line is not always a record.

use super::notice::is_notice;
use crate::pattern::{Cells, FieldKind, Pattern};

/// Separates records from lines that continue a value, and from messages of the tool.
#[derive(Debug)]
pub(crate) struct PatternRows {
    pattern: Pattern,
    /// The index of the key field, if `uniq -c` counted the lines. `uniq -c` also counts a tool's messages, which then
    /// appear in that field.
    counted_key: Option<usize>,
    /// The index of the value field, if it is JSON and the last field.
    json_at_end: Option<usize>,
    /// The index of the field with the size of the value.
    value_length: Option<usize>,
    /// Whether there was a record, and its value is not complete JSON.
    value_may_continue: bool,
    /// Whether the last value is a JSON value that continues on the next line.
    unfinished_json: bool,
}

/// The reason why a line is not a record.
pub(super) enum NoRecord {
    /// The line belongs to a JSON value that is still open.
    MoreJson,
    /// The line does not fit the pattern, but may continue the previous value.
    More,
    /// The line is a message of the tool.
    Notice,
    /// The line does not fit the pattern.
    Unknown,
}

impl PatternRows {
    pub(crate) fn new(pattern: Pattern) -> Self {
        let index_of = |wanted: FieldKind| pattern.fields().position(|kind| kind == wanted);
        Self {
            counted_key: index_of(FieldKind::Count).and_then(|_| index_of(FieldKind::Key)),
            json_at_end: index_of(FieldKind::JsonValue).filter(|value| value + 1 == pattern.fields().len()),
            value_length: index_of(FieldKind::ValueLength),
            pattern,
            value_may_continue: false,
            unfinished_json: false,
        }
    }

    /// Returns the fields of a line, if the line is a record.
    pub(crate) fn record<'a>(&mut self, line: &'a [u8]) -> Option<Cells<'a>> {
        self.line(line).ok()
    }

    /// Returns the size of the value, if the record states it.
    pub(super) fn value_length(&self, cells: &Cells<'_>) -> Option<u32> {
        std::str::from_utf8(cells[self.value_length?]).ok()?.parse().ok()
    }

    /// Splits the next line into its fields, or says why it is not a record. The lines must come in order.
    pub(super) fn line<'a>(&mut self, line: &'a [u8]) -> Result<Cells<'a>, NoRecord> {
        // The inner lines of a pretty-printed JSON value are indented, and a bracket alone on its line ends it.
        if self.unfinished_json && matches!(line.first(), Some(b' ' | b'\t' | b'}' | b']')) {
            self.unfinished_json = !matches!(line, b"}" | b"]");
            return Err(NoRecord::MoreJson);
        }
        let Some(cells) = self.pattern.cut(line) else {
            let continues = self.value_may_continue && self.pattern.ends_with_value() && !self.pattern.begins(line);
            return Err(if continues { NoRecord::More } else { NoRecord::Unknown });
        };
        // If the pattern spans several lines, a match can contain the start of the next record.
        if self.pattern.swallows_record(line) {
            return Err(NoRecord::Unknown);
        }
        // `uniq -c` also counts the messages of a tool, which then look like keys.
        if self.counted_key.is_some_and(|key| is_notice(cells[key])) {
            return Err(NoRecord::Notice);
        }
        // Note whether the next line can belong to this value. Only complete JSON rules that out. `json_at_end` is the
        // index of the last field, if that is a JSON value.
        self.unfinished_json = self.json_at_end.is_some_and(|value| is_begun(cells[value]));
        let is_json = self.json_at_end.is_some_and(|value| cells[value].starts_with(b"{"));
        self.value_may_continue = self.unfinished_json || !is_json;
        Ok(cells)
    }
}

/// Returns whether a JSON object or list begins here but does not end here.
fn is_begun(value: &[u8]) -> bool {
    let value = value.trim_ascii_end();
    matches!(value.first(), Some(b'{' | b'[')) && !(value.len() > 1 && matches!(value.last(), Some(b'}' | b']')))
}
