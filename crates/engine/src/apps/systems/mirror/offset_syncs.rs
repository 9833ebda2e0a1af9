//! Which offsets of a partition and of its copy belong together.

use crate::base::Offset;

/// The places for the pairs of one partition (`OffsetSyncStore.SYNCS_PER_PARTITION`).
const PLACES: usize = 64;

/// The offset of a record in the source, and its offset in the copy.
type Pair = (Offset, Offset);

/// Chooses the copied records of one partition that become pairs (`OffsetSyncWriter`).
#[derive(Debug, Clone, Default)]
pub(super) struct OffsetSyncWriter {
    /// The last record that this task has copied.
    latest: Option<Pair>,
    /// Whether that record is no pair yet.
    is_delayed: bool,
    /// The offset in the copy of the last pair that was written at once.
    synced: Offset,
}

impl OffsetSyncWriter {
    /// Notes a copied record. It becomes a pair if it is the first of this task, if the source has skipped offsets, if
    /// the copy has gone back, or after `offset.lag.max` records.
    pub(super) fn copied(&mut self, (source, copy): Pair, lag_max: u64, store: &mut OffsetSyncStore) {
        let follows = self.latest.is_some_and(|last| source == last.0 + 1 && copy >= last.1);
        self.latest = Some((source, copy));
        self.is_delayed = follows && copy < self.synced + 1 + lag_max;
        if !self.is_delayed {
            self.synced = copy;
            store.add(source, copy);
        }
    }

    /// Makes the last record a pair. MirrorMaker does this whenever it stores its position (KAFKA-15906).
    pub(super) fn flush(&mut self, store: &mut OffsetSyncStore) {
        if let Some((source, copy)) = self.latest.filter(|_| self.is_delayed) {
            self.is_delayed = false;
            store.add(source, copy);
        }
    }
}

/// The pairs of one partition that MirrorMaker translates with (Kafka's `OffsetSyncStore`).
///
/// It has 64 places, the newest pair first. The pair in place `n + 1` is at most `2^n` offsets older than that in place
/// `n`. Most places hold the same pair, so about one pair is left for each doubling of the distance from the end.
#[derive(Debug, Clone, Default)]
pub struct OffsetSyncStore {
    /// Empty before the first pair.
    places: Vec<Pair>,
}

impl OffsetSyncStore {
    /// Adds the offsets of a record in the source and in the copy. If the source goes back, all older pairs are void.
    pub fn add(&mut self, source: Offset, copy: Offset) {
        if self.places.first().is_none_or(|newest| source < newest.0) {
            self.places = vec![(source, copy); PLACES];
            return;
        }
        let mut displaced = vec![std::mem::replace(&mut self.places[0], (source, copy))];
        for place in 1..PLACES {
            let (newer, reach) = (self.places[place - 1], 1 << (place - 1));
            if newer.0 - self.places[place].0 <= reach {
                break;
            }
            // A displaced pair moves here if it is within reach, and keeps some distance from both neighbours.
            let older = self.places.get(place + 1);
            let fits = |pair: &&Pair| {
                ((reach / 4).max(1)..=reach).contains(&newer.0.saturating_sub(pair.0))
                    && older.is_none_or(|older| pair.0 - older.0 >= (reach / 2).max(1))
            };
            let moved = displaced.iter().find(fits).copied().unwrap_or(newer);
            displaced.push(std::mem::replace(&mut self.places[place], moved));
        }
    }

    /// The offset in the copy from which a group misses nothing. `None` if the group is before all pairs.
    ///
    /// The store knows nothing about the records between two pairs. So the result is at most one step after a pair
    /// (`translateDownstream`).
    #[must_use]
    pub fn translate(&self, committed: Offset) -> Option<Offset> {
        let (source, copy) = self.places.iter().find(|(source, _)| *source <= committed)?;
        Some(copy + u64::from(*source < committed))
    }

    /// The source's offsets of the different pairs, ascending.
    #[must_use]
    pub fn kept(&self) -> Vec<Offset> {
        let mut kept: Vec<Offset> = self.places.iter().rev().map(|(source, _)| *source).collect();
        kept.dedup();
        kept
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_translated_offset_is_never_too_late() {
        let (mut writer, mut store) = (OffsetSyncWriter::default(), OffsetSyncStore::default());
        (0..250).for_each(|n| writer.copied((1_000 + n, n), 100, &mut store));
        let translated = [999, 1_000, 1_001, 1_100, 1_102, 1_250].map(|offset| store.translate(offset));
        assert_eq!(translated, [None, Some(0), Some(1), Some(1), Some(102), Some(203)]);
        writer.flush(&mut store);
        assert_eq!(store.translate(1_250), Some(250));
    }

    #[test]
    fn a_group_can_repeat_more_than_its_lag() {
        let mut store = OffsetSyncStore::default();
        (0..100).for_each(|n| store.add(n * 101, n * 101));
        let (committed, lag) = (6_400, 3_600);
        assert!(committed - store.translate(committed).unwrap() > lag);
    }

    #[test]
    fn a_source_that_goes_back_voids_all_pairs() {
        let mut store = OffsetSyncStore::default();
        [(0, 0), (101, 101), (50, 150)]
            .into_iter()
            .for_each(|(source, copy)| store.add(source, copy));
        assert_eq!([10, 120].map(|offset| store.translate(offset)), [None, Some(151)]);
    }
}
