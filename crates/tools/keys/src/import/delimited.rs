//! Rows with columns: CSV, TSV and the like.

use super::MAX_ROW_BYTES;
use super::bad::BadKind;
use super::collect::{Collector, Columns};
use super::notice::is_notice;
use csv_core::{ReadRecordResult, Reader, ReaderBuilder};
use memchr::{memchr, memchr_iter};

/// The maximum number of times that the reader backtracks to the line after an unclosed quote. A file that needs more
/// is not CSV. Its further rows are read as over-long rows, so that the time stays linear in the size of the file.
const MAX_BACKTRACKS: u32 = 16;

/// Cuts bytes into rows and columns, with the quotes of RFC 4180: a quoted field may contain separators and line ends.
///
/// The parser never fails: an unclosed quote swallows the rest of the file. So a row that is still in quotes at the end
/// of the file, or after [`MAX_ROW_BYTES`], is a bad row, and reading continues on the second line of that row.
#[derive(Debug)]
pub(super) struct Delimited {
    parser: Reader,
    separator: u8,
    /// Whether a row of only tabs is a record, as in a dump whose records can lack a key and a value.
    pub(super) has_empty_records: bool,
    /// Whether the next row is the header.
    header: bool,
    /// The number of columns in the first row, which may be the header. Empty ones at its end do not count.
    width: Option<usize>,
    /// Whether no row has been read yet.
    at_start: bool,
    /// The line number at the start of the buffer, from 1.
    line: u64,
    /// The number of bytes that the parser has read. They are at the start of the buffer and belong to the current row.
    taken: usize,
    /// The columns of the current row, one after the other.
    text: Vec<u8>,
    text_used: usize,
    /// The end of each column in `text`.
    ends: Vec<usize>,
    ends_used: usize,
    /// Whether the last row ended with CR. A following LF belongs to that row.
    after_cr: bool,
    /// Whether the reader is skipping the rest of an over-long line.
    skipping: bool,
    backtracks: u32,
}

/// The next step after a row.
enum Next {
    /// The next row begins this many bytes further on.
    Row(usize),
    /// The row is incomplete: more bytes are needed.
    More,
}

impl Delimited {
    /// Creates a reader at the start of a file. `header` says whether the first row names the columns.
    pub(super) fn new(separator: u8, header: bool, first_line: u64) -> Self {
        Self {
            parser: parser(separator),
            separator,
            has_empty_records: false,
            header,
            width: None,
            at_start: true,
            line: first_line,
            taken: 0,
            // The parser writes the fields into `text`, and their ends into `ends`. Both grow when they are full.
            text: vec![0; 1024],
            text_used: 0,
            ends: vec![0; 64],
            ends_used: 0,
            after_cr: false,
            skipping: false,
            backtracks: 0,
        }
    }

    /// Reads all complete rows, and returns the number of bytes read.
    pub(super) fn read(&mut self, buffer: &[u8], at_end: bool, collector: &mut Collector) -> usize {
        let mut start = 0;
        loop {
            // Between two rows, skip the rest of an over-long line, and empty lines.
            if self.taken == 0 {
                if self.skipping {
                    start += self.skip(&buffer[start..]);
                }
                start += self.blank_lines(&buffer[start..], collector);
                if start >= buffer.len() {
                    return buffer.len();
                }
            }
            match self.row(&buffer[start..], at_end, collector) {
                Next::Row(bytes) => start += bytes,
                Next::More => return start,
            }
        }
    }

    /// Reads one row, if it is complete.
    fn row(&mut self, rest: &[u8], at_end: bool, collector: &mut Collector) -> Next {
        // `rest` begins with the row. The parser has already taken the part that came with earlier input.
        let mut complete = self.parse(&rest[self.taken..]);
        let length = self.taken;
        if !complete && at_end {
            // The last row may lack its line end. If an added line end does not complete the row, it is still in
            // quotes.
            complete = self.parse(b"\n");
            if !complete {
                return self.unfinished(rest, collector);
            }
        }
        if length > MAX_ROW_BYTES {
            return self.unfinished(rest, collector);
        }
        if !complete {
            return Next::More;
        }

        let row = &rest[..length];
        if std::mem::take(&mut self.at_start) && separator_line(row).is_some() {
            // A first line such as `sep=;` names the separator, and is not a row.
        } else if is_notice(row) {
            // A tool has printed a message between the rows.
            collector.notice();
        } else if self.is_empty_row(row) {
            collector.blank_line();
        } else {
            let columns = Columns {
                bytes: &self.text[..self.text_used],
                ends: &self.ends[..self.ends_used],
            };
            let width = *self.width.get_or_insert_with(|| columns.width());
            // The first row sets the width, but is not data if it is the header.
            if !std::mem::take(&mut self.header) {
                collector.columns(self.line, row, &columns, width);
            }
        }
        self.line += line_ends(row);
        // The parser ends a row at CR, so the LF of a CR LF is still to come.
        self.after_cr = row.last() == Some(&b'\r');
        self.forget_row();
        Next::Row(length)
    }

    /// Whether a row has only separators and spaces.
    fn is_empty_row(&self, row: &[u8]) -> bool {
        let is_padding = |byte: &u8| b" \r\n".contains(byte) || (*byte == self.separator && !self.has_empty_records);
        row.iter().all(is_padding)
    }

    /// Parses until the row is complete or the input ends. Returns whether the row is complete.
    fn parse(&mut self, mut input: &[u8]) -> bool {
        // The parser would take an empty input for the end of the file.
        while !input.is_empty() {
            let text = &mut self.text[self.text_used..];
            let ends = &mut self.ends[self.ends_used..];
            let (result, read, written, ended) = self.parser.read_record(input, text, ends);
            input = &input[read..];
            self.taken += read;
            self.text_used += written;
            self.ends_used += ended;
            match result {
                ReadRecordResult::Record => return true,
                ReadRecordResult::InputEmpty | ReadRecordResult::End => return false,
                // The text cannot become larger than the row, whose size is limited.
                ReadRecordResult::OutputFull => self.text.resize(2 * self.text.len(), 0),
                ReadRecordResult::OutputEndsFull => self.ends.resize(2 * self.ends.len(), 0),
            }
        }
        false
    }

    /// Reports the current row, which has an unclosed quote or is too long, and returns where to resume.
    fn unfinished(&mut self, rest: &[u8], collector: &mut Collector) -> Next {
        // Start afresh: the parser may still be inside quotes. If this row was the header, the next one is data.
        self.header = false;
        self.after_cr = false;
        self.parser = parser(self.separator);
        self.forget_row();

        // Give up only the first line, and parse the rest again. That is limited, so that the time stays linear.
        let first_line_end = memchr(b'\n', &rest[..rest.len().min(MAX_ROW_BYTES)]);
        if self.backtracks < MAX_BACKTRACKS
            && let Some(end) = first_line_end
        {
            self.backtracks += 1;
            collector.bad(self.line, BadKind::UnfinishedQuote, &rest[..end]);
            self.line += 1;
            return Next::Row(end + 1);
        }

        // Otherwise give up the whole row. `skipping` drops what lies beyond the limit, up to the next line.
        let kind = if rest.len() > MAX_ROW_BYTES {
            BadKind::RowTooLong
        } else {
            BadKind::UnfinishedQuote
        };
        collector.bad(self.line, kind, rest);
        let given_up = rest.len().min(MAX_ROW_BYTES);
        self.line += line_ends(&rest[..given_up]);
        self.skipping = rest.len() > MAX_ROW_BYTES;
        Next::Row(given_up)
    }

    /// Clears the state for the next row.
    fn forget_row(&mut self) {
        self.taken = 0;
        self.text_used = 0;
        self.ends_used = 0;
    }

    /// Skips the rest of an over-long line, and returns its length in bytes.
    fn skip(&mut self, rest: &[u8]) -> usize {
        let Some(end) = memchr(b'\n', rest) else {
            return rest.len();
        };
        self.skipping = false;
        self.line += 1;
        end + 1
    }

    /// Counts the empty lines in front of a row, and returns their length in bytes. The parser would drop them without
    /// counting.
    fn blank_lines(&mut self, rest: &[u8], collector: &mut Collector) -> usize {
        for (index, byte) in rest.iter().enumerate() {
            match byte {
                // This is the second byte of a CR LF, whose line is already counted.
                b'\n' if self.after_cr => self.after_cr = false,
                b'\n' | b'\r' => {
                    self.after_cr = *byte == b'\r';
                    self.line += 1;
                    collector.blank_line();
                }
                _ => {
                    self.after_cr = false;
                    return index;
                }
            }
        }
        rest.len()
    }
}

/// Returns the separator from a spreadsheet's first line, `sep=;`. Some spreadsheets put that line in quotes, like
/// every other text.
pub(crate) fn separator_line(mut row: &[u8]) -> Option<u8> {
    while let [rest @ .., b'\r' | b'\n'] = row {
        row = rest;
    }
    let inside = row.strip_prefix(b"\"").and_then(|row| row.strip_suffix(b"\""));
    match inside.unwrap_or(row) {
        [b's' | b'S', b'e' | b'E', b'p' | b'P', b'=', separator] => Some(*separator),
        _ => None,
    }
}

/// Creates a parser that has already read a line. A new parser would look for a byte order mark, and the result would
/// depend on the size of the chunks.
fn parser(separator: u8) -> Reader {
    let mut parser = ReaderBuilder::new().delimiter(separator).build();
    let _ = parser.read_record(b"\n", &mut [0], &mut [0]);
    parser
}

/// Counts the line ends in a row: each LF, and a CR at the end.
fn line_ends(row: &[u8]) -> u64 {
    memchr_iter(b'\n', row).count() as u64 + u64::from(row.last() == Some(&b'\r'))
}

/// Reads the first rows of a file with their columns, to guess its layout. An incomplete row is left out.
pub(crate) fn sample_rows(start: &[u8], separator: u8, max_rows: usize) -> Vec<Vec<String>> {
    let mut rows = Vec::new();
    let has_header = false;
    let mut file = Delimited::new(separator, has_header, 1);
    let mut rest = start;
    while rows.len() < max_rows && file.parse(rest) {
        rest = &rest[file.taken..];
        let starts = [0].into_iter().chain(file.ends[..file.ends_used].iter().copied());
        let spans = starts.zip(&file.ends[..file.ends_used]);
        let columns = spans.map(|(from, to)| String::from_utf8_lossy(&file.text[from..*to]).into_owned());
        let row: Vec<String> = columns.collect();
        if row.iter().any(|cell| !cell.trim().is_empty()) {
            rows.push(row);
        }
        file.forget_row();
    }
    // A file of one row may lack its line end.
    if rows.is_empty() && !start.ends_with(b"\n") && file.parse(b"\n") {
        return sample_rows(&[start, b"\n"].concat(), separator, max_rows);
    }
    // Trailing separators add columns that are empty in all rows. One of them stays, to show the separator.
    let filled = |row: &Vec<String>| row.iter().rposition(|cell| !cell.trim().is_empty());
    let width = rows.iter().filter_map(filled).max().unwrap_or(0).max(1) + 1;
    for row in &mut rows {
        row.truncate(width);
    }
    rows
}
