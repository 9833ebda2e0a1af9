//! The leader waits for every replica that the controller may elect.

use crate::{CheckContext, InvariantError, Waiver};
use partitura_engine::base::{BrokerSet, PartitionId};
use partitura_engine::wire::PartitionState;

/// **The controller's ISR is within the leader's maximal ISR**: every replica that the controller may elect
/// counts for the leader's high watermark. A leader counts a proposed expansion at once, but a proposed removal
/// only after its commit (KIP-497, `PendingPartitionChange.maximalIsr`). Holds under all settings for the leader
/// of the controller's epoch, except for one gap in Kafka: metadata that repeats a known state makes the leader
/// drop its open proposal (`history/races.rs`).
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    let image = context.world.authoritative_image();
    if context.history.image_changed() {
        return image
            .partitions
            .iter()
            .try_for_each(|(id, state)| compare(*id, state, context));
    }
    let changed = context.changes().filter(|change| change.now.leads);
    changed
        .filter_map(|change| Some((change.partition, image.partitions.get(&change.partition)?)))
        .try_for_each(|(id, state)| compare(id, state, context))
}

/// Checks that the controller's ISR is within the leader's maximal ISR: its own, plus the replicas that it has
/// proposed.
fn compare(id: PartitionId, state: &PartitionState, context: &CheckContext) -> Result<(), InvariantError> {
    let Some(leader) = state.leader else { return Ok(()) };
    let Some(replica) = context.replica(leader, id) else {
        return Ok(());
    };
    // Compare only within one leader epoch. A standby controller may also have older metadata than the leader.
    let is_controller_behind = state.partition_epoch < replica.partition_epoch();
    if !replica.is_leader() || replica.leader_epoch != state.leader_epoch || is_controller_behind {
        return Ok(());
    }
    let maximal = replica.maximal_isr().unwrap_or_default();
    let beyond: BrokerSet = (state.isr.iter().copied())
        .filter(|broker| !maximal.contains(*broker))
        .collect();
    // Kafka has a race in which a leader drops replicas from a proposal that the controller has already accepted.
    let history = context.history.partition(id);
    let withdrawn = history.map_or_default(|history| history.withdrawn_by(leader, replica));
    let is_withdrawn = !beyond.is_empty() && beyond.iter().all(|broker| withdrawn.contains(broker));
    if !context.count_unless_waived(is_withdrawn.then_some(Waiver::WithdrawnProposal)) || beyond.is_empty() {
        return Ok(());
    }
    Err(InvariantError::new(format!(
        "the controller has {beyond} in the ISR of {}, and its leader {leader} counts on {maximal} only",
        context.name_of(id),
    )))
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;

    #[test]
    fn an_electable_replica_outside_the_maximal_isr_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let leader = cluster.leader();
        let follower = cluster.follower();
        cluster.replica(leader).corrupt_isr(&[leader, follower]);
        assert_eq!(cluster.violation(), Some("isr-within-maximal"));
    }
}
