//! Fault injection for processes: crash, stop, pause and restart, and the closed connections that the peers notice.
//!
//! A restarted consumer is a new process with the same number, the same group and the same `group.instance.id`; its
//! memory is empty. Only its random stream continues, so that a restart does not repeat earlier draws.

use super::network::link::Parcel;
use super::network::{Impairment, Network};
use super::nodes::Node;
use super::post;
use super::processes::{Delivery, Process, Reachability, Resident, WaitingInput};
use super::queue::QueuedEvent;
use crate::apps::command::AppCommand;
use crate::base::{BrokerId, EventId, NodeId, NodeSet, System};
use crate::command::ProcessFault;
use crate::node::{CoordinatorTimer, Input, NodeCommand, Timer};
use crate::sim::start::bootstrap;
use crate::sim::{CutView, ProcessState, World};
use crate::trace::Fact;
use crate::wire::{Channel, Message, RequestBody};
use tiny_sort::stable::sort_by_key;

impl World {
    /// Applies a fault to the process of `node`. Ignores faults that make no sense, such as starting a running process.
    pub(in crate::sim) fn fault(&mut self, node: NodeId, fault: ProcessFault, cause: EventId) {
        if node == NodeId::System(System::Pulsar) {
            // Pulsar has no process here. It can only be crashed, and another of its brokers takes over by itself.
            if fault == ProcessFault::Crash {
                self.tell_app(node, AppCommand::Crash, cause);
            }
            return;
        }
        let Some(process) = self.processes.of(node) else { return };
        let state = process.state;
        let is_up = process.is_up();
        let is_closing_consumer = process.is_closing_consumer();
        // `touched` lists the nodes that this step changes. The residents are the nodes in the process.
        let residents = process.residents.iter().map(|resident| resident.node);
        self.touched = self.touched.union(residents.collect());
        // A stop cancels a start that was waiting for the process to end.
        if fault == ProcessFault::Stop {
            self.change(node, |process| process.pending_start = None);
        }

        match fault {
            ProcessFault::Crash if is_up => self.kill(node, ProcessState::Crashed, cause),
            ProcessFault::LoseDisk if state != ProcessState::DiskLost => self.lose_disk(node, cause),
            ProcessFault::PowerCut if state != ProcessState::PoweredOff => self.cut_power(node, cause),
            // A paused process stops once it resumes.
            ProcessFault::Stop if state == ProcessState::Paused => {
                self.change(node, |process| process.pending_stop = Some(cause));
            }
            ProcessFault::Stop if state == ProcessState::Running => self.stop(node, cause),
            ProcessFault::Pause if is_up && state != ProcessState::Paused => self.pause(node, cause),
            ProcessFault::Resume if state == ProcessState::Paused => self.resume(node, cause),
            // A consumer that is closing starts again once it has exited.
            ProcessFault::Start if is_closing_consumer => {
                self.change(node, |process| process.pending_start = Some(cause));
            }
            ProcessFault::Start if !is_up => self.start_again(node, cause),
            _ => {}
        }
        // The removal of a broker or a redeployment may have waited for this process to end.
        self.finish_removals();
        self.finish_redeployments();
        self.account_for_availability();
    }

    fn change(&mut self, node: NodeId, change: impl FnOnce(&mut Process)) {
        if let Some(process) = self.processes.of_mut(node) {
            change(process);
        }
    }

    pub(in crate::sim) fn enter(&mut self, node: NodeId, state: ProcessState) {
        let now = self.now;
        self.change(node, |process| process.enter(state, now));
    }

    /// The running nodes in the process of `node`, the broker first.
    fn residents(&self, node: NodeId) -> Vec<NodeId> {
        let process = self.processes.of(node);
        let residents = process.into_iter().flat_map(|process| &process.residents);
        residents
            .filter(|resident| resident.is_there())
            .map(|resident| resident.node)
            .collect()
    }

    /// Ends all nodes in the process of `node` at once, as `kill -9` does, and leaves the process in `state`. Messages
    /// that were already sent still arrive, and the operating system closes the sockets.
    pub(in crate::sim) fn kill(&mut self, node: NodeId, state: ProcessState, cause: EventId) {
        let residents = self.residents(node);
        self.enter(node, state);
        self.change(node, |process| {
            process.waiting.clear();
            process.pending_stop = None;
            process.pending_start = None;
        });
        for resident in &residents {
            let died = self.trace.record(self.now, *resident, cause, Fact::ProcessCrashed);
            self.mark_dead(*resident, died);
        }
        let is_clean_shutdown = false;
        for resident in residents {
            self.close_sockets(resident);
            self.tell_killed(resident, is_clean_shutdown);
        }
    }

    /// Deletes the broker's log directories. A controller's metadata log is on another disk (`metadata.log.dir`).
    fn lose_disk(&mut self, node: NodeId, cause: EventId) {
        let broker = self.processes.of(node).and_then(|process| {
            let mut nodes = process.residents.iter().map(|resident| resident.node);
            nodes.find_map(broker_of)
        });
        if self.processes.of(node).is_some_and(Process::is_up) {
            self.kill(node, ProcessState::Crashed, cause);
        }
        let Some(id) = broker else { return };
        self.enter(node, ProcessState::DiskLost);
        // If the command has just killed the broker, that crash is the direct cause. It is then the later event, and so
        // has the higher id.
        let cause = self
            .processes
            .resident(id.into())
            .map_or(cause, |resident| resident.died.max(cause));
        self.trace.record(self.now, id.into(), cause, Fact::DiskLost);
        if let Some((Node::Broker(broker), _)) = self.nodes.get(id.into()) {
            broker.lose_disk();
        }
    }

    /// SIGTERM: stops the broker first, then the controller of the same process (`KafkaRaftServer.shutdown`). A
    /// consumer's application finishes its poll, and calls `close()`.
    fn stop(&mut self, node: NodeId, cause: EventId) {
        self.enter(node, ProcessState::ShuttingDown);
        if let Some(first) = self.residents(node).first() {
            let command = match first {
                NodeId::Consumer(_) | NodeId::ShareConsumer(_) => NodeCommand::Close,
                _ => NodeCommand::ShutDown,
            };
            self.send_command(*first, command, cause);
        }
    }

    /// Handles the exit of a node: closes its sockets, then stops the next node of its process, or ends the process.
    pub(in crate::sim) fn exited(&mut self, node: NodeId, cause: EventId) {
        if !self.processes.resident(node).is_some_and(Resident::is_there) {
            return;
        }
        let stopped = self.trace.record(self.now, node, cause, Fact::ProcessStopped);
        self.mark_dead(node, stopped);
        self.close_sockets(node);
        // The node drops the state in its memory.
        let is_clean_shutdown = true;
        self.tell_killed(node, is_clean_shutdown);
        if self.residents(node).is_empty() {
            self.enter(node, ProcessState::Stopped);
            let pending_start = self.processes.of_mut(node).and_then(|it| it.pending_start.take());
            if let Some(cause) = pending_start {
                // Only a consumer has a pending start. The last node to exit may be the producer in its process (its
                // relay), which has the same number.
                self.start_again(NodeId::Consumer(node.number()), cause);
            }
        } else {
            // `stop` acts on the process, and asks the first of its remaining nodes to shut down.
            self.stop(node, stopped);
        }
        self.finish_removals();
        self.finish_redeployments();
        self.account_for_availability();
    }

    /// SIGSTOP, or a long garbage collection: the peers get no notice.
    fn pause(&mut self, node: NodeId, cause: EventId) {
        // The controller may resume later, and still consider itself active.
        for resident in self.residents(node) {
            if let NodeId::Controller(number) = resident {
                self.remember_image(number);
            }
        }
        self.change(node, |process| process.before_pause = process.state);
        self.enter(node, ProcessState::Paused);
        self.freeze_counterparts(node, true, cause);
        for resident in self.residents(node) {
            self.trace.record(self.now, resident, cause, Fact::ProcessPaused);
        }
    }

    /// SIGCONT: the process handles the inputs that arrived during the pause.
    fn resume(&mut self, node: NodeId, cause: EventId) {
        let Some(process) = self.processes.of_mut(node) else {
            return;
        };
        let state = process.before_pause;
        let mut waiting = Vec::from(std::mem::take(&mut process.waiting));
        let pending_stop = process.pending_stop.take();
        self.enter(node, state);
        // A consumer's counterparts at other message brokers, such as RabbitMQ, resume with it.
        self.freeze_counterparts(node, false, cause);
        for resident in self.residents(node) {
            self.trace.record(self.now, resident, cause, Fact::ProcessResumed);
        }

        // Session timeouts come first, then messages, and then all other inputs.
        sort_by_key(&mut waiting, |waiting| match waiting.input {
            // The group coordinator's timer has a thread of its own. On Kafka 4.4.0 it beat the waiting heartbeats.
            Delivery::ToNode(Input::Timer(Timer::Coordinator(CoordinatorTimer::Session { .. }))) => 0,
            // A client reads its sockets before it checks timeouts, so a response that has arrived is not late
            // (`NetworkClient.poll`: completed receives come before timed-out requests).
            Delivery::ToNode(Input::Message { .. }) => 1,
            _ => 2,
        });
        for WaitingInput {
            node,
            incarnation,
            input,
            cause,
        } in waiting
        {
            // An earlier input may have ended the node. This one has already arrived, so it opens no new connection.
            let connects = false;
            if self.processes.reach(node, incarnation, connects) == Reachability::Handled {
                match input {
                    Delivery::ToNode(input) => self.hand_over(node, input, cause),
                    Delivery::ToApp(command) => self.tell_app(node, command, cause),
                }
            }
        }

        // The process may have ended meanwhile, if it was already shutting down.
        let runs = self
            .processes
            .of(node)
            .is_some_and(|process| process.state == ProcessState::Running);
        if runs && let Some(cause) = pending_stop {
            self.stop(node, cause);
        }
    }

    /// Restarts a process, with a new incarnation for each of its nodes. The controller starts first, as in
    /// `KafkaRaftServer.startup`.
    fn start_again(&mut self, node: NodeId, cause: EventId) {
        self.enter(node, ProcessState::Running);
        self.restore_power(node);
        // A consumer that was closed to make its group smaller counts as a member again.
        self.back_in_group(node);
        let Some(process) = self.processes.of_mut(node) else {
            return;
        };
        for resident in &mut process.residents {
            resident.incarnation += 1;
        }

        // The nodes of a process are listed with the broker first, so start them in reverse.
        let residents: Vec<NodeId> = process.residents.iter().rev().map(|resident| resident.node).collect();
        for node in residents {
            if !self.processes.is_there(node) {
                // The controller could not start, and has taken the broker down with it.
                break;
            }
            // The disk may have changed while the broker was down.
            if let NodeId::Broker(n) = node {
                let bytes_per_s = self.disk_of(BrokerId(n));
                if let Some((Node::Broker(broker), _)) = self.nodes.get(node) {
                    broker.set_initial_disk_rate(bytes_per_s);
                }
            }
            self.hand_over(node, Input::Start, cause);
            // The run's topics may not exist yet, so the new process is asked for them again.
            if matches!(node, NodeId::Controller(_)) {
                for topic in self.topics_wanted() {
                    if !self.topic_names.contains(&topic.name) {
                        self.send_command(node, NodeCommand::CreateTopic(topic.into()), cause);
                    }
                }
            }
        }
    }

    /// Ends the current incarnation of a node.
    fn mark_dead(&mut self, node: NodeId, died: EventId) {
        if let Some(resident) = self.processes.resident_mut(node) {
            resident.incarnation += 1;
            resident.died = died;
        }
    }

    /// Makes a node that has ended drop the state in its memory. `clean` is true if it has shut down in order.
    fn tell_killed(&mut self, node: NodeId, clean: bool) {
        if let NodeId::Controller(number) = node {
            // The world keeps the latest metadata, which would otherwise die with the controller.
            self.remember_image(number);
        }
        if let NodeId::Relay(number) = node {
            // A relay is the producer in a consumer's process. A new one without state replaces it.
            return self.forget_relay(number);
        }
        if let NodeId::Producer(_) = node {
            let died = self.processes.resident(node).map_or(0, |resident| resident.died);
            return self.visit(node, died, |node, _, ctx| {
                if let Node::Producer(application, producer) = node {
                    application.killed(producer, ctx);
                }
            });
        }
        if node == NodeId::System(System::Connect) {
            self.lose_connect_worker(clean);
        }

        let bootstrap = bootstrap(&self.setup);
        match self.nodes.get(node) {
            Some((Node::Broker(broker), _)) => broker.killed(clean),
            Some((Node::Controller(controller), _)) => controller.killed(),
            Some((Node::Consumer(app), _)) => app.killed(node.number(), bootstrap),
            Some((Node::System(system), _)) => system.killed(),
            Some((Node::ShareConsumer(app), _)) => app.killed(node.number(), bootstrap),
            _ => {}
        }
        if let NodeId::Consumer(number) = node {
            // Other consumers must not wait behind its calls for the lock of the sink.
            self.release_sink_lock(number);
        }
    }

    /// Drops a dead consumer's calls from the queue for its sink's lock, and tells those behind them.
    fn release_sink_lock(&mut self, consumer: u8) {
        let node = NodeId::Consumer(consumer);
        let Some(group) = self.application_of(node) else { return };
        let died = self.processes.resident(node).map_or(0, |resident| resident.died);
        for other in self.downstreams[group].lock.drop_calls_of(consumer, self.now) {
            self.send_app_command(NodeId::Consumer(other), AppCommand::LockMovedUp, died);
        }
    }

    /// Closes all connections of a dead node. Each peer gets a disconnect, after the messages that were sent before.
    fn close_sockets(&mut self, node: NodeId) {
        let died = self.processes.resident(node).map_or(0, |resident| resident.died);
        for (peer, channel) in self.network.close(node) {
            self.close_connection(node, peer, channel, died);
        }
        self.close_external_sockets(node, None, died);
    }

    fn close_connection(&mut self, from: NodeId, to: NodeId, channel: Channel, cause: EventId) {
        self.send_from_machine(from, to, Message::Disconnect(channel), cause);
    }

    /// Lets the machine of a frozen broker accept a simulated client's connection, as its kernel would.
    fn accept_connection(&mut self, server: NodeId, client: NodeId, channel: Channel, cause: EventId) {
        let has_setup_timeout = !matches!(
            client,
            NodeId::Broker(_) | NodeId::External(_) | NodeId::System(System::Link)
        );
        if has_setup_timeout && broker_of(server).is_some() {
            self.send_from_machine(server, client, Message::Accepted(channel), cause);
        }
    }

    /// Sends a message that comes from a node's operating system, and not from its process.
    fn send_from_machine(&mut self, from: NodeId, to: NodeId, message: Message, cause: EventId) {
        let bytes = message.wire_bytes();
        let parcel = Parcel {
            from,
            to,
            message,
            cause,
            sent: self.now,
            incarnation: self.processes.incarnation(to),
        };
        post(&mut self.network, &mut self.queue, parcel, bytes, Network::hold);
    }

    /// Handles a message that has arrived.
    pub(in crate::sim) fn arrive(&mut self, parcel: Parcel) {
        let Parcel {
            from,
            to,
            message,
            cause,
            incarnation,
            ..
        } = parcel;
        // A request can open a connection, so it can reach a node that has restarted since it was sent. A disconnect
        // follows the requests of its connection, so it must reach the same incarnation.
        let connects = matches!(message, Message::Request(_) | Message::Disconnect(_));
        match (self.processes.reach(to, incarnation, connects), message) {
            (Reachability::Handled, message) => self.hand_over(to, Input::Message { from, message }, cause),
            // The process is paused, but its operating system still accepts connections.
            (Reachability::Waits, message) => {
                if let Message::Request(request) = &message {
                    self.accept_connection(to, from, request.channel, cause);
                }
                self.wait(to, Input::Message { from, message }, cause);
            }
            // `Void`: the message is for an earlier incarnation. `Refused`: the node is down, since the event `died`.
            (Reachability::Void | Reachability::Refused(_), Message::Disconnect(channel)) => {
                self.network.never_heard(from, to, channel);
            }
            (Reachability::Refused(died), Message::Request(request)) => {
                // A `Socket` is the connection of a real client.
                if let Channel::Socket(socket) = request.channel {
                    self.close_external_sockets(to, Some(socket), died);
                } else if self.network.refuse(from, to, request.channel) {
                    // Only the first refused request of a connection leads to a disconnect.
                    self.close_connection(to, from, request.channel, died);
                }
            }
            (Reachability::Void | Reachability::Refused(_), _) => {}
        }
    }

    /// Sends a command to a node. The command waits if the node is paused, and is dropped if the node is dead.
    pub(in crate::sim) fn send_command(&mut self, node: NodeId, command: NodeCommand, cause: EventId) {
        let input = Input::Command(command);
        match self.processes.reach(node, self.processes.incarnation(node), false) {
            Reachability::Handled => self.tell(node, input, cause),
            Reachability::Waits => self.wait(node, input, cause),
            Reachability::Void | Reachability::Refused(_) => {}
        }
    }

    /// Like [`World::send_command`], for the node's application.
    pub(in crate::sim) fn send_app_command(&mut self, node: NodeId, command: AppCommand, cause: EventId) {
        // The workload of a dead producer can change, and its next process must know.
        if matches!(node, NodeId::Producer(_)) && !matches!(command, AppCommand::Send { .. }) {
            return self.tell_app(node, command, cause);
        }
        match self.processes.reach(node, self.processes.incarnation(node), false) {
            Reachability::Handled => self.tell_app(node, command, cause),
            Reachability::Waits => self.keep_until_resumed(node, Delivery::ToApp(command), cause),
            Reachability::Void | Reachability::Refused(_) => {}
        }
    }

    /// Keeps an input until the paused process resumes.
    pub(in crate::sim) fn wait(&mut self, node: NodeId, input: Input, cause: EventId) {
        self.keep_until_resumed(node, Delivery::ToNode(input), cause);
    }

    fn keep_until_resumed(&mut self, node: NodeId, input: Delivery, cause: EventId) {
        let incarnation = self.processes.incarnation(node);
        self.change(node, |process| {
            process.waiting.push_back(WaitingInput {
                node,
                incarnation,
                input,
                cause,
            });
        });
    }

    /// Delivers an input to a node, after updating what the world tracks of connections and heartbeats.
    pub(in crate::sim) fn hand_over(&mut self, to: NodeId, input: Input, cause: EventId) {
        // A real client is outside the simulation, and gets only messages.
        if let NodeId::External(_) = to {
            if let Input::Message { message, .. } = input {
                self.deliver_to_external(message, cause);
            }
            return;
        }
        if let Input::Message { from, message } = &input {
            match (message, to) {
                // Nothing gets through a real client's connection once the broker has closed it.
                (Message::Request(_), _) if message.socket().is_some_and(|id| self.is_socket_closed(id)) => return,
                (Message::Disconnect(channel), _) => self.network.heard(*from, to, *channel),
                (Message::Request(request), NodeId::Controller(controller)) => {
                    let is_sign_of_life = matches!(
                        request.body,
                        RequestBody::BrokerHeartbeat(_) | RequestBody::BrokerRegistration(_)
                    );
                    if is_sign_of_life {
                        self.note_heard(controller, *from);
                    }
                }
                _ => {}
            }
        }
        self.tell(to, input, cause);
    }

    /// Cuts the network. Messages that are already in flight across the cut are held, too.
    pub(in crate::sim) fn cut(&mut self, from: NodeSet, to: NodeSet) {
        // A cut affects whole machines, so it includes the nodes that share a process with these.
        let whole_from = self.processes.with_colocated(from);
        let whole_to = self.processes.with_colocated(to);
        self.network.cut(CutView { from, to }, whole_from, whole_to);
        let network = &self.network;
        let caught = self
            .queue
            .take_out(|due| matches!(due, QueuedEvent::Message(parcel) if network.is_cut(parcel.from, parcel.to)));
        for due in caught {
            if let QueuedEvent::Message(parcel) = due {
                self.network.hold(parcel);
            }
        }
        self.account_for_availability();
    }

    /// Adds delay and loss to the links between two sets of nodes.
    pub(in crate::sim) fn impair(&mut self, impairment: Impairment) {
        self.network.impair(Impairment {
            from: self.processes.with_colocated(impairment.from),
            to: self.processes.with_colocated(impairment.to),
            ..impairment
        });
    }

    /// Ends all network faults. Messages that were held arrive.
    pub(in crate::sim) fn heal(&mut self) {
        for (at, parcel) in self.network.heal(self.now) {
            self.queue.push(at, QueuedEvent::Message(parcel));
        }
        self.account_for_availability();
    }
}

fn broker_of(node: NodeId) -> Option<BrokerId> {
    match node {
        NodeId::Broker(n) => Some(BrokerId(n)),
        _ => None,
    }
}

#[cfg(test)]
mod tests;
