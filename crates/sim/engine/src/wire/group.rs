//! The classic group protocol: JoinGroup, SyncGroup, Heartbeat, LeaveGroup, OffsetCommit and OffsetFetch.

use crate::base::{
    Assignment, BrokerId, ErrorCode, GroupId, InstanceId, MemberId, Micros, OffsetAndMetadata, PartitionId,
    Subscription,
};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The response to FindCoordinator.
#[derive(Debug, Clone, Copy)]
pub struct FindCoordinatorResponse {
    /// `COORDINATOR_NOT_AVAILABLE` while `__consumer_offsets` has no leader for the group.
    pub error: ErrorCode,
    /// The broker that leads the group's partition of `__consumer_offsets`.
    pub coordinator: Option<BrokerId>,
}

/// JoinGroup: a member enters the next generation.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct JoinGroupRequest {
    pub group: GroupId,
    /// The member id. Empty at first; then the response is `MEMBER_ID_REQUIRED` with an id.
    pub member: MemberId,
    /// `session.timeout.ms`.
    pub session_timeout_us: Micros,
    /// `max.poll.interval.ms`: how long the other members wait for this one in a rebalance.
    pub rebalance_timeout_us: Micros,
    /// `group.instance.id`; `None` for a dynamic member.
    pub instance: Option<InstanceId>,
    /// The supported assignors, by preference (`partition.assignment.strategy`).
    pub protocols: Arc<[GroupProtocol]>,
    /// The `client.id`, which becomes part of the member id.
    pub client_id: Arc<str>,
    /// The protocol type of the group, such as [`CONSUMER_PROTOCOL_TYPE`](crate::base::CONSUMER_PROTOCOL_TYPE). All
    /// members must use the same.
    pub protocol_type: Arc<str>,
    /// Whether the client knows `MEMBER_ID_REQUIRED`, which came with version 4 of the request (KIP-394).
    pub requires_known_member_id: bool,
}

/// An assignor that a member supports, with its metadata for the leader (`JoinGroupRequestProtocol`). The coordinator
/// only checks whether the metadata has changed.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct GroupProtocol {
    /// The assignor's name, such as `range`.
    pub name: Arc<str>,
    /// The member's metadata.
    pub metadata: Subscription,
}

/// The response to a [`JoinGroupRequest`], with the new generation.
#[derive(Debug, Clone)]
pub struct JoinGroupResponse {
    /// `MEMBER_ID_REQUIRED` or another error.
    pub error: ErrorCode,
    pub generation: u32,
    /// The receiver's member id.
    pub member: MemberId,
    /// The chosen assignor; `None` with an error.
    pub protocol: Option<Arc<str>>,
    /// The member that computes the assignment.
    pub leader: MemberId,
    /// Whether the leader keeps the existing assignment, because it is a static member that has returned (KIP-814).
    pub skip_assignment: bool,
    /// All members with their metadata. Only the leader gets them.
    pub members: Vec<JoinedMember>,
}

/// A member in a [`JoinGroupResponse`].
#[derive(Debug, Clone)]
pub struct JoinedMember {
    /// The member id.
    pub member: MemberId,
    /// `group.instance.id` of a static member.
    pub instance: Option<InstanceId>,
    /// The member's metadata for the chosen assignor.
    pub metadata: Subscription,
}

/// The partitions of one member.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct MemberAssignment {
    /// The member id.
    pub member: MemberId,
    /// The partitions assigned to the member.
    pub assignment: Assignment,
}

/// SyncGroup: the leader sends the assignment, and every member requests its own part.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct SyncGroupRequest {
    pub group: GroupId,
    /// The sender's member id.
    pub member: MemberId,
    /// `group.instance.id` of a static member.
    pub instance: Option<InstanceId>,
    /// The sender's generation.
    pub generation: u32,
    /// The whole assignment from the leader; empty from other members.
    pub assignments: Vec<MemberAssignment>,
}

/// The response to a [`SyncGroupRequest`].
#[derive(Debug, Clone)]
pub struct SyncGroupResponse {
    /// The error, if there is no assignment.
    pub error: ErrorCode,
    /// The partitions assigned to the receiving member.
    pub assignment: Assignment,
}

/// Heartbeat: extends the session. Its response tells the member about a rebalance.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct HeartbeatRequest {
    pub group: GroupId,
    /// The sender's member id.
    pub member: MemberId,
    /// `group.instance.id` of a static member.
    pub instance: Option<InstanceId>,
    /// The sender's generation.
    pub generation: u32,
}

/// LeaveGroup: leaves without waiting for the session timeout.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct LeaveGroupRequest {
    pub group: GroupId,
    /// The leaving member. Empty if an administrator removes a static member by its instance id.
    pub member: MemberId,
    /// `group.instance.id` of a static member.
    pub instance: Option<InstanceId>,
}

/// OffsetCommit: stores offsets, each the *next* one to read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct OffsetCommitRequest {
    pub group: GroupId,
    /// The sender's member id. Empty outside the group: for an administrator, or a consumer with manual assignment.
    pub member: MemberId,
    /// `group.instance.id` of a static member.
    pub instance: Option<InstanceId>,
    /// The sender's generation. `None` stands for Kafka's -1, sent from outside the group.
    pub generation: Option<u32>,
    /// The next offset to read, by partition.
    pub offsets: Vec<(PartitionId, OffsetAndMetadata)>,
}

/// The response to an [`OffsetCommitRequest`].
#[derive(Debug, Clone, Copy)]
pub struct OffsetCommitResponse {
    /// The error code of the commit, for all its partitions.
    pub error: ErrorCode,
}

/// The response to OffsetFetch.
#[derive(Debug, Clone)]
pub struct OffsetFetchResponse {
    /// The error, if there are no offsets.
    pub error: ErrorCode,
    /// The next offset to read, for each partition with a committed one.
    pub offsets: Vec<(PartitionId, OffsetAndMetadata)>,
    /// The partitions with pending offsets in an open transaction. The client must retry (`UNSTABLE_OFFSET_COMMIT`).
    pub unstable: Vec<PartitionId>,
    /// Partitions with an offset whose topic the user may not describe. Their offsets are left out.
    pub unauthorized: Vec<PartitionId>,
}
