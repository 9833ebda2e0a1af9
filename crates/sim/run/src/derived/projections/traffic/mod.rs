//! Tracks how records move from their keys through the partitions to the consumers, for the view *Flow*.
//!
//! All data comes from the events of the run, and is bounded in size.

mod meter;
mod named;
mod routes;
mod samples;
#[cfg(test)]
mod tests;
mod work;

pub(super) use meter::Meter;
pub use named::{NamedRecord, NamedRecords};
pub use routes::{Route, RouteKey, Routes};
pub use samples::{Sample, Samples};
pub use work::{ConsumerActivity, HandledRecord, Handler, HandlingOutcome};

use super::fetches::Fetch;
use crate::RecordName;
use partitura_engine::apps::application::ConsumerRole;
use partitura_engine::base::{NodeId, PartitionId, TopicId, grown};
use partitura_engine::command::CommandFact;
use partitura_engine::log::FailureWhy;
use partitura_engine::sim::{Focus, World};
use partitura_engine::trace::{Event, Fact};

pub use partitura_engine::base::RecordId;

/// The movement of the shown topic's records.
#[derive(Debug, Clone, Default)]
pub struct Traffic {
    /// Which key goes to which partition, and how often.
    pub routes: Routes,
    /// Samples of the recently sent records.
    pub sent: Samples,
    /// Samples of the recently processed records.
    pub processed: Samples,
    /// The recent records and the throughput of each consumer.
    pub work: ConsumerActivity,
    /// The records that the lesson highlights, and the most recent records with a text value.
    pub named: NamedRecords,
    /// Whether the service that the application calls is down, so that every attempt fails.
    pub is_service_down: bool,
    /// The number of records sent but not yet acknowledged or failed, by partition.
    unacknowledged: Vec<u64>,
}

impl Traffic {
    /// Returns the number of records for the partition that are buffered in a producer or in flight.
    pub fn unacknowledged(&self, partition: u16) -> u64 {
        self.unacknowledged.get(usize::from(partition)).copied().unwrap_or(0)
    }

    /// Forgets what the consumers did, because another group is shown from now on.
    pub(super) fn forget_group(&mut self) {
        self.work = ConsumerActivity::default();
        self.processed = Samples::default();
    }

    /// Prepares for the next events, and must be called before they are absorbed. `highlighted` lists the records that
    /// the lesson highlights.
    pub(super) fn prepare(&mut self, focus: Focus, highlighted: &[RecordName]) {
        self.named.expect(highlighted, focus.dictionary());
        self.routes.prepare(focus);
        self.work.has_workers = focus.group().application.workers > 1;
    }

    /// Counts an event. `is_late` is set if the event's record was processed after a later one about the same subject.
    #[inline(never)]
    pub(super) fn absorb(&mut self, event: &Event, focus: Focus, topic: Option<TopicId>, is_late: bool) {
        let is_shown = |partition: PartitionId| Some(partition.topic) == topic;
        // The number of the retry topic that the event's consumer reads, if it reads one.
        let tier = || match focus.consumer_app(event.node.number())?.role() {
            ConsumerRole::Retry(tier) => Some(tier),
            ConsumerRole::Main | ConsumerRole::DeadLetter => None,
        };
        match event.fact {
            Fact::RecordSent {
                partition,
                key,
                subject,
                sequence,
            } if is_shown(partition) => {
                let key = self.routes.add(event.at, subject, key, partition.index);
                let sample = Sample::new(event, (subject, sequence), key, partition.index);
                self.sent.add(sample);
                self.named.sent(&sample, focus);
                // No broker knows whether a real client is still waiting for a response.
                if !event.node.is_external() {
                    *grown(&mut self.unacknowledged, partition.index.into()) += 1;
                }
            }
            Fact::BatchAcknowledged { partition, records, .. }
            | Fact::RecordsFailed { partition, records, .. }
            | Fact::RecordsAbandoned { partition, records, .. }
                if is_shown(partition) =>
            {
                let unanswered = grown(&mut self.unacknowledged, partition.index.into());
                *unanswered = unanswered.saturating_sub(records.into());
            }
            Fact::Appended {
                partition,
                base_offset,
                as_leader: true,
                ..
            } if is_shown(partition) => self.named.stored(event, partition, base_offset, focus),
            Fact::RecordProcessed {
                partition,
                offset,
                subject,
                sequence,
                latency_us,
            } => {
                let mut record = HandledRecord::new(event, (subject, sequence), partition.index, latency_us);
                self.is_service_down = false;
                // `pass` moves the group's position past the record, and returns whether it had been consumed before.
                let is_again = is_shown(partition) && self.work.pass(partition.index, offset);
                record.outcome = HandlingOutcome::new(is_again, is_late);
                let handler = if is_shown(partition) {
                    Handler::Node(event.node)
                } else if let Some(tier) = tier() {
                    Handler::Tier(tier)
                } else {
                    return;
                };
                self.handled(event, handler, record);
            }
            Fact::ShareProcessed {
                partition,
                subject,
                sequence,
                delivery_count,
                ..
            } if is_shown(partition) => {
                // The event has no latency, and a share group's record never counts as late.
                let mut record = HandledRecord::new(event, (subject, sequence), partition.index, 0);
                let is_again = delivery_count > 1;
                record.outcome = HandlingOutcome::new(is_again, false);
                self.handled(event, Handler::Node(event.node), record);
            }
            Fact::RecordSkipped {
                partition,
                offset,
                subject,
                sequence,
            } => {
                let mut record = HandledRecord::new(event, (subject, sequence), partition.index, 0);
                record.outcome = HandlingOutcome::Skipped;
                if is_shown(partition) {
                    self.work.pass(partition.index, offset);
                }
                self.handled(event, tier().map_or(Handler::Node(event.node), Handler::Tier), record);
            }
            Fact::RecordSentOn { partition, offset, .. } if is_shown(partition) => {
                self.work.pass(partition.index, offset);
            }
            Fact::ForwardFailed {
                partition,
                offset,
                is_resent: false,
                ..
            } if is_shown(partition) && !focus.group().application.commits_before_ack => {
                // The record counts as unfinished again, so the position goes back to it.
                self.work.move_to(partition.index, offset);
            }
            Fact::PositionSet { partition, offset, .. } if is_shown(partition) => {
                self.work.move_to(partition.index, offset);
            }
            Fact::Polled { .. } if matches!(event.node, NodeId::Consumer(_)) => self.work.polled(event.node, event.at),
            Fact::OffsetCommitted {
                group,
                partition,
                offset,
            } if is_shown(partition) && group == focus.group_key(focus.group().name()) => {
                self.work.commit(partition.index, offset);
            }
            Fact::PartitionsAdded { .. } => self.routes.partitions_changed(),
            Fact::AttemptFailed { why, .. } => self.is_service_down |= why == FailureWhy::Outage,
            Fact::Commanded(CommandFact::Downstream { down }) => self.is_service_down = down,
            Fact::Commanded(CommandFact::Key(_)) => self.routes.rule_changed(event.at),
            Fact::Commanded(
                CommandFact::Rate(_) | CommandFact::Distribution(()) | CommandFact::Keys(()) | CommandFact::Weights(()),
            ) => self.routes.load_changed(event.at),
            _ => {}
        }
    }

    /// Counts the records that a real client has fetched as a member of the shown group.
    pub(super) fn fetched(&mut self, event: &Event, fetch: &Fetch, world: &World) {
        let index = fetch.partition.index;
        for (offset, id, sent_us) in fetch.records(world) {
            let mut record = HandledRecord::new(event, id, index, event.at.saturating_sub(sent_us));
            record.outcome = HandlingOutcome::new(self.work.pass(index, offset), false);
            self.handled(event, Handler::Node(fetch.consumer), record);
        }
        // Transaction markers and compaction leave offsets without a record.
        self.work.pass(index, fetch.offsets.end.saturating_sub(1));
    }

    fn handled(&mut self, event: &Event, handler: Handler, record: HandledRecord) {
        let subject = record.id.0;
        if let Handler::Node(node) = handler {
            self.processed
                .add(Sample::new(event, record.id, RouteKey::Own, record.partition));
            if matches!(node, NodeId::ShareConsumer(_)) {
                return self.work.add(handler, record, None);
            }
        }
        self.named.handled(handler, &record);
        self.work.add(handler, record, self.routes.index_of(subject));
    }
}
