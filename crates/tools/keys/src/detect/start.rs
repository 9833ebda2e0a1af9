//! The start of a file, as text.

use super::preamble;
use crate::import::{is_notice, separator_line, trim_line_end};
use crate::layout::Dialect;

/// The number of bytes to read.
const MAX_BYTES: usize = 64 << 10;

/// The start of a file, without its title and without the messages of the tool that wrote it.
pub(super) struct Start {
    pub(super) dialect: Dialect,
    /// The separator from a spreadsheet's first line, `sep=;`. The text does not contain that line.
    pub(super) separator: Option<u8>,
    /// The text, without an incomplete last line. If the last line is more than half of the text, it stays.
    pub(super) text: String,
}

impl Start {
    /// Decodes the first bytes of a file, and leaves out all that is not data.
    pub(super) fn from_bytes(bytes: &[u8]) -> Self {
        Self::new(bytes, preamble::title)
    }

    /// Like [`Start::from_bytes`], for a file whose first line the user has declared to be data.
    pub(super) fn without_title(bytes: &[u8]) -> Self {
        Self::new(bytes, |_| 0)
    }

    fn new(bytes: &[u8], title_lines: fn(&[&str]) -> usize) -> Self {
        let mut text = partitura_format::decode_lossy(&bytes[..bytes.len().min(MAX_BYTES)]);
        // A zero byte shows binary data, in which a CR is only a byte.
        let has_cr_line_ends = text.matches('\r').count() > 2 * text.matches('\n').count() && !text.contains('\0');
        if has_cr_line_ends {
            text = text.replace('\r', "\n");
        }
        if bytes.len() < MAX_BYTES {
            // This is the whole file.
            if !text.ends_with('\n') {
                text.push('\n');
            }
        } else if let Some(end) = text.rfind('\n').filter(|end| 2 * end >= text.len()) {
            // The last line is cut off, so it is dropped, unless it is more than half of the text.
            text.truncate(end + 1);
        }

        let lines = Vec::from_iter(text.split_inclusive('\n'));
        let trimmed = Vec::from_iter(lines.iter().map(|line| without_end(line)));
        let separator = lines.first().and_then(|line| separator_line(line.as_bytes()));
        let (command_lines, prompt) = preamble::command(&trimmed);
        let dialect = Dialect {
            has_cr_line_ends,
            skipped_lines: command_lines + title_lines(&trimmed[command_lines..]),
            prompt: prompt.map(str::to_owned),
            ..Dialect::default()
        };

        // In a few lines, a space at the end can be a part of the separator in front of an empty value.
        let padded = lines
            .iter()
            .filter(|line| line.trim_end_matches(['\r', '\n']).ends_with(' '));
        let is_padded = 2 * padded.count() > lines.len();
        let first = dialect.skipped_lines.max(usize::from(separator.is_some()));
        let mut data = String::new();
        for (line, trimmed) in lines.iter().zip(&trimmed).skip(first) {
            if is_notice(line.as_bytes()) || dialect.is_prompt(trimmed.as_bytes()) {
                continue;
            }
            if preamble::is_empty_row(trimmed) {
                data.push('\n');
            } else if is_padded || line.ends_with("\r\r\n") {
                data.extend([trimmed, "\n"]);
            } else {
                data.push_str(line);
            }
        }
        Self {
            dialect,
            separator,
            text: data,
        }
    }

    /// The lines that are not empty.
    pub(super) fn lines(&self) -> impl Iterator<Item = &str> {
        self.text.lines().filter(|line| !line.is_empty())
    }
}

fn without_end(line: &str) -> &str {
    let line = line.strip_suffix('\n').unwrap_or(line);
    let line = line.strip_suffix('\r').unwrap_or(line);
    &line[..trim_line_end(line.as_bytes()).len()]
}
