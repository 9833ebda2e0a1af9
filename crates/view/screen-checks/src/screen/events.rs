//! Counts what one group has done, from the trace alone.

use partitura_engine::apps::application::{ConsumerRole, Destination};
use partitura_engine::base::{EventId, Micros, NodeId, Offset, PartitionId, RecordId};
use partitura_engine::command::{CommandFact, ProcessFault};
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact, PositionWhy};
use std::collections::{BTreeMap, BTreeSet};

/// What has happened in the main topic, a retry topic or the DLQ.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct TopicCounts {
    pub(crate) processed: u64,
    /// Acknowledged writes to the topic.
    pub(crate) written: u64,
}

/// A write to a retry topic or the DLQ, or a redrive, without a result yet.
#[derive(Debug, Clone)]
struct Write {
    node: NodeId,
    id: RecordId,
    to: Destination,
}

/// A record whose last attempt has failed, and that its consumer has not given up.
#[derive(Debug, Clone)]
pub(crate) struct FailingRecord {
    node: NodeId,
    pub(crate) id: RecordId,
    pub(crate) partition: PartitionId,
    pub(crate) offset: Offset,
    pub(crate) since_us: Micros,
}

/// The events of the shown group, added up.
#[derive(Debug, Clone, Default)]
pub(crate) struct EventCounts {
    seen: EventId,
    topics: BTreeMap<ConsumerRole, TopicCounts>,
    writes: Vec<Write>,
    pub(crate) processed: BTreeSet<RecordId>,
    pub(crate) skipped: BTreeSet<RecordId>,
    /// The records that the group has handed to another topic, and may commit.
    pub(crate) forwarded: BTreeSet<RecordId>,
    pub(crate) redriven: u64,
    /// The time and the partition of each failed attempt of a record.
    pub(crate) failed_attempts: BTreeMap<RecordId, Vec<(Micros, PartitionId)>>,
    pub(crate) failing: Vec<FailingRecord>,
    /// The partitions that each consumer has given up or lost, and has not got back.
    revoked: BTreeSet<(NodeId, PartitionId)>,
    /// The offset of each partition's last reset. Without a commit, the group never goes back before it.
    pub(crate) resets: BTreeMap<PartitionId, Offset>,
}

impl EventCounts {
    pub(crate) fn topic(&self, role: ConsumerRole) -> TopicCounts {
        self.topics.get(&role).copied().unwrap_or_default()
    }

    pub(crate) fn has_writes_in_flight(&self) -> bool {
        !self.writes.is_empty()
    }

    /// Adds the events since the last call.
    pub(crate) fn catch_up(&mut self, focus: Focus) {
        for event in focus.trace().since(self.seen) {
            assert_eq!(event.id, self.seen + 1, "invariant trace-is-complete");
            self.seen = event.id;
            // A closing consumer gives up its records at once, although its last commit can take long.
            if let Fact::Commanded(CommandFact::Process {
                node,
                fault: ProcessFault::Stop,
            }) = event.fact
            {
                self.failing.retain(|record| record.node != node);
            }
            if let NodeId::Consumer(number) = event.node
                && focus.is_of_group(event)
                && let Some(app) = focus.consumer_app(number)
            {
                self.count(event, app.role(), focus);
                self.track_ownership(event);
                self.track_failures(event, app.has_workers());
            }
        }
    }

    /// Counts an event of a consumer with that `role`. A write to a retry topic, to the DLQ or back to the topic stays
    /// in `writes` until it is stored or has failed for good.
    fn count(&mut self, event: &Event, role: ConsumerRole, focus: Focus) {
        let node = event.node;
        match event.fact {
            Fact::RecordProcessed { subject, sequence, .. } => {
                self.processed.insert((subject, sequence));
                self.topics.entry(role).or_default().processed += 1;
            }
            Fact::AttemptFailed {
                partition,
                subject,
                sequence,
                ..
            } => {
                let attempts = self.failed_attempts.entry((subject, sequence)).or_default();
                attempts.push((event.at, partition));
            }
            Fact::RecordSkipped { subject, sequence, .. } => {
                self.skipped.insert((subject, sequence));
            }
            // The consumer forwards the record to another topic. `RecordStoredOn` is the acknowledgement of that write.
            Fact::RecordSentOn {
                subject, sequence, to, ..
            } => {
                let id = (subject, sequence);
                self.writes.push(Write { node, id, to });
                // Such an application may commit the record before the write is stored.
                if focus.group().application.commits_before_ack {
                    self.forwarded.insert(id);
                }
            }
            Fact::RecordStoredOn { subject, sequence, .. } => {
                if let Some(write) = self.take_write(node, (subject, sequence)) {
                    self.count_stored(&write);
                }
            }
            Fact::ForwardFailed {
                subject,
                sequence,
                is_resent: false,
                ..
            } => _ = self.take_write(node, (subject, sequence)),
            Fact::PositionSet {
                partition,
                offset,
                why: PositionWhy::Reset,
            } => _ = self.resets.insert(partition, offset),
            Fact::ProcessCrashed | Fact::ProcessStopped => self.writes.retain(|write| write.node != node),
            _ => {}
        }
    }

    fn take_write(&mut self, node: NodeId, id: RecordId) -> Option<Write> {
        let index = self
            .writes
            .iter()
            .position(|write| write.node == node && write.id == id)?;
        Some(self.writes.remove(index))
    }

    fn count_stored(&mut self, write: &Write) {
        self.forwarded.insert(write.id);
        let role = match write.to {
            Destination::Tier(tier) => ConsumerRole::Retry(tier),
            Destination::DeadLetters => ConsumerRole::DeadLetter,
            Destination::Main | Destination::Output(_) => {
                self.redriven += 1;
                return;
            }
        };
        self.topics.entry(role).or_default().written += 1;
    }

    fn track_ownership(&mut self, event: &Event) {
        match event.fact {
            Fact::PartitionRevoked { partition } | Fact::PartitionLost { partition } => {
                self.revoked.insert((event.node, partition));
            }
            Fact::PartitionAssigned { partition, .. } => _ = self.revoked.remove(&(event.node, partition)),
            _ => {}
        }
    }

    /// Updates the records that are failing. `has_workers` is whether the application processes records in parallel.
    fn track_failures(&mut self, event: &Event, has_workers: bool) {
        let node = event.node;
        let is_at =
            |record: &FailingRecord, partition, offset| record.partition == partition && record.offset == offset;
        match event.fact {
            // Ignore a failure in a revoked partition: the thread only finishes a poll from before the rebalance, and
            // the new owner does not wait for it.
            Fact::AttemptFailed { partition, .. } if !has_workers && self.revoked.contains(&(node, partition)) => {}
            // A record fails for the first time.
            Fact::AttemptFailed {
                partition,
                offset,
                subject,
                sequence,
                ..
            } if !self.failing.iter().any(|record| is_at(record, partition, offset)) => {
                // Without workers, a partition has only one failing record. A thread that repeats its poll can fail at
                // an earlier one this time.
                self.failing
                    .retain(|record| has_workers || record.partition != partition);
                self.failing.push(FailingRecord {
                    node,
                    id: (subject, sequence),
                    partition,
                    offset,
                    since_us: event.at,
                });
            }
            // The offset fails again. Update the id, because after a lost disk the offset can hold another record.
            Fact::AttemptFailed {
                partition,
                offset,
                subject,
                sequence,
                ..
            } => {
                let same = self
                    .failing
                    .iter_mut()
                    .filter(|record| is_at(record, partition, offset));
                same.for_each(|record| record.id = (subject, sequence));
            }
            Fact::RecordProcessed { partition, offset, .. }
            | Fact::RecordSkipped { partition, offset, .. }
            | Fact::RecordSentOn { partition, offset, .. } => {
                self.failing.retain(|record| !is_at(record, partition, offset));
            }
            // An application with workers seeks back only when it stops, to leave its records to the next owner.
            Fact::SoughtBack { .. } if has_workers => self.failing.retain(|record| record.node != node),
            // The application drops the record to read it again, but a rebalance has taken the partition meanwhile.
            Fact::SoughtBack { partition, .. } | Fact::PartitionPaused { partition, .. }
                if self.revoked.contains(&(node, partition)) =>
            {
                self.failing
                    .retain(|record| record.node != node || record.partition != partition);
            }
            // The consumer has moved its position or given up the partition or its record, so the retries there end.
            Fact::PositionSet { partition, .. }
            | Fact::LogTruncationDetected { partition, .. }
            | Fact::OffsetsSkipped { partition, .. }
            | Fact::ForwardFailed { partition, .. }
            | Fact::PartitionRevoked { partition }
            | Fact::PartitionLost { partition } => self.failing.retain(|record| record.partition != partition),
            Fact::ProcessCrashed | Fact::ProcessStopped => self.failing.retain(|record| record.node != node),
            _ => {}
        }
    }
}
