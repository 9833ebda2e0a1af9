//! The subjects that lessons and practice have in common, as `scenarios/index.toml` lists them.

use crate::practice::Level;

// `SUBJECTS`, made by `build.rs`.
include!(concat!(env!("OUT_DIR"), "/subjects.rs"));

/// A subject with its lessons and its practice questions.
#[derive(Debug, PartialEq, Eq)]
pub struct Subject {
    /// The subject's name in stored choices.
    pub id: &'static str,
    /// The subject's heading.
    pub title: &'static str,
    /// In reading order, and never empty.
    pub lessons: &'static [ListedLesson],
    /// The names of its files in `scenarios/questions`, without `.json`.
    pub question_files: &'static [&'static str],
}

/// What is known about a built-in lesson without its file.
#[derive(Debug, PartialEq, Eq)]
pub struct ListedLesson {
    /// The lesson's name in links.
    pub id: &'static str,
    /// The question that it answers.
    pub question: &'static str,
    /// The usual name of what it teaches, such as `Rebalance`. Commas separate several names.
    pub term: &'static str,
    /// The level of the job that needs it.
    pub level: Level,
    /// What else people type to find it, with commas between.
    pub words: &'static str,
}

impl ListedLesson {
    /// All built-in lessons, in reading order.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        SUBJECTS.iter().flat_map(|subject| subject.lessons)
    }

    /// The built-in lesson with that id.
    #[must_use]
    pub fn find(id: &str) -> Option<&'static Self> {
        Self::all().find(|lesson| lesson.id == id)
    }
}
