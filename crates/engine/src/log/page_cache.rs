//! Which part of a log is on the disk, and which only in the page cache of its machine.
//!
//! An append writes to the page cache. The records reach the disk when Kafka flushes the log (fsync), or when the
//! operating system writes them back. Kafka knows only of the first.

use super::Log;
use crate::base::{Micros, Offset};

/// How far a log has reached the disk.
#[derive(Debug, Clone, Copy)]
pub(super) struct PageCache {
    /// Kafka has flushed the offsets before this one (`LocalLog.recoveryPoint`).
    recovery_point: Offset,
    /// The offsets before this one are on the disk, by a flush or by an earlier write-back.
    written: Offset,
    /// When the operating system writes back all records that are in the log then; [`NEVER`] while none waits for it.
    /// A time instead of a timer, because nothing in a run notices a write-back.
    write_back_us: Micros,
    /// `LocalLog.lastFlushTime`. Only the flusher needs it.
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

    /// Everything before `end`, the end of the log, is on the disk.
    pub(super) fn flush(&mut self, end: Offset) {
        (self.recovery_point, self.written, self.write_back_us) = (end, end, NEVER);
    }

    /// The log now ends at `end`.
    pub(super) fn truncate(&mut self, end: Offset) {
        self.recovery_point = self.recovery_point.min(end);
        self.written = self.written.min(end);
    }
}

impl Log {
    /// The offset from which the records are only in the page cache. A power cut loses them.
    pub fn on_disk(&self, now: Micros) -> Offset {
        if self.page_cache.write_back_us <= now {
            self.end()
        } else {
            self.page_cache.written
        }
    }

    /// When the operating system writes the records in the page cache to the disk; `None` if none waits for that.
    pub fn write_back_us(&self, now: Micros) -> Option<Micros> {
        (self.on_disk(now) < self.end()).then_some(self.page_cache.write_back_us)
    }

    /// The number of offsets that Kafka has not flushed (`LocalLog.unflushedMessages`).
    #[inline]
    pub fn unflushed(&self) -> u64 {
        self.end() - self.page_cache.recovery_point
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

    /// Lets `append` write to the page cache at the time `now`. `write_back_us` says when the operating system writes
    /// back a file that is changed now for the first time.
    #[inline]
    pub fn write<T>(
        &mut self,
        now: Micros,
        write_back_us: impl FnOnce() -> Micros,
        append: impl FnOnce(&mut Self) -> T,
    ) -> T {
        if self.page_cache.write_back_us <= now {
            (self.page_cache.written, self.page_cache.write_back_us) = (self.end(), NEVER);
        }
        let appended = append(self);
        if self.page_cache.write_back_us == NEVER && self.page_cache.written < self.end() {
            self.page_cache.write_back_us = write_back_us();
        }
        appended
    }

    /// Makes the log what a broker finds after a power cut (`LogLoader.recoverLog`): it ends with the last batch on the
    /// disk, and later leader epochs and producer snapshots are gone. If its start offset is beyond that end, it is
    /// empty and begins there. Returns the lost records, if there are any.
    pub(crate) fn lose_page_cache(&mut self, now: Micros) -> Option<super::Removed> {
        let (start, on_disk) = (self.start, self.on_disk(now));
        let removed = self.truncate_to(on_disk);
        if on_disk < start {
            self.restart_at(start, now);
        }
        (self.page_cache.written, self.page_cache.write_back_us) = (self.end(), NEVER);
        removed
    }
}
