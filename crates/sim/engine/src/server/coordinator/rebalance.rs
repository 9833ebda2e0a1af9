//! The join phase: from a membership change to the members of the next generation.

use super::group::Group;
use super::records::AfterWrite;
use super::responses::sync_error;
use super::runtime::ShardContext;
use crate::base::{Assignment, ErrorCode, Micros};
use crate::node::{Bug, CoordinatorTimer};
use crate::trace::{Fact, GroupStateName};

/// The current join phase.
#[derive(Debug, Clone, Copy)]
pub(super) struct JoinPhase {
    /// The sequence number of the join phase. Its timer carries the same number, so that a stale timer is ignored.
    round: u32,
    /// Set during the initial rebalance delay of an empty group.
    initial: Option<InitialDelay>,
}

#[derive(Debug, Clone, Copy)]
struct InitialDelay {
    delay_us: Micros,
    remaining_us: Micros,
}

impl Group {
    /// Starts a rebalance or, if one is already in its join phase, completes that phase if all members have joined
    /// (`maybePrepareRebalanceOrCompleteJoin`).
    pub(super) fn rebalance_or_complete_join(&mut self, turn: &mut ShardContext) {
        match self.state {
            GroupStateName::PreparingRebalance => self.complete_join_phase_if_all_joined(turn),
            GroupStateName::Dead => {}
            _ => self.prepare_rebalance(turn),
        }
    }

    /// Starts a rebalance. Members learn of it from their heartbeats and join again.
    ///
    /// An empty group first waits for `group.initial.rebalance.delay.ms` (KIP-134). Otherwise processes that start
    /// together would cause one rebalance each.
    pub(super) fn prepare_rebalance(&mut self, turn: &mut ShardContext) {
        let previous = self.state;
        // Stop waiting for the SyncGroup of a static member that was replaced.
        self.lost_sync = false;
        self.transition(GroupStateName::PreparingRebalance, turn);
        if previous == GroupStateName::CompletingRebalance {
            self.drop_assignments(ErrorCode::RebalanceInProgress, turn);
        }
        if previous == GroupStateName::Empty {
            let delay_us = turn.config.initial_rebalance_delay_us;
            // Members that join meanwhile extend the delay, by no more than `remaining_us` in all.
            let remaining_us = self.rebalance_timeout_us().saturating_sub(delay_us);
            self.wait_for_joins(delay_us, Some(InitialDelay { delay_us, remaining_us }), turn);
        } else if self.all_joined() {
            self.complete_join_phase(turn);
        } else {
            self.wait_for_joins(self.rebalance_timeout_us(), None, turn);
        }
    }

    fn wait_for_joins(&mut self, wait_us: Micros, initial: Option<InitialDelay>, turn: &mut ShardContext) {
        self.rounds += 1;
        self.join_phase = Some(JoinPhase {
            round: self.rounds,
            initial,
        });
        turn.ctx.timer_in(
            wait_us,
            CoordinatorTimer::JoinPhase {
                group: self.number,
                round: self.rounds,
            },
        );
    }

    /// Handles the end of the join phase. The initial delay is extended if a member has joined meanwhile
    /// (`tryCompleteInitialRebalanceElseSchedule`).
    pub(super) fn join_phase_over(&mut self, round: u32, turn: &mut ShardContext) {
        // The timer of an earlier join phase has another `round`, and is ignored.
        let Some(phase) = self.join_phase.filter(|phase| phase.round == round) else {
            return;
        };
        match phase.initial {
            Some(InitialDelay { delay_us, remaining_us }) if self.new_member_added && remaining_us > 0 => {
                self.new_member_added = false;
                // `delay_us` is the wait that has just ended, and `remaining_us` is what is left of the rebalance
                // timeout.
                let next_us = turn.config.initial_rebalance_delay_us.min(remaining_us);
                let remaining_us = remaining_us.saturating_sub(delay_us);
                self.wait_for_joins(
                    next_us,
                    Some(InitialDelay {
                        delay_us: next_us,
                        remaining_us,
                    }),
                    turn,
                );
            }
            _ => self.complete_join_phase(turn),
        }
    }

    /// `maybeCompleteJoinPhase`: ends the join phase once all have joined, except during the initial delay.
    pub(super) fn complete_join_phase_if_all_joined(&mut self, turn: &mut ShardContext) {
        let waits = self.state == GroupStateName::PreparingRebalance && self.previous_state != GroupStateName::Empty;
        if waits && self.all_joined() {
            self.complete_join_phase(turn);
        }
    }

    fn all_joined(&self) -> bool {
        self.pending.is_empty() && self.members.iter().all(|member| member.join.is_some())
    }

    /// `completeClassicGroupJoin`: starts the next generation with all members that have joined. Missing static members
    /// stay until their session ends; missing dynamic members are removed.
    fn complete_join_phase(&mut self, turn: &mut ShardContext) {
        debug_assert_eq!(
            self.state,
            GroupStateName::PreparingRebalance,
            "only a rebalance has a join phase"
        );
        self.join_phase = None;
        // A member has joined if its JoinGroup waits in `join`. Only a static member has an `instance`.
        self.remove_failed(|member| member.join.is_none() && member.instance.is_none(), turn);
        if !self.members.is_empty() && !self.elect_joined_leader() {
            // Only static members are left, and none has joined: wait for them until their sessions end (KIP-345).
            return self.wait_for_joins(self.rebalance_timeout_us(), None, turn);
        }

        // Tests can inject a bug that keeps the generation at 1.
        if self.generation == 0 || !turn.ctx.has_bug(Bug::GenerationNotBumped) {
            self.generation += 1;
        }
        self.choose_protocol(turn);
        if self.members.is_empty() {
            self.transition(GroupStateName::Empty, turn);
            // Store the empty group, without assignments. No request waits for this write.
            return self.store(vec![self.metadata_record(&[])], AfterWrite::Nothing, None, turn);
        }
        debug_assert!(
            self.leader().is_some_and(|leader| leader.join.is_some()),
            "the group leader has joined"
        );
        debug_assert!(self.protocol.is_some(), "the members have an assignor in common");

        self.transition(GroupStateName::CompletingRebalance, turn);
        // Answer the waiting JoinGroups. Each member then owes a SyncGroup, within the rebalance timeout.
        let is_restarted_static_member = false;
        for index in 0..self.members.len() {
            let answer = self.join_answer(&self.members[index].id, is_restarted_static_member);
            let member = &mut self.members[index];
            member.is_new = false;
            member.owes_sync = true;
            member.extend_session(self.number, turn.ctx);
            if let Some(reply_to) = member.join.take() {
                turn.reply(reply_to, answer);
            } else {
                // A static member that has not joined is still part of the generation.
                turn.ctx.record(Fact::StaticMemberAwaited { consumer: member.node });
            }
        }

        let sync = CoordinatorTimer::SyncPhase {
            group: self.number,
            generation: self.generation,
        };
        turn.ctx.timer_in(self.rebalance_timeout_us(), sync);
    }

    /// Clears all assignments and answers pending SyncGroups with the error (`resetAndPropagateAssignmentWithError`).
    pub(super) fn drop_assignments(&mut self, error: ErrorCode, turn: &mut ShardContext) {
        for member in &mut self.members {
            member.assignment = Assignment::default();
            if let Some(reply_to) = member.sync.take() {
                member.extend_session(self.number, turn.ctx);
                turn.reply(reply_to, sync_error(error));
            }
        }
    }
}
