//! The event loop: takes the next input from the queue, hands it to its node, and carries out the node's effects.

mod faults;
mod keyframe;
mod log_memory;
pub(in crate::sim) mod network;
pub(in crate::sim) mod nodes;
mod power;
pub(crate) mod processes;
pub(crate) mod queue;

use super::{Command, World};
use crate::apps::application::Downstream;
use crate::apps::command::AppCommand;
use crate::apps::command::ConsumerFault;
use crate::apps::ctx::AppCtx;
use crate::apps::workload::Subjects;
use crate::base::{Dictionary, EventId, GroupIndex, Micros, NodeId, NodeSet, TopicId, TopicIndex, grown};
use crate::command::ProcessFault;
use crate::local_call::LocalCall;
use crate::node::{AppTimer, Ctx, Input, Shortcut, Timer};
use crate::trace::Fact;
use network::link::Parcel;
use network::{Network, SendOutcome};
use nodes::Node;
use processes::Reachability;
use queue::{Queue, QueuedEvent};
use std::sync::Arc;

impl World {
    /// The time of the next event; `None` if the queue is empty.
    #[must_use]
    pub fn next_event_at(&self) -> Option<Micros> {
        self.queue.next_at()
    }

    /// Number of queued messages and timers.
    #[must_use]
    pub fn pending(&self) -> usize {
        self.queue.len()
    }

    /// Handles the next event, and advances the time to it. Returns `false` if there is none.
    pub fn step(&mut self) -> bool {
        self.send_records(Micros::MAX, 1) == 1 || self.handle_due()
    }

    /// Handles the next queued event, other than the arrival of a new record at a producer. Returns `false` if there is
    /// none.
    fn handle_due(&mut self) -> bool {
        let Some((at, due)) = self.queue.pop() else {
            return false;
        };
        debug_assert!(
            at >= self.now,
            "invariant time-goes-forward is broken, seed {}",
            self.setup.seed
        );
        self.sample_progress(at);
        self.now = at;
        // From time to time, reduce the memory that the simulated logs take.
        if at >= self.next_log_shrink_us {
            self.shrink_logs();
        }
        // `touched` collects the nodes that this step changes, for the invariant checks.
        self.touched = NodeSet::default();

        // Only a message can open a connection. Any other input is void once the process that it was meant for has
        // died, and waits while that process is paused.
        let connects = false;
        match due {
            QueuedEvent::Message(parcel) => self.arrive(parcel),
            QueuedEvent::Timer {
                node,
                timer,
                cause,
                incarnation,
            } => match self.processes.reach(node, incarnation, connects) {
                Reachability::Handled => self.tell(node, Input::Timer(timer), cause),
                Reachability::Waits => self.wait(node, Input::Timer(timer), cause),
                Reachability::Void | Reachability::Refused(_) => {}
            },
            QueuedEvent::LocalCall {
                to,
                local_call,
                cause,
                incarnation,
            } => match self.processes.reach(to, incarnation, connects) {
                Reachability::Handled => self.tell(to, Input::LocalCall(*local_call), cause),
                Reachability::Waits => self.wait(to, Input::LocalCall(*local_call), cause),
                Reachability::Void | Reachability::Refused(_) => {}
            },
            // A process killed or stopped before its start time is no longer in incarnation 0, and never starts.
            QueuedEvent::Start { node, cause } => match self.processes.reach(node, 0, connects) {
                Reachability::Handled => self.tell(node, Input::Start, cause),
                Reachability::Waits => self.wait(node, Input::Start, cause),
                Reachability::Void | Reachability::Refused(_) => {}
            },
            // The rest of the scenario's script has been cancelled.
            QueuedEvent::Command(_) if self.script_held_us.is_some() => {}
            QueuedEvent::Command(command) | QueuedEvent::RepeatedCommand(command) => self.execute(&command),
            QueuedEvent::Rate(topic) => self.follow_rate(topic),
            QueuedEvent::Task(task) => self.run_task(task),
            QueuedEvent::Restart { node, version, cause } => self.restart_with(node, version, cause),
            QueuedEvent::Admin(call) => self.administer(*call),
        }
        true
    }

    /// Lets the producers' applications send up to `max_records` records, until another event is due or `moment` has
    /// passed. Returns the number sent. This is the hot path, and needs no incarnation check, because a killed
    /// application ignores its old schedule.
    #[inline(never)]
    fn send_records(&mut self, moment: Micros, max_records: u32) -> u32 {
        let mut sent = 0;
        while sent < max_records
            && let Some(arrival) = self.queue.pop_arrival(moment)
        {
            sent += 1;
            self.now = arrival.position.at();
            self.touched = NodeSet::default();
            // The time of the following record, and the id of the schedule that it belongs to.
            let mut next = None;
            self.visit(
                NodeId::Producer(arrival.producer),
                arrival.cause,
                |node, outside, ctx| {
                    if let Node::Producer(application, producer) = node {
                        next = application.send_next(arrival.schedule, producer, outside.subjects, ctx);
                    }
                },
            );
            if let Some((at, schedule)) = next {
                self.queue.push_arrival(at, arrival.producer, schedule, arrival.cause);
            }
        }
        sent
    }

    /// Handles all events up to and including `moment`, and advances the time to it.
    pub fn run_until(&mut self, moment: Micros) {
        while !self.run_some(moment, u32::MAX) {}
    }

    /// Handles at most `inputs` events, none later than `moment`, and returns whether `moment` was reached. Use this on
    /// a thread that is shared with the user interface and must not block.
    pub fn run_some(&mut self, moment: Micros, mut inputs: u32) -> bool {
        while inputs > 0 {
            if self.queue.next_at().is_none_or(|at| at > moment) {
                self.now = self.now.max(moment);
                self.sample_progress(self.now);
                // The ledger reads the new records now, so that later queries need not.
                self.audit();
                return true;
            }
            if self.queue.is_arrival_next() {
                inputs -= self.send_records(moment, inputs);
            } else {
                self.handle_due();
                inputs -= 1;
            }
        }
        self.audit();
        false
    }

    /// Executes a command now.
    pub fn command(&mut self, command: &Command) {
        self.sample_progress(self.now);
        self.touched = NodeSet::default();
        self.execute(command);
    }

    /// Schedules a command at `at`, or now if `at` has passed.
    pub fn schedule(&mut self, at: Micros, command: Command) {
        self.queue
            .push(at.max(self.now), QueuedEvent::Command(Box::new(command)));
    }

    /// Hands an input to a node, and carries out the effects that the node requests.
    pub(in crate::sim) fn tell(&mut self, to: NodeId, input: Input, cause: EventId) {
        if let (NodeId::Consumer(consumer), Input::Start) = (to, &input) {
            // If the group is compared with other message brokers, the consumer's counterparts there start, too.
            self.fault_counterparts(consumer, ConsumerFault::Start, cause);
        }
        self.visit(to, cause, |node, outside, ctx| match node {
            Node::Admin(node) => node.on(input, ctx),
            Node::Controller(node) => node.on(input, ctx),
            Node::Broker(node) => node.on(input, ctx),
            Node::Producer(application, producer) => application.on(input, producer, outside.subjects, ctx),
            Node::Relay(node) => node.on(input, ctx),
            Node::Consumer(node) => node.on(input, &mut AppCtx::new(ctx, outside.downstream)),
            Node::ShareConsumer(node) => node.on(input, &mut AppCtx::new(ctx, outside.downstream)),
            Node::System(node) => node.on(input, &mut AppCtx::new(ctx, outside.downstream)),
        });
    }

    /// Hands a command to the application of a node, and carries out the effects that it requests.
    pub(in crate::sim) fn tell_app(&mut self, to: NodeId, command: AppCommand, cause: EventId) {
        self.visit(to, cause, |node, outside, ctx| match node {
            Node::Producer(application, producer) => application.on_command(command, producer, outside.subjects, ctx),
            Node::Consumer(node) => node.on_command(command, &mut AppCtx::new(ctx, outside.downstream)),
            Node::System(node) => node.on_command(&command, &mut AppCtx::new(ctx, outside.downstream)),
            _ => {}
        });
    }

    /// Runs `act` on a node, and carries out the effects that the node requests.
    #[inline(always)]
    pub(in crate::sim) fn visit(&mut self, id: NodeId, cause: EventId, act: impl FnOnce(Node, Outside, &mut Ctx)) {
        self.touched.add(id);
        let topic = self.trace.statistics.topic_of(id);
        let group = self.application_of(id);
        let Some((node, random)) = self.nodes.get(id) else {
            return;
        };
        let mut ctx = Ctx {
            now: self.now,
            me: id,
            cause,
            random,
            outbox: &mut self.outbox,
            trace: &mut self.trace,
            dictionary: &self.dictionary,
            share_states: &mut self.share_states,
            remote_store: &mut self.remote_store,
            shortcuts: &mut self.shortcuts,
            record_limit: self.setup.limits.records,
            bug: self.setup.bug,
        };
        // A node without a topic or a group gets the state of the first one.
        let outside = Outside {
            subjects: &mut self.sources[topic.unwrap_or(TopicIndex::FIRST)].subjects,
            downstream: &mut self.downstreams[group.unwrap_or(GroupIndex::FIRST)],
        };
        act(node, outside, &mut ctx);
        // The node may have made one of its own events the cause of what follows.
        let cause = ctx.cause;
        self.carry_out(id);
        if self.outbox.crashed || self.outbox.exited {
            self.end(id, cause);
        }
    }

    /// Ends the process of a node that has crashed or exited.
    #[cold]
    fn end(&mut self, node: NodeId, cause: EventId) {
        if std::mem::take(&mut self.outbox.crashed) {
            self.fault(node, ProcessFault::Crash, cause);
        }
        if std::mem::take(&mut self.outbox.exited) {
            self.exited(node, cause);
        }
    }

    /// Carries out the effects in the outbox, and updates the accounting that this kind of node can affect.
    #[inline(always)]
    fn carry_out(&mut self, from: NodeId) {
        // Most inputs only append a record to a batch, and leave the outbox empty.
        if !self.outbox.messages.is_empty() {
            self.post_messages(from);
        }
        if !self.outbox.local_calls.is_empty() {
            self.queue_local_calls();
        }
        if !self.outbox.timers.is_empty() {
            self.set_timers(from);
        }
        match from {
            NodeId::Producer(_) => {
                self.enforce_record_limit();
                self.account_for_producers();
            }
            NodeId::Broker(_) => {
                self.account_for_leaders();
                if self.has_external_clients() {
                    self.account_for_externals();
                }
            }
            NodeId::Controller(_) => {
                self.learn_topics();
                self.account_for_metadata();
            }
            // This is the admin client that sends the user's commands.
            NodeId::User => self.collect_refusals(),
            NodeId::System(_) => {
                // A system beside Kafka, such as MirrorMaker, may have messages for the other region.
                self.send_remotely();
                self.queue_admin_requests();
            }
            _ => {}
        }
    }

    /// Moves the timers that `from` has set from the outbox to the queue. They are void if its process dies first.
    #[inline(never)]
    fn set_timers(&mut self, from: NodeId) {
        let incarnation = self.processes.incarnation(from);
        for &(at, timer, cause) in &self.outbox.timers {
            // The timer for a producer's next record is on the hot path, so it stays out of the queue's heap unless
            // shortcuts are off.
            if let (NodeId::Producer(producer), Timer::App(AppTimer::Arrival(schedule))) = (from, timer)
                && self.shortcuts.take(Shortcut::ArrivalList)
            {
                self.queue.push_arrival(at, producer, schedule, cause);
                continue;
            }
            let due = QueuedEvent::Timer {
                node: from,
                timer,
                cause,
                incarnation,
            };
            self.queue.push(at, due);
        }
        self.outbox.timers.clear();
    }

    /// Moves the messages that `from` has sent from the outbox to the network.
    #[inline(never)]
    fn post_messages(&mut self, from: NodeId) {
        if self.has_external_clients() {
            // Drop the messages to real clients whose connection has closed, and make the leaders reload the share
            // states that an administrator has changed.
            self.filter_for_externals(from);
            self.forget_altered_share_states();
        }
        if self.setup.broker.is_secured {
            // A broker can trace a denial only with names that are in the dictionary, and cannot add any itself.
            self.learn_names_in_requests();
        }
        for (to, message, bytes, cause) in self.outbox.messages.drain(..) {
            let parcel = Parcel {
                from,
                to,
                message,
                cause,
                sent: self.now,
                // The incarnation shows on arrival whether the receiver has died or restarted since.
                incarnation: self.processes.incarnation(to),
            };
            let if_link_is_cut = Network::hold_or_give_up;
            post(&mut self.network, &mut self.queue, parcel, bytes, if_link_is_cut);
        }
    }

    /// Queues the calls between nodes of one process, which bypass the network and arrive at once.
    #[inline(never)]
    fn queue_local_calls(&mut self) {
        for (to, mut local_call, cause) in self.outbox.local_calls.drain(..) {
            // Several applications may write to one topic. Each numbers the records of a subject by itself, so it needs
            // subjects of its own (`ad-1 via billing`). Add them here, because a node cannot change the dictionary.
            if let LocalCall::Send(relayed) = &mut local_call
                && let Some(source) = &relayed.source
                && let Some(subject) = Dictionary::via(&mut self.dictionary, relayed.record.subject, source)
            {
                relayed.record.subject = subject;
            }
            let incarnation = self.processes.incarnation(to);
            let local_call = Box::new(local_call);
            self.queue.push(
                self.now,
                QueuedEvent::LocalCall {
                    to,
                    local_call,
                    cause,
                    incarnation,
                },
            );
        }
    }

    /// Stops the producers at the record limit. Messages and timers in the queue are still handled.
    fn enforce_record_limit(&mut self) {
        if self.trace.counters().sent >= self.setup.limits.records && !self.is_stopped {
            self.stop_producers();
        }
    }

    #[cold]
    fn stop_producers(&mut self) {
        let records = self.trace.counters().sent;
        self.is_stopped = true;
        let cause = self
            .trace
            .record(self.now, NodeId::User, 0, Fact::RecordLimitReached { records });
        for number in 1..=self.setup.producer_count() {
            self.tell_app(NodeId::Producer(number), AppCommand::Stop, cause);
        }
    }

    /// Updates the topic names from the metadata image. A new active controller may reuse an id for another topic, if
    /// the first topic was never committed.
    fn learn_topics(&mut self) {
        let known = self.image().topics.iter();
        let new = known.filter(|(id, state)| self.topic_names.get(usize::from(id.0)) != Some(&state.name));
        let new: Vec<(TopicId, Arc<str>)> = new.map(|(id, state)| (*id, state.name.clone())).collect();
        for (id, name) in new {
            if self.setup.serves_clients {
                self.adopt_real_topic(id, &name);
            }
            if let Some(topic) = self.setup.find_topic(&name) {
                self.trace.statistics.set_id(topic, id);
            }
            *grown(&mut self.topic_names, id.0.into()) = name;
        }
    }
}

/// Queues a message for delivery, or holds it if its link is cut.
#[inline]
pub(in crate::sim) fn post(
    network: &mut Network,
    queue: &mut Queue,
    parcel: Parcel,
    bytes: u32,
    hold: fn(&mut Network, Parcel),
) {
    match network.send(parcel.sent, parcel.from, parcel.to, bytes, &parcel.message) {
        SendOutcome::Arrives(at) => queue.push(at, QueuedEvent::Message(parcel)),
        SendOutcome::Cut => hold(network, parcel),
        SendOutcome::Dropped => {}
    }
}

/// The state outside Kafka that applications share. Only nodes that run an application get access to it.
pub(in crate::sim) struct Outside<'a> {
    pub(in crate::sim) subjects: &'a mut Subjects,
    downstream: &'a mut Downstream,
}
