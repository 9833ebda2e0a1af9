//! A member's side of the share group: coordinator, heartbeats and assignment (`ShareMembershipManager`).

use super::ShareConsumer;
use crate::base::{BrokerId, ErrorCode, Micros, PartitionId};
use crate::client::common::CoordinatorLookup;
use crate::node::{ClientTimer, Ctx};
use crate::trace::{Fact, FatalError};
use crate::wire::{
    Api, Channel, FindCoordinatorResponse, LEAVE_EPOCH, RequestBody, ShareGroupHeartbeatRequest,
    ShareGroupHeartbeatResponse,
};
use std::sync::Arc;

/// A consumer's membership of its share group.
#[derive(Debug, Clone)]
pub(super) struct Membership {
    pub(super) coordinator: CoordinatorLookup,
    /// Member epoch; 0 while the consumer is not a member.
    epoch: i32,
    /// Number of the current heartbeat timer. Older timers are ignored.
    timer: u32,
    is_due: bool,
    assignment: Arc<[PartitionId]>,
}

impl Default for Membership {
    fn default() -> Self {
        Self {
            coordinator: CoordinatorLookup::default(),
            epoch: 0,
            timer: 0,
            is_due: true,
            assignment: Arc::from([]),
        }
    }
}

impl Membership {
    pub(super) fn on_timer(&mut self, number: u32, now: Micros) {
        if number == self.timer {
            self.is_due = self.coordinator.not_before() <= now;
        }
    }

    pub(super) fn assignment(&self) -> &[PartitionId] {
        &self.assignment
    }

    fn wake_at(&mut self, at: Micros, ctx: &mut Ctx) {
        self.timer = self.timer.wrapping_add(1);
        ctx.timer(at, ClientTimer::GroupHeartbeat(self.timer));
    }
}

impl ShareConsumer {
    pub(super) fn on_coordinator(&mut self, found: &FindCoordinatorResponse, ctx: &mut Ctx) {
        if self.membership.coordinator.found(found, ctx).is_some() {
            self.membership.is_due = true;
        } else {
            self.throw_if_refused(found.error, ctx);
            self.forget_coordinator(ctx);
        }
    }

    /// Looks for the coordinator again after a backoff.
    pub(super) fn forget_coordinator(&mut self, ctx: &mut Ctx) {
        let member = &mut self.membership;
        member.coordinator.forget();
        let until = member.coordinator.back_off(&self.requests, ctx);
        member.wake_at(until, ctx);
    }

    pub(super) fn send_heartbeat(&mut self, ctx: &mut Ctx) {
        let is_due = self.membership.is_due && !self.requests.has_in_flight(Api::ShareGroupHeartbeat);
        let can_send = |broker: &BrokerId| self.requests.can_send(*broker, Channel::Coordinator, ctx.now());
        if is_due && let Some(broker) = self.membership.coordinator.broker().filter(can_send) {
            self.membership.is_due = false;
            self.heartbeat(broker, self.membership.epoch, ctx);
        }
    }

    fn heartbeat(&mut self, to: BrokerId, epoch: i32, ctx: &mut Ctx) {
        let config = &self.config.consumer;
        let body = RequestBody::ShareGroupHeartbeat(ShareGroupHeartbeatRequest {
            group: config.group.clone(),
            member: self.me,
            id: Arc::default(),
            epoch,
            topics: Some([config.topics.first().cloned().unwrap_or_default()].into()),
        });
        self.requests.send(to, 0, body, ctx);
    }

    /// Handles a heartbeat response: takes over the epoch and the assignment, or reacts to the error.
    pub(super) fn on_heartbeat(&mut self, answer: &ShareGroupHeartbeatResponse, ctx: &mut Ctx) {
        let member = &mut self.membership;
        match answer.error {
            ErrorCode::None => {
                member.coordinator.succeeded();
                member.epoch = answer.epoch;
                if *member.assignment != *answer.assignment {
                    member.assignment = answer.assignment.clone();
                }
                member.wake_at(ctx.now() + answer.interval_us, ctx);
            }
            // The coordinator does not know the member or its epoch, so it joins again immediately
            // (`ShareMembershipManager.transitionToFenced`).
            ErrorCode::UnknownMemberId | ErrorCode::FencedMemberEpoch => {
                member.epoch = 0; // A heartbeat with epoch 0 is a request to join.
                member.assignment = Arc::from([]);
                member.is_due = true;
            }
            error => {
                ctx.record_as_cause(Fact::CoordinatorRefused {
                    api: Api::ShareGroupHeartbeat,
                    error,
                });
                self.throw_if_refused(error, ctx);
                // The group id belongs to a group of another type, the user may not read the group, or the cluster has
                // no share groups. `poll()` throws, and no heartbeat follows.
                let is_fatal = matches!(
                    error,
                    ErrorCode::GroupIdNotFound | ErrorCode::GroupAuthorizationFailed | ErrorCode::UnsupportedVersion
                );
                if !is_fatal {
                    self.forget_coordinator(ctx);
                } else if let Some(driver) = &mut self.driver {
                    // An application that is driven from outside decides by itself whether to close.
                    driver.refused = Some(error);
                } else {
                    ctx.fatal_error(FatalError::Refused(error));
                    self.close(ctx);
                }
            }
        }
    }

    /// Leaves the group, if the consumer is a member.
    pub(super) fn leave(&mut self, ctx: &mut Ctx) {
        let is_member = self.membership.epoch > 0;
        if is_member && let Some(broker) = self.membership.coordinator.broker() {
            self.heartbeat(broker, LEAVE_EPOCH, ctx);
        }
    }
}
