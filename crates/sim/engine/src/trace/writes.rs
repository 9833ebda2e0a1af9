//! Counters of the records that were written to one topic.

use super::ledger::Identities;
use super::recent::Recent;
use super::{Event, Fact, Ledger, ShareCounters};
use crate::base::{
    Chunked, ErrorCode, KeyId, LeaderEpoch, Limits, Micros, Offset, PartitionId, ProducerEpoch, ProducerId, grown,
};
use std::collections::BTreeMap;
use std::ops::Range;

/// The write counters of a topic and its producers.
#[derive(Debug, Clone, Default)]
pub struct TopicWrites {
    /// Records that `send()` has accepted into an accumulator.
    pub sent: u64,
    /// Records that were acknowledged to their producers, at the configured `acks` level.
    pub acknowledged: u64,
    /// Records for which the application got an error.
    pub failed: u64,
    /// Records that had no result when their producer was killed.
    pub abandoned: u64,
    /// Records dropped because the queue at the source was full.
    pub dropped: u64,
    /// Records that consumers' applications have produced: results, and redriven dead letters.
    pub relayed: u64,
    /// Batches that were drained from the producers' accumulators.
    pub batches: u64,
    /// Batches that were sent again.
    pub retried: u64,
    /// The counters of each partition, by partition index.
    pub partitions: Vec<PartitionWrites>,
    /// The counters of each subject, by the index of its `KeyId`.
    pub subjects: Vec<SubjectWrites>,
    /// The highest producer epoch so far.
    pub producer_epoch: ProducerEpoch,
    /// Failed records by error, without those that `send()` refused.
    pub failed_by_error: BTreeMap<ErrorCode, u64>,
    /// Records for which `send()` timed out after blocking for `max.block.ms`.
    pub send_timed_out: u64,
    /// Records for which `send()` has failed, because a broker has refused the credentials.
    pub unauthenticated: u64,
    /// Records that were too large to be sent.
    pub too_large: u64,
    /// Records without a key that the partitioner refused.
    pub key_required: u64,
    /// Records that replicas have truncated, because their leader did not have them.
    pub truncated: u64,
    /// The counters of the topic's share groups.
    pub share: ShareCounters,
    /// The records that applications sent, and their acknowledgements.
    pub ledger: Ledger,
    /// The node numbers of the real clients that have written to the topic.
    pub real_producers: Vec<u8>,
    /// The records that are tracked by subject and sequence number, because the ledger cannot track them by ordinal.
    pub(crate) identities: Identities,
    /// How each transaction has ended in each partition.
    pub(crate) decisions: Chunked<Decision>,
}

/// The end of a transaction in a partition, as its leader has written it.
#[derive(Debug, Clone)]
pub(crate) struct Decision {
    pub(crate) partition: PartitionId,
    pub(crate) producer_id: ProducerId,
    /// From the transaction's first record to its marker, which is not included.
    pub(crate) offsets: Range<Offset>,
    /// The leader epoch of the marker.
    pub(crate) leader_epoch: LeaderEpoch,
    pub(crate) is_commit: bool,
}

/// The write counters of one partition.
#[derive(Debug, Clone, Default)]
pub struct PartitionWrites {
    /// Records sent to the partition.
    pub sent: u64,
    /// Records of the partition that were acknowledged.
    pub acknowledged: u64,
    /// Records that consumers' applications have written to the partition.
    pub relayed: u64,
    /// Number of records by subject, for the first [`TopicWrites::COUNTED_SUBJECTS`] subjects.
    by_subject: Vec<u32>,
    recent: Recent,
    /// The number of records drained from the accumulator, and the bytes of their batches. Gives the average record
    /// size.
    drained: (u64, u64),
}

/// The write counters of one subject, the entity that a record is about.
#[derive(Debug, Clone, Copy, Default)]
pub struct SubjectWrites {
    /// Records sent with this subject.
    pub sent: u64,
    /// Bit set of the partitions that the subject's records were sent to.
    partitions: [u64; Limits::MAX_PARTITIONS as usize / 64],
}

impl SubjectWrites {
    /// Number of partitions that the subject's records were sent to.
    #[must_use]
    pub fn partitions(&self) -> u32 {
        self.partitions.iter().map(|bits| bits.count_ones()).sum()
    }
}

impl PartitionWrites {
    /// Records sent to the partition in the five seconds before `now`.
    #[must_use]
    pub fn recent(&self, now: Micros) -> u64 {
        self.recent.sum(now)
    }

    /// Records per second sent to the partition, averaged over the seconds before `now`.
    #[must_use]
    pub fn in_per_s(&self, now: Micros) -> u32 {
        self.recent.per_s(now)
    }

    /// Estimates the total bytes of `records` records from the partition's average record size, including batch
    /// headers.
    #[must_use]
    pub fn bytes_of(&self, records: u64) -> u64 {
        let (drained, bytes) = self.drained;
        let all = u128::from(records) * u128::from(bytes) / u128::from(drained.max(1));
        u64::try_from(all).unwrap_or(u64::MAX)
    }

    /// Returns how many records of `subject` were sent to the partition.
    #[must_use]
    pub fn about(&self, subject: KeyId) -> u64 {
        self.by_subject.get(subject.index()).copied().map_or(0, u64::from)
    }

    /// Returns the index and record count of up to `limit` subjects with the most records, in descending order of
    /// count. Makes a single pass, because it runs on each screen refresh.
    #[must_use]
    pub fn top(&self, limit: usize) -> Vec<(usize, u64)> {
        let mut top: Vec<(usize, u64)> = Vec::with_capacity(limit + 1);
        for (index, count) in self.by_subject.iter().enumerate().filter(|(_, count)| **count > 0) {
            let count = u64::from(*count);
            if top.len() == limit && top.last().is_some_and(|(_, min)| *min >= count) {
                continue;
            }
            let rank = top.partition_point(|(_, above)| *above >= count);
            top.insert(rank, (index, count));
            top.truncate(limit);
        }
        top
    }
}

impl TopicWrites {
    /// Number of subjects that are counted per partition. Records of later subjects count only in the totals.
    pub(crate) const COUNTED_SUBJECTS: usize = 4096;

    /// Counts appended records of a consumer's application.
    pub(super) fn add_relayed(&mut self, partition: u16, records: u32) {
        self.relayed += u64::from(records);
        grown(&mut self.partitions, partition.into()).relayed += u64::from(records);
    }

    /// Counts an event of a real client.
    pub(super) fn add_real(&mut self, client: u8, event: &Event) {
        if !self.real_producers.contains(&client) {
            self.real_producers.push(client);
        }
        self.add(event);
    }

    /// Returns the write counters of `subject`.
    #[must_use]
    pub fn about(&self, subject: KeyId) -> SubjectWrites {
        self.subjects.get(subject.index()).copied().unwrap_or_default()
    }

    /// Counts an event of the topic or of one of its producers.
    #[inline(always)]
    pub(super) fn add(&mut self, event: &Event) {
        if let Fact::RecordSent { partition, subject, .. } = event.fact {
            self.ledger.add(event);
            self.add_sent(event.at, partition.index, subject);
        } else {
            self.add_result(event);
        }
    }

    /// Counts an event about records that were sent before.
    #[inline(never)]
    fn add_result(&mut self, event: &Event) {
        self.ledger.add(event);
        match event.fact {
            Fact::BatchAcknowledged { partition, records, .. } => {
                self.acknowledged += u64::from(records);
                grown(&mut self.partitions, partition.index.into()).acknowledged += u64::from(records);
            }
            Fact::BatchDrained {
                partition,
                records,
                bytes,
                ..
            } => {
                self.batches += 1;
                let (all_records, all_bytes) = &mut grown(&mut self.partitions, partition.index.into()).drained;
                *all_records += u64::from(records);
                *all_bytes += u64::from(bytes);
            }
            Fact::RecordsAbandoned { records, .. } => self.abandoned += u64::from(records),
            Fact::RecordsFailed { records, error, .. } => {
                self.failed += u64::from(records);
                *self.failed_by_error.entry(error).or_default() += u64::from(records);
            }
            Fact::NotAuthorized {
                error,
                fails_send: true,
                ..
            } => {
                self.failed += 1;
                *self.failed_by_error.entry(error).or_default() += 1;
            }
            Fact::SendTimedOut => {
                self.failed += 1;
                self.send_timed_out += 1;
            }
            Fact::AuthenticationFailed { .. } => {
                self.failed += 1;
                self.unauthenticated += 1;
            }
            Fact::RecordTooLarge { .. } => {
                self.failed += 1;
                self.too_large += 1;
            }
            Fact::KeyRequired { .. } => {
                self.failed += 1;
                self.key_required += 1;
            }
            Fact::SourceDropped { .. } => self.dropped += 1,
            Fact::BatchRetried { .. } => self.retried += 1,
            Fact::ProducerEpochBumped { epoch } => self.producer_epoch = self.producer_epoch.max(epoch),
            Fact::Truncated { records, .. } => self.truncated += u64::from(records),
            Fact::Share(share) => self.share.add(&share),
            Fact::ShareFailed { .. } => self.share.failed += 1,
            Fact::ShareProcessed {
                group,
                subject,
                sequence,
                ..
            } => self.share.add_processed(group, subject, sequence),
            _ => {}
        }
    }

    /// Counts a record that `send()` accepted.
    #[inline(always)]
    fn add_sent(&mut self, at: Micros, index: u16, subject: KeyId) {
        self.sent += 1;
        let about = grown(&mut self.subjects, subject.index());
        about.partitions[usize::from(index % Limits::MAX_PARTITIONS / 64)] |= 1 << (index % 64);
        about.sent += 1;
        let partition = grown(&mut self.partitions, index.into());
        partition.sent += 1;
        partition.recent.add(at);
        if subject.index() < Self::COUNTED_SUBJECTS {
            *grown(&mut partition.by_subject, subject.index()) += 1;
        }
    }
}
