//! Quorum epochs never go back, and each has at most one leader.

use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::base::{NodeId, QuorumEpoch};
use partitura_engine::server::controller::Controller;
use partitura_engine::wire::QuorumRole;
use std::collections::BTreeMap;

/// **A controller's epoch never goes back, and each epoch has at most one leader** (KIP-595). That leader follows no
/// other controller in its epoch. Holds under all settings, because a controller keeps its epoch and its vote on its
/// disk.
#[derive(Debug, Default)]
pub(super) struct Rule {
    /// The last epoch of each controller.
    epochs: BTreeMap<u8, QuorumEpoch>,
    leaders: BTreeMap<QuorumEpoch, u8>,
}

impl Invariant for Rule {
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        let touched = |own: &&Controller| context.touched.contains(NodeId::Controller(own.number()));
        for controller in context.world.controllers().filter(touched) {
            context.count_check();
            self.note(controller.number(), controller.epoch(), controller.role())?;
        }
        Ok(())
    }
}

impl Rule {
    /// Records that controller `number` has taken `role` in `epoch`. Fails if its epoch goes back, if it follows in an
    /// epoch that it has led, or if the epoch already has another leader.
    fn note(&mut self, number: u8, epoch: QuorumEpoch, role: QuorumRole) -> Result<(), InvariantError> {
        if let Some(before) = self.epochs.insert(number, epoch).filter(|before| *before > epoch) {
            return Err(InvariantError::new(format!(
                "ctrl{number} goes back from epoch {before} to {epoch}"
            )));
        }
        if role == QuorumRole::Follower && self.leaders.get(&epoch) == Some(&number) {
            return Err(InvariantError::new(format!(
                "ctrl{number} follows in epoch {epoch}, which it has led"
            )));
        }
        if role == QuorumRole::Leader {
            let other = *self.leaders.entry(epoch).or_insert(number);
            if other != number {
                return Err(InvariantError::new(format!(
                    "ctrl{other} and ctrl{number} lead the quorum in epoch {epoch}"
                )));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_earlier_epoch_and_a_second_leader_are_noticed() {
        let mut rule = Rule::default();
        assert!(
            rule.note(1, 2, QuorumRole::Leader).is_ok()
                && rule.note(2, 2, QuorumRole::Follower).is_ok()
                && rule.note(1, 2, QuorumRole::Leader).is_ok()
        );
        assert!(rule.note(2, 2, QuorumRole::Leader).is_err());
        assert!(rule.note(1, 1, QuorumRole::Follower).is_err());
    }

    #[test]
    fn it_notices_a_leader_that_follows_in_its_own_epoch() {
        let mut rule = Rule::default();
        assert!(rule.note(1, 2, QuorumRole::Leader).is_ok());
        assert!(rule.note(1, 2, QuorumRole::Resigned).is_ok());
        assert!(rule.note(1, 2, QuorumRole::Follower).is_err());
    }
}
