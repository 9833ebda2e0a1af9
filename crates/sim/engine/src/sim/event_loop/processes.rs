//! The processes of brokers, controllers and clients: their states, and the incarnations of the nodes in them.
//!
//! **Invariant:** this module only tracks which nodes are running; `faults` carries out the consequences.

use crate::apps::command::AppCommand;
use crate::base::{BrokerId, EventId, Micros, NodeId, NodeSet, System};
use crate::node::Input;
use crate::setup::Setup;
use crate::wire::Message;
use std::collections::VecDeque;

/// State of a process.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
#[allow(missing_docs)] // Plain data.
pub enum ProcessState {
    #[default]
    Running,
    /// Running, in a controlled shutdown.
    ShuttingDown,
    /// Ended by a clean shutdown.
    Stopped,
    /// Killed.
    Crashed,
    /// Killed, and its log directories are lost.
    DiskLost,
    /// Suspended (SIGSTOP).
    Paused,
    /// The machine of the process has no power.
    PoweredOff,
    /// A broker that was taken out of the cluster.
    Removed,
}

/// A counter of the starts and deaths of a node: even while the node runs, odd while it is dead. Inputs for an earlier
/// incarnation are dropped.
pub(in crate::sim) type Incarnation = u32;

/// All processes that can have faults, in this order: the brokers, the controllers with their own process, the
/// producers, the systems, the share consumers, and all consumers that ever started.
#[derive(Debug, Clone)]
pub(crate) struct Processes {
    all: Vec<Process>,
    brokers: u8,
    controllers: u8,
    producers: u8,
    consumers: u8,
    /// The systems around Kafka that run in a process of their own. Their processes come after those of the
    /// producers.
    systems: Vec<System>,
    /// Number of share consumers. Their processes come before those of the consumers.
    share_consumers: u8,
    /// Whether controller *n* shares a process with broker *n*.
    combined: bool,
}

/// A process, and the nodes in it.
#[derive(Debug, Clone)]
pub(crate) struct Process {
    pub(crate) state: ProcessState,
    pub(crate) since_us: Micros,
    /// The state before the process was paused.
    pub(in crate::sim) before_pause: ProcessState,
    /// The event of a stop signal that arrived during a pause. The process stops when it resumes.
    pub(in crate::sim) pending_stop: Option<EventId>,
    /// The event of a start that was requested while a consumer was shutting down. It starts when it has stopped.
    pub(in crate::sim) pending_start: Option<EventId>,
    /// The nodes in the process, the broker first.
    pub(in crate::sim) residents: Vec<Resident>,
    /// Inputs that arrived during a pause. Bounded by the requests that peers have in flight: after a timeout, they
    /// close the connection.
    pub(in crate::sim) waiting: VecDeque<WaitingInput>,
}

/// A simulated node that runs inside a process, with its incarnation.
#[derive(Debug, Clone)]
pub(in crate::sim) struct Resident {
    pub(in crate::sim) node: NodeId,
    pub(in crate::sim) incarnation: Incarnation,
    /// The event that ended the node's last incarnation.
    pub(in crate::sim) died: EventId,
}

/// An input that a paused process handles when it resumes.
#[derive(Debug, Clone)]
pub(in crate::sim) struct WaitingInput {
    pub(in crate::sim) node: NodeId,
    pub(in crate::sim) incarnation: Incarnation,
    pub(in crate::sim) input: Delivery,
    pub(in crate::sim) cause: EventId,
}

/// An input for a node, or a command for its application.
#[derive(Debug, Clone)]
pub(in crate::sim) enum Delivery {
    ToNode(Input),
    ToApp(AppCommand),
}

/// Whether a message or a timer reaches its node, given the state of the node's process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::sim) enum Reachability {
    /// The node handles the input now.
    Handled,
    /// The input waits until the process resumes.
    Waits,
    /// The input is dropped, because it was for an earlier incarnation.
    Void,
    /// The connection is refused, because the node died at this event.
    Refused(EventId),
}

impl Resident {
    pub(in crate::sim) fn is_there(&self) -> bool {
        self.incarnation.is_multiple_of(2)
    }
}

impl Process {
    /// Creates a running process that hosts these nodes, such as a broker and a controller in combined mode.
    fn new(residents: Vec<NodeId>) -> Self {
        let resident = |node| Resident {
            node,
            incarnation: 0,
            // The event of the last death. 0 stands for none.
            died: 0,
        };
        Self {
            state: ProcessState::Running,
            since_us: 0,
            before_pause: ProcessState::Running,
            pending_stop: None,
            pending_start: None,
            residents: residents.into_iter().map(resident).collect(),
            waiting: VecDeque::new(),
        }
    }

    pub(in crate::sim) fn enter(&mut self, state: ProcessState, now: Micros) {
        self.state = state;
        self.since_us = now;
    }

    /// Whether this is a consumer that is shutting down. That takes as long as the rest of its poll.
    pub(in crate::sim) fn is_closing_consumer(&self) -> bool {
        let is_consumer = |resident: &Resident| matches!(resident.node, NodeId::Consumer(_));
        self.state == ProcessState::ShuttingDown && self.residents.iter().any(is_consumer)
    }

    /// Returns whether the process exists, running or paused.
    pub(in crate::sim) fn is_up(&self) -> bool {
        matches!(
            self.state,
            ProcessState::Running | ProcessState::ShuttingDown | ProcessState::Paused
        )
    }
}

impl Processes {
    /// Creates the processes that exist from the start, in the order that [`Self::indices_of`] relies on.
    pub(in crate::sim) fn new(setup: &Setup) -> Self {
        // In combined mode, the first brokers each share their process with a controller.
        let has_controller = |n| setup.combined && n <= setup.controllers;
        let brokers = (1..=setup.brokers).map(|n| {
            let controller = has_controller(n).then_some(NodeId::Controller(n));
            [NodeId::Broker(n)].into_iter().chain(controller).collect()
        });
        let dedicated = if setup.combined { 0 } else { setup.controllers };
        let controllers = (1..=dedicated).map(|n| vec![NodeId::Controller(n)]);
        let producers = (1..=setup.producer_count()).map(|n| vec![NodeId::Producer(n)]);
        let share_consumers = (1..=setup.share_consumer_count()).map(|n| vec![NodeId::ShareConsumer(n)]);
        let mut systems = System::ALL.to_vec();
        systems.retain(|system| system.is_process() && setup.systems.has(*system));
        let of_systems = systems.iter().map(|system| vec![NodeId::System(*system)]);
        Self {
            all: brokers
                .chain(controllers)
                .chain(producers)
                .chain(of_systems)
                .chain(share_consumers)
                .map(Process::new)
                .collect(),
            systems,
            share_consumers: setup.share_consumer_count(),
            brokers: setup.brokers,
            controllers: setup.controllers,
            producers: setup.producer_count(),
            // A consumer's process is added when it first starts.
            consumers: 0,
            combined: setup.combined,
        }
    }

    /// Adds the process of the next consumer. `residents` are its nodes, the consumer first.
    pub(in crate::sim) fn add_consumer(&mut self, residents: Vec<NodeId>) {
        self.consumers = self.consumers.saturating_add(1);
        self.all.push(Process::new(residents));
    }

    /// Sets whether the process of a stopped consumer has a relay when it starts again.
    pub(in crate::sim) fn set_relay(&mut self, consumer: u8, has_relay: bool) {
        let Some(process) = self.of_mut(NodeId::Consumer(consumer)) else {
            return;
        };
        process.residents.truncate(1);
        if has_relay {
            process.residents.push(Resident {
                node: NodeId::Relay(consumer),
                ..process.residents[0]
            });
        }
    }

    /// Adds the process of the next broker.
    pub(in crate::sim) fn add_broker(&mut self, now: Micros) {
        let mut process = Process::new(vec![NodeId::Broker(self.brokers + 1)]);
        process.since_us = now;
        self.all.insert(self.brokers.into(), process);
        self.brokers += 1;
    }

    /// Adds the process of the next producer.
    pub(in crate::sim) fn add_producer(&mut self) {
        let index = self.servers() + usize::from(self.producers);
        self.producers += 1;
        self.all
            .insert(index, Process::new(vec![NodeId::Producer(self.producers)]));
    }

    /// The number of processes of brokers and controllers.
    fn servers(&self) -> usize {
        let dedicated = if self.combined { 0 } else { self.controllers };
        usize::from(self.brokers) + usize::from(dedicated)
    }

    /// Adds the process of a system that the run did not have at its start.
    pub(in crate::sim) fn add_system(&mut self, system: System, now: Micros) {
        let mut process = Process::new(vec![NodeId::System(system)]);
        process.since_us = now;
        let clients = usize::from(self.consumers) + usize::from(self.share_consumers);
        self.all.insert(self.all.len() - clients, process);
        self.systems.push(system);
    }

    /// The index of a node's process, and the node's index in it. `None` for a node without a process.
    fn indices_of(&self, node: NodeId) -> Option<(usize, usize)> {
        // The order of the processes is: brokers, dedicated controllers, producers, systems, share consumers,
        // consumers. A combined controller is the second node of its broker's process, and a relay that of its
        // consumer's.
        let index = |n: u8, max: u8| (1..=max).contains(&n).then(|| usize::from(n) - 1);
        let first_consumer = || self.all.len() - usize::from(self.consumers);
        match node {
            NodeId::Broker(n) => Some((index(n, self.brokers)?, 0)),
            NodeId::Controller(n) if self.combined => Some((index(n, self.controllers)?, 1)),
            NodeId::Controller(n) => Some((index(n, self.controllers)? + usize::from(self.brokers), 0)),
            NodeId::Producer(n) => Some((index(n, self.producers)? + self.servers(), 0)),
            NodeId::ShareConsumer(n) => {
                let first = first_consumer() - usize::from(self.share_consumers);
                Some((index(n, self.share_consumers)? + first, 0))
            }
            NodeId::System(system) => {
                let first = first_consumer() - usize::from(self.share_consumers) - self.systems.len();
                Some((self.systems.iter().position(|known| *known == system)? + first, 0))
            }
            NodeId::Consumer(n) => Some((index(n, self.consumers)? + first_consumer(), 0)),
            NodeId::Relay(n) => Some((index(n, self.consumers)? + first_consumer(), 1)),
            _ => None,
        }
    }

    /// Returns the process of a node, or `None` if the node cannot have faults.
    pub(crate) fn of(&self, node: NodeId) -> Option<&Process> {
        self.indices_of(node).map(|(process, _)| &self.all[process])
    }

    /// Returns the process of a node, or `None` if the node cannot have faults.
    pub(in crate::sim) fn of_mut(&mut self, node: NodeId) -> Option<&mut Process> {
        self.indices_of(node).map(|(process, _)| &mut self.all[process])
    }

    pub(in crate::sim) fn resident(&self, node: NodeId) -> Option<&Resident> {
        self.indices_of(node)
            .and_then(|(process, index)| self.all[process].residents.get(index))
    }

    pub(in crate::sim) fn resident_mut(&mut self, node: NodeId) -> Option<&mut Resident> {
        let (process, index) = self.indices_of(node)?;
        self.all[process].residents.get_mut(index)
    }

    /// The current incarnation of a node.
    pub(in crate::sim) fn incarnation(&self, node: NodeId) -> Incarnation {
        self.resident(node).map_or(0, |resident| resident.incarnation)
    }

    /// Decides what happens to an input that is due now, and was sent or scheduled in `incarnation` of the node. If the
    /// input `connects` and was sent while the node was dead, it reaches the node's next incarnation, or is refused if
    /// that has not begun. It never reaches a later one, because a death closes all connections.
    pub(in crate::sim) fn reach(&self, node: NodeId, incarnation: Incarnation, connects: bool) -> Reachability {
        let Some((process, index)) = self.indices_of(node) else {
            return Reachability::Handled;
        };
        let process = &self.all[process];
        let Some(resident) = process.residents.get(index) else {
            return Reachability::Void;
        };

        // An incarnation counts starts and deaths: it is even while the node runs, and odd while it is dead.
        let was_dead = !incarnation.is_multiple_of(2);
        let is_next_incarnation = connects && was_dead && resident.incarnation == incarnation + 1;
        let is_addressed = resident.incarnation == incarnation || is_next_incarnation;
        match (resident.is_there(), is_addressed) {
            (true, true) if process.state == ProcessState::Paused => Reachability::Waits,
            (true, true) => Reachability::Handled,
            (false, true) if connects => Reachability::Refused(resident.died),
            _ => Reachability::Void,
        }
    }

    /// Returns the messages from `sender` that a paused node handles when it resumes.
    pub(in crate::sim) fn waiting_messages(&self, sender: NodeId, node: NodeId) -> impl Iterator<Item = &Message> {
        let inputs = self.of(node).into_iter().flat_map(|process| &process.waiting);
        inputs.filter_map(move |waiting| match &waiting.input {
            Delivery::ToNode(Input::Message { from, message }) if (*from, waiting.node) == (sender, node) => {
                Some(message)
            }
            _ => None,
        })
    }

    /// Returns whether a node handles inputs now.
    pub(in crate::sim) fn is_running(&self, node: NodeId) -> bool {
        let Some((process, index)) = self.indices_of(node) else {
            return true;
        };
        let process = &self.all[process];
        let is_there = process.residents.get(index).is_some_and(Resident::is_there);
        is_there && process.state != ProcessState::Paused
    }

    /// Returns whether a node's process is running or paused.
    pub(crate) fn is_there(&self, node: NodeId) -> bool {
        self.resident(node).is_none_or(Resident::is_there)
    }

    /// Returns `set` plus all nodes that share a process with one of its nodes, because a network or power cut affects
    /// the whole machine.
    pub(in crate::sim) fn with_colocated(&self, set: NodeSet) -> NodeSet {
        let affected = self
            .all
            .iter()
            .filter(|process| process.residents.iter().any(|resident| set.contains(resident.node)));
        let nodes = affected.flat_map(|process| process.residents.iter().map(|resident| resident.node));
        set.union(nodes.collect())
    }

    /// The number of the controller that shares a broker's process; `None` if the broker has no controller in its
    /// process.
    pub(crate) fn controller_of(&self, broker: BrokerId) -> Option<u8> {
        (self.combined && broker.0 <= self.controllers).then_some(broker.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const B1: NodeId = NodeId::Broker(1);
    const C1: NodeId = NodeId::Controller(1);

    fn processes(controllers: u8, combined: bool) -> Processes {
        Processes::new(&Setup {
            controllers,
            combined,
            ..Setup::new(1, "topic")
        })
    }

    #[test]
    fn a_controller_has_its_own_process_or_shares_that_of_the_broker_with_its_number() {
        let apart = processes(3, false);
        assert_eq!(
            (apart.all.len(), apart.indices_of(B1), apart.indices_of(C1)),
            (8, Some((0, 0)), Some((3, 0)))
        );
        let together = processes(1, true);
        assert_eq!((together.all.len(), together.indices_of(C1)), (5, Some((0, 1))));
        assert_eq!(together.indices_of(NodeId::Broker(2)), Some((1, 0)));
        assert_eq!([1, 2].map(|n| together.controller_of(BrokerId(n))), [Some(1), None]);
        assert_eq!(
            together.with_colocated(NodeSet::only(B1)),
            [B1, C1].into_iter().collect()
        );
        assert_eq!(apart.with_colocated(NodeSet::only(B1)), NodeSet::only(B1));
    }

    #[test]
    fn a_consumer_has_a_process_once_it_starts() {
        let mut processes = processes(3, true);
        let c = NodeId::Consumer;
        processes.add_consumer(vec![c(1)]);
        processes.add_consumer(vec![c(2)]);
        assert_eq!(
            [c(1), c(2), c(3)].map(|c| processes.indices_of(c)),
            [Some((5, 0)), Some((6, 0)), None]
        );
        assert_eq!(processes.with_colocated(NodeSet::only(c(2))), NodeSet::only(c(2)));
    }

    #[test]
    fn nodes_outside_of_the_setup_have_no_process() {
        let processes = processes(1, false);
        for node in [
            NodeId::Broker(9),
            NodeId::Controller(2),
            NodeId::Broker(0),
            NodeId::Consumer(1),
            NodeId::User,
        ] {
            assert!(processes.of(node).is_none() && processes.resident(node).is_none());
        }
    }

    #[test]
    fn inputs_for_an_earlier_life_are_void() {
        let mut processes = processes(1, false);
        let live =
            |processes: &mut Processes, incarnation| processes.resident_mut(B1).unwrap().incarnation = incarnation;
        assert_eq!(processes.reach(B1, 0, true), Reachability::Handled);
        live(&mut processes, 1);
        processes.resident_mut(B1).unwrap().died = 7;
        assert_eq!(
            processes.reach(B1, 0, true),
            Reachability::Void,
            "its sender is told by the closing"
        );
        assert_eq!(processes.reach(B1, 1, true), Reachability::Refused(7));
        assert_eq!(processes.reach(B1, 1, false), Reachability::Void);
        live(&mut processes, 2);
        assert_eq!(processes.reach(B1, 0, true), Reachability::Void);
        assert_eq!(
            processes.reach(B1, 1, true),
            Reachability::Handled,
            "it came up in time"
        );
        assert_eq!(
            processes.reach(B1, 1, false),
            Reachability::Void,
            "an answer to who is gone"
        );
        live(&mut processes, 4);
        assert_eq!(
            processes.reach(B1, 1, true),
            Reachability::Void,
            "the connection was closed when the second life ended"
        );
        live(&mut processes, 2);
        processes.of_mut(B1).unwrap().state = ProcessState::Paused;
        assert_eq!(processes.reach(B1, 2, false), Reachability::Waits);
        assert_eq!(processes.reach(NodeId::Producer(1), 0, true), Reachability::Handled);
    }
}
