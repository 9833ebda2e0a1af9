//! A controller's replica of `__cluster_metadata`.

use crate::base::{MetadataOffset, QuorumEpoch};
use crate::wire::MetadataEntry;
use std::sync::Arc;

/// The metadata log on one controller's disk. It has no snapshots, because it grows only with changes of the cluster.
///
/// Clones share it until one of them writes, so that a keyframe of a run is cheap.
#[derive(Debug, Clone, Default)]
pub(super) struct Log {
    entries: Arc<Vec<MetadataEntry>>,
}

impl Log {
    /// Changes the first record, for tests of the invariants.
    pub(super) fn corrupt(&mut self) {
        if let Some(first) = Arc::make_mut(&mut self.entries).first_mut() {
            first.cause += 1;
        }
    }

    pub(super) fn end(&self) -> MetadataOffset {
        self.entries.len() as MetadataOffset
    }

    /// Epoch of the last record; 0 for an empty log.
    pub(super) fn last_epoch(&self) -> QuorumEpoch {
        self.entries.last().map_or(0, |entry| entry.epoch)
    }

    pub(super) fn entries(&self) -> &[MetadataEntry] {
        &self.entries
    }

    /// The existing records in this range of offsets.
    pub(super) fn between(&self, from: MetadataOffset, to: MetadataOffset) -> &[MetadataEntry] {
        let to = to.min(self.end());
        let from = from.min(to);
        // Both are at most the number of entries, so they fit.
        &self.entries[from as usize..to as usize]
    }

    pub(super) fn append(&mut self, entry: MetadataEntry) {
        Arc::make_mut(&mut self.entries).push(entry);
    }

    pub(super) fn extend(&mut self, entries: Vec<MetadataEntry>) {
        Arc::make_mut(&mut self.entries).extend(entries);
    }

    /// The largest epoch up to `epoch` in this log, and its end offset (`LeaderEpochFileCache.endOffsetFor`).
    pub(super) fn end_of(&self, epoch: QuorumEpoch) -> (QuorumEpoch, MetadataOffset) {
        let end = self.entries.partition_point(|entry| entry.epoch <= epoch);
        let found = end.checked_sub(1).map_or(0, |last| self.entries[last].epoch);
        (found, end as MetadataOffset)
    }

    /// Where a follower's log diverges, given its end offset and the epoch of its last record. `None` if it matches the
    /// start of this log (`ReplicatedLog.validateOffsetAndEpoch`).
    pub(super) fn divergence(
        &self,
        from: MetadataOffset,
        last_epoch: QuorumEpoch,
    ) -> Option<(QuorumEpoch, MetadataOffset)> {
        let (epoch, end) = self.end_of(last_epoch);
        let diverges = epoch != last_epoch || end < from;
        diverges.then_some((epoch, end))
    }

    /// Where to truncate this log, given the epoch end that the leader reported as the
    /// last common one (`ReplicatedLog.truncateToEndOffset`).
    pub(super) fn common_end(&self, epoch: QuorumEpoch, end: MetadataOffset) -> MetadataOffset {
        match self.end_of(epoch) {
            (own, own_end) if own == epoch => own_end.min(end),
            (_, own_end) => own_end,
        }
    }

    pub(super) fn truncate(&mut self, to: MetadataOffset) {
        if to < self.end() {
            Arc::make_mut(&mut self.entries).truncate(to as usize);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::MetadataRecord;

    fn log(epochs: &[QuorumEpoch]) -> Log {
        let mut log = Log::default();
        for epoch in epochs {
            log.append(MetadataEntry {
                epoch: *epoch,
                cause: 0,
                record: MetadataRecord::ProducerIds { next: 0 },
            });
        }
        log
    }

    #[test]
    fn a_beginning_of_the_log_does_not_diverge() {
        let leader = log(&[1, 1, 3, 3]);
        assert_eq!(leader.divergence(0, 0), None);
        assert_eq!(leader.divergence(2, 1), None);
        assert_eq!(leader.divergence(4, 3), None);
    }

    #[test]
    fn another_log_is_cut_where_the_epochs_part() {
        let leader = log(&[1, 1, 3, 3]);
        // The follower has written in epoch 2, which the leader never saw.
        let follower = log(&[1, 1, 1, 2]);
        let (epoch, end) = leader.divergence(follower.end(), follower.last_epoch()).unwrap();
        assert_eq!((epoch, end), (1, 2));
        assert_eq!(follower.common_end(epoch, end), 2);
        // The follower has more records of epoch 3.
        let longer = log(&[1, 1, 3, 3, 3]);
        assert_eq!(leader.divergence(5, 3), Some((3, 4)));
        assert_eq!(longer.common_end(3, 4), 4);
        // The follower does not know the epoch.
        assert_eq!(log(&[2, 2]).common_end(1, 2), 0);
    }
}
