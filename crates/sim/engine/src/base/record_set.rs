//! A set of records, by their identity.

use super::{Intervals, KeyId};
use std::collections::BTreeMap;
use std::ops::Range;
use tiny_sort::stable::sort;

/// Identifies a record in any topic: its subject, and its sequence number within the subject, from 1.
pub type RecordId = (KeyId, u32);

/// A set of records. A record is identified by its subject and its sequence number, wherever it is stored.
#[derive(Debug, Clone, Default)]
pub(crate) struct RecordSet {
    subjects: BTreeMap<KeyId, Intervals>,
}

impl RecordSet {
    /// Builds a set from records in any order. Inserting them one by one is slow if their sequence numbers
    /// interleave, as those of a salted key do across partitions.
    pub(crate) fn from_unsorted(records: Vec<RecordId>) -> Self {
        let mut by_subject = BTreeMap::<KeyId, Vec<u32>>::new();
        for (subject, sequence) in records {
            by_subject.entry(subject).or_default().push(sequence);
        }

        let mut set = Self::default();
        for (subject, mut sequences) in by_subject {
            // Most subjects are in one partition, and so in order already.
            if !sequences.is_sorted() {
                sort(&mut sequences);
            }
            // Each run of consecutive or repeated numbers becomes one range.
            for run in sequences.chunk_by(|a, b| b - a <= 1) {
                set.insert_range(subject, run[0]..run[run.len() - 1].saturating_add(1));
            }
        }
        set
    }

    /// Adds a record. Returns whether it is new.
    pub(crate) fn insert(&mut self, subject: KeyId, sequence: u32) -> bool {
        let sequences = self.subjects.entry(subject).or_default();
        !sequences.contains(sequence) && sequences.add(sequence..sequence.saturating_add(1)) > 0
    }

    /// Adds the records of a subject that have these sequence numbers.
    pub(crate) fn insert_range(&mut self, subject: KeyId, sequences: Range<u32>) {
        self.subjects.entry(subject).or_default().add(sequences);
    }

    /// Adds all records of `other`, and returns how many of them are new.
    pub(crate) fn insert_all(&mut self, other: &Self) -> u64 {
        let before = self.count();
        for (subject, sequences) in other.by_subject() {
            sequences.iter().for_each(|range| self.insert_range(subject, range));
        }
        self.count() - before
    }

    pub(crate) fn contains(&self, subject: KeyId, sequence: u32) -> bool {
        self.subjects.get(&subject).is_some_and(|all| all.contains(sequence))
    }

    /// Number of records.
    pub(crate) fn count(&self) -> u64 {
        self.subjects.values().map(Intervals::count).sum()
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = RecordId> {
        self.by_subject()
            .flat_map(|(subject, sequences)| sequences.iter().flatten().map(move |sequence| (subject, sequence)))
    }

    /// The sequence numbers of each subject.
    pub(crate) fn by_subject(&self) -> impl Iterator<Item = (KeyId, &Intervals)> {
        self.subjects.iter().map(|(subject, sequences)| (*subject, sequences))
    }

    /// The records that are not in `other`.
    pub(crate) fn without(&self, other: &Self) -> Self {
        let mut rest = Self::default();
        let none = Intervals::default();
        for (subject, sequences) in self.by_subject() {
            for range in sequences.without(other.subjects.get(&subject).unwrap_or(&none)) {
                rest.insert_range(subject, range);
            }
        }
        rest
    }
}

impl Extend<RecordId> for RecordSet {
    fn extend<I: IntoIterator<Item = RecordId>>(&mut self, records: I) {
        for (subject, sequence) in records {
            self.insert(subject, sequence);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_counts_once() {
        let mut ours = RecordSet::default();
        let mut theirs = RecordSet::default();
        let are_new = [1, 2, 2, 5].map(|sequence| ours.insert(KeyId::FIRST, sequence));
        assert_eq!(are_new, [true, true, false, true]);
        theirs.insert(KeyId::FIRST, 2);
        let rest = ours.without(&theirs);
        assert_eq!((ours.count(), rest.count()), (3, 2));
        assert!(rest.contains(KeyId::FIRST, 5) && !rest.contains(KeyId::FIRST, 2));
    }
}
