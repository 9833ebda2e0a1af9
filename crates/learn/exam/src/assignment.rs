//! An assignment: some built-in lessons and challenges, in an order.

use partitura_format::{listed, shortened};
use partitura_lesson::challenge::CHALLENGES;
use partitura_lesson::{ListedLesson, MovedLesson, Scenario};
use std::fmt;

/// A class assignment: the ids of its lessons and challenges, in order and without duplicates. As text, the ids are
/// separated by commas.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Assignment(pub Vec<&'static str>);

impl Assignment {
    /// Parses a comma-separated list of lesson and challenge ids. A merged lesson stands for those that have its steps.
    ///
    /// # Errors
    /// Returns a message about the first unknown id, as a clause for use inside a sentence.
    pub fn parse(text: &str) -> Result<Self, String> {
        let mut assignment = Self::default();
        for name in Self::names(text) {
            let parts = Self::parts_for(name);
            if parts.is_empty() {
                return Err(format!("there is no lesson or challenge {:?}", shortened(name, 40)));
            }
            parts.into_iter().for_each(|id| assignment.add(id));
        }
        Ok(assignment)
    }

    /// Returns the text under which a browser keeps the work on the assignment in `text`. It has the ids as the teacher
    /// chose them, so that it stays the same when lessons are merged.
    #[must_use]
    pub fn key(text: &str) -> String {
        Self::distinct_names(text).join(",")
    }

    /// Returns a sentence for each merged lesson in `text`, which says where it is now.
    #[must_use]
    pub fn merge_notes(text: &str) -> Vec<String> {
        let merged = Self::distinct_names(text).into_iter().filter_map(MovedLesson::find);
        merged.map(merge_note).collect()
    }

    pub(crate) fn names(text: &str) -> impl Iterator<Item = &str> {
        text.split(',').filter(|name| !name.is_empty())
    }

    fn distinct_names(text: &str) -> Vec<&str> {
        let mut names = Vec::new();
        for name in Self::names(text) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// Returns the ids of today's lessons and challenges that `name` stands for. Empty if it is unknown.
    pub(crate) fn parts_for(name: &str) -> Vec<&'static str> {
        if let Some(merged) = MovedLesson::find(name) {
            return merged.successors();
        }
        let challenge = CHALLENGES.iter().map(|(id, _)| *id).find(|id| *id == name);
        Vec::from_iter(challenge.or(ListedLesson::find(name).map(|lesson| lesson.id)))
    }

    /// Appends a lesson or challenge, unless the assignment already has it.
    pub fn add(&mut self, id: &'static str) {
        if !self.0.contains(&id) {
            self.0.push(id);
        }
    }

    /// The ids of its lessons.
    #[must_use]
    pub fn lessons(&self) -> Vec<&'static str> {
        self.0.iter().copied().filter(|id| !is_challenge(id)).collect()
    }
}

impl fmt::Display for Assignment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.join(","))
    }
}

pub(crate) fn merge_note(lesson: &MovedLesson) -> String {
    format!(
        "The lesson {} is now a part of {}.",
        lesson.id,
        listed(lesson.successors())
    )
}

/// Whether a built-in challenge has that id.
#[must_use]
pub fn is_challenge(id: &str) -> bool {
    CHALLENGES.iter().any(|(known, _)| *known == id)
}

/// Returns the question of the lesson `id`, or the title of the challenge `id`. A merged lesson has only its id.
#[must_use]
pub fn title_of(id: &str) -> String {
    let question = ListedLesson::find(id).map(|lesson| lesson.question.to_owned());
    question
        .or_else(|| Some(Scenario::built_in(id)?.title))
        .unwrap_or_else(|| id.to_owned())
}
