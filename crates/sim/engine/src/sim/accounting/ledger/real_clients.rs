//! The outcomes of the records of real clients: their acknowledgements, compared with the log of each partition.
//!
//! The ledger is updated by events, and not when it is queried. So it is the same however a run is played.

use super::real_repeats::RecentRecords;
use crate::base::{EventId, Intervals, LeaderEpoch, NodeId, Offset, PartitionId};
use crate::log::{Batch, Log};
use crate::sim::ExternalMetrics;
use crate::trace::{DuplicateKind, OutcomeCounts};
use smart_default::SmartDefault;
use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

/// The ledger of one partition: which records of real clients are acknowledged, stored, lost, duplicated and fetched.
#[derive(Debug, Clone, SmartDefault)]
pub(in crate::sim) struct PartitionLedger {
    /// The acknowledged batches, keyed by base offset and digest, because two leaders can acknowledge the same offset.
    /// A batch is dropped when retention or compaction has removed it.
    acknowledged: BTreeMap<(Offset, u64), Acknowledged>,
    /// The metrics that are plain counters. The others are computed from the sets of offsets.
    metrics: ExternalMetrics,
    /// The offsets of the committed records, without those of aborted transactions.
    stored: Intervals,
    /// The offsets of the committed records that came with `acks=0`.
    stored_unacknowledged: Intervals,
    /// The offsets that were sent to a real consumer.
    fetched: Intervals,
    /// The offsets of the duplicates that retries have caused, each with its client.
    again: BTreeMap<Offset, NodeId>,
    /// The offsets of the records that equal an earlier one but are not known retries. This set has those with the same
    /// timestamp, and `new_timestamp` the others.
    same_timestamp: Intervals,
    new_timestamp: Intervals,
    /// The offset up to which the log has been read, and the leader epoch of the last batch read.
    #[default((Offset::ZERO, None))]
    read_to: (Offset, Option<LeaderEpoch>),
}

/// A batch whose acknowledgement has reached its client.
#[derive(Debug, Clone)]
pub(in crate::sim) struct Acknowledged {
    pub(in crate::sim) batch: Rc<Batch>,
    /// The event since which the batch is missing from the authoritative log; `None` while it is there.
    pub(in crate::sim) lost_by: Option<EventId>,
}

/// Whether a log has a batch.
enum Presence<'a> {
    There(&'a Rc<Batch>),
    /// Retention or compaction has removed what was at that offset.
    Removed,
    Missing,
}

fn presence(log: &Log, (base_offset, digest): (Offset, u64)) -> Presence<'_> {
    let entry = log.entries_from(base_offset).next();
    match entry.filter(|entry| entry.base_offset <= base_offset) {
        Some(entry) if entry.base_offset == base_offset && digest_of(&entry.batch) == Some(digest) => {
            Presence::There(&entry.batch)
        }
        None if base_offset < log.end() && log.may_have_removed(base_offset) => Presence::Removed,
        _ => Presence::Missing,
    }
}

fn digest_of(batch: &Batch) -> Option<u64> {
    batch.payload().map(|payload| payload.digest)
}

/// Converts offsets to `u32`. No partition of a run gets four billion records, because the limit on payloads is reached
/// first.
fn narrow(offsets: Range<Offset>) -> Range<u32> {
    let narrow = |offset: Offset| u32::try_from(offset.0).unwrap_or(u32::MAX);
    narrow(offsets.start)..narrow(offsets.end)
}

impl PartitionLedger {
    pub(in crate::sim) fn sent_unacknowledged(&mut self, batch: &Batch) {
        self.metrics.sent_without_acks += u64::from(batch.len());
    }

    pub(in crate::sim) fn fetched(&mut self, offsets: Range<Offset>) {
        self.fetched.add(narrow(offsets));
    }

    /// Notes that `event` has acknowledged a real client's batch at `offset`, and counts the batch as lost if the
    /// authoritative `log` does not have it. Returns `false` if the batch was acknowledged before.
    pub(in crate::sim) fn acknowledge(
        &mut self,
        offset: Offset,
        batch: &Rc<Batch>,
        event: EventId,
        log: Option<&Log>,
    ) -> bool {
        // Two leaders can acknowledge the same offset, so the digest tells their batches apart.
        let key = (offset, digest_of(batch).unwrap_or(0));
        if self.acknowledged.contains_key(&key) {
            return false;
        }
        // A stale leader can still acknowledge, until it learns of the new leader.
        let is_lost = log.is_some_and(|log| matches!(presence(log, key), Presence::Missing));
        let records = u64::from(batch.len());
        self.metrics.acknowledged += records;
        if is_lost {
            self.metrics.outcomes.lost += records;
        }
        let batch = batch.clone();
        let lost_by = is_lost.then_some(event);
        self.acknowledged.insert(key, Acknowledged { batch, lost_by });
        true
    }

    pub(in crate::sim) fn is_lost(&self, base_offset: Offset, batch: &Batch) -> bool {
        let own = self.acknowledged.get(&(base_offset, digest_of(batch).unwrap_or(0)));
        own.is_some_and(|own| own.lost_by.is_some())
    }

    /// Forgets the acknowledgement of a lost batch.
    pub(in crate::sim) fn withdraw(&mut self, base_offset: Offset, batch: &Batch) {
        self.acknowledged.remove(&(base_offset, digest_of(batch).unwrap_or(0)));
        self.metrics.acknowledged -= u64::from(batch.len());
        self.metrics.outcomes.lost -= u64::from(batch.len());
    }

    /// Rechecks which acknowledged batches are missing from `log`, after an event that may have changed the
    /// authoritative log.
    pub(in crate::sim) fn compare(&mut self, log: &Log, event: EventId) {
        self.acknowledged.retain(|key, own| {
            match presence(log, *key) {
                // After compaction the log has a smaller version of the batch, so the original can be freed.
                Presence::There(batch) => {
                    own.batch = batch.clone();
                    own.lost_by = None;
                }
                // Retention or compaction has removed the offset. Forget the batch, unless it was lost before.
                Presence::Removed => return own.lost_by.is_some(),
                Presence::Missing => _ = own.lost_by.get_or_insert(event),
            }
            true
        });
        self.metrics.outcomes.lost = self.lost().map(|(_, own)| u64::from(own.batch.len())).sum();
    }

    /// Reads the leader's log up to its last stable offset, and notes which records of real clients are stored and
    /// which are duplicates. `recent` remembers the earlier records, to recognise the duplicates.
    pub(in crate::sim) fn read(
        &mut self,
        partition: PartitionId,
        (log, high_watermark): (&Log, Offset),
        recent: &mut RecentRecords,
    ) {
        // After a leader change, what was read is valid only as far as its last epoch reaches in this log.
        let (read_to, epoch) = self.read_to;
        let epoch_end = epoch.and_then(|epoch| log.end_offset_for(epoch));
        let valid_to = epoch_end.map_or(log.end(), |end| end.end_offset.max(log.start()).min(log.end()));
        if valid_to < read_to {
            let last_valid = log.entries_between(valid_to.saturating_sub(1), valid_to).last();
            self.truncate(valid_to, last_valid.map(|last| last.leader_epoch));
            recent.truncate(partition, valid_to);
        }

        let (first_unread, _) = self.read_to;
        for entry in log.entries_between(first_unread, log.last_stable(high_watermark)) {
            self.read_to = (entry.end_offset(), Some(entry.leader_epoch));
            // Only the batches of real clients have a payload.
            let Some(payload) = entry.batch.payload() else { continue };
            if log.is_aborted(entry) {
                continue;
            }

            // The sets store offsets as `u32`. A batch is unacknowledged if it was sent with `acks=0`.
            let offsets = narrow(entry.base_offset..entry.end_offset());
            if payload.is_unacknowledged {
                self.stored_unacknowledged.add(offsets.clone());
            }
            self.stored.add(offsets);
            recent.commit(partition, entry, |offset, repeat| match repeat {
                DuplicateKind::Retry => _ = self.again.insert(offset, entry.batch.producer),
                DuplicateKind::SameTimestamp => _ = self.same_timestamp.add(narrow(offset..offset + 1)),
                DuplicateKind::NewTimestamp => _ = self.new_timestamp.add(narrow(offset..offset + 1)),
            });
        }
    }

    /// Forgets what was read from an offset on, because the new leader has other records there.
    fn truncate(&mut self, to: Offset, epoch: Option<LeaderEpoch>) {
        for set in [
            &mut self.stored,
            &mut self.stored_unacknowledged,
            &mut self.fetched,
            &mut self.same_timestamp,
            &mut self.new_timestamp,
        ] {
            set.truncate(narrow(Offset::ZERO..to).end);
        }
        self.again.split_off(&to);
        self.read_to = (to, epoch);
    }

    /// Returns the partition's counters, completed with the counts that follow from its sets of offsets. Only a known
    /// retry (`again`) counts as stored twice. Other records that equal an earlier one are counted separately.
    pub(in crate::sim) fn metrics(&self) -> ExternalMetrics {
        let never_fetched = self.stored.without(&self.fetched);
        ExternalMetrics {
            outcomes: OutcomeCounts {
                stored_twice: self.again.len() as u64,
                ..self.metrics.outcomes
            },
            equal_same_timestamp: self.same_timestamp.count(),
            equal_new_timestamp: self.new_timestamp.count(),
            never_fetched: never_fetched
                .map(|offsets| u64::from(offsets.end - offsets.start))
                .sum(),
            missing_without_acks: (self.metrics.sent_without_acks).saturating_sub(self.stored_unacknowledged.count()),
            ..self.metrics
        }
    }

    /// Frees all acknowledged batches but the lost ones, because their topic is deleted.
    pub(in crate::sim) fn keep_only_lost(&mut self) {
        self.acknowledged.retain(|_, own| own.lost_by.is_some());
    }

    /// The lost batches, each with its base offset.
    pub(in crate::sim) fn lost(&self) -> impl Iterator<Item = (Offset, &Acknowledged)> {
        let all = self.acknowledged.iter().map(|((offset, _), own)| (*offset, own));
        all.filter(|(_, own)| own.lost_by.is_some())
    }

    pub(in crate::sim) fn again(&self) -> impl Iterator<Item = (Offset, NodeId)> {
        self.again.iter().map(|(offset, client)| (*offset, *client))
    }

    pub(in crate::sim) fn is_acknowledged(&self, base_offset: Offset, batch: &Batch) -> bool {
        digest_of(batch).is_some_and(|digest| self.acknowledged.contains_key(&(base_offset, digest)))
    }
}
