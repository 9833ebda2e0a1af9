//! The verdicts on the file of a design for a built-in challenge.

use crate::hand_in::plain;
use crate::is_challenge;
use partitura_board::plan_with_design;
use partitura_design::judge::{DemandVerdict, Design, Examination};
use partitura_engine::setup::Scope;
use partitura_lesson::Scenario;
use partitura_run::Plan;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// What the runs say about a design.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct DesignMarks {
    /// One for each demand.
    pub verdicts: Vec<DemandVerdict>,
    /// The titles of the objections.
    pub objections: Vec<String>,
    /// The design's file with numbers for the names of its parts. A copy has the same, also with other names.
    pub(crate) outline: String,
}

impl DesignMarks {
    /// Plays the design.
    ///
    /// # Errors
    /// Fails if [`plan_of`] fails, or if a fault scenario cannot be played.
    pub fn new(challenge: &str, file: &str) -> Result<Self, String> {
        let plan = plan_of(challenge, file)?;
        let examination = Examination::new(Design::new(&plan)?).decide()?;
        let setup = &examination.design.setup;

        let names: Vec<&str> = [Scope::Topic, Scope::Group].map(|scope| setup.names(scope)).concat();
        let numbered = |word: &str| {
            names
                .iter()
                .position(|name| *name == word)
                .map_or(word.to_owned(), |place| place.to_string())
        };
        Ok(Self {
            verdicts: examination.verdicts(),
            outline: plan
                .scenario
                .write_design(setup)
                .split(['"', ','])
                .map(numbered)
                .collect(),
            objections: examination
                .objections
                .into_iter()
                .flatten()
                .map(|one| one.title)
                .collect(),
        })
    }
}

/// The plan of a design's file. An empty file is the design that the challenge starts with.
///
/// # Errors
/// The mistakes of the file with their places, or that there is no such challenge.
pub fn plan_of(challenge: &str, file: &str) -> Result<Plan, String> {
    let scenario = Scenario::built_in(challenge).filter(|_| is_challenge(challenge));
    let scenario = Rc::new(scenario.ok_or("there is no such challenge")?);
    if file.is_empty() {
        return Ok(Plan::new(scenario));
    }
    let setup = scenario
        .read_design(file)
        .map_err(|errors| plain(&errors.to_string()))?;
    plan_with_design(scenario, &setup)
}
