//! The start of a file, as text.

use crate::charset::Charset;
use crate::import::{BYTE_ORDER_MARK, is_notice, separator_line};

/// The number of bytes to read.
const MAX_BYTES: usize = 64 << 10;

/// The start of a file, without the messages of the tool that wrote it.
pub(super) struct Start {
    pub(super) charset: Charset,
    /// The separator from a spreadsheet's first line, `sep=;`. The text does not contain that line.
    pub(super) separator: Option<u8>,
    /// The text, without an incomplete last line. If the last line is more than half of the text, it stays.
    pub(super) text: String,
}

impl Start {
    /// Decodes the first bytes of a file, and leaves out a spreadsheet's `sep=;` line and the messages of tools.
    pub(super) fn from_bytes(bytes: &[u8]) -> Self {
        let bytes = &bytes[..bytes.len().min(MAX_BYTES)];
        let charset = Charset::from_start(bytes);
        let decoded = charset.decode(bytes);
        let decoded = decoded.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&decoded);
        // The last line may be incomplete, so it is dropped, unless it is more than half of the text.
        let whole = match decoded.iter().rposition(|byte| *byte == b'\n') {
            Some(end) if 2 * end >= decoded.len() => &decoded[..=end],
            _ => decoded,
        };
        let mut lines = whole.split_inclusive(|byte| *byte == b'\n').peekable();
        let separator = lines.peek().and_then(|line| separator_line(line));
        let records = lines
            .skip(usize::from(separator.is_some()))
            .filter(|line| !is_notice(line));
        let text: Vec<u8> = records.flatten().copied().collect();
        Self {
            charset,
            separator,
            text: String::from_utf8_lossy(&text).into_owned(),
        }
    }

    /// The lines that are not empty.
    pub(super) fn lines(&self) -> impl Iterator<Item = &str> {
        self.text.lines().filter(|line| !line.is_empty())
    }
}
