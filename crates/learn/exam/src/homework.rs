//! Stores a student's work on each assignment.
//!
//! The types are stored as JSON in browsers and hand-ins, so the names of their fields must not change. They contain
//! objects and no arrays, so that the work of two tabs can be merged key by key.

use crate::Assignment;
use partitura_engine::base::ShortMap;
use partitura_lesson::{NamedAnswer, Scenario};
use partitura_run::controls::guess::GivenAnswer;
use serde::{Deserialize, Serialize};

/// A student's first answer to a question.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FirstAnswer {
    /// The number of the lesson's revision in which the student saw the question.
    pub revision: u32,
    /// What the student answered.
    pub answer: NamedAnswer,
}

/// A student's work on one assignment.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct AssignmentWork {
    /// The [key](Assignment::key) of the assignment.
    pub assignment: String,
    /// The assignment that was opened last has the highest number.
    pub(crate) opened: u64,
    /// The student's first answers, by `lesson/question`.
    guesses: ShortMap<String, FirstAnswer>,
    /// The files of the student's latest designs, by challenge id.
    pub(crate) designs: ShortMap<String, String>,
}

impl AssignmentWork {
    /// Returns blank work on an assignment.
    pub(crate) fn new(assignment: &str) -> Self {
        Self {
            assignment: assignment.to_owned(),
            ..Self::default()
        }
    }

    /// Returns the student's first answer to the lesson's question with that [name](partitura_lesson::Ask::name).
    #[must_use]
    pub fn guess(&self, lesson: &str, question: &str) -> Option<&FirstAnswer> {
        self.guesses.get(&format!("{lesson}/{question}"))
    }

    /// All first answers, each after the id of its lesson and the name of its question.
    pub(crate) fn guesses(&self) -> impl Iterator<Item = (&str, &str, &FirstAnswer)> {
        self.guesses.iter().map(|(key, guess)| {
            let (lesson, question) = key.split_once('/').unwrap_or((key, ""));
            (lesson, question, guess)
        })
    }

    /// Records an answer, unless the question has one.
    pub(crate) fn note_guess(&mut self, lesson: &str, question: &str, guess: FirstAnswer) {
        self.guesses.or_insert_with(format!("{lesson}/{question}"), || guess);
    }

    /// The file of the design for a challenge.
    #[must_use]
    pub fn design(&self, challenge: &str) -> Option<&str> {
        self.designs.get(challenge).map(String::as_str)
    }

    /// Whether the assignment includes the lesson or challenge `id`, also in place of a merged lesson.
    fn has_part(&self, id: &str) -> bool {
        Assignment::names(&self.assignment).any(|name| Assignment::parts_for(name).contains(&id))
    }
}

/// The work on each assignment that was opened, by the assignment's [key](Assignment::key).
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Homework(pub(crate) ShortMap<String, AssignmentWork>);

impl Homework {
    /// Returns the work on `assignment`, or blank work if it was never opened. An empty string means the latest
    /// assignment.
    #[must_use]
    pub fn on(&self, assignment: &str) -> AssignmentWork {
        let found = if assignment.is_empty() {
            self.latest(None)
        } else {
            self.0.get(assignment)
        };
        found.cloned().unwrap_or_else(|| AssignmentWork::new(assignment))
    }

    /// Returns the work that was opened last. With a `part`, only the assignments that include it count.
    fn latest(&self, part: Option<&str>) -> Option<&AssignmentWork> {
        let candidates = self.0.values().filter(|work| part.is_none_or(|id| work.has_part(id)));
        candidates.max_by_key(|work| work.opened)
    }

    /// Returns the work that a tab means by the lesson or challenge `part`: that on the assignment which the tab has
    /// `shown`, if it includes the part. Otherwise it is the latest work with that part.
    fn for_part(&self, shown: &str, part: &str) -> Option<&AssignmentWork> {
        let work = self.0.get(shown).filter(|work| work.has_part(part));
        work.or_else(|| self.latest(Some(part)))
    }

    /// Makes that assignment the latest one.
    pub fn open(&mut self, assignment: &str) {
        let latest = self.on("");
        if latest.assignment != assignment {
            let work = self
                .0
                .or_insert_with(assignment.to_owned(), || AssignmentWork::new(assignment));
            work.opened = latest.opened.saturating_add(1);
        }
    }

    /// Forgets the work on an assignment, for the next student at this browser.
    pub fn begin_again(&mut self, assignment: &str) {
        if let Some(work) = self.0.get_mut(assignment) {
            work.guesses.clear();
            work.designs.clear();
        }
    }

    /// Records an answer to a built-in lesson's step (from 0) in every assignment with that lesson. Only the first
    /// answer counts, even if it was *Show me*.
    pub fn note_guess(&mut self, lesson: &Scenario, step: usize, given: GivenAnswer) {
        let ask = lesson.steps.get(step).and_then(|step| step.ask.as_ref());
        let Some(ask) = ask else { return };
        let Some(answer) = given.to_named(ask) else { return };
        let guess = FirstAnswer {
            revision: lesson.revision,
            answer,
        };
        for work in self.0.values_mut().filter(|work| work.has_part(&lesson.id)) {
            work.note_guess(&lesson.id, &ask.name, guess.clone());
        }
    }

    /// Whether any assignment includes the lesson or challenge `id`.
    #[must_use]
    pub fn includes(&self, id: &str) -> bool {
        self.latest(Some(id)).is_some()
    }

    /// Returns the first answer to a lesson's question, for a tab that has last `shown` that assignment.
    #[must_use]
    pub fn first_answer(&self, shown: &str, lesson: &str, question: &str) -> Option<&NamedAnswer> {
        Some(&self.for_part(shown, lesson)?.guess(lesson, question)?.answer)
    }

    /// Stores `file` as the design for `challenge`, for a tab that has last `shown` that assignment.
    /// Returns the design that it replaces.
    pub fn note_design(&mut self, shown: &str, challenge: &str, file: String) -> Option<String> {
        let key = self.for_part(shown, challenge)?.assignment.clone();
        self.0.get_mut(&key)?.designs.insert(challenge.to_owned(), file)
    }
}
