//! A broker: replicas, requests of clients and followers, fetchers, the link to the controllers, and the group
//! coordinator.
//!
//! **Invariant:** a broker never reads another broker's log. It replicates only by Fetch.

/// Builds the [`ReplicaContext`] of a partition's replica. A macro, because it must borrow single fields while
/// `replicas` is changed.
macro_rules! replica_context {
    ($broker:ident, $partition:expr, $ctx:ident) => {
        $crate::server::broker::ReplicaContext {
            me: $broker.id,
            now: $ctx.now(),
            lag_time_max_us: $broker.config.replica_lag_time_max_us,
            min_insync_replicas: $broker.min_insync_replicas($partition),
            brokers: &$broker.image.brokers,
            bug: $ctx.bug,
        }
    };
}

mod admin;
mod alter_partition;
mod config;
mod connections;
mod controller_link;
mod coordinator;
mod disk;
mod fall_behind;
mod fetch;
mod fetch_session;
mod fetcher;
mod flush;
mod high_watermark;
mod isr;
mod lifecycle;
mod log_manager;
mod markers;
mod metadata;
mod offsets;
mod peers;
mod produce;
mod producer_ids;
mod purgatory;
mod quota;
mod read_replica;
mod remote_log;
mod remote_read;
mod replica;
mod replicas;
mod security;
mod share;
#[cfg(test)]
mod tests;
mod throttle;
mod timers;
mod verification;
mod version;

pub(crate) use config::{BrokerConfig, broker_settings};
pub(crate) use disk::Capacity;
pub use disk::log_dir;
pub use isr::IsrProposal;
#[cfg(test)]
pub(crate) use isr::ProposalOutcome;
pub(crate) use replica::Truncation;
pub use replica::{Readable, Replica, ReplicaContext};

use crate::base::{BrokerEpoch, BrokerId, ErrorCode, EventId, Micros, NodeId, PartitionId, ShortMap, TopicId};
use crate::log::Pack;
use crate::node::{Alarm, Ctx, Input, NodeCommand, ReplyTo};
use crate::server::coordinator::{Coordinator, CoordinatorEvent};
use crate::wire::{Channel, Message, MetadataImage, Request, RequestBody, Response, ResponseBody};
use alter_partition::Proposals;
use connections::Connections;
use controller_link::ControllerLink;
use disk::{Disk, PendingAppend};
use fetcher::Fetcher;
use producer_ids::ProducerIds;
use purgatory::Purgatory;
use quota::Quotas;
use replicas::Replicas;
use std::collections::BTreeSet;
use std::sync::Arc;

/// A broker.
#[derive(Debug, Clone)]
pub struct Broker {
    id: BrokerId,
    config: Arc<BrokerConfig>,
    image: Arc<MetadataImage>,
    /// The last feature levels that the broker has read from the metadata log. Kept on disk across restarts.
    features: Option<crate::wire::FeatureLevels>,
    replicas: Replicas,
    connections: Connections,
    purgatory: Purgatory,
    fetchers: ShortMap<BrokerId, Fetcher>,
    /// The partitions that a command has told the broker to stop replicating (see `fall_behind.rs`).
    behind: BTreeSet<PartitionId>,
    controller: ControllerLink,
    coordinator: Coordinator,
    sharing: share::SharePartitionManager,
    proposals: Proposals,
    producer_ids: ProducerIds,
    disk: Disk,
    /// Whether any log has ever had `flush.messages`. Until then, writes skip the check for flushes.
    may_flush: bool,
    quotas: Quotas,
    /// `min.insync.replicas` of topics that override it, as the logs know it (see `metadata.rs`).
    topic_min_isr: ShortMap<TopicId, u8>,
    throttle: throttle::Throttle,
    throttle_alarm: Alarm,
    isr_check: Alarm,
    checkpoint: Alarm,
    log_tasks: log_manager::LogTasks,
    remote_reads: remote_read::RemoteReads,
    peers: peers::Peers,
    /// Whether this process has applied its own registration and acts on metadata.
    has_caught_up: bool,
    /// The number of earlier incarnations of the broker's process. Starts at 1 for a broker that joins the cluster
    /// later.
    incarnations: u32,
    /// Whether the last process exited cleanly.
    stopped_cleanly: bool,
    /// The appends of the current request whose delayed requests have not been completed yet.
    appended: Vec<Appended>,
    /// The number of batches that this broker has appended as leader. A fetch uses it to notice that its read is stale.
    append_count: u64,
}

/// An append as leader. The requests that wait for it are completed later.
#[derive(Debug, Clone, Copy)]
struct Appended {
    partition: PartitionId,
    /// The event of the append, or of the high watermark's advance.
    cause: EventId,
    /// Whether the append advanced the high watermark.
    is_committed: bool,
}

impl Broker {
    /// Creates a broker that has not started yet.
    pub fn new(id: BrokerId, rack: Option<Arc<str>>, controllers: Arc<[NodeId]>, config: Arc<BrokerConfig>) -> Self {
        Self {
            id,
            image: Arc::default(),
            features: None,
            replicas: Replicas::default(),
            connections: Connections::default(),
            purgatory: Purgatory::default(),
            fetchers: ShortMap::new(),
            behind: BTreeSet::new(),
            controller: ControllerLink::new(controllers, rack),
            coordinator: Coordinator::new(config.groups.clone(), config.sharing.clone()),
            sharing: share::SharePartitionManager::default(),
            proposals: Proposals::default(),
            producer_ids: ProducerIds::default(),
            disk: Disk::new(&config),
            may_flush: config.log_flush_messages.0.is_some(),
            quotas: Quotas::default(),
            topic_min_isr: ShortMap::new(),
            throttle: throttle::Throttle::default(),
            throttle_alarm: Alarm::default(),
            isr_check: Alarm::default(),
            checkpoint: Alarm::default(),
            log_tasks: log_manager::LogTasks::default(),
            remote_reads: remote_read::RemoteReads::default(),
            peers: peers::Peers::new(&config),
            has_caught_up: false,
            incarnations: 0,
            stopped_cleanly: false,
            appended: Vec::new(),
            append_count: 0,
            config,
        }
    }

    /// Sets the `node.id` by which dynamic configs name the broker.
    #[must_use]
    pub fn with_node_id(mut self, node_id: u32) -> Self {
        self.throttle.node_id = node_id;
        self
    }

    /// Handles one input.
    #[inline(never)]
    pub fn on(&mut self, input: Input, ctx: &mut Ctx) {
        match input {
            // The broker crashes at once if its Kafka version does not support the cluster's feature levels.
            Input::Start if ctx.crash_if_too_old(self.version(), self.features()) => {}
            Input::Start if self.disk.is_full() => self.fail_log_dir(ctx),
            Input::Start => {
                self.load_logs(ctx);
                self.start(ctx);
                self.start_tasks(ctx);
            }
            Input::Message {
                from,
                message: Message::Request(request),
            } => self.on_request(from, request, ctx),
            Input::Message {
                from,
                message: Message::Response(response),
            } => self.on_response(from, *response, ctx),
            Input::Message {
                from,
                message: Message::Disconnect(channel),
            } => self.on_disconnect(from, channel, ctx),
            Input::Timer(timer) => self.on_timer(timer, ctx),
            Input::Message {
                message: Message::Accepted(_) | Message::Work(_),
                ..
            } => {}
            Input::Command(NodeCommand::SetDisk(bytes_per_s)) => self.set_disk(bytes_per_s, ctx),
            Input::Command(NodeCommand::DeleteRecords(partition, before)) => {
                self.delete_records(partition, before, ctx);
            }
            Input::Command(NodeCommand::AbortTransaction(partition, from)) => {
                self.abort_transaction(partition, from, ctx);
            }
            Input::Command(NodeCommand::FallBehind(partition, follower)) => self.fall_behind(partition, follower, ctx),
            Input::Command(NodeCommand::CatchUp) => self.catch_up(ctx),
            Input::Command(NodeCommand::ShutDown) => self.shut_down(ctx),
            Input::Command(_) | Input::LocalCall(_) => {}
        }
    }

    /// Handles a request, then those queued behind it on the connection for as long as each gets an immediate response.
    fn on_request(&mut self, from: NodeId, request: Box<Request>, ctx: &mut Ctx) {
        if !self.is_open() {
            self.connections.close(from, request.channel);
            ctx.disconnect(from, request.channel);
            return;
        }
        if let Some((to, request)) = self.connections.receive(from, request, ctx) {
            self.handle(to, *request, ctx);
            self.drain_held(ctx);
        }
    }

    /// Handles the queued requests of connections that are unmuted again. Loops instead of recursing, so that a long
    /// queue cannot overflow the stack.
    fn drain_held(&mut self, ctx: &mut Ctx) {
        while let Some((to, held)) = self.connections.next_released() {
            ctx.set_cause(held.cause);
            self.handle(to, *held.request, ctx);
        }
    }

    /// Passes a request to the handler of its API. A request with a login is first authenticated and authorized.
    fn handle(&mut self, to: ReplyTo, request: Request, ctx: &mut Ctx) {
        let Request {
            login,
            client_id,
            mut body,
            ..
        } = request;
        self.note_client_id(to, client_id);
        if let Some(login) = login {
            // This removes the parts that the user is denied. If nothing is left, the client has been refused already.
            let Some(admitted) = self.admitted(to, &login, body, ctx) else {
                return;
            };
            body = admitted;
        }

        match body {
            RequestBody::Produce(produce) if produce.transaction.is_none() => {
                // Batches outside a transaction need no verification guards.
                self.write(PendingAppend::Produce(to, produce, Vec::new()), ctx);
            }
            // A transactional write may have to be verified with the transaction coordinator first.
            RequestBody::Produce(_) | RequestBody::TxnOffsetCommit(_) => self.verify(to, body, ctx),
            RequestBody::WriteTxnMarkers(request) => self.write_markers(to, &request, ctx),
            RequestBody::FindTransactionCoordinator(id) => self.find_transaction_coordinator(to, &id, ctx),
            RequestBody::InitTransactions(_)
            | RequestBody::AddPartitionsToTxn(_)
            | RequestBody::AddOffsetsToTxn(_)
            | RequestBody::EndTxn(_) => {
                // The transaction coordinator may need a new producer id, so keep one ready for it.
                self.reserve_producer_id(ctx);
                self.coordinate(CoordinatorEvent::Request(to, body), ctx);
            }
            RequestBody::Fetch(fetch) => self.fetch(to, fetch, ctx),
            RequestBody::ListOffsets(list) => self.list_offsets(to, &list, ctx),
            RequestBody::Metadata => {
                let image = self.image.clone();
                self.answer(to, ResponseBody::Metadata(image), ctx);
            }
            RequestBody::TopicMetadata(names) => self.metadata_of_topics(to, &names, ctx),
            RequestBody::ApiVersions => {
                // The feature levels come with the metadata offset at which they hold.
                let features = (self.image.offset, self.features());
                self.answer(to, ResponseBody::ApiVersions(features), ctx);
            }
            RequestBody::OffsetForLeaderEpoch(queries) => self.offsets_for_leader_epochs(to, &queries, ctx),
            RequestBody::DeleteRecords(before) => self.delete_records_for(to, before, ctx),
            RequestBody::ListGroups => self.list_groups(to, ctx),
            RequestBody::Envelope(envelope) => self.forward(Some(to), envelope, ctx),
            RequestBody::FindCoordinator(group) => self.find_coordinator(to, &group, ctx),
            RequestBody::JoinGroup(_)
            | RequestBody::SyncGroup(_)
            | RequestBody::Heartbeat(_)
            | RequestBody::LeaveGroup(_)
            | RequestBody::OffsetCommit(_)
            | RequestBody::OffsetFetch(_)
            | RequestBody::ConsumerGroupHeartbeat(_)
            | RequestBody::ShareGroupHeartbeat(_)
            | RequestBody::AlterShareGroupOffsets(_)
            | RequestBody::DeleteShareGroupOffsets(_)
            | RequestBody::OffsetDelete(_)
            | RequestBody::DescribeGroups(_)
            | RequestBody::DeleteGroups(_) => self.coordinate(CoordinatorEvent::Request(to, body), ctx),
            // Requests for controllers.
            RequestBody::CreateTopics { .. }
            | RequestBody::BrokerRegistration(_)
            | RequestBody::BrokerHeartbeat(_)
            | RequestBody::FetchMetadataLog(_)
            | RequestBody::AlterPartition(_)
            | RequestBody::AllocateProducerIds(_)
            | RequestBody::Vote(_)
            | RequestBody::SaslAuthenticate
            | RequestBody::BeginQuorumEpoch(_)
            | RequestBody::EndQuorumEpoch(_) => {}
            RequestBody::InitProducerId => self.init_producer_id(to, ctx),
            RequestBody::ShareFetch(fetch) => self.share_fetch(to, fetch, ctx),
        }
    }

    /// Sends a response and unmutes its connection.
    fn answer(&mut self, to: ReplyTo, body: ResponseBody, ctx: &mut Ctx) {
        if self.connections.release(to) {
            self.respond(to, body, ctx);
        }
    }

    #[inline]
    fn respond(&mut self, to: ReplyTo, mut body: ResponseBody, ctx: &mut Ctx) {
        if self.config.is_secured {
            self.complete_for_user(to, &mut body);
        }
        ctx.respond(to, body);
    }

    /// Closes a client's connection instead of responding.
    fn hang_up(&mut self, to: ReplyTo, ctx: &mut Ctx) {
        self.connections.close(to.node, to.channel);
        ctx.disconnect(to.node, to.channel);
    }

    /// Passes the response to one of this broker's own requests to its handler.
    fn on_response(&mut self, from: NodeId, response: Response, ctx: &mut Ctx) {
        let correlation = response.correlation;
        let body = match from {
            // This gives `None` if the response is stale, is relayed to a client, or leads to a retry.
            NodeId::Controller(_) => self.awaited_from_controller(from, response, ctx),
            _ => Some(response.body),
        };
        match body {
            Some(ResponseBody::Fetch(fetched)) => self.on_fetched(from, correlation, fetched, ctx),
            Some(ResponseBody::BrokerRegistration(r)) => {
                self.on_registered(r, ctx);
                self.apply_after_registration(ctx);
            }
            Some(ResponseBody::BrokerHeartbeat(r)) => self.on_heartbeat(r, ctx),
            Some(ResponseBody::FetchMetadataLog(r)) => self.on_metadata_log(from, &r, ctx),
            Some(ResponseBody::AddPartitionsToTxn(_) | ResponseBody::WriteTxnMarkers(_) | ResponseBody::Produce(_)) => {
                self.on_peer_response(correlation, body, ctx);
            }
            Some(ResponseBody::CreateTopics(_)) => self.controller.is_creating_topic = false,
            Some(ResponseBody::AlterPartition(r)) => self.on_alter_partition(&r, ctx),
            Some(ResponseBody::AllocateProducerIds(r)) => self.on_producer_ids(&r, ctx),
            _ => {}
        }
        // Handling the response may have unmuted connections on which requests are queued.
        self.drain_held(ctx);
    }

    /// Handles a closed connection: a client's or follower's requests are dropped, and requests of this broker to a
    /// leader or controller are sent again.
    #[inline(never)]
    fn on_disconnect(&mut self, from: NodeId, channel: Channel, ctx: &mut Ctx) {
        self.connections.close(from, channel);
        self.controller.forget_client(from, channel);
        match from {
            // Followers fetch on the data channel. The other channels between brokers are for transactions and dead
            // letters.
            NodeId::Broker(leader) if channel == Channel::Data => self.on_leader_lost(BrokerId(leader), ctx),
            NodeId::Broker(peer) => self.on_peer_disconnect(BrokerId(peer), channel, ctx),
            NodeId::Controller(_) => self.on_controller_disconnect(from, ctx),
            // A real client, outside the simulation.
            NodeId::External(_) => {
                self.quotas.forget_socket(from, channel);
                self.end_share_sessions(from, channel, ctx);
            }
            NodeId::ShareConsumer(_) => self.end_share_sessions(from, channel, ctx),
            _ => {}
        }
    }

    /// The broker's number, from 1. Equals its `node.id` unless the run sets other ids.
    pub fn id(&self) -> BrokerId {
        self.id
    }

    /// The broker's replica of a partition.
    pub fn replica(&self, partition: PartitionId) -> Option<&Replica> {
        self.replicas.get(partition)
    }

    /// Returns a partition's replica for modification, creating it if needed, so that tests can break the invariants.
    #[doc(hidden)]
    pub fn corrupt_replica(&mut self, partition: PartitionId) -> &mut Replica {
        self.replicas.or_default(partition)
    }

    /// Finds a throttled client whose connection is wrongly unmuted, and returns it with the end of its throttle time.
    /// Used to check the invariants.
    pub fn throttled_but_read(&self, now: Micros) -> Option<(NodeId, Micros)> {
        self.connections.throttled_but_read(now)
    }

    /// Assigns these partitions to every member of every group, for tests of the invariants.
    #[doc(hidden)]
    pub fn corrupt_assignments(&mut self, partitions: &[PartitionId]) {
        self.coordinator.groups.corrupt_assignments(partitions);
    }

    /// Overwrites a group's committed offset, for tests of the invariants. Returns whether this broker has the group.
    #[doc(hidden)]
    pub fn corrupt_offset(
        &mut self,
        group: &crate::base::GroupId,
        partition: PartitionId,
        offset: crate::base::Offset,
    ) -> bool {
        self.coordinator.groups.corrupt_offset(group, partition, offset)
    }

    /// Unmutes throttled connections, for tests of the invariants.
    #[doc(hidden)]
    pub fn corrupt_throttled(&mut self) {
        self.connections.corrupt_throttled();
    }

    /// Whether an ISR change that the broker proposed for the partition still awaits the controller's response.
    pub fn has_proposed(&self, partition: PartitionId) -> bool {
        self.proposals.has(partition)
    }

    /// The broker epoch, once the broker is registered.
    pub fn registered_epoch(&self) -> Option<BrokerEpoch> {
        self.controller.broker_epoch()
    }

    /// All replicas, in ascending order.
    pub fn replicas(&self) -> impl Iterator<Item = (PartitionId, &Replica)> {
        self.replicas.iter()
    }

    /// Lets this broker's logs share memory with those that `other` leads.
    pub(crate) fn deduplicate_logs(&mut self, other: &Self) {
        self.replicas.deduplicate(&other.replicas);
    }

    /// Stores batches of each log in less memory.
    pub(crate) fn pack_logs(&mut self, which: Pack) {
        self.replicas.pack(which);
    }

    /// Returns the bytes used on the broker's disk: all logs, plus deleted segments and replicas whose files still
    /// exist.
    pub fn stored_bytes(&self, now: Micros) -> u64 {
        let logs = self.replicas().map(|(_, replica)| replica.log.disk_bytes(now));
        logs.sum::<u64>() + self.disk.deleted_logs_bytes(now)
    }

    /// Sets the size of the broker's disk and keeps its files. The process need not be running.
    pub(crate) fn resize_disk(&mut self, bytes: u64) {
        Arc::make_mut(&mut self.config).disk_bytes = bytes;
    }

    /// The current write capacity.
    pub fn capacity(&self) -> Capacity {
        self.disk.capacity()
    }

    /// How long a write that arrives now would wait, in microseconds.
    pub fn queue_us(&self, now: Micros) -> Micros {
        self.disk.queue_us(now)
    }

    /// The metadata that the broker has applied.
    pub fn image(&self) -> &MetadataImage {
        &self.image
    }

    /// The broker's group and transaction coordinator.
    pub fn coordinator(&self) -> &Coordinator {
        &self.coordinator
    }

    /// Returns the number of produce requests and the number of fetches in the purgatory.
    pub(crate) fn parked(&self) -> (usize, usize) {
        self.purgatory.len()
    }

    /// The number of requests queued behind an earlier one on the same connection.
    pub fn held(&self) -> usize {
        self.connections.held()
    }

    /// Times of the last heartbeats, newest first.
    pub fn heartbeats_us(&self) -> impl Iterator<Item = Micros> {
        self.controller.heartbeats_us()
    }

    /// Whether the broker coordinates the group.
    pub fn coordinates(&self, group: &str) -> bool {
        self.coordinator_for(group) == Ok(self.id)
    }

    /// Returns the partition's replica if this broker is its leader, or else the error for the client.
    fn leader_of(&mut self, partition: PartitionId) -> Result<&mut Replica, ErrorCode> {
        if self.replicas.get(partition).is_none() {
            return Err(self.missing_replica_error(partition));
        }
        let replica = self.replicas.get_mut(partition).filter(|replica| replica.is_leader());
        replica.ok_or(ErrorCode::NotLeaderOrFollower)
    }

    /// The error for a partition without a replica here (`ReplicaManager.getPartitionOrError`).
    fn missing_replica_error(&self, partition: PartitionId) -> ErrorCode {
        if self.image.partitions.contains_key(&partition) {
            ErrorCode::NotLeaderOrFollower
        } else {
            ErrorCode::UnknownTopicOrPartition
        }
    }

    /// `min.insync.replicas` of the partition's topic.
    fn min_insync_replicas(&self, partition: PartitionId) -> u8 {
        let topic_override = self.topic_min_isr.get(&partition.topic).copied();
        topic_override.unwrap_or(self.config.min_insync_replicas)
    }
}
