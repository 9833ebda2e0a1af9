//! Which part of a log is on the disk, and which only in the page cache of its machine.
//!
//! An append writes to the page cache. The records reach the disk when Kafka flushes the log (fsync), or when the
//! operating system writes them back. Kafka knows only of its own flushes.
//!
//! A power cut loses whole batches. Torn writes are not simulated.

use super::Log;
use crate::base::{Micros, Offset};

/// Tracks which offsets of a log are on the disk, and which only in the page cache.
#[derive(Debug, Clone, Copy)]
pub(super) struct PageCache {
    /// Kafka has flushed the offsets before this one (`LocalLog.recoveryPoint`).
    recovery_point: Offset,
    /// The offsets before this one are on the disk, by a flush or by an earlier write-back.
    written: Offset,
    /// The time of the operating system's next write-back, which covers the whole log; [`NEVER`] if nothing is dirty.
    /// Not a timer, because nothing in a run reacts to a write-back.
    write_back_us: Micros,
    /// The time of the last flush (`LocalLog.lastFlushTime`). Only the flusher needs it.
    flushed_us: Micros,
}

const NEVER: Micros = Micros::MAX;

impl PageCache {
    /// The page cache of an empty log that starts at this offset.
    pub(super) fn new(start: Offset) -> Self {
        Self {
            recovery_point: start,
            written: start,
            write_back_us: NEVER,
            flushed_us: 0,
        }
    }

    /// Marks everything before `end`, the log end offset, as flushed to the disk.
    pub(super) fn flush(&mut self, end: Offset) {
        self.recovery_point = end;
        self.mark_written(end);
    }

    /// Marks everything before `end`, the log end offset, as on the disk, so that no write-back is pending.
    #[inline]
    fn mark_written(&mut self, end: Offset) {
        self.written = end;
        self.write_back_us = NEVER;
    }

    /// Handles a truncation of the log to the end offset `end`.
    pub(super) fn truncate(&mut self, end: Offset) {
        self.recovery_point = self.recovery_point.min(end);
        self.written = self.written.min(end);
    }
}

impl Log {
    /// The offset up to which the log is on the disk. Later records are only in the page cache, and a power cut loses
    /// them.
    pub fn on_disk(&self, now: Micros) -> Offset {
        if self.page_cache.write_back_us <= now {
            self.end()
        } else {
            self.page_cache.written
        }
    }

    /// The time at which the operating system writes the log's dirty pages to the disk. `None` if all records are on
    /// the disk.
    pub fn write_back_us(&self, now: Micros) -> Option<Micros> {
        (self.on_disk(now) < self.end()).then_some(self.page_cache.write_back_us)
    }

    /// The number of offsets that Kafka has not flushed (`LocalLog.unflushedMessages`).
    #[inline]
    pub fn unflushed(&self) -> u64 {
        (self.end() - self.page_cache.recovery_point).offsets()
    }

    /// When [`Log::flush`] last had something to flush.
    pub(crate) fn flushed_us(&self) -> Micros {
        self.page_cache.flushed_us
    }

    /// Forces all records to the disk (`UnifiedLog.flush`).
    pub fn flush(&mut self, now: Micros) {
        if self.unflushed() > 0 {
            self.page_cache.flushed_us = now;
        }
        self.page_cache.flush(self.end());
    }

    /// Runs `append` as a write to the page cache at `now`, and schedules a write-back if none is pending.
    /// `write_back_us` returns when the operating system writes back a file that becomes dirty now.
    #[inline]
    pub fn write<T>(
        &mut self,
        now: Micros,
        write_back_us: impl FnOnce() -> Micros,
        append: impl FnOnce(&mut Self) -> T,
    ) -> T {
        // A write-back has no timer, so one that was due is applied here, before the log grows.
        if self.page_cache.write_back_us <= now {
            self.page_cache.mark_written(self.end());
        }
        let appended = append(self);
        if self.page_cache.write_back_us == NEVER && self.page_cache.written < self.end() {
            self.page_cache.write_back_us = write_back_us();
        }
        appended
    }

    /// Truncates the log to what a broker finds after a power cut (`LogLoader.recoverLog`): the batches on the disk,
    /// without later leader epochs and producer snapshots. If the log start offset is beyond them, the log restarts
    /// empty at that offset. Returns the lost records, if there are any.
    pub(crate) fn lose_page_cache(&mut self, now: Micros) -> Option<super::TruncatedRecords> {
        let start = self.start;
        let on_disk = self.on_disk(now);
        let removed = self.truncate_to(on_disk);
        if on_disk < start {
            self.restart_at(start, now);
        }
        self.page_cache.mark_written(self.end());
        removed
    }
}
