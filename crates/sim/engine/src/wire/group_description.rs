//! A group as ListGroups, DescribeGroups and ConsumerGroupDescribe show it.

use crate::base::{Assignment, GroupId, InstanceId, MemberId, NodeId, PartitionId, Subscription};
use std::sync::Arc;

/// The description of a group of any type, as its coordinator reports it.
#[derive(Debug, Clone)]
#[allow(missing_docs)] // Plain data.
pub struct GroupDescription {
    /// The `group.id`.
    pub group: GroupId,
    /// The group's state, with Kafka's name.
    pub state: &'static str,
    /// The protocol type, such as `consumer`, `connect` or `share`. Empty for a group that has only committed offsets.
    pub protocol_type: Arc<str>,
    /// The name of the group's assignor.
    pub assignor: Option<Arc<str>>,
    /// The generation, or the group epoch.
    pub generation: u32,
    /// The epoch of the target assignment. A classic group has none.
    pub assignment_epoch: Option<i32>,
    pub members: Vec<MemberDescription>,
}

impl GroupDescription {
    /// Returns the type of the group: `classic`, `consumer` or `share` (`GroupType`).
    pub fn group_type(&self) -> &str {
        match self.assignment_epoch {
            Some(_) => &self.protocol_type,
            None => "classic",
        }
    }
}

/// A member in a [`GroupDescription`].
#[derive(Debug, Clone)]
pub struct MemberDescription {
    /// The member id.
    pub member: MemberId,
    /// `group.instance.id` of a static member.
    pub instance: Option<InstanceId>,
    /// The member's node, instead of Kafka's client id and host.
    pub node: NodeId,
    /// The member's subscription. A classic member has none before its group has an assignor.
    pub subscription: Option<Subscription>,
    /// The member's partitions.
    pub assignment: Assignment,
    /// The member epoch and the target assignment, unless the group is classic.
    pub target: Option<(i32, Arc<[PartitionId]>)>,
}
