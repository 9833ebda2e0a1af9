//! The KRaft controllers, which hold the metadata log, register brokers, and manage partitions.
//!
//! Controllers are voters of a [`crate::server::quorum`]. Its leader is the active controller, the only one that
//! responds to brokers and writes records. The others apply committed records and are ready to take over.

mod access;
mod active;
mod admin;
mod alter_partition;
mod brokers;
mod config;
mod configs;
mod features;
mod forwarded;
pub mod java_random;
mod metadata_log;
pub mod partition_change;
mod partitions;
mod sessions;
pub mod striped_replica_placer;
#[cfg(test)]
mod tests;
mod topics;

pub use crate::server::quorum::FollowerStatus;
pub(crate) use config::{ControllerConfig, controller_settings};

use crate::base::{MetadataOffset, NodeId, QuorumEpoch, Random};
use crate::node::{ControllerTimer, Ctx, Input, NewTopic, NodeCommand, ReplyTo, Timer};
use crate::server::quorum::{Quorum, QuorumConfig};
use crate::wire::{
    Message, MetadataEntry, MetadataImage, MetadataRecord, QuorumRole, Request, RequestBody, ResponseBody,
};
use active::ActiveControllerState;
use java_random::JavaRandom;
use metadata_log::{DeferredEvent, not_controller};
use std::sync::Arc;

/// A controller of a KRaft cluster (`QuorumController`).
#[derive(Debug, Clone)]
pub struct Controller {
    quorum: Quorum,
    /// The quorum epoch in which this controller is active.
    active: Option<QuorumEpoch>,
    /// The cluster metadata, built from all committed records. On the active controller it also includes the
    /// uncommitted ones.
    image: MetadataImage,
    /// Responses that wait for a commit, in the order of their offsets.
    deferred_responses: Vec<DeferredEvent>,
    placement: JavaRandom,
    /// Topics to create once enough brokers are unfenced. Every controller has the list; the active one creates them.
    pending_topics: Vec<NewTopic>,
    /// The users and ACLs with which the cluster starts.
    first_access: Arc<[MetadataRecord]>,
    active_state: ActiveControllerState,
    number: u8,
    config: Arc<ControllerConfig>,
}

impl Controller {
    /// Creates controller `number` of a quorum of `voters`, in an empty cluster. As in Kafka, it has its own random
    /// generator for replica placement.
    pub fn new(number: u8, voters: u8, config: Arc<ControllerConfig>, random: &mut Random) -> Self {
        let quorum_config = QuorumConfig {
            election_timeout_us: config.election_timeout_us,
            fetch_timeout_us: config.fetch_timeout_us,
            election_backoff_max_us: config.election_backoff_max_us,
            request_timeout_us: config.request_timeout_us,
        };
        Self {
            quorum: Quorum::new(number, voters, quorum_config),
            active: None,
            image: MetadataImage::default(),
            deferred_responses: Vec::new(),
            placement: JavaRandom::new(random.bits().cast_signed()),
            pending_topics: Vec::new(),
            first_access: [].into(),
            active_state: ActiveControllerState::default(),
            number,
            config,
        }
    }

    /// Sets the users and ACLs with which the cluster starts.
    #[must_use]
    pub fn with_first_access(mut self, records: Arc<[MetadataRecord]>) -> Self {
        self.first_access = records;
        self
    }

    /// Handles one input.
    pub fn on(&mut self, input: Input, ctx: &mut Ctx) {
        match input {
            // A controller exits if its Kafka version is too old for the feature levels in its metadata log.
            Input::Start if self.ends_as_too_old(ctx) => return,
            Input::Start => self.quorum.start(ctx),
            Input::Message { from, message } => self.on_message(from, message, ctx),
            Input::Timer(Timer::Controller(timer)) => self.on_timer(timer, ctx),
            Input::Command(command) => self.on_command(command, ctx),
            Input::Timer(_) | Input::LocalCall(_) => {}
        }
        // The quorum runs its due actions first. The controller then becomes active or resigns, and applies what is
        // committed. Last, the quorum answers parked fetches and sets its timer.
        self.quorum.poll(ctx);
        self.follow_quorum(ctx);
        self.quorum.settle(ctx);
        // New records may have raised the feature levels, so the version is checked again. Otherwise the process exits
        // once a requested shutdown is complete.
        if !self.ends_as_too_old(ctx) && self.quorum.may_stop(ctx.now()) {
            ctx.exit();
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, ctx: &mut Ctx) {
        match message {
            Message::Request(request) => self.on_request(from, *request, ctx),
            Message::Response(response) => self.quorum.on_response(from, *response, ctx),
            Message::Disconnect(_) => {
                self.deferred_responses.retain(|held| !held.is_for(from));
                self.quorum.on_disconnect(from, ctx);
            }
            Message::Accepted(_) | Message::Work(_) => {}
        }
    }

    fn on_timer(&mut self, timer: ControllerTimer, ctx: &mut Ctx) {
        match timer {
            ControllerTimer::Quorum | ControllerTimer::ParkedMetadataFetch => self.quorum.on_timer(timer, ctx),
            _ if !self.is_active() => {}
            ControllerTimer::BrokerSession => self.on_broker_session(ctx),
            ControllerTimer::LeaderRebalance => self.on_leader_rebalance(ctx),
            ControllerTimer::UncleanElection => self.on_unclean_election(ctx),
            ControllerTimer::AdminRetry => self.on_administrator(ctx),
        }
    }

    fn on_command(&mut self, command: NodeCommand, ctx: &mut Ctx) {
        match command {
            NodeCommand::Admin(request) if self.is_active() => self.admin(&request, ctx),
            NodeCommand::CreateTopic(topic) => {
                self.pending_topics.push(*topic);
                if self.is_active() {
                    self.create_wanted(ctx);
                }
            }
            NodeCommand::ShutDown => self.quorum.shut_down(ctx),
            _ => {}
        }
    }

    /// Handles a request. Every controller serves those of the Raft quorum. All others need the active controller, and
    /// a standby responds with `NOT_CONTROLLER`.
    fn on_request(&mut self, from: NodeId, request: Request, ctx: &mut Ctx) {
        let to = ReplyTo {
            node: from,
            channel: request.channel,
            // Only brokers count the generations of a connection.
            connection: 0,
            correlation: request.correlation,
        };
        match &request.body {
            RequestBody::Vote(_)
            | RequestBody::BeginQuorumEpoch(_)
            | RequestBody::EndQuorumEpoch(_)
            | RequestBody::FetchMetadataLog(_) => self.quorum.on_request(to, &request.body, ctx),
            body if !self.is_active() => {
                if let Some(refusal) = not_controller(body.api()) {
                    ctx.respond(to, refusal);
                }
            }
            _ => self.on_active_request(to, request.body, ctx),
        }
    }

    /// Passes a broker's request to its handler in the active controller. Ignores the APIs that controllers do not
    /// serve.
    fn on_active_request(&mut self, to: ReplyTo, body: RequestBody, ctx: &mut Ctx) {
        match body {
            RequestBody::BrokerRegistration(request) => self.register(to, request, ctx),
            RequestBody::BrokerHeartbeat(request) => self.heartbeat(to, request, ctx),
            RequestBody::AlterPartition(request) => self.alter_partition(to, &request, ctx),
            RequestBody::AllocateProducerIds(request) => self.allocate_producer_ids(to, request, ctx),
            RequestBody::Envelope(envelope) => self.on_envelope(to, &envelope, ctx),
            RequestBody::CreateTopics {
                name,
                partitions,
                replication_factor,
                min_insync_replicas,
            } => {
                let topic = NewTopic {
                    name,
                    partitions,
                    replication_factor,
                    min_insync_replicas,
                    ..NewTopic::default()
                };
                let error = self.create_topic(&topic, ctx);
                self.answer_when_committed(to, ResponseBody::CreateTopics(error), ctx);
            }
            _ => {}
        }
    }

    /// Resets the controller to what is on disk, after its process was killed or has exited. The topics to create stay,
    /// because the administrator still wants them. The next input is [`Input::Start`].
    pub fn killed(&mut self) {
        self.quorum.killed();
        self.active = None;
        self.image = MetadataImage::default();
        self.deferred_responses.clear();
        self.active_state = ActiveControllerState::default();
    }

    /// Corrupts the metadata log, to test that the invariant checks notice.
    #[doc(hidden)]
    pub fn corrupt_log(&mut self) {
        self.quorum.corrupt_log();
    }

    /// Keeps a deleted topic from being created again.
    pub(crate) fn forget_wanted(&mut self, name: &str) {
        self.pending_topics.retain(|topic| *topic.name != *name);
    }

    /// Returns the other voters if this controller leads the quorum: for each its number, its log end offset, and the
    /// time of its last fetch in µs.
    pub fn followers(&self) -> Vec<FollowerStatus> {
        self.quorum.followers()
    }

    /// The controller's number in the quorum, starting at 1.
    pub fn number(&self) -> u8 {
        self.number
    }

    /// The committed cluster metadata. On the active controller it also includes uncommitted records.
    pub fn image(&self) -> &MetadataImage {
        &self.image
    }

    /// The role in the quorum.
    pub fn role(&self) -> QuorumRole {
        self.quorum.role()
    }

    /// The quorum epoch.
    pub fn epoch(&self) -> QuorumEpoch {
        self.quorum.epoch()
    }

    /// Whether this controller believes that it is the active one. A partitioned controller finds out only later that
    /// it is not.
    pub fn is_active(&self) -> bool {
        self.active.is_some()
    }

    /// The end offset of the metadata log.
    pub fn log_end(&self) -> MetadataOffset {
        self.quorum.log_end()
    }

    /// End of the committed part of the metadata log, as far as this controller knows.
    pub fn high_watermark(&self) -> MetadataOffset {
        self.quorum.high_watermark()
    }

    /// The controller's replica of the metadata log.
    pub fn metadata_log(&self) -> &[MetadataEntry] {
        self.quorum.entries()
    }
}
