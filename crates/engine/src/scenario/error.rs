//! Mistakes in a file, with their positions.

use std::fmt;
use std::ops::Range;

/// A mistake in a scenario or glossary file. Displays as `12:8: partitions must be 1 to 128, not 0`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScenarioError {
    /// Line number, from 1.
    pub line: usize,
    /// Number of the character in the line, from 1.
    pub column: usize,
    /// Description of the mistake, with a correction if possible.
    pub message: String,
}

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.line, self.column, self.message)
    }
}

impl std::error::Error for ScenarioError {}

/// All mistakes in a file, at least one, in the order of the file. Displays as one line for each, and one more if a
/// part of the file was not read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScenarioErrors {
    errors: Vec<ScenarioError>,
    unread: Option<&'static str>,
}

impl ScenarioErrors {
    /// Sorts the mistakes by their position in the file.
    pub(super) fn new(mut errors: Vec<ScenarioError>, unread: Option<&'static str>) -> Self {
        errors.sort_by_key(|error| (error.line, error.column));
        Self { errors, unread }
    }

    /// Iterates over the mistakes, in the order of the file.
    pub fn iter(&self) -> std::slice::Iter<'_, ScenarioError> {
        self.errors.iter()
    }

    /// The reason why a part of the file was not read, if so. That part can contain more mistakes.
    #[must_use]
    pub fn unread(&self) -> Option<&'static str> {
        self.unread
    }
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
        for (place, error) in self.iter().enumerate() {
            let line_end = if place > 0 { "\n" } else { "" };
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
pub(super) type Reading<T> = Result<T, Box<ScenarioError>>;

/// A position in a file, for messages that are created later.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Place {
    /// Line number, from 1.
    pub line: usize,
    /// Number of the character in the line, from 1.
    pub column: usize,
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.line, self.column)
    }
}

impl Place {
    /// Position of a byte of `text`.
    #[must_use]
    pub(super) fn of(text: &str, byte: usize) -> Self {
        let before = &text[..text.floor_char_boundary(byte.min(text.len()))];
        let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
        Self {
            line: before.matches('\n').count() + 1,
            column: before[line_start..].chars().count() + 1,
        }
    }

    #[cold]
    pub(super) fn error(self, message: String) -> Box<ScenarioError> {
        let Self { line, column } = self;
        Box::new(ScenarioError { line, column, message })
    }
}

/// Creates an error at the start of a span of `text`.
#[cold]
pub(super) fn error_at(text: &str, span: &Range<usize>, message: String) -> Box<ScenarioError> {
    Place::of(text, span.start).error(message)
}

/// Returns `; did you mean partitions?` if one of `known` is similar to `wrong`, and an empty text otherwise.
#[must_use]
pub fn did_you_mean<'a>(wrong: &str, known: impl IntoIterator<Item = &'a str>) -> String {
    meaning(nearest(wrong, known))
}

/// Returns `; did you mean partitions?`, or an empty text without a name.
pub(super) fn meaning(name: Option<&str>) -> String {
    name.map_or_else(String::new, |name| format!("; did you mean {name}?"))
}

/// The known name that `wrong` most likely stands for.
pub(super) fn nearest<'a>(wrong: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    nearest_of(wrong, &mut known.into_iter())
}

#[cold]
fn nearest_of<'a>(wrong: &str, known: &mut dyn Iterator<Item = &'a str>) -> Option<&'a str> {
    const LONGEST: usize = 64;
    let wrong = wrong.to_ascii_lowercase();
    let length = wrong.chars().count();
    if length > LONGEST {
        return None;
    }
    let known: Vec<&str> = known.collect();
    let with_distance = known
        .iter()
        .map(|name| (distance(&wrong, &name.to_ascii_lowercase()), *name));
    let (distance, name) = with_distance.min_by_key(|(distance, _)| *distance)?;
    // Any word of one letter is only one edit away from any other.
    let is_near = distance <= 1 + length / 4 && distance < length;
    if is_near {
        Some(name)
    } else {
        of_the_same_words(&wrong, &known)
    }
}

/// Finds a name that contains all words of `wrong`, or only words of `wrong`: `linger` is `linger.ms`, and
/// `number_of_brokers` is `brokers`.
fn of_the_same_words<'a>(wrong: &str, known: &[&'a str]) -> Option<&'a str> {
    let wrong = words(wrong);
    let within = |some: &[String], all: &[String]| !some.is_empty() && some.iter().all(|word| all.contains(word));
    let alike = known.iter().filter_map(|name| {
        let words = words(&name.to_ascii_lowercase());
        let is_alike = within(&wrong, &words) || within(&words, &wrong);
        is_alike.then(|| (words.len().abs_diff(wrong.len()), *name))
    });
    alike.min_by_key(|(difference, _)| *difference).map(|(_, name)| name)
}

/// The significant words of a name, without units and plural endings.
fn words(name: &str) -> Vec<String> {
    let words = name.split(|letter: char| !letter.is_alphanumeric());
    let words = words.filter(|word| word.chars().count() > 2);
    words.map(|word| word.trim_end_matches('s').to_owned()).collect()
}

/// Number of edits between two words: a letter inserted, deleted or replaced, or two neighbours swapped.
fn distance(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    let mut before: Vec<usize> = Vec::new();
    let mut last: Vec<usize> = (0..=b.len()).collect();
    let mut left = None;
    for (i, c) in a.chars().enumerate() {
        let mut row = vec![i + 1];
        for (j, d) in b.iter().enumerate() {
            let mut least = (last[j] + usize::from(c != *d)).min(last[j + 1] + 1).min(row[j] + 1);
            if j > 0 && left == Some(*d) && b[j - 1] == c {
                least = least.min(before[j - 1] + 1);
            }
            row.push(least);
        }
        before = std::mem::replace(&mut last, row);
        left = Some(c);
    }
    last[b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_count_lines_and_characters_from_one() {
        let text = "é = 1\nfoo = [\n  7,\n]";
        assert_eq!(Place::of(text, 0), Place { line: 1, column: 1 });
        assert_eq!(
            Place::of(text, 3),
            Place { line: 1, column: 3 },
            "é is two bytes and one character"
        );
        assert_eq!(Place::of(text, text.find('7').unwrap()), Place { line: 3, column: 3 });
        assert_eq!(Place::of(text, 999).line, 4);
    }

    #[test]
    fn a_typing_error_gets_a_suggestion() {
        let known = ["partitions", "brokers", "acks"];
        assert_eq!(nearest("partitons", known), Some("partitions"));
        assert_eq!(nearest("Borkers", known), Some("brokers"));
        assert_eq!(nearest("ack", known), Some("acks"));
        assert_eq!(nearest("colour", known), None);
        assert_eq!(nearest("d", ["a", "b"]), None);
        assert_eq!(nearest(&"x".repeat(10_000), known), None);
    }

    #[test]
    fn a_name_is_found_by_its_words() {
        let known = [
            "session.timeout.ms",
            "linger.ms",
            "group.consumer.session.timeout.ms",
            "brokers",
        ];
        assert_eq!(nearest("linger", known), Some("linger.ms"));
        assert_eq!(nearest("session-timeout", known), Some("session.timeout.ms"));
        assert_eq!(nearest("number_of_brokers", known), Some("brokers"));
        assert_eq!(nearest("broker.count", known), Some("brokers"));
        assert_eq!(nearest("ms", known), None);
    }
}
