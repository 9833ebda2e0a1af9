//! A share consumer (KIP-932, `ShareConsumerImpl`): a member of a share group, which acquires records instead of
//! partitions.
//!
//! Acknowledgements are sent with the next fetch to the same broker. In `implicit` mode the next `poll()` accepts all
//! records that the last one returned, and `close()` accepts none of them.

mod config;
mod driver;
mod fetching;
mod membership;

pub use config::ShareConsumerConfig;
pub(crate) use driver::ShareDriver;
pub use driver::{Acknowledged, Delivered, IllegalCall};

use crate::base::{BrokerId, ErrorCode, GroupId, KeyId, Micros, NodeId, Offset, PartitionId, ShortMap};
use crate::client::common::{InFlightRequest, Metadata, NetworkClient};
use crate::node::{ClientTimer, Ctx, Input, NodeCommand, Timer};
use crate::server::share::AcknowledgementMode;
use crate::trace::{Fact, Permission};
use crate::wire::AclOperation::Read;
use crate::wire::{
    AcknowledgeType, AcknowledgementBatch, Api, Channel, Message, ResourceType, Response, ResponseBody, ShareMember,
};
use membership::Membership;
use std::collections::VecDeque;
use std::sync::Arc;

/// A share consumer: a client of the brokers, and a member of its share group.
#[derive(Debug, Clone)]
pub struct ShareConsumer {
    me: ShareMember,
    config: Arc<ShareConsumerConfig>,
    is_closed: bool,
    /// Whether `close()` was called. The consumer closes when the brokers have answered its last acknowledgements.
    is_closing: bool,
    requests: NetworkClient,
    metadata: Metadata,
    membership: Membership,
    /// Acquired records that `poll()` has not returned yet.
    buffer: VecDeque<AcquiredRecord>,
    /// In implicit mode: processed records, which the next `poll()` accepts.
    done: Vec<AcquiredRecord>,
    /// Acknowledgements that were not sent yet.
    acknowledgements: ShortMap<PartitionId, Vec<AcknowledgementBatch>>,
    /// With `record_limit`: the broker that the consumer is asking for records.
    fetch_target: Option<BrokerId>,
    /// With `record_limit`: the partitions whose leaders have been asked, least recent first.
    fetch_order: Vec<PartitionId>,
    /// The state of an externally driven application. `None` if the application polls and processes by itself.
    driver: Option<Box<ShareDriver>>,
}

/// A record that the share consumer has fetched and acquired.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct AcquiredRecord {
    pub(crate) partition: PartitionId,
    pub(crate) offset: Offset,
    pub(crate) delivery_count: u16,
    pub(crate) subject: KeyId,
    pub(crate) sequence: u32,
    /// When `send()` first took the record, before any retry topic or redrive.
    pub(crate) sent_us: Micros,
    /// Whether this is the last acquired record of its batch.
    ends_batch: bool,
}

impl ShareConsumer {
    /// Creates a share consumer that is not started yet. `bootstrap` is `bootstrap.servers`.
    #[must_use]
    pub fn new(number: u8, config: Arc<ShareConsumerConfig>, bootstrap: Arc<[BrokerId]>) -> Self {
        Self {
            me: ShareMember {
                node: NodeId::ShareConsumer(number),
                incarnation: 1,
            },
            is_closed: false,
            is_closing: false,
            requests: NetworkClient::new(config.consumer.client()),
            metadata: Metadata::new(bootstrap),
            membership: Membership::default(),
            buffer: VecDeque::new(),
            done: Vec::new(),
            acknowledgements: ShortMap::new(),
            fetch_target: None,
            fetch_order: Vec::new(),
            // Only an application that is driven from outside, call by call, has a driver.
            driver: config.is_driven_manually.then(Box::default),
            config,
        }
    }

    /// Returns the consumer after a restart of its process. The new incarnation joins the group as a new member.
    #[must_use]
    pub fn restarted(&self, number: u8, bootstrap: Arc<[BrokerId]>) -> Self {
        let mut next = Self::new(number, self.config.clone(), bootstrap);
        next.me.incarnation = self.me.incarnation + 1;
        // The caller can still read the results that the callback received before the restart.
        if let (Some(driver), Some(before)) = (&mut next.driver, &self.driver) {
            driver.callback_results.clone_from(&before.callback_results);
        }
        next
    }

    /// Handles one input of the simulation: the start, a message, a timer or a command. Returns whether the input
    /// was of a kind that concerns the consumer. [`ShareConsumer::advance`] must follow then.
    #[inline(never)]
    pub(crate) fn on(&mut self, input: Input, ctx: &mut Ctx) -> bool {
        match input {
            Input::Start => self.metadata.request_update(),
            Input::Message {
                message: Message::Response(response),
                ..
            } => self.on_response(*response, ctx),
            Input::Message {
                from: NodeId::Broker(broker),
                message: Message::Disconnect(channel),
            } => self.on_disconnect(BrokerId(broker), channel, ctx),
            Input::Message {
                from: NodeId::Broker(broker),
                message: Message::Accepted(channel),
            } => self.requests.accepted(BrokerId(broker), channel),
            Input::Timer(Timer::Client(timer)) => self.on_timer(timer, ctx),
            Input::Timer(_) => {}
            Input::Command(NodeCommand::Close) if !self.is_closing => self.close(ctx),
            Input::Command(NodeCommand::ShareConsumerCall(call)) => self.execute(call, ctx),
            Input::Message { .. } | Input::Command(_) | Input::LocalCall(_) => return false,
        }
        true
    }

    fn on_response(&mut self, response: Response, ctx: &mut Ctx) {
        // A broker sends this in place of any response if authentication has failed. `poll()` throws, and all requests
        // on the connection are lost.
        if let ResponseBody::SaslAuthenticate(_) = response.body
            && let Some(asked) = self.requests.find(response.correlation)
        {
            ctx.record_as_cause(Fact::cannot_authenticate("poll"));
            let lost = self.requests.close(asked.to, asked.channel, ctx);
            return self.on_lost(&lost, ctx);
        }
        let Some(asked) = self.requests.take(response.correlation) else {
            return;
        };
        match response.body {
            // `None` names no topics to watch, so any newer metadata resets the backoff of the refresh.
            ResponseBody::Metadata(image) => self.metadata.update(image, None),
            ResponseBody::FindCoordinator(found) => self.on_coordinator(&found, ctx),
            ResponseBody::ShareGroupHeartbeat(answer) => self.on_heartbeat(&answer, ctx),
            ResponseBody::ShareFetch(fetched) => self.on_fetched(asked.to, &fetched, ctx),
            _ => {}
        }
    }

    /// Records in the trace that `poll()` throws, if the error is a missing permission on the group or on a topic. The
    /// first subscribed topic is named as the one without permission.
    fn throw_if_refused(&self, error: ErrorCode, ctx: &mut Ctx) {
        let config = &self.config.consumer;
        let user = self.requests.user();
        let names = ctx.dictionary();
        let permission = match (error, self.metadata.subscribed(&config.topics)) {
            (ErrorCode::GroupAuthorizationFailed, _) => {
                Permission::new(user, Read, ResourceType::Group, &config.group, names)
            }
            (ErrorCode::TopicAuthorizationFailed, Some((topics, _))) => {
                Permission::on_topic(user, Read, topics[0], names)
            }
            _ => return,
        };
        ctx.record_as_cause(Fact::not_authorized(error, permission));
    }

    fn on_timer(&mut self, timer: ClientTimer, ctx: &mut Ctx) {
        match timer {
            ClientTimer::RequestTimeout => {
                let lost = self.requests.close_overdue(ctx);
                self.on_lost(&lost, ctx);
            }
            ClientTimer::Metadata => self.metadata.on_timer(ctx),
            ClientTimer::GroupHeartbeat(number) => self.membership.on_timer(number, ctx.now()),
            ClientTimer::Reconnect => {
                self.requests.on_reconnect_timer(ctx);
            }
            _ => {}
        }
    }

    /// Handles a connection that a broker has closed or refused.
    fn on_disconnect(&mut self, broker: BrokerId, channel: Channel, ctx: &mut Ctx) {
        if let Some(lost) = self.requests.disconnected(broker, channel, ctx) {
            self.metadata.request_update();
            if channel == Channel::Coordinator {
                self.forget_coordinator(ctx);
            }
            self.on_lost(&lost, ctx);
        }
    }

    /// Handles lost requests. Their acknowledgements are lost too, and the broker delivers those records again.
    fn on_lost(&mut self, lost: &[InFlightRequest], ctx: &mut Ctx) {
        for request in lost {
            self.metadata.request_update();
            match request.api {
                Api::FindCoordinator | Api::ShareGroupHeartbeat => self.forget_coordinator(ctx),
                Api::ShareFetch => self.note_answered(request.to, None),
                _ => {}
            }
        }
    }

    /// Advances the consumer after an input: refreshes metadata, finds the coordinator, sends a heartbeat, or
    /// closes, each as needed. Returns whether an application that polls by itself may do so now.
    pub(crate) fn advance(&mut self, ctx: &mut Ctx) -> bool {
        if self.is_closing {
            self.finish_close(ctx);
            return false;
        }
        // There is a `driver` if the application is driven from outside, call by call, and does not poll by itself.
        if self.driver.as_ref().is_some_and(|driver| !driver.has_begun) {
            return false; // The first poll() joins the group.
        }

        let config = &self.config.consumer;
        let is_topic_known = self.metadata.knows(&config.topics);
        if !is_topic_known {
            self.metadata.request_update();
        }
        self.metadata.refresh(&mut self.requests, ctx);
        if !is_topic_known {
            return false;
        }

        let coordinator = &mut self.membership.coordinator;
        // The 0 is the round by which other consumers recognise stale responses. A share consumer has no rounds.
        coordinator.find(&config.group, 0, &self.metadata, &mut self.requests, ctx);
        self.send_heartbeat(ctx);
        if self.driver.is_some() {
            self.advance_driver(ctx);
            self.look_for_leaders(ctx);
        }
        self.driver.is_none()
    }

    /// `poll()`: in implicit mode, accepts the records of the last poll. Then returns the buffered records, or fetches
    /// more.
    pub(crate) fn poll(&mut self, ctx: &mut Ctx) -> VecDeque<AcquiredRecord> {
        for record in std::mem::take(&mut self.done) {
            self.queue_acknowledgement(&record, AcknowledgeType::Accept);
        }
        self.send_fetches(self.buffer.is_empty(), ctx);
        self.take_buffered(ctx)
    }

    /// Removes and returns the buffered records for one `poll()`: whole batches, until there are at least
    /// `max.poll.records` (`ShareFetchCollector.collect`).
    fn take_buffered(&mut self, ctx: &mut Ctx) -> VecDeque<AcquiredRecord> {
        let max_records = self.config.consumer.max_poll_records.max(1) as usize;
        // Find the first end of a batch at or after the record that reaches the limit.
        let extra_records = self
            .buffer
            .iter()
            .skip(max_records - 1)
            .position(|record| record.ends_batch);
        let count = extra_records.map_or(self.buffer.len(), |extra| extra + max_records);
        if count > 0 {
            ctx.record_as_cause(Fact::Polled {
                records: u32::try_from(count).unwrap_or(u32::MAX),
            });
        }
        self.buffer.drain(..count).collect()
    }

    /// Finishes a processed record. Explicit mode acknowledges it with `kind`; implicit mode leaves it for the next
    /// `poll()` to accept.
    pub(crate) fn settle(&mut self, record: AcquiredRecord, kind: AcknowledgeType) {
        match self.config.acknowledgement_mode {
            AcknowledgementMode::Implicit => self.done.push(record),
            AcknowledgementMode::Explicit => self.queue_acknowledgement(&record, kind),
        }
    }

    /// Queues an acknowledgement for the next request.
    fn queue_acknowledgement(&mut self, record: &AcquiredRecord, kind: AcknowledgeType) {
        let batches = self.acknowledgements.or_default(record.partition);
        match batches.last_mut() {
            Some(batch) if batch.kind == kind && batch.last + 1 == record.offset => batch.last = record.offset,
            _ => batches.push(AcknowledgementBatch {
                first: record.offset,
                last: record.offset,
                kind,
            }),
        }
    }

    /// `close()`: sends the queued acknowledgements. The brokers release all other records, and the consumer leaves the
    /// group. In implicit mode the whole last poll is released, even its processed records (`ShareConsumerImpl.close`).
    fn close(&mut self, ctx: &mut Ctx) {
        self.done.clear();
        self.buffer.clear();
        self.queue_all_acknowledgements();
        self.send_final(ctx);
        self.is_closing = true;
    }

    /// Leaves the group once the brokers have answered (`ShareConsumerImpl.sendAcknowledgementsAndLeaveGroup`).
    fn finish_close(&mut self, ctx: &mut Ctx) {
        if !self.requests.has_in_flight(Api::ShareFetch) {
            self.leave(ctx);
            self.is_closed = true;
            ctx.record_as_cause(Fact::ConsumerClosed);
            ctx.exit();
        }
    }

    /// Number of acquired records without an acknowledgement, apart from those that the application is working on.
    #[must_use]
    pub fn holds(&self) -> u64 {
        (self.buffer.len() + self.done.len()) as u64
    }

    /// Whether `close()` was called.
    pub(crate) fn is_closing(&self) -> bool {
        self.is_closing
    }

    /// Stops the consumer abruptly, because its process was killed.
    pub(crate) fn kill(&mut self) {
        self.is_closed = true;
    }

    pub(crate) fn acknowledgement_mode(&self) -> AcknowledgementMode {
        self.config.acknowledgement_mode
    }

    pub(crate) fn group(&self) -> &GroupId {
        &self.config.consumer.group
    }

    /// Whether the consumer has closed or crashed.
    #[must_use]
    pub fn is_closed(&self) -> bool {
        self.is_closed
    }

    /// The assigned partitions, which other members may read too.
    #[must_use]
    pub fn assignment(&self) -> &[PartitionId] {
        self.membership.assignment()
    }
}
