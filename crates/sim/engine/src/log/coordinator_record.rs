//! The contents of the records in `__consumer_offsets` and `__transaction_state`.
//!
//! A [`Record`](super::Record) has no space for such contents, and nodes cannot add strings to the dictionary. So a
//! batch of the group coordinator carries the contents beside its records. The next coordinator loads its whole state
//! from them.

use super::TransactionMetadata;
use crate::base::{
    Assignment, GroupId, InstanceId, MemberId, MemberState, Micros, NodeId, OffsetAndMetadata, PartitionId,
    ServerAssignor, Subscription, TopicId,
};
use std::sync::Arc;

/// The content of one record of a coordinator (`GroupCoordinatorRecordHelpers`, `TransactionLog`).
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum CoordinatorRecord {
    /// `OffsetCommitKey` and `OffsetCommitValue`: a committed offset.
    Offset {
        group: GroupId,
        /// The partition that the offset is committed for.
        partition: PartitionId,
        /// The next offset to read, with its leader epoch.
        offset: OffsetAndMetadata,
        /// The time of the commit.
        at_us: Micros,
    },
    /// `GroupMetadataKey` and `GroupMetadataValue`: a classic group and its members.
    Metadata(GroupMetadata),
    /// A record of a consumer group (KIP-848).
    Consumer {
        group: GroupId,
        record: ConsumerGroupRecord,
    },
    /// `OffsetCommitKey` without a value: deletes a committed offset.
    OffsetTombstone {
        group: GroupId,
        /// The partition whose committed offset is deleted.
        partition: PartitionId,
    },
    /// `TransactionLogKey` and `TransactionLogValue`: the state of a transactional id.
    Transaction {
        /// The transactional id.
        id: Arc<str>,
        /// The transactional id's state; `None` deletes the id.
        metadata: Option<TransactionMetadata>,
    },
    /// Deletes a group. Stands for the tombstones of all its keys except those of committed offsets.
    GroupTombstone { group: GroupId },
}

/// The key of a [`CoordinatorRecord`], for compaction.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct CoordinatorKey {
    id: GroupId,
    member: Option<MemberId>,
    part: Part,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Part {
    Whole,
    Offset(PartitionId),
    Metadata,
    Target,
    Current,
}

impl CoordinatorKey {
    /// Returns the keys of the whole member or group, whose records also supersede this key in compaction. One such
    /// record stands for the several tombstones with which Kafka removes a member or a group.
    pub(super) fn wider(&self) -> Vec<Self> {
        let whole = |member| Self {
            id: self.id.clone(),
            member,
            part: Part::Whole,
        };
        match self.part {
            Part::Offset(_) => Vec::new(),
            _ => vec![whole(None), whole(self.member.clone())],
        }
    }
}

impl CoordinatorRecord {
    /// Returns the key by which the record is compacted. A tombstone has the key of the record that it deletes.
    pub(super) fn key(&self) -> CoordinatorKey {
        // A key names a group or a transactional id, perhaps a member, and the part of its state that the record holds.
        let (id, member, part) = match self {
            Self::Offset { group, partition, .. } | Self::OffsetTombstone { group, partition } => {
                (group, None, Part::Offset(*partition))
            }
            Self::Metadata(GroupMetadata { group, .. }) | Self::GroupTombstone { group } => (group, None, Part::Whole),
            Self::Transaction { id, .. } => (id, None, Part::Whole),
            Self::Consumer { group, record } => match record {
                ConsumerGroupRecord::Epoch { .. } => (group, None, Part::Metadata),
                ConsumerGroupRecord::TargetEpoch { .. } => (group, None, Part::Target),
                ConsumerGroupRecord::Member { member, .. } => (group, Some(member), Part::Metadata),
                ConsumerGroupRecord::Target { member, .. } => (group, Some(member), Part::Target),
                ConsumerGroupRecord::Current { member, .. } => (group, Some(member), Part::Current),
                ConsumerGroupRecord::Removed { member } => (group, Some(member), Part::Whole),
            },
        };
        CoordinatorKey {
            id: id.clone(),
            member: member.cloned(),
            part,
        }
    }

    /// Whether the record's value is null.
    pub fn is_tombstone(&self) -> bool {
        matches!(
            self,
            Self::OffsetTombstone { .. }
                | Self::GroupTombstone { .. }
                | Self::Transaction { metadata: None, .. }
                | Self::Consumer {
                    record: ConsumerGroupRecord::Removed { .. },
                    ..
                }
        )
    }
}

/// A record of a consumer group. Later records replace earlier ones with the same key.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum ConsumerGroupRecord {
    /// `ConsumerGroupMetadataValue`: the group epoch and the subscribed topics.
    Epoch {
        /// The group epoch.
        epoch: i32,
        /// The subscribed topics with their partition counts, instead of Kafka's hash of them.
        partitions: Box<[(TopicId, u16)]>,
    },
    /// `ConsumerGroupMemberMetadataValue`: a member and its subscription.
    Member {
        member: MemberId,
        /// The member's node, instead of Kafka's client id and host.
        node: NodeId,
        /// `group.instance.id`.
        instance_id: Option<Arc<str>>,
        /// The member's `max.poll.interval.ms`.
        rebalance_timeout_us: Micros,
        /// The subscribed topics.
        subscription: Arc<[TopicId]>,
        /// The assignor that the member asks for.
        assignor: Option<ServerAssignor>,
    },
    /// `ConsumerGroupTargetAssignmentMetadataValue`: the epoch of the target assignment.
    TargetEpoch {
        /// The group epoch that the target was computed for.
        epoch: i32,
        /// The time at which the target assignment was computed.
        at_us: Micros,
    },
    /// `ConsumerGroupTargetAssignmentMemberValue`: a member's target assignment.
    Target {
        member: MemberId,
        /// The partitions that the member should get.
        partitions: Arc<[PartitionId]>,
    },
    /// `ConsumerGroupCurrentMemberAssignmentValue`: a member's current assignment.
    Current {
        member: MemberId,
        /// The member epoch.
        epoch: i32,
        /// The previous member epoch.
        previous_epoch: i32,
        /// The reconciliation state.
        state: MemberState,
        /// The assigned partitions, each with the member epoch since which it is assigned.
        assigned: Box<[(PartitionId, i32)]>,
        /// The partitions to revoke.
        pending_revocation: Box<[PartitionId]>,
    },
    /// A tombstone: deletes the member.
    Removed { member: MemberId },
}

/// The stored metadata of a classic group. Written when its members get their assignment, and when it becomes empty.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupMetadata {
    /// The `group.id`.
    pub group: GroupId,
    pub generation: u32,
    /// The protocol type of the group's members.
    pub protocol_type: Arc<str>,
    /// The assignor of the generation.
    pub protocol: Option<Arc<str>>,
    /// The member that computed the assignment.
    pub leader: Option<MemberId>,
    /// The members, in joining order.
    pub members: Box<[MemberMetadata]>,
}

/// A member in [`GroupMetadata`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MemberMetadata {
    pub id: MemberId,
    /// The `group.instance.id` of a static member.
    pub instance: Option<InstanceId>,
    /// The member's node, instead of Kafka's client id and host.
    pub node: NodeId,
    /// `session.timeout.ms`.
    pub session_timeout_us: Micros,
    /// `max.poll.interval.ms`.
    pub rebalance_timeout_us: Micros,
    /// The subscription under the chosen assignor.
    pub subscription: Subscription,
    /// The assigned partitions.
    pub assignment: Assignment,
}
