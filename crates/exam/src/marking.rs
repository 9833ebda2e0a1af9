//! The state of the *Mark a class* page: the submissions so far, and the simulation runs needed to grade them. The
//! caller decides where those run.

use crate::{Assignment, DesignMarks, StudentSubmission, is_challenge};
use partitura_format::counted;
use partitura_lesson::{Scenario, Solution};
use std::rc::Rc;

/// A warning for teachers about which parts of a submission can be forged.
pub const FORGERY: &str = "Names and guesses can be forged, and a design can be copied. \
                           Its verdict cannot be forged, because it is played again.";

/// A design that one or more students have submitted.
#[derive(Debug, Clone, PartialEq)]
struct SubmittedDesign {
    challenge: &'static str,
    file: String,
    marks: Option<Result<Rc<DesignMarks>, String>>,
}

/// The grading of one class's submissions.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Marking {
    /// The submissions, in the order in which they were added.
    pub submissions: Vec<Rc<StudentSubmission>>,
    /// An error message for each entry that could not be graded.
    pub problems: Vec<String>,
    /// The lessons and challenges of all submitted assignments.
    pub(crate) parts: Assignment,
    pub(crate) lessons: Vec<Rc<(Scenario, Vec<Solution>)>>,
    designs: Vec<SubmittedDesign>,
}

impl Marking {
    /// The maximum number of submissions in a class.
    pub const MAX: usize = 200;

    /// Adds the submissions whose links are in `text`, skipping duplicates. `source` is the file name for error
    /// messages.
    pub fn add(&mut self, source: &str, text: &str) {
        let found = StudentSubmission::all_in(text);
        let mut surplus = 0;
        let mut unlisted_problems = 0;
        if found.is_empty() {
            self.problems.push(format!("{source} has no link of Hand in."));
        }
        for entry in found {
            match entry {
                Ok(hand_in) if self.submissions.iter().any(|known| **known == hand_in) => {}
                Ok(hand_in) if self.submissions.len() < Self::MAX => self.take(hand_in),
                Ok(_) => surplus += 1,
                Err(problem) if self.problems.len() < Self::MAX => self.problems.push(format!("{source}, {problem}.")),
                Err(_) => unlisted_problems += 1,
            }
        }
        if unlisted_problems > 0 {
            let links = counted(unlisted_problems, "more link");
            self.problems.push(format!("{source} has {links} that cannot be read."));
        }
        if surplus > 0 {
            self.problems.push(format!(
                "{source} has {surplus} too many: a class has at most {} hand-ins.",
                Self::MAX
            ));
        }
        self.problems.dedup();
    }

    /// Adds a submission, with the lessons and challenges of its assignment. Its designs are queued for simulation.
    fn take(&mut self, hand_in: StudentSubmission) {
        let Assignment(part_ids) = Assignment::parse(&hand_in.work.assignment).unwrap_or_default();
        for id in part_ids {
            self.parts.add(id);
            // Students who hand in the same file share one simulation.
            if let Some(file) = hand_in.work.design(id)
                && is_challenge(id)
                && self.find(id, file).is_none()
            {
                self.designs.push(SubmittedDesign {
                    challenge: id,
                    file: file.to_owned(),
                    marks: None,
                });
            }
        }
        self.submissions.push(Rc::new(hand_in));
    }

    fn find(&self, challenge: &str, file: &str) -> Option<usize> {
        self.designs
            .iter()
            .position(|one| one.challenge == challenge && one.file == file)
    }

    /// Returns the ids of the assigned lessons whose solutions have not been supplied yet.
    #[must_use]
    pub fn unsolved(&self) -> Vec<&'static str> {
        let mut ids = self.parts.lessons();
        ids.retain(|id| self.lessons.iter().all(|solved| solved.0.id != *id));
        ids
    }

    /// Stores a lesson with its [solutions](Scenario::solutions), so that its guesses can be graded.
    pub fn solve(&mut self, lesson: Scenario, solutions: Vec<Solution>) {
        self.lessons.push(Rc::new((lesson, solutions)));
    }

    /// Returns the challenge id and the file of each submitted design that has not been simulated yet.
    #[must_use]
    pub fn unplayed(&self) -> Vec<(&'static str, String)> {
        let waiting = self.designs.iter().filter(|one| one.marks.is_none());
        waiting.map(|one| (one.challenge, one.file.clone())).collect()
    }

    /// Stores the result of [`DesignMarks::new`] for a submitted design.
    pub fn mark(&mut self, challenge: &str, file: &str, marks: Result<DesignMarks, String>) {
        if let Some(index) = self.find(challenge, file) {
            self.designs[index].marks = Some(marks.map(Rc::new));
        }
    }

    /// Returns the grades of a student's design for `challenge`. `None` if there is no design, or if it has not been
    /// simulated yet.
    pub(crate) fn marks_of(
        &self,
        hand_in: &StudentSubmission,
        challenge: &str,
    ) -> Option<&Result<Rc<DesignMarks>, String>> {
        self.designs[self.find(challenge, hand_in.work.design(challenge)?)?]
            .marks
            .as_ref()
    }
}
