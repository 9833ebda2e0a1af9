//! Rows that are JSON values one after another, each on one or more lines.

use super::MAX_ROW_BYTES;
use super::bad::BadKind;
use super::collect::Collector;
use super::notice::is_notice;
use super::value_end::ValueEnd;
use memchr::{memchr, memchr_iter};

/// The maximum number of times that the reader backtracks into an unterminated value. After that it skips the bytes
/// that it has scanned, so that the time stays linear in the size of the file.
const MAX_BACKTRACKS: u32 = 16;

/// Finds the JSON values that are rows.
///
/// A value without an end would swallow the rest of the file. So a value that is still open at the end of the file, or
/// after [`MAX_ROW_BYTES`], is a bad row. The reader continues at the next line that begins like that value.
#[derive(Debug)]
pub(super) struct JsonValues {
    /// The number of brackets around a row.
    depth: usize,
    /// The stack of open brackets around the current position.
    around: Vec<u8>,
    /// The line number at the start of the buffer, from 1, and the distance of the buffer's first byte from the start
    /// of its line.
    line: u64,
    indent: usize,
    state: State,
    backtracks: u32,
}

#[derive(Debug)]
enum State {
    /// Between values.
    Between,
    /// In a value that is a row. The number counts the bytes of the value that have been searched.
    Row(ValueEnd, usize),
    /// In a value that is not a row.
    Aside(ValueEnd),
    /// Resynchronising after an unterminated value, until a line begins with this number of spaces and `{`.
    Lost(usize),
    /// In the rest of an over-long line that is not JSON.
    LongLine,
}

/// The result of one step.
enum Step {
    /// This number of bytes has been read.
    Done(usize),
    /// More bytes are needed.
    More,
}

impl JsonValues {
    pub(super) fn new(depth: u8) -> Self {
        Self {
            depth: depth.into(),
            around: Vec::new(),
            line: 1,
            indent: 0,
            state: State::Between,
            backtracks: 0,
        }
    }

    /// Reads all complete values, and returns the number of bytes read.
    pub(super) fn read(&mut self, buffer: &[u8], at_end: bool, collector: &mut Collector) -> usize {
        let mut start = 0;
        while start < buffer.len() {
            let rest = &buffer[start..];
            let step = match self.state {
                State::Between => self.between(rest, at_end, collector),
                State::Row(end, looked_at) => self.row(rest, end, looked_at, at_end, collector),
                // A value that is not a row is skipped.
                State::Aside(mut end) => {
                    let found = end.find(rest);
                    self.state = if found.is_some() {
                        State::Between
                    } else {
                        State::Aside(end)
                    };
                    Step::Done(found.unwrap_or(rest.len()))
                }
                // After a value without an end, look for the start of the next row.
                State::Lost(indent) => self.lost(rest, indent, at_end),
                State::LongLine => {
                    let end = memchr(b'\n', rest);
                    self.state = if end.is_some() { State::Between } else { State::LongLine };
                    Step::Done(end.unwrap_or(rest.len()))
                }
            };
            match step {
                Step::Done(bytes) => {
                    self.advance_position(&rest[..bytes]);
                    start += bytes;
                }
                Step::More => break,
            }
        }
        start
    }

    /// Updates the line number and the distance from the start of the line.
    fn advance_position(&mut self, bytes: &[u8]) {
        let lines = memchr_iter(b'\n', bytes);
        let (count, last) = lines.fold((0, None), |(count, _), at| (count + 1, Some(at)));
        self.line += count;
        self.indent = last.map_or(self.indent + bytes.len(), |last| bytes.len() - last - 1);
    }

    /// Returns whether a value at the current position is a row, and not part of the object around the rows.
    fn is_among_rows(&self) -> bool {
        self.around.len() == self.depth || self.around.is_empty()
    }

    /// Returns whether `bracket`, at the current position, encloses rows. The innermost such bracket opens an array.
    fn is_around_rows(&self, bracket: u8) -> bool {
        let inside = self.around.len() + 1;
        inside < self.depth || (inside == self.depth && bracket == b'[')
    }

    /// Reads one byte between values, the start of a value, or a line that is not JSON.
    fn between(&mut self, rest: &[u8], at_end: bool, collector: &mut Collector) -> Step {
        let space = rest.iter().take_while(|byte| b" \t\r\n,:".contains(byte)).count();
        if space > 0 {
            return Step::Done(space);
        }
        // At the start of a line, skip a message that a tool has printed between the records. It can begin with `[`,
        // too.
        if self.indent == 0 && !matches!(rest[0], b'{' | b'}' | b']' | b'"') {
            match memchr(b'\n', &rest[..rest.len().min(LONGEST_NOTICE)]) {
                Some(end) if is_notice(&rest[..end]) => {
                    collector.notice();
                    return Step::Done(end);
                }
                None if at_end && is_notice(rest) => {
                    collector.notice();
                    return Step::Done(rest.len());
                }
                None if !at_end && rest.len() < LONGEST_NOTICE => return Step::More,
                _ => {}
            }
        }
        // `around` has the open brackets that enclose the rows. A value outside the rows is skipped as `Aside`.
        match rest[0] {
            b'}' | b']' if self.around.pop().is_some() => return Step::Done(1),
            bracket @ (b'{' | b'[') if self.is_around_rows(bracket) => {
                self.around.push(bracket);
                return Step::Done(1);
            }
            b'{' | b'[' | b'"' if self.is_among_rows() => self.state = State::Row(ValueEnd::default(), 0),
            b'{' | b'[' | b'"' => self.state = State::Aside(ValueEnd::default()),
            _ => return self.word(rest, at_end, collector),
        }
        // The new state reads the value from its first byte.
        Step::Done(0)
    }

    /// Reads a number, `true` or `null` up to its delimiter, or text that is not JSON up to the end of its line. It
    /// counts as a row only where the rows are, and is skipped elsewhere.
    fn word(&mut self, rest: &[u8], at_end: bool, collector: &mut Collector) -> Step {
        let is_scalar = matches!(rest[0], b'0'..=b'9' | b'-' | b't' | b'f' | b'n');
        let ends = |byte: &u8| {
            if is_scalar {
                b" \t\r\n,:]}".contains(byte)
            } else {
                *byte == b'\n'
            }
        };
        let end = match rest.iter().take(MAX_ROW_BYTES + 1).position(ends) {
            Some(end) => end,
            None if rest.len() > MAX_ROW_BYTES => {
                collector.bad(self.line, BadKind::RowTooLong, rest);
                self.state = State::LongLine;
                return Step::Done(MAX_ROW_BYTES);
            }
            None if at_end => rest.len(),
            None => return Step::More,
        };
        if self.is_among_rows() {
            collector.line(self.line, rest[..end].trim_ascii_end());
        }
        Step::Done(end)
    }

    /// Continues the search for the end of the row at the start of `rest`, of which `looked_at` bytes are searched.
    fn row(
        &mut self,
        rest: &[u8],
        mut end: ValueEnd,
        looked_at: usize,
        at_end: bool,
        collector: &mut Collector,
    ) -> Step {
        let found = end.find(&rest[looked_at..]).map(|found| looked_at + found);
        if let Some(found) = found.filter(|found| *found <= MAX_ROW_BYTES) {
            collector.line(self.line, &rest[..found]);
            self.state = State::Between;
            return Step::Done(found);
        }
        if found.is_none() && rest.len() <= MAX_ROW_BYTES && !at_end {
            self.state = State::Row(end, rest.len());
            return Step::More;
        }

        // The value has no end. Unless that has happened too often, look for the next row inside it.
        let is_too_long = rest.len() > MAX_ROW_BYTES;
        let kind = if is_too_long {
            BadKind::RowTooLong
        } else {
            BadKind::NotJson
        };
        collector.bad(self.line, kind, rest);
        self.state = State::Lost(self.indent);
        self.backtracks += 1;
        // Skipping a single byte reads the rest again. Skipping all of it keeps the time linear in the size of the
        // file.
        Step::Done(if self.backtracks > MAX_BACKTRACKS {
            rest.len().min(MAX_ROW_BYTES)
        } else {
            1
        })
    }

    /// Resynchronises after an unterminated value: searches for a line with `{` at the same indentation.
    fn lost(&mut self, rest: &[u8], indent: usize, at_end: bool) -> Step {
        for line_feed in memchr_iter(b'\n', rest) {
            // The indentation of the next line, and one more byte.
            let Some(line_start) = rest.get(line_feed + 1..line_feed + indent + 2) else {
                // The start of the next line has not arrived yet, so keep its line feed for the next chunk.
                return match line_feed {
                    _ if at_end => Step::Done(rest.len()),
                    0 => Step::More,
                    line_feed => Step::Done(line_feed),
                };
            };
            if line_start.ends_with(b"{") && line_start[..indent].iter().all(|byte| matches!(byte, b' ' | b'\t')) {
                self.state = State::Between;
                return Step::Done(line_feed);
            }
        }
        Step::Done(rest.len())
    }
}

/// The number of bytes of a line that are enough to recognise a tool's message.
const LONGEST_NOTICE: usize = 1024;
