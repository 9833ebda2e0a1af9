//! The log of one replica.

use super::{Batch, LeaderEpochs, LogEntry, ProducerStates};
use crate::base::{LeaderEpoch, Micros, Offset};
use crate::log::EpochEnd;
use std::rc::Rc;

/// Entries per chunk. Clones of a world share full chunks; only the last one is ever copied.
const CHUNK: usize = 256;

/// A partition's log on one broker: batches with consecutive offsets.
///
/// Its size is bounded by the limit on produced records ([`crate::world::Limits`]).
#[derive(Debug, Default)]
pub struct Log {
    chunks: Vec<Rc<Vec<LogEntry>>>,
    start: Offset,
    end: Offset,
    epochs: LeaderEpochs,
    producers: ProducerStates,
}

/// Copies the last chunk at once, and not at the next append, so that a keyframe can be weighed when it is made.
impl Clone for Log {
    fn clone(&self) -> Self {
        let mut chunks = self.chunks.clone();
        if let Some(last) = chunks.last_mut() {
            Rc::make_mut(last);
        }
        Self {
            chunks,
            epochs: self.epochs.clone(),
            producers: self.producers.clone(),
            ..*self
        }
    }
}

/// The records removed by a truncation.
#[derive(Debug, Clone)]
pub struct Removed {
    /// Number of records.
    pub records: u64,
    /// The first removed batches, oldest first: at least [`Removed::KEPT`] records, or all.
    pub first: Vec<LogEntry>,
}

impl Removed {
    /// Number of removed records that are kept for display.
    pub const KEPT: u64 = 8;
}

impl Log {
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

    /// Where an epoch ends in this log ([`LeaderEpochs::end_offset_for`]).
    pub fn end_offset_for(&self, epoch: LeaderEpoch) -> Option<EpochEnd> {
        self.epochs.end_offset_for(epoch, self.end)
    }

    /// The offset from which this log differs from its leader's. Asks the same questions as
    /// a follower (KIP-101, KIP-279).
    pub fn parts_at(&self, leader: &Log) -> Offset {
        let mut asked = self.latest_epoch();
        let mut end = self.end;
        while let Some(epoch) = asked {
            // The leader does not know a later epoch yet.
            let Some(theirs) = leader.end_offset_for(epoch) else {
                return end;
            };
            if theirs.epoch == epoch {
                return end.min(theirs.end_offset);
            }
            let ours = self.end_offset_for(theirs.epoch);
            end = end.min(ours.map_or(theirs.end_offset, |ours| ours.end_offset));
            asked = ours.map(|ours| ours.epoch).filter(|ours| *ours < epoch);
        }
        end
    }

    /// Starts a leader epoch at the end of the log (`UnifiedLog.assignEpochStartOffset`).
    pub fn assign_epoch(&mut self, epoch: LeaderEpoch) {
        self.epochs.assign(epoch, self.end);
    }

    /// Appends as leader and assigns offsets. Returns the first one.
    pub fn append(&mut self, batch: Rc<Batch>, leader_epoch: LeaderEpoch) -> Offset {
        let base_offset = self.end;
        self.push(LogEntry {
            base_offset,
            leader_epoch,
            batch,
        });
        base_offset
    }

    /// Appends a fetched entry with the leader's offsets.
    ///
    /// # Panics
    /// If the entry does not start at the log end. A follower fetches from its log end, so this would be a bug in the
    /// simulation (`UnexpectedAppendOffsetException` in Kafka).
    pub fn append_as_follower(&mut self, entry: LogEntry) {
        assert_eq!(entry.base_offset, self.end); // invariant follower-appends-at-log-end is broken
        self.push(entry);
    }

    /// The idempotent producers that have written to this log.
    pub fn producers(&self) -> &ProducerStates {
        &self.producers
    }

    /// Like [`Log::producers`], to let producers expire.
    pub fn producers_mut(&mut self) -> &mut ProducerStates {
        &mut self.producers
    }

    /// Restores the producer state after a restart: from the snapshot of a clean shutdown, or else from
    /// the records (`LogLoader`, `UnifiedLog.rebuildProducerState`).
    pub fn reload_producers(&mut self, after_clean_stop: bool, now: Micros, expiration_us: Micros) {
        if after_clean_stop {
            self.producers.reload_from_snapshot(now, expiration_us);
        } else {
            self.rebuild_producers();
        }
    }

    fn rebuild_producers(&mut self) {
        let mut producers = std::mem::take(&mut self.producers);
        producers.rebuild(self.entries_from(self.start));
        self.producers = producers;
    }

    /// Removes all batches with offsets from `offset` on (`UnifiedLog.truncateTo`). Returns `None` if there are none; a
    /// leader epoch without records may still be removed.
    ///
    /// As in Kafka the log then ends at `offset`, even if the cut batch started before it. This does not happen to
    /// followers, because epochs and high watermarks lie between batches.
    pub fn truncate_to(&mut self, offset: Offset) -> Option<Removed> {
        self.epochs.truncate_from_end(offset.min(self.end));
        if offset >= self.end {
            return None;
        }
        let mut removed = Removed {
            records: 0,
            first: Vec::new(),
        };
        for entry in self.entries_from(offset) {
            if removed.records < Removed::KEPT {
                removed.first.push(entry.clone());
            }
            removed.records += u64::from(entry.batch.len());
        }
        let goes = |entry: &LogEntry| entry.end_offset() > offset;
        while self.chunks.pop_if(|chunk| chunk.first().is_none_or(goes)).is_some() {}
        if let Some(last) = self.chunks.last_mut()
            && last.last().is_some_and(goes)
        {
            let kept = last.partition_point(|entry| !goes(entry));
            Rc::make_mut(last).truncate(kept);
        }
        self.end = offset;
        self.start = self.start.min(offset);
        self.rebuild_producers();
        Some(removed)
    }

    /// Moves the log start offset forward, at most to the log end. Earlier offsets are then
    /// out of range (`UnifiedLog.maybeIncrementLogStartOffset`).
    pub fn delete_records_before(&mut self, offset: Offset) {
        let offset = offset.min(self.end);
        if offset > self.start {
            self.start = offset;
            self.epochs.truncate_from_start(offset);
        }
    }

    fn push(&mut self, entry: LogEntry) {
        self.epochs.assign(entry.leader_epoch, entry.base_offset);
        self.end = entry.end_offset();
        self.producers.note(&entry.batch, entry.base_offset);
        match self.chunks.last_mut() {
            Some(last) if last.len() < CHUNK => Rc::make_mut(last).push(entry),
            _ => {
                let mut chunk = Vec::with_capacity(CHUNK);
                chunk.push(entry);
                self.chunks.push(Rc::new(chunk));
            }
        }
    }

    /// Reads whole batches below `up_to`, starting with the one that contains `from`, up to `max_bytes`. With
    /// `at_least_one` the first batch may be larger, so that it cannot block its reader (`LogSegment.read`, KIP-74).
    pub fn read(&self, from: Offset, up_to: Offset, max_bytes: u32, at_least_one: bool) -> Vec<LogEntry> {
        let mut taken = Vec::new();
        let mut bytes = 0u64;
        for entry in self.entries_from(from) {
            let size = u64::from(entry.batch.size_bytes());
            let may_exceed = at_least_one && taken.is_empty();
            let full = !may_exceed && bytes + size > u64::from(max_bytes);
            if entry.end_offset() > up_to || full {
                break;
            }
            bytes += size;
            taken.push(entry.clone());
        }
        taken
    }

    /// The bytes that a read would return, up to `enough`. For parked fetches.
    pub fn bytes_between(&self, from: Offset, up_to: Offset, enough: u64) -> u64 {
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

    /// The entries, starting with the one that contains `offset`.
    pub fn entries_from(&self, offset: Offset) -> impl Iterator<Item = &LogEntry> {
        // Readers are mostly near the end. Offsets are compared by the first of each batch: its length is elsewhere.
        let begins_before = |chunk: &Rc<Vec<LogEntry>>| chunk.first().is_some_and(|e| e.base_offset <= offset);
        let place = self.chunks.iter().rposition(begins_before).unwrap_or(0);
        let (first, later) = match self.chunks[place..].split_first() {
            Some((chunk, later)) => {
                let near_end = chunk.len().saturating_sub(4);
                let is_near = chunk.get(near_end).is_some_and(|e| e.base_offset <= offset);
                let skipped = if is_near { near_end } else { 0 };
                let after = skipped + chunk[skipped..].partition_point(|e| e.base_offset <= offset);
                let is_in_last = after > 0 && chunk[after - 1].end_offset() > offset;
                (&chunk[after - usize::from(is_in_last)..], later)
            }
            None => Default::default(),
        };
        first.iter().chain(later.iter().flat_map(|chunk| chunk.iter()))
    }

    /// The entries, newest first.
    pub fn entries_backwards(&self) -> impl Iterator<Item = &LogEntry> {
        self.chunks.iter().rev().flat_map(|c| c.iter().rev())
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
mod tests {
    use super::*;
    use crate::log::BatchSequence;

    #[test]
    fn a_read_starts_with_the_batch_that_contains_the_offset() {
        let log = Log::sample(&[2; 600]);
        for from in [0, 1, 511, 512, 513, 1023] {
            let read = log.read(from, log.end(), 1, true);
            assert_eq!(read.len(), 1, "the first batch always fits");
            assert_eq!(read[0].base_offset, from / 2 * 2);
        }
        assert!(log.read(log.end(), log.end(), 1, true).is_empty());
    }

    #[test]
    fn a_read_ends_at_the_high_watermark_and_at_the_limit() {
        let log = Log::sample(&[2; 10]);
        let size = log.read(0, 2, 1, true)[0].batch.size_bytes();
        assert_eq!(log.read(0, 7, u32::MAX, true).len(), 3); // the batch that holds offset 7 is not whole below it
        assert_eq!(log.read(4, log.end(), 2 * size, true).len(), 2);
        assert!(log.read(4, log.end(), size - 1, false).is_empty());
        assert_eq!(log.bytes_between(4, log.end(), u64::MAX), u64::from(size) * 8);
    }

    #[test]
    fn clones_share_full_chunks() {
        let log = Log::sample(&[2; CHUNK + 1]);
        let mut copy = log.clone();
        copy.append(log.read(0, 2, 1, true)[0].batch.clone(), 1);
        assert!(Rc::ptr_eq(&log.chunks[0], &copy.chunks[0]));
        assert_eq!((log.end(), copy.end()), (514, 516));
    }

    #[test]
    fn a_truncation_removes_whole_batches_and_returns_the_first_ones() {
        let mut log = Log::sample(&[2; 600]);
        let original = log.clone();
        let removed = log.truncate_to(514).expect("there is something to cut");
        assert_eq!((log.end(), removed.records), (514, 1200 - 514));
        let first: Vec<Offset> = removed.first.iter().map(|entry| entry.base_offset).collect();
        assert_eq!(first, [514, 516, 518, 520], "eight records");
        assert!(Rc::ptr_eq(&log.chunks[0], &original.chunks[0]), "what stays is shared");
        assert_eq!(log.entries_backwards().next().unwrap().base_offset, 512);

        let removed = log.truncate_to(511).expect("in the middle of a batch");
        assert_eq!((log.end(), removed.records), (511, 4));
        assert_eq!(log.entries_backwards().next().unwrap().end_offset(), 510);
        assert!(log.truncate_to(511).is_none(), "there is nothing more to cut");
    }

    #[test]
    fn a_truncated_log_forgets_the_producers_of_removed_batches() {
        let mut log = Log::default();
        let numbered = |producer_id, base| {
            let sequence = BatchSequence {
                producer_id,
                epoch: 0,
                base,
            };
            (Batch::sample(0, 2).renumbered(Some(sequence)), sequence)
        };
        let (first, sequence) = numbered(1, 0);
        log.append(first, 0);
        log.append(numbered(1, 2).0, 0);
        log.append(numbered(2, 0).0, 0);
        log.truncate_to(2);
        let known: Vec<_> = log
            .producers()
            .iter()
            .map(|(id, state)| (id, state.kept().len()))
            .collect();
        assert_eq!(known, [(1, 1)]);
        let again = log.producers().check(sequence, 2).unwrap().unwrap();
        assert_eq!((again.base_offset, again.last_offset), (0, 1));
    }

    #[test]
    fn a_truncated_log_continues_under_the_next_leader() {
        let mut log = Log::sample(&[2; 3]);
        log.truncate_to(2);
        log.assign_epoch(4);
        assert_eq!(log.append(Batch::sample(0, 2), 4), 2);
        assert_eq!(log.epochs().starts(), [(0, 0), (4, 2)]);
        assert_eq!(
            log.end_offset_for(3),
            Some(EpochEnd {
                epoch: 0,
                end_offset: 2
            })
        );
        let read = log.read(0, log.end(), u32::MAX, true);
        assert_eq!(read.iter().map(|e| e.leader_epoch).collect::<Vec<_>>(), [0, 4]);
    }

    #[test]
    fn logs_diverge_where_their_epochs_do() {
        /// A log with that many records from the leader of each epoch.
        fn written(by: &[(LeaderEpoch, u32)]) -> Log {
            let mut log = Log::default();
            for (epoch, count) in by {
                log.assign_epoch(*epoch);
                log.append(Batch::sample(0, *count), *epoch);
            }
            log
        }
        let parts_at = |own: &[_], leader: &[_]| written(own).parts_at(&written(leader));
        assert_eq!(parts_at(&[(0, 3)], &[(0, 5)]), 3, "it is only behind");
        assert_eq!(parts_at(&[(0, 5)], &[(0, 3), (1, 4)]), 3); // the next leader lacked two records
        assert_eq!(parts_at(&[(0, 3), (1, 2)], &[(0, 3), (2, 1)]), 3); // it has led itself, alone
        assert_eq!(parts_at(&[(0, 2), (1, 2), (3, 2)], &[(0, 2), (2, 9), (4, 1)]), 2);
        assert_eq!(parts_at(&[(0, 3)], &[(4, 1)]), 0, "the leader had nothing");
        assert_eq!(parts_at(&[(2, 3)], &[(0, 1)]), 3, "the leader is yet to begin");
        assert_eq!(parts_at(&[], &[(0, 1)]), 0);
    }

    #[test]
    fn deleting_records_moves_the_log_start() {
        let mut log = Log::sample(&[2; 3]);
        log.delete_records_before(3);
        assert_eq!((log.start(), log.epochs().starts()), (3, [(0, 3)].as_slice()));
        log.delete_records_before(1);
        assert_eq!(log.start(), 3, "never back");
        log.delete_records_before(100);
        assert_eq!(log.start(), 6, "not beyond the end");
    }

    proptest::proptest! {
        #[test]
        fn repeated_reads_return_every_record_once(
            sizes in proptest::collection::vec(1u32..6, 1..400),
            limit in 1u32..3_000,
            from in 0u64..2_000,
        ) {
            let log = Log::sample(&sizes);
            let mut next = from.min(log.end());
            while next < log.end() {
                let read = log.read(next, log.end(), limit, true);
                proptest::prop_assert!(!read.is_empty(), "a read always comes on");
                proptest::prop_assert!(read[0].base_offset <= next && next < read[0].end_offset());
                proptest::prop_assert!(read.windows(2).all(|pair| pair[0].end_offset() == pair[1].base_offset));
                next = read[read.len() - 1].end_offset();
            }
            proptest::prop_assert_eq!(next, log.end());
        }
    }
}
