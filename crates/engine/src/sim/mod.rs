//! The world, a discrete-event simulation: virtual time, the event queue, the network, and the loop that hands inputs
//! to nodes.
//!
//! **Invariant:** only `observe` depends on the world; a node sees only a [`Ctx`].

mod access;
mod apps;
mod authority;
mod availability;
mod control;
mod corrupt;
mod external;
mod faults;
mod focus;
mod inspect;
mod keyframe;
mod ledger;
mod log_memory;
mod lookup;
mod network;
mod nodes;
mod power;
pub(crate) mod processes;
mod progress;
pub(crate) mod queue;
mod settings_history;
mod start;
pub(crate) mod unread;
mod zones;

pub use apps::monitor::{Alert, Metric};
pub use apps::operator::BrokerRestartState;
pub use apps::regions::MirroringCounts;
pub use apps::work_queue::{QueueView, QueuedView, WorkerView};
pub use control::not_done::FailedCommand;
pub use control::share_by_hand::ShareGroupDescription;
pub use external::{
    ExternalClientReport, ExternalMetrics, ExternalRecordReport, ExternalReport, ExternalTopicReport,
    InjectedErrorReport, RealMember, RealRecordLocation,
};
pub use focus::{Focus, Selection};
pub use network::CutView;
pub use processes::ProcessState;

pub use crate::trace::Command;

use crate::apps::application::Downstream;
use crate::apps::command::AppCommand;
use crate::apps::command::ConsumerFault;
use crate::apps::ctx::AppCtx;
use crate::apps::workload::Subjects;
use crate::base::{Dictionary, EventId, Micros, NodeId, NodeSet, QuorumEpoch, TopicId, grown};
use crate::local_call::LocalCall;
use crate::log::RemoteStore;
use crate::node::{AppTimer, Ctx, Input, Outbox, Shortcut, Shortcuts, Timer};
use crate::server::share::ShareStates;
use crate::setup::Setup;
use crate::trace::{Fact, Names, ProcessFault, Trace};
use crate::wire::MetadataImage;
use apps::operations::Operations;
use apps::source::Source;
use availability::Availability;
use control::not_done::FailedCommandLog;
use control::redeploy::PendingRedeployment;
use external::Externals;
use ledger::Audit;
use network::link::Parcel;
use network::{Network, SendOutcome};
use nodes::{Node, Nodes};
use processes::{Processes, Reachability};
use queue::{Queue, QueuedEvent};
use settings_history::SettingsHistory;
use std::sync::Arc;

/// A run: all nodes, the messages between them, and the trace.
///
/// A clone shares batches and full log chunks with the original, and then runs independently.
#[derive(Debug, Clone)]
pub struct World {
    pub(crate) setup: Arc<Setup>,
    settings_history: SettingsHistory,
    shortcuts: Shortcuts,
    pub(crate) now: Micros,
    pub(crate) queue: Queue,
    pub(crate) network: Network,
    pub(crate) processes: Processes,
    pub(crate) nodes: Nodes,
    pub(crate) dictionary: Arc<Dictionary>,
    /// The current state of each topic's workload, by topic index.
    pub(crate) sources: Vec<Source>,
    pub(crate) share_states: ShareStates,
    pub(crate) remote_store: RemoteStore,
    /// The downstream service and sink of each group, by group index.
    pub(crate) downstreams: Vec<Downstream>,
    not_done: FailedCommandLog,
    outbox: Outbox,
    pub(crate) trace: Trace,
    /// The names of all topics that exist, by id.
    topic_names: Vec<Arc<str>>,
    /// The numbers of the consumers that should run, by group index.
    pub(crate) members: Vec<Vec<u8>>,
    /// Consumers that were closed because their group was made smaller, or no longer has their retry topic.
    retired: Vec<u8>,
    redeployments: Vec<PendingRedeployment>,
    /// The brokers to unregister as soon as they have stopped, each with the event of the command that removes it.
    leaving: Vec<(crate::base::BrokerId, EventId)>,
    /// The time from which the scenario's remaining actions are skipped.
    script_held_us: Option<Micros>,
    next_log_shrink_us: Micros,
    /// The time to which the script's times are relative. `None` while the script waits for the first write.
    script_start_us: Option<Micros>,
    /// Whether the producers have stopped at the record limit.
    is_stopped: bool,
    /// The audit of each topic's records, by topic index.
    audits: Vec<Audit>,
    /// Where the failed records of each group are. Filled when something asks for them.
    pub(crate) unread: unread::UnreadIndexes,
    touched: NodeSet,
    availability: Availability,
    /// The metadata image saved when a controller died or was paused, with the epoch of its last record.
    last_image: Option<(QuorumEpoch, Arc<MetadataImage>)>,
    /// Disk throughput limit of each broker, in bytes per second; `None` for no limit.
    disks: Vec<Option<u64>>,
    /// When each controller last received a heartbeat or registration from each broker. Indexed by controller, then by
    /// broker.
    last_heartbeat_us: Vec<Vec<Option<Micros>>>,
    externals: Box<Externals>,
    operations: Box<Operations>,
}

impl World {
    /// The current virtual time.
    #[must_use]
    pub fn now(&self) -> Micros {
        self.now
    }

    /// The setup that the run started from, with the topics and groups that were created since, and the settings of
    /// redeployed clients.
    #[must_use]
    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    /// The trace of the run: its events and the statistics computed from them.
    #[must_use]
    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// The dictionary that holds the texts of keys and values.
    #[must_use]
    pub fn dictionary(&self) -> &Dictionary {
        &self.dictionary
    }

    /// The names of keys and topics, needed to print the trace.
    #[must_use]
    pub fn names(&self) -> Names<'_> {
        Names {
            dictionary: &self.dictionary,
            topics: &self.topic_names,
            brokers: &self.setup.broker_ids,
        }
    }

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
        self.now = at;
        if at >= self.next_log_shrink_us {
            self.shrink_logs();
        }
        self.touched = NodeSet::default();
        match due {
            QueuedEvent::Message(parcel) => self.arrive(parcel),
            QueuedEvent::Timer {
                node,
                timer,
                cause,
                incarnation,
            } => match self.processes.reach(node, incarnation, false) {
                Reachability::Handled => self.tell(node, Input::Timer(timer), cause),
                Reachability::Waits => self.wait(node, Input::Timer(timer), cause),
                Reachability::Void | Reachability::Refused(_) => {}
            },
            QueuedEvent::LocalCall {
                to,
                local_call,
                cause,
                incarnation,
            } => match self.processes.reach(to, incarnation, false) {
                Reachability::Handled => self.tell(to, Input::LocalCall(*local_call), cause),
                Reachability::Waits => self.wait(to, Input::LocalCall(*local_call), cause),
                Reachability::Void | Reachability::Refused(_) => {}
            },
            // A process killed or stopped before its start time never starts.
            QueuedEvent::Start { node, cause } => match self.processes.reach(node, 0, false) {
                Reachability::Handled => self.tell(node, Input::Start, cause),
                Reachability::Waits => self.wait(node, Input::Start, cause),
                Reachability::Void | Reachability::Refused(_) => {}
            },
            QueuedEvent::Command(_) if self.script_held_us.is_some() => {}
            QueuedEvent::Command(command) => self.execute(&command),
            QueuedEvent::Rate(topic) => self.follow_rate(topic),
            QueuedEvent::Task(task) => self.run_task(task),
            QueuedEvent::Restart { node, version, cause } => self.restart_with(node, version, cause),
            QueuedEvent::Admin(call) => self.administer(*call),
        }
        true
    }

    /// Lets the producers' applications send up to `max_records` records, until another event is due or `moment` has
    /// passed. Returns the number sent. This is the hot path, and needs no incarnation check, because a producer has
    /// only one.
    #[inline(never)]
    fn send_records(&mut self, moment: Micros, max_records: u32) -> u32 {
        let mut sent = 0;
        while sent < max_records
            && let Some(arrival) = self.queue.pop_arrival(moment)
        {
            sent += 1;
            self.now = arrival.position.at();
            self.touched = NodeSet::default();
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
        self.touched = NodeSet::default();
        self.execute(command);
    }

    /// Schedules a command at `at`, or now if `at` has passed.
    pub fn schedule(&mut self, at: Micros, command: Command) {
        self.queue
            .push(at.max(self.now), QueuedEvent::Command(Box::new(command)));
    }

    /// Hands an input to a node, and carries out the effects that the node requests.
    fn tell(&mut self, to: NodeId, input: Input, cause: EventId) {
        if let (NodeId::Consumer(consumer), Input::Start) = (to, &input) {
            self.share_fault(consumer, ConsumerFault::Start, cause);
        }
        self.visit(to, cause, |node, outside, ctx| match node {
            Node::Admin(node) => node.on(input, ctx),
            Node::Controller(node) => node.on(input, ctx),
            Node::Broker(node) => node.on(input, ctx),
            Node::Producer(application, producer) => application.on(input, producer, outside.subjects, ctx),
            Node::Relay(node) => node.on(input, ctx),
            Node::Consumer(node) => node.on(input, &mut AppCtx::new(ctx, outside.downstream)),
            Node::ShareConsumer(node) => node.on(input, &mut AppCtx::new(ctx, outside.downstream)),
            Node::Queue(node) => node.on(input, ctx),
            Node::Worker(node) => node.on(input, &mut AppCtx::new(ctx, outside.downstream)),
            Node::System(node) => node.on(input, &mut AppCtx::new(ctx, outside.downstream)),
        });
    }

    /// Hands a command to the application of a node, and carries out the effects that it requests.
    fn tell_app(&mut self, to: NodeId, command: AppCommand, cause: EventId) {
        self.visit(to, cause, |node, outside, ctx| match node {
            Node::Producer(application, producer) => application.on_command(command, producer, outside.subjects, ctx),
            Node::Consumer(node) => node.on_command(command, &mut AppCtx::new(ctx, outside.downstream)),
            Node::Worker(node) => node.on_command(&command, &mut AppCtx::new(ctx, outside.downstream)),
            Node::System(node) => node.on_command(&command, &mut AppCtx::new(ctx, outside.downstream)),
            _ => {}
        });
    }

    /// Runs `act` on a node, and carries out the effects that the node requests.
    #[inline(always)]
    fn visit(&mut self, id: NodeId, cause: EventId, act: impl FnOnce(Node, Outside, &mut Ctx)) {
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
        let outside = Outside {
            subjects: &mut self.sources[topic.unwrap_or(0)].subjects,
            downstream: &mut self.downstreams[group.unwrap_or(0)],
        };
        act(node, outside, &mut ctx);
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

    #[inline(always)]
    fn carry_out(&mut self, from: NodeId) {
        // Most inputs only append a record to a batch, and leave the outbox empty.
        if !self.outbox.messages.is_empty() {
            self.post_messages(from);
        }
        if !self.outbox.local_calls.is_empty() {
            self.hand_over_all();
        }
        if !self.outbox.timers.is_empty() {
            self.set_timers(from);
        }
        match from {
            NodeId::Producer(_) => self.enforce_record_limit(),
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
            NodeId::User => self.collect_refusals(),
            NodeId::System(_) => {
                self.send_remotely();
                self.queue_admin_requests();
            }
            _ => {}
        }
    }

    #[inline(never)]
    fn set_timers(&mut self, from: NodeId) {
        let incarnation = self.processes.incarnation(from);
        for (at, timer, cause) in &self.outbox.timers {
            let at = *at;
            let timer = *timer;
            let cause = *cause;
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

    #[inline(never)]
    fn post_messages(&mut self, from: NodeId) {
        if self.has_external_clients() {
            self.filter_for_externals(from);
            self.forget_altered_share_states();
        }
        if self.setup.broker.is_secured {
            self.learn_names_in_requests();
        }
        for (to, message, bytes, cause) in self.outbox.messages.drain(..) {
            let parcel = Parcel {
                from,
                to,
                message,
                cause,
                sent: self.now,
                incarnation: self.processes.incarnation(to),
            };
            post(
                &mut self.network,
                &mut self.queue,
                parcel,
                bytes,
                Network::hold_or_give_up,
            );
        }
    }

    #[inline(never)]
    fn hand_over_all(&mut self) {
        for (to, mut local_call, cause) in self.outbox.local_calls.drain(..) {
            // Add the subject here, because a node cannot change the dictionary.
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
fn post(network: &mut Network, queue: &mut Queue, parcel: Parcel, bytes: u32, hold: fn(&mut Network, Parcel)) {
    match network.send(parcel.sent, parcel.from, parcel.to, bytes, &parcel.message) {
        SendOutcome::Arrives(at) => queue.push(at, QueuedEvent::Message(parcel)),
        SendOutcome::Cut => hold(network, parcel),
        SendOutcome::Dropped => {}
    }
}

/// The state outside Kafka that applications share. Only nodes that run an application get access to it.
struct Outside<'a> {
    subjects: &'a mut Subjects,
    downstream: &'a mut Downstream,
}
