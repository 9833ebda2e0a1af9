//! Partial counts: the number of records that each consumer's application has processed per key. This models an
//! application that counts clicks and sees only the keys of its records.
//!
//! If a subject (the entity that records are about) has several keys, no single count has its total: a reader must
//! fetch all counts and add them up. That is the cost of salting for readers. The counts are stored, and not derived
//! from other metrics, so that a check can compare their sum with the sent records.

use crate::base::{KeyId, NodeId, grown};
use std::collections::BTreeMap;

/// The number of records with one key that one consumer has processed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct PartialCount {
    /// The consumer's number, from 1.
    pub consumer: u8,
    /// The records' key, or their subject if they have no key.
    pub key: KeyId,
    pub count: u64,
}

/// The numbers of processed records, by subject, consumer and key. Two subjects can have the same key: with a salt on
/// `book`, both `book` and a subject that is called `book#1` have the key `book#1`.
#[derive(Debug, Clone, Default)]
pub(super) struct Partials {
    /// The parts of each subject's total, by the subject's index in the dictionary.
    subjects: Vec<Sum>,
    counts: BTreeMap<(KeyId, u8, KeyId), u32>,
}

/// The partial counts that make up the total of one subject, whose records may be spread over several keys.
#[derive(Debug, Clone, Default)]
struct Sum {
    /// The number of partial counts that make up the sum. Partial counts of zero are left out.
    partials: u32,
    /// Records counted under the subject itself, before a rule spread it over several keys.
    before: u64,
    /// Whether a consumer has counted a record under the subject itself since then.
    has_own_key: bool,
}

impl Partials {
    /// Creates the counts from the number of records processed so far per subject. Until now, each subject had only
    /// itself as key, so its total is one count.
    pub(super) fn beginning(before: impl Iterator<Item = u64>) -> Self {
        let sum = |before| Sum {
            partials: u32::from(before > 0),
            before,
            ..Sum::default()
        };
        Self {
            subjects: before.map(sum).collect(),
            ..Self::default()
        }
    }

    /// Counts a processed record under its key, or under its subject if it has no key. A salt spreads a subject over
    /// several keys, so its total is a sum of partial counts, one for each consumer and key.
    pub(super) fn add(&mut self, consumer: NodeId, key: Option<KeyId>, subject: KeyId) {
        let NodeId::Consumer(consumer) = consumer else { return };
        let key = key.unwrap_or(subject);
        let count = self.counts.entry((subject, consumer, key)).or_default();
        *count += 1;
        // The consumer's first record with this key begins another partial count of the subject's total.
        if *count == 1 {
            let sum = grown(&mut self.subjects, subject.index());
            // A record from before the salt still has the subject as its key. If the subject had such records `before`
            // counting by key began, that partial count exists already.
            let continues_count = key == subject && !sum.has_own_key && sum.before > 0;
            sum.has_own_key |= key == subject;
            if !continues_count {
                sum.partials += 1;
            }
        }
    }

    /// The total of a subject, and the number of counts that it is summed from.
    pub(super) fn total(&self, subject: KeyId) -> (u64, u32) {
        let Some(sum) = self.subjects.get(subject.index()) else {
            return (0, 0);
        };
        let counted: u64 = self.counts(subject).map(|partial| partial.count).sum();
        (sum.before + counted, sum.partials)
    }

    /// Returns the non-zero partial counts of a subject, ordered by consumer and key. Records from before counting by key
    /// began are not included.
    pub(super) fn counts(&self, subject: KeyId) -> impl Iterator<Item = PartialCount> {
        let from_first = self.counts.range((subject, 0, KeyId::FIRST)..);
        let of_subject = from_first.take_while(move |((other, ..), _)| *other == subject);
        of_subject.map(|(&(_, consumer, key), &count)| PartialCount {
            consumer,
            key,
            count: count.into(),
        })
    }

    /// The highest number of counts that make up a subject's total.
    pub(super) fn max_partials(&self) -> u32 {
        self.subjects.iter().map(|sum| sum.partials).max().unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::Dictionary;

    #[test]
    fn a_total_is_the_sum_over_all_keys_and_consumers() {
        let mut dictionary = Dictionary::default();
        let [ad, salted, other] = ["ad-1", "ad-1#0", "ad-1#1"].map(|key| dictionary.key(key).unwrap());
        let [c1, c2] = [NodeId::Consumer(1), NodeId::Consumer(2)];
        let mut partials = Partials::beginning([7].into_iter());
        assert_eq!(partials.total(ad), (7, 1), "what was counted before");
        for (consumer, key) in [(c1, Some(salted)), (c1, Some(salted)), (c2, Some(other)), (c2, None)] {
            partials.add(consumer, key, ad);
        }
        assert_eq!(partials.total(ad), (11, 3));
        assert_eq!(partials.total(salted), (0, 0), "a key is no subject");
        assert_eq!(partials.max_partials(), 3);
        let counts: Vec<_> = partials
            .counts(ad)
            .map(|one| (one.consumer, one.key, one.count))
            .collect();
        assert_eq!(counts, [(1, salted, 2), (2, ad, 1), (2, other, 1)]);
    }
}
