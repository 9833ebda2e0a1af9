//! An interviewer's follow-up questions about a design. Some are prompted by the design, and the others are picked at
//! random.

use super::examination::fault_scenarios;
use super::{Design, Examiner, Replay};
use partitura_engine::base::Random;
use serde::{Deserialize, Serialize};

/// The number of follow-up questions in an interview.
const FOLLOW_UPS: usize = 4;
/// The maximum number of follow-up questions that a run answers. The others are about trade-offs.
const MAX_PLAYED: usize = 2;

/// A multiple-choice follow-up question about a design.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FollowUp {
    /// The question that the interviewer asks.
    pub question: String,
    /// Background facts that the answer depends on and the question leaves out. Each is one or more sentences.
    pub facts: Vec<String>,
    /// What the candidate knows from the task and from their own design, to look up.
    pub reminders: Vec<String>,
    /// The possible answers, without full stops.
    pub choices: Vec<String>,
    /// The index of the right choice.
    pub right: usize,
    /// The explanation of the right choice.
    pub explanation: String,
    /// The id of the lesson that teaches the answer.
    pub lesson: Option<String>,
    /// The run that gives the answer. A question about a trade-off has none.
    pub replay: Option<Replay>,
}

impl Design {
    /// Returns the follow-up questions for this design: first on its trade-offs, then on fault scenarios that no
    /// requirement names. The same `seed` gives the same questions.
    ///
    /// # Errors
    /// Fails if [`Examiner::play`] fails.
    pub fn follow_ups(&self, seed: u64) -> Result<Vec<FollowUp>, String> {
        let mut random = Random::named(seed, "follow-ups");
        let are_required = false;
        let mut undrawn = fault_scenarios(self, are_required);
        // A design that reaches no database fails in the same way, whatever the fault scenario is.
        if self
            .challenge
            .databases
            .iter()
            .any(|database| self.groups_to(database).is_empty())
        {
            undrawn.clear();
        }
        let mut examiner = Examiner::new(self.clone());
        let mut played = Vec::new();
        while played.len() < MAX_PLAYED
            && let Some(fault_scenario) = draw(&mut undrawn, &mut random)
        {
            played.extend(self.what_if(fault_scenario, &mut examiner, &mut random)?);
        }
        let mut all = self.trade_offs(FOLLOW_UPS - played.len(), &mut random);
        all.extend(played);
        Ok(all)
    }
}

/// Takes one element out at random. `None` if there is none.
pub(super) fn draw<T>(all: &mut Vec<T>, random: &mut Random) -> Option<T> {
    if all.is_empty() {
        return None;
    }
    Some(all.remove(random.below(all.len() as u32) as usize))
}
