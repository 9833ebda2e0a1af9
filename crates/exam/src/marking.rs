//! *Mark a class*: the hand-ins so far, and the runs that they need. The caller plays those where it likes.

use crate::{Assignment, DesignMarks, HandIn, is_challenge};
use partitura_lesson::{Scenario, Solution};
use std::rc::Rc;

/// What a teacher must know about the marks.
pub const FORGERY: &str = "Names and guesses can be forged, and a design can be copied. \
                           Its verdict cannot be forged, because it is played again.";

/// A design that was handed in, by one student or by several.
#[derive(Debug, Clone, PartialEq)]
struct HandedDesign {
    challenge: &'static str,
    file: String,
    marks: Option<Result<Rc<DesignMarks>, String>>,
}

/// The marking of one class.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Marking {
    /// In the order in which they came.
    pub hand_ins: Vec<Rc<HandIn>>,
    /// A sentence for each entry that is not marked.
    pub problems: Vec<String>,
    /// The parts of all their assignments.
    pub(crate) parts: Assignment,
    pub(crate) lessons: Vec<Rc<(Scenario, Vec<Solution>)>>,
    designs: Vec<HandedDesign>,
}

impl Marking {
    /// The most hand-ins.
    pub const MAX: usize = 200;

    /// Adds the hand-ins of a text. One that is there already is left out. `source` is the name of its file.
    pub fn add(&mut self, source: &str, text: &str) {
        let (found, mut surplus) = (HandIn::all_in(text), 0);
        if found.is_empty() {
            self.problems.push(format!("{source} has no link of Hand in."));
        }
        for entry in found {
            match entry {
                Ok(hand_in) if self.hand_ins.iter().any(|known| **known == hand_in) => {}
                Ok(hand_in) if self.hand_ins.len() < Self::MAX => self.take(hand_in),
                Err(problem) if self.problems.len() < Self::MAX => self.problems.push(format!("{source}, {problem}.")),
                _ => surplus += 1,
            }
        }
        if surplus > 0 {
            self.problems.push(format!(
                "{source} has {surplus} too many: a class has at most {} hand-ins.",
                Self::MAX
            ));
        }
        self.problems.dedup();
    }

    fn take(&mut self, hand_in: HandIn) {
        for id in Assignment::parse(&hand_in.work.assignment).unwrap_or_default().0 {
            self.parts.add(id);
            let file = hand_in
                .work
                .design(id)
                .filter(|file| is_challenge(id) && self.find(id, file).is_none());
            self.designs.extend(file.map(|file| HandedDesign {
                challenge: id,
                file: file.to_owned(),
                marks: None,
            }));
        }
        self.hand_ins.push(Rc::new(hand_in));
    }

    fn find(&self, challenge: &str, file: &str) -> Option<usize> {
        self.designs
            .iter()
            .position(|one| one.challenge == challenge && one.file == file)
    }

    /// The ids of the lessons whose answers are not known yet.
    #[must_use]
    pub fn unsolved(&self) -> Vec<&'static str> {
        let mut ids = self.parts.lessons();
        ids.retain(|id| self.lessons.iter().all(|solved| solved.0.id != *id));
        ids
    }

    /// Takes a lesson with its [solutions](Scenario::solutions).
    pub fn solve(&mut self, lesson: Scenario, solutions: Vec<Solution>) {
        self.lessons.push(Rc::new((lesson, solutions)));
    }

    /// The challenge and the file of each design that is not played yet.
    #[must_use]
    pub fn unplayed(&self) -> Vec<(&'static str, String)> {
        let waiting = self.designs.iter().filter(|one| one.marks.is_none());
        waiting.map(|one| (one.challenge, one.file.clone())).collect()
    }

    /// Takes what [`DesignMarks::new`] has said about one of them.
    pub fn mark(&mut self, challenge: &str, file: &str, marks: Result<DesignMarks, String>) {
        if let Some(index) = self.find(challenge, file) {
            self.designs[index].marks = Some(marks.map(Rc::new));
        }
    }

    /// `None` without a design, and until it is played.
    pub(crate) fn marks_of(&self, hand_in: &HandIn, challenge: &str) -> Option<&Result<Rc<DesignMarks>, String>> {
        self.designs[self.find(challenge, hand_in.work.design(challenge)?)?]
            .marks
            .as_ref()
    }
}
