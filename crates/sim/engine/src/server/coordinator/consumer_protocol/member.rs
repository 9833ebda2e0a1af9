//! A member of a consumer group (`ConsumerGroupMember`).

use crate::base::{MemberId, MemberState, Micros, NodeId, PartitionId, ServerAssignor, TopicId};
use crate::node::Alarm;
use crate::server::coordinator::session::Session;
use std::sync::Arc;

/// An assigned partition, and the member epoch since which the member has had it (KIP-1251).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::server::coordinator) struct Assigned {
    pub(in crate::server::coordinator) partition: PartitionId,
    pub(in crate::server::coordinator) since: i32,
}

#[derive(Debug, Clone)]
pub(in crate::server::coordinator) struct ConsumerGroupMember {
    pub(in crate::server::coordinator) number: u32,
    pub(in crate::server::coordinator) id: MemberId,
    /// `group.instance.id`.
    pub(super) instance_id: Option<Arc<str>>,
    pub(in crate::server::coordinator) node: NodeId,
    pub(super) rebalance_timeout_us: Micros,
    /// The subscribed topics, in ascending order.
    pub(in crate::server::coordinator) subscription: Arc<[TopicId]>,
    pub(super) assignor: Option<ServerAssignor>,
    /// The member epoch, which is the epoch of the last target assignment that the member has reached.
    /// [`crate::wire::STATIC_LEAVE_EPOCH`] while a static member has left temporarily.
    pub(in crate::server::coordinator) epoch: i32,
    pub(in crate::server::coordinator) previous_epoch: i32,
    pub(in crate::server::coordinator) state: MemberState,
    /// Partitions that the member may read now, ascending.
    pub(super) assigned: Vec<Assigned>,
    /// Partitions that the member has to revoke. Other members do not get them before it confirms.
    pub(super) pending_revocation: Vec<PartitionId>,
    /// The target assignment, ascending.
    pub(super) target: Arc<[PartitionId]>,
    pub(in crate::server::coordinator) session: Session,
    pub(super) revocation: Option<Revocation>,
    pub(super) revocation_alarm: Alarm,
}

/// The deadline of a revocation.
#[derive(Debug, Clone, Copy)]
pub(super) struct Revocation {
    pub(super) deadline: Micros,
    /// The epoch in which the revocation began. A member in another epoch has finished it.
    pub(super) epoch: i32,
}

impl ConsumerGroupMember {
    pub(super) fn new(number: u32, id: MemberId, node: NodeId) -> Self {
        Self {
            number,
            id,
            instance_id: None,
            node,
            rebalance_timeout_us: 0,
            subscription: [].into(),
            assignor: None,
            epoch: 0,
            previous_epoch: 0,
            state: MemberState::Stable,
            assigned: Vec::new(),
            pending_revocation: Vec::new(),
            target: [].into(),
            session: Session::default(),
            revocation: None,
            revocation_alarm: Alarm::default(),
        }
    }

    pub(super) fn is_reconciled_to(&self, epoch: i32) -> bool {
        self.state == MemberState::Stable && self.epoch == epoch
    }

    /// Whether the partition is unavailable to other members: assigned, or not yet revoked.
    pub(super) fn holds(&self, partition: PartitionId) -> bool {
        self.is_assigned(partition) || self.pending_revocation.contains(&partition)
    }

    pub(super) fn is_assigned(&self, partition: PartitionId) -> bool {
        self.assigned.iter().any(|assigned| assigned.partition == partition)
    }

    /// A static member's `group.instance.id`.
    pub(in crate::server::coordinator) fn instance(&self) -> Option<Arc<str>> {
        self.instance_id.clone()
    }

    pub(in crate::server::coordinator) fn target(&self) -> &[PartitionId] {
        &self.target
    }

    /// The assigned partitions, ascending.
    pub(in crate::server::coordinator) fn partitions(&self) -> Arc<[PartitionId]> {
        self.assigned.iter().map(|assigned| assigned.partition).collect()
    }

    /// Sets the member epoch, possibly to the same value (`updateMemberEpoch`).
    pub(super) fn enter(&mut self, epoch: i32) {
        self.previous_epoch = self.epoch;
        self.epoch = epoch;
    }
}
