//! The causes that a learner has missed, which come back.

use super::{Incident, LagCause, pick};
use rand::RngExt;
use serde::{Deserialize, Serialize};

/// Seeds below this are short enough to dictate to a class.
const SEEDS: u32 = 100_000;

/// What the on-call exercise remembers. Browsers keep it as JSON, so the names of its fields must not change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct OnCallMemory {
    /// The ids of the causes that were not recognised the last time that they came.
    missed: Vec<String>,
    /// The id of the last incident's cause.
    last: String,
}

impl OnCallMemory {
    /// Records whether the learner has recognised `cause`.
    pub fn note(&mut self, cause: LagCause, is_recognised: bool) {
        cause.row().id.clone_into(&mut self.last);
        self.missed.retain(|id| *id != self.last);
        if !is_recognised {
            self.missed.push(self.last.clone());
        }
    }

    /// Draws the seed of the next incident. Every other one has a missed cause, so that it cannot be foreseen, and none
    /// has that of the last.
    pub fn next_seed(&self, random: &mut impl RngExt) -> u32 {
        let others = Vec::from_iter(LagCause::ALL.into_iter().filter(|cause| cause.row().id != self.last));
        let is_missed = |cause: &LagCause| self.missed.iter().any(|id| id == cause.row().id);
        let missed = Vec::from_iter(others.iter().copied().filter(is_missed));
        let repeats = !missed.is_empty() && random.random();
        let cause = pick(random, if repeats { &missed } else { &others });
        loop {
            let seed = random.random_range(0..SEEDS);
            if Incident::from_seed(seed).cause == cause {
                return seed;
            }
        }
    }
}
