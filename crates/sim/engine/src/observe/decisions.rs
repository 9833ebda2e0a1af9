//! What a producer has decided for a transaction, where the log says otherwise.
//!
//! An unclean election can lose a marker. The producer's next marker then decides for both transactions, and so can commit
//! aborted records, or abort committed ones.

use crate::base::PartitionId;
use crate::log::{Log, LogEntry};
use crate::sim::Focus;
use crate::trace::Decision;

/// A log, with the decisions whose markers it has lost.
pub(super) struct DecidedLog<'w> {
    log: &'w Log,
    pub(super) lost: Vec<Decision>,
}

impl DecidedLog<'_> {
    /// Whether the entry's transaction was aborted, whatever the log's markers say now.
    pub(super) fn is_aborted(&self, entry: &LogEntry) -> bool {
        let decision = self.lost.iter().find(|decision| {
            entry.batch.transaction() == Some(decision.producer_id)
                && decision.offsets.contains(&entry.base_offset)
                && entry.leader_epoch <= decision.leader_epoch
        });
        decision.map_or_else(|| self.log.is_aborted(entry), |decision| !decision.is_commit)
    }
}

impl Focus<'_> {
    /// Compares the log of a partition of the topic with the markers that its leaders have written.
    pub(super) fn decided<'w>(self, id: PartitionId, log: &'w Log) -> DecidedLog<'w> {
        let is_lost = |decision: &&Decision| {
            let epoch = log.end_offset_for(decision.leader_epoch);
            decision.partition == id && epoch.map_or(log.end(), |epoch| epoch.end_offset) <= decision.offsets.end
        };
        // Only a leader change can lose a marker.
        let has_changed = log.latest_epoch().is_some_and(|epoch| epoch > 0);
        let decisions = has_changed.then(|| self.writes().decisions.iter());
        DecidedLog {
            log,
            lost: decisions.into_iter().flatten().filter(is_lost).cloned().collect(),
        }
    }
}
