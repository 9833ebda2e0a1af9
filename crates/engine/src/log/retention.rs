//! Retention: deletes whole segments from the start of a log (`UnifiedLog.deleteOldSegments`).

use super::{Log, LogEntry, Segment, Timestamp};
use crate::base::{Micros, Offset};
use partitura_format::table;

table! {
    /// The limit that a segment has passed.
    #[derive(Hash)]
    pub enum Breach {
        /// All its records are before the log start offset.
        StartOffset = "the log start offset",
        /// The log is large enough without it.
        Size = "retention.bytes",
        /// The segment's youngest record is too old.
        Time = "retention.ms",
    }
}

/// Segments that retention has deleted.
#[derive(Debug, Clone)]
pub struct Deletion {
    /// Number of segments.
    pub segments: u32,
    /// The segments' batches.
    pub entries: Vec<LogEntry>,
    /// For each of them: whether its transaction was aborted. The log does not know that any more.
    pub are_aborted: Vec<bool>,
}

/// A segment whose files have the suffix `.deleted`. Reads that have begun can still end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DeletedSegment {
    /// The segment as it was.
    pub segment: Segment,
    /// When the files are removed.
    pub until_us: Micros,
}

impl Log {
    /// The number of old segments that have passed this limit. A segment with uncommitted records stays, and so does
    /// every later one. The active segment can go, too (`UnifiedLog.deletableSegments`).
    pub fn deletable(&self, breach: Breach, high_watermark: Offset, now: Timestamp) -> usize {
        let config = &self.config;
        let mut spare = config.disk_limits()[1].and_then(|limit| self.bytes().checked_sub(limit));
        let is_due = |(index, segment): &(usize, &Segment)| {
            let is_active = index + 1 == self.segments.len();
            let end = self.segment_end(*index);
            let has_passed = match breach {
                Breach::StartOffset => !is_active && end <= self.start,
                _ if !config.cleanup.delete => false,
                Breach::Size => {
                    spare = spare.and_then(|spare| spare.checked_sub(segment.bytes.into()));
                    spare.is_some()
                }
                Breach::Time => self.expires_at(segment).is_some_and(|at| now > at),
            };
            has_passed && end <= high_watermark && !(is_active && segment.bytes == 0)
        };
        self.segments.iter().enumerate().take_while(is_due).count()
    }

    /// The moment after which `retention.ms` lets a segment go, or with tiered storage `local.retention.ms`.
    pub fn expires_at(&self, segment: &Segment) -> Option<Timestamp> {
        let retention_us = self.config.disk_limits()[0].filter(|_| self.config.cleanup.delete)?;
        Some(segment.largest_timestamp().saturating_add_unsigned(retention_us))
    }

    /// Deletes the segments that have passed a limit, and moves the log start offset to the first one that is left.
    /// Kafka checks the limits in the order of [`Breach::ALL`].
    pub fn delete_old_segments(&mut self, breach: Breach, high_watermark: Offset, now: Micros) -> Option<Deletion> {
        self.deleted.retain(|deleted| deleted.until_us > now);
        let count = self.deletable(breach, high_watermark, now.cast_signed());
        if count == 0 {
            return None;
        }
        if count == self.segments.len() {
            self.roll();
        }
        let base = self.segments[count].base;
        debug_assert!(base <= high_watermark, "retention deletes only committed records");
        let entries: Vec<LogEntry> = self.entries_between(0, base).cloned().collect();
        for entry in &entries {
            self.snapshot.note(&entry.batch, entry.base_offset);
        }
        let are_aborted = entries.iter().map(|entry| self.is_aborted(entry)).collect();
        self.entries.replace_before(base, Vec::new());
        self.remove_segments(count, now);
        self.delete_records_before(base);
        self.snapshot.forget_transactions_before(base);
        self.producers.forget_transactions_before(base);
        Some(Deletion {
            segments: count as u32,
            entries,
            are_aborted,
        })
    }

    /// Removes the first segments from the list. Their batches must be gone already.
    pub(super) fn remove_segments(&mut self, count: usize, now: Micros) {
        let until_us = now + self.config.file_delete_delay_us;
        let gone = self.segments.drain(..count);
        self.deleted
            .extend(gone.map(|segment| DeletedSegment { segment, until_us }));
        self.rewrites += 1;
    }

    /// The segments whose files are still on the disk, although they are deleted.
    pub fn deleted_segments(&self, now: Micros) -> impl Iterator<Item = &DeletedSegment> {
        self.deleted.iter().filter(move |deleted| deleted.until_us > now)
    }

    /// The bytes that the log takes on its disk: its segments, and the deleted ones whose files are still there.
    pub fn disk_bytes(&self, now: Micros) -> u64 {
        let deleted = self
            .deleted_segments(now)
            .map(|deleted| u64::from(deleted.segment.bytes));
        self.bytes() + deleted.sum::<u64>()
    }

    /// Removes the files of deleted segments at once, as a broker does when it loads the log (`LogLoader`). It does not
    /// know yet what the remote store has.
    pub(crate) fn remove_deleted_files(&mut self) {
        self.deleted.clear();
        self.tiered_end = 0;
    }
}
