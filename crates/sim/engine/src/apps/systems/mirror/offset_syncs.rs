//! Offset syncs, which map offsets of a source partition to offsets of its remote partition.

use crate::base::{Micros, Offset, ShortMap};
use std::collections::VecDeque;

/// The number of slots for the offset syncs of one partition (`OffsetSyncStore.SYNCS_PER_PARTITION`).
const SYNCS_PER_PARTITION: usize = 64;
/// The maximum number of offset syncs that a task has in flight (`OffsetSyncWriter.MAX_OUTSTANDING_OFFSET_SYNCS`).
const MAX_IN_FLIGHT: u8 = 10;

/// An offset sync: the offset of a record in the source topic, and its offset in the remote topic.
type OffsetSync = (Offset, Offset);

/// Decides which replicated records of a task get an offset sync, and sends those syncs (`OffsetSyncWriter`).
///
/// A sent sync is acknowledged as soon as any time has passed. So only records that are acknowledged together can
/// exceed the limit of syncs in flight.
#[derive(Debug, Clone, Default)]
pub(super) struct OffsetSyncWriter {
    partitions: ShortMap<u16, PartitionState>,
    /// The offset syncs that wait to be sent. A partition has at most one, because a newer one replaces it.
    pending: VecDeque<(u16, OffsetSync)>,
    /// The time at which the last offset sync was sent, and how many were sent at that time.
    in_flight: (Micros, u8),
}

#[derive(Debug, Clone, Copy)]
struct PartitionState {
    /// The offsets of the last record that this task has replicated.
    latest: OffsetSync,
    /// Whether the offset sync for `latest` is delayed, and so not queued yet.
    is_delayed: bool,
    /// The remote offset of the last offset sync that was not delayed.
    synced: Offset,
}

impl OffsetSyncWriter {
    /// Notes a replicated record. It gets an offset sync if it is the first of this task, if the source has skipped
    /// offsets, if the remote offset has moved back, or after `offset.lag.max` records.
    pub(super) fn on_replicated(&mut self, partition: u16, (source, remote): OffsetSync, lag_max: u64) {
        let is_continued = |last: &&PartitionState| {
            let (last_source, last_remote) = last.latest;
            source == last_source + 1 && remote >= last_remote
        };
        // `synced` is the remote offset of the last sync. While at most `lag_max` records have followed it without a
        // break, the sync for this record is delayed.
        let last = self.partitions.get(&partition).filter(is_continued);
        let synced = last.map(|last| last.synced);
        let recent_sync = synced.filter(|synced| remote < *synced + 1 + lag_max);
        let state = PartitionState {
            latest: (source, remote),
            is_delayed: recent_sync.is_some(),
            synced: recent_sync.unwrap_or(remote),
        };
        self.partitions.insert(partition, state);
        if !state.is_delayed {
            self.queue(partition, state.latest);
        }
    }

    /// Queues the delayed offset sync of a partition, if it has one. MirrorMaker does this whenever it stores its
    /// position (KAFKA-15906).
    pub(super) fn flush(&mut self, partition: u16) {
        if let Some(state) = self.partitions.get_mut(&partition).filter(|state| state.is_delayed) {
            state.is_delayed = false;
            let latest = state.latest;
            self.queue(partition, latest);
        }
    }

    fn queue(&mut self, partition: u16, pair: OffsetSync) {
        match self.pending.iter_mut().find(|(of, _)| *of == partition) {
            Some((_, replaced)) => *replaced = pair,
            None => self.pending.push_back((partition, pair)),
        }
    }

    /// Takes the next offset sync to send, with its partition (`firePendingOffsetSyncs`). `None` if none is pending, or
    /// too many are in flight.
    pub(super) fn send_next(&mut self, now: Micros) -> Option<(u16, OffsetSync)> {
        let (last_sent_us, sent) = self.in_flight;
        let in_flight = if last_sent_us == now { sent } else { 0 };
        if in_flight >= MAX_IN_FLIGHT {
            return None;
        }
        let next = self.pending.pop_front()?;
        self.in_flight = (now, in_flight + 1);
        Some(next)
    }
}

/// The offset syncs of one partition, which MirrorMaker uses to translate offsets (Kafka's `OffsetSyncStore`).
///
/// It has 64 slots, the newest sync first. The sync in slot `n + 1` is at most `2^n` offsets older than the one in slot
/// `n`. Most slots hold the same sync, so about one is left for each doubling of the distance from the end.
#[derive(Debug, Clone, Default)]
pub struct OffsetSyncStore {
    /// The slots for the offset syncs, newest first. Empty before the first sync.
    syncs: Vec<OffsetSync>,
}

impl OffsetSyncStore {
    /// Adds an offset sync: the offsets of one record in the source and in the remote topic. If the source offset has
    /// moved back, all older syncs are discarded.
    ///
    /// The slots are sorted newest first, and slot `n` is at most `2^(n - 1)` source offsets older than the one before
    /// it. So a fixed number of slots covers the whole log, most densely at its end. The new sync takes slot 0, and
    /// each later slot that is then too far behind gets a newer sync.
    pub fn add(&mut self, source: Offset, remote: Offset) {
        if self.syncs.first().is_none_or(|&(newest, _)| source < newest) {
            self.syncs = vec![(source, remote); SYNCS_PER_PARTITION];
            return;
        }
        let mut displaced = vec![std::mem::replace(&mut self.syncs[0], (source, remote))];
        for index in 1..SYNCS_PER_PARTITION {
            let newer = self.syncs[index - 1];
            let (newer_source, _) = newer;
            let (slot_source, _) = self.syncs[index];
            let reach = 1 << (index - 1);
            if newer_source - slot_source <= reach {
                break;
            }
            // A displaced sync moves to this slot if it is within reach, and keeps some distance from both neighbours.
            // If none does, the slot repeats the newer one.
            let older = self.syncs.get(index + 1);
            let fits = |&&(candidate, _): &&OffsetSync| {
                ((reach / 4).max(1)..=reach).contains(&newer_source.since(candidate).offsets())
                    && older.is_none_or(|&(older_source, _)| candidate - older_source >= (reach / 2).max(1))
            };
            let moved = displaced.iter().find(fits).copied().unwrap_or(newer);
            displaced.push(std::mem::replace(&mut self.syncs[index], moved));
        }
    }

    /// Translates a committed source offset to a remote offset from which a group misses nothing. `None` if `committed`
    /// is before all offset syncs.
    ///
    /// The store knows nothing about the records between two syncs. So the result is at most one offset after a sync
    /// (`translateDownstream`).
    #[must_use]
    pub fn translate(&self, committed: Offset) -> Option<Offset> {
        let (source, remote) = self.syncs.iter().find(|(source, _)| *source <= committed)?;
        Some(if *source == committed { *remote } else { *remote + 1 })
    }

    /// Returns the source offsets of the distinct offset syncs in the store, in ascending order.
    #[must_use]
    pub fn kept(&self) -> Vec<Offset> {
        let mut kept: Vec<Offset> = self.syncs.iter().rev().map(|(source, _)| *source).collect();
        kept.dedup();
        kept
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_translated_offset_is_never_too_late() {
        let mut writer = OffsetSyncWriter::default();
        let mut store = OffsetSyncStore::default();
        for n in 0..250 {
            writer.on_replicated(0, (Offset(1_000 + n), Offset(n)), 100);
            if let Some((_, (source, remote))) = writer.send_next(n) {
                store.add(source, remote);
            }
        }
        let translated = [999, 1_000, 1_001, 1_100, 1_102, 1_250].map(|offset| store.translate(Offset(offset)));
        assert_eq!(
            translated,
            [
                None,
                Some(Offset(0)),
                Some(Offset(1)),
                Some(Offset(1)),
                Some(Offset(102)),
                Some(Offset(203))
            ]
        );
        writer.flush(0);
        assert_eq!(writer.send_next(250), Some((0, (Offset(1_249), Offset(249)))));
    }

    #[test]
    fn the_partitions_share_ten_pairs_in_flight_and_each_keeps_its_last() {
        let mut writer = OffsetSyncWriter::default();
        let mut sent = 0;
        for (partition, n) in (0..2).flat_map(|partition| (0..15).map(move |n| (partition, n))) {
            writer.on_replicated(partition, (Offset(n), Offset(n)), 0);
            sent += u8::from(writer.send_next(1).is_some());
        }
        assert_eq!(sent, 10);
        let later = [(); 3].map(|()| writer.send_next(2));
        assert_eq!(
            later,
            [
                Some((0, (Offset(14), Offset(14)))),
                Some((1, (Offset(14), Offset(14)))),
                None
            ]
        );
    }

    #[test]
    fn a_group_can_repeat_more_than_its_lag() {
        let mut store = OffsetSyncStore::default();
        (0..100).for_each(|n| store.add(Offset(n * 101), Offset(n * 101)));
        let committed = 6_400;
        let lag = 3_600;
        assert!(Offset(committed) - store.translate(Offset(committed)).unwrap() > lag);
    }

    #[test]
    fn a_source_that_goes_back_voids_all_pairs() {
        let mut store = OffsetSyncStore::default();
        [(0, 0), (101, 101), (50, 150)]
            .into_iter()
            .for_each(|(source, remote)| store.add(Offset(source), Offset(remote)));
        assert_eq!(
            [10, 120].map(|offset| store.translate(Offset(offset))),
            [None, Some(Offset(151))]
        );
    }
}
