//! A consumer: membership of its group, fetching, processing and committing.
//!
//! It is Kafka's classic consumer with a typical application, which polls, processes record after record, commits the
//! processed offsets (`commitSync`) and polls again. In Kafka one thread does all this, and a second one sends
//! heartbeats. Most things therefore happen *inside* `poll()`, and none of them while the application works: a
//! rebalance waits until the records in hand are processed. Here `go_on` takes the place of that thread. It runs after
//! every input, and continues as far as it can.
//!
//! **Invariant:** partitions are assigned and revoked only while the application is in `poll()`.

mod auto_commit;
mod by_hand;
mod call_timeout;
mod commit;
mod config;
mod coordinator_link;
mod dead_letters;
mod deserializer;
mod failing;
mod fetcher;
mod gaps;
mod heartbeat;
mod membership;
mod modern;
mod owned;
mod pace;
mod pausing;
mod poll;
mod positions;
mod printer;
mod processing;
mod rebalance;
mod restore;
mod role;
mod seek;
mod sending_on;
mod state;
mod stopped;
mod store;
mod stream;
#[cfg(test)]
mod tests;
mod transform;

pub use by_hand::{PolledRecord, Results};
pub use config::ConsumerConfig;
pub(crate) use config::consumer_settings;
pub use dead_letters::DeadLetter;
pub use modern::Protocol;
pub use owned::OwnedPartition;
pub use printer::{Printed, Printer, Printing};
pub use role::Role;
pub use state::ConsumerState;
pub use store::Store;

use crate::apps::application::{Exception, Handover, ProducerCall};
use crate::base::{BrokerId, NodeId};
use crate::client::common::{Coordinator, InFlight, Metadata, NetworkClient, Reader};
use crate::node::{Alarm, Ctx, Input, NodeCommand, Timer};
use crate::trace::Fact;
use crate::wire::{Api, Channel, Message, MetadataImage, Response, ResponseBody, WorkMessage};
use fetcher::Fetcher;
use membership::{Held, Membership};
use modern::Modern;
use poll::{Application, Phase};
use state::Life;
use std::sync::Arc;

/// A consumer: a client of the brokers, and a member of its group.
#[derive(Debug, Clone)]
pub struct Consumer {
    config: Arc<ConsumerConfig>,
    client_id: Arc<str>,
    life: Life,
    requests: NetworkClient,
    metadata: Metadata,
    coordinator: Coordinator,
    /// For the end of the coordinator's backoff.
    coordinator_alarm: Alarm,
    membership: Membership,
    fetcher: Fetcher,
    application: Application,
    /// For the timeouts of calls.
    call_alarm: Alarm,
    /// Set with `group.protocol=consumer`.
    modern: Option<Modern>,
    /// Set if its application is driven from outside.
    by_hand: Option<Box<by_hand::ByHand>>,
    printer: Printer,
}

impl Consumer {
    /// A consumer that is not started yet. `bootstrap` is `bootstrap.servers`.
    #[must_use]
    pub fn new(id: u8, config: Arc<ConsumerConfig>, bootstrap: Arc<[BrokerId]>) -> Self {
        let membership = Membership::of(config.instance_of(id));
        Self {
            client_id: match &*config.client_id {
                "" => format!("consumer-{}-{id}", config.group).into(),
                _ => config.client_id.clone(),
            },
            requests: NetworkClient::new(config.client()),
            modern: (config.protocol == Protocol::Consumer).then(Modern::new),
            config,
            life: Life::Open,
            by_hand: None,
            printer: Printer::default(),
            metadata: Metadata::new(bootstrap),
            coordinator: Coordinator::default(),
            coordinator_alarm: Alarm::default(),
            membership,
            fetcher: Fetcher::default(),
            application: Application::default(),
            call_alarm: Alarm::default(),
        }
    }

    /// The consumer's settings.
    #[must_use]
    pub fn config(&self) -> &Arc<ConsumerConfig> {
        &self.config
    }

    /// `client.id`.
    #[must_use]
    pub fn client_id(&self) -> &str {
        &self.client_id
    }

    /// Handles one input.
    pub fn on(&mut self, input: Input, ctx: &mut Ctx) {
        if self.life == Life::Closed {
            return;
        }
        match input {
            Input::Start => {
                ctx.record_as_cause(Fact::ConsumerStarted);
                self.metadata.request_update();
                self.start_transform(ctx);
                self.start_printing();
            }
            Input::Message {
                from: NodeId::Broker(broker),
                message,
            } if Reader::owns(&message) => self.on_restored(BrokerId(broker), message, ctx),
            Input::Message {
                message: Message::Work(WorkMessage::Registered { schema, id: Some(id) }),
                ..
            } => self.on_schema(id, schema, ctx),
            Input::Message {
                message: Message::Response(response),
                ..
            } => self.on_response(response, ctx),
            Input::Message {
                from: NodeId::Broker(broker),
                message: Message::Disconnect(channel),
            } => self.on_disconnect(BrokerId(broker), channel, ctx),
            Input::Timer(timer) => self.on_timer(timer, ctx),
            Input::Command(NodeCommand::Close) => self.close(),
            Input::Command(NodeCommand::Redrive(only)) => self.redrive(only, ctx),
            Input::Command(NodeCommand::Stall(stalled)) => self.stall(stalled, ctx),
            Input::Command(NodeCommand::Slow(processing_us)) => self.application.pace.processing_us = processing_us,
            Input::Command(NodeCommand::Seek(to, topic)) => self.seek(to, topic),
            Input::Command(NodeCommand::Call(call)) => self.on_call(call, ctx),
            Input::Command(NodeCommand::CrashAfter(call)) => self.application.transform.dies_after = Some(call),
            Input::Handover(handover) if self.by_hand.is_some() => self.keep_result(handover),
            Input::Handover(Handover::Returned(call, result)) => self.on_returned(call, result, ctx),
            Input::Handover(Handover::Sent { ticket, stored }) if self.guarantee().is_none() => {
                self.on_sent_on(ticket, stored.map_err(Exception::code), ctx);
            }
            Input::Handover(Handover::Sent {
                stored: Err(exception), ..
            }) => self.on_result_failed(exception, ctx),
            Input::Handover(Handover::Refused { thrown, .. }) => self.on_result_failed(thrown.class, ctx),
            Input::Message { .. } | Input::Command(_) | Input::Handover(_) => return,
        }
        self.go_on(ctx);
    }

    fn on_response(&mut self, response: Response, ctx: &mut Ctx) {
        // A response to a request that was given up is ignored.
        let Some(asked) = self.requests.take(response.correlation) else {
            return;
        };
        match response.body {
            ResponseBody::Metadata(image) => self.on_metadata(image, ctx),
            ResponseBody::FindCoordinator(found) => self.on_coordinator(&found, ctx),
            ResponseBody::JoinGroup(joined) if self.is_busy() => self.membership.held = Some(Held::Joined(joined)),
            ResponseBody::JoinGroup(joined) => self.on_joined(joined, ctx),
            ResponseBody::SyncGroup(synced) if self.is_busy() => self.membership.held = Some(Held::Synced(synced)),
            ResponseBody::SyncGroup(synced) => self.on_synced(&synced, ctx),
            ResponseBody::Heartbeat(error) => self.on_heartbeat_answer(asked, error, ctx),
            ResponseBody::LeaveGroup(_) => self.on_left(ctx),
            ResponseBody::ConsumerGroupHeartbeat(answer) => self.on_group_heartbeat(answer, ctx),
            ResponseBody::OffsetFetch(offsets) => self.on_committed_offsets(asked, &offsets, ctx),
            ResponseBody::ListOffsets(offsets) => self.on_listed_offsets(asked, &offsets, ctx),
            ResponseBody::Fetch(fetched) => self.on_fetched(asked, fetched, ctx),
            ResponseBody::OffsetCommit(answer) => self.on_commit_answer(asked, answer.error, ctx),
            _ => {}
        }
    }

    fn on_metadata(&mut self, image: Arc<MetadataImage>, ctx: &mut Ctx) {
        self.metadata.update(image, Some(&self.config.topics));
        self.metadata.expire_after(self.config.metadata_max_age_us, ctx);
        if let Some(image) = self.metadata.image() {
            self.fetcher.follow_leaders(image);
            // A topic was deleted, and another one may have its name now.
            if self.fetcher.owned.iter().any(|owned| image.is_deleted(owned.id.topic)) {
                self.membership.request_rejoin(ctx.cause());
            }
        }
        match self.metadata.subscribed(&self.config.topics) {
            Some((_, partitions)) => self.membership.notice_partitions(partitions, ctx.cause()),
            None => self.metadata.request_update(),
        }
    }

    fn on_timer(&mut self, timer: Timer, ctx: &mut Ctx) {
        match timer {
            Timer::RequestTimeout => self.on_request_timeout(ctx),
            Timer::Metadata => self.metadata.on_timer(ctx),
            Timer::GroupRetry => self.on_coordinator_timer(ctx),
            Timer::GroupHeartbeat(number) => self.on_heartbeat_timer(number, ctx),
            Timer::Reconnect => {
                self.requests.on_reconnect_timer(ctx);
            }
            Timer::FetchRetry => self.fetcher.on_timer(ctx),
            Timer::Processed(number) => self.on_processed(number, ctx),
            Timer::AutoCommit => self.on_auto_commit_timer(ctx),
            Timer::Reopen => self.call_next(ProducerCall::Reopen),
            Timer::CallTimeout => self.on_call_timer(ctx),
            _ => {}
        }
    }

    /// Continues the application's thread as far as the last input allows.
    fn go_on(&mut self, ctx: &mut Ctx) {
        if self.life == Life::Closed {
            return;
        }
        if self.life.is_over(ctx.now()) {
            return self.end(ctx);
        }
        self.metadata.refresh(&mut self.requests, ctx);
        if self.metadata.knows(&self.config.topics) {
            self.coordinator
                .find(&self.config.group, 0, &self.metadata, &mut self.requests, ctx);
            if !self.is_outside_group() {
                self.send_heartbeat(ctx);
            }
        } else if self.life == Life::Open {
            return;
        }
        loop {
            let was_committing = self.application.phase() == Phase::Committing;
            match self.application.phase() {
                Phase::Processing | Phase::Flushing => return,
                Phase::Producing => return self.call_producer(ctx),
                Phase::Committing if self.commit(ctx) => return,
                Phase::Committing => {}
                Phase::Polling => self.poll(ctx),
            }
            if self.application.phase() == Phase::Polling && !was_committing || self.life == Life::Closed {
                return;
            }
        }
    }

    /// Closes the connections on which a response is overdue (`request.timeout.ms`).
    fn on_request_timeout(&mut self, ctx: &mut Ctx) {
        let lost = self.requests.close_overdue(ctx);
        self.on_lost(&lost, ctx);
    }

    /// Handles a connection that a broker has closed or refused.
    fn on_disconnect(&mut self, broker: BrokerId, channel: Channel, ctx: &mut Ctx) {
        let Some(lost) = self.requests.disconnected(broker, channel, ctx) else {
            return;
        };
        // The metadata may be out of date (`DefaultMetadataUpdater.handleServerDisconnect`).
        self.metadata.request_update();
        if channel == Channel::Coordinator {
            self.forget_coordinator(broker, ctx);
        }
        self.on_lost(&lost, ctx);
    }

    /// Handles lost requests. They are repeated later, at the same broker or at another.
    fn on_lost(&mut self, lost: &[InFlight], ctx: &mut Ctx) {
        for request in lost {
            self.metadata.request_update();
            match request.api {
                Api::Metadata => self.metadata.update_failed(),
                Api::FindCoordinator => self.back_off_coordinator(ctx),
                Api::Fetch | Api::ListOffsets => self.back_off_fetches(request.to, ctx),
                Api::LeaveGroup | Api::ConsumerGroupHeartbeat if self.life != Life::Open => {
                    self.forget_coordinator(request.to, ctx);
                    self.on_left(ctx);
                }
                _ => self.forget_coordinator(request.to, ctx),
            }
        }
    }

    /// Stops the application, which commits the processed offsets and then calls `close()`.
    fn close(&mut self) {
        if self.life == Life::Open {
            self.life = Life::Stopping;
            self.stop_processing();
        }
    }

    fn end(&mut self, ctx: &mut Ctx) {
        self.give_up_partitions(self.membership.generation.is_none(), ctx);
        self.requests = NetworkClient::new(self.config.client());
        self.life = Life::Closed;
        ctx.record_as_cause(Fact::ConsumerClosed);
        ctx.exit();
    }
}
