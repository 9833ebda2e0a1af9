//! A group as ListGroups, DescribeGroups and ConsumerGroupDescribe show it.

use crate::base::{Assignment, GroupId, InstanceId, MemberId, NodeId, PartitionId, Subscription};
use std::sync::Arc;

/// A group of either protocol, at its coordinator.
#[derive(Debug, Clone)]
pub struct GroupDescription {
    /// The `group.id`.
    pub group: GroupId,
    /// Its state, with Kafka's name.
    pub state: &'static str,
    /// Such as `consumer` or `connect`. Empty for a group that has only had offsets.
    pub protocol_type: Arc<str>,
    /// The name of its assignor.
    pub assignor: Option<Arc<str>>,
    /// The generation, or the group epoch.
    pub generation: u32,
    /// The epoch of the target assignment. Only a group with the protocol of KIP-848 has one.
    pub assignment_epoch: Option<i32>,
    /// The members.
    pub members: Vec<MemberDescription>,
}

/// A member in a [`GroupDescription`].
#[derive(Debug, Clone)]
pub struct MemberDescription {
    /// The member id.
    pub member: MemberId,
    /// `group.instance.id` of a static member.
    pub instance: Option<InstanceId>,
    /// Its node, instead of Kafka's client id and host.
    pub node: NodeId,
    /// Its subscription. A classic member has none before its group has an assignor.
    pub subscription: Option<Subscription>,
    /// Its partitions.
    pub assignment: Assignment,
    /// Its member epoch and its target assignment, with the protocol of KIP-848.
    pub target: Option<(i32, Arc<[PartitionId]>)>,
}
