//! Rows that are lines, or that end with another fixed text.

use super::MAX_ROW_BYTES;
use super::bad::BadKind;
use super::collect::Collector;
use super::notice::is_notice;
use crate::check::is_binary;
use crate::pattern::find;
use memchr::{memchr, memchr_iter};

/// Cuts bytes into rows. A line ends with LF or CR LF. An empty line is not a row.
#[derive(Debug)]
pub(super) struct Lines {
    /// The text that ends a row.
    end: Box<[u8]>,
    /// The line number at the start of the buffer, from 1.
    line: u64,
    /// The number of bytes in the buffer that have already been searched without finding a row terminator.
    searched: usize,
    /// Whether the next row is the header. Empty rows do not count.
    header: bool,
    /// Whether the reader is skipping the rest of an over-long row.
    skipping: bool,
}

impl Lines {
    pub(super) fn new(end: &str, header: bool, first_line: u64) -> Self {
        Self {
            end: end.as_bytes().into(),
            line: first_line,
            searched: 0,
            header,
            skipping: false,
        }
    }

    /// Reads all complete rows, and returns the number of bytes read.
    pub(super) fn read(&mut self, buffer: &[u8], at_end: bool, collector: &mut Collector) -> usize {
        let mut start = 0;
        loop {
            // The last call has already searched the first `searched` bytes, and found no row end.
            let rest = buffer.get(start + self.searched..).unwrap_or_default();
            let (row_end, next_start) = match find(rest, &self.end) {
                Some(found) => (
                    start + self.searched + found,
                    start + self.searched + found + self.end.len(),
                ),
                None if at_end && start < buffer.len() => (start + self.last_row(&buffer[start..]), buffer.len()),
                None => break,
            };
            self.one(&buffer[start..row_end], collector);
            self.line += self.lines_of(&buffer[start..next_start]);
            self.searched = 0;
            start = next_start;
        }
        // The buffer may end in the middle of a row end, so its last bytes are searched again.
        self.searched = (buffer.len() - start).saturating_sub(self.end.len() - 1);
        // An over-long row is reported and consumed before its end arrives, so that the buffer stays bounded.
        if self.searched > MAX_ROW_BYTES {
            let done = start + self.searched;
            self.too_long(&buffer[start..done], collector);
            self.line += self.lines_of(&buffer[start..done]);
            self.searched = 0;
            return done;
        }
        start
    }

    /// Returns the length of the last row, without an incomplete row end.
    fn last_row(&self, row: &[u8]) -> usize {
        let parts = (1..self.end.len()).rev().map(|length| &self.end[..length]);
        let part = parts.into_iter().find(|part| row.ends_with(part));
        row.len() - part.map_or(0, <[u8]>::len)
    }

    /// Counts the line ends in a row and its end.
    fn lines_of(&self, bytes: &[u8]) -> u64 {
        if *self.end == *b"\n" {
            u64::from(bytes.ends_with(b"\n"))
        } else {
            memchr_iter(b'\n', bytes).count() as u64
        }
    }

    /// Passes one complete row to the collector.
    fn one(&mut self, row: &[u8], collector: &mut Collector) {
        let is_too_long = row.len() > MAX_ROW_BYTES;
        if std::mem::take(&mut self.skipping) {
            // The start of this row has already been reported as a bad row.
            return;
        }
        if is_too_long {
            self.too_long(row, collector);
            // The row is complete, so there is no rest to skip.
            self.skipping = false;
            return;
        }
        let (row, line) = without_notices(row, self.line, collector);
        if trim_line_end(row).is_empty() {
            collector.blank_line();
        } else if is_notice(row) {
            collector.notice();
        } else if !std::mem::take(&mut self.header) {
            // The row is data. Only the first one can be the header, so `take` has cleared the flag.
            collector.line(line, row);
        }
    }

    /// Reports an over-long row once, however many chunks it spans.
    fn too_long(&mut self, start: &[u8], collector: &mut Collector) {
        if !std::mem::replace(&mut self.skipping, true) {
            self.header = false;
            collector.bad(self.line, BadKind::RowTooLong, start);
        }
    }
}

/// Removes the spaces and carriage returns at the end of a line of text. In binary data they are bytes like any other.
pub(crate) fn trim_line_end(line: &[u8]) -> &[u8] {
    let length = line
        .iter()
        .rposition(|byte| !b" \r".contains(byte))
        .map_or(0, |last| last + 1);
    let trimmed = &line[..length];
    if length < line.len() && is_binary(trimmed) {
        line
    } else {
        trimmed
    }
}

/// Removes the empty lines and the tool messages in front of a row. Returns the row and its first line number. Only a
/// row that can have several lines has such lines.
fn without_notices<'a>(row: &'a [u8], mut line: u64, collector: &mut Collector) -> (&'a [u8], u64) {
    let mut row = row.strip_suffix(b"\r").unwrap_or(row);
    while let Some(end) = memchr(b'\n', row) {
        let first = row[..end].trim_ascii_end();
        if is_notice(first) {
            collector.notice();
        } else if !first.is_empty() {
            break;
        }
        row = &row[end + 1..];
        line += 1;
    }
    (row, line)
}
