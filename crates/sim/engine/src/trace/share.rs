//! Events of share groups, and their counters.

use super::ShareStep;
use crate::base::{Chunked, GroupId, KeyId, Micros, NodeId, Offset, PartitionId, RecordId, RecordSet, ShortMap, grown};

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
    /// The records that each group has given up on.
    pub(crate) given_up: ShortMap<GroupId, GivenUpRecords>,
    /// By partition: the records that retention or DeleteRecords has removed from a replica, except aborted ones.
    pub(crate) deleted: Vec<RecordSet>,
}

/// The records that a share group has rejected, delivered too often, or accepted implicitly after a failure.
#[derive(Debug, Clone, Default)]
pub(crate) struct GivenUpRecords {
    /// The records that were meant to get a dead letter. Only the dead-letter topic knows whether they have one.
    pub(crate) for_dlq: RecordSet,
    /// All other records.
    pub(crate) skipped: RecordSet,
    /// The records of `for_dlq`, listed when they are given up, and again if a slow member still processes them.
    pub(crate) changes: Chunked<RecordId>,
}

/// The counters of one share group.
#[derive(Debug, Clone, Default)]
pub struct ShareGroupCounters {
    /// The records that the group has processed.
    pub(crate) processed: RecordSet,
    /// Times that the group processed a record again.
    pub processed_again: u64,
    /// Records that the group processed after a later record with the same subject.
    pub out_of_order: u64,
    /// The longest time from `send()` to the end of processing.
    pub(crate) longest_wait_us: Micros,
    /// By subject: the highest processed sequence number.
    highest: Vec<u32>,
}

impl ShareCounters {
    /// Counts the records of one step of their delivery to a share group. Dead letters have no counter here.
    pub(super) fn add(&mut self, fact: &ShareFact) {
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
            ShareStep::DeadLettered | ShareStep::DeadLetterLost => {}
        }
    }

    pub(crate) fn add_given_up(&mut self, group: &GroupId, (subject, sequence): RecordId, is_for_dlq: bool) {
        let given_up = self.given_up.or_default(group.clone());
        if is_for_dlq {
            given_up.for_dlq.insert(subject, sequence);
            given_up.changes.push((subject, sequence));
        } else {
            given_up.skipped.insert(subject, sequence);
        }
    }

    /// Notes how long a record has waited for an attempt that has just ended, with success or not.
    pub(crate) fn add_wait(&mut self, group: u8, sent_us: Micros, now: Micros) {
        let group = grown(&mut self.groups, group.into());
        group.longest_wait_us = group.longest_wait_us.max(now.saturating_sub(sent_us));
    }

    /// Returns the counters of the share group at index `group`, or `None` if there are none yet.
    #[must_use]
    pub fn group(&self, group: usize) -> Option<&ShareGroupCounters> {
        self.groups.get(group)
    }

    /// Counts a record that a member of a share group has processed, and whether it is a repeat or out of order.
    pub(super) fn add_processed(&mut self, group: u8, subject: KeyId, sequence: u32) {
        let group = grown(&mut self.groups, group.into());
        self.processed += 1;
        if !group.processed.insert(subject, sequence) {
            self.processed_again += 1;
            group.processed_again += 1;
        }

        let highest = grown(&mut group.highest, subject.index());
        if sequence < *highest {
            self.out_of_order += 1;
            group.out_of_order += 1;
        }
        *highest = (*highest).max(sequence);

        // A slow member can still process a record that was given up for the dead-letter topic. List it again, so that
        // the index of the dead letters looks at it once more.
        for given_up in self.given_up.values_mut() {
            if given_up.for_dlq.contains(subject, sequence) {
                given_up.changes.push((subject, sequence));
            }
        }
    }
}
