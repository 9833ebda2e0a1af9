//! Identifiers of nodes, topics and partitions, and other basic types.

use super::{BrokerIds, System};
use serde::{Deserialize, Serialize};
use std::cmp::Ordering;
use std::fmt;
use std::sync::Arc;

/// An event's number, in the order in which things happened, from 1; 0 stands for *no cause*.
pub type EventId = u64;

/// A point in time or a time span, in microseconds of virtual time.
pub type Micros = u64;

/// A position in the controllers' metadata log, where each offset has exactly one record.
pub type MetadataOffset = u64;

/// The epoch of a partition's leader, which increases with each new leader. Requests with an older epoch are fenced
/// (KIP-101, KIP-320).
pub type LeaderEpoch = u32;

/// The epoch of a broker's registration: the offset of its record in the metadata log. A later registration makes an
/// earlier one stale (KIP-903).
pub type BrokerEpoch = MetadataOffset;

/// The epoch of the controller quorum's leader, which increases with each new leader (KIP-595).
pub type QuorumEpoch = u32;

/// An idempotent producer's id (KIP-98).
pub type ProducerId = u64;

/// The epoch of a producer id, which increases with each restart under that id.
pub type ProducerEpoch = u16;

/// Sequence number of a record, by producer id, epoch and partition: 0 to 2147483647, then 0 again.
pub(crate) type Sequence = u32;

/// A consumer group's `group.id`.
pub type GroupId = Arc<str>;

/// A broker's index in the cluster, from 1. It equals the `node.id`, unless the run has [other ids](super::BrokerIds).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct BrokerId(pub u8);

/// A topic, numbered in order of creation. Replaces Kafka's topic id (KIP-516).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct TopicId(pub u16);

impl TopicId {
    /// A partition of this topic.
    pub const fn partition_at(self, index: u16) -> PartitionId {
        PartitionId { topic: self, index }
    }
}

/// One partition of one topic.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct PartitionId {
    pub topic: TopicId,
    /// The partition's number within the topic, from 0.
    pub index: u16,
}

/// Ordered by topic, then by index. Compared as one number, because brokers look up partitions very often.
impl Ord for PartitionId {
    #[inline]
    fn cmp(&self, other: &Self) -> Ordering {
        let number = |id: &Self| u32::from(id.topic.0) << 16 | u32::from(id.index);
        number(self).cmp(&number(other))
    }
}

impl PartialOrd for PartitionId {
    #[inline]
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// A process of the simulated system. Numbers start at 1.
// The discriminants are part of each run's digest, so those of deleted kinds stay unused.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum NodeId {
    /// The user, and the scenario on the user's behalf.
    User,
    /// A KRaft controller.
    Controller(u8),
    /// A broker.
    Broker(u8),
    /// A producer.
    Producer(u8),
    /// A consumer.
    Consumer(u8),
    /// The producer inside the process of the consumer with this number. The consumer's application uses it to forward
    /// records. It lives as long as the consumer.
    Relay(u8),
    /// A member of a share group.
    ShareConsumer(u8) = 8,
    /// A system other than Kafka, such as a database or a schema registry.
    System(System),
    /// A real client: all connections with one `client.id`. The [`Dictionary`](super::Dictionary) has that id.
    External(u8),
}

impl NodeId {
    /// Whether the node is a real client, one outside the simulation.
    #[must_use]
    pub fn is_external(self) -> bool {
        matches!(self, NodeId::External(_))
    }

    /// The node's number among its kind; 0 for the user.
    pub fn number(self) -> u8 {
        match self {
            NodeId::User => 0,
            NodeId::System(system) => system as u8 + 1,
            NodeId::Controller(n)
            | NodeId::Broker(n)
            | NodeId::Producer(n)
            | NodeId::Consumer(n)
            | NodeId::Relay(n)
            | NodeId::ShareConsumer(n)
            | NodeId::External(n) => n,
        }
    }
}

impl NodeId {
    /// Returns the node's sort key, which combines its kind and its number.
    pub(crate) fn sort_key(self) -> u16 {
        let kind = match self {
            NodeId::User => 0,
            NodeId::Controller(_) => 1,
            NodeId::Broker(_) => 2,
            NodeId::Producer(_) => 3,
            NodeId::Consumer(_) => 4,
            NodeId::Relay(_) => 5,
            NodeId::ShareConsumer(_) => 6,
            NodeId::System(_) => 7,
            NodeId::External(_) => 8,
        };
        kind << 8 | u16::from(self.number())
    }
}

/// Ordered by kind, then by number. Compared as one number, because brokers look up a connection for each message.
impl Ord for NodeId {
    fn cmp(&self, other: &Self) -> Ordering {
        self.sort_key().cmp(&other.sort_key())
    }
}

impl PartialOrd for NodeId {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl From<BrokerId> for NodeId {
    fn from(id: BrokerId) -> Self {
        NodeId::Broker(id.0)
    }
}

/// A set of brokers in one number, small enough for an event.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct BrokerSet(u16);

impl BrokerSet {
    /// Whether the set contains the broker.
    pub fn contains(self, broker: BrokerId) -> bool {
        self.0 & (1 << (broker.0 & 15)) != 0
    }

    /// Number of brokers.
    pub fn len(self) -> u32 {
        self.0.count_ones()
    }

    /// Whether the set has no brokers.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The brokers, ascending.
    pub fn iter(self) -> impl Iterator<Item = BrokerId> {
        let end = (u16::BITS - self.0.leading_zeros()) as u8;
        (0..end).map(BrokerId).filter(move |broker| self.contains(*broker))
    }

    pub(crate) fn insert(&mut self, broker: BrokerId) {
        self.0 |= 1 << (broker.0 & 15);
    }
}

impl FromIterator<BrokerId> for BrokerSet {
    fn from_iter<I: IntoIterator<Item = BrokerId>>(brokers: I) -> Self {
        Self(brokers.into_iter().fold(0, |set, broker| set | 1 << (broker.0 & 15)))
    }
}

/// Written as `[1,3]`.
impl fmt::Display for BrokerSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&BrokerIds::PLAIN.list(&mut self.iter()))
    }
}

/// An ordered list of brokers in one number: the replicas of a partition, the preferred leader first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct BrokerList(u64);

impl BrokerList {
    /// The brokers, in order.
    pub fn iter(self) -> impl Iterator<Item = BrokerId> {
        let nth = move |index: u8| BrokerId((self.0 >> (4 * index) & 15) as u8);
        (0..16).map(nth).take_while(|broker| broker.0 != 0)
    }
}

/// Keeps the first 16 brokers. A partition has at most as many replicas as there are brokers.
impl FromIterator<BrokerId> for BrokerList {
    fn from_iter<I: IntoIterator<Item = BrokerId>>(brokers: I) -> Self {
        let indexed = brokers.into_iter().take(16).zip(0u8..);
        Self(indexed.fold(0, |list, (broker, index)| {
            list | u64::from(broker.0 & 15) << (4 * index)
        }))
    }
}

/// Written as `[3,1]`.
impl fmt::Display for BrokerList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&BrokerIds::PLAIN.list(&mut self.iter()))
    }
}

/// Written as in traces: `b1`, `p2`, `c3`, `ctrl1`.
impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            NodeId::User => f.write_str("user"),
            NodeId::Controller(n) => write!(f, "ctrl{n}"),
            NodeId::Broker(n) => write!(f, "b{n}"),
            NodeId::Producer(n) => write!(f, "p{n}"),
            NodeId::Consumer(n) => write!(f, "c{n}"),
            NodeId::Relay(n) => write!(f, "c{n}'"),
            NodeId::ShareConsumer(n) => write!(f, "s{n}"),
            NodeId::System(system) => f.write_str(system.name()),
            NodeId::External(n) => write!(f, "app{n}"),
        }
    }
}

impl fmt::Display for BrokerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "b{}", self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_compared_as_numbers_keep_the_order_of_their_fields() {
        let numbers = [0, 1, 2, 255, 256, u16::MAX];
        let ids = numbers.map(|topic| numbers.map(|index| TopicId(topic).partition_at(index)));
        assert!(ids.as_flattened().is_sorted_by(|a, b| a < b));

        let kinds = [
            NodeId::Controller,
            NodeId::Broker,
            NodeId::Producer,
            NodeId::Consumer,
            NodeId::Relay,
            NodeId::ShareConsumer,
        ];
        let numbered = kinds.iter().flat_map(|kind| [1, 2, u8::MAX].map(kind));
        let mut nodes: Vec<NodeId> = numbered.chain([NodeId::User]).collect();
        nodes.sort();
        assert!(nodes.is_sorted_by_key(|node| node.sort_key()));
        nodes.dedup_by_key(|node| node.sort_key());
        assert_eq!(nodes.len(), 19, "each has a place of its own");
    }
}
