//! Requests of share groups (KIP-932).

use crate::base::{ErrorCode, GroupId, MemberId, Micros, NodeId, Offset, OffsetSpan, PartitionId};
use crate::log::LogEntry;
use crate::wire::AcquireMode;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The identity of a member of a share group, used instead of the UUID that a share consumer generates.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ShareMember {
    /// The consumer's node. For a real client, the `World` fills it in.
    #[serde(skip, default = "no_node")]
    pub node: NodeId,
    /// The incarnation of the consumer's process: a restarted consumer is a new member. For a real client, see
    /// [`ShareMember::real`].
    #[serde(rename = "life")]
    pub incarnation: u32,
}

fn no_node() -> NodeId {
    NodeId::User
}

impl ShareMember {
    /// Creates the member for a real client. `hash` identifies its group and member id, so that a record lock need not
    /// store strings.
    pub fn real(hash: u32) -> Self {
        Self {
            node: no_node(),
            incarnation: hash,
        }
    }
}

/// How a member acknowledges a record (`AcknowledgeType`).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum AcknowledgeType {
    /// The record was processed successfully.
    Accept,
    /// The record is released for another delivery attempt.
    Release,
    /// The record is rejected, and is not delivered again.
    Reject,
    /// Processing takes longer: extend the lock (KIP-1222).
    Renew,
}

/// Consecutive records with the same acknowledgement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct AcknowledgementBatch {
    /// Offset of the first record.
    pub first: Offset,
    /// Offset of the last record.
    pub last: Offset,
    /// How the records are acknowledged.
    pub kind: AcknowledgeType,
}

/// One partition of a [`ShareFetchRequest`].
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct SharePartitionRequest {
    /// The requested partition.
    pub partition: PartitionId,
    /// Acknowledgements of records acquired earlier.
    pub acknowledgements: Vec<AcknowledgementBatch>,
    /// Whether the member wants more records.
    pub fetch: bool,
}

/// A ShareFetch request, with acknowledgements. Without partitions to fetch, it represents a ShareAcknowledge request.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct ShareFetchRequest {
    pub group: GroupId,
    /// The sender.
    pub member: ShareMember,
    /// Whether the member closes its share session (epoch −1). Its records are then released.
    pub is_final: bool,
    /// How long the broker may park the request while no records can be acquired.
    pub max_wait_us: Micros,
    /// The maximum number of bytes to return.
    pub max_bytes: u32,
    /// `max.poll.records`: no further batch is started beyond this number.
    pub max_records: u32,
    /// `share.acquire.mode`.
    pub acquire_mode: AcquireMode,
    /// The requested and acknowledged partitions.
    pub partitions: Vec<SharePartitionRequest>,
}

/// Consecutive acquired records with the same delivery count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct AcquiredRecords {
    /// Offset of the first record.
    pub first: Offset,
    /// Offset of the last record.
    pub last: Offset,
    /// Number of deliveries, this one included.
    pub delivery_count: u16,
}

impl AcquiredRecords {
    /// The offsets from the first record to the last, including both.
    #[must_use]
    pub fn span(&self) -> OffsetSpan {
        self.last + 1 - self.first
    }
}

/// One partition of a [`ShareFetchResponse`].
#[derive(Debug, Clone)]
pub struct SharePartitionResponse {
    /// The partition of the result.
    pub partition: PartitionId,
    /// The error of the fetch, if there is one.
    pub error: ErrorCode,
    /// The error of the acknowledgements, if there is one.
    pub acknowledge_error: ErrorCode,
    /// Whole batches, which may contain records that were not acquired.
    pub entries: Vec<LogEntry>,
    /// The acquired records, ascending.
    pub acquired: Vec<AcquiredRecords>,
}

/// The response to a [`ShareFetchRequest`].
#[derive(Debug, Clone)]
pub struct ShareFetchResponse {
    /// Partitions with acquired records, errors or acknowledgements.
    pub partitions: Vec<SharePartitionResponse>,
}

/// ShareGroupHeartbeat: extends the session and returns the assignment.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct ShareGroupHeartbeatRequest {
    pub group: GroupId,
    /// The sender.
    pub member: ShareMember,
    /// The member id of a real client, for group descriptions. Empty for a simulated consumer.
    pub id: MemberId,
    /// The member epoch; 0 to join, −1 to leave.
    pub epoch: i32,
    /// The subscribed topics; `None` if they are those of the last heartbeat.
    pub topics: Option<Arc<[Arc<str>]>>,
}

/// AlterShareGroupOffsets and DeleteShareGroupOffsets. Both need a group without members.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct ShareOffsetsRequest {
    pub group: GroupId,
    /// The new start offset of each partition. `None` deletes the partition's state.
    pub offsets: Vec<(PartitionId, Option<Offset>)>,
}

/// The response to a [`ShareGroupHeartbeatRequest`].
#[derive(Debug, Clone)]
pub struct ShareGroupHeartbeatResponse {
    /// The error, if there is one.
    pub error: ErrorCode,
    /// The new member epoch.
    pub epoch: i32,
    /// Time until the next heartbeat.
    pub interval_us: Micros,
    /// The assigned partitions, shared with other members.
    pub assignment: Arc<[PartitionId]>,
}
