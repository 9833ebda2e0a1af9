//! Mistakes in a file, with their positions.

use std::fmt;
use std::ops::Range;
use tiny_sort::stable::sort_by_key;

/// A mistake in a scenario or glossary file. Displays as `12:8: partitions must be 1 to 128, not 0`.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{line}:{column}: {message}")]
pub struct ScenarioError {
    /// Line number, from 1.
    pub line: usize,
    /// Number of the character in the line, from 1.
    pub column: usize,
    /// Description of the mistake, with a correction if possible.
    pub message: String,
    /// What is missing, so that the editor can point at a field that the file does not have.
    pub(crate) missing: Option<Missing>,
}

/// Something that a table must have.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Missing {
    Field(String),
    /// The numbers for which a checkpoint holds.
    Bounds,
}

/// All mistakes in a file, at least one, in the order of the file. Displays as one line for each, and one more if a
/// part of the file was not read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScenarioErrors {
    errors: Vec<ScenarioError>,
    unread: Option<&'static str>,
}

impl ScenarioErrors {
    /// Sorts the mistakes by their position in the file.
    pub(crate) fn new(mut errors: Vec<ScenarioError>, unread: Option<&'static str>) -> Self {
        sort_by_position(&mut errors);
        Self { errors, unread }
    }

    /// Iterates over the mistakes, in the order of the file.
    pub fn iter(&self) -> std::slice::Iter<'_, ScenarioError> {
        self.errors.iter()
    }

    /// Returns why a part of the file was not read, or `None` if all of it was. The unread part may contain more
    /// mistakes.
    #[must_use]
    pub fn unread(&self) -> Option<&'static str> {
        self.unread
    }
}

/// Sorts mistakes into the order of the file.
pub(crate) fn sort_by_position(errors: &mut [ScenarioError]) {
    sort_by_key(errors, |error| (error.line, error.column));
}

impl<'a> IntoIterator for &'a ScenarioErrors {
    type Item = &'a ScenarioError;
    type IntoIter = std::slice::Iter<'a, ScenarioError>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

impl fmt::Display for ScenarioErrors {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (index, error) in self.iter().enumerate() {
            let line_end = if index > 0 { "\n" } else { "" };
            write!(f, "{line_end}{error}")?;
        }
        match self.unread {
            Some(why) => write!(f, "\n{why}"),
            None => Ok(()),
        }
    }
}

impl std::error::Error for ScenarioErrors {}

/// Result of reading one value of a file. The error is boxed because it is rare and results should be small.
pub(crate) type FieldResult<T> = Result<T, Box<ScenarioError>>;

/// A position in a file, for messages that are created later.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct FilePosition {
    /// Line number, from 1.
    pub line: usize,
    /// Number of the character in the line, from 1.
    pub column: usize,
}

impl fmt::Display for FilePosition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.line, self.column)
    }
}

impl FilePosition {
    /// Position of a byte of `text`.
    #[must_use]
    pub(crate) fn from_byte(text: &str, byte: usize) -> Self {
        let before = &text[..text.floor_char_boundary(byte.min(text.len()))];
        let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
        Self {
            line: before.matches('\n').count() + 1,
            column: before[line_start..].chars().count() + 1,
        }
    }

    #[cold]
    pub(crate) fn error(self, message: String) -> Box<ScenarioError> {
        let Self { line, column } = self;
        Box::new(ScenarioError {
            line,
            column,
            message,
            missing: None,
        })
    }

    #[cold]
    pub(crate) fn missing(self, missing: Missing, message: String) -> Box<ScenarioError> {
        let mut error = self.error(message);
        error.missing = Some(missing);
        error
    }
}

/// Creates an error at the start of a span of `text`.
#[cold]
pub(crate) fn error_at(text: &str, span: &Range<usize>, message: String) -> Box<ScenarioError> {
    FilePosition::from_byte(text, span.start).error(message)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_count_lines_and_characters_from_one() {
        let text = "é = 1\nfoo = [\n  7,\n]";
        assert_eq!(FilePosition::from_byte(text, 0), FilePosition { line: 1, column: 1 });
        assert_eq!(
            FilePosition::from_byte(text, 3),
            FilePosition { line: 1, column: 3 },
            "é is two bytes and one character"
        );
        assert_eq!(
            FilePosition::from_byte(text, text.find('7').unwrap()),
            FilePosition { line: 3, column: 3 }
        );
        assert_eq!(FilePosition::from_byte(text, 999).line, 4);
    }
}
