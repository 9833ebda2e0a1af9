//! What a student has done for each assignment.

use partitura_run::guess::Given;
use serde::{Deserialize, Serialize};

/// The work on one assignment. Browsers and hand-ins have it as JSON, so the names of its fields must not change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Work {
    /// The text of its [`Assignment`](crate::Assignment).
    pub assignment: String,
    /// The id of a lesson, a step from 0, and the first answer there.
    guesses: Vec<(String, usize, Given)>,
    /// The id of a challenge, and the file of the last design for it.
    designs: Vec<(String, String)>,
}

impl Work {
    /// The first answer at a step, from 0.
    #[must_use]
    pub fn guess(&self, lesson: &str, step: usize) -> Option<Given> {
        let found = self
            .guesses
            .iter()
            .find(|(id, place, _)| id == lesson && *place == step);
        found.map(|(.., given)| *given)
    }

    /// The file of the design for a challenge.
    #[must_use]
    pub fn design(&self, challenge: &str) -> Option<&str> {
        self.designs
            .iter()
            .find(|(id, _)| id == challenge)
            .map(|(_, file)| file.as_str())
    }
}

/// The work on each assignment that was opened, the latest first.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Homework(Vec<Work>);

impl Homework {
    /// The work on the assignment with that text. An empty text means the latest one.
    #[must_use]
    pub fn on(&self, assignment: &str) -> Work {
        let found = self
            .0
            .iter()
            .find(|work| assignment.is_empty() || work.assignment == assignment);
        found.cloned().unwrap_or_else(|| Work {
            assignment: assignment.to_owned(),
            ..Work::default()
        })
    }

    /// Makes that assignment the latest one.
    pub fn open(&mut self, assignment: &str) {
        let work = self.on(assignment);
        self.0.retain(|other| other.assignment != work.assignment);
        self.0.insert(0, work);
    }

    /// Forgets the work on the latest assignment, for the next student at this browser.
    pub fn begin_again(&mut self) {
        if let Some(work) = self.0.first_mut() {
            (work.guesses, work.designs) = Default::default();
        }
    }

    fn with_part(&mut self, id: &str) -> impl Iterator<Item = &mut Work> {
        self.0
            .iter_mut()
            .filter(move |work| work.assignment.split(',').any(|part| part == id))
    }

    /// Only the first answer counts, also if it was *Show me*.
    pub fn note_guess(&mut self, lesson: &str, step: usize, given: Given) {
        for work in self.with_part(lesson).filter(|work| work.guess(lesson, step).is_none()) {
            work.guesses.push((lesson.to_owned(), step, given));
        }
    }

    /// Replaces the design in the latest assignment with that challenge.
    pub fn note_design(&mut self, challenge: &str, file: String) {
        if let Some(work) = self.with_part(challenge).next() {
            work.designs.retain(|(id, _)| id != challenge);
            work.designs.push((challenge.to_owned(), file));
        }
    }
}
