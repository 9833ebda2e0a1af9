//! Tracks what a snapshot cannot show about symptoms: how long a condition has lasted, and its trend.
//!
//! The watch follows the events of all topics and groups. It uses the time of the events, so a replay gives the same
//! result.

mod backlog;
pub(crate) mod refusals;
mod sends;
mod unacknowledged;

pub(crate) use backlog::LagTrend;
pub(crate) use unacknowledged::Unacknowledged;

use crate::high_watermark::HighWatermark;
use backlog::{Backlog, BacklogChange};
use partitura_engine::base::{
    BrokerId, GroupIndex, Micros, NodeId, NodeSet, Offset, PartitionId, ShortMap, TopicIndex, grown,
};
use partitura_engine::command::CommandFact;
use partitura_engine::sim::{Focus, World};
use partitura_engine::trace::{Event, Fact};
use partitura_engine::wire::QuorumRole;
use refusals::Refusals;
use sends::Sends;
use std::collections::BTreeSet;
use std::ops::Range;

/// A client counts as throttled for this time after its last delay, because delays come one after the other.
const THROTTLED_US: Micros = 2_000_000;

/// The maximum number of cluster outages kept.
const MAX_OUTAGES: usize = 32;

/// Follows the events of a run for its [`Symptoms`](crate::symptom::Symptoms). Its size is bounded by the size of the
/// cluster.
#[derive(Debug, Clone, Default)]
pub struct SymptomWatch {
    /// The tracked state of each partition, by topic number and partition index.
    partitions: Vec<Vec<PartitionWatch>>,
    /// When the backlogs are measured next.
    sample_us: Micros,
    /// The recent results of `send()`, by producer number.
    sends: Vec<Sends>,
    throttled_until_us: ShortMap<NodeId, Micros>,
    /// The brokers that have been unfenced at least once.
    served: NodeSet,
    /// The brokers that are crashed, stopped or paused.
    down: BTreeSet<NodeId>,
    /// The most recent periods in which no broker was running. An ongoing outage ends at `Micros::MAX`.
    outages: Vec<Range<Micros>>,
    has_had_controller: bool,
    impaired: Option<NodeSet>,
    last_failure_us: Option<Micros>,
    /// Processes other than brokers, controllers and consumers that have ended or were paused at some time.
    failed_processes: BTreeSet<NodeId>,
    /// The recent authentication and authorization failures of the clients.
    pub refusals: Refusals,
}

#[derive(Debug, Clone, Default)]
struct PartitionWatch {
    high_watermark: HighWatermark,
    /// The unacknowledged records of each producer that has sent to the partition.
    unacknowledged: Vec<Unacknowledged>,
    /// The backlog of each group that has had a position in the partition.
    backlogs: Vec<Backlog>,
}

impl SymptomWatch {
    /// Updates what the detection of symptoms needs to know about the past: backlogs, throttling, refusals and
    /// failures.
    #[inline(never)]
    pub(crate) fn absorb(&mut self, event: &Event, world: &World) {
        if event.at >= self.sample_us {
            self.sample(event.at, world);
        }
        match event.node {
            NodeId::Producer(_) => self.absorb_of_producer(event, world),
            NodeId::Consumer(_) => self.absorb_of_consumer(event, world),
            NodeId::Broker(_) => self.absorb_of_broker(event, world),
            _ => {}
        }
        match event.fact {
            Fact::HighWatermarkMoved { partition, .. } | Fact::BecameLeader { partition, .. } => {
                self.at(partition).high_watermark.absorb(event, world);
            }
            Fact::PartitionAssigned { partition, .. } => {
                let group = world.application_of(event.node);
                let mut backlogs = self.at(partition).backlogs.iter_mut();
                if let Some(backlog) = backlogs.find(|backlog| Some(backlog.group) == group) {
                    backlog.is_reassigned = true;
                }
            }
            Fact::Throttled { client, throttle_ms } => {
                let until_us = event.at + Micros::from(throttle_ms) * 1_000 + THROTTLED_US;
                self.throttled_until_us.insert(client, until_us);
            }
            Fact::Denied { .. }
            | Fact::NotAuthorized { .. }
            | Fact::CallThrew { .. }
            | Fact::ClientRefused { .. }
            | Fact::AclChanged { .. }
            | Fact::AuthenticationFailed { .. }
            | Fact::SendTimedOut
            | Fact::RecordsFailed { .. } => self.refusals.absorb(event),
            Fact::BrokerUnfenced { broker } => self.served.add(broker.into()),
            Fact::QuorumChanged { role, .. } => self.has_had_controller |= role == QuorumRole::Leader,
            Fact::Commanded(CommandFact::Impair { from, to, .. }) => {
                // Collect the nodes whose links are impaired. A side that stands for all nodes would hide the named
                // ones, so it counts only if no node has been named.
                let named = [from, to].into_iter().filter(|side| *side != NodeSet::ALL);
                self.impaired = named.chain(self.impaired).reduce(NodeSet::union).or(Some(NodeSet::ALL));
            }
            Fact::Commanded(CommandFact::Heal) => self.impaired = None,
            // These failures may lose acknowledged records. Epoch 0 is the first leader, which replaces none.
            Fact::Commanded(CommandFact::Cut { .. })
            | Fact::LeaderElected { epoch: 1.., .. }
            | Fact::DiskLost
            | Fact::AppendRefused { .. } => self.last_failure_us = Some(event.at),
            Fact::ProcessCrashed | Fact::ProcessStopped | Fact::ProcessPaused => match event.node {
                NodeId::Broker(_) => self.last_failure_us = Some(event.at),
                NodeId::Controller(_) | NodeId::Consumer(_) | NodeId::Relay(_) => {}
                node => drop(self.failed_processes.insert(node)),
            },
            _ => {}
        }
    }

    /// Tracks the outages in which all brokers are down. An ongoing one ends at `Micros::MAX`.
    fn absorb_of_broker(&mut self, event: &Event, world: &World) {
        match event.fact {
            Fact::ProcessCrashed | Fact::ProcessStopped | Fact::ProcessPaused => {
                let is_new = self.down.insert(event.node);
                if is_new && self.down.len() == usize::from(world.setup().brokers) {
                    // Make room for the new outage.
                    self.outages.drain(..self.outages.len().saturating_sub(MAX_OUTAGES - 1));
                    self.outages.push(event.at..Micros::MAX);
                }
            }
            Fact::BrokerStarted | Fact::ProcessResumed => {
                self.down.remove(&event.node);
                if let Some(last) = self.outages.last_mut() {
                    last.end = last.end.min(event.at);
                }
            }
            _ => {}
        }
    }

    /// The most recent periods in which no broker was running, oldest first. An ongoing outage ends at `Micros::MAX`.
    pub fn outages(&self) -> &[Range<Micros>] {
        &self.outages
    }

    /// Tracks the results of a producer's `send()` calls, and its unacknowledged records in each partition.
    fn absorb_of_producer(&mut self, event: &Event, world: &World) {
        let producer = event.node;
        grown(&mut self.sends, producer.number().into()).absorb(event);
        match event.fact {
            Fact::RecordSent { partition, .. } => self.unacknowledged_mut(partition, producer).send(event.at),
            Fact::BatchAcknowledged { partition, records, .. } => {
                let topic = world.on_topic(world.topic_of(producer).unwrap_or(TopicIndex::FIRST));
                let usual_us = Self::usual_ack_us(topic);
                self.unacknowledged_mut(partition, producer)
                    .acknowledge(records, event.at, usual_us);
            }
            Fact::RecordsFailed { partition, records, .. } => {
                self.unacknowledged_mut(partition, producer).remove(records);
            }
            // The producer's buffer is lost with its process.
            Fact::ProcessCrashed | Fact::ProcessStopped => {
                for partition in self.partitions.iter_mut().flatten() {
                    partition.unacknowledged.retain(|records| records.producer != producer);
                }
            }
            _ => {}
        }
    }

    /// Moves the group's backlog in a partition to the position that the consumer has reached with `event`.
    fn absorb_of_consumer(&mut self, event: &Event, world: &World) {
        // The position after the event, and the change in the number of finished offsets. The change is `None` if the
        // position is set rather than advanced.
        let (partition, position, finished_change) = match event.fact {
            Fact::PositionSet { partition, offset, .. } => (partition, offset, None),
            // The record has not reached its retry topic or the DLQ. Unless it is resent, it must be finished again.
            Fact::ForwardFailed {
                partition,
                offset,
                is_resent,
                ..
            } => (partition, offset, Some(if is_resent { 0 } else { -1 })),
            Fact::OffsetsSkipped { partition, from, to } => (partition, to, Some((to - from).offsets().cast_signed())),
            Fact::RecordProcessed { partition, offset, .. }
            | Fact::RecordSkipped { partition, offset, .. }
            | Fact::RecordSentOn { partition, offset, .. } => (partition, offset + 1, Some(1)),
            _ => return,
        };
        let Some(group) = world.application_of(event.node) else {
            return;
        };
        let application = &world.setup().groups[group].application;
        // An application that does not wait for the acknowledgement never comes back to the record.
        if application.commits_before_ack && matches!(event.fact, Fact::ForwardFailed { .. }) {
            return;
        }

        let watched = self.at(partition);
        let is_own = |backlog: &Backlog| backlog.group == group;
        // Only the topics of the setup get a backlog, not retry topics or internal ones.
        if !watched.backlogs.iter().any(is_own) && world.is_listed(partition.topic) {
            watched
                .backlogs
                .push(Backlog::new(group, event.at, usual_read_us(world, group)));
        }
        if let Some(backlog) = watched.backlogs.iter_mut().find(|backlog| is_own(backlog)) {
            // A former owner can still be at its last poll, far behind the new one. `consumer` is the last one that
            // read the partition, or 0 before the first. A new owner takes over by setting its position.
            let is_former_owner = backlog.consumer != 0 && backlog.consumer != event.node.number();
            if is_former_owner && !matches!(event.fact, Fact::PositionSet { .. }) {
                return;
            }
            // Workers overtake a record that is stuck, so their last offset says nothing about the backlog. Their
            // position moves by the number of finished offsets instead.
            let position = match finished_change {
                Some(change) if application.workers > 1 => {
                    Offset(backlog.position.0.saturating_add_signed(change)).min(watched.high_watermark.offset)
                }
                _ => position,
            };
            backlog.read(event.node.number(), position, watched.high_watermark.offset);
        }
    }

    /// Samples all backlogs, and updates their trends.
    fn sample(&mut self, now_us: Micros, world: &World) {
        self.sample_us = (now_us / Backlog::SAMPLE_US + 1) * Backlog::SAMPLE_US;
        // A consumer works through one partition while its others wait, so only the sum of its backlogs has a trend.
        // These sums are indexed by consumer number.
        let mut changes: Vec<BacklogChange> = Vec::new();
        for partition in self.partitions.iter_mut().flatten() {
            for backlog in &mut partition.backlogs {
                backlog.sample(
                    partition.high_watermark.offset,
                    grown(&mut changes, backlog.consumer.into()),
                );
            }
        }
        for backlog in self
            .partitions
            .iter_mut()
            .flatten()
            .flat_map(|partition| &mut partition.backlogs)
        {
            let application = &world.setup().groups[backlog.group].application;
            backlog.judge(changes[usize::from(backlog.consumer)], application, now_us);
        }
    }

    fn at(&mut self, partition: PartitionId) -> &mut PartitionWatch {
        let topic = grown(&mut self.partitions, partition.topic.0.into());
        grown(topic, partition.index.into())
    }

    fn unacknowledged_mut(&mut self, partition: PartitionId, producer: NodeId) -> &mut Unacknowledged {
        let lanes = &mut self.at(partition).unacknowledged;
        let index = lanes
            .iter()
            .position(|lane| lane.producer == producer)
            .unwrap_or_else(|| {
                lanes.push(Unacknowledged::new(producer));
                lanes.len() - 1
            });
        &mut lanes[index]
    }

    fn get(&self, partition: PartitionId) -> Option<&PartitionWatch> {
        let topic = self.partitions.get(usize::from(partition.topic.0))?;
        topic.get(usize::from(partition.index))
    }

    /// Returns the time of a few network round trips, enough for a write or a leader change.
    pub(crate) fn round_trips_us(topic: Focus) -> Micros {
        10 * topic.setup().network.client.latency_us
    }

    /// Returns the longest latency from `send()` to the acknowledgement that is normal for the topic's settings.
    pub(crate) fn usual_ack_us(topic: Focus) -> Micros {
        topic.topic().producer.linger_us + Self::round_trips_us(topic)
    }

    pub(crate) fn unacknowledged(&self, partition: PartitionId) -> &[Unacknowledged] {
        self.get(partition).map_or(&[], |watched| &watched.unacknowledged)
    }

    /// Returns the trend of the group's lag in the partition, or `None` while the group keeps up.
    pub(crate) fn lag_trend(&self, partition: PartitionId, group: GroupIndex) -> Option<LagTrend> {
        let mut backlogs = self.get(partition)?.backlogs.iter();
        backlogs.find(|backlog| backlog.group == group)?.trend()
    }

    pub(crate) fn sends(&self, producer: NodeId) -> Option<&Sends> {
        self.sends.get(usize::from(producer.number()))
    }

    pub(crate) fn is_throttled(&self, client: NodeId, now_us: Micros) -> bool {
        self.throttled_until_us
            .get(&client)
            .is_some_and(|until| now_us < *until)
    }

    pub(crate) fn has_served(&self, broker: BrokerId) -> bool {
        self.served.contains(broker.into())
    }

    pub(crate) fn has_had_controller(&self) -> bool {
        self.has_had_controller
    }

    /// The nodes at either end of an impaired network link, or `None` if no link is impaired.
    pub(crate) fn impaired(&self) -> Option<NodeSet> {
        self.impaired
    }

    /// The time of the last failure that may have lost acknowledged records.
    pub(crate) fn last_failure_us(&self) -> Option<Micros> {
        self.last_failure_us
    }

    pub(crate) fn failed_processes(&self) -> impl Iterator<Item = NodeId> {
        self.failed_processes.iter().copied()
    }
}

/// Returns the longest delay that the settings can add before a stored record reaches the group's application.
fn usual_read_us(world: &World, group: GroupIndex) -> Micros {
    let consumer = &world.setup().groups[group].consumer;
    // The broker holds back available records only if `fetch.min.bytes` is above 1, and then for up to
    // `fetch.max.wait.ms`.
    let fetch_us = if consumer.fetch_min_bytes > 1 {
        consumer.fetch_max_wait_us
    } else {
        0
    };
    // With `read_committed`, a record can be read only once its transaction has ended.
    let commit_us = if world.setup().groups[group].reads_committed() {
        let topics = world.setup().topics.iter();
        topics
            .map(|topic| topic.producer.transaction_interval_us)
            .max()
            .unwrap_or(0)
    } else {
        0
    };
    fetch_us + commit_us
}
