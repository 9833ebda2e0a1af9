//! Bad rows, which an import cannot count, with the reasons.

use partitura_engine::base::KeyEncoding;

/// The reason why a row is bad.
#[derive(Clone, Copy, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub enum BadKind {
    /// The row has bytes that are not UTF-8.
    NotUtf8,
    /// The row is not JSON.
    NotJson,
    /// A JSON value among others is damaged or too long, so the rest of the file is not read.
    DamagedJson,
    /// The row lacks a field that the layout names, such as the weight.
    MissingField,
    /// The row has a weight, but its columns do not line up with those of the first row.
    ColumnCount,
    /// The key is a JSON object or list.
    NotAKey,
    /// The key is not hexadecimal, although the layout has [`KeyEncoding::Hex`].
    NotHex,
    /// The key is not Base64.
    NotBase64,
    /// The key is not a 32-bit integer.
    NotInt,
    /// The key is not a 64-bit integer.
    NotLong,
    /// The key is not a UUID.
    NotUuid,
    /// The key has an invalid escape.
    NotEscaped,
    /// The weight is not a number from 0 to 10¹².
    BadWeight,
    /// The time is neither seconds, milliseconds or microseconds since 1970, nor RFC 3339.
    BadTimestamp,
    /// A quote is opened and not closed. The next row begins on the next line.
    UnfinishedQuote,
    /// The row is longer than [`MAX_ROW_BYTES`](super::MAX_ROW_BYTES).
    RowTooLong,
    /// The key is new, but the import has reached its limit for the number or total size of keys.
    TooManyKeys,
}

impl BadKind {
    /// All reasons why a row can be bad, in declaration order.
    pub const ALL: [Self; 17] = [
        Self::NotUtf8,
        Self::NotJson,
        Self::DamagedJson,
        Self::MissingField,
        Self::ColumnCount,
        Self::NotAKey,
        Self::NotHex,
        Self::NotBase64,
        Self::NotInt,
        Self::NotLong,
        Self::NotUuid,
        Self::NotEscaped,
        Self::BadWeight,
        Self::BadTimestamp,
        Self::UnfinishedQuote,
        Self::RowTooLong,
        Self::TooManyKeys,
    ];

    /// The reason, for a person to read.
    #[must_use]
    pub fn reason(self) -> &'static str {
        match self {
            Self::NotUtf8 => "is not UTF-8 text",
            Self::NotJson => "is not JSON",
            Self::DamagedJson => "begins JSON that is damaged or longer than 4 MB, so the rest was not read",
            Self::MissingField => "has no such field",
            Self::ColumnCount => "has a different number of columns than the first row",
            Self::NotAKey => "has an object or a list as its key",
            Self::NotHex => "has a key that is not hexadecimal",
            Self::NotBase64 => "has a key that is not Base64",
            Self::NotInt => "has a key that is not a whole number of 4 bytes",
            Self::NotLong => "has a key that is not a whole number of 8 bytes",
            Self::NotUuid => "has a key that is not a UUID",
            Self::NotEscaped => "has a key with a wrong escape",
            Self::BadWeight => "has a weight that is not a number from 0 to 10^12",
            Self::BadTimestamp => "has a time that cannot be read",
            Self::UnfinishedQuote => "opens a quote that is never closed",
            Self::RowTooLong => "is longer than 4 MB",
            Self::TooManyKeys => "has a new key, but the limit is reached",
        }
    }
}

impl From<KeyEncoding> for BadKind {
    /// Returns the reason for a key that is not written in this encoding.
    fn from(encoding: KeyEncoding) -> Self {
        match encoding {
            KeyEncoding::Text => Self::NotUtf8,
            KeyEncoding::Hex => Self::NotHex,
            KeyEncoding::Base64 => Self::NotBase64,
            KeyEncoding::Int => Self::NotInt,
            KeyEncoding::Long => Self::NotLong,
            KeyEncoding::Uuid => Self::NotUuid,
            KeyEncoding::Escaped => Self::NotEscaped,
        }
    }
}

/// A row that could not be imported, with its line number and the reason.
#[derive(Clone, Debug, Eq, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct BadRow {
    /// The line on which the row begins, from 1.
    pub line: u64,
    pub kind: BadKind,
    /// The start of the row, on one line. Bytes that are not text are shown as �.
    pub excerpt: String,
}

/// The largest number of bad rows that are shown.
pub const MAX_SHOWN: usize = 20;

/// The largest length of an excerpt, in characters.
const EXCERPT_CHARS: usize = 80;

/// The number of bad rows for each reason, and the first bad rows.
#[derive(Clone, Debug, Default, Eq, PartialEq)]
pub struct BadRows {
    counts: [u64; BadKind::ALL.len()],
    shown: Vec<BadRow>,
}

impl BadRows {
    /// The number of bad rows.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.counts.iter().sum()
    }

    /// The number of rows that are bad for this reason.
    #[must_use]
    pub fn count(&self, kind: BadKind) -> u64 {
        self.counts[kind as usize]
    }

    /// The reasons that occur, with their counts.
    pub fn kinds(&self) -> impl Iterator<Item = (BadKind, u64)> + '_ {
        let all = BadKind::ALL.into_iter().map(|kind| (kind, self.count(kind)));
        all.filter(|(_, count)| *count > 0)
    }

    /// The first bad rows, at most [`MAX_SHOWN`].
    #[must_use]
    pub fn shown(&self) -> &[BadRow] {
        &self.shown
    }

    pub(super) fn add(&mut self, line: u64, kind: BadKind, row: &[u8]) {
        self.counts[kind as usize] += 1;
        if self.shown.len() < MAX_SHOWN {
            let excerpt = excerpt(row);
            self.shown.push(BadRow { line, kind, excerpt });
        }
    }
}

/// Returns the start of a row on one line.
pub(super) fn excerpt(row: &[u8]) -> String {
    // A character has at most four bytes, so these bytes contain one character more than the excerpt.
    let start = String::from_utf8_lossy(&row[..row.len().min(4 * EXCERPT_CHARS + 4)]);
    let mut shown: String = start.trim_end().chars().take(EXCERPT_CHARS).collect();
    if start.trim_end().chars().nth(EXCERPT_CHARS).is_some() {
        shown.push('…');
    }
    shown.replace(char::is_control, " ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_of_kinds_is_in_the_order_of_their_numbers() {
        for (index, kind) in BadKind::ALL.into_iter().enumerate() {
            assert_eq!(kind as usize, index);
        }
    }

    #[test]
    fn excerpts_are_short_and_on_one_line() {
        assert_eq!(excerpt(b"a\tb\nc\xff\r\n"), "a b c\u{fffd}");
        assert_eq!(excerpt("ä".repeat(80).as_bytes()).chars().count(), 80);
        assert_eq!(excerpt("ä".repeat(5000).as_bytes()).chars().count(), 81);
    }

    #[test]
    fn all_bad_rows_are_counted_and_the_first_are_shown() {
        let mut bad = BadRows::default();
        for line in 1..=100 {
            bad.add(line, BadKind::BadWeight, b"a,x");
        }
        assert_eq!(
            (bad.total(), bad.shown().len(), bad.shown()[19].line),
            (100, MAX_SHOWN, 20)
        );
        assert_eq!(bad.kinds().collect::<Vec<_>>(), [(BadKind::BadWeight, 100)]);
    }
}
