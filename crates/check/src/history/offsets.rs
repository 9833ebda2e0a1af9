//! The committed offsets of all groups, read from the committed records of `__consumer_offsets`. It does not ask a
//! coordinator.

use super::transactions::Part;
use partitura_engine::base::{GroupId, Offset, OffsetAndMetadata, PartitionId};
use partitura_engine::log::{CoordinatorRecord, LogEntry};
use std::collections::BTreeMap;

/// The committed offsets of all groups.
#[derive(Debug, Clone, Default)]
pub(crate) struct GroupOffsets {
    /// By group and partition: the offset of the record in its log, and the committed offset unless it is deleted.
    latest: BTreeMap<(GroupId, PartitionId), (Offset, Option<OffsetAndMetadata>)>,
    /// The offsets that were committed in the last step.
    pub(crate) committed: Vec<(GroupId, PartitionId, Offset)>,
}

impl GroupOffsets {
    /// Reads a committed batch. `ended` is the part of a transaction that it ends, if it is a marker. Offsets in a
    /// transaction count from its commit on, unless a later record has replaced them.
    pub(super) fn note(&mut self, entry: &LogEntry, ended: Option<&Part>) {
        if entry.batch.transaction().is_none() {
            self.apply(entry);
        } else if let Some(part) = ended.filter(|_| entry.batch.marker().is_some_and(|marker| marker.commit)) {
            part.batches.iter().for_each(|entry| self.apply(entry));
        }
    }

    fn apply(&mut self, entry: &LogEntry) {
        for (group, partition, offset) in offsets_in(entry) {
            let latest = self.latest.entry((group.clone(), partition)).or_default();
            if latest.0 <= entry.base_offset {
                *latest = (entry.base_offset, offset.clone());
                self.committed
                    .extend(offset.map(|committed| (group.clone(), partition, committed.offset)));
            }
        }
    }

    /// The offset that a group has now.
    pub(crate) fn of(&self, group: &GroupId, partition: PartitionId) -> Option<OffsetAndMetadata> {
        self.latest.get(&(group.clone(), partition))?.1.clone()
    }

    /// Each group and partition that ever had an offset, with its offset now.
    pub(crate) fn all(&self) -> impl Iterator<Item = (&GroupId, PartitionId, Option<OffsetAndMetadata>)> {
        let all = self.latest.iter();
        all.map(|((group, partition), (_, offset))| (group, *partition, offset.clone()))
    }
}

/// The offsets that a batch sets or deletes.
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
