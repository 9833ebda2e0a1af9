//! Reconciliation: computes a member's next step towards its target assignment (`CurrentAssignmentBuilder`).

use super::member::{Assigned, ConsumerGroupMember};
use crate::base::{MemberState, PartitionId};

/// The input of a reconciliation step: the member's target assignment and what its heartbeat reports.
#[derive(Debug, Clone, Copy)]
pub(super) struct Goal<'a> {
    /// The epoch of the target assignment.
    pub(super) epoch: i32,
    pub(super) target: &'a [PartitionId],
    /// The member has changed its subscription.
    pub(super) has_new_subscription: bool,
    /// Partitions that the member reports as owned, if it reports them.
    pub(super) owned: Option<&'a [PartitionId]>,
}

impl ConsumerGroupMember {
    /// Moves the member one step towards its target assignment. `is_taken` returns whether another member still holds a
    /// partition.
    pub(super) fn reconcile(&mut self, goal: Goal, is_taken: impl Fn(PartitionId) -> bool) {
        match self.state {
            MemberState::Stable if self.epoch != goal.epoch => self.step(goal, is_taken),
            MemberState::Stable if goal.has_new_subscription => self.drop_unsubscribed(goal),
            MemberState::Stable => {}
            // `goal.owned` is what the heartbeat reports as owned. Until that excludes the partitions to revoke, the
            // member has not confirmed the revocation, and stays in its epoch.
            MemberState::UnrevokedPartitions
                if goal.owned.is_none() || owns_any(goal.owned, &self.pending_revocation) =>
            {
                if goal.has_new_subscription {
                    self.drop_unsubscribed(goal);
                }
            }
            // The member has revoked its partitions, or waits for some that others may have released by now.
            MemberState::UnrevokedPartitions | MemberState::UnreleasedPartitions => self.step(goal, is_taken),
        }
    }

    /// Computes the member's next assignment (`computeNextAssignment`). The member first revokes the partitions outside
    /// its target. Then it enters the target's epoch, and gets those target partitions that no other member holds.
    fn step(&mut self, goal: Goal, is_taken: impl Fn(PartitionId) -> bool) {
        let wanted =
            |partition: &PartitionId| self.subscription.contains(&partition.topic) && goal.target.contains(partition);
        let (kept, lost): (Vec<Assigned>, Vec<Assigned>) = self
            .assigned
            .iter()
            .copied()
            .partition(|assigned| wanted(&assigned.partition));
        let lost: Vec<PartitionId> = lost.iter().map(|assigned| assigned.partition).collect();
        // If its heartbeat does not rule out that it owns a lost partition, the member stays in its epoch until it has
        // revoked it. `enter` then only makes that epoch the previous one too.
        if owns_any(goal.owned, &lost) {
            self.state = MemberState::UnrevokedPartitions;
            self.enter(self.epoch);
            self.assigned = kept;
            self.pending_revocation = lost;
            return;
        }

        // Nothing is left to revoke. Assign the target partitions that are free, and wait for the others.
        let missing = goal.target.iter().filter(|partition| {
            self.subscription.contains(&partition.topic) && kept.iter().all(|own| own.partition != **partition)
        });
        // Partitions that the member itself is revoking are not taken by others.
        let (taken, free): (Vec<PartitionId>, Vec<PartitionId>) = missing
            .copied()
            .partition(|partition| !self.pending_revocation.contains(partition) && is_taken(*partition));
        self.state = if taken.is_empty() {
            MemberState::Stable
        } else {
            MemberState::UnreleasedPartitions
        };
        self.enter(goal.epoch);
        self.assigned = kept;
        for partition in free {
            self.assign(partition, goal.epoch);
        }
        self.pending_revocation.clear();
    }

    fn assign(&mut self, partition: PartitionId, since: i32) {
        let index = self.assigned.partition_point(|own| own.partition < partition);
        debug_assert!(
            self.assigned.get(index).is_none_or(|own| own.partition != partition),
            "a member gets a partition once"
        );
        self.assigned.insert(index, Assigned { partition, since });
    }

    /// Removes the partitions of unsubscribed topics from the assignment at once, whatever the target is
    /// (`updateCurrentAssignment`).
    fn drop_unsubscribed(&mut self, goal: Goal) {
        let subscribes = |own: &Assigned| self.subscription.contains(&own.partition.topic);
        let (kept, lost): (Vec<Assigned>, Vec<Assigned>) = self.assigned.iter().copied().partition(subscribes);
        if lost.is_empty() {
            return;
        }
        let mut pending = self.pending_revocation.clone();
        pending.extend(lost.iter().map(|own| own.partition));
        // The epoch stays, but also becomes the previous one, as with Kafka's `updateMemberEpoch`.
        self.enter(self.epoch);
        self.assigned = kept;
        // Only partitions that the member may still own, going by its heartbeat, need a revocation.
        if owns_any(goal.owned, &pending) {
            self.state = MemberState::UnrevokedPartitions;
            self.pending_revocation = pending;
        }
    }
}

/// Whether the member owns one of these partitions. A member that does not report its partitions may own all of them.
fn owns_any(owned: Option<&[PartitionId]>, partitions: &[PartitionId]) -> bool {
    !partitions.is_empty() && owned.is_none_or(|owned| owned.iter().any(|partition| partitions.contains(partition)))
}
