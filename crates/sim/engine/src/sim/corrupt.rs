//! Ways to corrupt a world on purpose. The tests of the `invariants` crate use them to show that each invariant can fail.
//!
//! They are hidden from the documentation, and not behind a feature: a feature would compile the engine twice.

use super::World;
use crate::base::{BrokerId, NodeId, NodeSet};
use crate::server::broker::Broker;

#[doc(hidden)]
impl World {
    pub fn corrupt_broker(&mut self, id: BrokerId) -> &mut Broker {
        &mut self.nodes.brokers[usize::from(id.0) - 1].0
    }

    pub fn corrupt_controller(&mut self, number: u8) -> &mut crate::server::controller::Controller {
        &mut self.nodes.controllers[usize::from(number) - 1].0
    }

    pub fn corrupt_trace(&mut self, node: NodeId, fact: crate::trace::Fact) -> crate::base::EventId {
        self.trace.record(self.now, node, 0, fact)
    }

    pub fn corrupt_merge(&mut self) {
        self.trace.statistics.corrupt_merge();
    }

    pub fn corrupt_touched(&mut self, nodes: NodeSet) {
        self.touched = nodes;
    }
}
