//! Faults for a script that tests an unknown real application: they need no knowledge of which broker it writes to, or
//! of what has failed before.

use super::Externals;
use crate::base::{NodeId, NodeSet, TopicIndex};
use crate::command::{LeaderFault, ProcessFault};
use crate::sim::{Command, ProcessState, World};

impl World {
    /// Applies a fault to the leader of the partition that a real client wrote to last. Before any such write, uses the
    /// first partition of the first topic.
    pub(in crate::sim) fn fault_leader(&mut self, fault: LeaderFault, command: &Command) {
        let first = || Some(self.trace.statistics.id(TopicIndex::FIRST)?.partition_at(0));
        let partition = self.externals.last_written.or_else(first);
        let Some(node) = partition.and_then(|id| self.image().leader(id)).map(NodeId::from) else {
            return self.had_no_effect(command, "there is no partition with a leader");
        };
        let of_process = |fault| Command::Process { node, fault };
        self.execute(&match fault {
            LeaderFault::Crash => of_process(ProcessFault::Crash),
            LeaderFault::Stop => of_process(ProcessFault::Stop),
            LeaderFault::Pause => of_process(ProcessFault::Pause),
            LeaderFault::LoseDisk => of_process(ProcessFault::LoseDisk),
            LeaderFault::Isolate => {
                let same_process = self.processes.with_colocated(NodeSet::only(node));
                Command::Cut {
                    from: NodeSet::only(node),
                    to: self.servers().filter(|other| !same_process.contains(*other)).collect(),
                    both_ways: true,
                }
            }
        });
    }

    /// Heals the network and the remote store, lets lagging brokers catch up, and starts or resumes each broker and
    /// controller that needs it.
    pub(in crate::sim) fn recover(&mut self, command: &Command) {
        let before = self.trace.count();
        if !self.network.is_sound() {
            self.execute(&Command::Heal);
        }
        if self.remote_store.has_fault() {
            self.execute(&Command::StoreWorks);
        }
        if self.has_fallen_behind() {
            self.execute(&Command::CatchUp);
        }
        for node in self.servers().collect::<Vec<_>>() {
            let fault = match self.process_state(node) {
                ProcessState::Running | ProcessState::ShuttingDown | ProcessState::Removed => continue,
                ProcessState::Paused => ProcessFault::Resume,
                _ => ProcessFault::Start,
            };
            self.execute(&Command::Process { node, fault });
        }
        if self.trace.count() == before {
            self.had_no_effect(command, "all brokers and controllers run, and the network has no fault");
        }
    }

    /// Makes each connected client that has written lose its next acknowledgement. Without such a client, the first one
    /// that gets an acknowledgement loses it.
    pub(in crate::sim) fn lose_answer(&mut self, command: &Command) {
        if !self.setup.serves_clients {
            return self.had_no_effect(command, "only real clients can lose an answer: see partitura serve");
        }
        let externals = &mut *self.externals;
        externals.next_loses_answer = true;
        for socket in externals.sockets.values() {
            let client = &mut externals.clients[usize::from(socket.client) - 1];
            if client.acknowledged > 0 {
                client.loses_answer = true;
                externals.next_loses_answer = false;
            }
        }
    }

    /// Whether an injected fault still waits to drop an acknowledgement to a real client.
    #[must_use]
    pub fn waits_to_lose_answer(&self) -> bool {
        self.externals.next_loses_answer || self.externals.clients.iter().any(|client| client.loses_answer)
    }

    /// The state of a node's process. A node that cannot have faults is always `Running`.
    #[must_use]
    pub fn process_state(&self, node: NodeId) -> ProcessState {
        self.processes
            .of(node)
            .map_or(ProcessState::Running, |process| process.state)
    }

    fn servers(&self) -> impl Iterator<Item = NodeId> {
        let brokers = self.brokers().map(|broker| NodeId::from(broker.id()));
        brokers.chain((1..=self.setup.controllers).map(NodeId::Controller))
    }
}

impl Externals {
    /// Returns whether to drop the acknowledgement for this client, and clears the fault so that it applies only once.
    pub(super) fn take_response_loss(&mut self, client: u8) -> bool {
        std::mem::take(&mut self.client(client).loses_answer) || std::mem::take(&mut self.next_loses_answer)
    }
}
