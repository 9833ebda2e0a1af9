//! Events of share groups, and their counters.

use super::ShareStep;
use crate::base::{Intervals, KeyId, NodeId, Offset, PartitionId, ShortMap};

/// An event of a range of consecutive records in a share group, such as their acquisition or release.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[allow(missing_docs)] // Plain data.
pub struct ShareFact {
    /// The kind of event.
    pub step: ShareStep,
    /// The member that holds or held the acquisition lock of the records.
    pub member: NodeId,
    pub partition: PartitionId,
    /// Offset of the first record.
    pub first: Offset,
    /// Number of records.
    pub records: u32,
    /// The highest delivery count among the records.
    pub delivery_count: u16,
}

/// Totals over all share groups.
#[derive(Debug, Clone, Default)]
pub struct ShareCounters {
    /// Deliveries of records, including repeated ones.
    pub acquired: u64,
    /// Repeated deliveries.
    pub acquired_again: u64,
    /// Records that were accepted.
    pub accepted: u64,
    /// Records that were released.
    pub released: u64,
    /// Records that were rejected.
    pub rejected: u64,
    /// Renewals of acquisition locks.
    pub renewed: u64,
    /// Acquisition locks that expired.
    pub lock_expired: u64,
    /// Records that became available again because the session of their member ended.
    pub session_ended: u64,
    /// Records that were archived because they reached the delivery limit.
    pub archived: u64,
    /// Records whose acknowledgement was refused.
    pub refused: u64,
    /// Records that were written to a dead-letter topic.
    pub dead_lettered: u64,
    /// Records that should have been written to a dead-letter topic, and were lost.
    pub dead_letters_lost: u64,
    /// Records that applications processed, including repeated ones.
    pub processed: u64,
    /// Processing attempts that failed.
    pub failed: u64,
    /// Records that applications processed, although their group had processed them before.
    pub processed_again: u64,
    /// Records that were processed after a later record with the same subject.
    pub out_of_order: u64,
    /// The counters of each share group, by group index.
    groups: Vec<ShareGroupCounters>,
    /// By member and partition: the offsets that the member failed on, rejected, or held until they were archived.
    given_up: ShortMap<(NodeId, u16), Intervals>,
}

/// The counters of one share group.
#[derive(Debug, Clone, Default)]
pub struct ShareGroupCounters {
    /// Records that the group has processed, each counted once.
    pub processed: u64,
    /// Times that the group processed a record again.
    pub processed_again: u64,
    /// By subject: the processed sequence numbers, and the highest of them.
    subjects: Vec<(Intervals, u32)>,
}

impl ShareGroupCounters {
    /// Whether the group has processed this record.
    pub(crate) fn has_processed(&self, subject: KeyId, sequence: u32) -> bool {
        let processed = self.subjects.get(subject.index());
        processed.is_some_and(|(sequences, _)| sequences.contains(sequence))
    }
}

impl ShareCounters {
    pub(super) fn add(&mut self, fact: &ShareFact) {
        if matches!(fact.step, ShareStep::Rejected | ShareStep::Archived) {
            self.add_given_up(fact.member, fact.partition, fact.first, fact.records);
        }
        let records = u64::from(fact.records);
        match fact.step {
            ShareStep::Acquired => {
                self.acquired += records;
                if fact.delivery_count > 1 {
                    self.acquired_again += records;
                }
            }
            ShareStep::Accepted => self.accepted += records,
            ShareStep::Released => self.released += records,
            ShareStep::Rejected => self.rejected += records,
            ShareStep::Renewed => self.renewed += records,
            ShareStep::LockExpired => self.lock_expired += records,
            ShareStep::SessionEnded => self.session_ended += records,
            ShareStep::Archived => self.archived += records,
            ShareStep::AcknowledgeRefused => self.refused += records,
            ShareStep::DeadLettered => self.dead_lettered += records,
            ShareStep::DeadLetterLost => self.dead_letters_lost += records,
        }
    }

    /// Counts a failed attempt. In implicit mode the next `poll()` accepts the record, so no broker sees the failure.
    pub(super) fn add_failed(&mut self, member: NodeId, partition: PartitionId, offset: Offset) {
        self.failed += 1;
        self.add_given_up(member, partition, offset, 1);
    }

    fn add_given_up(&mut self, member: NodeId, partition: PartitionId, first: Offset, records: u32) {
        let first = u32::try_from(first).unwrap_or(u32::MAX);
        let offsets = self.given_up.or_default((member, partition.index));
        offsets.add(first..first.saturating_add(records));
    }

    /// Whether the member failed on the record at this offset, rejected it, or held it until it was archived.
    pub(crate) fn has_given_up(&self, member: NodeId, partition: PartitionId, offset: Offset) -> bool {
        let offsets = self.given_up.get(&(member, partition.index));
        offsets.is_some_and(|offsets| u32::try_from(offset).is_ok_and(|offset| offsets.contains(offset)))
    }

    /// Returns the counters of the share group at index `group`, or `None` if there are none yet.
    #[must_use]
    pub fn group(&self, group: usize) -> Option<&ShareGroupCounters> {
        self.groups.get(group)
    }

    pub(super) fn add_processed(&mut self, group: u8, subject: KeyId, sequence: u32) {
        let group = usize::from(group);
        if group >= self.groups.len() {
            self.groups.resize_with(group + 1, ShareGroupCounters::default);
        }
        let group = &mut self.groups[group];
        let subjects = &mut group.subjects;
        let index = subject.index();
        if index >= subjects.len() {
            subjects.resize_with(index + 1, Default::default);
        }
        let (done, highest) = &mut subjects[index];
        self.processed += 1;
        if done.add(sequence..sequence + 1) == 0 {
            self.processed_again += 1;
            group.processed_again += 1;
        } else {
            group.processed += 1;
        }
        self.out_of_order += u64::from(sequence < *highest);
        *highest = (*highest).max(sequence);
    }
}
