//! A local segment is deleted only after it was copied to the remote store.

use crate::history::partition::is_same;
use crate::{CheckContext, InvariantError};
use partitura_engine::log::LogEntry;

/// **No local segment is deleted before it is in the remote store**: when a replica deletes local batches that are
/// still part of the log, the remote store has each of them (KIP-405). Always holds.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    for change in context.changes() {
        // Only a replica whose local log start offset has advanced has freed anything.
        let Some(before) = change
            .before
            .filter(|before| before.local_start < change.now.local_start)
        else {
            continue;
        };
        let history = context.history.partition(change.partition);
        let Some((history, replica)) = history.zip(context.replica(change.broker, change.partition)) else {
            continue;
        };
        let stored = context.world.remote_store().segments(change.partition);
        let is_copied = |entry: &LogEntry| {
            let segments = stored
                .iter()
                .filter(|remote| (remote.segment.base..remote.end).contains(&entry.base_offset));
            segments
                .flat_map(|remote| &remote.entries)
                .any(|remote_entry| is_same(remote_entry, entry))
        };
        // Records that are deleted from the whole log need no copy. A follower may not know yet that its leader has
        // deleted them.
        let from = before.local_start.max(change.now.start).max(history.deleted_before());
        if from >= change.now.local_start {
            continue;
        }
        context.count_check();
        let mut freed = replica.log.entries_between(from, change.now.local_start);
        if let Some(entry) = freed.find(|entry| !is_copied(entry)) {
            return Err(InvariantError::new(format!(
                "{} has freed {}@{}, and the remote store has no copy of it",
                change.broker,
                context.name_of(change.partition),
                entry.base_offset
            )));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::log::StoreCall;
    use partitura_engine::sim::Command;

    /// The invariant that breaks when a follower frees its first segment, with these actions at the start.
    fn after_freeing(actions: &[Command]) -> Option<&'static str> {
        let mut cluster = TestCluster::with(|setup| {
            (setup.broker.has_remote_store, setup.broker.remote_task_interval_us) = (true, 500_000);
            (setup.topics[0].log.is_tiered, setup.topics[0].log.segment_us) = (true, 500_000);
            setup.commands.extend(actions.iter().map(|action| (0, action.clone())));
        });
        let now = cluster.world.now();
        cluster.replica(cluster.follower()).log.free_segments(1, now);
        cluster.violation()
    }

    #[test]
    fn only_a_copied_segment_may_be_freed() {
        assert_eq!(after_freeing(&[]), None);
        let no_copies = Command::StoreFails(Some(StoreCall::Write));
        assert_eq!(after_freeing(&[no_copies]), Some("freed-after-copy"));
    }
}
