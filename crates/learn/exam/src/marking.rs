//! The state of the *Mark a class* page: the submissions so far, and the simulation runs needed to grade them. The
//! caller decides where those run.

use crate::{Assignment, DesignMarks, StudentSubmission, is_challenge};
use partitura_format::counted;
use partitura_lesson::{Revision, Scenario, Solution};
use std::rc::Rc;

/// A warning for teachers about which parts of a submission can be forged.
pub const FORGERY: &str = "Names and guesses can be forged, and a design can be copied. \
                           Its verdict cannot be forged, because it is played again.";

/// A design that one or more students have submitted.
#[derive(Debug, Clone, PartialEq)]
struct SubmittedDesign {
    challenge: Revision,
    file: String,
    marks: Option<Result<Rc<DesignMarks>, String>>,
}

/// A revision of a lesson, with the right answer for each of its steps.
#[derive(Debug, PartialEq)]
pub(crate) struct SolvedLesson {
    pub(crate) lesson: Scenario,
    pub(crate) solutions: Vec<Solution>,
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
    /// The revisions of those parts that students were given or have guessed in.
    revisions: Vec<Revision>,
    lessons: Vec<Rc<SolvedLesson>>,
    designs: Vec<SubmittedDesign>,
}

impl Marking {
    /// The maximum number of submissions in a class.
    pub const MAX: usize = 200;
    /// The maximum size of a file. All submissions are far smaller, even inside a long chat log.
    pub const MAX_FILE_BYTES: u64 = 16 << 20;
    /// Why a larger file is refused.
    pub const TOO_LARGE: &str = "it is larger than 16 MB, which is the limit";

    /// Adds the submissions whose links are in `text`, skipping duplicates. `source` is the file name for error
    /// messages.
    pub fn add(&mut self, source: &str, text: &str) {
        let found = StudentSubmission::all_in(text);
        let mut surplus = 0;
        let mut unlisted_problems = 0;
        let has_no_link = format!("{source} has no link of Hand in.");
        self.problems.retain(|problem| *problem != has_no_link);
        if found.is_empty() {
            self.problems.push(has_no_link);
        }
        for entry in found {
            match entry {
                Ok(hand_in) if self.submissions.iter().any(|known| **known == hand_in) => {}
                Ok(hand_in) if self.submissions.len() < Self::MAX => {
                    // The student has sent a good link in place of a damaged one.
                    let of_student = format!("({}): ", hand_in.name.replace([';', '#'], " "));
                    self.problems.retain(|problem| !problem.contains(&of_student));
                    self.take(hand_in);
                }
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
        for &part in &hand_in.parts {
            self.add_revision(part);
            // Students who hand in the same file share one simulation.
            if let Some(file) = hand_in.work.design(part.id())
                && is_challenge(part.id())
                && self.find(part, file).is_none()
            {
                self.designs.push(SubmittedDesign {
                    challenge: part,
                    file: file.to_owned(),
                    marks: None,
                });
            }
        }
        // A lesson may have changed between a guess and the hand-in.
        for (lesson, _, guess) in hand_in.work.guesses() {
            if let Some(revision) = Revision::find(lesson, guess.revision) {
                self.add_revision(revision);
            }
        }
        self.submissions.push(Rc::new(hand_in));
    }

    fn add_revision(&mut self, revision: Revision) {
        self.parts.add(revision.id());
        if !self.revisions.contains(&revision) {
            self.revisions.push(revision);
        }
    }

    /// Returns the revisions of a lesson or challenge that the class has worked on, the newest first.
    pub(crate) fn revisions_of(&self, id: &str) -> Vec<Revision> {
        let mut revisions = self.revisions.clone();
        revisions.retain(|revision| revision.id() == id);
        tiny_sort::stable::sort_by_key(&mut revisions, |revision| u32::MAX - revision.number());
        revisions
    }

    /// Returns that revision of a lesson, once its solutions have been supplied.
    pub(crate) fn solved(&self, id: &str, revision: u32) -> Option<&SolvedLesson> {
        let mut lessons = self.lessons.iter().map(Rc::as_ref);
        lessons.find(|solved| solved.lesson.id == id && solved.lesson.revision == revision)
    }

    fn find(&self, challenge: Revision, file: &str) -> Option<usize> {
        self.designs
            .iter()
            .position(|one| one.challenge == challenge && one.file == file)
    }

    /// Returns the revisions of lessons whose solutions have not been supplied yet.
    #[must_use]
    pub fn unsolved(&self) -> Vec<Revision> {
        let mut lessons = self.revisions.clone();
        lessons.retain(|one| !is_challenge(one.id()) && self.solved(one.id(), one.number()).is_none());
        lessons
    }

    /// Stores a lesson with its [solutions](Scenario::solutions), so that its guesses can be graded.
    pub fn solve(&mut self, lesson: Scenario, solutions: Vec<Solution>) {
        self.lessons.push(Rc::new(SolvedLesson { lesson, solutions }));
    }

    /// Returns the challenge and the file of each submitted design that has not been simulated yet.
    #[must_use]
    pub fn unplayed(&self) -> Vec<(Revision, String)> {
        let waiting = self.designs.iter().filter(|one| one.marks.is_none());
        waiting.map(|one| (one.challenge, one.file.clone())).collect()
    }

    /// Stores the result of [`DesignMarks::in_revision`] for a submitted design.
    pub fn mark(&mut self, challenge: Revision, file: &str, marks: Result<DesignMarks, String>) {
        if let Some(index) = self.find(challenge, file) {
            self.designs[index].marks = Some(marks.map(Rc::new));
        }
    }

    /// Returns the grades of a student's design for `challenge`. `None` if there is no design, or if it has not been
    /// simulated yet.
    pub(crate) fn marks_of(
        &self,
        hand_in: &StudentSubmission,
        challenge: Revision,
    ) -> Option<&Result<Rc<DesignMarks>, String>> {
        self.designs[self.find(challenge, hand_in.design_for(challenge)?)?]
            .marks
            .as_ref()
    }
}
