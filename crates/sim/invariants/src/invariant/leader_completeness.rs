//! Leaders, and replicas that may be elected, have all committed records.

use crate::{CheckContext, InvariantError};
use partitura_engine::base::{BrokerId, PartitionId};
use partitura_engine::wire::PartitionState;

/// **A leader has everything that was committed, and so has every replica in the ISR or the ELR**, because each may
/// lead next. Holds as long as nothing committed may be lost (`history/promise.rs`). A replica that has lost its
/// disk is ignored until it is complete again, unless it leads.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    for change in context.changes().filter(|change| change.became_leader()) {
        leader_has_all(change.broker, change.partition, context)?;
    }
    // Without an active controller there are no elections, and standby controllers have older metadata.
    if context.world.active_controller().is_none() {
        return Ok(());
    }
    let image = context.world.authoritative_image();
    // New metadata can change any ISR or ELR. Otherwise, only partitions with a changed replica need a check.
    if context.history.image_changed() {
        return image
            .partitions
            .iter()
            .try_for_each(|(id, state)| candidates_have_all(*id, state, context));
    }
    let changed = context.changes().map(|change| change.partition);
    changed
        .filter_map(|id| Some((id, image.partitions.get(&id)?)))
        .try_for_each(|(id, state)| candidates_have_all(id, state, context))
}

/// Checks that a new leader has all committed batches, unless a later epoch has already replaced it.
fn leader_has_all(leader: BrokerId, id: PartitionId, context: &CheckContext) -> Result<(), InvariantError> {
    let (Some(history), Some(replica)) = (context.history.partition(id), context.replica(leader, id)) else {
        return Ok(());
    };
    if replica.leader_epoch < history.epoch() || !context.count_unless_waived(history.promise().waiver()) {
        return Ok(());
    }
    let agreed_batches = history.agreed_with(replica);
    match history.committed().get(agreed_batches) {
        Some(missing) => Err(InvariantError::new(format!(
            "{leader} leads {} in epoch {} without {}..{}, which was committed in epoch {}",
            context.name_of(id),
            replica.leader_epoch,
            missing.base_offset,
            missing.end_offset(),
            missing.leader_epoch
        ))),
        None => Ok(()),
    }
}

/// Checks that each replica in the ISR or the ELR has all committed records. One that has lost records with its disk or
/// in a power cut (`is_emptied`) is excused until it has caught up.
fn candidates_have_all(id: PartitionId, state: &PartitionState, context: &CheckContext) -> Result<(), InvariantError> {
    let Some(history) = context.history.partition(id) else {
        return Ok(());
    };
    if !context.count_unless_waived(history.promise().waiver()) {
        return Ok(());
    }
    for broker in state.isr.iter().chain(state.elr.iter()) {
        let Some(replica) = context.replica(*broker, id) else {
            continue;
        };
        if !history.is_complete(replica) && !context.history.is_emptied(*broker, id) {
            return Err(InvariantError::new(format!(
                "{broker} may lead {}, and does not have all up to {}, which is committed: its log ends at {}",
                context.name_of(id),
                history.committed_end(),
                replica.log.end()
            )));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::log::Log;

    #[test]
    fn an_empty_replica_in_the_isr_is_noticed() {
        let mut cluster = TestCluster::healthy();
        let follower = cluster.follower();
        cluster.replica(follower).log = Log::default();
        assert_eq!(cluster.violation(), Some("leader-completeness"));
    }
}
