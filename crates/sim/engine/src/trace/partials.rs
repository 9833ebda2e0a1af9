//! Partial counts: the number of records that each consumer's application has processed per key. This models an
//! application that counts clicks and sees only the keys of its records.
//!
//! If a subject (the entity that records are about) has several keys, no single count has its total: a reader must
//! fetch all counts and add them up. That is the cost of salting for readers. The counts are stored, and not derived
//! from other metrics, so that a check can compare their sum with the sent records.

use crate::base::{KeyId, NodeId, grown};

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

/// The numbers of processed records, by consumer and key.
#[derive(Debug, Clone, Default)]
pub(super) struct Partials {
    /// The counts, indexed by consumer number, then by the key's index in the dictionary.
    counts: Vec<Vec<u32>>,
    /// For each key, whether it is in the `keys` of a subject.
    listed: Vec<bool>,
    /// The parts of each subject's total, by the subject's index in the dictionary.
    subjects: Vec<Sum>,
}

/// The partial counts that make up the total of one subject, whose records may be spread over several keys.
#[derive(Debug, Clone, Default)]
struct Sum {
    /// Keys of the subject that have a count.
    keys: Vec<KeyId>,
    /// The number of partial counts that make up the sum. Partial counts of zero are left out.
    partials: u32,
    /// Records counted under the subject itself, before a rule spread it over several keys.
    before: u64,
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
        let NodeId::Consumer(number) = consumer else { return };
        let consumer = usize::from(number);
        let key = key.unwrap_or(subject);
        // `grown` returns the element at an index, and extends the vector if it is too short.
        let count = grown(grown(&mut self.counts, consumer), key.index());
        *count += 1;
        // The consumer's first record with this key begins another partial count of the subject's total.
        if *count == 1 {
            let sum = grown(&mut self.subjects, subject.index());
            let is_new_key = !std::mem::replace(grown(&mut self.listed, key.index()), true);
            if is_new_key {
                sum.keys.push(key);
            }
            // A record from before the salt still has the subject as its key. If the subject had such records `before`
            // counting by key began, that partial count exists already.
            let continues_count = is_new_key && key == subject && sum.before > 0;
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
        let of_key = |key: &KeyId| {
            let counts = self.counts.iter().filter_map(|counts| counts.get(key.index()));
            counts.map(|count| u64::from(*count)).sum::<u64>()
        };
        (sum.before + sum.keys.iter().map(of_key).sum::<u64>(), sum.partials)
    }

    /// Returns the non-zero partial counts of a subject, ordered by consumer. Records from before counting by key began
    /// are not included.
    pub(super) fn counts(&self, subject: KeyId) -> impl Iterator<Item = PartialCount> {
        let keys = self.subjects.get(subject.index()).map_or(&[][..], |sum| &sum.keys);
        (0..=u8::MAX).zip(&self.counts).flat_map(move |(consumer, counts)| {
            keys.iter().filter_map(move |key| {
                let count = counts.get(key.index()).copied().filter(|count| *count > 0)?.into();
                Some(PartialCount {
                    consumer,
                    key: *key,
                    count,
                })
            })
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
        assert_eq!(counts, [(1, salted, 2), (2, other, 1), (2, ad, 1)]);
    }
}
