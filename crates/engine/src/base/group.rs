//! Types that describe the members of a group, for its protocols and its records.

use super::named::named;
use crate::base::{LeaderEpoch, Offset, PartitionId, TopicId};
use std::sync::Arc;

/// A member id. The coordinator generates it (KIP-394); before that it is empty.
pub type MemberId = Arc<str>;

/// A static member's `group.instance.id`, which stays the same over restarts (KIP-345).
pub type InstanceId = Arc<str>;

/// A consumer's place in a partition, as it is committed (Kafka's `OffsetAndMetadata`, without its free text).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct OffsetAndMetadata {
    /// The next offset to read.
    pub offset: Offset,
    /// The leader epoch of the record before it, if the consumer knows it. With it, the next reader notices a truncated
    /// log (KIP-320).
    pub leader_epoch: Option<LeaderEpoch>,
}

impl From<Offset> for OffsetAndMetadata {
    /// An offset without an epoch.
    fn from(offset: Offset) -> Self {
        let leader_epoch = None;
        Self { offset, leader_epoch }
    }
}

/// A member's metadata for the leader (`ConsumerProtocolSubscription`, version 3). `owned` and `generation` also
/// replace the user data of Kafka's sticky assignor.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Subscription {
    /// The subscribed topics.
    pub topics: Arc<[TopicId]>,
    /// The owned partitions, ascending; empty after the member has revoked them.
    pub owned: Arc<[PartitionId]>,
    /// The generation in which the member got them; `None` stands for Kafka's -1.
    pub generation: Option<u32>,
}

impl Subscription {
    /// A subscription to these topics without owned partitions.
    pub fn to(topics: impl Into<Arc<[TopicId]>>) -> Self {
        Self {
            topics: topics.into(),
            owned: [].into(),
            generation: None,
        }
    }
}

named! {
    /// The assignors of the coordinator (`group.consumer.assignors`).
    #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
    pub enum ServerAssignor {
        /// Balanced over all topics, with few moves.
        #[default]
        Uniform = "uniform",
        /// Consecutive blocks of each topic, with the same indexes for all topics.
        Range = "range",
    }
}

named! {
    /// A member's progress towards its target (`MemberState`).
    #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
    pub enum MemberState {
        /// The member has its whole target.
        #[default]
        Stable = "STABLE",
        /// The member has to revoke partitions, and has not confirmed it yet.
        UnrevokedPartitions = "UNREVOKED_PARTITIONS",
        /// The member waits for partitions that others have not revoked yet.
        UnreleasedPartitions = "UNRELEASED_PARTITIONS",
    }
}
