//! Kafka's consumer (`KafkaConsumer`): group membership, fetching, positions and commits.
//!
//! In Kafka the application's thread calls the consumer, and a second thread sends heartbeats. Most things therefore
//! happen *inside* `poll()`, and none of them while the application is processing: a rebalance waits until the polled
//! records are processed. Here no call blocks. The application says which call its thread is in, and continues that
//! call after every input.
//!
//! **Invariant:** the consumer does not depend on any application. It assigns and revokes partitions only during
//! `poll()`, unless it has the [quirk](quirks) of another library.

mod auto_commit;
mod call_timeout;
mod commit;
mod config;
mod coordinator_link;
mod event;
mod fetch_order;
mod fetcher;
mod gaps;
mod heartbeat;
mod membership;
mod modern;
mod owned;
mod poll;
mod positions;
mod prefetch;
mod quirks;
mod read_replica;
mod rebalance;
mod refusal;
mod seek;
mod state;
mod subscription;
mod tasks;
#[cfg(test)]
mod tests;

pub(crate) use commit::CommitResult;
pub(crate) use config::consumer_settings;
pub use config::{ConsumerConfig, TruncationDetection};
pub(crate) use event::ConsumerEvent;
pub use modern::Protocol;
pub(crate) use owned::OwnedPartition;
pub(crate) use poll::{Call, RecordRange};
pub use quirks::AutoCommitWhen;
pub use state::ConsumerState;

use crate::base::{BrokerId, Micros, TopicId};
use crate::client::common::{CoordinatorLookup, InFlightRequest, Metadata, NetworkClient};
use crate::node::{Alarm, ClientTimer, Ctx};
use crate::trace::Fact;
use crate::wire::{Api, Channel, MetadataImage, Response, ResponseBody, SeekTo};
use auto_commit::AutoCommit;
use commit::SyncCommit;
use fetcher::Fetcher;
use membership::{DeferredResponse, GroupMetadata, Membership};
use modern::Modern;
use refusal::Refusal;
use state::Lifecycle;
use std::collections::VecDeque;
use std::sync::Arc;

/// A consumer: a client of the brokers, and a member of its group.
#[derive(Debug, Clone)]
pub struct Consumer {
    config: Arc<ConsumerConfig>,
    client_id: Arc<str>,
    lifecycle: Lifecycle,
    requests: NetworkClient,
    metadata: Metadata,
    coordinator: CoordinatorLookup,
    /// Whether the consumer has yet to find its first coordinator, which it does through `bootstrap.servers`.
    is_bootstrapping: bool,
    /// The timer for the end of the backoff before the next request about the coordinator.
    coordinator_alarm: Alarm,
    /// Whether the consumer has subscribed, and so is managed by its group. Otherwise its partitions come from
    /// `assign()`.
    is_subscribed: bool,
    membership: Membership,
    /// The membership state for the consumer protocol (`group.protocol=consumer`); `None` with the classic protocol.
    modern: Option<Modern>,
    fetcher: Fetcher,
    /// The call that the application's thread is in; `None` while it does something else.
    call: Option<Call>,
    /// The timer for the timeouts of `commitSync()` and `close()`, and for `max.poll.interval.ms`.
    call_alarm: Alarm,
    /// When `poll()` last returned.
    polled_at: Micros,
    commit: SyncCommit,
    auto: AutoCommit,
    /// Seeks to carry out in the next `poll()`.
    seeks: Vec<(SeekTo, Option<TopicId>)>,
    events: VecDeque<ConsumerEvent>,
    refusal: Option<Box<Refusal>>,
}

impl Consumer {
    /// A consumer that has subscribed to the topics of its settings, and is in its first `poll()`. `bootstrap` is
    /// `bootstrap.servers`.
    #[must_use]
    pub fn new(id: u8, config: Arc<ConsumerConfig>, bootstrap: Arc<[BrokerId]>) -> Self {
        let client_id: Arc<str> = match &*config.client_id {
            "" => format!("consumer-{}-{id}", config.group).into(),
            _ => config.client_id.clone(),
        };
        Self {
            lifecycle: Lifecycle::Open,
            requests: NetworkClient::new(config.client()).with_client_id(&client_id),
            client_id,
            metadata: Metadata::new(bootstrap),
            coordinator: CoordinatorLookup::default(),
            is_bootstrapping: true,
            coordinator_alarm: Alarm::default(),
            is_subscribed: true,
            membership: Membership::new(config.instance_of(id)),
            modern: (config.protocol != Protocol::Classic).then(Modern::new),
            fetcher: Fetcher::default(),
            call: Some(Call::Poll),
            call_alarm: Alarm::default(),
            polled_at: 0,
            commit: SyncCommit::default(),
            auto: AutoCommit::default(),
            seeks: Vec::new(),
            events: VecDeque::new(),
            refusal: None,
            config,
        }
    }

    #[must_use]
    #[allow(missing_docs)] // A plain getter.
    pub fn config(&self) -> &Arc<ConsumerConfig> {
        &self.config
    }

    /// `client.id`.
    #[must_use]
    pub fn client_id(&self) -> &str {
        &self.client_id
    }

    /// The consumer's cached cluster metadata.
    pub(crate) fn metadata(&self) -> &Metadata {
        &self.metadata
    }

    /// Records that the consumer's process has started, and requests metadata.
    pub(crate) fn start(&mut self, ctx: &mut Ctx) {
        ctx.record_as_cause(Fact::ConsumerStarted);
        self.metadata.request_update();
    }

    /// Whether the metadata has a subscribed topic to read. A Kafka Streams consumer needs all of its topics.
    pub(crate) fn has_topics(&self) -> bool {
        if self.config.has_tasks {
            self.metadata.knows(&self.config.topics)
        } else {
            self.metadata.knows_any(&self.config.topics)
        }
    }

    /// Does the work that needs no call from the application: refreshes the metadata, finds the coordinator, sends
    /// heartbeats, and ends a `close()` that has timed out. Call it after every input. Returns whether the
    /// application's current call can continue.
    pub(crate) fn run_background(&mut self, ctx: &mut Ctx) -> bool {
        if self.lifecycle == Lifecycle::Closed {
            return false;
        }
        if self.lifecycle.is_over(ctx.now()) {
            self.end(ctx);
            return false;
        }
        self.metadata.refresh(&mut self.requests, ctx);
        if !self.has_topics() {
            // Without topics, the application can only close the consumer or get its exception.
            return self.lifecycle != Lifecycle::Open || self.is_refused();
        }
        // The 0 is the request's assignment round, which the response to FindCoordinator does not need.
        self.coordinator
            .find(&self.config.group, 0, &self.metadata, &mut self.requests, ctx);
        if self.is_subscribed {
            self.send_heartbeat(ctx);
        }
        true
    }

    /// Handles a response of a broker.
    #[inline(never)]
    pub(crate) fn on_response(&mut self, response: Response, ctx: &mut Ctx) {
        // A broker sends this response only if the authentication has failed.
        if let ResponseBody::SaslAuthenticate(_) = response.body {
            return self.on_authentication_failed(response.correlation, ctx);
        }
        // Ignore a response to a request that is no longer in flight.
        let Some(asked) = self.requests.take(response.correlation) else {
            return;
        };
        match response.body {
            ResponseBody::Metadata(image) => self.on_metadata(image, ctx),
            ResponseBody::FindCoordinator(found) => self.on_coordinator(&found, ctx),
            // While the application is processing records, a rebalance may have to wait for its next `poll()`.
            ResponseBody::JoinGroup(joined) if self.holds_responses() => {
                self.membership.deferred_response = Some(DeferredResponse::Joined(joined));
            }
            ResponseBody::JoinGroup(joined) => self.on_joined(joined, ctx),
            ResponseBody::SyncGroup(synced) if self.holds_responses() => {
                self.membership.deferred_response = Some(DeferredResponse::Synced(synced));
            }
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

    /// Takes in new metadata: follows the leaders, and rejoins if the subscribed topics or their partitions have
    /// changed.
    fn on_metadata(&mut self, image: Arc<MetadataImage>, ctx: &mut Ctx) {
        let before = self.metadata.subscribed(&self.config.topics);
        self.metadata.update(image, Some(&self.config.topics));
        self.metadata.expire_after(self.config.metadata_max_age_us, ctx);

        if let Some(image) = self.metadata.image() {
            self.fetcher.follow_leaders(image);
            // A topic was deleted, and another one may have its name now.
            if self.fetcher.owned.iter().any(|owned| image.is_deleted(owned.id.topic)) {
                self.membership.request_rejoin(ctx.cause());
            }
        }

        if !self.metadata.knows(&self.config.topics) {
            self.metadata.request_update();
        }
        // A topic that the consumer is not authorized to see makes `poll()` throw.
        self.notice_hidden_topic(ctx);
        // A group leader may be waiting for the metadata of the other members' topics before it assigns them.
        if self.membership.group_metadata == GroupMetadata::Requested {
            self.membership.group_metadata = GroupMetadata::Received;
        }

        let Some((topics, partitions)) = self.metadata.subscribed(&self.config.topics) else {
            return;
        };
        // The group's leader starts a rebalance if the number of partitions has changed.
        self.membership.notice_partitions(partitions, ctx.cause());
        // Unlike in Kafka, a subscription lists topic ids, so the member must tell the group when a new topic appears:
        // with a full heartbeat in the consumer protocol (`modern`), and otherwise by joining again.
        if before.is_some_and(|(known, _)| topics.iter().any(|topic| !known.contains(topic))) {
            match &mut self.modern {
                Some(modern) => modern.is_full = true,
                None => self.membership.request_rejoin(ctx.cause()),
            }
        }
    }

    /// Handles a timer of the consumer.
    #[inline(never)]
    pub(crate) fn on_timer(&mut self, timer: ClientTimer, ctx: &mut Ctx) {
        match timer {
            ClientTimer::RequestTimeout => self.on_request_timeout(ctx),
            ClientTimer::Metadata => self.metadata.on_timer(ctx),
            ClientTimer::GroupRetry => self.on_coordinator_timer(ctx),
            ClientTimer::GroupHeartbeat(number) => self.on_heartbeat_timer(number, ctx),
            ClientTimer::Reconnect => {
                self.requests.on_reconnect_timer(ctx);
            }
            ClientTimer::FetchRetry => self.fetcher.on_timer(ctx),
            ClientTimer::AutoCommit => self.on_auto_commit_timer(ctx),
            ClientTimer::CallTimeout => self.on_call_timer(ctx),
            _ => {}
        }
    }

    /// Closes the connections on which a response is overdue (`request.timeout.ms`).
    fn on_request_timeout(&mut self, ctx: &mut Ctx) {
        let lost = self.requests.close_overdue(ctx);
        self.on_lost(&lost, ctx);
    }

    /// Handles a connection that the machine of a frozen broker has accepted.
    pub(crate) fn on_accepted(&mut self, broker: BrokerId, channel: Channel) {
        self.requests.accepted(broker, channel);
    }

    /// Handles a connection that a broker has closed or refused.
    pub(crate) fn on_disconnect(&mut self, broker: BrokerId, channel: Channel, ctx: &mut Ctx) {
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

    /// Handles requests that were lost with their connection. They are retried later, at the same broker or another.
    fn on_lost(&mut self, lost: &[InFlightRequest], ctx: &mut Ctx) {
        for request in lost {
            self.metadata.request_update();
            match request.api {
                Api::Metadata => self.metadata.update_failed(),
                Api::FindCoordinator => self.back_off_coordinator(ctx),
                Api::Fetch | Api::ListOffsets => self.back_off_fetches(request.to, ctx),
                // A closing consumer does not retry its request to leave.
                Api::LeaveGroup | Api::ConsumerGroupHeartbeat if self.lifecycle != Lifecycle::Open => {
                    self.forget_coordinator(request.to, ctx);
                    self.on_left(ctx);
                }
                // All other requests went to the coordinator, which is now looked up again.
                _ => self.forget_coordinator(request.to, ctx),
            }
        }
    }

    /// Marks the consumer as about to close. The application may still commit, and then calls [`Consumer::close`].
    pub(crate) fn prepare_close(&mut self) {
        if self.lifecycle == Lifecycle::Open {
            self.lifecycle = Lifecycle::Stopping;
        }
    }

    /// Stops the consumer abruptly, because its process was killed. It sends no more requests and finishes nothing.
    pub(crate) fn kill(&mut self) {
        self.membership.round += 1;
        self.fetcher.give_up();
        self.requests = NetworkClient::new(self.config.client());
        self.lifecycle = Lifecycle::Closed;
        self.enter_poll();
    }

    /// Gives up the partitions and exits the process, after `close()` or a fatal error.
    fn end(&mut self, ctx: &mut Ctx) {
        self.give_up_partitions(self.membership.generation.is_none(), ctx);
        self.requests = NetworkClient::new(self.config.client());
        self.lifecycle = Lifecycle::Closed;
        ctx.record_as_cause(Fact::ConsumerClosed);
        ctx.exit();
    }
}
