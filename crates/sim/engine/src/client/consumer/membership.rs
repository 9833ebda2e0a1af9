//! A consumer's membership of its group (`AbstractCoordinator.MemberState`, `Generation`).

use crate::base::{EventId, InstanceId, MemberId, Micros, PartitionId};
use crate::wire::{JoinGroupResponse, SyncGroupResponse};
use std::sync::Arc;

/// A member's progress towards its next generation.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum MemberState {
    /// The member has not joined, or has to join again.
    Unjoined,
    /// The member has sent JoinGroup (`PREPARING_REBALANCE`).
    Joining,
    /// The member has sent SyncGroup (`COMPLETING_REBALANCE`).
    Syncing,
    /// The member has its assignment.
    Stable,
}

/// A JoinGroup or SyncGroup response that is deferred until the next `poll()`, because the application is processing
/// records (`AbstractCoordinator`: the heartbeat thread is idle during a rebalance).
#[derive(Debug, Clone)]
pub(super) enum DeferredResponse {
    Joined(JoinGroupResponse),
    Synced(SyncGroupResponse),
}

/// Whether a group's leader has the metadata of the other members' topics.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum GroupMetadata {
    #[default]
    NotRequested,
    /// The leader has requested the metadata, and defers the JoinGroup response until it arrives.
    Requested,
    Received,
}

/// A consumer's state as a member of its group.
#[derive(Debug, Clone)]
pub(super) struct Membership {
    pub(super) state: MemberState,
    /// Member id; empty until the coordinator has assigned one.
    pub(super) member: MemberId,
    /// `group.instance.id` of a static member.
    pub(super) instance: Option<InstanceId>,
    pub(super) generation: Option<u32>,
    /// The last assignment from SyncGroup, and its generation. Both outlast the membership: with `sticky` the member
    /// sends them to the leader (`StickyAssignor.onAssignment`).
    pub(super) assigned: Arc<[PartitionId]>,
    pub(super) assigned_in: Option<u32>,
    pub(super) deferred_response: Option<DeferredResponse>,
    pub(super) group_metadata: GroupMetadata,
    /// Whether the last FindCoordinator failed with an authorization error. `poll()` then returns no records.
    pub(super) is_group_unauthorized: bool,
    /// Whether `assigned` revokes Kafka Streams tasks and has not been applied yet.
    pub(super) is_revoking: bool,
    /// A counter of assignment changes. A response to a request of an earlier round may be about partitions that were
    /// revoked since.
    pub(super) round: u32,
    /// Whether the next `poll()` has to join, and the event that caused this.
    rejoin: bool,
    rejoin_why: EventId,
    /// The number of subscribed partitions when this member computed the assignment as the group's leader; `None` for
    /// other members.
    pub(super) partitions_at_assignment: Option<u16>,
    /// Number of the current heartbeat timer. Older timers are ignored.
    pub(super) heartbeat_timer: u32,
    /// Whether a heartbeat is due that could not be sent yet.
    pub(super) heartbeat_due: bool,
    /// When the coordinator last responded.
    pub(super) heard_at: Micros,
}

impl Default for Membership {
    fn default() -> Self {
        Self {
            state: MemberState::Unjoined,
            member: "".into(),
            instance: None,
            generation: None,
            assigned: [].into(),
            assigned_in: None,
            deferred_response: None,
            group_metadata: GroupMetadata::NotRequested,
            is_group_unauthorized: false,
            is_revoking: false,
            round: 0,
            rejoin: true,
            rejoin_why: 0,
            partitions_at_assignment: None,
            heartbeat_timer: 0,
            heartbeat_due: false,
            heard_at: 0,
        }
    }
}

impl Membership {
    /// Creates a membership that has not joined yet. The member is static if `instance` is set.
    pub(super) fn new(instance: Option<InstanceId>) -> Self {
        Self {
            instance,
            ..Self::default()
        }
    }

    /// Whether the member has sent JoinGroup and is still waiting for its assignment
    /// (`AbstractCoordinator.rebalanceInProgress`).
    pub(super) fn is_rebalancing(&self) -> bool {
        matches!(self.state, MemberState::Joining | MemberState::Syncing)
    }

    /// Whether the next `poll()` has to join.
    pub(super) fn must_join(&self) -> bool {
        self.rejoin && matches!(self.state, MemberState::Unjoined | MemberState::Stable)
    }

    /// Returns and clears the event that caused the need to join; 0 if there is none.
    pub(super) fn take_rejoin_why(&mut self) -> EventId {
        std::mem::take(&mut self.rejoin_why)
    }

    pub(super) fn request_rejoin(&mut self, why: EventId) {
        self.rejoin = true;
        self.rejoin_why = why;
    }

    /// Ends the membership, because the coordinator does not know the member or its generation. The next `poll()` drops
    /// the partitions (`resetStateAndGeneration`). The member id may still be valid.
    pub(super) fn reset(&mut self, forget_id: bool, why: EventId) {
        self.state = MemberState::Unjoined;
        self.generation = None;
        self.is_revoking = false;
        self.heartbeat_timer += 1;
        if forget_id {
            self.member = "".into();
        }
        self.request_rejoin(why);
    }

    /// Requests another join, because JoinGroup or SyncGroup has failed. `why` is the event that caused this.
    pub(super) fn join_failed(&mut self, why: EventId) {
        if self.is_rebalancing() {
            self.state = MemberState::Unjoined;
            self.heartbeat_timer += 1;
            self.request_rejoin(why);
        }
    }

    pub(super) fn joined(&mut self) {
        self.state = MemberState::Stable;
        self.rejoin = false;
    }

    pub(super) fn heard_of_coordinator(&mut self, now: Micros) {
        self.heard_at = now;
    }

    /// Requests a rebalance if this member leads the group and the number of partitions has changed
    /// (`ConsumerCoordinator.rejoinNeededOrPending`).
    pub(super) fn notice_partitions(&mut self, partitions: u16, why: EventId) {
        let has_changed = self.partitions_at_assignment.is_some_and(|before| before != partitions);
        if self.state == MemberState::Stable && has_changed {
            self.request_rejoin(why);
        }
    }
}
