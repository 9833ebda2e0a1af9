//! The requests of KRaft: between controllers, and from brokers that observe the quorum (KIP-595, KIP-996).

use super::MetadataRecord;
use crate::base::{ErrorCode, EventId, MetadataOffset, NodeId, QuorumEpoch};

/// Vote: a candidate asks for a vote, or in a pre-vote whether it would get one (KIP-996).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VoteRequest {
    /// The candidate's epoch. In a pre-vote this is still the current one.
    pub epoch: QuorumEpoch,
    /// The candidate's number.
    pub candidate: u8,
    /// Epoch of the last record in the candidate's log.
    pub last_epoch: QuorumEpoch,
    /// End of the candidate's log.
    pub log_end: MetadataOffset,
    /// Whether this is a pre-vote.
    pub pre_vote: bool,
}

/// The response to a [`VoteRequest`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct VoteResponse {
    /// The voter's epoch.
    pub epoch: QuorumEpoch,
    /// The leader, if the voter knows one.
    pub leader: Option<u8>,
    /// Whether the vote is granted.
    pub granted: bool,
    /// Whether the request was a pre-vote.
    pub pre_vote: bool,
}

/// BeginQuorumEpoch and EndQuorumEpoch: a leader announces the start or the end of its epoch.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct QuorumEpochRequest {
    /// The leader's epoch.
    pub epoch: QuorumEpoch,
    /// The leader.
    pub leader: u8,
    /// In EndQuorumEpoch: the receiver's index in the list of preferred successors.
    pub successor_rank: u8,
}

/// The response to a [`QuorumEpochRequest`].
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct QuorumEpochResponse {
    /// `FENCED_LEADER_EPOCH` if the sender no longer leads.
    pub error: ErrorCode,
    /// The voter's epoch.
    pub epoch: QuorumEpoch,
    /// The leader, if the voter knows one.
    pub leader: Option<u8>,
}

/// A fetch of `__cluster_metadata` by a voter, which also acknowledges records, or by a broker as observer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FetchMetadataRequest {
    /// The sender.
    pub replica: NodeId,
    /// The sender's epoch.
    pub epoch: QuorumEpoch,
    /// The first requested offset.
    pub from: MetadataOffset,
    /// Epoch of the record before that offset.
    pub last_fetched_epoch: QuorumEpoch,
    /// The sender's high watermark. If the leader's is higher, it responds at once (KIP-1166).
    pub high_watermark: MetadataOffset,
}

/// The response to a [`FetchMetadataRequest`].
#[derive(Debug, Clone)]
pub struct FetchMetadataResponse {
    /// `NOT_LEADER_OR_FOLLOWER`, `FENCED_LEADER_EPOCH` or `UNKNOWN_LEADER_EPOCH`.
    pub error: ErrorCode,
    /// The voter's epoch.
    pub epoch: QuorumEpoch,
    /// The leader, if the voter knows one.
    pub leader: Option<u8>,
    /// The leader's high watermark.
    pub high_watermark: MetadataOffset,
    /// Set if the sender's log diverges: the last epoch that both logs can share, and its end.
    pub diverging: Option<(QuorumEpoch, MetadataOffset)>,
    /// The first offset of `records`.
    pub from: MetadataOffset,
    pub records: Vec<MetadataEntry>,
}

/// A record in the metadata log.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // Plain data.
pub struct MetadataEntry {
    /// The epoch of the controller that wrote the entry.
    pub epoch: QuorumEpoch,
    /// The event that led to the record.
    pub cause: EventId,
    pub record: MetadataRecord,
}
