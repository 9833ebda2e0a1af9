//! Rows that are JSON values one after another, each on one or more lines.

use super::MAX_ROW_BYTES;
use super::bad::BadKind;
use super::collect::Collector;
use super::notice::is_notice;
use memchr::{memchr, memchr_iter};
use serde::de::IgnoredAny;

/// The number of bytes of a line that are enough to recognise a tool's message.
const LONGEST_NOTICE: usize = 1024;

/// Finds the JSON values that are rows. Nothing is read behind a damaged value, because no row has a known start there.
#[derive(Debug)]
pub(super) struct JsonValues {
    /// The number of brackets around a row.
    depth: usize,
    /// The number of open brackets around the current position.
    around: usize,
    /// The line number at the start of the buffer, from 1.
    line: u64,
    is_at_line_start: bool,
    /// The buffer begins with an incomplete value, which is parsed again when it has this size. That is twice the size
    /// of the last try, so that the time stays linear.
    retry_bytes: usize,
    is_stopped: bool,
}

impl JsonValues {
    pub(super) fn new(depth: u8, first_line: u64) -> Self {
        Self {
            depth: depth.into(),
            around: 0,
            line: first_line,
            is_at_line_start: true,
            retry_bytes: 0,
            is_stopped: false,
        }
    }

    /// Reads all complete values, and returns the number of bytes read.
    pub(super) fn read(&mut self, buffer: &[u8], at_end: bool, collector: &mut Collector) -> usize {
        let mut start = 0;
        while start < buffer.len() && !self.is_stopped {
            let rest = &buffer[start..];
            if rest.len() < self.retry_bytes && !at_end {
                return start;
            }
            let Some(length) = self.next(rest, at_end, collector) else {
                self.retry_bytes = (2 * rest.len()).min(MAX_ROW_BYTES + 1);
                return start;
            };
            self.retry_bytes = 0;
            self.line += memchr_iter(b'\n', &rest[..length]).count() as u64;
            self.is_at_line_start = rest[..length].ends_with(b"\n");
            start += length;
        }
        buffer.len()
    }

    /// Reads the punctuation, the value or the other text at the start of `rest`, and returns its length. `None` if
    /// more bytes are needed.
    fn next(&mut self, rest: &[u8], at_end: bool, collector: &mut Collector) -> Option<usize> {
        let space = rest.iter().take_while(|byte| b" \t\r\n,:".contains(byte)).count();
        if space > 0 {
            return Some(space);
        }
        // A tool can print a message between the records. That can begin with `[`, too.
        if self.is_at_line_start && !matches!(rest[0], b'{' | b'}' | b']' | b'"') {
            let start = &rest[..rest.len().min(LONGEST_NOTICE)];
            match memchr(b'\n', start).or((at_end && rest.len() < LONGEST_NOTICE).then_some(rest.len())) {
                Some(end) if is_notice(&rest[..end]) => {
                    collector.notice();
                    return Some(end);
                }
                None if rest.len() < LONGEST_NOTICE => return None,
                _ => {}
            }
        }

        // The innermost bracket around the rows opens an array.
        let inside = self.around + 1;
        let readable = &rest[..rest.len().min(MAX_ROW_BYTES)];
        let end = match rest[0] {
            b'}' | b']' if self.around > 0 => {
                self.around -= 1;
                return Some(1);
            }
            bracket @ (b'{' | b'[') if inside < self.depth || (inside == self.depth && bracket == b'[') => {
                self.around += 1;
                return Some(1);
            }
            b'{' | b'[' | b'"' => match parse_value(readable) {
                Ok(end) => Some(end),
                Err(error) if error.is_eof() => None,
                Err(_) => return Some(self.stop(rest, collector)),
            },
            b'0'..=b'9' | b'-' | b't' | b'f' | b'n' => readable.iter().position(|byte| b" \t\r\n,:]}".contains(byte)),
            // Text that is not JSON is a bad row, up to the end of its line.
            _ => memchr(b'\n', readable),
        };
        let end = match end {
            Some(end) => end,
            None if rest.len() > MAX_ROW_BYTES => return Some(self.stop(rest, collector)),
            // A last record that is cut off is one bad row, unless the next records are inside it.
            None if at_end && self.has_next_row(rest) => return Some(self.stop(rest, collector)),
            None if at_end => rest.len(),
            None => return None,
        };
        // Any other value is a part of the object around the rows.
        if self.around == self.depth || self.around == 0 {
            collector.line(self.line, rest[..end].trim_ascii_end());
        }
        Some(end)
    }

    fn has_next_row(&self, value: &[u8]) -> bool {
        self.is_at_line_start && memchr::memmem::find(value, b"\n{").is_some()
    }

    fn stop(&mut self, rest: &[u8], collector: &mut Collector) -> usize {
        // The excerpt is one byte, because how much more has arrived depends on the size of the chunks.
        collector.bad(self.line, BadKind::DamagedJson, &rest[..1]);
        self.is_stopped = true;
        rest.len()
    }
}

/// Returns the end of the JSON value at the start of `bytes`.
pub(crate) fn parse_value(bytes: &[u8]) -> serde_json::Result<usize> {
    let mut values = serde_json::Deserializer::from_slice(bytes).into_iter::<IgnoredAny>();
    values.next().transpose()?;
    Ok(values.byte_offset())
}

/// Returns the end of the JSON object, array or string at the start of `bytes`. `None` if anything else is there.
pub(crate) fn value_end(bytes: &[u8]) -> Option<usize> {
    match bytes.first()? {
        b'{' | b'[' | b'"' => parse_value(bytes).ok(),
        _ => None,
    }
}
