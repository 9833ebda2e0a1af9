//! Simulates and evaluates the designs of a mock interview.

use crate::{DesignMarks, MockInterview, best_design, plan_of};
use partitura_judge::{Design, FollowUp, RequirementState};
use serde::{Deserialize, Serialize};

/// The inputs for the simulation runs of a mock interview: the challenge, the designs and the seed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MockSubmission {
    challenge: String,
    design: String,
    first_design: Option<String>,
    seed: u64,
    has_incident: bool,
}

impl MockSubmission {
    /// Takes the challenge, the designs and the seed from an interview.
    #[must_use]
    pub fn new(interview: &MockInterview) -> Self {
        Self {
            challenge: interview.challenge.clone(),
            design: interview.design.clone(),
            first_design: interview.first_design.clone(),
            seed: interview.seed.unwrap_or(0),
            has_incident: interview.incident.is_some(),
        }
    }
}

/// The simulation results for a [`MockSubmission`]: verdicts, follow-up questions, and sentences to present the design.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct MockRuns {
    /// The verdicts and the objections for the final design.
    pub marks: DesignMarks,
    /// Whether the first test met each requirement. Without a test, the final design counts as the first.
    pub first_test: Vec<bool>,
    /// The id of the lesson on the first mistake that the first test found.
    pub first_lesson: Option<String>,
    /// The interviewer's questions about the final design.
    pub follow_ups: Vec<FollowUp>,
    /// Five sentences that present the final design, or the best known one if [`MockRuns::is_good`] is false.
    pub sentences: [String; 5],
    /// Whether the final design passes without an objection.
    pub is_good: bool,
}

impl MockRuns {
    /// Simulates the first and the final design.
    ///
    /// # Errors
    /// Fails if [`DesignMarks::new`] fails.
    pub fn new(submission: &MockSubmission) -> Result<Self, String> {
        let MockSubmission {
            challenge,
            design: file,
            ..
        } = submission;
        let requirements_met =
            |marks: &DesignMarks| Vec::from_iter(marks.verdicts.iter().map(|one| one.state == RequirementState::Met));
        let marks = DesignMarks::new(challenge, file)?;
        // If no other design was tested before, the final one counts as the first.
        let first = match &submission.first_design {
            Some(first) if first != file => DesignMarks::new(challenge, first)?,
            _ => marks.clone(),
        };
        let first_hint = first.verdicts.iter().find_map(|verdict| verdict.hint);

        let design = Design::new(&plan_of(challenge, file)?)?;
        let is_good = !requirements_met(&marks).contains(&false) && marks.objections.is_empty();
        let mut follow_ups = design.follow_ups(submission.seed)?;
        if submission.has_incident {
            // The incident takes the place of the last question.
            follow_ups.pop();
        }
        Ok(Self {
            follow_ups,
            // Sentences with which to present the design. For a flawed one, they present the best known design instead.
            sentences: if is_good { design } else { best_design(challenge)? }.sentences(),
            marks,
            first_test: requirements_met(&first),
            first_lesson: first_hint.map(|hint| hint.lesson().to_owned()),
            is_good,
        })
    }
}
