//! A batch with its offset in a log. Only this file computes the offsets of records.

use super::{Batch, Record};
use crate::base::{LeaderEpoch, Offset};
use std::rc::Rc;

/// A batch in a log. The leader sets offset and epoch, and followers copy them.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct LogEntry {
    /// The first offset of the batch. Compaction may have removed the record there.
    pub base_offset: Offset,
    /// The epoch of the leader that appended the batch.
    pub leader_epoch: LeaderEpoch,
    pub batch: Rc<Batch>,
}

impl LogEntry {
    /// The offset after the batch.
    #[inline]
    pub fn end_offset(&self) -> Offset {
        self.base_offset + u64::from(self.batch.offsets())
    }

    /// The offset of the record at that index of [`Batch::records`].
    #[inline]
    pub fn offset_at(&self, index: usize) -> Offset {
        self.base_offset + u64::from(self.batch.offset_delta(index))
    }

    /// Returns the index of the first record at or after `offset`, or the number of records if there is none.
    #[inline]
    pub fn index_of(&self, offset: Offset) -> usize {
        let delta = offset.since(self.base_offset).to_u32();
        self.batch.index_of(delta)
    }

    /// Returns the index and the record at `offset`. `None` if the offset is outside the batch, or has no record.
    pub fn record_at(&self, offset: Offset) -> Option<(usize, &Record)> {
        let index = self.index_of(offset);
        let record = self.batch.records().get(index)?;
        (self.offset_at(index) == offset).then_some((index, record))
    }

    /// Returns the number of records with consecutive offsets, starting at `index`.
    #[inline]
    pub(crate) fn stretch_from(&self, index: usize) -> usize {
        let records = self.batch.len() as usize;
        if self.batch.len() == self.batch.offsets() {
            return records.saturating_sub(index);
        }
        let follows = |next: &usize| self.offset_at(*next) == self.offset_at(index) + (next - index) as u64;
        (index..records).take_while(follows).count()
    }

    /// The offsets that have records, as ranges without gaps.
    pub fn offset_ranges(&self) -> impl Iterator<Item = std::ops::Range<Offset>> {
        let mut index = 0;
        std::iter::from_fn(move || {
            let first = self.offset_at(index);
            let length = self.stretch_from(index);
            index += length;
            (length > 0).then(|| first..first + length as u64)
        })
    }

    /// The batch's records with their offsets. Empty for a transaction marker.
    pub fn records(&self) -> impl Iterator<Item = (Offset, &Record)> {
        let indexed = self.batch.records().iter().enumerate();
        indexed.map(|(index, record)| (self.offset_at(index), record))
    }
}

#[cfg(test)]
impl LogEntry {
    /// A batch with these contents, for a coordinator to load.
    pub(crate) fn of_coordinator(records: Vec<super::CoordinatorRecord>) -> Self {
        let builder = super::BatchBuilder::new(0, u32::MAX).with_coordinator_records(records);
        Self {
            base_offset: Offset::ZERO,
            leader_epoch: 0,
            batch: builder.build(crate::base::NodeId::Broker(1), 0, None),
        }
    }
}
