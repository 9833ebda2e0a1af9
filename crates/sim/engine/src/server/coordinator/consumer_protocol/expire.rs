//! Session and revocation timeouts.

use super::group::ConsumerGroup;
use super::member::{ConsumerGroupMember, Revocation};
use super::records::Changes;
use crate::base::{MemberId, MemberState};
use crate::node::CoordinatorTimer;
use crate::server::coordinator::runtime::ShardContext;
use crate::trace::{EpochWhy, Fact};

impl ConsumerGroup {
    /// Handles a member's session timer (`scheduleConsumerGroupSessionTimeout`). Returns whether the member was
    /// removed.
    /// `group` and `number` are the numbers by which timers name the group and the member.
    pub(super) fn session_alarm(
        &mut self,
        group: u32,
        number: u32,
        changes: &mut Changes,
        turn: &mut ShardContext,
    ) -> bool {
        let Some(member) = self.numbered(number) else {
            return false;
        };
        if !member.session.has_run_out(group, number, turn.ctx) {
            return false;
        }
        self.remove_expired(number, EpochWhy::SessionExpired, changes, turn)
    }

    /// Handles a member's revocation timer (`scheduleConsumerGroupRebalanceTimeout`). A member whose epoch has changed
    /// since has revoked in time. Returns whether the member was removed.
    /// `group` and `number` are the numbers by which timers name the group and the member.
    pub(super) fn revocation_alarm(
        &mut self,
        group: u32,
        number: u32,
        changes: &mut Changes,
        turn: &mut ShardContext,
    ) -> bool {
        let Some(member) = self.numbered(number) else {
            return false;
        };
        // Ignore a stale timer.
        if !member.revocation_alarm.rang(turn.ctx.now()) {
            return false;
        }
        let Some(revocation) = member.revocation else {
            return false;
        };
        // The timer was armed for an earlier revocation, so wait for the deadline of this one.
        if revocation.deadline > turn.ctx.now() {
            let timer = CoordinatorTimer::Revocation { group, member: number };
            member.revocation_alarm.arm(revocation.deadline, timer, turn.ctx);
            return false;
        }
        member.revocation = None;
        if revocation.epoch != member.epoch {
            return false;
        }
        self.remove_expired(number, EpochWhy::RevocationTimedOut, changes, turn)
    }

    /// Removes a member that has timed out. Returns whether it was in the group.
    fn remove_expired(&mut self, number: u32, why: EpochWhy, changes: &mut Changes, turn: &mut ShardContext) -> bool {
        let Some((id, node)) = self.numbered(number).map(|member| (member.id.clone(), member.node)) else {
            return false;
        };
        // A consumer that has restarted may be in the group again already, as a member with a higher number.
        let has_successor = self
            .members
            .values()
            .any(|other| other.node == node && other.number > number);
        turn.ctx.record_as_cause(Fact::MemberRemoved {
            consumer: node,
            has_successor,
        });
        self.fence(&id, why, changes, turn);
        self.update_state(turn);
        true
    }

    /// Removes a member and frees its partitions. The other members learn of it from their heartbeats after the next
    /// target assignment (`consumerGroupFenceMember`).
    pub(super) fn fence(&mut self, id: &MemberId, why: EpochWhy, changes: &mut Changes, turn: &mut ShardContext) {
        self.members.remove(id);
        changes.removed(id);
        self.subscription_metadata = self.described();
        self.raise_epoch(why, turn);
        changes.epoch(self);
    }
}

impl ConsumerGroupMember {
    /// Starts the rebalance timeout when the member has partitions to revoke, and clears it otherwise.
    pub(super) fn time_revocation(&mut self, group: u32, turn: &mut ShardContext) {
        if self.state != MemberState::UnrevokedPartitions {
            self.revocation = None;
            return;
        }
        let deadline = turn.ctx.now() + self.rebalance_timeout_us;
        let epoch = self.epoch;
        self.revocation = Some(Revocation { deadline, epoch });
        let member = self.number;
        self.revocation_alarm
            .arm(deadline, CoordinatorTimer::Revocation { group, member }, turn.ctx);
    }
}
