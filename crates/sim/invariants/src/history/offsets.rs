//! The committed offsets of all groups, read from the committed records of `__consumer_offsets`. It does not ask a
//! coordinator.

use super::transactions::TransactionPart;
use partitura_engine::base::{GroupId, Offset, OffsetAndMetadata, PartitionId};
use partitura_engine::log::{CoordinatorRecord, LogEntry};
use std::collections::BTreeMap;

/// The committed offsets of all groups.
#[derive(Debug, Clone, Default)]
pub(crate) struct GroupOffsets {
    /// For each group and partition: the position of its latest record in `__consumer_offsets`, and the committed
    /// offset (`None` after a tombstone).
    latest: BTreeMap<(GroupId, PartitionId), (Offset, Option<OffsetAndMetadata>)>,
    /// The offsets that were committed in the last step.
    pub(crate) committed: Vec<(GroupId, PartitionId, Offset)>,
}

impl GroupOffsets {
    /// Applies a committed batch. If the batch is a marker, `ended` is the part of the transaction that it ends.
    /// Offsets in a transaction take effect when it commits, unless a later record has replaced them.
    pub(super) fn note(&mut self, entry: &LogEntry, ended: Option<&TransactionPart>) {
        if entry.batch.transaction().is_none() {
            self.apply(entry);
        } else if let Some(part) = ended
            && entry.batch.marker().is_some_and(|marker| marker.commit)
        {
            part.batches.iter().for_each(|entry| self.apply(entry));
        }
    }

    fn apply(&mut self, entry: &LogEntry) {
        for (group, partition, offset) in offsets_in(entry) {
            let (written_at, latest) = self
                .latest
                .entry((group.clone(), partition))
                .or_insert((Offset::ZERO, None));
            if *written_at <= entry.base_offset {
                *written_at = entry.base_offset;
                latest.clone_from(&offset);
                self.committed
                    .extend(offset.map(|committed| (group.clone(), partition, committed.offset)));
            }
        }
    }

    /// Returns the group's current committed offset for the partition, or `None` if there is none or it was deleted.
    pub(crate) fn of(&self, group: &GroupId, partition: PartitionId) -> Option<OffsetAndMetadata> {
        self.latest.get(&(group.clone(), partition))?.1.clone()
    }

    /// Returns each group and partition that ever had a committed offset, with the current offset (`None` if deleted).
    pub(crate) fn all(&self) -> impl Iterator<Item = (&GroupId, PartitionId, Option<OffsetAndMetadata>)> {
        let all = self.latest.iter();
        all.map(|((group, partition), (_, offset))| (group, *partition, offset.clone()))
    }
}

/// Returns the group offsets that a batch of `__consumer_offsets` sets. `None` stands for a tombstone.
pub(crate) fn offsets_in(entry: &LogEntry) -> impl Iterator<Item = (&GroupId, PartitionId, Option<OffsetAndMetadata>)> {
    let records = entry.batch.coordinator_records().iter();
    records.filter_map(|record| match record {
        CoordinatorRecord::Offset {
            group,
            partition,
            offset,
            ..
        } => Some((group, *partition, Some(offset.clone()))),
        CoordinatorRecord::OffsetTombstone { group, partition } => Some((group, *partition, None)),
        _ => None,
    })
}
