//! Types that describe the members of a group, for its protocols and its records.

use crate::base::{LeaderEpoch, Offset, PartitionId, TopicId};
use partitura_format::table;
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// A member id. The coordinator generates it (KIP-394); before that it is empty.
pub type MemberId = Arc<str>;

/// A static member's `group.instance.id`, which stays the same over restarts (KIP-345).
pub(crate) type InstanceId = Arc<str>;

/// The protocol type of consumers. Kafka Connect and other users of groups have types of their own.
pub const CONSUMER_PROTOCOL_TYPE: &str = "consumer";

/// A committed offset, with its leader epoch and metadata string.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OffsetAndMetadata {
    /// The next offset to read.
    pub offset: Offset,
    /// The leader epoch of the record before `offset`, if the consumer knows it. The next consumer uses it to detect
    /// log truncation (KIP-320).
    pub leader_epoch: Option<LeaderEpoch>,
    /// The free-form metadata string that the consumer commits with the offset.
    pub metadata: Option<Arc<str>>,
}

impl OffsetAndMetadata {
    /// `offset.metadata.max.bytes`.
    pub(crate) const MAX_METADATA_BYTES: usize = 4_096;

    /// Creates an offset without a metadata string.
    pub fn new(offset: Offset, leader_epoch: Option<LeaderEpoch>) -> Self {
        Self {
            offset,
            leader_epoch,
            metadata: None,
        }
    }

    /// Whether the metadata string is so long that a coordinator rejects this offset with `OFFSET_METADATA_TOO_LARGE`.
    /// The other offsets of the commit are still stored.
    pub fn is_too_large(&self) -> bool {
        self.metadata
            .as_ref()
            .is_some_and(|text| text.len() > Self::MAX_METADATA_BYTES)
    }
}

impl From<Offset> for OffsetAndMetadata {
    /// An offset without an epoch.
    fn from(offset: Offset) -> Self {
        Self::new(offset, None)
    }
}

/// A member's metadata for the leader (`ConsumerProtocolSubscription`, version 3). `owned` and `assigned_in` also
/// replace the user data of Kafka's sticky assignors.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Subscription {
    /// The subscribed topics.
    pub topics: Arc<[TopicId]>,
    /// The owned partitions, ascending; empty after the member has revoked them.
    pub owned: Arc<[PartitionId]>,
    /// The generation of the member's last assignment; `None` before the first.
    pub assigned_in: Option<u32>,
    /// The generation that the member last joined; `None` stands for Kafka's -1 (`ConsumerCoordinator.metadata`). So a
    /// member that joins again after a failed SyncGroup has new metadata, and starts a rebalance.
    pub generation: Option<u32>,
    /// The serialized subscription of a real client, which the group leader receives unchanged. If the protocol type is
    /// `consumer`, the other fields are parsed from it.
    pub bytes: Option<Arc<[u8]>>,
}

impl Subscription {
    /// A subscription to these topics without owned partitions.
    pub fn to(topics: impl Into<Arc<[TopicId]>>) -> Self {
        Self {
            topics: topics.into(),
            owned: [].into(),
            assigned_in: None,
            generation: None,
            bytes: None,
        }
    }
}

/// The part of the leader's assignment for one member (`ConsumerProtocolAssignment`).
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assignment {
    /// The partitions, ascending.
    pub partitions: Arc<[PartitionId]>,
    /// The serialized assignment, if the group leader is a real client. It is passed on unchanged, like
    /// [`Subscription::bytes`].
    pub bytes: Option<Arc<[u8]>>,
}

impl From<Arc<[PartitionId]>> for Assignment {
    fn from(partitions: Arc<[PartitionId]>) -> Self {
        let bytes = None;
        Self { partitions, bytes }
    }
}

table! {
    /// The assignors of the coordinator (`group.consumer.assignors`).
    #[derive(PartialOrd, Ord, Hash, Default, Serialize, Deserialize)]
    pub enum ServerAssignor {
        /// Balanced over all topics, with few moves.
        #[default]
        Uniform = "uniform",
        /// Consecutive blocks of each topic, with the same indexes for all topics.
        Range = "range",
    }
}

table! {
    /// A member's progress in reconciling with its target assignment (`MemberState`).
    #[derive(Hash, Default)]
    pub enum MemberState {
        /// The member owns its whole target assignment.
        #[default]
        Stable = "STABLE",
        /// The member has to revoke partitions, and has not confirmed it yet.
        UnrevokedPartitions = "UNREVOKED_PARTITIONS",
        /// The member waits for partitions that others have not revoked yet.
        UnreleasedPartitions = "UNRELEASED_PARTITIONS",
    }
}
