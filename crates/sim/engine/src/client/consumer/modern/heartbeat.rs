//! Heartbeats of the consumer group protocol (`AbstractHeartbeatRequestManager`). They continue while the application
//! works.

use super::State;
use crate::base::{ErrorCode, PartitionId};
use crate::client::consumer::membership::MemberState;
use crate::client::consumer::state::Lifecycle;
use crate::client::consumer::{Consumer, Protocol};
use crate::node::{ClientTimer, Ctx};
use crate::trace::{Fact, FatalError};
use crate::wire::{
    Api, ConsumerGroupHeartbeatRequest, ConsumerGroupHeartbeatResponse, JOIN_EPOCH, LEAVE_EPOCH, RequestBody,
    STATIC_LEAVE_EPOCH,
};
use std::sync::Arc;

impl Consumer {
    /// Sends a due heartbeat as soon as the coordinator can be reached. A member that joins or has to acknowledge its
    /// assignment does not wait for the interval (`shouldHeartbeatNow`).
    pub(in crate::client::consumer) fn send_group_heartbeat(&mut self, ctx: &mut Ctx) {
        let Some(modern) = self.modern.as_ref().filter(|modern| modern.is_in_group()) else {
            return;
        };
        let is_due = modern.is_due || matches!(modern.state, State::Joining | State::Acknowledging);
        let may_send = self.lifecycle == Lifecycle::Open
            && !self.requests.has_in_flight(Api::ConsumerGroupHeartbeat)
            && self.ready_coordinator(ctx.now()).is_some();
        if !is_due || !may_send {
            return;
        }
        let Some((topics, _)) = self.metadata.subscribed(&self.config.topics) else {
            return;
        };

        // Only a full heartbeat repeats the fields that have not changed. A joining member sends a full one, and owns
        // nothing.
        let joins = modern.state == State::Joining;
        let is_full = modern.is_full || joins;
        let owned: Arc<[PartitionId]> = if joins {
            [].into()
        } else {
            self.fetcher.owned.iter().map(|owned| owned.id).collect()
        };
        let reports_owned = is_full || modern.last_reported_owned.as_ref() != Some(&owned);
        let epoch = if joins { None } else { self.membership.generation };
        let request = ConsumerGroupHeartbeatRequest {
            group: self.config.group.clone(),
            member: self.membership.member.clone(),
            member_epoch: epoch.and_then(|epoch| i32::try_from(epoch).ok()).unwrap_or(JOIN_EPOCH),
            instance_id: self.membership.instance.clone(),
            rebalance_timeout_us: is_full.then_some(self.config.max_poll_interval_us),
            subscription: is_full.then_some(topics),
            assignor: if is_full { self.config.remote_assignor } else { None },
            owned: reports_owned.then(|| owned.clone()),
            is_streams: self.config.protocol == Protocol::Streams,
        };

        if let Some(modern) = &mut self.modern {
            modern.is_due = false;
            modern.last_reported_owned = Some(owned);
            // Reporting the owned partitions acknowledges the assignment.
            if modern.state == State::Acknowledging {
                modern.state = State::Stable;
            }
        }
        self.send_group_request(request, ctx);
        self.schedule_group_heartbeat(ctx);
    }

    fn send_group_request(&mut self, request: ConsumerGroupHeartbeatRequest, ctx: &mut Ctx) {
        let body = RequestBody::ConsumerGroupHeartbeat(Box::new(request));
        self.ask_coordinator(body, ctx);
    }

    /// Sets the timer for the next heartbeat, by the interval that the coordinator has set. Replaces the previous
    /// timer.
    fn schedule_group_heartbeat(&mut self, ctx: &mut Ctx) {
        self.membership.heartbeat_timer += 1;
        let interval_us = self.modern.as_ref().map_or(0, |modern| modern.interval_us);
        if interval_us > 0 {
            ctx.timer_in(
                interval_us,
                ClientTimer::GroupHeartbeat(self.membership.heartbeat_timer),
            );
        }
    }

    /// Handles the heartbeat timer of the consumer protocol (KIP-848), unless its `number` has been replaced. If the
    /// application no longer polls, the member leaves, so that others get its partitions. Like a real consumer, it does
    /// not check this between heartbeats: see `tests/measured/rebalances.json`.
    pub(in crate::client::consumer) fn on_group_heartbeat_timer(&mut self, number: u32, ctx: &mut Ctx) {
        let poll_deadline = self.poll_deadline();
        let Some(modern) = &mut self.modern else { return };
        if number != self.membership.heartbeat_timer || !modern.is_in_group() || self.lifecycle != Lifecycle::Open {
            return;
        }
        if poll_deadline.is_some_and(|until| until <= ctx.now()) {
            modern.state = State::Stale;
            ctx.record_as_cause(Fact::PollTimedOut);
            return self.leave_modern(ctx);
        }
        modern.is_due = true;
        self.schedule_group_heartbeat(ctx);
        self.send_group_heartbeat(ctx);
    }

    /// Leaves a group of the consumer protocol (KIP-848), with a heartbeat whose epoch says so. A static member leaves
    /// only temporarily.
    fn leave_modern(&mut self, ctx: &mut Ctx) {
        let member_epoch = match self.membership.instance {
            Some(_) => STATIC_LEAVE_EPOCH,
            None => LEAVE_EPOCH,
        };
        if self.membership.generation.is_some() && self.coordinator.broker().is_some() {
            let request = ConsumerGroupHeartbeatRequest {
                group: self.config.group.clone(),
                member: self.membership.member.clone(),
                member_epoch,
                instance_id: self.membership.instance.clone(),
                rebalance_timeout_us: None,
                subscription: None,
                assignor: None,
                owned: None,
                is_streams: self.config.protocol == Protocol::Streams,
            };
            self.send_group_request(request, ctx);
        }
        self.membership.generation = None;
        self.membership.state = MemberState::Unjoined;
        // A new number cancels the pending heartbeat timer.
        self.membership.heartbeat_timer += 1;
    }

    /// Completes `close()` for the consumer protocol (KIP-848): commits, drops the partitions and leaves the group. The
    /// consumer ends once the coordinator has answered.
    pub(in crate::client::consumer) fn close_modern(&mut self, ctx: &mut Ctx) {
        if self.modern.as_ref().is_some_and(|modern| modern.state != State::Left) {
            // While the commit is pending, wait. This function is called again after each input.
            if self.maybe_auto_commit_sync(self.config.close_timeout_us, ctx) {
                return;
            }
            if let Some(modern) = &mut self.modern {
                modern.state = State::Left;
            }
            // A consumer that is no longer a member has lost its partitions, instead of revoking them.
            let are_lost = self.membership.generation.is_none();
            self.give_up_partitions(are_lost, ctx);
            self.leave_modern(ctx);
        }
        if !self.requests.has_in_flight(Api::ConsumerGroupHeartbeat) {
            self.end(ctx);
        }
    }

    /// Handles the response to a heartbeat of the consumer protocol (KIP-848): takes the member epoch, the interval and
    /// any new target assignment, which the next `poll()` reconciles.
    pub(in crate::client::consumer) fn on_group_heartbeat(
        &mut self,
        answer: ConsumerGroupHeartbeatResponse,
        ctx: &mut Ctx,
    ) {
        let Some(modern) = &mut self.modern else { return };
        if !modern.is_in_group() || answer.member_epoch < 0 {
            return; // The member has left meanwhile. A negative epoch confirms a request to leave.
        }
        if answer.error != ErrorCode::None {
            return self.on_group_error(Api::ConsumerGroupHeartbeat, answer.error, ctx);
        }

        modern.interval_us = answer.heartbeat_interval_us;
        // The coordinator knows all fields now, so later heartbeats send only the changes.
        modern.is_full = false;
        if let Some(target) = answer.assignment {
            let owned = self.fetcher.owned.iter().map(|owned| owned.id);
            // A joining member reconciles its assignment even if it is empty.
            let must_reconcile = modern.state == State::Joining || !owned.eq(target.iter().copied());
            modern.target = target;
            modern.state = if must_reconcile {
                State::Reconciling
            } else {
                State::Stable
            };
        }

        self.membership.generation = u32::try_from(answer.member_epoch).ok();
        self.membership.state = MemberState::Stable;
        self.membership.heard_of_coordinator(ctx.now());
        self.coordinator.succeeded();
        // The interval starts again now, unless a heartbeat is already due.
        if !self.modern.as_ref().is_some_and(|modern| modern.is_due) {
            self.schedule_group_heartbeat(ctx);
        }
    }

    /// Handles an error from the coordinator of a group with the consumer protocol (KIP-848, `onErrorResponse`).
    pub(in crate::client::consumer) fn on_modern_error(&mut self, api: Api, error: ErrorCode, ctx: &mut Ctx) {
        ctx.record_as_cause(Fact::CoordinatorRefused { api, error });
        match error {
            ErrorCode::FencedMemberEpoch | ErrorCode::UnknownMemberId => self.fence(),
            ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable | ErrorCode::RequestTimedOut => {
                if let Some(broker) = self.coordinator.broker() {
                    self.lose_coordinator(broker, ctx);
                }
            }
            // The response to the next heartbeat has the new epoch. Then the member retries.
            ErrorCode::StaleMemberEpoch => self.back_off_coordinator(ctx),
            error if error.is_retriable() => {
                if let Some(modern) = &mut self.modern {
                    // The coordinator may have missed the last heartbeat, so the next one has all fields.
                    modern.start_over();
                }
                self.back_off_coordinator(ctx);
            }
            // `poll()` throws, and the application ends.
            _ => {
                ctx.fatal_error(FatalError::Refused(error));
                self.end(ctx);
            }
        }
    }

    /// Ends the membership. The next `poll()` drops the partitions.
    fn fence(&mut self) {
        if let Some(modern) = &mut self.modern {
            modern.state = State::Fenced;
        }
        self.membership.generation = None;
        self.membership.state = MemberState::Unjoined;
        self.membership.heartbeat_timer += 1;
    }
}
