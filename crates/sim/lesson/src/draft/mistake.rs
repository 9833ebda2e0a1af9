//! The mistakes of a draft, each with the field that has to change.

use super::path::walk;
use super::{Draft, FieldPath};
use crate::Scenario;
use crate::file::error::Missing;
use std::fmt;
use toml_edit::{Document, Key};

/// A mistake in a draft. Displays as `step 2, choice 1: why is empty`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct DraftMistake {
    /// The field that is wrong or missing, or the table that the mistake is about.
    pub path: FieldPath,
    pub message: String,
}

impl Draft {
    /// Returns the mistakes in [`Draft::file`], except those that only show when the lesson is run.
    #[must_use]
    pub fn mistakes(&self) -> Vec<DraftMistake> {
        let file = self.file();
        let Err(errors) = Scenario::parse(&file) else {
            return Vec::new();
        };
        let messages = errors
            .iter()
            .map(|error| (error.line, error.column, error.message.clone()));
        let mut mistakes = DraftMistake::locate(&file, messages);
        for (mistake, error) in mistakes.iter_mut().zip(&errors) {
            if let Some(missing) = &error.missing {
                mistake.point_at(missing);
            }
        }
        mistakes
    }
}

impl DraftMistake {
    /// Finds the field of `file` that each message refers to. A message comes with its line and column, both counted
    /// from 1.
    pub fn locate(file: &str, messages: impl IntoIterator<Item = (usize, usize, String)>) -> Vec<Self> {
        let starts = field_starts(file);
        let locate = |(line, column, message): (usize, usize, String)| {
            let line_start: usize = file
                .split_inclusive('\n')
                .take(line.saturating_sub(1))
                .map(str::len)
                .sum();
            let letters = file[line_start..].chars().take(column.saturating_sub(1));
            let byte = line_start + letters.map(char::len_utf8).sum::<usize>();
            // The message refers to the last field that starts at or before its position.
            let before = starts.iter().filter(|(start, _)| *start <= byte);
            let path = before.max_by_key(|(start, _)| *start).map(|(_, path)| path.clone());
            Self {
                path: path.unwrap_or_default(),
                message,
            }
        };
        messages.into_iter().map(locate).collect()
    }

    /// Points a mistake about something `missing` at the empty field of the editor's form. The file lacks that field,
    /// so the parser could only point at the table around it.
    fn point_at(&mut self, missing: &Missing) {
        match missing {
            // The checkpoint is the condition of a choice: its path has a part `choices`.
            Missing::Bounds if self.path.passes("choices") => {
                // The form labels the bounds differently from the file. The parser points at their sibling `observe`.
                self.message = "say for which numbers it is right".to_owned();
                self.path = self.path.parent().unwrap_or_default().key("at_least");
            }
            Missing::Bounds => {}
            Missing::Field(name) => {
                self.path = self.path.key(name);
                if self.path.starts_with("step") {
                    self.message = format!("{name} is empty");
                }
            }
        }
    }
}

/// The byte at which each field, table and entry of a file starts.
fn field_starts(file: &str) -> Vec<(usize, FieldPath)> {
    let mut starts = Vec::new();
    let Ok(document) = Document::parse(file) else {
        return starts;
    };
    walk(document.as_item(), &FieldPath::default(), &mut |path, item| {
        starts.extend(item.span().map(|span| (span.start, path.clone())));
        // A message about an unknown field points at its name.
        let Some(table) = item.as_table_like() else { return };
        for (name, _) in table.iter().filter(|(_, inner)| inner.is_value()) {
            let span = table.key(name).and_then(Key::span);
            starts.extend(span.map(|span| (span.start, path.key(name))));
        }
    });
    starts
}

impl fmt::Display for DraftMistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let numbered = |name, list| self.path.index_in(list).map(|index| format!("{name} {}", index + 1));
        let named = |name: &str, table| self.path.passes(table).then(|| name.to_owned());
        let part = named("question", "ask").or(named("control", "control"));
        let outer = numbered("step", "step").or(numbered("variant", "variant"));
        match (outer, numbered("choice", "choices").or(part)) {
            (Some(outer), Some(inner)) => write!(f, "{outer}, {inner}: {}", self.message),
            (outer, _) => write!(f, "{}: {}", outer.as_deref().unwrap_or("lesson"), self.message),
        }
    }
}
