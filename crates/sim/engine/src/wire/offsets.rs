//! ListOffsets and OffsetForLeaderEpoch: the requests that look up offsets in a log.

use super::{IsolationLevel, OffsetSpec};
use crate::base::{ErrorCode, LeaderEpoch, Offset, PartitionId};
use crate::log::{EpochEnd, Timestamp};
use serde::{Deserialize, Serialize};

/// ListOffsets: the start of a log, its end, or the offset of a time.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct ListOffsetsRequest {
    /// The client's `isolation.level`.
    pub isolation: IsolationLevel,
    /// The requested partitions.
    pub partitions: Vec<ListOffsetsPartition>,
}

impl ListOffsetsRequest {
    /// Creates a request with the same `spec` for each partition, without leader epochs.
    pub fn new(spec: OffsetSpec, isolation: IsolationLevel, partitions: &[PartitionId]) -> Self {
        let wanted = |partition: &PartitionId| ListOffsetsPartition {
            partition: *partition,
            spec,
            current_leader_epoch: None,
        };
        let partitions = partitions.iter().map(wanted).collect();
        Self { isolation, partitions }
    }
}

/// One partition of a [`ListOffsetsRequest`].
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct ListOffsetsPartition {
    pub partition: PartitionId,
    /// Which offset to look up, such as the earliest or the latest.
    pub spec: OffsetSpec,
    /// The sender's latest known leader epoch (KIP-320).
    pub current_leader_epoch: Option<LeaderEpoch>,
}

/// The response to a [`ListOffsetsRequest`].
#[derive(Debug, Clone)]
pub struct ListOffsetsResponse {
    /// One entry per requested partition, in their order.
    pub partitions: Vec<ListedOffset>,
}

/// One partition of a [`ListOffsetsResponse`].
#[derive(Debug, Clone, Copy)]
pub struct ListedOffset {
    pub partition: PartitionId,
    /// The error, if there is one.
    pub error: ErrorCode,
    /// The requested offset, or [`UNKNOWN_OFFSET`](super::UNKNOWN_OFFSET). 0 with an error.
    pub offset: Offset,
    /// The timestamp of the record at `offset`, if it was looked up by timestamp.
    pub timestamp: Option<Timestamp>,
    /// The leader epoch at `offset`.
    pub leader_epoch: Option<LeaderEpoch>,
}

impl ListedOffset {
    /// An entry with only an error.
    pub fn refused(partition: PartitionId, error: ErrorCode) -> Self {
        Self {
            partition,
            error,
            offset: Offset::ZERO,
            timestamp: None,
            leader_epoch: None,
        }
    }
}

/// One partition of OffsetForLeaderEpoch. A consumer asks where the epoch of its position ends, to learn whether the
/// log was truncated before that position (KIP-320).
#[derive(Debug, Clone, Copy, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct EpochQuery {
    pub partition: PartitionId,
    /// The sender's latest known leader epoch.
    pub current_leader_epoch: Option<LeaderEpoch>,
    /// The epoch whose end is requested.
    pub leader_epoch: Option<LeaderEpoch>,
}

/// The response to an [`EpochQuery`]. `Ok(None)` if the leader does not know where that epoch ends.
pub(crate) type EpochEndResult = Result<Option<EpochEnd>, ErrorCode>;
