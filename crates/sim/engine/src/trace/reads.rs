//! Sums over the records that one group has read from one topic.

use super::journeys::Journeys;
use super::merge::Merge;
use super::partials::Partials;
use super::{Event, Fact, JourneyStep, LatencyHistogram, MergeMetrics};
use crate::base::{
    ErrorCode, GroupIndex, KeyId, Micros, NodeId, PartitionId, RecordId, RecordSet, TopicId, TopicIndex, grown,
};
use crate::local_call::Destination;
use crate::log::Record;
use crate::wire::Api;
use std::collections::BTreeMap;

/// Sums over a group's work on a topic, including its retry topics.
#[derive(Debug, Clone, Default)]
pub struct Reads {
    /// Records that the application has processed.
    pub processed: u64,
    /// Records that were processed after a later one about the same subject.
    pub out_of_order: u64,
    /// The part of `out_of_order` that was in order by key: only records with other keys have overtaken them. The
    /// other parts count records that came after a later one of the same key.
    pub late_across_keys: u64,
    /// The part of `out_of_order` that came from a retry topic.
    pub late_after_retry: u64,
    /// The part of `out_of_order` that a redrive had sent back.
    pub late_after_redrive: u64,
    /// When the last record was processed out of order.
    pub last_late_us: Micros,
    /// Sum of the latencies of processed records, from `send()` to the end of processing.
    pub latency_sum_us: u64,
    /// The longest time from the first `send()` of a record until it was skipped, or stored in the DLQ.
    pub longest_given_up_us: Micros,
    /// The distribution of the latencies of processed records, from `send()` to the end of processing.
    pub latency: LatencyHistogram,
    /// The sums of each partition, without the records of retry topics.
    pub partitions: Vec<PartitionReads>,
    /// The sums of each subject (the entity that records are about), by its index in the dictionary.
    pub subjects: Vec<SubjectReads>,
    /// Sums over records that could not be processed.
    pub retries: RetryCounters,
    /// Auto-commits of the group's consumers.
    pub auto_commits: u64,
    /// Calls of `commitSync()` that timed out.
    pub commits_timed_out: u64,
    /// Calls of `commitSync()` that threw a `CommitFailedException` without a request to the coordinator.
    pub commits_without_membership: u64,
    /// How often a consumer did not poll within `max.poll.interval.ms`.
    pub poll_timeouts: u64,
    /// Offset commits that the coordinator refused, not counting rebalances and a coordinator that has moved.
    pub commits_refused: u64,
    /// The error of the last commit that counts in `commits_refused`.
    pub last_commit_error: Option<ErrorCode>,
    /// The indexes of the topic and of the group in the setup.
    pub(super) of: (TopicIndex, GroupIndex),
    /// The id of the topic, once it exists.
    pub(super) topic: Option<TopicId>,
    pub(super) redriven: RecordSet,
    pub(crate) skipped: RecordSet,
    pub(super) journeys: Journeys,
    /// The merge step that restores the order of each subject's records; `None` without `order.repair`.
    pub(super) merge: Option<Box<Merge>>,
    /// Partial counts, once a rule has spread a subject over several keys.
    pub(super) partials: Option<Box<Partials>>,
    /// The highest processed sequence number of each subject under each of its keys. Kept along with `partials`.
    pub(super) highest_by_key: BTreeMap<(KeyId, KeyId), u32>,
}

/// Sums over the processed records of a partition.
#[derive(Debug, Clone, Default)]
pub struct PartitionReads {
    /// Records that were processed.
    pub processed: u64,
}

/// Sums over the processed records about a subject.
#[derive(Debug, Clone, Copy, Default)]
pub struct SubjectReads {
    /// Records that were processed.
    pub processed: u64,
    /// The number of the subject's records that were processed after a later one.
    pub out_of_order: u64,
    /// The part of `out_of_order` that neither other keys, a retry topic nor a redrive explain.
    pub late_in_topic: u64,
    highest: u32,
}

/// Sums over records that could not be processed.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct RetryCounters {
    /// Processing attempts that failed.
    pub failed_attempts: u64,
    /// Records that applications skipped, each counted once.
    pub skipped: u64,
    /// Acknowledged writes to retry topics.
    pub sent_to_retry: u64,
    /// Acknowledged writes to the dead-letter topic.
    pub sent_to_dead_letters: u64,
    /// Acknowledged writes of dead letters back to the topic.
    pub redriven: u64,
    /// Sends of a retry, a dead letter or a redrive that failed.
    pub failed_retry_writes: u64,
    /// Dead letters that a redrive could not write, and left in the DLQ.
    pub failed_redrives: u64,
}

/// Whether a commit gets this error in normal operation, and is simply retried.
fn is_routine(error: ErrorCode) -> bool {
    use ErrorCode::{CoordinatorLoadInProgress, NotCoordinator, RebalanceInProgress, StaleMemberEpoch};
    matches!(
        error,
        NotCoordinator | CoordinatorLoadInProgress | RebalanceInProgress | StaleMemberEpoch
    )
}

impl Reads {
    /// The number of offset commits that were refused, have timed out, or came from a consumer that was no member.
    #[must_use]
    pub fn failed_commits(&self) -> u64 {
        self.commits_refused + self.commits_timed_out + self.commits_without_membership
    }

    /// The counts of processed records for one subject (the entity that records are about).
    #[must_use]
    pub fn about(&self, subject: KeyId) -> SubjectReads {
        self.subjects.get(subject.index()).copied().unwrap_or_default()
    }

    /// Returns the number of processed records about a subject, and how many partial counts (one per consumer and key)
    /// it is summed from. While every record has its subject as key, there is one count.
    #[must_use]
    pub fn total_about(&self, subject: KeyId) -> (u64, u32) {
        match &self.partials {
            Some(partials) => partials.total(subject),
            None => {
                let total = self.about(subject).processed;
                (total, u32::from(total > 0))
            }
        }
    }

    /// The partial counts of a subject, by consumer, since a key rule such as salting first spread subjects over
    /// several keys. The rest of its [total](Self::total_about) was counted before that.
    pub fn partial_counts(&self, subject: KeyId) -> impl Iterator<Item = super::PartialCount> {
        self.partials.iter().flat_map(move |partials| partials.counts(subject))
    }

    /// The highest number of counts that make up a subject's total.
    #[must_use]
    pub fn max_partials(&self) -> u32 {
        match &self.partials {
            Some(partials) => partials.max_partials(),
            None => u32::from(self.processed > 0),
        }
    }

    /// The metrics at `now` of the merge step, which restores the order of records; `None` without a merge step.
    #[must_use]
    pub fn merge_metrics(&self, now: Micros) -> Option<MergeMetrics> {
        self.merge.as_ref().map(|merge| merge.metrics(now))
    }

    /// The number of records about a subject that the merge step holds back to restore their order.
    #[must_use]
    pub(crate) fn held_about(&self, subject: KeyId) -> u64 {
        self.merge.as_ref().map_or(0, |merge| merge.held_about(subject))
    }

    /// Returns the sequence number up to which the merge step has finished a subject, and how many of those records it
    /// gave up waiting for and has not received since. `None` without a merge step.
    #[must_use]
    pub fn merged_about(&self, subject: KeyId) -> Option<(u32, u64)> {
        self.merge.as_ref().map(|merge| merge.done_about(subject))
    }

    /// The history of a record whose processing failed at least once. Empty for other records, and for old ones whose
    /// history was dropped.
    #[must_use]
    pub fn journey(&self, subject: KeyId, sequence: u32) -> &[JourneyStep] {
        self.journeys.of(subject, sequence)
    }

    /// Starts to count processed records by key.
    pub(super) fn count_partials(&mut self) {
        if self.partials.is_none() {
            let before = self.subjects.iter().map(|subject| subject.processed);
            self.partials = Some(Box::new(Partials::beginning(before)));
            let ids = (0..).map_while(KeyId::from_index);
            for (subject, id) in self.subjects.iter().zip(ids).filter(|(subject, _)| subject.highest > 0) {
                self.highest_by_key.insert((id, id), subject.highest);
            }
        }
    }

    /// Counts a record under its key, after [`Reads::add_processed`] has counted it under its subject. The two differ
    /// if a salt spreads a subject over several keys. Does nothing unless counting by key is on.
    pub(super) fn add_by_key(&mut self, consumer: NodeId, partition: PartitionId, record: &Record) {
        let Some(partials) = &mut self.partials else { return };
        partials.add(consumer, record.key, record.subject);

        let key = record.key.unwrap_or(record.subject);
        let highest = self.highest_by_key.entry((record.subject, key)).or_default();
        if record.sequence < *highest {
            // It is out of order even within its key, and `add_processed` has counted that.
            return;
        }
        *highest = record.sequence;
        if record.sequence < self.about(record.subject).highest {
            // It is in order within its key, but was overtaken by a record of its subject with another key. Move it
            // from the count in which `add_processed` has put it to the count for that case.
            *self.late_count(partition, record.id()) -= 1;
            self.late_across_keys += 1;
        }
    }

    /// Passes an event of one of the group's consumers to the journeys and the merge step.
    #[inline(always)]
    pub(super) fn follow(&mut self, event: &Event) {
        self.journeys.add(event);
        if let Some(merge) = &mut self.merge {
            merge.add(event);
        }
    }

    /// Counts any event of one of the group's consumers but a [processed record](Self::add_processed).
    #[inline(never)]
    pub(super) fn add_commit_or_failure(&mut self, event: &Event) {
        match event.fact {
            Fact::AutoCommitted { .. } => self.auto_commits += 1,
            Fact::CommitTimedOut { .. } => self.commits_timed_out += 1,
            Fact::CommitFailed { .. } => self.commits_without_membership += 1,
            Fact::PollTimedOut => self.poll_timeouts += 1,
            Fact::CoordinatorRefused {
                api: Api::OffsetCommit,
                error,
            } if !is_routine(error) => {
                self.commits_refused += 1;
                self.last_commit_error = Some(error);
            }
            Fact::AttemptFailed { .. } => self.retries.failed_attempts += 1,
            Fact::RecordSkipped { subject, sequence, .. } => {
                // A record that is skipped again counts only once.
                self.retries.skipped += u64::from(self.skipped.insert(subject, sequence));
            }
            // Remember the dead letters that go back to the topic, to explain later why they are out of order.
            Fact::RecordSentOn {
                subject,
                sequence,
                to: Destination::Main,
                ..
            } => _ = self.redriven.insert(subject, sequence),
            Fact::RecordStoredOn { to, .. } => match to {
                Destination::Main | Destination::Output(_) => self.retries.redriven += 1,
                Destination::Tier(_) => self.retries.sent_to_retry += 1,
                Destination::DeadLetters => self.retries.sent_to_dead_letters += 1,
            },
            Fact::ForwardFailed { to, is_resent, .. } => {
                self.retries.failed_retry_writes += 1;
                self.retries.failed_redrives += u64::from(to == Destination::Main && !is_resent);
            }
            _ => {}
        }
    }

    /// Counts a processed record, which is identified by subject and sequence number.
    #[inline(always)]
    pub(super) fn add_processed(
        &mut self,
        at: Micros,
        partition: PartitionId,
        (subject, sequence): (KeyId, u32),
        latency_us: Micros,
    ) {
        self.latency_sum_us += latency_us;
        self.latency.add(latency_us);
        // A record from a retry topic does not count for the partitions of the group's own topic.
        if self.topic == Some(partition.topic) {
            // `grown` returns the entry at that index, and extends the list if necessary.
            grown(&mut self.partitions, partition.index.into()).processed += 1;
        }
        self.processed += 1;
        let of_subject = grown(&mut self.subjects, subject.index());
        of_subject.processed += 1;
        // A later record about the same subject was processed first, so this one is out of order.
        if sequence < of_subject.highest {
            self.add_late(at, partition, (subject, sequence));
        } else {
            of_subject.highest = sequence;
        }
    }

    /// Counts a record that was processed after a later one about the same subject.
    #[inline(never)]
    fn add_late(&mut self, at: Micros, partition: PartitionId, id: RecordId) {
        self.subjects[id.0.index()].out_of_order += 1;
        self.out_of_order += 1;
        self.last_late_us = at;
        *self.late_count(partition, id) += 1;
    }

    /// The part of `out_of_order` for a late record that was read from this partition.
    fn late_count(&mut self, partition: PartitionId, (subject, sequence): RecordId) -> &mut u64 {
        if self.redriven.contains(subject, sequence) {
            &mut self.late_after_redrive
        } else if self.topic != Some(partition.topic) {
            &mut self.late_after_retry
        } else {
            &mut self.subjects[subject.index()].late_in_topic
        }
    }
}
