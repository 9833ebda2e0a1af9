//! Tiered storage of a log: which segments are copied to the remote store, deleted from the local disk, and deleted
//! from the store (`RemoteLogManager`, `UnifiedLog`).
//!
//! A [`Log`] keeps the batches of locally deleted segments, from its start offset on, so that observers of a run find
//! every record in the log. A broker serves those batches only if the store has them and responds.

use super::{Breach, Log, LogEntry, RemoteSegment, Segment, Timestamp};
use crate::base::{Micros, Offset};
use std::rc::Rc;

/// The remote segments of one partition.
type RemoteSegments<'a> = &'a [Rc<RemoteSegment>];

impl Log {
    /// The local log start offset: the first offset on the disk. Offsets from [`Log::start`] up to this one are only in
    /// the remote store.
    #[inline]
    pub fn local_start(&self) -> Offset {
        self.start.max(self.segments[0].base)
    }

    /// The offset up to which the remote store has this log's records now (`RemoteLogManager.findHighestRemoteOffset`).
    /// `None` if it has none.
    pub(crate) fn copied_end(&self, stored: RemoteSegments) -> Option<Offset> {
        stored.iter().filter_map(|remote| self.shared_end(remote)).max()
    }

    fn shared_end(&self, remote: &RemoteSegment) -> Option<Offset> {
        remote.shared_end(self.epochs(), self.end())
    }

    /// The highest offset that the broker has seen in the remote store, even if that segment was deleted since
    /// (`UnifiedLog.highestOffsetInRemoteStorage`). `None` if it has seen none, or the topic is not tiered.
    pub fn latest_tiered(&self) -> Option<Offset> {
        if self.config.is_tiered {
            self.tiered_end.previous()
        } else {
            None
        }
    }

    /// Remembers how far the remote store has this log, for [`Log::latest_tiered`].
    pub(crate) fn note_copied(&mut self, stored: RemoteSegments) {
        let end = self.tiered_end.max(self.copied_end(stored).unwrap_or(Offset::ZERO));
        self.tiered_end = if self.config.is_tiered { end } else { Offset::ZERO };
    }

    /// The first offset that is still to be copied to the remote store, if the broker knows it (KIP-1023).
    pub(crate) fn earliest_pending_upload(&self) -> Option<Offset> {
        match self.latest_tiered() {
            Some(last) => Some(self.start.max(last + 1)),
            None if self.config.is_tiered && self.start == self.local_start() => Some(self.start),
            None => None,
        }
    }

    /// Returns the segment that contains `from` as a remote segment, ready for upload
    /// (`RLMCopyTask.candidateLogSegments`). `None` unless copying is on and the segment is closed, below the last
    /// stable offset and past its copy lag.
    pub(crate) fn next_remote_segment(
        &self,
        from: Offset,
        high_watermark: Offset,
        now: Timestamp,
    ) -> Option<RemoteSegment> {
        let index = self.segment_of(self.start.max(from));
        let segment = self.segments[index];
        let end = self.segments.get(index + 1)?.base;
        let is_due =
            self.config.is_copy_enabled() && end <= self.last_stable(high_watermark) && !self.delays_copy(index, now);
        if !is_due {
            return None;
        }
        Some(RemoteSegment {
            segment,
            end,
            entries: self.entries_between(segment.base, end).cloned().collect(),
            epochs: self.epochs().clone(),
        })
    }

    /// Whether `remote.copy.lag.ms` and `remote.copy.lag.bytes` still hold back the segment's upload. Reaching either
    /// limit ends the delay, so a lag of 0 never delays.
    fn delays_copy(&self, index: usize, now: Timestamp) -> bool {
        let [time_us, bytes] = self.config.copy_lags();
        let age_us = u64::try_from(now - self.segments[index].largest_timestamp()).unwrap_or(u64::MAX);
        let later = self.segments[index + 1..].iter();
        let later_bytes: u64 = later.map(|segment| u64::from(segment.bytes)).sum();
        time_us.or(bytes).is_some()
            && time_us.is_none_or(|lag| age_us < lag)
            && bytes.is_none_or(|lag| later_bytes < lag)
    }

    /// Deletes the local segments that exceed a `local.retention.*` limit and are in the remote store. Rolls the active
    /// segment if it is the next one due (`UnifiedLog.deletableSegments`). Returns the number of deleted segments.
    pub(crate) fn free_copied(
        &mut self,
        breach: Breach,
        stored: RemoteSegments,
        high_watermark: Offset,
        now: Micros,
    ) -> usize {
        let due = self.deletable(breach, high_watermark, now.cast_signed());
        // The offset up to which the remote store (`stored`) has the log. Without a copy, nothing may be deleted.
        let copied_end = self.copied_end(stored).unwrap_or(Offset::ZERO);
        // A closed segment ends where its successor begins.
        let successors = self.segments[1..].iter().take(due);
        let count = successors.take_while(|next| next.base <= copied_end).count();
        // If only the active segment is left and it is due too, close it, so that it can be copied and deleted later.
        if due == self.segments.len() && count + 1 == due {
            self.roll();
        }
        if count > 0 {
            self.free_segments(count, now);
        }
        count
    }

    /// Removes the oldest closed segments from the disk. The log start offset stays.
    pub fn free_segments(&mut self, count: usize, now: Micros) {
        debug_assert!(
            count < self.segments.len(),
            "the active segment stays on the local disk"
        );
        self.deleted.retain(|deleted| deleted.until_us > now);
        self.remove_segments(count, now);
    }

    /// Drops the batches of locally deleted segments that are before the log start offset.
    #[cold]
    pub(super) fn forget_freed(&mut self) {
        let limit = self.start.min(self.segments[0].base);
        let mut end = Offset::ZERO;
        for entry in self
            .entries
            .from(Offset::ZERO)
            .take_while(|entry| entry.end_offset() <= limit)
        {
            self.snapshot.note(&entry.batch, entry.base_offset);
            end = entry.end_offset();
        }
        if end > 0 {
            self.entries.replace_before(end, Vec::new());
            self.snapshot.forget_transactions_before(end);
            self.producers.forget_transactions_before(end);
            self.rewrites += 1;
        }
    }

    /// The offset from which the remote store and the disk together have every record
    /// (`RemoteLogManager.findLogStartOffset`).
    pub(crate) fn first_available(&self, stored: RemoteSegments) -> Offset {
        let mut first = self.local_start();
        for remote in stored.iter().rev() {
            if remote.segment.base < first && self.shared_end(remote).is_some_and(|end| end >= first) {
                first = remote.segment.base;
            }
        }
        first.max(self.start)
    }

    /// Returns the end offset of the oldest remote segments that exceed `retention.ms` or `retention.bytes`, or `None`
    /// if none does. Records that are in both tiers count once towards the size
    /// (`RLMExpirationTask.cleanupExpiredRemoteLogSegments`).
    pub(crate) fn expired_end(&self, stored: RemoteSegments, high_watermark: Offset, now: Timestamp) -> Option<Offset> {
        let config = &self.config;
        let has_expired = |remote: &&Rc<RemoteSegment>| {
            let is_old = |us| now > remote.segment.largest_timestamp().saturating_add_unsigned(us);
            let is_spare = |bytes| self.bytes_between(remote.end, self.end(), bytes) >= bytes;
            config.cleanup.delete
                && remote.end <= high_watermark
                && (config.retention.0.is_some_and(is_old) || config.retention_bytes.0.is_some_and(is_spare))
        };
        let own = stored.iter().filter(|remote| remote.end > self.start);
        let own = own.filter(|remote| self.shared_end(remote) == Some(remote.end));
        own.take_while(has_expired).map(|remote| remote.end).max()
    }

    /// Whether the leader of this log deletes a remote segment as obsolete: the segment is before the log start offset,
    /// or all its epochs are older than the log's first one
    /// (`RemoteLogRetentionHandler.deleteLogSegmentsDueToLeaderEpochCacheTruncation`).
    pub(crate) fn is_obsolete_remote_segment(&self, remote: &RemoteSegment) -> bool {
        let first_epoch = self.epochs().starts().first().map(|(epoch, _)| *epoch);
        remote.end <= self.start || remote.epoch_at(remote.end - 1) < first_epoch
    }

    /// Drops all records, and restarts the log at `local_start` with an empty disk. `start` is the leader's log start
    /// offset. Rebuilds the leader epochs and producer state from the remote store (`stored`), where `last` is the
    /// segment with the record before `local_start` (`TierStateMachine.buildRemoteLogAuxState`).
    pub(crate) fn restart_after(
        &mut self,
        last: &RemoteSegment,
        stored: RemoteSegments,
        [mut start, local_start]: [Offset; 2],
        now: Micros,
    ) {
        // Collect the batches from `start` to `local_start`. `next` is the first offset that is still missing.
        let mut entries = Vec::<LogEntry>::new();
        let mut next = start;
        for remote in stored {
            // After an unclean election, the store can hold segments of another history. Each counts only as far as it
            // agrees with the leader epochs of `last`.
            let Some(end) = remote.shared_end(&last.epochs, local_start) else {
                continue;
            };
            let end = end.min(local_start);
            if end <= next {
                continue;
            }
            if remote.segment.base > next {
                // The segments before this one were deleted after the leader's response.
                entries = Vec::new();
                start = remote.segment.base;
            }
            let is_new = |entry: &&LogEntry| entry.end_offset() > next && entry.end_offset() <= end;
            entries.extend(remote.entries.iter().filter(is_new).cloned());
            next = end;
        }

        // Appending rebuilds the leader epochs and the producer state. The batches then count as locally deleted.
        self.restart_at(start, now);
        self.append_as_follower(entries);
        self.continue_at(local_start);
        self.segments = vec![Segment::at(local_start)];
        // If `start` is inside the first batch, appending has moved the log start back to the base of that batch.
        self.delete_records_before(start);
    }
}
