//! Finds the group's coordinator, and handles its loss (`AbstractCoordinator`).

use super::Consumer;
use crate::base::{BrokerId, Micros};
use crate::node::{ClientTimer, Ctx};
use crate::wire::{Api, Channel, FindCoordinatorResponse, RequestBody};

impl Consumer {
    /// The coordinator, if a request can be sent to it now.
    pub(super) fn ready_coordinator(&self, now: Micros) -> Option<BrokerId> {
        self.coordinator.ready(&self.requests, now)
    }

    /// Sends a request to the coordinator, if it is known.
    pub(super) fn ask_coordinator(&mut self, body: RequestBody, ctx: &mut Ctx) {
        if let Some(to) = self.coordinator.broker() {
            self.requests.send(to, self.membership.round, body, ctx);
        }
    }

    /// Handles a FindCoordinator response. Uses the coordinator if it was found and can be reached, and otherwise looks
    /// it up again after a backoff.
    pub(super) fn on_coordinator(&mut self, found: &FindCoordinatorResponse, ctx: &mut Ctx) {
        let now = ctx.now();
        self.membership.is_group_unauthorized = found.error.is_auth_error();
        let coordinator = self.coordinator.found(found, ctx);
        if self.membership.is_group_unauthorized {
            self.on_coordinator_refused(ctx);
        }
        // The broker that responded may not know yet that the coordinator is gone
        // (`client.isUnavailable(coordinator)`).
        if coordinator.is_some_and(|broker| self.requests.can_send(broker, Channel::Coordinator, now)) {
            // The coordinator now has a whole session timeout to respond, before it counts as lost.
            self.membership.heard_of_coordinator(now);
            if std::mem::take(&mut self.is_bootstrapping) {
                // Java's client does not reuse its connections to `bootstrap.servers` for brokers, so none is kept.
                self.requests.forget_bootstrap_connections(None);
            }
        } else {
            self.coordinator.forget();
            self.back_off_coordinator(ctx);
        }
    }

    pub(super) fn back_off_coordinator(&mut self, ctx: &mut Ctx) {
        let until = self.coordinator.back_off(&self.requests, ctx);
        self.coordinator_alarm.arm(until, ClientTimer::GroupRetry, ctx);
    }

    pub(super) fn on_coordinator_timer(&mut self, ctx: &mut Ctx) {
        let until = self.coordinator.not_before();
        if self.coordinator_alarm.rang(ctx.now()) && until > ctx.now() {
            self.coordinator_alarm.arm(until, ClientTimer::GroupRetry, ctx);
        }
    }

    /// Closes the connection to a broker that no longer coordinates the group, or does not respond
    /// (`markCoordinatorUnknown`).
    pub(super) fn lose_coordinator(&mut self, broker: BrokerId, ctx: &mut Ctx) {
        let lost = self.requests.close(broker, Channel::Coordinator, ctx);
        self.forget_coordinator(broker, ctx);
        // `close()` waits for the response to LeaveGroup, which can no longer arrive.
        if lost.iter().any(|request| request.api == Api::LeaveGroup) {
            self.on_left(ctx);
        }
    }

    /// Marks the coordinator as unknown if it is `broker`. Like [`Consumer::lose_coordinator`], but for a connection
    /// that is already closed.
    pub(super) fn forget_coordinator(&mut self, broker: BrokerId, ctx: &mut Ctx) {
        if self.coordinator.broker() == Some(broker) {
            self.coordinator.forget();
            self.membership.join_failed(ctx.cause());
            self.back_off_coordinator(ctx);
            self.hurry_heartbeat(ctx);
        }
    }
}
