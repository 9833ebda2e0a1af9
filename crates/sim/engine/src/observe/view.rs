//! A snapshot of a world as plain data: for the screen, the checkpoints and the summary.
//!
//! **Invariant:** a view changes nothing. Code that draws the world holds `&World`.

use super::PartitionProgress;
use crate::apps::consumer_app::WorkerTask;
use crate::base::{
    BrokerId, BrokerIds, GroupId, InstanceId, KeyId, LeaderEpoch, MemberId, MetadataOffset, Micros, NodeId, Offset,
    PartitionId, QuorumEpoch, ValueId,
};
use crate::sim::{CutView, ProcessState};
use crate::wire::QuorumRole;
use std::sync::Arc;

/// A snapshot of a run, limited to one topic and with one of its groups in focus.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ClusterView {
    /// Time of the snapshot.
    pub now_us: Micros,
    /// The topic's partitions, ascending. Empty until the topic exists.
    pub partitions: Vec<PartitionView>,
    /// The brokers, ascending.
    pub brokers: Vec<BrokerView>,
    /// Maps broker numbers to the ids that are shown to users.
    pub broker_ids: BrokerIds,
    /// The replicas, by partition and then in the order of assignment.
    pub replicas: Vec<ReplicaView>,
    /// The controllers, ascending.
    pub controllers: Vec<ControllerView>,
    /// The leader of the quorum, if a majority follows it. `None` means that no partition can get a new leader.
    pub active_controller: Option<u8>,
    /// The network partitions, as the commands specified them.
    pub cuts: Vec<CutView>,
    /// The partition count with which the producers place keys.
    pub routing: super::KeyRouting,
    /// The producers, ascending.
    pub producers: Vec<ProducerView>,
    /// The consumers, ascending, including those that have crashed or ended and can be restarted. Excludes those that
    /// were closed when their group was scaled down.
    pub consumers: Vec<ConsumerView>,
    /// The group in focus.
    pub group: GroupView,
    /// The topic's groups, then those that read their retry topics and dead-letter topics.
    pub groups: Vec<GroupView>,
}

/// A partition of the topic.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct PartitionView {
    /// Index of the partition.
    pub index: u16,
    pub leader: Option<BrokerId>,
    /// Leader epoch: the number of leader changes.
    pub leader_epoch: LeaderEpoch,
    /// Replicas in the order of assignment.
    pub replicas: Vec<BrokerId>,
    /// The in-sync replicas, ascending.
    pub isr: Vec<BrokerId>,
    /// The eligible leader replicas, ascending (KIP-966).
    pub elr: Vec<BrokerId>,
    /// The last leader, if there is no leader and only this one may lead again (KIP-966): `LastKnownElr` of
    /// `kafka-topics`.
    pub last_known_leader: Option<BrokerId>,
    /// Whether the ISR is smaller than the replica set (metric `UnderReplicatedPartitions`).
    pub under_replicated: bool,
    /// Whether the partition has no leader (metric `OfflinePartitionsCount`).
    pub offline: bool,
    /// Whether the ISR is smaller than `min.insync.replicas` (metric `UnderMinIsrPartitionCount`).
    pub under_min_isr: bool,
    /// Whether the ISR is exactly as large as `min.insync.replicas` (metric `AtMinIsrPartitionCount`).
    pub at_min_isr: bool,
    /// Whether a reassignment is in progress (metric `ReassigningPartitions`).
    pub reassigning: bool,
    /// Replicas that the reassignment adds.
    pub adding: Vec<BrokerId>,
    /// Replicas that the reassignment removes.
    pub removing: Vec<BrokerId>,
    /// The time since which no write can succeed, for lack of a live leader or of in-sync replicas for acks=all. `None`
    /// while the partition is writable.
    pub unavailable_since_us: Option<Micros>,
    /// Records sent to the partition.
    pub sent: u64,
    /// The partition's share of all records sent to the topic, in thousandths.
    pub share_permille: u32,
    /// The partition's share of the records sent in the last seconds, in thousandths.
    pub recent_permille: u32,
    /// The most frequent keys and their counts, in descending order, at most eight. A record without a key counts under
    /// its subject.
    pub top: Vec<(KeyId, u64)>,
    /// Load on the partition divided by its leader's capacity, in thousandths; `None` without a limit or without a
    /// leader.
    pub heat_permille: Option<u32>,
    /// Records per second that the topic's producers send to the partition, averaged over the last seconds. They may not
    /// all arrive.
    pub sent_per_s: u32,
    /// How far the group in focus is.
    pub progress: PartitionProgress,
}

/// A broker.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct BrokerView {
    pub id: BrokerId,
    pub rack: Option<String>,
    /// Whether the broker is registered and not fenced.
    pub unfenced: bool,
    /// Whether the broker's process has yet to be unfenced for the first time. `unfenced` can still be set by the
    /// session of its previous process.
    pub is_starting: bool,
    /// The state of the broker's process.
    pub process: ProcessState,
    /// Time of the last change of `process`.
    pub process_since_us: Micros,
    /// The controller in the same process, if there is one.
    pub controller: Option<u8>,
    /// Disk throughput limit in bytes per second; `None` for no limit.
    pub disk_bytes_per_s: Option<u64>,
    /// When the authoritative controller last received a heartbeat or a registration from the broker.
    pub heard_us: Option<Micros>,
    /// The number of the topic's partitions that the broker leads.
    pub leads: u32,
    /// Whether the broker is the group's coordinator.
    pub coordinates: bool,
    /// The number of acks=all produce requests that wait for followers.
    pub parked_produces: u32,
    /// The number of fetch requests that wait for records.
    pub parked_fetches: u32,
    /// The number of requests queued behind an earlier one on the same connection.
    pub held: u32,
    /// The times of the broker's last heartbeats, newest first, at most nine.
    pub heartbeats_us: Vec<Micros>,
    /// Load on the broker, as leader and as follower, divided by its capacity, in thousandths; `None` without a limit.
    pub heat_permille: Option<u32>,
    /// How long a write that arrives now would wait.
    pub queue_us: Micros,
}

/// A replica of a partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReplicaView {
    /// Index of the partition.
    pub partition: u16,
    /// The broker that has the replica.
    pub broker: BrokerId,
    /// Whether the broker considers itself the leader. `false` if the broker is not running.
    pub is_leader: bool,
    /// Whether the controller has the replica in the ISR.
    pub in_sync: bool,
    /// The leader epoch that the broker knows.
    pub leader_epoch: LeaderEpoch,
    /// Log start offset.
    pub log_start: Offset,
    /// Log end offset.
    pub log_end: Offset,
    /// The high watermark that the broker knows.
    pub high_watermark: Offset,
    /// The offset at which the log diverges from the leader's. The replica will truncate to it.
    pub diverges_at: Offset,
    /// The last records, the oldest first, at most [`ReplicaView::LAST`].
    pub last: Vec<RecordView>,
    /// The last truncation, if there was one.
    pub truncated: Option<TruncationView>,
}

/// A truncation of a replica's log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TruncationView {
    /// Time of the truncation.
    pub at_us: Micros,
    /// Log end offset after the truncation.
    pub to: Offset,
    /// Number of deleted records.
    pub records: u64,
    /// The first deleted records, at most [`ReplicaView::LAST`].
    pub first: Vec<RecordView>,
}

/// A controller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControllerView {
    /// The controller's number.
    pub number: u8,
    /// The broker that shares its process.
    pub with_broker: Option<BrokerId>,
    /// The state of the controller's process.
    pub process: ProcessState,
    /// The controller's role in the quorum, as it sees itself.
    pub role: QuorumRole,
    /// The controller's quorum epoch.
    pub epoch: QuorumEpoch,
    /// The end offset of the controller's metadata log.
    pub log_end: MetadataOffset,
    /// The high watermark of the controller's metadata log.
    pub high_watermark: MetadataOffset,
}

impl ReplicaView {
    /// Highest number of records listed per replica.
    pub const LAST: usize = 8;
}

/// A record in a log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct RecordView {
    pub offset: Offset,
    pub key: Option<KeyId>,
    /// The entity that the record is about, with or without a key.
    pub subject: KeyId,
    /// Sequence number within the subject, from 1.
    pub sequence: u32,
    /// The id of the value's text, if one was given.
    pub value: Option<ValueId>,
    /// Time of `send()`.
    pub sent_us: Micros,
    /// Whether the producer considers the record stored, according to its `acks` setting.
    pub acknowledged: bool,
}

/// A producer.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct ProducerView {
    pub node: NodeId,
    /// Records in the accumulator.
    pub waiting: u64,
    /// Batches in flight, without a response yet.
    pub in_flight: u32,
    /// Whether `send()` is blocked.
    pub blocked: bool,
    /// Records that wait at the source, in front of `send()`: because `send()` is blocked, or because of `send.limit`.
    pub backlog: u64,
    /// The last record that was sent.
    pub last: Option<LastSentView>,
    /// Bytes used of `buffer.memory`.
    pub buffered_bytes: u64,
    /// The time until which the producer is throttled for exceeding its quota. `None` if it is not throttled.
    pub throttled_until_us: Option<Micros>,
}

/// The last record that a producer sent, and its partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct LastSentView {
    /// Time of `send()`.
    pub at_us: Micros,
    pub key: Option<KeyId>,
    /// The entity that the record is about, with or without a key.
    pub subject: KeyId,
    /// The partition that the partitioner or the application chose.
    pub partition: u16,
}

/// A consumer.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct ConsumerView {
    pub node: NodeId,
    /// The `client.id` of a real client; `None` for a simulated consumer.
    pub client_id: Option<Arc<str>>,
    pub group: GroupId,
    /// The state of the consumer's process.
    pub process: ProcessState,
    /// Time of the last change of `process`.
    pub process_since_us: Micros,
    /// The consumer's group generation; `None` if it is not a member.
    pub generation: Option<u32>,
    /// Whether the consumer's application hangs: it does not call `poll()`, but heartbeats continue.
    pub stalled: bool,
    /// Processing time per record, if a command has changed it for this consumer.
    pub slow_us: Option<Micros>,
    /// A short label for the consumer's current state.
    pub state: &'static str,
    /// The partitions of the topic that the consumer owns.
    pub owned: Vec<OwnedView>,
    /// The number of partitions that the consumer owns in other topics.
    pub owned_elsewhere: usize,
    /// Whether the consumer's application is processing a record.
    pub busy: bool,
    /// The current task of each of the consumer's workers; `None` for an idle one. Empty without workers.
    pub workers: Vec<Option<WorkerTask>>,
    /// The load on the consumer's partitions divided by its processing capacity, in thousandths; `None` if processing
    /// takes no time.
    pub heat_permille: Option<u32>,
}

/// A partition that a consumer owns.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OwnedView {
    /// Index of the partition.
    pub partition: u16,
    /// The committed offset: the next one to read after a restart.
    pub committed: Option<Offset>,
    /// Records that are fetched, but not processed.
    pub buffered: u64,
}

/// A consumer group.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct GroupView {
    /// The group's `group.id`.
    pub id: String,
    /// The group's state as Kafka names it, such as `Stable`; empty before the group has a coordinator.
    pub state: &'static str,
    /// Generation of the group.
    pub generation: u32,
    /// The broker that coordinates the group.
    pub coordinator: Option<BrokerId>,
    /// Number of members at the coordinator.
    pub members: u32,
    /// The protocol: `classic` or `consumer`; empty before the group has a coordinator.
    pub protocol: &'static str,
    /// The members at the coordinator.
    pub member_list: Vec<MemberView>,
    /// The group's progress in each partition of the topic, or of the retry topic or DLQ that it reads, ascending.
    pub partitions: Vec<PartitionProgress>,
    /// Number of rebalances that have begun.
    pub rebalances: u64,
    /// The number of the topic's records that the group's application has processed; 0 for the group of a retry topic.
    pub processed: u64,
}

/// A member of a group at its coordinator.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct MemberView {
    /// The consumer's number.
    pub consumer: u8,
    /// The `client.id` of a real client; `None` for a simulated consumer.
    pub client_id: Option<Arc<str>>,
    pub id: MemberId,
    /// `group.instance.id` of a static member.
    pub instance_id: Option<InstanceId>,
    /// The partitions of the topic that are assigned to the member, ascending.
    pub assigned: Vec<u16>,
}

/// A batch in flight between two nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Flight {
    /// The id of the event that sent the batch. Identifies the batch while it is in flight.
    pub id: u64,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Time of departure.
    pub sent_us: Micros,
    /// Time of arrival.
    pub arrives_us: Micros,
    /// The partition of the records.
    pub partition: PartitionId,
    /// Subjects of the records, at most [`Flight::SHOWN`].
    pub subjects: Vec<KeyId>,
    /// Number of records.
    pub records: u32,
    /// The kind of request that carries the records.
    pub kind: FlightKind,
}

impl Flight {
    /// Highest number of records of a batch that are shown one by one.
    pub const SHOWN: usize = 6;
}

/// The route on which a batch travels.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FlightKind {
    /// From a producer to a leader.
    Produce,
    /// From a leader to a follower.
    Replicate,
    /// From a leader to a consumer.
    Consume,
}
