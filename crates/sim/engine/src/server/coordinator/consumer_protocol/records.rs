//! The group's records in `__consumer_offsets`, with about the size of Kafka's (`GroupCoordinatorRecordHelpers`).

use super::group::ConsumerGroup;
use super::member::{Assigned, ConsumerGroupMember};
use crate::base::{MemberId, MemberState, NodeId};
use crate::log::ConsumerGroupRecord;
use crate::server::coordinator::runtime::ShardContext;

/// The size in bytes of a record key without its ids: the version, and the lengths of group id and member id.
const KEY: usize = 2 + 2 + 2;
/// The size in bytes of the version and the tagged fields of a record value.
const VALUE: usize = 2 + 1;
/// The size in bytes of a topic in an assignment: its id, and the length of its partition list.
const TOPIC: usize = 16 + 1;
const PARTITION: usize = 4;

/// The consumer group records that one input produces, each with its size in bytes, in log order.
#[derive(Debug, Default)]
pub(super) struct Changes {
    pub(super) records: Vec<(ConsumerGroupRecord, u32)>,
}

impl Changes {
    fn push(&mut self, record: ConsumerGroupRecord, bytes: usize) {
        self.records.push((record, u32::try_from(bytes).unwrap_or(u32::MAX)));
    }

    /// Adds a record of the group epoch (`ConsumerGroupMetadataValue`).
    pub(super) fn epoch(&mut self, group: &ConsumerGroup) {
        let record = ConsumerGroupRecord::Epoch {
            epoch: group.epoch,
            partitions: group.subscription_metadata.as_slice().into(),
        };
        self.push(record, KEY + VALUE + 4 + 8);
    }

    /// Adds a record of a member and its subscription (`ConsumerGroupMemberMetadataValue`).
    pub(super) fn member(&mut self, member: &ConsumerGroupMember) {
        let instance = member.instance_id.as_ref().map_or(1, |id| 1 + id.len());
        let bytes = KEY + member.id.len() + VALUE + instance + 20 + 14 + member.subscription.len() * 10 + 4 + 8;
        let record = ConsumerGroupRecord::Member {
            member: member.id.clone(),
            node: member.node,
            instance_id: member.instance_id.clone(),
            rebalance_timeout_us: member.rebalance_timeout_us,
            subscription: member.subscription.clone(),
            assignor: member.assignor,
        };
        self.push(record, bytes);
    }

    /// Adds a record of the target assignment's epoch (`ConsumerGroupTargetAssignmentMetadataValue`).
    pub(super) fn target_epoch(&mut self, group: &ConsumerGroup) {
        let record = ConsumerGroupRecord::TargetEpoch {
            epoch: group.assignment_epoch,
            at_us: group.assigned_at_us.unwrap_or(0),
        };
        self.push(record, KEY + VALUE + 4 + 8);
    }

    /// Adds a record of a member's target assignment (`ConsumerGroupTargetAssignmentMemberValue`).
    pub(super) fn target(&mut self, member: &ConsumerGroupMember) {
        let bytes = KEY + member.id.len() + VALUE + TOPIC + member.target.len() * PARTITION;
        let record = ConsumerGroupRecord::Target {
            member: member.id.clone(),
            partitions: member.target.clone(),
        };
        self.push(record, bytes);
    }

    /// Adds a record of a member's current assignment (`ConsumerGroupCurrentMemberAssignmentValue`).
    pub(super) fn current(&mut self, member: &ConsumerGroupMember) {
        let partitions = 2 * member.assigned.len() + member.pending_revocation.len();
        let bytes = KEY + member.id.len() + VALUE + 4 + 4 + 1 + 2 * TOPIC + partitions * PARTITION;
        let record = ConsumerGroupRecord::Current {
            member: member.id.clone(),
            epoch: member.epoch,
            previous_epoch: member.previous_epoch,
            state: member.state,
            assigned: member.assigned.iter().map(|own| (own.partition, own.since)).collect(),
            pending_revocation: member.pending_revocation.as_slice().into(),
        };
        self.push(record, bytes);
    }

    /// Adds the three tombstones of a removed member: for its current assignment, its target assignment and its
    /// metadata.
    pub(super) fn removed(&mut self, member: &MemberId) {
        for _ in 0..3 {
            let record = ConsumerGroupRecord::Removed { member: member.clone() };
            self.push(record, KEY + member.len());
        }
    }
}

impl ConsumerGroup {
    /// Applies one record of `__consumer_offsets` while the group is loaded. A member is created by the first record
    /// that names it.
    pub(in crate::server::coordinator) fn replay(&mut self, record: &ConsumerGroupRecord) {
        match record {
            ConsumerGroupRecord::Epoch { epoch, partitions } => {
                self.epoch = *epoch;
                self.subscription_metadata = partitions.to_vec();
            }
            ConsumerGroupRecord::TargetEpoch { epoch, at_us } => {
                self.assignment_epoch = *epoch;
                self.assigned_at_us = Some(*at_us);
            }
            ConsumerGroupRecord::Member {
                member,
                node,
                instance_id,
                rebalance_timeout_us,
                subscription,
                assignor,
            } => {
                let member = self.replayed(member);
                member.node = *node;
                member.instance_id = instance_id.clone();
                member.rebalance_timeout_us = *rebalance_timeout_us;
                member.subscription = subscription.clone();
                member.assignor = *assignor;
            }
            ConsumerGroupRecord::Target { member, partitions } => self.replayed(member).target = partitions.clone(),
            ConsumerGroupRecord::Current {
                member,
                epoch,
                previous_epoch,
                state,
                assigned,
                pending_revocation,
            } => {
                let member = self.replayed(member);
                member.epoch = *epoch;
                member.previous_epoch = *previous_epoch;
                member.state = *state;
                let owned = |&(partition, since)| Assigned { partition, since };
                member.assigned = assigned.iter().map(owned).collect();
                member.pending_revocation = pending_revocation.to_vec();
            }
            ConsumerGroupRecord::Removed { member } => {
                self.members.remove(member);
            }
        }
    }

    /// Returns the member that a replayed record refers to, and creates it if this is its first record.
    fn replayed(&mut self, id: &MemberId) -> &mut ConsumerGroupMember {
        if !self.members.contains_key(id) {
            self.last_member += 1;
            // The node is a placeholder until the member's own record is replayed.
            let member = ConsumerGroupMember::new(self.last_member, id.clone(), NodeId::User);
            self.members.insert(id.clone(), member);
        }
        let Some(member) = self.members.get_mut(id) else {
            panic!("invariant a-replayed-member-is-there is broken by {id}");
        };
        member
    }

    /// Restarts the group's timers after it was loaded or rolled back. Every member gets a full session timeout and a
    /// full revocation timeout.
    pub(in crate::server::coordinator) fn start(&mut self, group: u32, turn: &mut ShardContext) {
        self.needs_metadata_refresh = true;
        // Until the first target assignment is computed, members are in epoch 1.
        let target_epoch = self.assignment_epoch.max(1);
        // A member can be ahead of the target only if the record of the target epoch was lost, as in an unclean
        // election.
        self.has_lost_assignment_epoch = self.members.values().any(|member| member.epoch > target_epoch);

        let timeout_us = turn.config.consumer_session_timeout_us;
        for member in self.members.values_mut() {
            // Alarms of the previous coordinator may have rung already.
            member.session = Default::default();
            member.revocation_alarm = Default::default();
            member.session.extend(timeout_us, group, member.number, turn.ctx);
            if member.state == MemberState::UnrevokedPartitions {
                member.time_revocation(group, turn);
            }
        }
        self.update_state(turn);
    }
}
