//! Committed offsets survive a move of their coordinator.

use crate::history::offsets::offsets_in;
use crate::history::snapshot::ChangedReplica;
use crate::{CheckContext, InvariantError};
use partitura_engine::server::coordinator::{OFFSETS_TOPIC, partition_of};

/// **A new coordinator has the committed offsets of its groups**, with their leader epochs (`CoordinatorLoaderImpl`,
/// `OffsetMetadataManager.replay`). It reads its whole log, so it may also have an offset that is not committed yet.
/// Holds as long as its partition of `__consumer_offsets` has lost no committed record.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    // A leader that only gets a new epoch loads nothing (`CoordinatorRuntime.scheduleLoadOperation`).
    let loads = |change: &&ChangedReplica| change.now.leads && change.before.is_none_or(|before| !before.leads);
    for change in context.changes().filter(loads) {
        let log = change.partition;
        // Only the current leader of a partition of `__consumer_offsets` is checked, not one of an older epoch.
        let history = context.history.partition(log);
        let history = history.filter(|history| history.topic() == OFFSETS_TOPIC && history.epoch() == change.now.epoch);
        let broker = context.world.broker_of(change.broker);
        let Some(((history, broker), replica)) = history.zip(broker).zip(context.replica(change.broker, log)) else {
            continue;
        };

        // The offsets that the coordinator may have loaded although they are not committed yet: those in uncommitted
        // batches, and those of transactions that an uncommitted marker ends.
        let uncommitted: Vec<_> = replica.log.entries_from(history.committed_end()).collect();
        let has_uncommitted_marker =
            |id| (uncommitted.iter()).any(|entry| entry.batch.marker().is_some_and(|own| own.producer_id == id));
        let open = context.history.transactions().open();
        let ended = open.filter(|part| part.partition == log && has_uncommitted_marker(part.producer_id));
        let not_yet_committed: Vec<_> = (ended.flat_map(|part| &part.batches))
            .chain(uncommitted.iter().copied())
            .flat_map(offsets_in)
            .collect();

        for (group, partition, committed) in context.history.offsets().all() {
            // Skip the groups of other coordinators, and waive the check if this log may have lost records.
            if partition_of(group, OFFSETS_TOPIC, broker.image()) != Some(log)
                || !context.count_unless_waived(history.loss())
            {
                continue;
            }
            let loaded = broker
                .coordinator()
                .group(group)
                .and_then(|own| own.offset_and_metadata(partition));
            if loaded != committed && !not_yet_committed.contains(&(group, partition, loaded.clone())) {
                return Err(InvariantError::new(format!(
                    "{} has loaded the offset {loaded:?} of {group} for {}, and {committed:?} is committed",
                    change.broker,
                    context.name_of(partition)
                )));
            }
        }
    }
    Ok(())
}
