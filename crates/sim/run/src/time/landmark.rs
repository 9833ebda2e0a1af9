//! The kinds of events that a person can jump between, and when each last happened.

use partitura_engine::base::{KeyId, Micros, TopicId};
use partitura_engine::trace::{Fact, GroupStateName};

partitura_format::table! {
    /// A kind of event, with its name.
    pub enum Landmark: &'static str {
        /// A partition gets another leader.
        Election = "election",
        /// The shown group starts a rebalance.
        Rebalance = "rebalance",
        /// The coordinator stores an offset of the group.
        Commit = "commit",
        /// Acknowledged records are gone.
        Loss = "loss",
    }
}

impl Landmark {
    /// Returns the landmark, a moment that the user can jump to, that a fact is for `topic` or for the group `shown`.
    /// Never returns `Loss`, which has no fact and is detected by counting.
    pub(crate) fn from_fact(fact: &Fact, topic: Option<TopicId>, shown: Option<KeyId>) -> Option<Self> {
        match *fact {
            // Epoch 0 is the first leader of a new partition, which replaces none.
            Fact::LeaderElected { partition, epoch, .. } if epoch > 0 && Some(partition.topic) == topic => {
                Some(Self::Election)
            }
            Fact::GroupState {
                group,
                state: GroupStateName::PreparingRebalance,
                ..
            }
            | Fact::GroupEpochBumped { group, .. }
                if group == shown =>
            {
                Some(Self::Rebalance)
            }
            Fact::OffsetCommitted { group, partition, .. } if group == shown && Some(partition.topic) == topic => {
                Some(Self::Commit)
            }
            _ => None,
        }
    }
}

/// For each landmark, the last two moments at which it happened. `None` is less than any moment.
#[derive(Debug, Clone, Default)]
pub struct Landmarks([[Option<Micros>; 2]; Landmark::ALL.len()]);

impl Landmarks {
    pub(crate) fn note(&mut self, landmark: Landmark, at_us: Micros) {
        let [before, last] = &mut self.0[landmark as usize];
        if *last != Some(at_us) {
            *before = last.replace(at_us);
        }
    }

    pub(crate) fn last(&self, landmark: Landmark) -> Option<Micros> {
        let [_, last] = self.0[landmark as usize];
        last
    }

    /// Returns the last time strictly before `now` at which the landmark occurred. `now` must be the run's current
    /// time.
    pub(crate) fn before(&self, landmark: Landmark, now: Micros) -> Option<Micros> {
        self.0[landmark as usize].into_iter().flatten().rfind(|at| *at < now)
    }
}
