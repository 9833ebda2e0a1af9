//! A mock interview: four questions, a challenge, and follow-ups about the candidate's design.

use crate::{DesignMarks, plan_of};
use partitura_design::judge::{Design, FollowUp};
use partitura_lesson::Scenario;
use partitura_lesson::challenge::CHALLENGES;
use partitura_lesson::practice::{COMMON, Level, MadePoints, QuestionBank};
use rand::Rng;
use rand::seq::SliceRandom;
use serde::{Deserialize, Serialize};

const QUESTIONS: usize = 4;

/// What was asked and answered. Browsers and links have it as JSON, so the names of its fields must not change.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MockInterview {
    /// That of the role.
    pub level: Level,
    /// Their ids.
    pub questions: Vec<String>,
    /// For each question that is answered.
    pub points: Vec<MadePoints>,
    /// Its id.
    pub challenge: String,
    /// The file of the design; empty until the candidate has changed something.
    pub design: String,
    /// The place of the choice at each follow-up that is answered.
    pub choices: Vec<usize>,
    /// Where the candidate is.
    pub stage: MockStage,
    /// The time so far, without the pauses.
    pub used_ms: u64,
    /// Whether the clock stands still.
    pub is_paused: bool,
}

/// A part of the interview.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum MockStage {
    /// The first question without an answer, and then the challenge. Only here can the design change.
    Tasks,
    /// The follow-up at that place.
    FollowUp(usize),
    /// It is over.
    Report,
}

impl MockInterview {
    /// How long it is meant to take.
    pub const SECONDS: u64 = 30 * 60;

    /// Draws common questions of that level, on different subjects, and a challenge.
    pub fn new(level: Level, bank: &QuestionBank, random: &mut impl Rng) -> Self {
        let (mut common, mut challenges) = (COMMON, CHALLENGES.map(|(id, _)| id));
        common.shuffle(random);
        challenges.shuffle(random);
        let (mut questions, subject) = (Vec::<String>::new(), |id: &str| {
            bank.subject_of(id).map(|subject| &subject.id)
        });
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
            questions,
            points: Vec::new(),
            challenge: challenge.unwrap_or(challenges[0]).to_owned(),
            design: String::new(),
            choices: Vec::new(),
            stage: MockStage::Tasks,
            used_ms: 0,
            is_paused: false,
        }
    }
}

/// What the simulator says about the candidate's design.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MockRuns {
    /// The demands and the objections.
    pub marks: DesignMarks,
    /// The interviewer's questions about it.
    pub follow_ups: Vec<FollowUp>,
}

impl MockRuns {
    /// Plays the design.
    ///
    /// # Errors
    /// Those of [`DesignMarks::new`].
    pub fn new(challenge: &str, file: &str) -> Result<Self, String> {
        Ok(Self {
            marks: DesignMarks::new(challenge, file)?,
            follow_ups: Design::new(&plan_of(challenge, file)?)?.follow_ups()?,
        })
    }
}
