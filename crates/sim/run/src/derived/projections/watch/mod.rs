//! Tracks what a snapshot cannot show about symptoms: how long a condition has lasted.
//!
//! The watch follows the events of all topics and groups. It uses the time of the events, so a replay gives the same
//! result.

pub(crate) mod refusals;
mod sends;
mod unacknowledged;

pub(crate) use unacknowledged::Unacknowledged;

use partitura_engine::base::{BrokerId, Micros, NodeId, NodeSet, PartitionId, ShortMap, TopicIndex, grown};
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

/// Follows the events of a run for its [`Symptoms`](crate::derived::symptom::Symptoms). Its size is bounded by the size of the
/// cluster.
#[derive(Debug, Clone, Default)]
pub struct SymptomWatch {
    /// The unacknowledged records of each producer that has sent to a partition, by topic number and partition index.
    unacknowledged: Vec<Vec<Vec<Unacknowledged>>>,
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

impl SymptomWatch {
    /// Updates what the detection of symptoms needs to know about the past: throttling, refusals and
    /// failures.
    #[inline(never)]
    pub(crate) fn absorb(&mut self, event: &Event, world: &World) {
        match event.node {
            NodeId::Producer(_) => self.absorb_of_producer(event, world),
            NodeId::Broker(_) => self.absorb_of_broker(event, world),
            _ => {}
        }
        match event.fact {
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
                for partition in self.unacknowledged.iter_mut().flatten() {
                    partition.retain(|records| records.producer != producer);
                }
            }
            _ => {}
        }
    }

    fn unacknowledged_mut(&mut self, partition: PartitionId, producer: NodeId) -> &mut Unacknowledged {
        let topic = grown(&mut self.unacknowledged, partition.topic.0.into());
        let lanes = grown(topic, partition.index.into());
        let index = lanes
            .iter()
            .position(|lane| lane.producer == producer)
            .unwrap_or_else(|| {
                lanes.push(Unacknowledged::new(producer));
                lanes.len() - 1
            });
        &mut lanes[index]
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
        let topic = self.unacknowledged.get(usize::from(partition.topic.0));
        topic
            .and_then(|topic| topic.get(usize::from(partition.index)))
            .map_or(&[], Vec::as_slice)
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
