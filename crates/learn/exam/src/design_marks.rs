//! Grades a design file for a built-in challenge.

use crate::submission::plain;
use partitura_design_board::plan_with_design;
use partitura_engine::setup::Scope;
use partitura_judge::{Design, Examination, RequirementVerdict};
use partitura_lesson::Revision;
use partitura_run::Plan;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

const NO_CHALLENGE: &str = "there is no such challenge";

/// The result of testing a design against a challenge: its verdicts and objections.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DesignMarks {
    /// The verdict on each requirement of the challenge.
    pub verdicts: Vec<RequirementVerdict>,
    /// The titles of the objections: the risks of the design that a run has confirmed.
    pub objections: Vec<String>,
    /// The design's file with topic and group names replaced by indexes, so that a copied design is detected even with
    /// other names.
    pub(crate) outline: String,
}

impl DesignMarks {
    /// Simulates the design in `file` against a challenge, and grades it.
    ///
    /// # Errors
    /// Fails if [`plan_of`] fails, or if a fault scenario cannot be played.
    pub fn new(challenge: &str, file: &str) -> Result<Self, String> {
        Self::from_plan(&plan_of(challenge, file)?)
    }

    /// Grades the design in `file` against that revision of a challenge.
    ///
    /// # Errors
    /// Fails like [`DesignMarks::new`].
    pub fn in_revision(challenge: Revision, file: &str) -> Result<Self, String> {
        Self::from_plan(&plan_in(challenge, file)?)
    }

    fn from_plan(plan: &Plan) -> Result<Self, String> {
        let examination = Examination::new(Design::new(plan)?).decide()?;
        let setup = &examination.design.setup;

        let names: Vec<&str> = [Scope::Topic, Scope::Group].map(|scope| setup.names(scope)).concat();
        // The outline is the design file with each topic and group name replaced by its index, so that a copy is
        // detected even with other names. In the file, a name stands between quotes or commas.
        let numbered = |word: &str| {
            names
                .iter()
                .position(|name| *name == word)
                .map_or(word.to_owned(), |index| index.to_string())
        };
        Ok(Self {
            verdicts: examination.verdicts(),
            outline: plan
                .scenario
                .write_design(setup)
                .split(['"', ','])
                .map(numbered)
                .collect(),
            // The titles of the interviewer's objections to the design.
            objections: examination
                .objections
                .into_iter()
                .flatten()
                .map(|one| one.title)
                .collect(),
        })
    }
}

/// Builds the run plan for a design file. An empty `file` gives the design that the challenge starts with.
///
/// # Errors
/// Returns the mistakes in the file with their locations, or a message that there is no such challenge.
pub fn plan_of(challenge: &str, file: &str) -> Result<Plan, String> {
    plan_in(Revision::current(challenge).ok_or(NO_CHALLENGE)?, file)
}

/// Builds the run plan for a design file, in that revision of its challenge.
///
/// # Errors
/// Fails like [`plan_of`].
pub fn plan_in(challenge: Revision, file: &str) -> Result<Plan, String> {
    // A lesson has revisions, too.
    let scenario = challenge.scenario().filter(|scenario| scenario.challenge.is_some());
    let scenario = Rc::new(scenario.ok_or(NO_CHALLENGE)?);
    if file.is_empty() {
        return Ok(Plan::new(scenario));
    }
    let setup = scenario
        .read_design(file)
        .map_err(|errors| plain(&errors.to_string()))?;
    plan_with_design(scenario, &setup)
}
