//! The subjects that lessons and practice have in common, as `scenarios/index.toml` lists them.

use crate::practice::Level;

// `SUBJECTS`, made by `build.rs`.
include!(concat!(env!("OUT_DIR"), "/subjects.rs"));

/// A subject with its lessons and its practice questions.
#[derive(Debug, PartialEq, Eq)]
pub struct Subject {
    /// The id under which the user's saved choices refer to the subject.
    pub id: &'static str,
    /// The subject's heading.
    pub title: &'static str,
    /// The subject's lessons in reading order. Never empty.
    pub lessons: &'static [ListedLesson],
    /// The names of the subject's files in `scenarios/questions`, without `.json`.
    pub question_files: &'static [&'static str],
}

/// The index entry of a built-in lesson, which is available without loading the lesson's file.
#[derive(Debug, PartialEq, Eq)]
pub struct ListedLesson {
    /// The lesson's name in links.
    pub id: &'static str,
    /// The question that the lesson answers.
    pub question: &'static str,
    /// The usual term for what the lesson teaches, such as `Rebalance`. Commas separate several terms.
    pub term: &'static str,
    /// The seniority level at which an engineer needs the lesson.
    pub level: Level,
    /// Additional search keywords for the lesson, separated by commas.
    pub words: &'static str,
    /// Whether the lesson's first step only repeats the previous lesson.
    pub has_recap: bool,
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

    /// The step, from 1, at which a reader of the previous lesson enters the one with that id. `None` for its start.
    #[must_use]
    pub fn step_after_recap(id: &str) -> Option<usize> {
        Self::find(id)?.has_recap.then_some(2)
    }
}
