//! An interviewer's follow-up questions about a design. The design provokes some, and the others are drawn by lot.

use super::examination::fault_scenarios;
use super::{Design, Examiner, Replay};
use partitura_engine::base::Random;
use serde::{Deserialize, Serialize};

/// How many follow-ups an interview has, and how many of them are played at most.
const FOLLOW_UPS: usize = 4;
const MAX_PLAYED: usize = 2;

/// A question with choices.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FollowUp {
    /// What the interviewer asks.
    pub question: String,
    /// What the answer depends on, if the question does not say it all. Each is one or more sentences.
    pub facts: Vec<String>,
    /// What a candidate can answer, without full stops.
    pub choices: Vec<String>,
    /// The index of the right choice.
    pub right: usize,
    /// Why that choice is right.
    pub explanation: String,
    /// The id of the lesson that teaches it.
    pub lesson: Option<String>,
    /// The run that gives the answer. A question about a trade-off has none.
    pub replay: Option<Replay>,
}

impl Design {
    /// The follow-ups for this design: first its trade-offs, and then fault scenarios that no demand names. The same
    /// `seed` draws the same questions.
    ///
    /// # Errors
    /// Those of [`Examiner::play`].
    pub fn follow_ups(&self, seed: u64) -> Result<Vec<FollowUp>, String> {
        let mut random = Random::named(seed, "follow-ups");
        let mut undrawn = fault_scenarios(self, false);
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
    (!all.is_empty()).then(|| all.remove(random.below(all.len() as u32) as usize))
}
