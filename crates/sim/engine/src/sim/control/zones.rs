//! Zones: the rack that each broker and client runs in, and the bytes that travel between two of them.

use crate::base::{BrokerId, NodeId};
use crate::sim::World;

impl World {
    /// The rack that a node runs in. Producers and consumers are assigned to the racks round-robin, by their numbers.
    /// `None` without racks, and for nodes that are not brokers, producers or consumers.
    #[must_use]
    pub fn zone_of(&self, node: NodeId) -> Option<&str> {
        let index = usize::from(node.number()).checked_sub(1)?;
        match node {
            NodeId::Broker(number) => self.setup.rack_of(BrokerId(number)),
            NodeId::Producer(_) | NodeId::Consumer(_) | NodeId::Relay(_) => {
                let racks = self.setup.rack_names();
                racks.get(index.checked_rem(racks.len())?).copied()
            }
            _ => None,
        }
    }

    /// Size of all messages from one zone to another, in bytes, among the senders and receivers that `counts` accepts.
    #[must_use]
    pub fn cross_zone_bytes(&self, counts: impl Fn(NodeId, NodeId) -> bool) -> u64 {
        if self.setup.racks.is_empty() {
            return 0;
        }
        let crosses = |from, to| {
            self.zone_of(from)
                .zip(self.zone_of(to))
                .is_some_and(|(from, to)| from != to)
        };
        let links = self.network.carried_bytes();
        let crossing = links.filter(|(from, to, _)| counts(*from, *to) && crosses(*from, *to));
        crossing.map(|(_, _, bytes)| bytes).sum()
    }
}
