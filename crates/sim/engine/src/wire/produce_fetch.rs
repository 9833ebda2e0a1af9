//! Produce, Fetch and ListOffsets: the requests for records.

use super::Transactional;
use crate::base::{BrokerEpoch, BrokerId, ErrorCode, LeaderEpoch, Micros, Offset, PartitionId};
use crate::log::{AbortedTransaction, Batch, EpochEnd, LogEntry, Timestamp};
use serde::{Deserialize, Serialize};
use std::rc::Rc;
use std::sync::Arc;

/// Which acknowledgements a producer waits for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Acks {
    /// `acks=0`: none. There is no response.
    None,
    /// `acks=1`: the leader has appended the batch.
    Leader,
    /// `acks=all`: the high watermark has passed the batch.
    All,
}

impl Acks {
    /// Returns the value as the `acks` setting spells it: `0`, `1` or `all`.
    pub fn as_str(self) -> &'static str {
        match self {
            Acks::None => "0",
            Acks::Leader => "1",
            Acks::All => "all",
        }
    }
}

/// `isolation.level`: how far a consumer reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum IsolationLevel {
    /// Up to the high watermark, including open and aborted transactions.
    #[default]
    ReadUncommitted,
    /// Up to the last stable offset, without aborted transactions.
    ReadCommitted,
}

/// The offset that ListOffsets returns when no record matches the timestamp. Kafka uses -1.
pub const UNKNOWN_OFFSET: Offset = Offset::MAX;

/// A produce request with at most one batch per partition (`Sender.sendProduceRequest`).
#[derive(Debug, Clone)]
pub struct ProduceRequest {
    /// The acknowledgement level, which determines when the broker responds.
    pub acks: Acks,
    /// How long the leader waits for its followers at most: the producer's `request.timeout.ms`.
    pub timeout_us: Micros,
    /// The producer, if the batches belong to a transaction.
    pub transaction: Option<Box<Transactional>>,
    /// The batches, shared with the producer, which keeps them for retries.
    pub batches: Vec<(PartitionId, Rc<Batch>)>,
}

/// The response to a [`ProduceRequest`].
#[derive(Debug, Clone, Default)]
pub struct ProduceResponse {
    /// The results, in the order of the batches.
    pub partitions: Vec<ProducedPartition>,
    /// The records that caused their batch to be refused, each as its partition and its index in the batch (KIP-467).
    pub record_errors: Vec<(PartitionId, u32)>,
    /// `throttle_time_ms`: how long the client must not send requests, because it is over its quota.
    pub throttle_ms: u64,
}

/// One partition of a produce response.
#[derive(Debug, Clone, Copy)]
pub struct ProducedPartition {
    /// The partition of the batch.
    pub partition: PartitionId,
    /// The error, if there is one.
    pub error: ErrorCode,
    /// The offset of the first appended record. Valid only if there is no error.
    pub base_offset: Offset,
}

/// A fetch by a consumer or a follower. Kafka only pulls records; it never pushes them.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct FetchRequest {
    /// The follower; `None` for a consumer.
    pub replica: Option<FetchingReplica>,
    /// A consumer's `client.rack` (KIP-392).
    pub rack: Option<Arc<str>>,
    /// A consumer's `isolation.level`.
    pub isolation: IsolationLevel,
    /// How long the leader may park the request while fewer than `min_bytes` are available.
    pub max_wait_us: Micros,
    /// The number of available bytes from which the broker responds at once.
    pub min_bytes: u32,
    /// The maximum size of the response. The first batch may exceed it.
    pub max_bytes: u32,
    /// The requested partitions. An `Arc`, so that a follower can reuse the list in its next request.
    pub partitions: Arc<[FetchPartition]>,
    /// Whether this is an incremental fetch of a follower (KIP-227): `partitions` is as in its last request, except for
    /// those in the last response. The leader then skips the partitions that are idle in the fetch session.
    #[serde(skip)]
    pub is_incremental: bool,
}

/// A follower with its broker epoch, so that a leader does not count a restarted follower as in sync (KIP-903).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct FetchingReplica {
    /// The follower's `node.id`.
    pub broker: BrokerId,
    /// The follower's broker epoch.
    pub epoch: BrokerEpoch,
}

/// One partition of a [`FetchRequest`].
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct FetchPartition {
    pub partition: PartitionId,
    /// The first requested offset. A follower has everything before it.
    pub fetch_offset: Offset,
    /// The sender's latest known leader epoch (KIP-320). Some real clients send none.
    pub current_leader_epoch: Option<LeaderEpoch>,
    /// Epoch of the record before the fetch offset, if the sender knows it (KIP-595).
    pub last_fetched_epoch: Option<LeaderEpoch>,
    /// A follower's log start offset; 0 for a consumer.
    pub log_start: Offset,
    /// The maximum number of bytes to return for this partition.
    pub max_bytes: u32,
    /// Whether the sender believes that it is caught up: the high watermark is at the fetch offset, and it knows of no
    /// later record. If that still holds, the response omits the partition, as in a fetch session (KIP-227).
    pub is_idle: bool,
}

/// The response to a [`FetchRequest`].
#[derive(Debug, Clone, Default)]
pub struct FetchResponse {
    /// The requested partitions in their order, except the unchanged ones. Empty if the client is over its quota.
    pub partitions: Vec<FetchedPartition>,
    /// Number of [idle](FetchPartition::is_idle) partitions that are omitted. They still count towards the size on the
    /// wire.
    pub unchanged: u32,
    /// `throttle_time_ms`: how long the client must not send requests, because it is over its quota.
    pub throttle_ms: u64,
}

/// One partition of a [`FetchResponse`].
#[derive(Debug, Clone)]
#[allow(missing_docs)] // Plain data.
pub struct FetchedPartition {
    pub partition: PartitionId,
    /// The error, if there is one.
    pub error: ErrorCode,
    /// The leader's high watermark *before* this fetch could advance it (`Partition.fetchRecords`).
    pub high_watermark: Offset,
    /// The fetch offset of the request. Not in Kafka's response, whose clients remember it themselves.
    pub fetch_offset: Offset,
    /// The leader's last stable offset.
    pub last_stable: Offset,
    /// The aborted transactions among the batches, for `read_committed`.
    pub aborted: Vec<AbortedTransaction>,
    /// The leader's log start offset.
    pub log_start: Offset,
    /// The leader's log end offset. Not in Kafka's response: there, followers and clients request it with ListOffsets.
    pub log_end: Offset,
    /// If the follower's log diverges, the last epoch that both logs can share, with its end offset. The response then
    /// has no records (KIP-595, `Partition.readRecords`). With `OFFSET_MOVED_TO_TIERED_STORAGE`, the offset at which
    /// the follower must start, and the epoch before it, which Kafka's followers request with ListOffsets.
    pub diverging: Option<EpochEnd>,
    /// Which replica serves the partition: the leader or a follower.
    pub served_by: ServedBy,
    /// Whole batches, starting with the one that contains the fetch offset.
    pub entries: Vec<LogEntry>,
}

impl FetchedPartition {
    /// Creates a partition response without records, with only `error`, which may be `ErrorCode::None`.
    #[inline]
    pub(crate) fn without_records(partition: PartitionId, error: ErrorCode) -> Self {
        Self {
            partition,
            error,
            high_watermark: Offset::ZERO,
            fetch_offset: Offset::ZERO,
            last_stable: Offset::ZERO,
            aborted: Vec::new(),
            log_start: Offset::ZERO,
            log_end: Offset::ZERO,
            diverging: None,
            served_by: ServedBy::Leader,
            entries: Vec::new(),
        }
    }
}

/// Which replica serves a consumer's fetch of a partition (KIP-392).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServedBy {
    /// The leader, which has sent this response.
    Leader,
    /// A follower has sent this response, with the offsets of its own replica. Kafka's clients instead remember which
    /// broker they fetched from.
    Follower,
    /// `preferred_read_replica`: the leader sends no records, and redirects the consumer to this follower.
    PreferredReplica(BrokerId),
}

/// The offset that ListOffsets asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum OffsetSpec {
    /// The log start offset.
    Earliest,
    /// The high watermark, or the last stable offset for `read_committed`.
    Latest,
    /// The first record with at least this timestamp, or else the latest offset, as with `--to-datetime`.
    Timestamp(Micros),
    /// The first record with at least this timestamp (`offsetsForTimes`), or else [`UNKNOWN_OFFSET`].
    Since(Timestamp),
    /// The first record that is at most this old, in microseconds (KIP-1106).
    ByDuration(Micros),
    /// The record with the largest timestamp (KIP-734).
    MaxTimestamp,
    /// The first offset on the leader's disk (KIP-405).
    EarliestLocal,
    /// The last offset in the remote store (KIP-1005).
    LatestTiered,
    /// The first offset that is still to be copied to the remote store (KIP-1023).
    EarliestPendingUpload,
}

/// The new offsets of a group (`kafka-consumer-groups --reset-offsets`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum ResetTo {
    /// One rule for all partitions (`--to-earliest`, `--to-latest`, `--to-datetime`).
    All(OffsetSpec),
    /// An offset for one partition (`--topic orders:1 --to-offset 17`).
    Offset {
        /// The partition's number.
        partition: u16,
        /// The next offset to read.
        offset: Offset,
    },
}

/// The new position of a consumer (`seek()`, `seekToBeginning()`, `seekToEnd()`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum SeekTo {
    /// The start of all assigned partitions.
    Earliest,
    /// The end of all assigned partitions.
    Latest,
    /// An offset of one partition.
    Offset {
        /// The partition's number.
        partition: u16,
        /// The next offset to read.
        offset: Offset,
    },
}
