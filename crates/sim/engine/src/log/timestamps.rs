//! Finds offsets by the timestamps of records (`UnifiedLog.fetchOffsetByTimestamp`).

use super::{Log, Timestamp};
use crate::base::Offset;
use std::ops::Range;

impl Log {
    /// Returns the offset and timestamp of the first record whose timestamp is at least `from`, if any. Timestamps come
    /// from producers and need not ascend. Kafka searches only the first segment that has such a record, even if that
    /// record is deleted.
    pub fn offset_for_timestamp(&self, from: Timestamp) -> Option<(Offset, Timestamp)> {
        let only_remote = self.start..self.local_start();
        if !only_remote.is_empty()
            && let Some(found) = self.search(only_remote, from, self.start)
        {
            return Some(found);
        }
        let mut segments = self.segments.iter();
        let index = segments.position(|segment| segment.largest_timestamp() >= from)?;
        self.search_segment(index, from, self.start)
    }

    /// Returns the offset and timestamp of the first record with the largest timestamp (KIP-734), which can be before
    /// the log start offset. Searches only local segments. `None` if they are empty.
    pub fn offset_of_max_timestamp(&self) -> Option<(Offset, Timestamp)> {
        let largest = self
            .segments
            .iter()
            .filter_map(|segment| Some(segment.largest?.0))
            .max()?;
        let index = self
            .segments
            .iter()
            .position(|segment| segment.largest_timestamp() == largest)?;
        self.search_segment(index, largest, Offset::ZERO)
    }

    fn search_segment(&self, index: usize, from: Timestamp, start: Offset) -> Option<(Offset, Timestamp)> {
        self.search(
            self.segments[index].base.max(start)..self.segment_end(index),
            from,
            start,
        )
    }

    /// Finds the first record or marker in the batches at `offsets` with a timestamp of at least `from`. Skips the
    /// records before `start`.
    fn search(&self, offsets: Range<Offset>, from: Timestamp, start: Offset) -> Option<(Offset, Timestamp)> {
        let entries = self.scan_between(offsets.start, offsets.end);
        for entry in entries.filter(|entry| entry.batch.max_timestamp() >= from) {
            if entry.batch.marker().is_some() {
                return Some((entry.base_offset, entry.batch.max_timestamp()));
            }
            for index in entry.index_of(start)..entry.batch.len() as usize {
                if entry.batch.timestamp_at(index) >= from {
                    return Some((entry.offset_at(index), entry.batch.timestamp_at(index)));
                }
            }
        }
        None
    }
}
