//! A mock interview. It follows the course of a real one: requirements, an estimate, a design, follow-ups about that
//! design, an incident, and two closing questions.

mod estimate;
mod report;
mod requirements;
mod rubric;
mod runs;
mod stored;
#[cfg(test)]
mod tests;

pub use estimate::Estimate;
pub use report::{MockReport, ReportLine};
pub use requirements::Clarification;
pub use rubric::{Criterion, RUBRIC};
pub use runs::{MockRuns, MockSubmission};
pub use stored::ReportLinkError;

use crate::{FixOutcome, Incident};
use partitura_lesson::Scenario;
use partitura_lesson::challenge::CHALLENGES;
use partitura_lesson::practice::{COMMON, Level, MadePoints, QuestionBank};
use rand::seq::SliceRandom;
use rand::{Rng, RngExt};
use serde::{Deserialize, Serialize};

const QUESTIONS: usize = 2;

/// The state of a mock interview: what was asked and answered. It is stored as JSON in browsers and links, so a change
/// of its fields needs a new version of both.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MockInterview {
    /// The level of the role, which decides the challenge and the questions.
    pub level: Level,
    /// The id of the challenge.
    pub challenge: String,
    /// The seed that picks the estimation question and the follow-ups. `None` in an interview from an earlier version.
    #[serde(default)]
    pub seed: Option<u64>,
    /// The clarifying questions that the candidate has asked, in order.
    #[serde(default)]
    pub clarifications: Vec<Clarification>,
    /// The estimate as it was typed. `None` until it is given.
    #[serde(default)]
    pub estimate: Option<String>,
    /// The file of the design; empty until the candidate has changed something.
    pub design: String,
    /// The file of the design at its first test. `None` until then.
    #[serde(default)]
    pub first_design: Option<String>,
    /// How often the design was tested.
    #[serde(default)]
    pub tests: u32,
    /// The indexes of the requirements whose hints were opened, each once.
    #[serde(default)]
    pub hints: Vec<usize>,
    /// The titles of the objections whose fixes were opened, each once. They count as hints.
    #[serde(default)]
    pub opened_objections: Vec<String>,
    /// The index of the chosen answer, for each answered follow-up question.
    pub choices: Vec<usize>,
    /// The seed of the incident that takes the place of the last follow-up question. `None` in an interview from an
    /// earlier version.
    #[serde(default)]
    pub incident: Option<u32>,
    /// The id of the cause that the candidate has named for the incident.
    #[serde(default)]
    pub named_cause: Option<String>,
    /// The first fix that the candidate has played for the incident.
    #[serde(default)]
    pub first_fix: Option<TriedFix>,
    /// The ids of the closing questions.
    pub questions: Vec<String>,
    /// The points that the candidate has ticked, for each answered closing question.
    pub points: Vec<MadePoints>,
    /// The points that are ticked so far for the open closing question. `None` until its answer is revealed.
    #[serde(default)]
    pub open_points: Option<MadePoints>,
    /// The current stage of the interview.
    pub stage: MockStage,
    /// The time so far, without the pauses.
    pub used_ms: u64,
    /// Whether the interview's clock is paused.
    pub is_paused: bool,
}

/// A fix for the incident of a [`MockInterview`], with its result.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TriedFix {
    /// The label of the fix's button.
    pub title: String,
    /// Whether the fix was right or acceptable. Stored interviews have this name.
    pub works: bool,
}

/// A stage of the mock interview. The variants are in chronological order.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum MockStage {
    /// The candidate asks clarifying questions.
    Requirements,
    /// The candidate estimates one number.
    Estimate,
    /// The candidate builds the design. It can change only in this stage.
    Design,
    /// The candidate answers the follow-up question at this index.
    FollowUp(usize),
    /// The candidate finds the cause of an incident.
    Incident,
    /// The candidate answers the next open closing question.
    Questions,
    /// The interview is over.
    Report,
}

impl MockInterview {
    /// The intended duration of an interview.
    pub const SECONDS: u64 = 30 * 60;

    /// Starts an interview with a random challenge of `level`, and random common questions on different subjects.
    pub fn new(level: Level, bank: &QuestionBank, random: &mut impl Rng) -> Self {
        let mut common = COMMON;
        let mut challenges = CHALLENGES.map(|(id, _)| id);
        common.shuffle(random);
        challenges.shuffle(random);

        let mut questions = Vec::<String>::new();
        let subject = |id: &str| bank.subject_of(id).map(|subject| &subject.id);
        for id in common
            .into_iter()
            .filter(|id| bank.find(id).is_some_and(|one| one.level == level))
        {
            if questions.len() < QUESTIONS && questions.iter().all(|other| subject(other) != subject(id)) {
                questions.push(id.to_owned());
            }
        }

        let level_of = |id: &str| Some(Scenario::built_in(id)?.challenge?.level);
        let challenge = challenges.into_iter().find(|id| level_of(id) == Some(level));
        Self {
            level,
            challenge: challenge.unwrap_or(challenges[0]).to_owned(),
            // Only 32 bits, so that JavaScript can read the number exactly.
            seed: Some(random.next_u32().into()),
            clarifications: Vec::new(),
            estimate: None,
            design: String::new(),
            first_design: None,
            tests: 0,
            hints: Vec::new(),
            opened_objections: Vec::new(),
            choices: Vec::new(),
            // The seed of the incident that the candidate must diagnose.
            incident: Some(random.random_range(0..Incident::SEEDS)),
            named_cause: None,
            first_fix: None,
            questions,
            points: Vec::new(),
            open_points: None,
            stage: MockStage::Requirements,
            used_ms: 0,
            is_paused: false,
        }
    }

    /// Whether only the report remains.
    #[must_use]
    pub fn is_over(&self) -> bool {
        self.stage == MockStage::Report
    }

    /// Asks the interviewer, unless the candidate has asked that before, or has used up the questions.
    pub fn ask(&mut self, question: Clarification) {
        if self.clarifications.len() < Clarification::MAX_ASKED && !self.clarifications.contains(&question) {
            self.clarifications.push(question);
        }
    }

    /// Counts a test of the design, and keeps `file` if it is the first test.
    pub fn note_test(&mut self, file: String) {
        self.tests = self.tests.saturating_add(1);
        self.first_design.get_or_insert(file);
    }

    /// Records that the hint for the requirement at this index was opened. Opening it again does not count.
    pub fn note_hint(&mut self, requirement: usize) {
        if !self.hints.contains(&requirement) {
            self.hints.push(requirement);
        }
    }

    /// Records that the fix for the objection with this title was opened. Opening it again does not count.
    pub fn note_objection(&mut self, title: &str) {
        if self.opened_objections.iter().all(|opened| opened != title) {
            self.opened_objections.push(title.to_owned());
        }
    }

    /// Records the outcome of a fix for the incident. Only the first counts, because the right one is shown after it.
    pub fn note_fix(&mut self, outcome: &FixOutcome) {
        self.first_fix.get_or_insert_with(|| TriedFix {
            title: outcome.fix.title().to_owned(),
            works: outcome.mark.is_accepted(),
        });
    }

    fn hint_count(&self) -> usize {
        self.hints.len() + self.opened_objections.len()
    }

    /// Records the points ticked for the current closing question. The last question ends the interview.
    pub fn note_points(&mut self, made: MadePoints) {
        self.points.push(made);
        self.open_points = None;
        if self.points.len() >= self.questions.len() {
            self.stage = MockStage::Report;
        }
    }
}
