//! The log of one replica.

use super::entries::{Entries, Pack};
use super::page_cache::PageCache;
use super::{Batch, DeletedSegment, Indexes, LeaderEpochs, LogConfig, LogEntry, ProducerStates, Segment, Timestamp};
use crate::base::{LeaderEpoch, Micros, Offset};
use crate::log::EpochEnd;
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

/// A partition's log on one broker (`UnifiedLog`): batches with ascending offsets, in segments.
///
/// Its size is bounded by the limit on produced records ([`crate::setup::Limits`]).
#[derive(Debug, Clone)]
pub struct Log {
    pub(super) config: Arc<LogConfig>,
    pub(super) entries: Entries,
    /// The segments on the disk: ascending, and never empty. The last one is the active segment.
    pub(super) segments: Vec<Segment>,
    pub(super) deleted: Vec<DeletedSegment>,
    pub(super) start: Offset,
    end: Offset,
    /// The cleaner's checkpoint.
    pub(super) cleaned_to: Offset,
    /// Offsets before this one may have been compacted, on this replica or on the leader.
    pub(super) gaps_before: Offset,
    pub(super) rewrites: u32,
    /// The offset up to which the broker knows the log to be in the remote store.
    pub(super) tiered_end: Offset,
    epochs: LeaderEpochs,
    pub(super) producers: ProducerStates,
    /// Whether a marker was ever appended. `producers` cannot tell, because a marker outlives its producer's state.
    may_have_markers: bool,
    /// The producer state as of the start of the first segment. Kafka keeps this in a snapshot file.
    pub(super) snapshot: ProducerStates,
    /// The offsets to which the log was truncated, ascending. Kafka writes a producer snapshot after each truncation,
    /// and at each roll.
    snapshot_offsets: Vec<Offset>,
    pub(super) page_cache: PageCache,
}

impl Default for Log {
    fn default() -> Self {
        Self::new(Arc::default(), Offset::ZERO)
    }
}

/// The records removed by a truncation.
#[derive(Debug, Clone)]
pub struct TruncatedRecords {
    /// The number of removed records.
    pub records: u64,
    /// The first removed batches, oldest first: at least [`TruncatedRecords::KEPT`] records, or all.
    pub first: Vec<LogEntry>,
}

impl TruncatedRecords {
    /// Number of removed records that are kept for display.
    pub const KEPT: u64 = 8;
}

impl Log {
    /// An empty log that starts at this offset.
    pub fn new(config: Arc<LogConfig>, start: Offset) -> Self {
        Self {
            config,
            entries: Entries::default(),
            segments: vec![Segment::at(start)],
            deleted: Vec::new(),
            start,
            end: start,
            cleaned_to: Offset::ZERO,
            gaps_before: Offset::ZERO,
            rewrites: 0,
            tiered_end: Offset::ZERO,
            epochs: LeaderEpochs::default(),
            producers: ProducerStates::default(),
            may_have_markers: false,
            snapshot: ProducerStates::default(),
            snapshot_offsets: Vec::new(),
            page_cache: PageCache::new(start),
        }
    }

    /// The topic's settings.
    pub fn config(&self) -> &Arc<LogConfig> {
        &self.config
    }

    /// Applies new settings of the topic to the log.
    pub fn configure(&mut self, config: &Arc<LogConfig>) {
        self.config = config.clone();
    }

    /// The segments, the active one last.
    pub fn segments(&self) -> &[Segment] {
        &self.segments
    }

    /// The offset after the segment at that index.
    pub fn segment_end(&self, index: usize) -> Offset {
        self.segments.get(index + 1).map_or(self.end, |next| next.base)
    }

    /// Returns the index of the segment that contains `offset`, or 0 for an offset before the first segment.
    #[inline]
    pub(crate) fn segment_of(&self, offset: Offset) -> usize {
        self.segments.partition_point(|segment| segment.base <= offset).max(1) - 1
    }

    /// Builds the offset index and the time index of the segment at position `index`.
    pub fn indexes(&self, index: usize) -> Indexes {
        self.reread_segment(index).1
    }

    fn reread_segment(&self, index: usize) -> (Segment, Indexes) {
        let base = self.segments[index].base;
        let is_closed = index + 1 < self.segments.len();
        let mut entries = self.scan_between(base, self.segment_end(index));
        Segment::from_entries(base, &mut entries, is_closed, &self.config)
    }

    /// Size of all segments on the disk.
    pub fn bytes(&self) -> u64 {
        self.segments.iter().map(|segment| u64::from(segment.bytes)).sum()
    }

    /// The number of records in all segments.
    pub fn records(&self) -> u64 {
        // Without gaps and markers, the count follows from the offsets. Counting would be slow for a long log.
        if self.gaps_before == 0 && !self.may_have_markers {
            return (self.end - self.start).offsets();
        }
        self.entries.record_count_from(self.start)
    }

    /// Counts the records at these offsets. Markers and gaps are none, and with `skips_aborted` nor are aborted records.
    pub fn records_in(&self, offsets: Range<Offset>, skips_aborted: bool) -> u64 {
        let (from, to) = (offsets.start.max(self.start), offsets.end.min(self.end));
        if from >= to || (from >= self.gaps_before && !self.may_have_markers) {
            return to.since(from).offsets();
        }
        let entries = self.entries_between(from, to);
        let counted = entries.filter(|entry| !(skips_aborted && self.is_aborted(entry)));
        counted
            .map(|entry| (entry.index_of(to) - entry.index_of(from)) as u64)
            .sum()
    }

    /// How often retention or compaction has changed the log.
    pub fn rewrites(&self) -> u32 {
        self.rewrites
    }

    /// Whether retention or compaction may have removed the record at this offset.
    pub fn may_have_removed(&self, offset: Offset) -> bool {
        offset < self.start.max(self.gaps_before)
    }

    /// The last stable offset (LSO): the high watermark, or the start of the first transaction whose marker is not
    /// committed yet (`UnifiedLog.lastStableOffset`).
    #[inline]
    pub fn last_stable(&self, high_watermark: Offset) -> Offset {
        let unstable = self.producers.first_unstable;
        unstable.map_or(high_watermark, |offset| offset.max(self.start).min(high_watermark))
    }

    /// Kafka's log start offset.
    pub fn start(&self) -> Offset {
        self.start
    }

    /// Kafka's log end offset (LEO): the offset of the next record.
    pub fn end(&self) -> Offset {
        self.end
    }

    /// The leader epochs in this log.
    pub fn epochs(&self) -> &LeaderEpochs {
        &self.epochs
    }

    /// The latest leader epoch; `None` before the first record.
    pub fn latest_epoch(&self) -> Option<LeaderEpoch> {
        self.epochs.latest()
    }

    /// Returns the end offset of a leader epoch in this log ([`LeaderEpochs::end_offset_for`]). `None` for an epoch
    /// above all known ones.
    pub fn end_offset_for(&self, epoch: LeaderEpoch) -> Option<EpochEnd> {
        let found = self.epochs.end_offset_for(epoch, self.end)?;
        debug_assert!(found.end_offset <= self.end, "an epoch ends within the log");
        Some(found)
    }

    /// Returns the offset at which this log diverges from its leader's. Uses the same leader epoch lookups as a
    /// follower that truncates (KIP-101, KIP-279).
    pub fn diverges_at(&self, leader: &Log) -> Offset {
        let mut asked = self.latest_epoch();
        let mut end = self.end;
        while let Some(epoch) = asked {
            // The epoch is newer than any that the leader knows, so there is nothing to compare with.
            let Some(theirs) = leader.end_offset_for(epoch) else {
                return end;
            };
            if theirs.epoch == epoch {
                return end.min(theirs.end_offset);
            }
            // The leader has answered with an earlier epoch. Cut to where that ends in this log, and ask again.
            let ours = self.end_offset_for(theirs.epoch);
            end = end.min(ours.map_or(theirs.end_offset, |ours| ours.end_offset));
            // Only an earlier epoch is asked next, so the loop ends.
            asked = ours.map(|ours| ours.epoch).filter(|ours| *ours < epoch);
        }
        end
    }

    /// Starts a leader epoch at the end of the log (`UnifiedLog.assignEpochStartOffset`).
    pub fn assign_epoch(&mut self, epoch: LeaderEpoch) {
        self.epochs.assign(epoch, self.end);
    }

    /// Appends a batch as the leader, and assigns its offsets. Returns its base offset.
    pub fn append(&mut self, batch: Rc<Batch>, leader_epoch: LeaderEpoch) -> Offset {
        let base_offset = self.end;
        self.maybe_roll(batch.size_bytes(), batch.max_timestamp(), base_offset);
        self.push(LogEntry {
            base_offset,
            leader_epoch,
            batch,
        });
        base_offset
    }

    /// Whether a follower can append fetched batches that begin with `first`. A batch that begins before the log end is
    /// accepted only by an empty log: the leader's log start offset can be inside that batch
    /// (`Partition.appendRecordsToFollowerOrFutureReplica`).
    pub(crate) fn can_follow(&self, first: &LogEntry) -> bool {
        first.base_offset >= self.end || (self.start == self.end && self.bytes() == 0)
    }

    /// Drops the segments of a log that has no records left, if `first` begins before its end. Retention may not have
    /// deleted them yet (`Partition.appendRecordsToFollowerOrFutureReplica`).
    pub(crate) fn prepare_to_follow(&mut self, first: &LogEntry, now: Micros) {
        if first.base_offset < self.end && self.start == self.end && self.bytes() > 0 {
            self.restart_at(self.end, now);
        }
    }

    /// Appends fetched batches to one segment with the leader's offsets, if the log [can](Self::can_follow) accept
    /// them. A compacted leader leaves gaps. Returns by how many offsets the log end has advanced.
    pub fn append_as_follower(&mut self, entries: Vec<LogEntry>) -> u32 {
        let first = match entries.first() {
            Some(entry) if self.can_follow(entry) => entry.base_offset,
            _ => return 0,
        };
        if first < self.end {
            // The log is empty, and starts inside the first batch. A batch is only stored whole.
            self.segments = vec![Segment::at(first)];
            self.start = first;
            self.end = first;
            self.page_cache.flush(first);
        }

        // All batches go into one segment, so their total size and latest timestamp decide whether to roll.
        let mut bytes = 0u32;
        let mut timestamp = Timestamp::MIN;
        for entry in &entries {
            bytes = bytes.saturating_add(entry.batch.size_bytes());
            timestamp = timestamp.max(entry.batch.max_timestamp());
        }
        self.maybe_roll(bytes, timestamp, first);

        let before = self.end;
        for entry in entries {
            // A marker also has an offset without a record, but that is not a gap.
            let is_compacted = entry.batch.len() < entry.batch.offsets() && !entry.batch.is_control();
            if entry.base_offset > self.end || is_compacted {
                // Remember that offsets before this one may have been compacted away.
                self.gaps_before = entry.end_offset();
            }
            self.push(entry);
        }
        (self.end - before).to_u32()
    }

    /// Shares memory with the log of another replica, where the two are equal. The content does not change.
    pub(crate) fn deduplicate(&mut self, other: &Self) {
        self.entries.deduplicate(&other.entries);
    }

    /// Whether both logs have the same segments with the same batches, and a power cut at `now` would leave the same.
    #[must_use]
    pub fn has_same_contents(&self, other: &Self, now: Micros) -> bool {
        let durability = |log: &Self| (log.on_disk(now), log.write_back_us(now), log.unflushed());
        (self.start, self.end, &self.segments) == (other.start, other.end, &other.segments)
            && durability(self) == durability(other)
            && self.scan_from(Offset::ZERO).eq(other.scan_from(Offset::ZERO))
    }

    /// Whether [`Log::pack`] has any effect.
    pub(crate) fn is_long(&self) -> bool {
        self.entries.is_long()
    }

    /// Stores batches in less memory. The log's contents stay the same.
    pub(crate) fn pack(&mut self, which: Pack) {
        self.entries.pack(which);
    }

    #[inline]
    fn maybe_roll(&mut self, bytes: u32, timestamp: Timestamp, base: Offset) {
        let is_due = |active: &Segment| active.should_roll(bytes, timestamp, &self.config);
        if self.segments.last().is_some_and(is_due) {
            self.roll_at(base);
        }
    }

    /// Begins a new segment at the log end, unless the active one begins there (`UnifiedLog.roll`).
    pub fn roll(&mut self) {
        self.roll_at(self.end);
    }

    #[cold]
    fn roll_at(&mut self, base: Offset) {
        debug_assert!(base >= self.end, "a new segment begins after the last record");
        if let Some(active) = self.segments.last_mut().filter(|active| active.base < base) {
            active.index_time();
            self.segments.push(Segment::at(base));
            // Kafka flushes the closed segment in the background, so no write waits for that.
            self.page_cache.flush(self.end);
        }
    }

    /// The idempotent producers that have written to this log.
    pub fn producers(&self) -> &ProducerStates {
        &self.producers
    }

    /// Like [`Log::producers`], but mutable, so that the broker can expire producers.
    pub fn producers_mut(&mut self) -> &mut ProducerStates {
        &mut self.producers
    }

    /// Restores the producer state after a restart, from a snapshot at the log end. After an unclean shutdown, log
    /// recovery first rebuilds that snapshot from the records (`LogLoader.recoverSegment`).
    pub(crate) fn reload_producers(&mut self, after_clean_stop: bool, now: Micros, expiration_us: Micros) {
        if !after_clean_stop {
            self.rebuild_producers();
        }
        self.producers.reload_from_snapshot(now, expiration_us);
    }

    /// Rebuilds the producer state as Kafka does: loads the latest snapshot, and replays the log from there.
    fn rebuild_producers(&mut self) {
        // Kafka writes a snapshot at each roll and each truncation (`snapshot_offsets`). Only the one from the start of
        // the first segment is stored here, so the latest is recomputed from it.
        let last_roll = self.segments[self.segments.len() - 1].base;
        let latest = self
            .snapshot_offsets
            .last()
            .map_or(last_roll, |offset| last_roll.max(*offset));
        let mut producers = self.snapshot.clone();
        for entry in self.scan_between(Offset::ZERO, latest) {
            producers.note(&entry.batch, entry.base_offset);
        }
        // The replay so far stands for the snapshot, which holds only the last batch of each producer.
        producers.keep_last_batches();
        for entry in self.scan_from(latest) {
            producers.note(&entry.batch, entry.base_offset);
        }
        // As in Kafka, a truncation does not update the first unstable offset.
        producers.first_unstable = self.producers.first_unstable;
        self.producers = producers;
    }

    /// Removes all batches with offsets from `offset` on (`UnifiedLog.truncateTo`). Returns `None` if there are none; a
    /// leader epoch without records may still be removed.
    ///
    /// As in Kafka the log then ends at `offset`, even if the cut batch started before it. This does not happen to
    /// followers, because epochs and high watermarks lie between batches.
    pub fn truncate_to(&mut self, offset: Offset) -> Option<TruncatedRecords> {
        self.epochs.truncate_from_end(offset.min(self.end));
        if offset >= self.end {
            return None;
        }

        // Count all removed records, but keep only the first few batches.
        let mut removed = TruncatedRecords {
            records: 0,
            first: Vec::new(),
        };
        for entry in self.entries_from(offset) {
            if removed.records < TruncatedRecords::KEPT {
                removed.first.push(entry.clone());
            }
            removed.records += u64::from(entry.batch.len());
        }

        self.entries.truncate(offset);
        if offset < self.segments[0].base {
            self.segments = vec![Segment::at(offset)];
            // The snapshot has the producer state from before the first segment. With tiered storage the log can begin
            // earlier than that segment, so the state is only dropped if nothing of the log is left.
            if offset <= self.start {
                self.snapshot = ProducerStates::default();
            }
        }
        let active = self.segment_of(offset);
        self.segments.truncate(active + 1);
        // Rebuild the segment from the batches that are left in it.
        let (rebuilt, _indexes) = self.reread_segment(active);
        self.segments[active] = rebuilt;

        // No offset that the log keeps may lie past its new end. The cleaner never covers the active segment.
        self.cleaned_to = self.cleaned_to.min(self.segments[active].base);
        self.gaps_before = self.gaps_before.min(offset);
        self.tiered_end = self.tiered_end.min(offset);
        self.end = offset;
        self.page_cache.truncate(offset);
        self.start = self.start.min(offset);

        // Drop the producer snapshots past the new end. Kafka writes a new one after each truncation.
        self.snapshot_offsets.retain(|earlier| *earlier <= offset);
        self.rebuild_producers();
        self.snapshot_offsets.push(offset);
        debug_assert!(
            self.entries.from(offset).next().is_none(),
            "no batch reaches past the log end"
        );
        debug_assert!(
            self.epochs.starts().last().is_none_or(|(_, start)| *start < offset),
            "no leader epoch starts at or after the new log end"
        );
        Some(removed)
    }

    /// Drops all records, and continues at an offset (`UnifiedLog.truncateFullyAndStartAt`).
    pub(crate) fn restart_at(&mut self, offset: Offset, now: Micros) {
        self.remove_segments(self.segments.len(), now);
        *self = Self {
            deleted: std::mem::take(&mut self.deleted),
            rewrites: self.rewrites,
            ..Self::new(self.config.clone(), offset)
        };
    }

    /// Moves the log start offset forward, at most to the log end. Earlier offsets are then
    /// out of range (`UnifiedLog.maybeIncrementLogStartOffset`).
    pub fn delete_records_before(&mut self, offset: Offset) {
        let offset = offset.min(self.end);
        if offset > self.start {
            let starts_in_remote_store = self.start < self.segments[0].base;
            self.start = offset;
            self.epochs.truncate_from_start(offset);
            if starts_in_remote_store {
                self.forget_freed();
            }
        }
    }

    /// Sets the log end offset to `end`, which may be beyond the last batch, and marks the whole log as flushed.
    pub(super) fn continue_at(&mut self, end: Offset) {
        debug_assert!(end >= self.end, "the log end moves forward");
        self.end = end;
        self.page_cache.flush(end);
    }

    fn push(&mut self, entry: LogEntry) {
        debug_assert!(entry.base_offset >= self.end, "offsets only grow");
        self.epochs.assign(entry.leader_epoch, entry.base_offset);
        self.end = entry.end_offset();
        self.producers.note(&entry.batch, entry.base_offset);
        self.may_have_markers |= entry.batch.is_control();
        if let Some(active) = self.segments.last_mut() {
            active.add(&entry, &self.config);
        }
        self.entries.push(entry);
    }

    /// Reads whole batches of one segment below `up_to`, from the one that contains `from`, up to `max_bytes`. With
    /// `at_least_one` the first batch may be larger, so that it cannot block its reader (`LogSegment.read`, KIP-74).
    pub fn read(&self, from: Offset, mut up_to: Offset, max_bytes: u32, at_least_one: bool) -> Vec<LogEntry> {
        let mut taken = Vec::new();
        let mut bytes = 0u64;
        for entry in self.entries_from(from) {
            let size = u64::from(entry.batch.size_bytes());
            // The first batch decides which segment is read.
            if taken.is_empty() && self.segments.len() > 1 {
                up_to = up_to.min(self.segment_end(self.segment_of(entry.base_offset)));
            }
            let may_exceed = at_least_one && taken.is_empty();
            let is_full = !may_exceed && bytes + size > u64::from(max_bytes);
            if entry.end_offset() > up_to || is_full {
                break;
            }
            bytes += size;
            taken.push(entry.clone());
        }
        debug_assert!(
            at_least_one || bytes <= u64::from(max_bytes),
            "a read respects its limit"
        );
        taken
    }

    /// The size of the batches that a read from `from` below `up_to` would return. Stops counting once it reaches
    /// `enough`. Used for delayed fetches.
    pub(crate) fn bytes_between(&self, from: Offset, up_to: Offset, enough: u64) -> u64 {
        if from >= up_to {
            return 0;
        }
        let mut bytes = 0;
        for entry in self.entries_from(from) {
            if entry.end_offset() > up_to || bytes >= enough {
                break;
            }
            bytes += u64::from(entry.batch.size_bytes());
        }
        bytes
    }

    /// The entries, starting with the one that contains `offset`, or with the next one after a gap. The first segment
    /// can have entries before the log start offset.
    pub fn entries_from(&self, offset: Offset) -> impl Iterator<Item = &LogEntry> {
        self.entries.from(offset)
    }

    /// The batches that overlap the offsets `from..to`.
    pub fn entries_between(&self, from: Offset, to: Offset) -> impl Iterator<Item = &LogEntry> {
        self.entries.from(from).take_while(move |entry| entry.base_offset < to)
    }

    /// Like [`Log::entries_from`], for a single pass over much of the log. Old batches are stored packed, and this does
    /// not keep them in memory unpacked.
    pub fn scan_from(&self, offset: Offset) -> impl Iterator<Item = LogEntry> {
        self.entries.scan_from(offset)
    }

    /// Like [`Log::entries_between`], for a single pass over much of the log.
    pub(crate) fn scan_between(&self, from: Offset, to: Offset) -> impl Iterator<Item = LogEntry> {
        self.scan_from(from).take_while(move |entry| entry.base_offset < to)
    }

    /// Whether an entry of this log belongs to a transaction that was aborted.
    pub fn is_aborted(&self, entry: &LogEntry) -> bool {
        let Some(producer) = entry.batch.transaction() else {
            return false;
        };
        let all = self.producers.aborted();
        let later = &all[all.partition_point(|aborted| aborted.marker_offset <= entry.base_offset)..];
        let next = later.iter().find(|aborted| aborted.producer_id == producer);
        next.is_some_and(|aborted| aborted.first_offset < entry.end_offset())
    }

    /// The entries, newest first.
    pub fn entries_backwards(&self) -> impl Iterator<Item = &LogEntry> {
        self.entries.backwards()
    }
}

#[cfg(test)]
impl Log {
    /// A log of batches with these numbers of records.
    pub(crate) fn sample(sizes: &[u32]) -> Self {
        let mut log = Self::default();
        for size in sizes {
            log.append(Batch::sample(0, *size), 0);
        }
        log
    }
}

#[cfg(test)]
mod tests;
