//! Sessions, heartbeats and LeaveGroup: how the coordinator learns that a member is alive or gone.

use super::group::{ClassicGroupMember, Group};
use super::runtime::ShardContext;
use crate::base::{ErrorCode, Micros};
use crate::node::{Alarm, CoordinatorTimer, Ctx, ReplyTo};
use crate::trace::{Fact, GroupStateName};
use crate::wire::{Api, HeartbeatRequest, LeaveGroupRequest, ResponseBody};
use std::ops::Range;

/// How long a new member's JoinGroup may wait (`CLASSIC_GROUP_NEW_MEMBER_JOIN_TIMEOUT_MS`). The session timeout does
/// not apply yet, because the member cannot send heartbeats.
pub(super) const NEW_MEMBER_JOIN_TIMEOUT_US: Micros = 300_000_000;

/// The session of a group member. It uses a single timer that is re-armed when it fires, not one timer per heartbeat.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Session {
    /// The time of the session's last renewal.
    renewed_us: Micros,
    deadline_us: Micros,
    alarm: Alarm,
}

impl Session {
    pub(super) fn span(&self) -> Range<Micros> {
        self.renewed_us..self.deadline_us
    }

    /// Extends the session by the full timeout.
    pub(super) fn extend(&mut self, timeout_us: Micros, group: u32, member: u32, ctx: &mut Ctx) {
        self.renewed_us = ctx.now();
        self.deadline_us = ctx.now() + timeout_us;
        self.alarm
            .arm(self.deadline_us, CoordinatorTimer::Session { group, member }, ctx);
    }

    /// Handles the session timer, and returns whether the session has expired. If it has been extended, arms the timer
    /// again.
    pub(super) fn has_run_out(&mut self, group: u32, member: u32, ctx: &mut Ctx) -> bool {
        if !self.alarm.rang(ctx.now()) {
            return false;
        }
        if self.deadline_us > ctx.now() {
            self.alarm
                .arm(self.deadline_us, CoordinatorTimer::Session { group, member }, ctx);
            return false;
        }
        true
    }
}

impl ClassicGroupMember {
    pub(super) fn extend_session(&mut self, group: u32, ctx: &mut Ctx) {
        self.session.extend(self.session_timeout_us, group, self.number, ctx);
    }

    /// Whether the member counts as alive because it is waiting for a JoinGroup or SyncGroup response, which will
    /// restart its session. Never true for a new member (`ClassicGroupMember.hasSatisfiedHeartbeat`).
    fn counts_as_alive(&self) -> bool {
        !self.is_new && (self.join.is_some() || self.sync.is_some())
    }
}

impl Group {
    /// Handles the session timer of the member with this `number`, and removes the member if its session has expired
    /// (`GroupMetadataManager.expireClassicGroupMemberHeartbeat`).
    pub(super) fn session_alarm(&mut self, number: u32, turn: &mut ShardContext) {
        if self.uses_consumer_protocol() {
            return self.consumer_session_alarm(number, turn);
        }
        // A pending member has got its id, but has not joined with it yet. The join phase may be waiting only for it.
        if let Some(index) = self.pending.iter().position(|pending| pending.number == number) {
            if self.pending[index].session.has_run_out(self.number, number, turn.ctx) {
                self.pending.remove(index);
                self.complete_join_phase_if_all_joined(turn);
            }
            return;
        }
        let group = self.number;
        let Some(member) = self.members.iter_mut().find(|member| member.number == number) else {
            return;
        };
        // A member that waits for a JoinGroup or SyncGroup response counts as alive, unless it is new.
        if member.session.has_run_out(group, number, turn.ctx) && !member.counts_as_alive() {
            let node = member.node;
            turn.ctx.record_as_cause(Fact::MemberRemoved {
                consumer: node,
                has_successor: false,
            });
            self.remove_member(number, turn);
        }
    }

    /// Removes a member and starts a rebalance (`removeMemberAndUpdateClassicGroup`).
    pub(super) fn remove_member(&mut self, number: u32, turn: &mut ShardContext) {
        debug_assert!(
            self.members.iter().any(|member| member.number == number),
            "only a member can be removed"
        );
        let Some(removed) = self.remove(number) else { return };
        if let Some(reply_to) = removed.join {
            turn.reply(
                reply_to,
                ResponseBody::join_error(ErrorCode::UnknownMemberId, removed.id),
            );
        }
        self.rebalance_after_leave(turn);
    }

    /// Rebalances after a member or a pending id is gone.
    pub(super) fn rebalance_after_leave(&mut self, turn: &mut ShardContext) {
        match self.state {
            GroupStateName::Stable | GroupStateName::CompletingRebalance => self.prepare_rebalance(turn),
            GroupStateName::PreparingRebalance => self.complete_join_phase_if_all_joined(turn),
            _ => {}
        }
    }
}

impl Group {
    /// Handles a Heartbeat (`GroupMetadataManager.classicGroupHeartbeatToClassicGroup`). Members learn of a rebalance
    /// only from this response.
    pub(super) fn heartbeat(&mut self, reply_to: ReplyTo, request: &HeartbeatRequest, turn: &mut ShardContext) {
        let error = self.check_member(
            reply_to,
            Api::Heartbeat,
            &request.member,
            request.instance.as_ref(),
            turn,
        );
        let state = self.state;
        let generation = self.generation;
        let number = self.number;
        let error = match self.member(&request.member) {
            // `check_member` has already returned the error for an unknown member.
            None => error,
            Some(_) if error != ErrorCode::None => error,
            Some(_) if request.generation != generation => ErrorCode::IllegalGeneration,
            Some(member) => match state {
                GroupStateName::Empty
                | GroupStateName::Dead
                | GroupStateName::Assigning
                | GroupStateName::Reconciling => ErrorCode::UnknownMemberId,
                GroupStateName::PreparingRebalance => {
                    member.extend_session(number, turn.ctx);
                    // The cause is the rebalance, not the request.
                    turn.ctx.set_cause(self.state_event);
                    ErrorCode::RebalanceInProgress
                }
                // Also in CompletingRebalance: members send heartbeats as soon as their JoinGroup is answered.
                GroupStateName::CompletingRebalance | GroupStateName::Stable => {
                    member.extend_session(number, turn.ctx);
                    ErrorCode::None
                }
            },
        };
        turn.reply(reply_to, ResponseBody::Heartbeat(error));
    }

    /// Handles a LeaveGroup (`GroupMetadataManager.classicGroupLeaveToClassicGroup`).
    pub(super) fn leave(&mut self, reply_to: ReplyTo, request: &LeaveGroupRequest, turn: &mut ShardContext) {
        debug_assert!(
            !self.uses_consumer_protocol(),
            "a consumer group handles its own LeaveGroup"
        );
        // A pending member has got its id, but has not joined with it yet.
        if let Some(index) = self.pending.iter().position(|pending| pending.id == request.member) {
            self.pending.remove(index);
            turn.reply(reply_to, ResponseBody::LeaveGroup(ErrorCode::None));
            // Kafka rebalances, although this member id never had partitions.
            self.rebalance_after_leave(turn);
            return;
        }
        match self.leaving_member(reply_to, request, turn) {
            Ok(number) => {
                turn.reply(reply_to, ResponseBody::LeaveGroup(ErrorCode::None));
                self.remove_member(number, turn);
            }
            Err(error) => turn.reply(reply_to, ResponseBody::LeaveGroup(error)),
        }
    }

    /// Returns the `number` of the member that a LeaveGroup names. An administrator can name a static member by its
    /// instance id alone.
    fn leaving_member(
        &mut self,
        reply_to: ReplyTo,
        request: &LeaveGroupRequest,
        turn: &mut ShardContext,
    ) -> Result<u32, ErrorCode> {
        let member = match &request.instance {
            Some(instance) if request.member.is_empty() => self.static_member(instance),
            instance => {
                let error = self.check_member(reply_to, Api::LeaveGroup, &request.member, instance.as_ref(), turn);
                if error != ErrorCode::None {
                    return Err(error);
                }
                self.members.iter().find(|member| member.id == request.member)
            }
        };
        member.map(|member| member.number).ok_or(ErrorCode::UnknownMemberId)
    }
}
