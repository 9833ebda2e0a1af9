//! SyncGroup: the leader sends the assignment, and the other members wait for it.

use super::group::Group;
use super::records::AfterWrite;
use super::responses::{as_group_error, sync_error};
use super::runtime::ShardContext;
use crate::base::{Assignment, ErrorCode};
use crate::node::ReplyTo;
use crate::trace::GroupStateName;
use crate::wire::{Api, MemberAssignment, ResponseBody, SyncGroupRequest, SyncGroupResponse};

impl Group {
    /// Handles a SyncGroup (`GroupMetadataManager.classicGroupSyncToClassicGroup`).
    pub(super) fn sync(&mut self, reply_to: ReplyTo, request: SyncGroupRequest, turn: &mut ShardContext) {
        let error = self.check_member(
            reply_to,
            Api::SyncGroup,
            &request.member,
            request.instance.as_ref(),
            turn,
        );
        let state = self.state;
        let generation = self.generation;
        let leader = self.leader;
        let member = if error == ErrorCode::None {
            self.member(&request.member)
        } else {
            None
        };
        let Some(member) = member else {
            return turn.reply(reply_to, sync_error(error));
        };
        if request.generation != generation {
            return turn.reply(reply_to, sync_error(ErrorCode::IllegalGeneration));
        }
        match state {
            GroupStateName::Empty | GroupStateName::Dead | GroupStateName::Assigning | GroupStateName::Reconciling => {
                turn.reply(reply_to, sync_error(ErrorCode::UnknownMemberId));
            }
            GroupStateName::PreparingRebalance => turn.reply(reply_to, sync_error(ErrorCode::RebalanceInProgress)),
            GroupStateName::CompletingRebalance => {
                // The response waits until the leader's SyncGroup has brought the assignment, and that is stored.
                member.sync = Some(reply_to);
                member.owes_sync = false;
                if leader == Some(member.number) {
                    self.store_assignment(request.assignments, turn);
                }
            }
            GroupStateName::Stable => {
                // The assignment is stored already, so a late member gets its part at once.
                member.owes_sync = false;
                turn.reply(reply_to, assigned(member.assignment.clone()));
            }
        }
    }

    /// Stores the assignment before any member gets it, so that another coordinator would know it.
    fn store_assignment(&self, assignments: Vec<MemberAssignment>, turn: &mut ShardContext) {
        debug_assert_eq!(
            self.state,
            GroupStateName::CompletingRebalance,
            "an assignment follows the join phase"
        );
        let record = self.metadata_record(&assignments);
        let then = AfterWrite::Metadata {
            generation: self.generation,
            assignments,
        };
        self.store(vec![record], then, None, turn);
    }

    /// Sends the assignment to the members once it is committed, or rebalances after a failure. Ignored if the group is
    /// in another generation.
    pub(super) fn assignment_stored(
        &mut self,
        generation: u32,
        assignments: &[MemberAssignment],
        result: Result<(), ErrorCode>,
        turn: &mut ShardContext,
    ) {
        if self.state != GroupStateName::CompletingRebalance || self.generation != generation {
            return;
        }
        if let Err(error) = result {
            self.drop_assignments(as_group_error(error), turn);
            return self.prepare_rebalance(turn);
        }
        self.transition(GroupStateName::Stable, turn);
        for member in &mut self.members {
            // The leader may have assigned nothing to a member.
            let own = assignments.iter().find(|assignment| assignment.member == member.id);
            member.assignment = own.map_or_default(|own| own.assignment.clone());
            if let Some(reply_to) = member.sync.take() {
                member.extend_session(self.number, turn.ctx);
                turn.reply(reply_to, assigned(member.assignment.clone()));
            }
        }
    }

    /// Removes members that have not sent a SyncGroup in time (`expirePendingSync`, KAFKA-13435).
    pub(super) fn sync_phase_over(&mut self, generation: u32, turn: &mut ShardContext) {
        let has_joined = matches!(self.state, GroupStateName::CompletingRebalance | GroupStateName::Stable);
        let misses_sync = self.lost_sync || self.members.iter().any(|member| member.owes_sync);
        if self.generation == generation && has_joined && misses_sync {
            self.remove_failed(|member| member.owes_sync, turn);
            self.prepare_rebalance(turn);
        }
    }
}

fn assigned(assignment: Assignment) -> ResponseBody {
    ResponseBody::SyncGroup(SyncGroupResponse {
        error: ErrorCode::None,
        assignment,
    })
}
