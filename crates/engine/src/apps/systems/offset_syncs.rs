//! Which offsets of a topic and of its copy belong together (`OffsetSyncStore`).

use crate::base::Offset;

/// The most pairs of one partition (`OffsetSyncStore.SYNCS_PER_PARTITION`).
const KEPT: usize = 64;

/// Pairs of one partition, ascending: the offset in the source, and the offset in the copy.
#[derive(Debug, Clone, Default)]
pub(super) struct OffsetSyncs {
    pairs: Vec<(Offset, Offset)>,
    /// The last record that was copied.
    latest: Option<(Offset, Offset)>,
}

impl OffsetSyncs {
    /// Notes a copied record. It becomes a pair if it is the first, if the source has skipped offsets, or after
    /// `offset.lag.max` records (`OffsetSyncWriter.PartitionState.update`).
    pub(super) fn copied(&mut self, source: Offset, copy: Offset, lag_max: u64) {
        let follows = self.latest.is_some_and(|(before, _)| source == before + 1);
        self.latest = Some((source, copy));
        if !follows || self.pairs.last().is_none_or(|(_, synced)| copy >= synced + 1 + lag_max) {
            self.flush();
        }
    }

    /// Makes the last record a pair. MirrorMaker does this whenever it stores its position (KAFKA-15906).
    pub(super) fn flush(&mut self) {
        let Some(latest) = self.latest else { return };
        self.pairs.retain(|(source, _)| *source < latest.0);
        if self.pairs.len() == KEPT {
            self.thin_out(latest.0);
        }
        self.pairs.push(latest);
    }

    /// Drops the pair that is missed least. So the gaps grow with their age, as in `OffsetSyncStore`, and a group that
    /// is far behind still gets an offset.
    fn thin_out(&mut self, now: Offset) {
        let gap_by_age = |place: &usize| {
            let (before, after) = (self.pairs[place - 1].0, self.pairs[place + 1].0);
            (u128::from(after - before) << 32) / u128::from(now - after)
        };
        if let Some(place) = (1..KEPT - 1).min_by_key(gap_by_age) {
            self.pairs.remove(place);
        }
    }

    /// The offset in the copy from which a group misses nothing. It knows nothing about the records between two pairs,
    /// so it is at most one step after the last pair (`OffsetSyncStore.translateDownstream`).
    pub(super) fn translate(&self, committed: Offset) -> Option<Offset> {
        let (source, copy) = self.pairs.iter().rfind(|(source, _)| *source <= committed)?;
        Some(copy + u64::from(*source < committed))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_translated_offset_is_never_too_late() {
        let mut syncs = OffsetSyncs::default();
        (0..250).for_each(|n| syncs.copied(1_000 + n, n, 100));
        let translated = [999, 1_000, 1_001, 1_100, 1_102, 1_250].map(|offset| syncs.translate(offset));
        assert_eq!(translated, [None, Some(0), Some(1), Some(1), Some(102), Some(203)]);
        syncs.flush();
        assert_eq!(syncs.translate(1_250), Some(250));
    }

    #[test]
    fn the_error_is_smaller_than_the_lag_of_the_group() {
        let mut syncs = OffsetSyncs::default();
        (0..10_000).for_each(|n| syncs.copied(n, n, 0));
        for lag in [1, 10, 200, 9_000] {
            let committed = 10_000 - lag;
            assert!(committed - syncs.translate(committed).unwrap() < lag, "{lag}");
        }
    }
}
