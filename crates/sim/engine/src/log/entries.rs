//! The batches of a log, in chunks that the replicas of a partition and the clones of a world share.

use super::LogEntry;
use super::chunk::Chunk;
use crate::base::Offset;

/// The number of entries per chunk. A clone of the log copies only the last chunk.
const CHUNK: usize = 256;
/// A log with fewer chunks is not packed: it is small, and some views read all of it.
const MIN_CHUNKS_TO_PACK: usize = 8;

/// Which batches of a long log to pack.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Pack {
    /// All but the newest, which followers and consumers are about to read.
    Old,
    /// Also the newest, for a log that is not in use.
    All,
}

/// Batches with ascending offsets.
#[derive(Debug, Default)]
pub(super) struct Entries {
    chunks: Vec<Chunk>,
}

/// Copies the last chunk at once, and not at the next append, so that a keyframe's memory can be measured when it is
/// made.
impl Clone for Entries {
    fn clone(&self) -> Self {
        let mut chunks = self.chunks.clone();
        if let Some(last) = chunks.last_mut() {
            last.entries_mut();
        }
        Self { chunks }
    }
}

impl Entries {
    #[inline]
    pub(super) fn push(&mut self, entry: LogEntry) {
        match self.chunks.last_mut() {
            Some(last) if last.entries().len() < CHUNK => last.entries_mut().push(entry),
            _ => {
                let mut entries = Vec::with_capacity(CHUNK);
                entries.push(entry);
                self.chunks.push(Chunk::new(entries));
            }
        }
    }

    /// Removes the batches that end after `offset`.
    pub(super) fn truncate(&mut self, offset: Offset) {
        self.chunks.truncate(self.chunks_before(offset));
        let Some(last) = self.chunks.last_mut() else { return };
        match last.entries().partition_point(|entry| entry.end_offset() <= offset) {
            0 => _ = self.chunks.pop(),
            kept => last.entries_mut().truncate(kept),
        }
    }

    /// Replaces the batches that begin before `offset`.
    pub(super) fn replace_before(&mut self, offset: Offset, mut entries: Vec<LogEntry>) {
        let rest = self.chunks.split_off(self.chunks_before(offset));
        if let Some(last) = self.chunks.last().map(Chunk::entries) {
            entries.extend_from_slice(&last[last.partition_point(|entry| entry.base_offset < offset)..]);
        }
        self.chunks = entries.chunks(CHUNK).map(|part| Chunk::new(part.to_vec())).collect();
        self.chunks.extend(rest);
    }

    /// The number of chunks that begin before `offset`.
    fn chunks_before(&self, offset: Offset) -> usize {
        self.chunks.partition_point(|chunk| chunk.base_offset < offset)
    }

    /// Replaces the newest full chunks by the equal chunks of `other`, which frees their memory. The entries stay the
    /// same.
    pub(super) fn deduplicate(&mut self, other: &Self) {
        // The last chunk can still grow.
        for ours in self.chunks.iter_mut().rev().skip(1) {
            match other.chunks.get(other.chunks_before(ours.base_offset)) {
                Some(theirs) if ours.is_copy_of(theirs) => *ours = theirs.clone(),
                _ => return,
            }
        }
    }

    /// Whether the log is long enough to be packed.
    pub(super) fn is_long(&self) -> bool {
        self.chunks.len() >= MIN_CHUNKS_TO_PACK
    }

    /// Packs chunks of a long log. The entries stay the same.
    pub(super) fn pack(&mut self, which: Pack) {
        let plain_chunks = match which {
            Pack::Old => 2,
            Pack::All => 0,
        };
        if self.is_long() {
            self.chunks.iter_mut().rev().skip(plain_chunks).for_each(Chunk::pack);
        }
    }

    /// The chunks, starting with the last one that begins at or before `offset`.
    #[inline]
    fn chunks_from(&self, offset: Offset) -> &[Chunk] {
        // Most reads are near the end.
        let index = self.chunks.iter().rposition(|chunk| chunk.base_offset <= offset);
        &self.chunks[index.unwrap_or(0)..]
    }

    /// The batches that end after `offset`.
    pub(super) fn from(&self, offset: Offset) -> impl Iterator<Item = &LogEntry> {
        let (first, later) = match self.chunks_from(offset).split_first() {
            Some((chunk, later)) => (chunk.entries(), later),
            None => Default::default(),
        };
        first[count_before(first, offset)..]
            .iter()
            .chain(later.iter().flat_map(Chunk::entries))
    }

    /// Like [`Entries::from`], but holds only one unpacked chunk at a time.
    pub(super) fn scan_from(&self, offset: Offset) -> impl Iterator<Item = LogEntry> {
        self.chunks_from(offset).iter().flat_map(move |chunk| {
            let entries = chunk.peek();
            (count_before(&entries, offset)..entries.len()).map(move |index| entries[index].clone())
        })
    }

    /// The number of records in the batches that end after `offset`.
    pub(super) fn record_count_from(&self, offset: Offset) -> u64 {
        let chunks = self.chunks_from(offset);
        let first = chunks.first().map_or(&[][..], Chunk::entries);
        let before = first[..count_before(first, offset)]
            .iter()
            .map(|entry| u64::from(entry.batch.len()));
        chunks.iter().map(Chunk::record_count).sum::<u64>() - before.sum::<u64>()
    }

    /// The batches, newest first.
    pub(super) fn backwards(&self) -> impl Iterator<Item = &LogEntry> {
        self.chunks.iter().rev().flat_map(|chunk| chunk.entries().iter().rev())
    }
}

/// The number of entries that end at or before `offset`.
#[inline]
fn count_before(entries: &[LogEntry], offset: Offset) -> usize {
    // Most reads are near the end. The search compares only base offsets, because a batch's length is behind a pointer.
    let has_begun = |entry: &LogEntry| entry.base_offset <= offset;
    let near_end = entries.len().saturating_sub(4);
    let skipped = if entries.get(near_end).is_some_and(has_begun) {
        near_end
    } else {
        0
    };
    let begun = skipped + entries[skipped..].partition_point(has_begun);
    let is_in_last = begun > 0 && entries[begun - 1].end_offset() > offset;
    if is_in_last { begun - 1 } else { begun }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::log::Log;
    use proptest::prelude::*;
    use std::rc::Rc;

    const LONG: usize = MIN_CHUNKS_TO_PACK * CHUNK;

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(64))]

        #[test]
        fn packing_changes_no_result(offsets in prop::array::uniform3((0..9_u64, 0..5_u64))) {
            // Offsets around the borders of chunks.
            let [end, start, from] = offsets.map(|(chunk, by)| (chunk * 2 * CHUNK as u64 + by).saturating_sub(2));
            let mut entries = Log::sample(&[2; LONG]).entries;
            let mut expected: Vec<LogEntry> = entries.from(Offset::ZERO).cloned().collect();

            entries.pack(Pack::All);
            entries.truncate(Offset(end));
            entries.replace_before(Offset(start), Vec::new());

            expected.retain(|entry| entry.base_offset >= start && (from + 1..=end).contains(&entry.end_offset().0));
            let identity = |entry: &LogEntry| (entry.base_offset, entry.batch.ordinal);
            prop_assert!(entries.from(Offset(from)).map(identity).eq(expected.iter().map(identity)));
            prop_assert!(entries.scan_from(Offset(from)).map(|entry| identity(&entry)).eq(expected.iter().map(identity)));
            prop_assert_eq!(entries.record_count_from(Offset(from)), 2 * expected.len() as u64);
        }
    }

    #[test]
    fn packing_frees_old_batches_once_nothing_reads_them() {
        let old_batch = |entries: &Entries| Rc::downgrade(&entries.from(Offset(5)).next().unwrap().batch);
        let mut leader = Log::sample(&[1; LONG]).entries;
        let mut follower = leader.clone();
        let original = old_batch(&leader);

        leader.pack(Pack::Old);
        follower.pack(Pack::Old);
        assert_eq!(original.strong_count(), 0);
        assert!(leader.chunks[0].is_shared_with(&follower.chunks[0]));

        let cached = old_batch(&leader);
        leader.pack(Pack::Old);
        assert_eq!(cached.strong_count(), 1);
        leader.pack(Pack::Old);
        assert_eq!(cached.strong_count(), 0);
    }

    #[test]
    fn a_reader_that_keeps_coming_back_soon_needs_no_unpacking() {
        let mut entries = Log::sample(&[1; LONG]).entries;
        entries.pack(Pack::Old);
        let stays_for_three_passes = [(); 5].map(|()| {
            let batch = Rc::downgrade(&entries.from(Offset(5)).next().unwrap().batch);
            (0..3).for_each(|_| entries.pack(Pack::Old));
            batch.strong_count() > 0
        });
        assert_eq!(stays_for_three_passes, [false, false, true, true, true]);
    }

    #[test]
    fn a_follower_shares_only_the_chunks_that_equal_the_leaders() {
        let leader = Log::sample(&[1; 2 * CHUNK + 1]).entries;
        let mut follower = Entries::default();
        leader.from(Offset::ZERO).for_each(|entry| follower.push(entry.clone()));
        let mut diverged = Log::sample(&[1; 2 * CHUNK + 1]).entries;
        let shared = |own: &Entries| [0, 1, 2].map(|index| own.chunks[index].is_shared_with(&leader.chunks[index]));

        follower.deduplicate(&leader);
        diverged.deduplicate(&leader);
        assert_eq!(shared(&follower), [true, true, false]);
        assert_eq!(shared(&diverged), [false; 3]);

        follower.truncate(Offset(10));
        assert_eq!(leader.from(Offset::ZERO).count(), 2 * CHUNK + 1);
    }

    #[test]
    fn clones_share_full_chunks_until_these_change() {
        let entries = Log::sample(&[2; 3 * CHUNK]).entries;
        let mut clone = entries.clone();
        clone.truncate(Offset(1_100));
        clone.replace_before(Offset(10), Vec::new());
        assert!(entries.chunks[1].is_shared_with(&clone.chunks[1]));
        assert!(
            clone
                .from(Offset::ZERO)
                .map(|entry| entry.base_offset)
                .eq((10..1_100).step_by(2))
        );
        assert_eq!(entries.from(Offset::ZERO).count(), 3 * CHUNK);
    }
}
