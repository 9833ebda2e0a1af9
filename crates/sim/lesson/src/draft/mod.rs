//! A lesson that an author is still writing: its file, and the changes that the editor can make to it.
//!
//! **Invariant:** no change loses a comment, and a field that no form shows stays as it is. The comments of a removed
//! part stay where that part was.

mod comments;
mod control;
mod field;
mod keys;
mod list;
mod marks;
mod metric;
mod mistake;
mod path;
mod picture;
mod question;
mod run;
mod steps;
mod store;
mod stored_json;
mod upgrade;

pub use control::ControlExample;
pub use marks::DraftHighlight;
pub use mistake::DraftMistake;
pub use path::FieldPath;
pub(crate) use path::Segment;
pub use question::ObservedMetric;
pub use run::ScriptEntry;
pub use steps::StepRecording;
pub use store::{Drafts, StoredDraft};

use crate::file::parse::SCRIPT;
use crate::file::write::escape_markup;
use crate::name::slug;
use crate::{Scenario, ScenarioError};
use keys::KeySpellings;
use partitura_engine::base::SECOND;
use std::fmt;
use toml_edit::{DocumentMut, Item};

/// The file of a lesson, which may be unfinished. `Display` writes it as it is, and [`Draft::file`] completes it.
#[derive(Debug, Clone)]
pub struct Draft {
    document: DocumentMut,
    spellings: KeySpellings,
    /// Whether the original file has CRLF line ends. They must be restored, because `toml_edit` writes only LF.
    has_crlf: bool,
    /// What was left out of an older file when it was opened, until the author has been told.
    left_out: Vec<ScenarioError>,
}

impl Default for Draft {
    /// A lesson without a run and without steps.
    fn default() -> Self {
        let mut document = DocumentMut::new();
        document["format"] = toml_edit::value(1);
        Self {
            document,
            spellings: KeySpellings::default(),
            has_crlf: false,
            left_out: Vec::new(),
        }
    }
}

impl Draft {
    /// The title of a lesson that has none yet.
    pub const UNTITLED: &str = "My lesson";

    /// Opens a lesson's file, in today's form. It may have mistakes, as long as the forms can show its fields.
    ///
    /// # Errors
    ///
    /// The mistakes of the file, one a line, as `Line 2: …`.
    pub fn open(file: &str) -> Result<Self, String> {
        let draft = Self::parse(file).filter(Self::fits_forms).map(Self::upgraded);
        draft.ok_or_else(|| {
            let Err(errors) = Scenario::parse(file) else {
                return "The editor cannot read how this file is written.".to_owned();
            };
            let lines = errors.iter().map(with_line);
            let lines: Vec<String> = lines.chain(errors.unread().map(str::to_owned)).collect();
            lines.join("\n")
        })
    }

    fn parse(file: &str) -> Option<Self> {
        let (text, spellings) = keys::quote(&file.replace("\r\n", "\n"))?;
        Some(Self {
            document: text.parse().ok()?,
            spellings,
            has_crlf: file.contains("\r\n"),
            left_out: Vec::new(),
        })
    }

    /// Whether the file has format 1, and the fields that the editor's forms expect to be lists and tables have those
    /// types. A missing list or table fits.
    fn fits_forms(&self) -> bool {
        let is_table = |path: &FieldPath| self.item(path).is_none_or(Item::is_table_like);
        let is_list = |path: &FieldPath| self.item(path).is_none_or(|item| list::len(item).is_some());
        let has_tables = |path: &FieldPath| is_list(path) && self.entries(path).iter().all(is_table);
        let question_fits = |ask: FieldPath| {
            let choices = ask.key("choices");
            (is_table(&ask) && is_table(&ask.key("number")) && has_tables(&choices))
                && (self.entries(&choices).iter()).all(|choice| has_tables(&choice.key("when")))
        };
        let step_fits = |step: &FieldPath| {
            question_fits(step.key("ask")) && is_table(&step.key("control")) && is_list(&step.key("draw"))
        };
        let steps = FieldPath::new("step");
        let script = FieldPath::new("script");
        self.text(&FieldPath::new("format")) == "1"
            && is_list(&FieldPath::new("remember"))
            && has_tables(&steps)
            && self.entries(&steps).iter().all(step_fits)
            && is_table(&script)
            && SCRIPT.iter().all(|name| has_tables(&script.key(name)))
    }

    /// The title, or [`Draft::UNTITLED`].
    #[must_use]
    pub fn title(&self) -> String {
        match self.text(&FieldPath::new("title")).trim() {
            "" => Self::UNTITLED.to_owned(),
            title => title.to_owned(),
        }
    }

    /// Sets the title, and the id that follows from it.
    pub fn set_title(&mut self, title: &str) {
        self.set_text(&FieldPath::new("title"), title);
        self.set_text(&FieldPath::new("id"), &id_from_title(&self.title()));
    }

    fn id(&self) -> String {
        match self.text(&FieldPath::new("id")) {
            id if id.is_empty() => id_from_title(&self.title()),
            id => id,
        }
    }

    /// The name for a download: `my-lesson.toml`.
    #[must_use]
    pub fn file_name(&self) -> String {
        format!("{}.toml", self.id())
    }

    /// Returns the completed file, to play or to save. Fields that the author has emptied are left out, a missing
    /// title, id or summary is filled in, and the run lasts at least until the end of the last step.
    #[must_use]
    pub fn file(&self) -> String {
        let mut draft = self.clone();
        draft.remove_empty_fields();
        let title = self.title();
        for (name, text) in [("id", self.id()), ("summary", escape_markup(&title)), ("title", title)] {
            let path = FieldPath::new(name);
            if draft.text(&path).trim().is_empty() {
                draft.set_text(&path, &text);
            }
        }
        let until = FieldPath::new("until");
        let end_us = self.end_of_steps();
        if !self.has(&until) || self.micros(&until).is_some_and(|until_us| until_us < end_us) {
            // Round up to whole seconds, and to at least one.
            draft.set_micros(&until, end_us.div_ceil(SECOND).max(1).saturating_mul(SECOND));
        }
        draft.to_string()
    }

    /// Removes the fields that the author has emptied in the editor's forms, and the list `remember` if it is empty.
    fn remove_empty_fields(&mut self) {
        let mut empty = Vec::new();
        path::walk(self.document.as_item(), &FieldPath::default(), &mut |path, item| {
            // The forms edit the top-level fields, the steps and `remember`. All other fields stay as they were
            // written.
            let has_form = path.len() == 1 || path.starts_with("step") || path.starts_with("remember");
            if has_form && item.as_str() == Some("") {
                empty.push(path.clone());
            }
        });
        // From the end, so that the indexes stay valid.
        empty.iter().rev().for_each(|path| self.remove(path));
        let remember = FieldPath::new("remember");
        if self.entries(&remember).is_empty() {
            self.remove(&remember);
        }
    }
}

impl fmt::Display for Draft {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let text = keys::unquote(&self.document.to_string(), &self.spellings);
        f.write_str(&if self.has_crlf {
            text.replace('\n', "\r\n")
        } else {
            text
        })
    }
}

fn with_line(error: &ScenarioError) -> String {
    format!("Line {}: {}", error.line, error.message)
}

/// Converts a title to a slug: `Übung 3: acks` gives `ubung-3-acks`.
fn id_from_title(title: &str) -> String {
    let id = slug(title, usize::MAX);
    match id.is_empty() {
        true => "lesson".to_owned(),
        false => id,
    }
}

#[cfg(test)]
mod properties;
#[cfg(test)]
mod tests;
