//! Static members (KIP-345): a process with a `group.instance.id` stays the same member after a restart, with a new
//! member id. If it returns before its session expires, no rebalance is needed.

use super::group::{ClassicGroupMember, Group};
use super::join::member_id;
use super::records::AfterWrite;
use super::responses::{as_group_error, sync_error};
use super::runtime::ShardContext;
use super::session::Session;
use crate::base::{ErrorCode, InstanceId, MemberId, Micros};
use crate::node::ReplyTo;
use crate::trace::{Fact, GroupStateName};
use crate::wire::{Api, GroupProtocol, JoinGroupRequest, MemberAssignment, ResponseBody};
use std::sync::Arc;

/// A static member's previous data, restored if the new id cannot be stored.
#[derive(Debug, Clone)]
pub(super) struct ReplacedMember {
    id: MemberId,
    protocols: Arc<[GroupProtocol]>,
    session_timeout_us: Micros,
    rebalance_timeout_us: Micros,
}

impl Group {
    /// Validates a member id (`ClassicGroup.validateMember`). If two processes use one instance id, the newer one is
    /// the member and the older one is fenced.
    pub(super) fn check_member(
        &self,
        reply_to: ReplyTo,
        api: Api,
        id: &MemberId,
        instance: Option<&InstanceId>,
        turn: &mut ShardContext,
    ) -> ErrorCode {
        if let Some(instance) = instance {
            let Some(member) = self.static_member(instance) else {
                return ErrorCode::UnknownMemberId;
            };
            if member.id != *id {
                let consumer = reply_to.node;
                let by = member.node;
                turn.ctx.record_as_cause(Fact::InstanceFenced { consumer, by, api });
                return ErrorCode::FencedInstanceId;
            }
        }
        if self.is_member(id) {
            ErrorCode::None
        } else {
            ErrorCode::UnknownMemberId
        }
    }

    /// The member with that `group.instance.id`.
    pub(super) fn static_member(&self, instance: &InstanceId) -> Option<&ClassicGroupMember> {
        self.members
            .iter()
            .find(|member| member.instance.as_ref() == Some(instance))
    }

    /// Handles a join with the instance id of the member `number`, but without a member id: the member gets a new id
    /// (`updateStaticMemberThenRebalanceOrCompleteJoin`).
    pub(super) fn rejoin_static_member(
        &mut self,
        number: u32,
        reply_to: ReplyTo,
        request: JoinGroupRequest,
        turn: &mut ShardContext,
    ) {
        debug_assert!(
            self.members.iter().any(|member| member.number == number),
            "a static member replaces a member of the group"
        );
        let Some(former) = self.replace(number, reply_to, request, turn) else {
            return;
        };
        match self.state {
            // No rebalance while the assignor stays the same. If the subscription has changed, the leader has to notice
            // that itself.
            GroupStateName::Stable if self.select_protocol() == self.protocol => {
                self.store_replacement(reply_to, former, turn);
            }
            GroupStateName::Stable => self.rebalance_or_complete_join(turn),
            // The leader may be assigning partitions to the old member id.
            GroupStateName::CompletingRebalance => self.prepare_rebalance(turn),
            GroupStateName::PreparingRebalance => self.complete_join_phase_if_all_joined(turn),
            GroupStateName::Empty | GroupStateName::Dead | GroupStateName::Assigning | GroupStateName::Reconciling => {}
        }
    }

    /// Replaces the process of the static member `number` (`ClassicGroup.replaceStaticMember`). Pending requests with
    /// the old id are fenced. Returns what is needed to undo this if the new id cannot be stored.
    fn replace(
        &mut self,
        number: u32,
        reply_to: ReplyTo,
        request: JoinGroupRequest,
        turn: &mut ShardContext,
    ) -> Option<ReplacedMember> {
        let group = self.number;
        self.last_member += 1;
        let new_number = self.last_member;
        let was_leader = self.leader == Some(number);
        let member = self.members.iter_mut().find(|member| member.number == number)?;
        turn.ctx.record_as_cause(Fact::StaticMemberReplaced {
            consumer: reply_to.node,
            was: member.node,
        });
        let former = ReplacedMember {
            id: std::mem::replace(&mut member.id, member_id(&request, turn.ctx.random())),
            protocols: std::mem::replace(&mut member.protocols, request.protocols),
            session_timeout_us: std::mem::replace(&mut member.session_timeout_us, request.session_timeout_us),
            rebalance_timeout_us: std::mem::replace(&mut member.rebalance_timeout_us, request.rebalance_timeout_us),
        };

        if let Some(waiting) = member.join.replace(reply_to) {
            turn.reply(
                waiting,
                ResponseBody::join_error(ErrorCode::FencedInstanceId, former.id.clone()),
            );
        }
        if let Some(waiting) = member.sync.take() {
            turn.reply(waiting, sync_error(ErrorCode::FencedInstanceId));
        }

        // If the old id has not sent its SyncGroup, Kafka still waits for it, although it cannot come.
        self.lost_sync |= member.owes_sync;
        member.owes_sync = false;
        member.is_new = false;
        member.node = reply_to.node;
        // A new number, so that timers of the old id are ignored.
        member.number = new_number;
        member.session = Session::default();
        member.extend_session(group, turn.ctx);
        if was_leader {
            self.leader = Some(new_number);
        }
        Some(former)
    }

    /// Stores the new member id without a rebalance. The member gets its response once the record is committed.
    fn store_replacement(&self, reply_to: ReplyTo, former: ReplacedMember, turn: &mut ShardContext) {
        let assignments: Vec<MemberAssignment> = self
            .members
            .iter()
            .map(|member| MemberAssignment {
                member: member.id.clone(),
                assignment: member.assignment.clone(),
            })
            .collect();
        let record = self.metadata_record(&assignments);
        self.store(vec![record], AfterWrite::Replacement { reply_to, former }, None, turn);
    }

    /// Responds to the JoinGroup of a restarted static member, once the record with its new member id is committed. If
    /// the write failed, restores the old id.
    pub(super) fn replacement_stored(
        &mut self,
        reply_to: ReplyTo,
        former: ReplacedMember,
        result: Result<(), ErrorCode>,
        turn: &mut ShardContext,
    ) {
        let group = self.number;
        let Some(member) = self.members.iter_mut().find(|member| member.join == Some(reply_to)) else {
            // Already answered: the group has rebalanced, or the member has joined again.
            return;
        };
        member.join = None;
        let Err(error) = result else {
            let id = member.id.clone();
            let is_restarted_static_member = true;
            let answer = self.join_answer(&id, is_restarted_static_member);
            return turn.reply(reply_to, answer);
        };
        member.id = former.id;
        member.protocols = former.protocols;
        member.session_timeout_us = former.session_timeout_us;
        member.rebalance_timeout_us = former.rebalance_timeout_us;
        member.extend_session(group, turn.ctx);
        turn.reply(reply_to, ResponseBody::join_error(as_group_error(error), "".into()));
    }
}
