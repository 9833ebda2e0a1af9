//! The context of a node: everything that it may do while it handles one input.

use super::{Bug, Shortcuts, Timer};
use crate::base::{BrokerId, Dictionary, EventId, KeyId, Micros, NodeId, PartitionId, Random};
use crate::local_call::LocalCall;
use crate::log::{Batch, Record, RemoteStore};
use crate::server::share::ShareStates;
use crate::trace::{Fact, FatalError, Sent, ShareCounters, Trace};
use crate::wire::{AdminRequest, Channel, Message, Request, RequestBody, Response, ResponseBody, WorkMessage};
use std::ops::Range;

/// The effects that a node produces while it handles an input, for the world to carry out.
#[derive(Debug, Clone, Default)]
pub(crate) struct Outbox {
    /// Messages, each with receiver, wire size and cause.
    pub messages: Vec<(NodeId, Message, u32, EventId)>,
    /// Timers, each with time and cause.
    pub timers: Vec<(Micros, Timer, EventId)>,
    /// Local calls to another node of the same process, each with its cause.
    pub local_calls: Vec<(NodeId, LocalCall, EventId)>,
    /// Messages to or from the other region, each with the broker that receives or sends it.
    pub remote: Vec<(BrokerId, Message)>,
    /// Admin requests to the controller from a system around Kafka, each with its cause.
    pub admin: Vec<(AdminRequest, EventId)>,
    /// Whether the node has ended its process cleanly.
    pub exited: bool,
    /// Whether the node has crashed its process.
    pub crashed: bool,
}

/// The return address of a request, which is needed to send its response.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReplyTo {
    /// The client.
    pub node: NodeId,
    /// The client's connection that carried the request.
    pub channel: Channel,
    /// Connection generation, counted by brokers. Replies to a closed connection are dropped.
    pub connection: u32,
    /// The request's correlation id.
    pub correlation: u32,
}

/// Everything that a node may do while it handles one input. All effects are caused by that input.
#[derive(Debug)]
pub struct Ctx<'w> {
    pub(crate) now: Micros,
    pub(crate) me: NodeId,
    pub(crate) cause: EventId,
    pub(crate) random: &'w mut Random,
    pub(crate) outbox: &'w mut Outbox,
    pub(crate) trace: &'w mut Trace,
    pub(crate) dictionary: &'w Dictionary,
    pub(crate) share_states: &'w mut ShareStates,
    pub(crate) remote_store: &'w mut RemoteStore,
    pub(crate) shortcuts: &'w mut Shortcuts,
    pub(crate) record_limit: u64,
    pub(crate) bug: Option<Bug>,
}

impl<'w> Ctx<'w> {
    /// The current simulated time.
    pub fn now(&self) -> Micros {
        self.now
    }

    /// The node that handles the input.
    pub fn me(&self) -> NodeId {
        self.me
    }

    /// The node's own random stream.
    pub fn random(&mut self) -> &mut Random {
        self.random
    }

    /// Passes a local call to another node of the same process. The call arrives in the same microsecond, after
    /// everything already due then.
    pub fn hand_over(&mut self, to: NodeId, local_call: LocalCall) {
        self.outbox.local_calls.push((to, local_call, self.cause));
    }

    /// The dictionary that maps key and value ids to their texts.
    pub fn dictionary(&self) -> &'w Dictionary {
        self.dictionary
    }

    /// The persistent state of share partitions.
    pub fn share_states(&mut self) -> &mut ShareStates {
        self.share_states
    }

    /// Records an event in the trace, caused by the input that the node is handling. Returns the event's id.
    #[inline]
    pub fn record(&mut self, fact: Fact) -> EventId {
        self.trace.record(self.now, self.me, self.cause, fact)
    }

    /// An inlined version of [`Ctx::record`], for events that occur once per record.
    #[inline(always)]
    pub(crate) fn record_inlined(&mut self, fact: Fact) -> EventId {
        self.trace.record_inlined(self.now, self.me, self.cause, fact)
    }

    /// Reports that the record with this subject and sequence number will never be sent, so that order repair does not
    /// wait for it.
    pub fn never_sent(&mut self, subject: KeyId, sequence: u32) {
        self.trace.statistics.never_sent(self.me, subject, sequence, self.now);
    }

    /// Reports an acknowledgement to the latency statistics. `sent_us` is the time of `send()` for its first record.
    /// Counts only for workload producers, not for the producers of consumer applications.
    pub fn acknowledged(&mut self, partition: PartitionId, sent_us: Micros) {
        self.trace
            .statistics
            .acknowledged(self.me, partition.index, sent_us, self.now);
    }

    /// Reports records that retention, compaction or DeleteRecords has removed, so that they do not count as lost.
    /// `offset_deltas` are their offset deltas in `batch`.
    pub fn expired(&mut self, partition: PartitionId, batch: &Batch, offset_deltas: Range<u32>) {
        self.trace.statistics.expired(partition, batch, offset_deltas);
    }

    /// Reports records that retention or DeleteRecords has removed. Unlike compaction, these leave no newer record for
    /// the key, so a late reader misses the data.
    pub fn deleted(&mut self, partition: PartitionId, batch: &Batch, offset_deltas: Range<u32>, is_aborted: bool) {
        if !is_aborted {
            self.trace.statistics.deleted(partition, batch, offset_deltas.clone());
        }
        self.expired(partition, batch, offset_deltas);
    }

    /// The share counters of a partition's topic, for details that events do not carry. `None` if the topic has no
    /// simulated share group.
    pub(crate) fn share_counters(&mut self, partition: PartitionId) -> Option<&mut ShareCounters> {
        self.trace.statistics.share_counters(partition)
    }

    /// Reports to the statistics that a broker has acknowledged a batch from a consumer application or a system around
    /// Kafka.
    pub fn relayed(&mut self, partition: PartitionId, batch: &Batch) {
        self.trace.statistics.relayed(partition, batch.records());
    }

    /// Reports the error for which this node ends its process.
    pub fn fatal_error(&mut self, error: FatalError) {
        self.trace.statistics.fatal_error(self.me, error, self.now);
    }

    /// Whether any group's application counts its processed records by key.
    pub(crate) fn counts_partials(&self) -> bool {
        self.trace.statistics.counts_partials()
    }

    /// Counts a processed record under its key, or under its subject if it has none.
    pub(crate) fn count_partial(&mut self, partition: PartitionId, record: &Record) {
        self.trace.statistics.count_partial(self.me, partition, record);
    }

    /// Reports a record of this partition that the application gives up on. `sent_us` is the time of its first `send()`.
    pub(crate) fn given_up(&mut self, partition: PartitionId, sent_us: Micros) {
        let waited_us = self.now.saturating_sub(sent_us);
        self.trace.statistics.given_up(self.me, partition, waited_us);
    }

    /// Reports a batch that a partition's leader is about to append.
    #[inline]
    pub(crate) fn count_append(&mut self, partition: PartitionId, batch: &Batch) {
        self.trace.statistics.count_append(partition, batch);
    }

    /// Reports the marker that a partition's leader is about to append.
    pub(crate) fn decided(&mut self, decision: crate::trace::Decision) {
        self.trace.statistics.decided(decision);
    }

    /// Records an event, which becomes the cause of everything that follows in this handler.
    pub(crate) fn record_as_cause(&mut self, fact: Fact) -> EventId {
        self.cause = self.record(fact);
        self.cause
    }

    /// The event that is recorded as the cause of the events, messages and timers that follow.
    pub fn cause(&self) -> EventId {
        self.cause
    }

    /// Sets the cause of the effects that follow. Use it for deferred work whose real cause is not the current input.
    pub(crate) fn set_cause(&mut self, cause: EventId) {
        self.cause = cause;
    }

    /// Runs `act` with a context whose events, messages and timers are thrown away.
    pub(crate) fn without_effects<T>(&mut self, act: impl FnOnce(&mut Ctx) -> T) -> T {
        act(&mut Ctx {
            random: &mut self.random.clone(),
            outbox: &mut Outbox::default(),
            trace: &mut Trace::new(1),
            share_states: &mut ShareStates::default(),
            remote_store: &mut RemoteStore::default(),
            shortcuts: &mut self.shortcuts.clone(),
            ..*self
        })
    }

    /// Whether this deliberate bug is injected into the run.
    pub(crate) fn has_bug(&self, bug: Bug) -> bool {
        self.bug == Some(bug)
    }

    /// Ends the process cleanly: sent messages still go out, then its connections close.
    pub fn exit(&mut self) {
        self.outbox.exited = true;
    }

    /// Kills the process.
    pub fn crash(&mut self) {
        self.outbox.crashed = true;
    }

    /// Crashes the broker or controller if its `version` does not support the feature `levels` of the metadata log.
    /// Returns whether it crashed.
    pub(crate) fn crash_if_too_old(
        &mut self,
        version: crate::wire::KafkaVersion,
        levels: crate::wire::FeatureLevels,
    ) -> bool {
        let is_too_old = !version.can_run(levels);
        if is_too_old {
            let version = version.name();
            self.record_as_cause(Fact::VersionTooOld { version });
            self.fatal_error(FatalError::VersionTooOld);
            self.crash();
        }
        is_too_old
    }

    /// Whether the simulation accepts no more records ([`crate::setup::Limits::records`]). Kafka has no such limit.
    pub fn is_record_limit_reached(&self) -> bool {
        self.trace.counters().sent >= self.record_limit
    }

    /// Sends a request. Returns the id of the send event, to use as the cause of a later timeout.
    pub fn request(&mut self, to: NodeId, channel: Channel, correlation: u32, body: RequestBody) -> EventId {
        let request = Request {
            correlation,
            channel,
            login: None,
            client_id: None,
            body,
        };
        self.send(to, Message::from(request))
    }

    /// Sends a request to a broker of the other region.
    pub(crate) fn request_remotely(&mut self, to: BrokerId, channel: Channel, correlation: u32, body: RequestBody) {
        let request = Request {
            correlation,
            channel,
            login: None,
            client_id: None,
            body,
        };
        self.outbox.remote.push((to, Message::from(request)));
    }

    /// Sends an admin request from a system around Kafka to the active controller. There is no response.
    pub(crate) fn administer(&mut self, request: AdminRequest) {
        self.outbox.admin.push((request, self.cause));
    }

    /// Closes a connection. Unhandled requests on it are lost, and handled ones get no response.
    pub fn disconnect(&mut self, to: NodeId, channel: Channel) -> EventId {
        let closed = self.record_as_cause(Fact::Disconnected { from: to });
        let message = Message::Disconnect(channel);
        let bytes = message.wire_bytes();
        self.outbox.messages.push((to, message, bytes, closed));
        closed
    }

    /// Sends the response to a request.
    pub fn respond(&mut self, to: ReplyTo, body: ResponseBody) {
        let ReplyTo {
            channel, correlation, ..
        } = to;
        let response = Response {
            correlation,
            channel,
            body,
        };
        self.send(to.node, Message::from(response));
    }

    /// Sends a message to or from a system around Kafka. Kafka's counters ignore it.
    pub fn work(&mut self, to: NodeId, message: WorkMessage) {
        let message = Message::Work(message);
        let bytes = message.wire_bytes();
        self.outbox.messages.push((to, message, bytes, self.cause));
    }

    /// Sends a message of Kafka's protocol, and returns its event.
    pub(crate) fn send(&mut self, to: NodeId, message: Message) -> EventId {
        let bytes = message.wire_bytes();
        let sent = self.record(Fact::Sent(Sent::from_message(to, &message, bytes)));
        self.outbox.messages.push((to, message, bytes, sent));
        sent
    }

    /// Schedules a timer at `at`, or immediately if `at` has passed.
    pub fn timer(&mut self, at: Micros, timer: impl Into<Timer>) {
        self.outbox.timers.push((at.max(self.now), timer.into(), self.cause));
    }

    /// Schedules a timer `after` microseconds from now.
    pub(crate) fn timer_in(&mut self, after: Micros, timer: impl Into<Timer>) {
        self.timer(self.now + after, timer);
    }
}
