//! The consumer group protocol of KIP-848. Its single request reports a member's state, and the
//! response carries its assignment.

use crate::base::{ErrorCode, GroupId, MemberId, Micros, PartitionId, ServerAssignor, TopicId};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The member epoch of a joining member.
pub const JOIN_EPOCH: i32 = 0;
/// The member epoch of a leaving member.
pub(crate) const LEAVE_EPOCH: i32 = -1;
/// The member epoch of a static member that leaves temporarily. It keeps its partitions until its session ends.
pub(crate) const STATIC_LEAVE_EPOCH: i32 = -2;

/// A member's heartbeat (`ConsumerGroupHeartbeatRequest.json`). Optional fields are set only if they have changed, when
/// the member joins, and after an error.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct ConsumerGroupHeartbeatRequest {
    pub group: GroupId,
    /// The sender's member id, which the client generates.
    pub member: MemberId,
    /// The member epoch, or [`JOIN_EPOCH`], [`LEAVE_EPOCH`] or [`STATIC_LEAVE_EPOCH`].
    pub member_epoch: i32,
    /// `group.instance.id` of a static member.
    pub instance_id: Option<Arc<str>>,
    /// `max.poll.interval.ms`: how long the member may take to revoke partitions.
    pub rebalance_timeout_us: Option<Micros>,
    /// The subscribed topics.
    pub subscription: Option<Arc<[TopicId]>>,
    /// `group.remote.assignor`. The group uses the assignor that most members request.
    pub assignor: Option<ServerAssignor>,
    /// The partitions that the member owns now.
    pub owned: Option<Arc<[PartitionId]>>,
    /// Whether the request represents a StreamsGroupHeartbeat, which `group.protocol=streams` sends (KIP-1071).
    #[serde(skip)] // the gateway takes no such request from real clients
    pub is_streams: bool,
}

/// The response to a heartbeat (`ConsumerGroupHeartbeatResponse.json`).
#[derive(Debug, Clone)]
pub struct ConsumerGroupHeartbeatResponse {
    /// After `FENCED_MEMBER_EPOCH` or `UNKNOWN_MEMBER_ID` the member must drop its partitions and join again.
    pub error: ErrorCode,
    /// The member id of the receiver.
    pub member: MemberId,
    /// The member's new epoch.
    pub member_epoch: i32,
    /// Time until the next heartbeat (`group.consumer.heartbeat.interval.ms`).
    pub heartbeat_interval_us: Micros,
    /// The assigned partitions, if they have changed or the member sent a full request.
    pub assignment: Option<Arc<[PartitionId]>>,
}

impl ConsumerGroupHeartbeatResponse {
    /// A response with only an error.
    pub fn refusal(error: ErrorCode) -> Self {
        Self {
            error,
            member: "".into(),
            member_epoch: 0,
            heartbeat_interval_us: 0,
            assignment: None,
        }
    }
}
