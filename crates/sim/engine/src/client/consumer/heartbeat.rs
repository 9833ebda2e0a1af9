//! Heartbeats, which Kafka sends from a background thread (`AbstractCoordinator.HeartbeatThread`). They continue while
//! the application processes records, unless the library has only one thread.

use super::Consumer;
use super::membership::MemberState;
use crate::base::ErrorCode;
use crate::client::common::InFlightRequest;
use crate::node::{ClientTimer, Ctx};
use crate::wire::{Api, HeartbeatRequest, RequestBody};

impl Consumer {
    /// Starts the heartbeats, after the response to JoinGroup.
    pub(super) fn start_heartbeats(&mut self, ctx: &mut Ctx) {
        self.membership.heard_of_coordinator(ctx.now());
        self.next_heartbeat(ctx);
    }

    /// Sets the timer for the next heartbeat, after `heartbeat.interval.ms`. Replaces the previous timer.
    fn next_heartbeat(&mut self, ctx: &mut Ctx) {
        self.membership.heartbeat_timer += 1;
        self.membership.heartbeat_due = false;
        ctx.timer_in(
            self.config.heartbeat_interval_us,
            ClientTimer::GroupHeartbeat(self.membership.heartbeat_timer),
        );
    }

    /// Makes the next heartbeat due as soon as the coordinator is found again, because the last one may have been lost
    /// with its connection (`Heartbeat.failHeartbeat`).
    pub(super) fn hurry_heartbeat(&mut self, ctx: &mut Ctx) {
        if let Some(modern) = &mut self.modern {
            return modern.start_over();
        }
        if self.sends_heartbeats() {
            self.next_heartbeat(ctx);
            self.membership.heartbeat_due = true;
        }
    }

    pub(super) fn sends_heartbeats(&self) -> bool {
        matches!(self.membership.state, MemberState::Syncing | MemberState::Stable)
    }

    /// Sends a heartbeat, and sets the next timer. A timer with an old `number` has been replaced, and is ignored.
    pub(super) fn on_heartbeat_timer(&mut self, number: u32, ctx: &mut Ctx) {
        // `group.protocol=consumer` has a heartbeat of its own.
        if self.modern.is_some() {
            return self.on_group_heartbeat_timer(number, ctx);
        }
        if number != self.membership.heartbeat_timer || !self.sends_heartbeats() {
            return;
        }
        // The library's only thread is processing a record, so the heartbeat and the next timer must wait for it.
        if self.is_silent() {
            self.membership.heartbeat_due = true;
            return;
        }

        let now = ctx.now();
        // A coordinator that has not responded for a whole session timeout may be gone, so look it up again.
        if now >= self.membership.heard_at + self.config.session_timeout_us
            && let Some(broker) = self.coordinator.broker()
        {
            self.lose_coordinator(broker, ctx);
        }
        // Set the next timer. This heartbeat is skipped if the last one is still unanswered.
        self.next_heartbeat(ctx);
        self.membership.heartbeat_due = !self.requests.has_in_flight(Api::Heartbeat);
        self.send_heartbeat(ctx);
    }

    /// Sends a due heartbeat as soon as the coordinator can be reached.
    #[inline(never)]
    pub(super) fn send_heartbeat(&mut self, ctx: &mut Ctx) {
        // `group.protocol=consumer` has a heartbeat of its own.
        if self.modern.is_some() {
            return self.send_group_heartbeat(ctx);
        }
        if !self.sends_heartbeats() {
            return;
        }
        let Some(generation) = self.membership.generation else {
            return;
        };
        if self.membership.heartbeat_due && !self.is_silent() && self.ready_coordinator(ctx.now()).is_some() {
            self.membership.heartbeat_due = false;
            // A library with a single thread is silent while it processes a record, and its timer has stopped.
            if self.config.heartbeats_between_records {
                self.next_heartbeat(ctx);
            }
            let heartbeat = HeartbeatRequest {
                group: self.config.group.clone(),
                member: self.membership.member.clone(),
                instance: self.membership.instance.clone(),
                generation,
            };
            self.ask_coordinator(RequestBody::Heartbeat(heartbeat), ctx);
        }
    }

    /// Handles the response to a heartbeat of the classic protocol. Errors that a later join has made obsolete are
    /// ignored.
    pub(super) fn on_heartbeat_answer(&mut self, asked: InFlightRequest, error: ErrorCode, ctx: &mut Ctx) {
        // The round counts assignment changes.
        let same_generation = asked.round == self.membership.round;
        match error {
            ErrorCode::None => {
                self.membership.heard_of_coordinator(ctx.now());
                self.coordinator.succeeded();
            }
            // The coordinator has not counted this heartbeat, so the session expires on both sides.
            ErrorCode::GroupAuthorizationFailed => self.on_group_refusal(Api::Heartbeat, error, ctx),
            // The member has already joined again.
            ErrorCode::RebalanceInProgress if self.membership.state != MemberState::Stable => {}
            ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration if !same_generation => {}
            error => {
                self.membership.heard_of_coordinator(ctx.now());
                self.on_group_error(Api::Heartbeat, error, ctx);
            }
        }
    }
}
