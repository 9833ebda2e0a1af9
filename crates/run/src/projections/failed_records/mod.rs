//! Counts the records whose processing failed during a run.
//!
//! The counts are taken from the trace as it grows, and their memory is bounded.

use partitura_engine::apps::application::{ConsumerRole, Destination, WorkerOrder};
use partitura_engine::base::{KeyId, Micros, NodeId, Offset, PartitionId, ShortMap};
use partitura_engine::log::FailureWhy;
use partitura_engine::trace::{Event, Fact, PauseWhy, PositionWhy};
use std::collections::VecDeque;

/// The counts of processing outcomes for the records of one topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct FailureCounts {
    /// Failed attempts. A record counts once for each attempt.
    pub failed: u64,
    /// Processed without an error, at any attempt.
    pub processed: u64,
    /// Written to this topic after a failure, and acknowledged.
    pub failed_in: u64,
    /// Written to this retry topic without a failure, to keep the order of their key, and acknowledged.
    pub followed_in: u64,
    /// Given up after a failure, and never processed.
    pub skipped: u64,
}

/// A failed record that blocks the records behind it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BlockingRecord {
    /// The partition that it blocks, of the main topic or of a retry topic.
    pub partition: PartitionId,
    /// The record's offset in that partition.
    pub offset: Offset,
    /// The subject of the record: its key, unless keys are salted or left out.
    pub subject: KeyId,
    /// The record's sequence number within its subject, from 1.
    pub sequence: u32,
    /// The time of the first failure.
    pub since_us: Micros,
    /// The time of the last failure.
    pub tried_us: Micros,
    /// Failed attempts so far, from 1.
    pub attempts: u32,
    /// The cause of the last failure.
    pub why: FailureWhy,
    /// The consumer that is blocked.
    pub node: NodeId,
    /// The time until which the partition is paused; `None` if the application waits without polling.
    pub paused_until_us: Option<Micros>,
}

impl BlockingRecord {
    fn is_in(&self, partition: PartitionId, node: NodeId) -> bool {
        self.partition == partition && self.node == node
    }
}

/// The last period during which a consumer or partition was blocked. Records sent before its end and processed after it
/// were delayed.
#[derive(Debug, Clone, Copy)]
struct BlockedPeriod {
    from_us: Micros,
    to_us: Micros,
}

/// A failed record that the application has skipped.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SkippedRecord {
    /// The partition that still holds the record.
    pub partition: PartitionId,
    /// The record's offset in that partition.
    pub offset: Offset,
    /// The subject of the record: its key, unless keys are salted or left out.
    pub subject: KeyId,
    /// The record's sequence number within its subject, from 1.
    pub sequence: u32,
    /// The virtual time at which the record was skipped.
    pub at_us: Micros,
}

/// What the projection must know about the consumer of an event.
#[derive(Debug, Clone, Copy, Default)]
pub struct Reader {
    /// Whether the consumer reads the main topic, a retry topic or the DLQ.
    pub role: ConsumerRole,
    /// The order that the consumer's workers keep; `None` without workers.
    pub worker_order: Option<WorkerOrder>,
}

impl Reader {
    fn has_workers(self) -> bool {
        self.worker_order.is_some()
    }
}

/// The records that wait for a failing one.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum BlockedScope {
    /// All records of the consumer's partitions.
    Consumer,
    /// The later records of one partition.
    Partition(PartitionId),
    /// The later records of one subject in a partition. Workers process the others.
    Key(PartitionId, KeyId),
    /// No record waits, but the committed offset cannot advance.
    Commit,
}

impl BlockedScope {
    /// Returns what waits for a record that fails in a worker, while other workers are free.
    pub(crate) fn behind_worker(record: &BlockingRecord, order: WorkerOrder) -> Self {
        match order {
            WorkerOrder::Key => Self::Key(record.partition, record.subject),
            WorkerOrder::Partition => Self::Partition(record.partition),
            WorkerOrder::None => Self::Commit,
        }
    }
}

/// The failures of one group: counts for each topic, the records that block, and the last skipped ones.
#[derive(Debug, Clone, Default)]
pub struct FailedRecords {
    /// The counts of each topic, by the role of its consumers.
    counts: ShortMap<ConsumerRole, FailureCounts>,
    /// The number of retries that have succeeded, for each partition of a retry topic.
    succeeded: ShortMap<PartitionId, u64>,
    /// For each paused partition, the time at which its next record is due.
    pauses: ShortMap<PartitionId, Micros>,
    blocking: Vec<BlockingRecord>,
    /// The last record of each partition that was forwarded after a failure. It blocks again if its retry record or
    /// dead letter cannot be written.
    leaving: ShortMap<PartitionId, BlockingRecord>,
    /// The last blocked period of each consumer, by what was blocked.
    ended: ShortMap<(NodeId, BlockedScope), BlockedPeriod>,
    skipped: VecDeque<SkippedRecord>,
    waited: u64,
    longest_wait_us: Micros,
}

impl FailedRecords {
    /// The maximum number of skipped records that are kept.
    pub const SKIPPED: usize = 20;
    /// The maximum number of blocked periods that are kept. Each key can have one.
    const PERIODS: usize = 256;

    /// The counts of the topic that the consumers with this role read.
    pub fn counts(&self, role: ConsumerRole) -> FailureCounts {
        self.counts.get(&role).copied().unwrap_or_default()
    }

    /// The number of records that were processed from that partition of a retry topic.
    pub fn succeeded_in(&self, partition: PartitionId) -> u64 {
        self.succeeded.get(&partition).copied().unwrap_or(0)
    }

    /// The end of the pause, if that partition is paused at that moment.
    pub fn paused_until(&self, partition: PartitionId, now: Micros) -> Option<Micros> {
        self.pauses.get(&partition).copied().filter(|until| *until > now)
    }

    /// The records whose last attempt has failed. [`Run::blockages`](crate::Run::blockages) has those that still block.
    pub fn blocking(&self) -> &[BlockingRecord] {
        &self.blocking
    }

    /// The most recently skipped records, the oldest first.
    pub fn skipped(&self) -> impl DoubleEndedIterator<Item = &SkippedRecord> {
        self.skipped.iter()
    }

    /// The number of records of the main topic that were delayed by a failed record before them.
    pub fn waited(&self) -> u64 {
        self.waited
    }

    /// The longest delay of a record behind a failed one.
    pub fn longest_wait_us(&self) -> Micros {
        self.longest_wait_us
    }

    /// Updates the counts with an event. `reader` describes the consumer of that event.
    #[inline(never)]
    pub fn absorb(&mut self, event: &Event, reader: Reader) {
        match event.fact {
            Fact::RecordProcessed {
                partition,
                offset,
                subject,
                latency_us,
                ..
            } => {
                self.counts.or_default(reader.role).processed += 1;
                if matches!(reader.role, ConsumerRole::Retry(_)) {
                    *self.succeeded.or_default(partition) += 1;
                }
                self.moves_past(partition, offset, event, reader);
                if reader.role == ConsumerRole::Main && !self.ended.is_empty() {
                    self.count_wait(partition, subject, event, latency_us);
                }
            }
            Fact::AttemptFailed { .. } => {
                self.counts.or_default(reader.role).failed += 1;
                self.note_failure(event, reader);
            }
            Fact::RecordStoredOn { to, why, .. } => self.count_write(to, why),
            Fact::RecordSentOn { partition, offset, .. } => {
                let stood = self.moves_past(partition, offset, event, reader);
                self.leaving.extend(stood.map(|stood| (partition, stood)));
            }
            Fact::ForwardFailed {
                partition,
                offset,
                is_resent: false,
                ..
            } => self.comes_back(partition, offset, reader),
            // A seek or a reset leaves the failing record behind.
            Fact::PositionSet {
                partition,
                offset,
                why: PositionWhy::Reset | PositionWhy::Seek,
            } if !reader.has_workers() => {
                self.blocking
                    .retain(|record| record.partition != partition || record.offset == offset);
            }
            Fact::ConsumerStarted if reader.has_workers() => self.blocking.retain(|record| record.node != event.node),
            Fact::RecordSkipped {
                partition,
                offset,
                subject,
                sequence,
            } => {
                self.counts.or_default(reader.role).skipped += 1;
                self.moves_past(partition, offset, event, reader);
                if self.skipped.len() == Self::SKIPPED {
                    self.skipped.pop_front();
                }
                self.skipped.push_back(SkippedRecord {
                    partition,
                    offset,
                    subject,
                    sequence,
                    at_us: event.at,
                });
            }
            Fact::PartitionPaused {
                partition,
                until_us,
                why,
            } => {
                self.pauses.insert(partition, until_us);
                let record = self
                    .blocking
                    .iter_mut()
                    .find(|record| record.is_in(partition, event.node));
                if why != PauseWhy::NotDue
                    && let Some(record) = record
                {
                    record.paused_until_us = Some(until_us);
                }
            }
            _ => {}
        }
    }

    fn count_write(&mut self, to: Destination, why: FailureWhy) {
        let counts = self.counts.or_default(match to {
            Destination::Tier(tier) => ConsumerRole::Retry(tier),
            Destination::DeadLetters => ConsumerRole::DeadLetter,
            Destination::Main | Destination::Output(_) => return,
        });
        if why == FailureWhy::Follows {
            counts.followed_in += 1;
        } else {
            counts.failed_in += 1;
        }
    }

    /// Records a failed attempt. Until the record is processed, forwarded or skipped, it blocks the records behind it.
    fn note_failure(&mut self, event: &Event, reader: Reader) {
        let Fact::AttemptFailed {
            partition,
            offset,
            subject,
            sequence,
            attempt,
            why,
        } = event.fact
        else {
            return;
        };
        let same = self
            .blocking
            .iter()
            .filter(|s| (s.partition, s.offset) == (partition, offset));
        let since_us = same.map(|stands| stands.since_us).min().unwrap_or(event.at);
        // A single thread has one failing record in a partition. Each worker can have its own.
        let is_replaced = |other: &BlockingRecord| {
            other.is_in(partition, event.node) && (!reader.has_workers() || other.offset == offset)
        };
        self.blocking.retain(|other| !is_replaced(other));
        self.blocking.push(BlockingRecord {
            partition,
            offset,
            subject,
            sequence,
            since_us,
            tried_us: event.at,
            attempts: attempt,
            why,
            node: event.node,
            paused_until_us: None,
        });
    }

    /// Handles a retry record or dead letter that could not be written: the original record blocks its partition again.
    fn comes_back(&mut self, partition: PartitionId, offset: Offset, reader: Reader) {
        if let Some(record) = self.leaving.remove(&partition).filter(|record| record.offset == offset) {
            self.blocking
                .retain(|other| reader.has_workers() || !other.is_in(partition, record.node));
            self.blocking.push(record);
        }
    }

    /// Notes that the application is done with the record at `offset`. Returns the record whose block has ended, if any.
    fn moves_past(
        &mut self,
        partition: PartitionId,
        offset: Offset,
        event: &Event,
        reader: Reader,
    ) -> Option<BlockingRecord> {
        // Workers finish later records while an earlier one still fails.
        let is_passed =
            |record: &BlockingRecord| record.offset == offset || record.offset < offset && !reader.has_workers();
        let index = self
            .blocking
            .iter()
            .position(|record| record.is_in(partition, event.node) && is_passed(record))?;
        let record = self.blocking.remove(index);

        // A record that is sent on or skipped at once has blocked nothing.
        if record.since_us < event.at {
            let scope = match reader.worker_order {
                Some(order) => BlockedScope::behind_worker(&record, order),
                None if record.paused_until_us.is_some() => BlockedScope::Partition(partition),
                None => BlockedScope::Consumer,
            };
            if self.ended.len() >= Self::PERIODS {
                let oldest_us = self.ended.values().map(|period| period.to_us).min();
                self.ended.retain(|_, period| Some(period.to_us) != oldest_us);
            }
            self.ended.insert(
                (event.node, scope),
                BlockedPeriod {
                    from_us: record.since_us,
                    to_us: event.at,
                },
            );
        }
        Some(record)
    }

    fn count_wait(&mut self, partition: PartitionId, subject: KeyId, event: &Event, latency_us: Micros) {
        let sent_us = event.at.saturating_sub(latency_us);
        let scopes = [
            BlockedScope::Key(partition, subject),
            BlockedScope::Partition(partition),
            BlockedScope::Consumer,
        ];
        let ended = scopes
            .into_iter()
            .find_map(|scope| self.ended.get(&(event.node, scope)));
        // The failed record itself has not waited for others.
        if let Some(ended) = ended.filter(|ended| sent_us < ended.to_us && ended.to_us < event.at) {
            self.waited += 1;
            let wait_us = ended.to_us - sent_us.max(ended.from_us);
            self.longest_wait_us = self.longest_wait_us.max(wait_us);
        }
    }
}

#[cfg(test)]
mod tests;
