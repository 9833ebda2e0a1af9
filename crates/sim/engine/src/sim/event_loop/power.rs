//! Power cuts, and faults of a whole rack.
//!
//! A killed process leaves its machine running: the operating system keeps the page cache, and closes the sockets. A
//! machine without power does neither. Its peers notice nothing until their timeouts expire, or until it is back.

use super::nodes::Node;
use super::processes::Process;
use super::queue::QueuedEvent;
use crate::base::{EventId, NodeId, NodeSet};
use crate::command::ProcessFault;
use crate::sim::{Command, ProcessState, World};
use crate::trace::Fact;
use crate::wire::Message;

impl World {
    /// Cuts the power of the machine of `node`. Its process may have ended before.
    pub(in crate::sim) fn cut_power(&mut self, node: NodeId, cause: EventId) {
        let machine = self.processes.with_colocated(NodeSet::only(node));
        self.network.power_off(machine);
        // The machine's messages in flight are lost, too, so that none of them arrives after its restart.
        // Disconnects stay, because the peers must still learn which connections are gone.
        self.queue.take_out(|due| {
            matches!(due, QueuedEvent::Message(parcel)
                if machine.contains(parcel.from) && !matches!(parcel.message, Message::Disconnect(_)))
        });
        let process = self.processes.of(node);
        // A broker and a controller can share a process. The broker comes first, and the events are recorded for it.
        let main_node = process.map_or(node, |process| process.residents[0].node);
        let is_up = process.is_some_and(Process::is_up);
        let cause = self.trace.record(self.now, main_node, cause, Fact::PowerLost);
        if is_up {
            self.kill(node, ProcessState::PoweredOff, cause);
        } else {
            self.enter(node, ProcessState::PoweredOff);
        }
        let Some((Node::Broker(broker), _)) = self.nodes.get(main_node) else {
            return;
        };
        for lost in broker.lose_page_cache(self.now) {
            let fact = Fact::UnflushedLost {
                partition: lost.partition,
                to: lost.to,
                records: u32::try_from(lost.records).unwrap_or(u32::MAX),
            };
            self.trace.record(self.now, main_node, cause, fact);
        }
    }

    /// Restores the power of the machine of `node`, if it had none. Its peers then learn that their connections are
    /// gone.
    pub(in crate::sim) fn restore_power(&mut self, node: NodeId) {
        let machine = self.processes.with_colocated(NodeSet::only(node));
        for (at, parcel) in self.network.power_on(machine, self.now) {
            self.queue.push(at, QueuedEvent::Message(parcel));
        }
    }

    /// Applies a fault to each broker of a rack on which it can have an effect.
    pub(in crate::sim) fn fault_rack(&mut self, rack: &str, fault: ProcessFault, command: &Command, cause: EventId) {
        let members = self
            .cluster_brokers()
            .filter(|broker| self.setup.rack_of(*broker) == Some(rack));
        let (concerned, others): (Vec<NodeId>, Vec<NodeId>) = members
            .map(NodeId::from)
            .partition(|node| self.why_not(*node, fault).is_none());
        if concerned.is_empty() {
            let why = others.first().and_then(|node| self.why_not(*node, fault));
            return self.had_no_effect(command, why.unwrap_or("no broker is in that rack"));
        }
        concerned.into_iter().for_each(|node| self.fault(node, fault, cause));
    }
}
