//! The cost of aggregating a subject (the entity that records are about) whose total is split into partial counts.

use crate::base::KeyId;
use crate::sim::Focus;

/// The totals of one subject (the entity that records are about), and how many partial counts and partitions they come
/// from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct MergedSubject {
    pub subject: KeyId,
    /// The number of records sent about the subject.
    pub sent: u64,
    /// Records of the subject that were processed.
    pub processed: u64,
    /// The total, summed from the partial counts.
    pub aggregate: u64,
    /// Number of partial counts, and so of reads, that the total needs.
    pub partials: u32,
    /// The number of partitions that the subject's records went to. Tracked only for the first 4 096 subjects.
    pub partitions: u32,
    /// Records that were processed after a later one.
    pub out_of_order: u64,
    /// The number of the subject's records that order repair is holding back.
    pub held: u64,
}

impl Focus<'_> {
    /// The subjects with the most records, the most frequent first.
    #[must_use]
    pub fn merged_subjects(&self) -> Vec<MergedSubject> {
        const SHOWN: usize = 20;
        // The top subjects so far, sorted, as (index in the dictionary, records sent).
        let mut subjects: Vec<(usize, u64)> = Vec::with_capacity(SHOWN + 1);
        let counted = self.writes().subjects.iter().enumerate();
        for (index, counters) in counted.filter(|(_, counters)| counters.sent > 0) {
            let rank = subjects.partition_point(|(_, sent)| *sent >= counters.sent);
            if rank < SHOWN {
                subjects.insert(rank, (index, counters.sent));
                subjects.truncate(SHOWN);
            }
        }
        let subjects = subjects.into_iter();
        let merged = subjects.filter_map(|(index, _)| self.merged_subject(self.dictionary.key_at(index)?));
        merged.collect()
    }

    /// Returns the totals of one subject, or `None` if the topic has no counters for it.
    #[must_use]
    pub fn merged_subject(&self, subject: KeyId) -> Option<MergedSubject> {
        let counted = self.writes().subjects.get(subject.index())?;
        let (aggregate, partials) = self.reads().total_about(subject);
        Some(MergedSubject {
            subject,
            sent: counted.sent,
            processed: self.reads().about(subject).processed,
            aggregate,
            partials,
            partitions: counted.partitions(),
            out_of_order: self.reads().about(subject).out_of_order,
            held: self.reads().held_about(subject),
        })
    }
}
