//! The causes that a learner has met, which decide the next one.

use super::{Incident, LagCause, pick};
use rand::RngExt;
use serde::{Deserialize, Serialize};

/// The number of recognised causes from which a learner gets all choices.
const BEGINNER_LIMIT: u32 = 5;

/// What the on-call exercise remembers. Browsers keep it as JSON, so the names of its fields must not change.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct OnCallMemory {
    /// The ids of the causes that were not recognised the last time that they came.
    missed: Vec<String>,
    /// The id of the last incident's cause.
    last: String,
    /// The ids of the causes that have come in this round. A round has each cause once.
    seen: Vec<String>,
    /// How often the learner has recognised a cause.
    recognised: u32,
}

impl OnCallMemory {
    /// Records whether the learner has recognised `cause`, and keeps its id as that of the `last` incident.
    pub fn note(&mut self, cause: LagCause, is_recognised: bool) {
        cause.row().id.clone_into(&mut self.last);
        self.missed.retain(|id| *id != self.last);
        if is_recognised {
            self.recognised = self.recognised.saturating_add(1);
        } else {
            self.missed.push(self.last.clone());
        }

        if !self.seen.contains(&self.last) {
            self.seen.push(self.last.clone());
        }
        // A round has each cause once. Once all have come, the next round begins.
        if LagCause::ALL.into_iter().all(|cause| contains_cause(&self.seen, cause)) {
            self.seen.clear();
        }
    }

    /// Whether the learner gets only [a few choices](Incident::few_choices).
    #[must_use]
    pub fn is_beginner(&self) -> bool {
        self.recognised < BEGINNER_LIMIT
    }

    /// Draws the seed of the next incident, whose cause is never that of the last. With a chance of one half, it
    /// repeats a missed cause. Otherwise it has one that has not come in this round: first those whose lesson
    /// `is_finished`, then the basic ones, then the rest.
    pub fn next_seed(&self, is_finished: impl Fn(&str) -> bool, random: &mut impl RngExt) -> u32 {
        let all_with = |is_wanted: &dyn Fn(LagCause) -> bool| {
            let others = LagCause::ALL.into_iter().filter(|cause| cause.row().id != self.last);
            Vec::from_iter(others.filter(|cause| is_wanted(*cause)))
        };
        let is_new = |cause| !contains_cause(&self.seen, cause);
        let repeats_missed: bool = random.random();
        let by_priority = [
            all_with(&|cause| repeats_missed && contains_cause(&self.missed, cause)),
            all_with(&|cause| is_new(cause) && is_finished(cause.row().lesson)),
            all_with(&|cause| is_new(cause) && LagCause::BASIC.contains(&cause)),
            all_with(&is_new),
        ];
        // All lists are empty only if someone has edited the stored memory. Then any cause will do.
        let causes = by_priority.into_iter().find(|causes| !causes.is_empty());
        let cause = pick(random, &causes.unwrap_or(LagCause::ALL.into()));
        // A seed cannot be computed from its cause, so draw until one fits.
        loop {
            let seed = random.random_range(0..Incident::SEEDS);
            if Incident::from_seed(seed).cause == cause {
                return seed;
            }
        }
    }
}

fn contains_cause(ids: &[String], cause: LagCause) -> bool {
    ids.iter().any(|id| id == cause.row().id)
}
