//! Counts the records whose processing failed during a run.
//!
//! The counts are taken from the trace as it grows, and their memory is bounded.

use partitura_engine::apps::application::{ConsumerRole, Destination, WorkerOrder};
use partitura_engine::base::{KeyId, Micros, NodeId, Offset, PartitionId, ShortMap};
use partitura_engine::log::FailureWhy;
use partitura_engine::trace::{Event, Fact, PauseWhy, PositionWhy};

/// The counts of processing outcomes for the records of one topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct FailureCounts {
    /// Processed without an error, at any attempt.
    pub processed: u64,
    /// Written to this topic after a failure or to keep the order of their key, and acknowledged.
    pub written: u64,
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

/// The failures of one group: counts for each topic, and the records that block.
#[derive(Debug, Clone, Default)]
pub struct FailedRecords {
    /// The counts of each topic, by the role of its consumers.
    counts: ShortMap<ConsumerRole, FailureCounts>,
    /// The number of retries that have succeeded, for each partition of a retry topic.
    succeeded: ShortMap<PartitionId, u64>,
    blocking: Vec<BlockingRecord>,
    /// The last record of each partition that was forwarded after a failure. It blocks again if its retry record or
    /// dead letter cannot be written.
    leaving: ShortMap<PartitionId, BlockingRecord>,
}

impl FailedRecords {
    /// The counts of the topic that the consumers with this role read.
    pub fn counts(&self, role: ConsumerRole) -> FailureCounts {
        self.counts.get(&role).copied().unwrap_or_default()
    }

    /// The number of records that were processed from that partition of a retry topic.
    pub fn succeeded_in(&self, partition: PartitionId) -> u64 {
        self.succeeded.get(&partition).copied().unwrap_or(0)
    }

    /// The records whose last attempt has failed. [`Run::blockages`](crate::Run::blockages) has those that still block.
    pub fn blocking(&self) -> &[BlockingRecord] {
        &self.blocking
    }

    /// Updates the counts with an event. `reader` describes the consumer of that event.
    #[inline(never)]
    pub fn absorb(&mut self, event: &Event, reader: Reader) {
        match event.fact {
            Fact::RecordProcessed { partition, offset, .. } => {
                self.counts.or_default(reader.role).processed += 1;
                if matches!(reader.role, ConsumerRole::Retry(_)) {
                    *self.succeeded.or_default(partition) += 1;
                }
                self.moves_past(partition, offset, event, reader);
            }
            Fact::AttemptFailed { .. } => self.note_failure(event, reader),
            Fact::RecordStoredOn { to, .. } => self.count_write(to),
            Fact::RecordSentOn { partition, offset, .. } => {
                // Keep the forwarded record, because it blocks again if its write fails for good (the next arm).
                if let Some(record) = self.moves_past(partition, offset, event, reader) {
                    self.leaving.insert(partition, record);
                }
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
            // The workers of the consumer's previous process are gone, with their failing records.
            Fact::ConsumerStarted if reader.has_workers() => self.blocking.retain(|record| record.node != event.node),
            Fact::RecordSkipped { partition, offset, .. } => {
                self.moves_past(partition, offset, event, reader);
            }
            Fact::PartitionPaused {
                partition,
                until_us,
                why,
            } => {
                let record = self
                    .blocking
                    .iter_mut()
                    .find(|record| record.is_in(partition, event.node));
                // A retry record that is not due yet pauses its partition too, but that is no backoff after a failure.
                if why != PauseWhy::NotDue
                    && let Some(record) = record
                {
                    record.paused_until_us = Some(until_us);
                }
            }
            _ => {}
        }
    }

    fn count_write(&mut self, to: Destination) {
        let counts = self.counts.or_default(match to {
            Destination::Tier(tier) => ConsumerRole::Retry(tier),
            Destination::DeadLetters => ConsumerRole::DeadLetter,
            Destination::Main | Destination::Output(_) => return,
        });
        counts.written += 1;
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
        // The record has been blocking since its first failure, even if that was at another consumer.
        let same = self
            .blocking
            .iter()
            .filter(|record| (record.partition, record.offset) == (partition, offset));
        let since_us = same.map(|record| record.since_us).min().unwrap_or(event.at);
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

    /// Notes that the application is done with the record at `offset`. Returns the record that no longer blocks.
    fn moves_past(
        &mut self,
        partition: PartitionId,
        offset: Offset,
        event: &Event,
        reader: Reader,
    ) -> Option<BlockingRecord> {
        // Drop the entries that other consumers have for this record: a paused former owner has not noticed its loss.
        self.blocking
            .retain(|record| record.node == event.node || (record.partition, record.offset) != (partition, offset));

        // A single thread that finishes a later record has left the failing one behind. Workers have not: they finish
        // later records while an earlier one still fails.
        let is_passed =
            |record: &BlockingRecord| record.offset == offset || (record.offset < offset && !reader.has_workers());
        let index = self
            .blocking
            .iter()
            .position(|record| record.is_in(partition, event.node) && is_passed(record))?;
        Some(self.blocking.remove(index))
    }
}

#[cfg(test)]
mod tests;
