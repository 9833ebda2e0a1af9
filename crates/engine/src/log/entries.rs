//! The batches of a log, in chunks that the replicas of a partition and the clones of a world share.

use super::LogEntry;
use crate::base::Offset;
use std::rc::Rc;

/// The number of entries per chunk. A clone of the log copies only the last chunk.
const CHUNK: usize = 256;

/// Batches with ascending offsets. No chunk is empty.
#[derive(Debug, Default)]
pub(super) struct Entries {
    chunks: Vec<Rc<Vec<LogEntry>>>,
}

/// Copies the last chunk at once, and not at the next append, so that a keyframe's memory can be measured when it is
/// made.
impl Clone for Entries {
    fn clone(&self) -> Self {
        let mut chunks = self.chunks.clone();
        if let Some(last) = chunks.last_mut() {
            Rc::make_mut(last);
        }
        Self { chunks }
    }
}

impl Entries {
    #[inline]
    pub(super) fn push(&mut self, entry: LogEntry) {
        match self.chunks.last_mut() {
            Some(last) if last.len() < CHUNK => Rc::make_mut(last).push(entry),
            _ => {
                let mut chunk = Vec::with_capacity(CHUNK);
                chunk.push(entry);
                self.chunks.push(Rc::new(chunk));
            }
        }
    }

    /// Removes the batches that end after `offset`.
    pub(super) fn truncate(&mut self, offset: Offset) {
        let goes = |entry: &LogEntry| entry.end_offset() > offset;
        while self.chunks.pop_if(|chunk| chunk.first().is_none_or(goes)).is_some() {}
        if let Some(last) = self.chunks.last_mut()
            && last.last().is_some_and(goes)
        {
            let kept = last.partition_point(|entry| !goes(entry));
            Rc::make_mut(last).truncate(kept);
        }
    }

    /// Replaces the batches that begin before `offset`.
    pub(super) fn replace_before(&mut self, offset: Offset, mut entries: Vec<LogEntry>) {
        let touched = self.chunks.partition_point(|chunk| chunk[0].base_offset < offset);
        if let Some(last) = self.chunks[..touched].last() {
            entries.extend_from_slice(&last[last.partition_point(|entry| entry.base_offset < offset)..]);
        }
        let rest = self.chunks.split_off(touched);
        self.chunks = entries.chunks(CHUNK).map(|chunk| Rc::new(chunk.to_vec())).collect();
        self.chunks.extend(rest);
    }

    /// Replaces the newest full chunks by the equal chunks of `other`, which frees their memory. The entries stay the
    /// same.
    pub(super) fn deduplicate(&mut self, other: &Self) {
        let is_same = |(own, theirs): (&LogEntry, &LogEntry)| {
            (own.base_offset, own.leader_epoch) == (theirs.base_offset, theirs.leader_epoch)
                && Rc::ptr_eq(&own.batch, &theirs.batch)
        };
        let first_offset = |chunk: &Rc<Vec<LogEntry>>| chunk[0].base_offset;
        // The last chunk can still grow.
        for own in self.chunks.iter_mut().rev().skip(1) {
            let Ok(index) = other.chunks.binary_search_by_key(&first_offset(own), first_offset) else {
                return;
            };
            let theirs = &other.chunks[index];
            if Rc::ptr_eq(own, theirs) || own.len() != theirs.len() || !own.iter().zip(theirs.iter()).all(is_same) {
                return;
            }
            *own = Rc::clone(theirs);
        }
    }

    /// The batches that end after `offset`.
    pub(super) fn from(&self, offset: Offset) -> impl Iterator<Item = &LogEntry> {
        // Most reads are near the end. The search compares only base offsets, because a batch's length is behind a
        // pointer.
        let begins_before = |chunk: &Rc<Vec<LogEntry>>| chunk.first().is_some_and(|e| e.base_offset <= offset);
        let index = self.chunks.iter().rposition(begins_before).unwrap_or(0);
        let (first, later) = match self.chunks[index..].split_first() {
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

    /// The batches, newest first.
    pub(super) fn backwards(&self) -> impl Iterator<Item = &LogEntry> {
        self.chunks.iter().rev().flat_map(|chunk| chunk.iter().rev())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::log::Log;

    #[test]
    fn a_follower_shares_only_the_chunks_that_equal_the_leaders() {
        let leader = Log::sample(&[1; 2 * CHUNK + 1]).entries;
        let mut follower = Entries::default();
        leader.from(0).for_each(|entry| follower.push(entry.clone()));
        let mut diverged = Log::sample(&[1; 2 * CHUNK + 1]).entries;
        let shared = |own: &Entries| [0, 1, 2].map(|index| Rc::ptr_eq(&own.chunks[index], &leader.chunks[index]));

        follower.deduplicate(&leader);
        diverged.deduplicate(&leader);
        assert_eq!(shared(&follower), [true, true, false]);
        assert_eq!(shared(&diverged), [false; 3]);

        follower.truncate(10);
        assert_eq!(leader.from(0).count(), 2 * CHUNK + 1);
    }

    #[test]
    fn clones_share_full_chunks_until_these_change() {
        let entries = Log::sample(&[2; 3 * CHUNK]).entries;
        let mut clone = entries.clone();
        clone.truncate(1_100);
        clone.replace_before(10, Vec::new());
        assert!(Rc::ptr_eq(&entries.chunks[1], &clone.chunks[1]));
        assert!(clone.from(0).map(|entry| entry.base_offset).eq((10..1_100).step_by(2)));
        assert_eq!(entries.from(0).count(), 3 * CHUNK);
    }
}
