//! Retention: deletes whole segments from the start of a log (`UnifiedLog.deleteOldSegments`).

use super::{Log, LogEntry, Segment, Timestamp};
use crate::base::{Micros, Offset};
use partitura_format::table;

table! {
    /// The retention limit that a segment has exceeded, and for which it is deleted.
    #[derive(Hash)]
    pub enum Breach {
        /// All records of the segment are before the log start offset.
        StartOffset = "the log start offset",
        /// The log still has at least `retention.bytes` without the segment.
        Size = "retention.bytes",
        /// The segment's newest record is older than `retention.ms`.
        Time = "retention.ms",
    }
}

/// Segments that retention has deleted.
#[derive(Debug, Clone)]
pub struct Deletion {
    /// Number of segments.
    pub segments: u32,
    /// The batches of the deleted segments.
    pub entries: Vec<LogEntry>,
    /// For each of `entries`, whether its transaction was aborted. The log no longer knows that after the deletion.
    pub are_aborted: Vec<bool>,
}

/// A deleted segment whose files are still on the disk with the suffix `.deleted`, so that reads in progress can
/// finish.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DeletedSegment {
    /// The segment's metadata at the time of its deletion.
    pub segment: Segment,
    /// When the files are removed.
    pub until_us: Micros,
}

impl Log {
    /// Returns how many of the oldest segments exceed this retention limit. Stops at the first segment with records at
    /// or above the high watermark. The active segment can count, too (`UnifiedLog.deletableSegments`).
    pub fn deletable(&self, breach: Breach, high_watermark: Offset, now: Timestamp) -> usize {
        let config = &self.config;
        let [_, retention_bytes] = config.disk_limits();
        // The bytes above the limit. A segment is deleted only if the log still reaches the limit without it.
        let mut excess = retention_bytes.and_then(|limit| self.bytes().checked_sub(limit));
        let is_due = |(index, segment): &(usize, &Segment)| {
            let is_active = index + 1 == self.segments.len();
            let end = self.segment_end(*index);
            let exceeds_limit = match breach {
                Breach::StartOffset => !is_active && end <= self.start,
                _ if !config.cleanup.delete => false,
                Breach::Size => {
                    excess = excess.and_then(|excess| excess.checked_sub(segment.bytes.into()));
                    excess.is_some()
                }
                Breach::Time => self.expires_at(segment).is_some_and(|at| now > at),
            };
            // An empty active segment would only be replaced by another one.
            exceeds_limit && end <= high_watermark && !(is_active && segment.bytes == 0)
        };
        self.segments.iter().enumerate().take_while(is_due).count()
    }

    /// The time after which the segment may be deleted under `retention.ms`, or `local.retention.ms` with tiered
    /// storage. `None` without a time limit, or if `cleanup.policy` lacks `delete`.
    pub fn expires_at(&self, segment: &Segment) -> Option<Timestamp> {
        if !self.config.cleanup.delete {
            return None;
        }
        let [retention_us, _] = self.config.disk_limits();
        Some(segment.largest_timestamp().saturating_add_unsigned(retention_us?))
    }

    /// Deletes the segments that exceed this retention limit, and moves the log start offset to the first remaining
    /// one. Returns `None` if none does. Kafka checks the limits in the order of [`Breach::ALL`].
    pub fn delete_old_segments(&mut self, breach: Breach, high_watermark: Offset, now: Micros) -> Option<Deletion> {
        // Forget the deleted segments whose `file.delete.delay.ms` is over.
        self.deleted.retain(|deleted| deleted.until_us > now);
        let count = self.deletable(breach, high_watermark, now.cast_signed());
        if count == 0 {
            return None;
        }
        // A log always has an active segment.
        if count == self.segments.len() {
            self.roll();
        }

        let base = self.segments[count].base;
        debug_assert!(base <= high_watermark, "retention deletes only committed records");
        let entries: Vec<LogEntry> = self.entries_between(Offset::ZERO, base).cloned().collect();
        // The producer state is rebuilt from the snapshot, so that has to cover the deleted batches.
        for entry in &entries {
            self.snapshot.note(&entry.batch, entry.base_offset);
        }
        // The caller needs to know which batches were aborted, and the log is about to forget those transactions.
        let are_aborted = entries.iter().map(|entry| self.is_aborted(entry)).collect();

        // Drop the batches, then their segments, and then move the log start offset.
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

    /// Removes the `count` oldest segments, whose files stay for `file.delete.delay.ms`. Does not touch their batches.
    pub(super) fn remove_segments(&mut self, count: usize, now: Micros) {
        let until_us = now + self.config.file_delete_delay_us;
        self.deleted.retain(|deleted| deleted.until_us > now);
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

    /// Removes the files of deleted segments at once, as a broker does when it loads the log (`LogLoader`). Also
    /// forgets how much of the log is in the remote store.
    pub(crate) fn remove_deleted_files(&mut self) {
        self.deleted.clear();
        self.tiered_end = Offset::ZERO;
    }
}
