//! A partition has one leader per epoch.

use crate::{CheckContext, Invariant, InvariantError};
use partitura_engine::base::{BrokerId, LeaderEpoch, PartitionId};
use std::collections::BTreeMap;

/// **At most one broker leads a partition in an epoch.** Holds under all settings, because every
/// change of leader raises the leader epoch
/// (`PartitionChangeBuilder.triggerLeaderEpochBumpForShrinkIfNeeded`, `PartitionRegistration.merge`).
#[derive(Debug, Default)]
pub(super) struct Rule {
    leaders: BTreeMap<(PartitionId, LeaderEpoch), BrokerId>,
}

impl Invariant for Rule {
    /// Checks that no two brokers lead a partition in the same leader epoch.
    fn check(&mut self, context: &CheckContext) -> Result<(), InvariantError> {
        for change in context.changes().filter(|change| change.became_leader()) {
            let id = change.partition;
            let epoch = change.now.epoch;
            let broker = change.broker;
            let first = *self.leaders.entry((id, epoch)).or_insert(broker);
            context.count_check();
            if first != broker {
                let partition = context.name_of(id);
                return Err(InvariantError::new(format!(
                    "{broker} leads {partition} in epoch {epoch}, in which {first} has led"
                )));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;

    #[test]
    fn two_leaders_of_one_epoch_are_noticed() {
        let mut cluster = TestCluster::healthy();
        let leader = cluster.leader();
        let follower = cluster.follower();
        *cluster.replica(follower) = cluster.replica(leader).clone();
        assert_eq!(cluster.violation(), Some("one-leader-per-epoch"));
    }
}
