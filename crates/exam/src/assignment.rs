//! An assignment: some built-in lessons and challenges, in an order.

use partitura_format::shortened;
use partitura_lesson::challenge::CHALLENGES;
use partitura_lesson::{ListedLesson, Scenario};
use std::fmt;

/// A class assignment: the ids of its lessons and challenges, in order and without duplicates. As text, the ids are
/// separated by commas.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Assignment(pub Vec<&'static str>);

impl Assignment {
    /// Parses a comma-separated list of lesson and challenge ids.
    ///
    /// # Errors
    /// Returns a message about the first unknown id, as a clause for use inside a sentence.
    pub fn parse(text: &str) -> Result<Self, String> {
        let mut assignment = Self::default();
        for name in text.split(',').filter(|name| !name.is_empty()) {
            let challenge = CHALLENGES.iter().map(|(id, _)| *id).find(|id| *id == name);
            let id = challenge.or(ListedLesson::find(name).map(|lesson| lesson.id));
            assignment.add(id.ok_or_else(|| format!("there is no lesson or challenge {:?}", shortened(name, 40)))?);
        }
        Ok(assignment)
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

/// Whether a built-in challenge has that id.
#[must_use]
pub fn is_challenge(id: &str) -> bool {
    CHALLENGES.iter().any(|(known, _)| *known == id)
}

/// Returns the question of the lesson `id`, or the title of the challenge `id`. Empty for an unknown id.
#[must_use]
pub fn title_of(id: &str) -> String {
    let question = ListedLesson::find(id).map(|lesson| lesson.question.to_owned());
    question
        .or_else(|| Some(Scenario::built_in(id)?.title))
        .unwrap_or_default()
}
