//! Stores a student's work on each assignment.

use partitura_run::guess::GivenAnswer;
use serde::{Deserialize, Serialize};

/// A student's work on one assignment. It is stored as JSON in browsers and submissions, so the names of its fields
/// must not change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AssignmentWork {
    /// The [`Assignment`](crate::Assignment) as text: its comma-separated ids.
    pub assignment: String,
    /// The student's first answers, each as lesson id, step index and answer.
    guesses: Vec<(String, usize, GivenAnswer)>,
    /// The student's latest designs, each as challenge id and design file.
    designs: Vec<(String, String)>,
}

impl AssignmentWork {
    /// Returns the student's first answer to the question of a lesson step, if any. `step` counts from 0.
    #[must_use]
    pub fn guess(&self, lesson: &str, step: usize) -> Option<GivenAnswer> {
        let found = self
            .guesses
            .iter()
            .find(|(id, index, _)| id == lesson && *index == step);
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
pub struct Homework(Vec<AssignmentWork>);

impl Homework {
    /// Returns the work on `assignment`, or blank work if it was never opened. An empty string means the latest
    /// assignment.
    #[must_use]
    pub fn on(&self, assignment: &str) -> AssignmentWork {
        let found = self
            .0
            .iter()
            .find(|work| assignment.is_empty() || work.assignment == assignment);
        found.cloned().unwrap_or_else(|| AssignmentWork {
            assignment: assignment.to_owned(),
            ..AssignmentWork::default()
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
            work.guesses.clear();
            work.designs.clear();
        }
    }

    /// Returns the work on each assignment that includes the lesson or challenge `id`, the latest first.
    fn with_part(&mut self, id: &str) -> impl Iterator<Item = &mut AssignmentWork> {
        self.0
            .iter_mut()
            .filter(move |work| work.assignment.split(',').any(|part| part == id))
    }

    /// Records an answer to a lesson step in every assignment with that lesson. Only the first answer counts, even if
    /// it was *Show me*.
    pub fn note_guess(&mut self, lesson: &str, step: usize, given: GivenAnswer) {
        for work in self.with_part(lesson).filter(|work| work.guess(lesson, step).is_none()) {
            work.guesses.push((lesson.to_owned(), step, given));
        }
    }

    /// Stores `file` as the design for `challenge`, in the latest assignment that includes the challenge.
    pub fn note_design(&mut self, challenge: &str, file: String) {
        if let Some(work) = self.with_part(challenge).next() {
            work.designs.retain(|(id, _)| id != challenge);
            work.designs.push((challenge.to_owned(), file));
        }
    }
}
