//! ConsumerGroupHeartbeat: joining, staying and leaving (`GroupMetadataManager.consumerGroupHeartbeat`).

use super::group::ConsumerGroup;
use super::member::ConsumerGroupMember;
use super::reconcile::Goal;
use super::records::Changes;
use crate::base::{ErrorCode, MemberId, NodeId, PartitionId};
use crate::node::Bug;
use crate::server::coordinator::runtime::ShardContext;
use crate::trace::{EpochWhy, Fact, ReconcileStep};
use crate::wire::{
    ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse, JOIN_EPOCH, LEAVE_EPOCH, STATIC_LEAVE_EPOCH,
};
use std::sync::Arc;

impl ConsumerGroup {
    /// Handles a ConsumerGroupHeartbeat (KIP-848). `group` is the number by which timers name the group. The records
    /// that this adds to `changes` must be in the log before the response is sent.
    ///
    /// # Errors
    /// An error leaves the group unchanged.
    pub(super) fn heartbeat(
        &mut self,
        from: NodeId,
        group: u32,
        request: &ConsumerGroupHeartbeatRequest,
        changes: &mut Changes,
        turn: &mut ShardContext,
    ) -> Result<ConsumerGroupHeartbeatResponse, ErrorCode> {
        if request.member_epoch == LEAVE_EPOCH || request.member_epoch == STATIC_LEAVE_EPOCH {
            return self.leave(request, changes, turn);
        }
        let is_known = self.members.contains_key(&request.member);
        if !is_known && self.members.len() >= turn.config.max_size as usize {
            return Err(ErrorCode::GroupMaxSizeReached);
        }
        let joins = request.member_epoch == JOIN_EPOCH;
        match &request.instance_id {
            // Both check the member id and the epoch. A restarted static member takes over its old entry.
            None => self.find_dynamic(request, joins)?,
            Some(instance) => self.find_static(request, instance, joins, changes)?,
        }

        // This is not `!is_known`: a static member may just have taken over the entry of its previous process.
        let is_new = !self.members.contains_key(&request.member);
        // The first member of a streams group starts the initial rebalance delay.
        if request.is_streams && self.members.is_empty() {
            self.delay_target(turn.ctx.now());
        }
        if is_new {
            self.last_member += 1;
            let member = ConsumerGroupMember::new(self.last_member, request.member.clone(), from);
            self.members.insert(request.member.clone(), member);
        }

        // Each step can trigger the next: a new subscription raises the group epoch, a new epoch needs a new target
        // assignment, and the member then moves towards its target.
        let has_new_subscription = self.update_member(from, request, is_new, changes);
        self.update_epoch(has_new_subscription, is_new, changes, turn);
        self.update_target(changes, turn);
        let partitions_before = self.reconcile_member(group, request, has_new_subscription, changes, turn);

        let Some(member) = self.members.get_mut(&request.member) else {
            return Err(ErrorCode::UnknownMemberId);
        };
        let timeout_us = turn.config.consumer_session_timeout_us;
        member.session.extend(timeout_us, group, member.number, turn.ctx);
        // The response has the assignment only if it is news. But a request with all optional fields may be a retry
        // after a lost response, so it gets the assignment again.
        let is_full =
            request.rebalance_timeout_us.is_some() && request.subscription.is_some() && request.owned.is_some();
        let partitions = member.partitions();
        let response = ConsumerGroupHeartbeatResponse {
            error: ErrorCode::None,
            member: member.id.clone(),
            member_epoch: member.epoch,
            heartbeat_interval_us: turn.config.consumer_heartbeat_interval_us,
            assignment: (joins || is_full || partitions_before != partitions).then_some(partitions),
        };
        self.update_state(turn);
        Ok(response)
    }

    /// Checks the heartbeat of a dynamic member: the member must be joining, or be known with a valid epoch
    /// (`getOrMaybeSubscribeDynamicConsumerGroupMember`).
    fn find_dynamic(&self, request: &ConsumerGroupHeartbeatRequest, joins: bool) -> Result<(), ErrorCode> {
        match self.members.get(&request.member) {
            Some(member) => check_epoch(member, request),
            None if joins => Ok(()),
            None => Err(ErrorCode::UnknownMemberId),
        }
    }

    /// Checks the heartbeat of a static member (`getOrMaybeSubscribeStaticConsumerGroupMember`). A restarted process
    /// replaces its previous member if that member left temporarily. It inherits the target assignment and the
    /// partitions, so the other members are not affected.
    fn find_static(
        &mut self,
        request: &ConsumerGroupHeartbeatRequest,
        instance: &Arc<str>,
        joins: bool,
        changes: &mut Changes,
    ) -> Result<(), ErrorCode> {
        let Some(existing) = self.static_member(instance) else {
            return if joins { Ok(()) } else { Err(ErrorCode::UnknownMemberId) };
        };
        if !joins {
            if existing.id != request.member {
                return Err(ErrorCode::FencedInstanceId);
            }
            return check_epoch(existing, request);
        }
        // A join may take over the instance id only after the previous process has left.
        if existing.epoch != STATIC_LEAVE_EPOCH {
            return Err(ErrorCode::UnreleasedInstanceId);
        }
        let old = existing.id.clone();
        if let Some(mut member) = self.members.remove(&old) {
            changes.removed(&old);
            self.last_member += 1;
            // A new number, so that timers of the previous member are ignored.
            member.number = self.last_member;
            member.session = Default::default();
            member.revocation = None;
            member.revocation_alarm = Default::default();
            member.id = request.member.clone();
            member.epoch = 0;
            member.previous_epoch = 0;
            // Write all three records under the new member id: metadata, target assignment and current assignment.
            changes.member(&member);
            changes.target(&member);
            changes.current(&member);
            self.members.insert(request.member.clone(), member);
        }
        Ok(())
    }

    pub(super) fn static_member(&self, instance: &Arc<str>) -> Option<&ConsumerGroupMember> {
        self.members
            .values()
            .find(|member| member.instance_id.as_ref() == Some(instance))
    }

    /// Stores the settings that a heartbeat carries, and adds a record to `changes` if any has changed. A missing field
    /// means no change. Returns whether the member's subscription has changed.
    fn update_member(
        &mut self,
        from: NodeId,
        request: &ConsumerGroupHeartbeatRequest,
        is_new: bool,
        changes: &mut Changes,
    ) -> bool {
        let Some(member) = self.members.get_mut(&request.member) else {
            return false;
        };
        let mut changed = is_new || member.node != from;
        member.node = from;
        if let Some(instance) = &request.instance_id {
            changed |= member.instance_id.as_ref() != Some(instance);
            member.instance_id = Some(instance.clone());
        }
        if let Some(timeout_us) = request.rebalance_timeout_us {
            changed |= member.rebalance_timeout_us != timeout_us;
            member.rebalance_timeout_us = timeout_us;
        }
        if let Some(assignor) = request.assignor {
            changed |= member.assignor != Some(assignor);
            member.assignor = Some(assignor);
        }
        let mut has_new_subscription = false;
        if let Some(topics) = &request.subscription {
            has_new_subscription = member.subscription != *topics;
            member.subscription = topics.clone();
        }
        if changed || has_new_subscription {
            changes.member(member);
        }
        has_new_subscription
    }

    /// Raises the group epoch if a subscription or the partition count of a subscribed topic has changed
    /// (`updateSubscriptionMetadata`). `is_new` is whether the member has just joined, which only the trace needs.
    fn update_epoch(
        &mut self,
        has_new_subscription: bool,
        is_new: bool,
        changes: &mut Changes,
        turn: &mut ShardContext,
    ) {
        // A new group and a new subscription always raise the epoch.
        let must_raise = self.epoch == 0 || has_new_subscription;
        if !must_raise && !self.needs_metadata_refresh {
            return;
        }
        self.needs_metadata_refresh = false;
        let partition_counts = self.described();
        if !must_raise && partition_counts == self.subscription_metadata {
            return;
        }
        self.subscription_metadata = partition_counts;
        let why = if is_new {
            EpochWhy::MemberJoined
        } else if has_new_subscription {
            EpochWhy::SubscriptionChanged
        } else {
            EpochWhy::PartitionsChanged
        };
        self.raise_epoch(why, turn);
        changes.epoch(self);
    }

    /// Moves the member one step towards its target assignment. Returns the partitions that it had before.
    fn reconcile_member(
        &mut self,
        group: u32,
        request: &ConsumerGroupHeartbeatRequest,
        has_new_subscription: bool,
        changes: &mut Changes,
        turn: &mut ShardContext,
    ) -> Arc<[PartitionId]> {
        // The member is taken out, so that it can change while it looks at the others.
        let Some(mut member) = self.members.remove(&request.member) else {
            return [].into();
        };
        let before = member.clone();
        let target = member.target.clone();
        let goal = Goal {
            // Until the first target assignment is computed, members are in epoch 1.
            epoch: self.assignment_epoch.max(1),
            target: &target,
            has_new_subscription,
            owned: request.owned.as_deref(),
        };
        // Kafka moves a member to the target's epoch even if that is lower (`CurrentAssignmentBuilder.build`).
        debug_assert!(
            goal.epoch >= member.epoch || self.has_lost_assignment_epoch,
            "a member epoch falls only if the log has lost the assignment epoch"
        );
        let others = &self.members;
        // The member gets a partition only once no other member holds it, unless this bug is injected.
        let waits = !turn.ctx.has_bug(Bug::RevocationNotAwaited);
        member.reconcile(goal, |partition| {
            waits && others.values().any(|other| other.holds(partition))
        });

        if member.differs_from(&before) {
            changes.current(&member);
            // Start the rebalance timeout if the member has partitions to revoke, and clear it otherwise.
            member.time_revocation(group, turn);
        }
        if let Some(step) = member.step_from(&before) {
            turn.ctx.record(Fact::MemberReconciles {
                consumer: member.node,
                step,
                epoch: u32::try_from(member.epoch).unwrap_or(0),
                partitions: member.partitions_of(step, &before),
            });
        }
        self.members.insert(request.member.clone(), member);
        before.partitions()
    }

    /// Handles a heartbeat with which a member leaves the group (`consumerGroupLeave`).
    fn leave(
        &mut self,
        request: &ConsumerGroupHeartbeatRequest,
        changes: &mut Changes,
        turn: &mut ShardContext,
    ) -> Result<ConsumerGroupHeartbeatResponse, ErrorCode> {
        let member = match &request.instance_id {
            None => self.members.get(&request.member),
            Some(instance) => {
                let member = self.static_member(instance);
                if member.is_some_and(|member| member.id != request.member) {
                    return Err(ErrorCode::FencedInstanceId);
                }
                member
            }
        };
        let id = member.ok_or(ErrorCode::UnknownMemberId)?.id.clone();
        // A static member that will come back keeps its partitions. Any other member is removed.
        if request.instance_id.is_some() && request.member_epoch == STATIC_LEAVE_EPOCH {
            self.leave_temporarily(&id, changes);
        } else {
            self.fence(&id, EpochWhy::MemberLeft, changes, turn);
        }
        self.update_state(turn);
        Ok(ConsumerGroupHeartbeatResponse {
            error: ErrorCode::None,
            member: id,
            member_epoch: request.member_epoch,
            heartbeat_interval_us: 0,
            assignment: None,
        })
    }

    /// A static member leaves temporarily: it keeps its partitions until its session ends
    /// (`consumerGroupStaticMemberGroupLeave`).
    fn leave_temporarily(&mut self, id: &MemberId, changes: &mut Changes) {
        if let Some(member) = self.members.get_mut(id) {
            member.epoch = STATIC_LEAVE_EPOCH;
            member.pending_revocation.clear();
            changes.current(member);
        }
    }
}

impl ConsumerGroupMember {
    /// Whether the member's persisted assignment state (epochs, state and partitions) differs from `before`.
    fn differs_from(&self, before: &Self) -> bool {
        self.state != before.state
            || self.epoch != before.epoch
            || self.previous_epoch != before.previous_epoch
            || self.assigned != before.assigned
            || self.pending_revocation != before.pending_revocation
    }

    /// Returns the reconciliation step since `before`, for the trace. `None` if nothing has changed that the client
    /// notices.
    fn step_from(&self, before: &Self) -> Option<ReconcileStep> {
        use crate::base::MemberState::UnrevokedPartitions;
        let gained = self.assigned.iter().any(|own| !before.is_assigned(own.partition));
        if self.state == UnrevokedPartitions {
            (self.pending_revocation != before.pending_revocation).then_some(ReconcileStep::Revoke)
        } else if gained {
            Some(ReconcileStep::Assign)
        } else if before.state == UnrevokedPartitions {
            Some(ReconcileStep::Released)
        } else if self.state != before.state || self.epoch != before.epoch {
            Some(ReconcileStep::Enter)
        } else {
            None
        }
    }

    /// Returns the number of partitions that a reconciliation step is about, for the trace.
    fn partitions_of(&self, step: ReconcileStep, before: &Self) -> u32 {
        let count = match step {
            ReconcileStep::Revoke => self.pending_revocation.len(),
            ReconcileStep::Released => before.pending_revocation.len(),
            ReconcileStep::Assign => {
                let gained = |own: &&super::member::Assigned| !before.is_assigned(own.partition);
                self.assigned.iter().filter(gained).count()
            }
            ReconcileStep::Enter => self.assigned.len(),
        };
        u32::try_from(count).unwrap_or(u32::MAX)
    }
}

/// Validates the member epoch of a heartbeat. The previous epoch is also accepted if the member owns only assigned
/// partitions, because the response with the new epoch may have been lost (`throwIfConsumerGroupMemberEpochIsInvalid`).
fn check_epoch(member: &ConsumerGroupMember, request: &ConsumerGroupHeartbeatRequest) -> Result<(), ErrorCode> {
    let owns_no_other = |owned: &Arc<[PartitionId]>| owned.iter().all(|partition| member.is_assigned(*partition));
    let is_one_behind = request.member_epoch == member.previous_epoch && request.member_epoch < member.epoch;
    let missed_the_response = is_one_behind && request.owned.as_ref().is_some_and(owns_no_other);
    if request.member_epoch == JOIN_EPOCH || request.member_epoch == member.epoch || missed_the_response {
        Ok(())
    } else {
        Err(ErrorCode::FencedMemberEpoch)
    }
}
