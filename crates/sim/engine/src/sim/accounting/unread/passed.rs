//! An index of the records that a share group has moved past without handling them.
//!
//! Like [`UnreadIndex`](super::UnreadIndex), it is a cache. A refresh reads only the offsets that the group has passed
//! since the last one.

use super::AuthoritativeReplica;
use crate::base::{Offset, PartitionId, RecordId, RecordSet, ShortMap};
use crate::log::{Log, LogEntry};

/// The part of a partition's log that lies before a share group's start offset.
#[derive(Debug)]
pub(crate) struct PassedRange<'w> {
    pub(crate) partition: PartitionId,
    pub(crate) replica: AuthoritativeReplica,
    pub(crate) log: &'w Log,
    /// The offset at which the group started to read.
    pub(crate) began: Offset,
    /// The group's start offset now.
    pub(crate) start: Offset,
    pub(crate) skips_aborted: bool,
}

/// The passed records that were unhandled when a refresh read them. The group may have handled some of them since.
#[derive(Debug, Default)]
pub(crate) struct PassedIndex {
    cursors: ShortMap<PartitionId, Cursor>,
    /// The records before the offset at which the group started to read.
    pub(crate) before_beginning: RecordSet,
    /// All later ones.
    pub(crate) passed: RecordSet,
}

/// How far a [`PassedRange`] has been read.
#[derive(Debug, Clone, Copy)]
struct Cursor {
    basis: Basis,
    log_end: Offset,
    read_until: Offset,
}

/// All that must stay the same for the records read so far to be correct.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Basis {
    replica: AuthoritativeReplica,
    log_start: Offset,
    rewrites: u32,
    began: Offset,
    skips_aborted: bool,
}

impl PassedRange<'_> {
    /// Returns the cursor after the whole range has been read. Its `basis` has all that must stay the same for the
    /// records read so far to remain valid.
    fn cursor_at_end(&self) -> Cursor {
        // Records from the last stable offset on may still be aborted.
        let readable_end = if self.skips_aborted {
            self.log.last_stable(self.log.end())
        } else {
            self.log.end()
        };
        Cursor {
            basis: Basis {
                replica: self.replica,
                log_start: self.log.start(),
                rewrites: self.log.rewrites(),
                began: self.began,
                skips_aborted: self.skips_aborted,
            },
            log_end: self.log.end(),
            // The range ends at the share group's start offset.
            read_until: self.start.min(readable_end),
        }
    }

    /// Whether the range has only grown since a refresh left this cursor.
    fn continues(&self, old: &Cursor) -> bool {
        let new = self.cursor_at_end();
        // A leader only appends within its epoch. Any other replica may have truncated its log.
        let has_only_grown = new.log_end == old.log_end || self.replica.only_appends && new.log_end > old.log_end;
        new.basis == old.basis && has_only_grown && new.read_until >= old.read_until
    }
}

impl PassedIndex {
    /// Indexes the records that a share group's start offset has passed, but that the group has not handled. Once
    /// `is_handled` is true for a record, it must stay so.
    pub(crate) fn refresh(&mut self, ranges: &[PassedRange], is_handled: impl Fn(RecordId) -> bool) {
        // A cursor tells how far a partition has been read. If the part before one has changed, as after a truncation,
        // start again from nothing.
        let is_valid = |(partition, cursor): (&PartitionId, &Cursor)| {
            let range = ranges.iter().find(|range| range.partition == *partition);
            range.is_some_and(|range| range.continues(cursor))
        };
        if !self.cursors.iter().all(is_valid) {
            *self = Self::default();
        }

        for range in ranges {
            let new = range.cursor_at_end();
            let old = self.cursors.insert(range.partition, new);
            let offsets = old.map_or(Offset::ZERO, |old| old.read_until).max(range.log.start())..new.read_until;

            let entries = range.log.entries_from(offsets.start);
            let records = entries
                .take_while(|entry| entry.base_offset < offsets.end)
                .filter(|entry| !(range.skips_aborted && range.log.is_aborted(entry)))
                .flat_map(LogEntry::records)
                .filter(|(offset, record)| offsets.contains(offset) && !is_handled(record.id()));
            for (offset, record) in records {
                // `began` is the offset at which the group started to read.
                let set = if offset < range.began {
                    &mut self.before_beginning
                } else {
                    &mut self.passed
                };
                set.insert(record.subject, record.sequence);
            }
        }
    }
}
