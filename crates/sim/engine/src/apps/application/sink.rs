//! The sink: counts the effects of processed records, which are identified by subject and sequence.

use crate::base::{Intervals, KeyId, RecordSet};

/// The sink that a group's application writes to.
///
/// An effect belongs to a record's identity, not to its position in a log. So a record that is read again, from a retry
/// topic or from a duplicate, has the same effect.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Sink {
    /// For each subject, the sequence number up to which all records have been applied.
    up_to: Vec<u32>,
    /// For each subject, the sequence numbers that were applied after a gap. Empty if there never was a gap.
    above: Vec<Intervals>,
    metrics: SinkMetrics,
}

/// Counters of a sink.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct SinkMetrics {
    /// Effects applied for the first time.
    pub applied: u64,
    /// Effects applied again, because the record was processed again and the sink does not deduplicate.
    pub repeated: u64,
    /// Repeated effects that the sink ignored (`sink.dedup`).
    pub ignored: u64,
}

impl Sink {
    /// Counts the effect of a record as new or as a repeat. With `dedup`, a repeat counts as ignored.
    #[inline]
    pub(crate) fn apply(&mut self, subject: KeyId, sequence: u32, dedup: bool) {
        let index = subject.index();
        if index >= self.up_to.len() {
            self.up_to.resize(index + 1, 0);
        }
        // All of the subject's sequence numbers through `up_to` are applied, and `above` has those applied after a gap.
        // Records usually arrive in order, so the fast path only advances the counter. `add` handles gaps and repeats.
        let up_to = &mut self.up_to[index];
        let is_next = sequence.wrapping_sub(*up_to) == 1;
        let is_new = if is_next && self.above.is_empty() {
            *up_to = sequence;
            true
        } else {
            self.add(index, sequence)
        };
        let metrics = &mut self.metrics;
        match (is_new, dedup) {
            (true, _) => metrics.applied += 1,
            (false, false) => metrics.repeated += 1,
            (false, true) => metrics.ignored += 1,
        }
    }

    /// Adds a sequence number for the subject at `index`, on the slow path for duplicates and gaps. Returns whether the
    /// number is new.
    #[cold]
    fn add(&mut self, index: usize, sequence: u32) -> bool {
        if sequence <= self.up_to[index] {
            return false;
        }
        if index >= self.above.len() {
            self.above.resize_with(index + 1, Intervals::default);
        }
        let above = &mut self.above[index];
        if sequence == self.up_to[index] + 1 {
            self.up_to[index] = sequence;
            return !above.contains(sequence);
        }
        above.add(sequence..sequence.saturating_add(1)) > 0
    }

    /// Returns those of the records that have not been applied.
    pub(crate) fn unapplied(&self, records: &RecordSet) -> RecordSet {
        let mut rest = RecordSet::default();
        let none = Intervals::default();
        for (subject, sequences) in records.by_subject() {
            // All sequence numbers up to `up_to` have been applied, and so have those in `above`, which follow a gap.
            let first_gap = self
                .up_to
                .get(subject.index())
                .map_or(0, |up_to| up_to.saturating_add(1));
            for range in sequences.without(self.above.get(subject.index()).unwrap_or(&none)) {
                if first_gap < range.end {
                    rest.insert_range(subject, range.start.max(first_gap)..range.end);
                }
            }
        }
        rest
    }

    /// Whether the record has been applied.
    pub(crate) fn has(&self, subject: KeyId, sequence: u32) -> bool {
        let up_to = self.up_to.get(subject.index());
        let above = self.above.get(subject.index());
        up_to.is_some_and(|up_to| sequence <= *up_to) || above.is_some_and(|above| above.contains(sequence))
    }

    /// The number of records that both sinks have applied.
    pub(crate) fn common(&self, other: &Self) -> u64 {
        let both = (0..self.up_to.len().min(other.up_to.len())).map(|index| {
            let ours = self.applied(index);
            let theirs = other.applied(index);
            ours.count() - ours.without(&theirs).map(|part| part.len() as u64).sum::<u64>()
        });
        both.sum()
    }

    /// Returns the subset of `records` that the sink has not applied.
    pub(crate) fn lacking(&self, records: &RecordSet) -> RecordSet {
        let mut lacking = RecordSet::default();
        for (subject, sequences) in records.by_subject() {
            for range in sequences.without(&self.applied(subject.index())) {
                lacking.insert_range(subject, range);
            }
        }
        lacking
    }

    /// Returns the applied sequence numbers of the subject at `index`. They start at 1.
    fn applied(&self, index: usize) -> Intervals {
        let mut applied = self.above.get(index).cloned().unwrap_or_default();
        applied.add(1..self.up_to.get(index).map_or(0, |up_to| up_to + 1));
        applied
    }

    pub(crate) fn metrics(&self) -> SinkMetrics {
        self.metrics
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Dictionary;

    #[test]
    fn repeated_effects_are_counted_separately() {
        let goal = Dictionary::default().key("goal").unwrap();
        let mut sink = Sink::default();
        for (sequence, dedup) in [(1, false), (64, false), (1, false), (64, true)] {
            sink.apply(goal, sequence, dedup);
        }
        let expected = SinkMetrics {
            applied: 2,
            repeated: 1,
            ignored: 1,
        };
        assert_eq!(sink.metrics(), expected);
        assert!(sink.has(goal, 64) && !sink.has(goal, 2) && !sink.has(goal, 1000));
    }

    #[test]
    fn an_early_record_is_recognized_after_the_gap_is_closed() {
        let mut dictionary = Dictionary::default();
        let goal = dictionary.key("goal").unwrap();
        let card = dictionary.key("card").unwrap();
        let mut sink = Sink::default();
        for sequence in [1, 3, 2, 3, 4, 5, 3, 4] {
            sink.apply(goal, sequence, true);
        }
        sink.apply(card, 1, true);
        assert_eq!((sink.metrics().applied, sink.metrics().ignored), (6, 3));
        assert!(sink.has(goal, 3) && sink.has(goal, 5) && !sink.has(goal, 6));
        assert!(sink.has(card, 1) && !sink.has(card, 2));
    }
}
