//! Segments: the files of a log, with their indexes (`LogSegment`).

use super::{LogConfig, LogEntry, Timestamp};
use crate::base::Offset;
use smart_default::SmartDefault;

/// Size of an entry of the offset index.
const OFFSET_ENTRY_BYTES: u32 = 8;
/// Size of an entry of the time index.
const TIME_ENTRY_BYTES: u32 = 12;

/// A log segment: the part of a log that is deleted or compacted as a whole. A segment covers the batches from its base
/// offset up to that of the next segment.
#[derive(Debug, Clone, Copy, SmartDefault, PartialEq, Eq)]
pub struct Segment {
    /// The segment's first possible offset, which names its files.
    #[default(Offset::ZERO)]
    pub base: Offset,
    /// The total size of the segment's batches.
    pub bytes: u32,
    /// The largest timestamp, and the last offset of the first batch that has it.
    pub largest: Option<(Timestamp, Offset)>,
    /// The largest timestamp of the first batch. `segment.ms` counts from it.
    pub first_timestamp: Option<Timestamp>,
    /// The segment's modification time, used instead of the largest timestamp once the cleaner has removed all batches
    /// (`lastModified`).
    pub(super) modified: Timestamp,
    /// The bytes appended since the last index entry. The indexes are not stored, but rebuilt from the batches on
    /// demand ([`Indexes`]).
    bytes_since_indexed: u32,
    offset_entries: u32,
    time_entries: u32,
    last_indexed: Option<Timestamp>,
}

/// The two sparse indexes of a segment.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Indexes {
    /// The offset index. Each entry has the last offset of a batch, and the batch's byte position in the file.
    pub offsets: Vec<(Offset, u32)>,
    /// The time index. Each entry has the largest timestamp so far, and its offset.
    pub times: Vec<(Timestamp, Offset)>,
}

impl Segment {
    pub(super) fn at(base: Offset) -> Self {
        Self {
            base,
            ..Self::default()
        }
    }

    /// Builds a segment and its indexes from these batches. `is_closed` says that it is no longer the active segment.
    pub(super) fn from_entries(
        base: Offset,
        entries: &mut dyn Iterator<Item = LogEntry>,
        is_closed: bool,
        config: &LogConfig,
    ) -> (Self, Indexes) {
        let mut segment = Self::at(base);
        let mut indexes = Indexes::default();
        for entry in entries {
            let position = segment.bytes;
            segment.add(&entry, config);
            // `add` only counts the index entries. If a count has grown, this batch is the one that gets the entry.
            if indexes.offsets.len() < segment.offset_entries as usize {
                // The offset index maps a batch's last offset to its byte position.
                indexes.offsets.push((entry.end_offset() - 1, position));
            }
            if indexes.times.len() < segment.time_entries as usize {
                indexes.times.extend(segment.largest);
            }
        }
        // A closed segment ends its time index with its largest timestamp, unless that is there already.
        if is_closed && segment.index_time() {
            indexes.times.extend(segment.largest);
        }
        (segment, indexes)
    }

    /// The timestamp that retention goes by (`LogSegment.largestTimestamp`).
    pub(crate) fn largest_timestamp(&self) -> Timestamp {
        self.largest.map_or(self.modified, |(timestamp, _)| timestamp)
    }

    /// Updates the segment's size, timestamps and index counts for an appended batch (`LogSegment.append`).
    #[inline]
    pub(super) fn add(&mut self, entry: &LogEntry, config: &LogConfig) {
        let timestamp = entry.batch.max_timestamp();
        let bytes = entry.batch.size_bytes();
        self.first_timestamp.get_or_insert(timestamp);
        // `largest` is the largest timestamp, with the last offset of the batch that has it.
        if self.largest.is_none_or(|(largest, _)| timestamp > largest) {
            self.largest = Some((timestamp, entry.end_offset() - 1));
        }
        if self.bytes_since_indexed > config.index_interval_bytes {
            self.offset_entries += 1;
            self.index_time();
            self.bytes_since_indexed = 0;
        }
        self.bytes_since_indexed = self.bytes_since_indexed.saturating_add(bytes);
        self.bytes = self.bytes.saturating_add(bytes);
    }

    /// Adds the largest timestamp to the time index if it is new (`TimeIndex.maybeAppend`). Returns whether it was.
    pub(super) fn index_time(&mut self) -> bool {
        let largest = self.largest.map(|(timestamp, _)| timestamp);
        let is_new = largest > self.last_indexed;
        self.last_indexed = largest;
        if is_new {
            self.time_entries += 1;
        }
        is_new
    }

    /// Sizes of the offset index and of the time index.
    pub(crate) fn index_bytes(&self) -> [u32; 2] {
        [
            self.offset_entries * OFFSET_ENTRY_BYTES,
            self.time_entries * TIME_ENTRY_BYTES,
        ]
    }

    /// Whether batches with this size and this largest timestamp need a new segment (`LogSegment.shouldRoll`). Only the
    /// timestamps of records count, not the clock.
    #[inline]
    pub(super) fn should_roll(&self, bytes: u32, timestamp: Timestamp, config: &LogConfig) -> bool {
        let Some(first) = self.first_timestamp else {
            return false;
        };
        let [offsets, times] = self.index_bytes();
        // The time index reserves its last entry for when the segment rolls.
        let is_index_full =
            offsets + OFFSET_ENTRY_BYTES > config.index_bytes || times + 2 * TIME_ENTRY_BYTES > config.index_bytes;
        self.bytes.saturating_add(bytes) > config.segment_size()
            || timestamp - first > config.max_segment_us().cast_signed()
            || is_index_full
    }
}
