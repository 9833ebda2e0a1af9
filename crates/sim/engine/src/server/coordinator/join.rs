//! JoinGroup handling in the classic protocol: how a member enters the next generation.

use super::group::{ClassicGroupMember, Group, PendingMember};
use super::runtime::ShardContext;
use super::session::{NEW_MEMBER_JOIN_TIMEOUT_US, Session};
use crate::base::{Assignment, ErrorCode, MemberId, Random};
use crate::node::ReplyTo;
use crate::trace::GroupStateName;
use crate::wire::{Api, JoinGroupRequest, JoinGroupResponse, ResponseBody};

impl Group {
    /// Handles a JoinGroup request (`GroupMetadataManager.classicGroupJoinToClassicGroup`).
    pub(super) fn join(&mut self, reply_to: ReplyTo, request: JoinGroupRequest, turn: &mut ShardContext) {
        let allowed = turn.config.min_session_timeout_us..=turn.config.max_session_timeout_us;
        let is_dynamic = request.instance.is_none();
        if !allowed.contains(&request.session_timeout_us) {
            turn.reply(
                reply_to,
                ResponseBody::join_error(ErrorCode::InvalidSessionTimeout, request.member),
            );
        } else if !self.accepts(&request.member, is_dynamic, turn.config.max_size) {
            // In a group that is too large, the last members to rejoin are removed.
            if let Some(number) = self.member(&request.member).map(|member| member.number) {
                self.remove(number);
            }
            turn.reply(
                reply_to,
                ResponseBody::join_error(ErrorCode::GroupMaxSizeReached, "".into()),
            );
        } else if !self.supports(&request) {
            turn.reply(
                reply_to,
                ResponseBody::join_error(ErrorCode::InconsistentGroupProtocol, request.member),
            );
        } else if request.member.is_empty() {
            self.join_without_id(reply_to, request, turn);
        } else if let Some(index) = self.pending_with(&request) {
            // This is the second JoinGroup of a new dynamic member, with the id that it was given.
            let pending = self.pending.remove(index);
            self.add_joining(reply_to, request, pending, turn);
        } else {
            match self.check_member(
                reply_to,
                Api::JoinGroup,
                &request.member,
                request.instance.as_ref(),
                turn,
            ) {
                ErrorCode::None => self.rejoin(reply_to, request, turn),
                error => turn.reply(reply_to, ResponseBody::join_error(error, request.member)),
            }
        }
    }

    /// Handles a JoinGroup without a member id. A dynamic member gets an id and must join again with it. A static
    /// member is accepted at once, because its instance id identifies a retry. So is an old client, which does not know
    /// the second step.
    fn join_without_id(&mut self, reply_to: ReplyTo, request: JoinGroupRequest, turn: &mut ShardContext) {
        if request.instance.is_none() && request.requires_known_member_id {
            return self.hand_out_id(reply_to, &request, turn);
        }
        let known = request
            .instance
            .as_ref()
            .and_then(|instance| self.static_member(instance));
        if let Some(number) = known.map(|member| member.number) {
            return self.rejoin_static_member(number, reply_to, request, turn);
        }
        self.last_member += 1;
        let new = PendingMember {
            number: self.last_member,
            id: member_id(&request, turn.ctx.random()),
            session: Session::default(),
        };
        self.add_joining(reply_to, request, new, turn);
    }

    /// Returns the index in `pending` of the member id that the request uses. Only dynamic members get pending ids.
    fn pending_with(&self, request: &JoinGroupRequest) -> Option<usize> {
        let used = |pending: &PendingMember| pending.id == request.member && request.instance.is_none();
        self.pending.iter().position(used)
    }

    /// Whether the group has capacity for a joining member (`acceptJoiningMember`). During a join phase only members
    /// that have joined count, so a group that is too large drops the members that rejoin last.
    fn accepts(&mut self, id: &MemberId, is_dynamic: bool, max_size: u32) -> bool {
        let max_size = max_size as usize;
        // A new dynamic member first gets a pending id, and the number of those is limited too.
        if id.is_empty() && is_dynamic && self.pending.len() >= max_size {
            return false;
        }
        match self.state {
            // No classic members exist in these states. The last two belong to the consumer protocol.
            GroupStateName::Empty | GroupStateName::Dead | GroupStateName::Assigning | GroupStateName::Reconciling => {
                true
            }
            GroupStateName::PreparingRebalance => {
                self.joined() < max_size || self.member(id).is_some_and(|member| member.join.is_some())
            }
            GroupStateName::CompletingRebalance | GroupStateName::Stable => {
                self.members.len() < max_size || self.is_member(id)
            }
        }
    }

    /// Assigns a member id that the client must use in its next JoinGroup. Without this step, each retry after a lost
    /// response would leave a dead member behind (KIP-394).
    fn hand_out_id(&mut self, reply_to: ReplyTo, request: &JoinGroupRequest, turn: &mut ShardContext) {
        self.last_member += 1;
        let number = self.last_member;
        let id = member_id(request, turn.ctx.random());
        let mut session = Session::default();
        session.extend(request.session_timeout_us, self.number, number, turn.ctx);
        self.pending.push(PendingMember {
            number,
            id: id.clone(),
            session,
        });
        turn.reply(reply_to, ResponseBody::join_error(ErrorCode::MemberIdRequired, id));
    }

    /// Adds a new member, then starts a rebalance or tries to complete the join phase
    /// (`addMemberThenRebalanceOrCompleteJoin`).
    fn add_joining(
        &mut self,
        reply_to: ReplyTo,
        request: JoinGroupRequest,
        pending: PendingMember,
        turn: &mut ShardContext,
    ) {
        // A member that joins during the initial rebalance delay extends that delay.
        if self.state == GroupStateName::PreparingRebalance && self.previous_state == GroupStateName::Empty {
            self.new_member_added = true;
        }
        self.protocol_type = request.protocol_type;
        // `pending` has the id and number that the member was given. Its JoinGroup waits in `join` for the response.
        let mut member = ClassicGroupMember {
            number: pending.number,
            id: pending.id,
            instance: request.instance,
            node: reply_to.node,
            session_timeout_us: request.session_timeout_us,
            rebalance_timeout_us: request.rebalance_timeout_us,
            protocols: request.protocols,
            assignment: Assignment::default(),
            join: Some(reply_to),
            sync: None,
            is_new: true,
            owes_sync: false,
            session: pending.session,
        };
        // The member cannot send heartbeats while its JoinGroup waits, so its own session timeout does not apply yet.
        member
            .session
            .extend(NEW_MEMBER_JOIN_TIMEOUT_US, self.number, member.number, turn.ctx);
        self.add(member);
        self.rebalance_or_complete_join(turn);
    }

    /// Handles a JoinGroup of a known member (`classicGroupJoinExistingMember`).
    fn rejoin(&mut self, reply_to: ReplyTo, request: JoinGroupRequest, turn: &mut ShardContext) {
        let is_leader = self.leader().is_some_and(|leader| leader.id == request.member);
        let Some(member) = self.member(&request.member) else {
            return;
        };

        // A member that only repeats its request gets the response of this generation again, without a rebalance.
        let unchanged = member.protocols == request.protocols;
        let missed_the_response = match self.state {
            GroupStateName::PreparingRebalance => false,
            GroupStateName::CompletingRebalance => unchanged,
            // The leader joins again to trigger a new assignment.
            GroupStateName::Stable => unchanged && !is_leader,
            GroupStateName::Empty | GroupStateName::Dead | GroupStateName::Assigning | GroupStateName::Reconciling => {
                return turn.reply(
                    reply_to,
                    ResponseBody::join_error(ErrorCode::UnknownMemberId, request.member),
                );
            }
        };
        if missed_the_response {
            let is_restarted_static_member = false;
            let answer = self.join_answer(&request.member, is_restarted_static_member);
            return turn.reply(reply_to, answer);
        }

        // Otherwise the member joins a rebalance, and its response waits in `join` until the join phase ends.
        if let Some(member) = self.member(&request.member) {
            member.node = reply_to.node;
            member.session_timeout_us = request.session_timeout_us;
            member.rebalance_timeout_us = request.rebalance_timeout_us;
            member.protocols = request.protocols;
            member.join = Some(reply_to);
        }
        self.rebalance_or_complete_join(turn);
    }

    /// The JoinGroup response for the current generation. Only the leader gets the member list.
    ///
    /// A static leader that returns has no assignment to compute. It still gets the list, so that it notices added
    /// partitions (KIP-814).
    pub(super) fn join_answer(&self, to: &MemberId, came_back: bool) -> ResponseBody {
        let leader = self.leader().map_or_else(|| "".into(), |leader| leader.id.clone());
        let leads = leader == *to;
        let members = if leads { self.member_list() } else { Vec::new() };
        ResponseBody::JoinGroup(JoinGroupResponse {
            error: ErrorCode::None,
            generation: self.generation,
            member: to.clone(),
            protocol: self.protocol.clone(),
            leader,
            skip_assignment: came_back && leads,
            members,
        })
    }
}

/// A unique member id that starts with the instance id or client id (`ClassicGroup.generateMemberId`).
pub(super) fn member_id(request: &JoinGroupRequest, random: &mut Random) -> MemberId {
    let process = request.instance.as_ref().unwrap_or(&request.client_id);
    format!("{process}-{}", uuid(random)).into()
}

/// Generates a random UUID like those of `java.util.UUID.randomUUID`: version 4, variant 2.
fn uuid(random: &mut Random) -> String {
    let high = random.bits() & !0xf000 | 0x4000;
    let low = random.bits() & (u64::MAX >> 2) | 1 << 63;
    format!(
        "{:08x}-{:04x}-{:04x}-{:04x}-{:012x}",
        high >> 32,
        (high >> 16) & 0xffff,
        high & 0xffff,
        low >> 48,
        low & 0xffff_ffff_ffff
    )
}
