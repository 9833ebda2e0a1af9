//! A set of nodes in one small value.

use super::BrokerIds;
use crate::base::NodeId;
use std::fmt;
use std::hash::{Hash, Hasher};

/// A kind of node that a set can hold.
pub(crate) struct NodeKind {
    /// The letters before a node's number.
    pub(crate) prefix: &'static str,
    pub(crate) node: fn(u8) -> NodeId,
    /// The highest node number of this kind that has its own bit in a set.
    pub(crate) max_number: u8,
}

/// A bit set of nodes, such as `b1,b3`, or `p` for all producers. Consumers above 64 share one bit. A consumer's
/// embedded producer (`Relay`) shares the bit of its consumer. All real clients share one bit, too: `app`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct NodeSet([u64; 2]);

const BROKER_BITS: u64 = 0x7fff << 8;
const APP_BIT: u64 = 1 << 23;

/// A set with all brokers hashes as if it also had the `app` bit, because the digests in existing links were computed
/// that way.
impl Hash for NodeSet {
    fn hash<H: Hasher>(&self, state: &mut H) {
        let [low, high] = self.0;
        let has_all_brokers = low & BROKER_BITS == BROKER_BITS;
        [if has_all_brokers { low | APP_BIT } else { low }, high].hash(state);
    }
}

impl NodeSet {
    /// All nodes.
    pub const ALL: Self = Self([u64::MAX; 2]);

    /// Stands for all consumers above 64 in [`NodeSet::parts`].
    pub(crate) const LATE_CONSUMERS: NodeId = NodeId::Consumer(65);

    /// The kinds of node that a set can hold. If one prefix begins with another, the longer one comes first: `ctrl`
    /// before `c`.
#[rustfmt::skip]
    pub(crate) const KINDS: &[NodeKind] = &[
        NodeKind { prefix: "ctrl", node: NodeId::Controller, max_number: 7 },
        NodeKind { prefix: "b", node: NodeId::Broker, max_number: 15 },
        NodeKind { prefix: "p", node: NodeId::Producer, max_number: 24 },
        NodeKind { prefix: "c", node: NodeId::Consumer, max_number: 65 },
        NodeKind { prefix: "s", node: NodeId::ShareConsumer, max_number: 16 },
        NodeKind { prefix: "app", node: NodeId::External, max_number: 1 },
    ];

    /// Returns a set with only this node. The set is empty for the user and the systems around Kafka, which cannot
    /// be cut off from the network.
    #[inline]
    pub fn only(node: NodeId) -> Self {
        let bit = |number: u8, max_number: u8| 1u64 << (number.clamp(1, max_number) - 1);
        Self(match node {
            NodeId::User | NodeId::System(_) => [0, 0],
            NodeId::Controller(n) => [bit(n, 7), 0],
            NodeId::Consumer(65..) | NodeId::Relay(65..) => [1 << 7, 0],
            NodeId::Broker(n) => [bit(n, 15) << 8, 0],
            NodeId::External(_) => [APP_BIT, 0],
            NodeId::Producer(n) => [bit(n, 24) << 24, 0],
            NodeId::ShareConsumer(n) => [bit(n, 16) << 48, 0],
            NodeId::Consumer(n) | NodeId::Relay(n) => [0, bit(n, 64)],
        })
    }

    /// Whether the set contains the node.
    pub fn contains(self, node: NodeId) -> bool {
        let node = Self::only(node);
        self.0[0] & node.0[0] != 0 || self.0[1] & node.0[1] != 0
    }

    /// All nodes of both sets.
    #[inline]
    pub fn union(self, other: Self) -> Self {
        Self([self.0[0] | other.0[0], self.0[1] | other.0[1]])
    }

    /// Adds a node.
    #[inline]
    pub fn add(&mut self, node: NodeId) {
        *self = self.union(Self::only(node));
    }

    /// Lists the nodes, grouped by kind. If the set has all nodes of a kind, one node with the number 0 stands for
    /// them.
    pub fn parts(self) -> Vec<NodeId> {
        let mut parts = Vec::new();
        for kind in Self::KINDS {
            let nodes = (1..=kind.max_number).map(kind.node).filter(|node| self.contains(*node));
            if nodes.clone().count() == usize::from(kind.max_number) {
                parts.push((kind.node)(0));
            } else {
                parts.extend(nodes);
            }
        }
        parts
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = Self::default();
        nodes.into_iter().for_each(|node| set.add(node));
        set
    }
}

impl NodeSet {
    /// Formats the set as links and scenarios write it: `b1,b3`, `p`, `all`.
    pub fn written(self, ids: &BrokerIds) -> String {
        if self == Self::ALL {
            return "all".to_owned();
        }
        // The number 0 stands for all nodes of a kind, which are written as the prefix alone.
        let name = |node: NodeId| match node.number() {
            0 => node.to_string().replace('0', ""),
            _ => ids.node(node),
        };
        let names: Vec<String> = self.parts().into_iter().map(name).collect();
        names.join(",")
    }
}

impl fmt::Display for NodeSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.written(BrokerIds::PLAIN))
    }
}
