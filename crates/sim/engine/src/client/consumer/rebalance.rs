//! Joins and leaves a generation: JoinGroup, SyncGroup, LeaveGroup (`ConsumerCoordinator.onJoinPrepare`,
//! `onLeaderElected`, `onJoinComplete`).
//!
//! **Eager**: a member revokes all its partitions, joins, and gets its share. **Cooperative** (KIP-429): a member keeps
//! and reads its partitions while it joins. Then it revokes those that the new assignment takes away, and joins again
//! immediately, so that a second rebalance can assign them.

use super::membership::{DeferredResponse, GroupMetadata, MemberState};
use super::owned::TopicPartitionState;
use super::{Consumer, tasks};
use crate::assignor::{MemberSubscription, Strategy};
use crate::base::{CONSUMER_PROTOCOL_TYPE, ErrorCode, EventId, PartitionId, Subscription, TopicId};
use crate::client::defaults::Quirk;
use crate::node::{Bug, Ctx};
use crate::trace::{Fact, FatalError};
use crate::wire::{
    Api, GroupProtocol, JoinGroupRequest, JoinGroupResponse, JoinedMember, LeaveGroupRequest, MemberAssignment,
    RequestBody, SyncGroupRequest, SyncGroupResponse,
};
use std::sync::Arc;

/// The id that stands for no event in the trace.
const NO_CAUSE: EventId = 0;

impl Consumer {
    /// Sends JoinGroup, once a subscribed topic is known, the coordinator is ready, and any LeaveGroup and the last
    /// automatic commit are done.
    pub(super) fn join(&mut self, ctx: &mut Ctx) {
        let Some((topics, _)) = self.metadata.subscribed(&self.config.topics) else {
            return;
        };
        if self.ready_coordinator(ctx.now()).is_none() || self.requests.has_in_flight(Api::LeaveGroup) {
            return;
        }
        // Some client libraries do not join while they are not authorised to describe one of their topics.
        if self.has(Quirk::NeedsAllTopics) && self.hidden_topic().is_some() {
            return;
        }
        // Wait for the commit, but no longer than the rebalance timeout, which is `max.poll.interval.ms`.
        if self.maybe_auto_commit_sync(self.config.max_poll_interval_us, ctx) {
            return;
        }

        // In the trace, the join is caused by the event that asked for it.
        let why = self.membership.take_rejoin_why();
        if why != NO_CAUSE {
            ctx.set_cause(why);
        }
        self.on_join_prepare(ctx);
        self.membership.state = MemberState::Joining;

        // A leader may have deferred an earlier JoinGroup response until it has the group's metadata. Drop it.
        if std::mem::take(&mut self.membership.group_metadata) != GroupMetadata::NotRequested {
            self.membership.deferred_response = None;
        }
        self.membership.heartbeat_timer += 1; // Cancels the pending timer.

        let join = JoinGroupRequest {
            group: self.config.group.clone(),
            member: self.membership.member.clone(),
            session_timeout_us: self.config.session_timeout_us,
            rebalance_timeout_us: self.config.max_poll_interval_us,
            instance: self.membership.instance.clone(),
            protocols: self.protocols(&topics),
            client_id: self.client_id.clone(),
            protocol_type: CONSUMER_PROTOCOL_TYPE.into(),
            requires_known_member_id: true,
        };
        self.ask_coordinator(RequestBody::JoinGroup(Box::new(join)), ctx);
    }

    /// Prepares to join (`ConsumerCoordinator.onJoinPrepare`). All partitions are lost if the membership has ended, and
    /// revoked if the assignor is eager.
    fn on_join_prepare(&mut self, ctx: &mut Ctx) {
        let is_lost = self.membership.generation.is_none();
        if is_lost || !self.config.is_cooperative() {
            self.give_up_partitions(is_lost, ctx);
        }
    }

    /// The member's assignors, each with the data for the group's leader: the partitions that the member owns, and
    /// their generation.
    fn protocols(&self, topics: &Arc<[TopicId]>) -> Arc<[GroupProtocol]> {
        let owned = || self.fetcher.owned.iter().map(|owned| owned.id).collect();
        let protocol = |strategy: &Strategy| GroupProtocol {
            name: strategy.name().into(),
            metadata: Subscription {
                topics: topics.clone(),
                // Sticky is eager, so the member has revoked all partitions. It sends its last assignment instead.
                owned: match strategy {
                    Strategy::Sticky => self.membership.assigned.clone(),
                    _ => owned(),
                },
                assigned_in: self.membership.assigned_in,
                generation: self.membership.generation,
                bytes: None,
            },
        };
        self.config.strategies.iter().map(protocol).collect()
    }

    /// Drops all partitions (`onPartitionsLost` or `onPartitionsRevoked`). Responses to earlier requests about them are
    /// ignored from now on.
    pub(super) fn give_up_partitions(&mut self, are_lost: bool, ctx: &mut Ctx) {
        self.membership.round += 1;
        self.restart_auto_commit(ctx.now());
        for owned in self.fetcher.give_up() {
            let partition = owned.id;
            ctx.record(if are_lost {
                Fact::PartitionLost { partition }
            } else {
                Fact::PartitionRevoked { partition }
            });
        }
    }

    /// Called by `poll()`: handles a response that arrived while the application was working.
    pub(super) fn handle_deferred_response(&mut self, ctx: &mut Ctx) {
        if self.membership.group_metadata == GroupMetadata::Requested {
            return;
        }
        match self.membership.deferred_response.take() {
            Some(DeferredResponse::Joined(joined)) => self.on_joined(joined, ctx),
            Some(DeferredResponse::Synced(synced)) => self.on_synced(&synced, ctx),
            None => {}
        }
    }

    /// Handles the JoinGroup response: enters the new generation, or asks for another join after an error.
    pub(super) fn on_joined(&mut self, mut joined: JoinGroupResponse, ctx: &mut Ctx) {
        if self.membership.state != MemberState::Joining {
            return;
        }
        // Only the leader gets the members. With a login, it may not be allowed to describe their topics. So it defers
        // the response until it has their metadata, and this function is then called again.
        if self.requests.login().is_some() && !joined.members.is_empty() {
            let Some(described) = self.describe_topics_of_others(joined, ctx) else {
                return;
            };
            joined = described;
        }

        match joined.error {
            ErrorCode::None => self.enter_generation(joined, ctx),
            ErrorCode::MemberIdRequired => {
                self.membership.join_failed(NO_CAUSE);
                // The next join uses the id that the coordinator has just assigned.
                self.membership.member = joined.member;
            }
            error => {
                self.membership.join_failed(NO_CAUSE);
                self.on_group_error(Api::JoinGroup, error, ctx);
            }
        }
    }

    /// Takes on the new generation, and sends SyncGroup. The group's leader puts the assignment into it.
    fn enter_generation(&mut self, joined: JoinGroupResponse, ctx: &mut Ctx) {
        self.coordinator.succeeded();
        self.membership.state = MemberState::Syncing;
        self.membership.generation = Some(joined.generation);
        self.start_heartbeats(ctx);

        let leads = joined.leader == joined.member;
        self.membership.member = joined.member;
        let strategy = joined.protocol.as_deref().and_then(Strategy::named);
        let assignments = match strategy {
            // A leader that has restarted as a static member keeps the assignment (KIP-814).
            Some(strategy) if leads && !joined.skip_assignment => {
                self.compute_assignment(strategy, &joined.members, ctx)
            }
            _ => Vec::new(),
        };

        // Only the leader remembers the number of partitions, so that it can start a rebalance when that changes.
        self.membership.partitions_at_assignment = match self.metadata.subscribed(&self.config.topics) {
            Some((_, partitions)) if leads => Some(partitions),
            _ => None,
        };
        self.sync(joined.generation, assignments, ctx);
    }

    /// Computes the assignment as the group's leader, with the assignor that the coordinator has chosen.
    fn compute_assignment(&self, strategy: Strategy, members: &[JoinedMember], ctx: &mut Ctx) -> Vec<MemberAssignment> {
        let Some(image) = self.metadata.image() else {
            return Vec::new();
        };

        let wanted = |topic: &TopicId| members.iter().any(|member| member.metadata.topics.contains(topic));
        let topics: Vec<(TopicId, u32)> = image
            .topics
            .iter()
            .filter(|(topic, _)| wanted(topic))
            .map(|(topic, state)| (*topic, u32::from(state.partitions)))
            .collect();
        let owned: Vec<Vec<(TopicId, u32)>> = members
            .iter()
            .map(|member| {
                let owned = member.metadata.owned.iter();
                owned.map(|id| (id.topic, u32::from(id.index))).collect()
            })
            .collect();
        let subscriptions: Vec<MemberSubscription<TopicId>> = members
            .iter()
            .zip(&owned)
            .map(|(member, owned)| MemberSubscription {
                member_id: &member.member,
                instance_id: member.instance.as_deref(),
                topics: &member.metadata.topics,
                owned,
                // Of two claims to a partition, the later generation wins. The cooperative assignor prefers the one
                // that the member last joined to that of its last assignment (`CooperativeStickyAssignor.memberData`).
                generation: match strategy {
                    Strategy::CooperativeSticky => member.metadata.generation.or(member.metadata.assigned_in),
                    _ => member.metadata.assigned_in,
                },
            })
            .collect();

        ctx.record_as_cause(Fact::AssignmentComputed {
            members: u32::try_from(members.len()).unwrap_or(u32::MAX),
            partitions: topics.iter().map(|(_, partitions)| partitions).sum(),
        });

        let partition = |(topic, index): (TopicId, u32)| PartitionId {
            topic,
            index: u16::try_from(index).expect("invariant partitions-fit-16-bits is broken"),
        };
        // The injected bug uses the eager assignor, which does not wait for the old owner to revoke a partition.
        let hands_out_early = ctx.has_bug(Bug::HandedOutBeforeRevoked) && strategy == Strategy::CooperativeSticky;
        let strategy = if hands_out_early { Strategy::Sticky } else { strategy };
        // Kafka Streams assigns tasks, which keep the partitions with the same number together.
        let assignments = if self.config.has_tasks {
            tasks::assign(strategy, &topics, &subscriptions)
        } else {
            strategy.assign(&topics, &subscriptions)
        };
        members
            .iter()
            .zip(assignments)
            .map(|(member, assigned)| MemberAssignment {
                member: member.member.clone(),
                assignment: assigned.into_iter().map(partition).collect::<Arc<[_]>>().into(),
            })
            .collect()
    }

    fn sync(&mut self, generation: u32, assignments: Vec<MemberAssignment>, ctx: &mut Ctx) {
        let group = self.config.group.clone();
        let sync = SyncGroupRequest {
            group,
            member: self.membership.member.clone(),
            instance: self.membership.instance.clone(),
            generation,
            assignments,
        };
        self.ask_coordinator(RequestBody::SyncGroup(sync), ctx);
    }

    /// Handles the SyncGroup response: takes on the assignment, or asks for another join after an error.
    pub(super) fn on_synced(&mut self, synced: &SyncGroupResponse, ctx: &mut Ctx) {
        if self.membership.state != MemberState::Syncing {
            return;
        }
        if synced.error != ErrorCode::None {
            self.membership.join_failed(NO_CAUSE);
            return self.on_group_error(Api::SyncGroup, synced.error, ctx);
        }

        self.membership.joined();
        self.coordinator.succeeded();
        self.membership.assigned = synced.assignment.partitions.clone();
        self.membership.assigned_in = self.membership.generation;

        // Kafka Streams commits before it gives up tasks, so the next `poll()` applies such an assignment.
        let is_taken_away = |owned: &TopicPartitionState| !synced.assignment.partitions.contains(&owned.id);
        self.membership.is_revoking = self.config.has_tasks && self.fetcher.owned.iter().any(is_taken_away);
        if !self.membership.is_revoking {
            self.apply_assignment(&synced.assignment.partitions, ctx);
        }
    }

    /// Applies a new assignment. Revokes the partitions that are no longer assigned, and then requests another join
    /// (`onPartitionsRevoked`). Adds the new partitions; `onPartitionsAssigned` is called even if there are none
    /// (`ConsumerCoordinator.onJoinComplete`).
    pub(super) fn apply_assignment(&mut self, assigned: &[PartitionId], ctx: &mut Ctx) {
        for owned in &self.fetcher.owned {
            if !assigned.contains(&owned.id) {
                let revoked = ctx.record(Fact::PartitionRevoked { partition: owned.id });
                self.membership.request_rejoin(revoked);
            }
        }

        // Each request carries the current `round`, so counting it up makes the responses about the old assignment
        // stale. An eager member has already done so, when it gave up its partitions.
        if self.config.is_cooperative() {
            self.membership.round += 1;
        }
        // A partition without a slot is not owned yet.
        let mut new = assigned.to_vec();
        new.retain(|partition| self.fetcher.slot(*partition).is_none());
        self.fetcher.set_assignment(assigned, self.membership.round);
        if let Some(image) = self.metadata.image() {
            self.fetcher.follow_leaders(image);
        }
        self.restart_auto_commit(ctx.now());

        let generation = self.membership.generation.unwrap_or(0);
        for &partition in &new {
            ctx.record(Fact::PartitionAssigned { partition, generation });
        }
        if new.is_empty() {
            ctx.record(Fact::NothingAssigned { generation });
        }
    }

    /// Handles an error of the coordinator.
    pub(super) fn on_group_error(&mut self, api: Api, error: ErrorCode, ctx: &mut Ctx) {
        if error.is_auth_error() {
            return self.on_group_refusal(api, error, ctx);
        }
        // `modern` is the state of `group.protocol=consumer`.
        if self.modern.is_some() {
            return self.on_modern_error(api, error, ctx);
        }

        let refused = ctx.record_as_cause(Fact::CoordinatorRefused { api, error });
        match error {
            ErrorCode::RebalanceInProgress => self.membership.request_rejoin(refused),
            ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration => {
                let forget_member_id = error == ErrorCode::UnknownMemberId;
                self.membership.reset(forget_member_id, refused);
            }
            ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable | ErrorCode::RequestTimedOut => {
                if let Some(broker) = self.coordinator.broker() {
                    self.lose_coordinator(broker, ctx);
                }
            }
            error if error.is_retriable() => self.back_off_coordinator(ctx),
            // `poll()` throws, and the application ends.
            _ => {
                ctx.fatal_error(FatalError::Refused(error));
                self.end(ctx);
            }
        }
    }

    /// Continues `close()`: commits, and leaves the group if the coordinator is known.
    pub(crate) fn close(&mut self, ctx: &mut Ctx) {
        self.begin_close(ctx);
        // `modern` is the state of `group.protocol=consumer`.
        if self.modern.is_some() {
            return self.close_modern(ctx);
        }
        // This function is called again until the last commit and the LeaveGroup are done.
        if self.requests.has_in_flight(Api::LeaveGroup)
            || self.maybe_auto_commit_sync(self.config.close_timeout_us, ctx)
        {
            return;
        }

        // Without a stable generation, the partitions may have another owner, so they are lost rather than revoked.
        let is_lost = self.membership.generation.is_none() || self.membership.is_rebalancing();
        self.give_up_partitions(is_lost, ctx);
        if self.config.leaves_on_close {
            self.leave_group(ctx);
        }
        if !self.requests.has_in_flight(Api::LeaveGroup) {
            self.end(ctx);
        }
    }

    /// Ends the membership. A dynamic member sends LeaveGroup. A static one does not, and stays in the group until its
    /// session expires (KIP-345, `AbstractCoordinator.maybeLeaveGroup`).
    pub(super) fn leave_group(&mut self, ctx: &mut Ctx) {
        let is_member = self.membership.state != MemberState::Unjoined && !self.membership.member.is_empty();
        if is_member && self.membership.instance.is_none() && self.coordinator.broker().is_some() {
            let leave = LeaveGroupRequest {
                group: self.config.group.clone(),
                member: self.membership.member.clone(),
                instance: None,
            };
            self.ask_coordinator(RequestBody::LeaveGroup(leave), ctx);
        }
        self.membership.reset(true, NO_CAUSE);
    }

    /// Handles the response to a leave request, or its loss. A closing consumer has waited only for this.
    pub(super) fn on_left(&mut self, ctx: &mut Ctx) {
        if self.lifecycle != super::state::Lifecycle::Open {
            self.end(ctx);
        }
    }
}
