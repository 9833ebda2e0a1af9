//! The last value of each key survives compaction.

use crate::history::partition::{is_same, stored_at};
use crate::{CheckContext, InvariantError, PartitionHistory};
use partitura_engine::base::{Micros, Offset};
use partitura_engine::log::LogEntry;
use partitura_engine::server::broker::Replica;

/// **A log has a gap only where compaction may leave one.** A record may go if a committed record with its key follows,
/// or if it is aborted. A tombstone stays for `delete.retention.ms`, and so does a marker, which also stays as long as
/// a batch of its transaction does (KIP-534). Holds as long as the replicas have the same committed records and
/// markers.
pub(super) fn check(context: &CheckContext) -> Result<(), InvariantError> {
    for change in context.changes() {
        let id = change.partition;
        let now = change.now;
        let Some((history, replica)) = context.history.partition(id).zip(context.replica(change.broker, id)) else {
            continue;
        };
        // `before` and `now` are the replica's state around this step. Unless retention or the cleaner has rewritten
        // the log, only newly replicated batches need a check.
        let checked = change.before.filter(|before| before.rewrites == now.rewrites);
        let from = checked
            .map_or(Offset::ZERO, |before| before.end)
            .max(history.deleted_before());
        for entry in history.committed_between(from.max(now.start), now.end) {
            let stored = stored_at(replica, entry.base_offset);
            let size = |entry: &LogEntry| (entry.batch.len(), entry.batch.marker());
            // Look closer if the batch is gone, or has lost records or its marker. A different batch at this offset is
            // left to the invariant `log-matching`.
            let is_reduced = stored.is_none_or(|stored| is_same(stored, entry) && size(stored) != size(entry));
            if is_reduced
                && context.count_unless_waived(history.transaction_waiver())
                && let Some(offset) = wrongly_removed(entry, history, replica, context.world.now())
            {
                let broker = change.broker;
                let name = context.name_of(id);
                let message = format!("{broker} lacks {name}@{offset}, which compaction may not remove");
                return Err(InvariantError::new(message));
            }
        }
    }
    Ok(())
}

/// Returns the first offset of `entry` that the replica lacks although compaction may not remove it, or `None` if there
/// is no such offset.
fn wrongly_removed(entry: &LogEntry, history: &PartitionHistory, replica: &Replica, now: Micros) -> Option<Offset> {
    let removal = history.removal();
    let log = &history.script().log;
    if entry.batch.is_control() {
        let is_needed = (removal.ended_by(entry).iter()).any(|offset| stored_at(replica, *offset).is_some());
        return (is_needed || !removal.is_past_horizon(entry, log, now)).then_some(entry.base_offset);
    }
    let stored = stored_at(replica, entry.base_offset);
    let mut offsets = entry.records().map(|(offset, _)| offset);
    offsets.find(|offset| {
        stored.is_none_or(|stored| stored.record_at(*offset).is_none()) && !history.may_have_removed(*offset, now)
    })
}

#[cfg(test)]
mod tests {
    use crate::tests::TestCluster;
    use partitura_engine::log::{CleanupPolicy, Log};

    /// The invariant that breaks when a follower lacks the batch that `place` chooses from its committed ones.
    fn without(policy: CleanupPolicy, place: fn(usize) -> usize) -> Option<&'static str> {
        let mut cluster = TestCluster::with(|setup| {
            setup.topics[0].log.cleanup = policy;
            setup.commands = vec![(4_000_000, partitura_engine::sim::Command::Rate(0))];
        });
        let follower = cluster.follower();
        let mut entries = cluster.batches(follower);
        let end = cluster.replica(follower).log.end();
        entries.remove(place(entries.len()));
        let mut log = Log::default();
        log.append_as_follower(entries);
        if log.end() < end {
            let mut next = cluster.batches(follower).pop().unwrap();
            next.base_offset = end;
            log.append_as_follower(vec![next]);
        }
        cluster.replica(follower).log = log;
        cluster.check_afresh()
    }

    #[test]
    fn only_a_replaced_record_of_a_compacted_topic_may_go() {
        let broken = Some("compaction-keeps-latest");
        assert_eq!(without(CleanupPolicy::COMPACT, |_| 1), None);
        assert_eq!(without(CleanupPolicy::COMPACT, |batches| batches - 1), broken);
        assert_eq!(without(CleanupPolicy::DELETE, |_| 1), broken);
    }
}
