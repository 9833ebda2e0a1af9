//! Why a file gets no answer.

use crate::import::{BadKind, SourceLine};
use partitura_format::{counted, grouped};

/// The error for a file that its layout does not explain.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Refusal {
    /// What is wrong with the reading.
    pub problem: Problem,
    /// The first line that shows the problem.
    pub line: SourceLine,
}

/// A sign that a file was misread.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Problem {
    /// Too many rows cannot be read.
    BadRows {
        /// The number of bad rows.
        bad: u64,
        /// The number of all rows.
        rows: u64,
        /// What is wrong with the first bad row.
        first: BadKind,
    },
    /// Raw bytes cannot be told apart from the separators between them.
    Binary,
    /// A tool has replaced bytes of the keys with U+FFFD.
    ReplacedBytes,
    /// A line may be a record, or a part of the value before it.
    UnclearRecordEnd,
    /// The keys contain words such as `Partition:`, or are only punctuation.
    Labels,
    /// The file has a table that was drawn for the screen.
    DrawnTable,
    /// The keys seem to include a value, a partition or another field.
    SeveralColumns,
    /// Another field could just as well be the key, or the file has only values.
    UnclearKeyField,
    /// Another layout fits the file, too, and has another hottest key.
    Ambiguous,
    /// A row in a list of counts may be the sum of the others.
    Total,
    /// The records name several topics, and none was chosen.
    SeveralTopics,
    /// No record names the chosen topic.
    UnknownTopic,
}

impl Problem {
    /// Whether the reading may be correct after all, so that the user can confirm it.
    #[must_use]
    pub fn can_be_overruled(self) -> bool {
        !matches!(self, Self::BadRows { .. } | Self::Binary | Self::ReplacedBytes) && !self.needs_topic()
    }

    /// Whether the user must choose one of [`Import::topics`](crate::Import::topics).
    #[must_use]
    pub fn needs_topic(self) -> bool {
        matches!(self, Self::SeveralTopics | Self::UnknownTopic)
    }
}

impl Refusal {
    pub(super) fn new(problem: Problem, line: &SourceLine) -> Self {
        Self {
            problem,
            line: line.clone(),
        }
    }

    /// Explains the problem and names the line. The text has nothing from the file.
    #[must_use]
    pub fn reason(&self) -> String {
        let line = grouped(self.line.number);
        match self.problem {
            Problem::BadRows { bad, rows, first } => format!(
                "{} of {} cannot be read, and the rest could give a wrong answer. Line {line} {}.",
                grouped(bad),
                counted(rows, "row"),
                first.reason()
            ),
            Problem::Binary => format!(
                "This is not a text file: line {line} has raw bytes. Binary keys and values can contain tabs and line \
                 feeds, so it is unclear where they end. If it is text in another encoding, save it as UTF-8."
            ),
            Problem::ReplacedBytes => format!(
                "The key in line {line} is damaged: a tool has replaced the bytes that are not text. Different keys \
                 may now look the same."
            ),
            Problem::UnclearRecordEnd => {
                format!("Line {line} does not fit the format, so it is unclear where the records end.")
            }
            Problem::Labels => format!("What was read as the key in line {line} looks like a label."),
            Problem::DrawnTable => format!(
                "Line {line} belongs to a table that was drawn for the screen. Export it with psql --csv or mysql --batch."
            ),
            Problem::SeveralColumns => format!("What was read as the key in line {line} looks like several columns."),
            Problem::UnclearKeyField => format!("It is unclear which part of line {line} is the key, if any."),
            Problem::Ambiguous => {
                format!("Line {line} and the others can be read in two ways, with different hottest keys.")
            }
            Problem::Total => format!("Line {line} looks like a total, not a key. If it is a total, remove it."),
            Problem::SeveralTopics => format!("Line {line} names a second topic. Which topic do you mean?"),
            Problem::UnknownTopic => format!("No record is in the chosen topic. Line {line} names another one."),
        }
    }
}
