//! The part that all coordinators have in common (`CoordinatorRuntime`): it finds the shard for a request, loads and
//! unloads partitions, and holds a response back until its records are committed.

use super::group_shard::GroupShard;
use super::partition_for::partition_for;
use super::records::AfterWrite;
use super::responses::as_group_error;
use super::share_shard::ShareShard;
use super::transactions::TransactionShard;
use super::{Group, GroupCoordinatorConfig};
use crate::base::{ErrorCode, EventId, Offset, PartitionId, ProducerId, ShortMap};
use crate::log::{Batch, LogEntry, TransactionMetadata};
use crate::node::{CoordinatorTimer, Ctx, ReplyTo};
use crate::server::share::ShareGroup;
use crate::wire::{Feature, MetadataImage, RequestBody, ResponseBody, ShareConfig, TransactionalId};
use std::rc::Rc;

/// The topic whose leaders coordinate the groups.
pub const OFFSETS_TOPIC: &str = "__consumer_offsets";
/// The topic whose leaders coordinate the transactions.
pub const TRANSACTIONS_TOPIC: &str = "__transaction_state";

/// Whether a topic is one of Kafka's own.
pub fn is_internal_topic(name: &str) -> bool {
    name == OFFSETS_TOPIC || name == TRANSACTIONS_TOPIC
}

/// A state machine whose state moves with the leadership of an internal topic's partitions (`CoordinatorShard`). Kafka
/// has a shard for each partition. Here one shard holds the state of all partitions that the broker leads.
pub(super) trait Shard {
    /// The name of the internal topic.
    fn topic(&self) -> &'static str;
    /// Returns the group id or transactional id that selects the partition, or `None` if the request is not for this
    /// shard.
    fn key<'r>(&self, body: &'r RequestBody) -> Option<&'r str>;
    /// An error response to a request of this shard.
    fn refusal(&self, body: &RequestBody, error: ErrorCode) -> ResponseBody;
    /// Handles a request for a loaded partition.
    fn on_request(&mut self, partition: PartitionId, reply_to: ReplyTo, body: RequestBody, turn: &mut ShardContext);
    /// Handles a timer, or ignores it if it belongs to another shard.
    fn on_timer(&mut self, timer: CoordinatorTimer, turn: &mut ShardContext);
    /// Restores the state of a partition from its records.
    fn load(&mut self, _partition: PartitionId, _log: &mut dyn Iterator<Item = LogEntry>, _turn: &mut ShardContext) {}
    /// Drops the state of a partition. A shard that writes must call [`ShardContext::fail_writes`].
    fn unload(&mut self, partition: PartitionId, turn: &mut ShardContext);
    /// Handles the result of a write to the shard's topic, before the response is sent.
    fn stored(&mut self, _write: &mut CoordinatorWriteEvent, _result: Result<(), ErrorCode>, _turn: &mut ShardContext) {
    }
}

/// An input of the coordinator (`CoordinatorEvent`).
pub enum CoordinatorEvent<'a> {
    /// A request for one of the shards.
    Request(ReplyTo, RequestBody),
    /// A timer that a shard has set.
    Timer(CoordinatorTimer),
    /// The broker now leads a partition. Loading takes no time here, so clients never get
    /// `COORDINATOR_LOAD_IN_PROGRESS`.
    Elected {
        /// The partition that the broker now leads. The event is ignored if no shard uses its topic.
        partition: PartitionId,
        /// All records, committed or not (`CoordinatorLoaderImpl.doLoad` reads to the log end).
        log: &'a mut dyn Iterator<Item = LogEntry>,
        /// The log end offset, if it is above the high watermark. Responses wait until it is committed.
        uncommitted_end: Option<Offset>,
    },
    /// The broker no longer leads a partition.
    Resigned(PartitionId),
    /// The write or wait with this token has been committed, has failed or has timed out.
    Stored(u64, Result<(), ErrorCode>),
    /// The markers of a transaction have been written to these partitions. The `EventId` identifies the decision to
    /// commit or abort.
    Marked(TransactionalId, EventId, Vec<PartitionId>),
    /// A producer's marker is committed in a partition that this broker leads.
    MarkerCommitted(PartitionId, ProducerId),
}

/// An action that the coordinator asks its broker to perform. If it has a token, the broker reports the result with
/// [`CoordinatorEvent::Stored`].
#[derive(Debug, Clone)]
pub enum CoordinatorEffect {
    /// Send a response.
    Reply(ReplyTo, ResponseBody),
    /// Append the batch with acks=all, and call [`Coordinator::appended`] with the token.
    Store(u64, PartitionId, Rc<Batch>),
    /// Wait until the high watermark reaches the offset.
    Await(u64, PartitionId, Offset),
}

/// The coordinator of one broker.
#[derive(Debug, Clone)]
pub struct Coordinator {
    config: GroupCoordinatorConfig,
    loaded: Vec<PartitionId>,
    writes: Writes,
    pub(crate) groups: GroupShard,
    pub(crate) share_groups: ShareShard,
    pub(crate) transactions: TransactionShard,
}

impl Coordinator {
    /// A coordinator without partitions. `sharing` applies to share groups without settings of their own.
    pub fn new(config: GroupCoordinatorConfig, sharing: ShareConfig) -> Self {
        Self {
            transactions: TransactionShard::new(config.transactions.clone()),
            config,
            loaded: Vec::new(),
            writes: Writes::default(),
            groups: GroupShard::default(),
            share_groups: ShareShard::new(sharing),
        }
    }

    /// Passes an event to the shard that it concerns: consumer groups, share groups or transactions. Returns what the
    /// broker has to do, such as append or respond. `image` is the broker's metadata.
    ///
    /// # Panics
    /// On a request that no shard handles.
    pub fn on(&mut self, event: CoordinatorEvent, image: &MetadataImage, ctx: &mut Ctx) -> Vec<CoordinatorEffect> {
        // This refusal applies only if the broker turns out to be the request's coordinator.
        let refusal = match &event {
            CoordinatorEvent::Request(_, body) => {
                self.lacks_feature(body, image).or_else(|| self.wrong_group_type(body))
            }
            _ => None,
        };
        // DescribeGroups and DeleteGroups apply to groups of all types. For a share group, skip the first shard, which
        // would claim them.
        let is_for_share_group = matches!(
            &event,
            CoordinatorEvent::Request(_, RequestBody::DescribeGroups(id) | RequestBody::DeleteGroups(id))
                if self.group(id).is_none() && self.share_groups.has(id, ctx)
        );
        let shards: [&mut dyn Shard; _] = [&mut self.groups, &mut self.share_groups, &mut self.transactions];
        let mut shards = shards.into_iter();
        if is_for_share_group {
            shards.next();
        }
        // Whether the shard keeps its state in this partition's topic.
        let uses = |shard: &dyn Shard, partition: PartitionId| {
            let topic = image.topics.get(&partition.topic);
            topic.is_some_and(|topic| *topic.name == *shard.topic())
        };
        let mut turn = ShardContext {
            config: &self.config,
            image,
            ctx,
            writes: &mut self.writes,
            effects: Vec::new(),
        };

        match event {
            CoordinatorEvent::Request(reply_to, body) => {
                // The first shard that finds a group id or transactional id in the request handles it. This broker is
                // the coordinator if it has loaded the partition of that key.
                let Some((key, shard)) = shards.find_map(|shard| Some((shard.key(&body)?, shard))) else {
                    panic!("invariant a-shard-for-each-request is broken by {}", body.api().name());
                };
                match partition_of(key, shard.topic(), image).filter(|partition| self.loaded.contains(partition)) {
                    Some(_) if let Some(error) = refusal => turn.reply(reply_to, shard.refusal(&body, error)),
                    Some(partition) => shard.on_request(partition, reply_to, body, &mut turn),
                    None => turn.reply(reply_to, shard.refusal(&body, ErrorCode::NotCoordinator)),
                }
            }
            CoordinatorEvent::Marked(id, decision, partitions) => {
                // The markers of a transaction have been written. `shards` must give up its borrows first.
                drop(shards);
                self.transactions.marked(&id, decision, &partitions, &mut turn);
            }
            CoordinatorEvent::MarkerCommitted(partition, producer_id) => {
                drop(shards);
                let groups = self.groups.all.iter_mut().filter(|group| group.partition == partition);
                groups.for_each(|group| group.on_marker_committed(producer_id, &mut turn));
            }
            CoordinatorEvent::Timer(timer) => shards.for_each(|shard| shard.on_timer(timer, &mut turn)),
            CoordinatorEvent::Elected {
                partition,
                log,
                uncommitted_end,
            } => {
                let mut shards = shards.filter(|shard| uses(*shard, partition)).peekable();
                // The same leader in a new epoch does not load again (`CoordinatorRuntime.scheduleLoadOperation`).
                if shards.peek().is_some() && !self.loaded.contains(&partition) {
                    self.loaded.push(partition);
                    // The loaded state may be uncommitted, so responses wait until the high watermark reaches this.
                    if let Some(end) = uncommitted_end {
                        turn.writes.unsettled.insert(partition, end);
                    }
                    shards.for_each(|shard| shard.load(partition, log, &mut turn));
                }
            }
            CoordinatorEvent::Resigned(partition) => {
                self.loaded.retain(|loaded| *loaded != partition);
                turn.writes.unsettled.remove(&partition);
                shards.for_each(|shard| shard.unload(partition, &mut turn));
            }
            CoordinatorEvent::Stored(token, mut result) => {
                // The write is committed once the high watermark passes it, even if the ISR has shrunk
                // (`CoordinatorRuntime.HighWatermarkListener`).
                if result == Err(ErrorCode::NotEnoughReplicasAfterAppend) {
                    result = Ok(());
                }
                if let Some(mut write) = turn.writes.finish(token, result) {
                    let partition = write.partition;
                    for shard in shards.filter(|shard| uses(*shard, partition)) {
                        shard.stored(&mut write, result, &mut turn);
                    }
                    turn.effects.extend(write.reply(result));
                }
            }
        }
        turn.effects
    }

    /// The error for a request that needs a feature which the cluster does not have (`KafkaApis`).
    fn lacks_feature(&self, body: &RequestBody, image: &MetadataImage) -> Option<ErrorCode> {
        let (feature, error) = match body {
            RequestBody::ConsumerGroupHeartbeat(request) if request.is_streams => {
                (Feature::Streams, ErrorCode::UnsupportedVersion)
            }
            RequestBody::ConsumerGroupHeartbeat(_) => (Feature::Group, ErrorCode::UnsupportedVersion),
            RequestBody::ShareGroupHeartbeat(_) => (Feature::Share, ErrorCode::UnsupportedVersion),
            // A classic member may try to join a group that still has KIP-848 members. If their feature has been
            // disabled, they have stopped, so it gets a retriable error until their sessions have expired.
            RequestBody::JoinGroup(request) if image.features.is_some() => {
                let group = self.group(&request.group)?.consumer_protocol.as_ref();
                if group.is_none_or(|group| group.is_empty()) {
                    return None;
                }
                (Feature::Group, ErrorCode::CoordinatorLoadInProgress)
            }
            _ => return None,
        };
        // The image has feature levels only if they were changed since the cluster was formatted.
        let levels = image.features.unwrap_or(self.config.formatted);
        if levels.has(feature) { None } else { Some(error) }
    }

    /// Returns the error for a request whose `group.id` belongs to a group of another type. A share group is never
    /// converted to or from another type, not even while it is empty (KIP-932).
    fn wrong_group_type(&self, body: &RequestBody) -> Option<ErrorCode> {
        match body {
            // `group` finds only classic and consumer groups.
            RequestBody::ShareGroupHeartbeat(request) => self.group(&request.group).map(|_| ErrorCode::GroupIdNotFound),
            RequestBody::AlterShareGroupOffsets(request) | RequestBody::DeleteShareGroupOffsets(request) => {
                self.group(&request.group).map(|_| ErrorCode::GroupIdNotFound)
            }
            RequestBody::OffsetCommit(request) => self.share_group(&request.group).map(|_| ErrorCode::GroupIdNotFound),
            RequestBody::ConsumerGroupHeartbeat(request) => {
                self.share_group(&request.group).map(|_| ErrorCode::GroupIdNotFound)
            }
            RequestBody::JoinGroup(request) => self
                .share_group(&request.group)
                .map(|_| ErrorCode::InconsistentGroupProtocol),
            _ => None,
        }
    }

    /// Reports that the batch of an [`CoordinatorEffect::Store`] is in the log and ends at `end`.
    pub fn appended(&mut self, token: u64, end: Offset) {
        if let Some(write) = self.writes.waiting.get_mut(&token) {
            write.end = end;
            self.groups.on_appended(write);
        }
    }

    /// All classic groups and consumer groups, in order of creation.
    pub fn groups(&self) -> impl Iterator<Item = &Group> {
        self.groups.all.iter()
    }

    /// The classic group or consumer group with that `group.id`.
    pub fn group(&self, name: &str) -> Option<&Group> {
        self.groups().find(|group| **group.id() == *name)
    }

    /// The transactional ids, with their committed states.
    pub fn transactions(&self) -> impl Iterator<Item = (&TransactionalId, &TransactionMetadata)> {
        self.transactions.all()
    }

    /// All share groups, in order of creation.
    pub fn share_groups(&self) -> impl Iterator<Item = &ShareGroup> {
        self.share_groups.all()
    }

    /// The share group with that `group.id`.
    pub fn share_group(&self, name: &str) -> Option<&ShareGroup> {
        self.share_groups.get(name)
    }
}

/// The partition of an internal topic for an id, if the topic exists. Its leader is the id's coordinator.
pub fn partition_of(key: &str, topic: &str, image: &MetadataImage) -> Option<PartitionId> {
    let (topic, state) = image.topic(topic)?;
    Some(topic.partition_at(partition_for(key, state.partitions.into()).try_into().ok()?))
}

/// An uncommitted batch, or a read that waits for one (`CoordinatorWriteEvent`).
#[derive(Debug, Clone)]
pub(super) struct CoordinatorWriteEvent {
    pub(super) partition: PartitionId,
    /// The write is committed once the high watermark reaches this offset.
    pub(super) end: Offset,
    /// The response after a commit. A failure replaces it with an error.
    pub(super) response: Option<(ReplyTo, ResponseBody)>,
    /// The number of the writer within its shard, such as a group.
    pub(super) writer: u32,
    pub(super) then: AfterWrite,
}

impl CoordinatorWriteEvent {
    fn reply(self, result: Result<(), ErrorCode>) -> Option<CoordinatorEffect> {
        let (to, mut body) = self.response?;
        if let Err(error) = result {
            body = ResponseBody::with_error(body.api(), as_group_error(error));
        }
        Some(CoordinatorEffect::Reply(to, body))
    }
}

/// The pending writes of a coordinator, by token. Bounded: each connection has one request at a time, and each
/// rebalance one record.
#[derive(Debug, Clone, Default)]
struct Writes {
    last: u64,
    waiting: ShortMap<u64, CoordinatorWriteEvent>,
    /// For each partition, a log end offset that may be uncommitted although no request waits for it. Set by loading,
    /// and by writes that timed out, whose events stay in Kafka's `DeferredEventQueue`.
    unsettled: ShortMap<PartitionId, Offset>,
}

impl Writes {
    /// Removes a write that has ended, and updates the unsettled offset of its partition.
    fn finish(&mut self, token: u64, result: Result<(), ErrorCode>) -> Option<CoordinatorWriteEvent> {
        let write = self.waiting.remove(&token)?;
        let is_last = self.unsettled.get(&write.partition).is_none_or(|end| *end <= write.end);
        if is_last && result.is_ok() {
            self.unsettled.remove(&write.partition);
        } else if is_last && result == Err(ErrorCode::RequestTimedOut) {
            self.unsettled.insert(write.partition, write.end);
        }
        Some(write)
    }
}

/// The context of a shard while it handles one input. Collects the effects for the broker.
pub(super) struct ShardContext<'a, 'w> {
    pub(super) config: &'a GroupCoordinatorConfig,
    pub(super) image: &'a MetadataImage,
    pub(super) ctx: &'a mut Ctx<'w>,
    writes: &'a mut Writes,
    effects: Vec<CoordinatorEffect>,
}

impl ShardContext<'_, '_> {
    pub(super) fn reply(&mut self, to: ReplyTo, body: ResponseBody) {
        self.effects.push(CoordinatorEffect::Reply(to, body));
    }

    /// Starts a write. Without a batch it only waits for earlier writes, because its response may depend on them
    /// (`CoordinatorContext.waitForPendingWrites`).
    pub(super) fn write(&mut self, mut write: CoordinatorWriteEvent, batch: Option<Rc<Batch>>) {
        // The broker reports the result of the write with this token.
        let token = self.writes.last + 1;
        let partition = write.partition;
        if let Some(batch) = batch {
            self.effects.push(CoordinatorEffect::Store(token, partition, batch));
        } else {
            // Wait for the end of the last uncommitted batch. `unsettled` covers those that no request waits for, after
            // loading or a timeout.
            let batches = self
                .writes(partition)
                .filter(|write| !matches!(write.then, AfterWrite::Read));
            let unsettled = self.writes.unsettled.get(&partition).copied();
            let Some(end) = batches.map(|write| write.end).max().max(unsettled) else {
                // Nothing is uncommitted, so the response need not wait.
                return self.effects.extend(write.reply(Ok(())));
            };
            write.end = end;
            self.effects.push(CoordinatorEffect::Await(token, partition, end));
        }
        self.writes.last = token;
        self.writes.waiting.insert(token, write);
    }

    /// The pending writes to a partition, oldest first.
    pub(super) fn writes(&self, partition: PartitionId) -> impl Iterator<Item = &CoordinatorWriteEvent> {
        self.writes
            .waiting
            .values()
            .filter(move |write| write.partition == partition)
    }

    /// Fails the pending writes to a partition with `NOT_COORDINATOR` (`CoordinatorContext.unload`).
    pub(super) fn fail_writes(&mut self, partition: PartitionId) {
        for (_, write) in self.writes.waiting.extract_if(|_, write| write.partition == partition) {
            self.effects.extend(write.reply(Err(ErrorCode::NotCoordinator)));
        }
    }
}
