//! A broker's life cycle as the controller sees it: registered, fenced, unfenced, shutting down
//! (`BrokerLifecycleManager`).

use super::{BACKOFF_US, InFlight};
use crate::base::{BrokerEpoch, ErrorCode, EventId, Micros, NodeId};
use crate::node::{Alarm, BrokerTimer, Ctx};
use crate::server::broker::Broker;
use crate::trace::Fact;
use crate::wire::{
    BrokerHeartbeatRequest, BrokerHeartbeatResponse, BrokerRegistrationRequest, BrokerRegistrationResponse, RequestBody,
};
use std::collections::VecDeque;

/// The number of heartbeat times that are kept for the UI.
const HEARTBEATS: usize = 9;
/// Delay of the second heartbeat of a controlled shutdown.
const SECOND_SHUT_DOWN_HEARTBEAT_US: Micros = 50_000;
/// The timeout of a controlled shutdown, after which the broker stops without the controller's permission
/// (`BrokerServer.shutdown`).
const SHUT_DOWN_US: Micros = 300_000_000;

#[derive(Debug, Clone, Default)]
pub(super) struct Lifecycle {
    /// The number of times that the broker has restarted.
    incarnations_before: u32,
    /// Broker epoch of the previous process, from its clean-shutdown file. `None` if it did not stop cleanly.
    previous_epoch: Option<BrokerEpoch>,
    registered_at: Option<BrokerEpoch>,
    unfenced: bool,
    /// Whether this process has ever been unfenced.
    has_run: bool,
    /// Whether a heartbeat has reported that the broker has applied its own registration.
    told_caught_up: bool,
    in_flight: Option<InFlight>,
    /// Time of the next registration or heartbeat. `None` while a response is awaited, or when none is due.
    pub(super) next_us: Option<Micros>,
    /// Whether to send the next heartbeat as soon as the pending response arrives.
    is_heartbeat_urgent: bool,
    failures: u32,
    shut_down: Option<ShutDown>,
    alarm: Alarm,
    /// The times of the last heartbeats, newest first.
    heartbeats_us: VecDeque<Micros>,
}

#[derive(Debug, Clone, Copy)]
struct ShutDown {
    because: EventId,
    deadline_us: Micros,
    /// Whether the controller has responded to a heartbeat that requests the shutdown.
    answered: bool,
    /// Whether the broker has stopped waiting for the controller's permission.
    over: bool,
}

impl Lifecycle {
    pub(super) fn restarted(&self, clean: bool) -> Self {
        Self {
            incarnations_before: self.incarnations_before + 1,
            // A process that stops before it is registered writes −1 into the clean-shutdown file
            // (`BrokerServer.shutdown`).
            previous_epoch: if clean { self.registered_at } else { None },
            heartbeats_us: self.heartbeats_us.clone(),
            ..Self::default()
        }
    }

    /// Forgets the previous broker epoch, because the clean-shutdown file is lost with the log directories
    /// (`CleanShutdownFileHandler`).
    pub(super) fn lose_disk(&mut self) {
        self.previous_epoch = None;
    }

    pub(super) fn heartbeats_us(&self) -> impl Iterator<Item = Micros> {
        self.heartbeats_us.iter().copied()
    }

    pub(super) fn registered_at(&self) -> Option<BrokerEpoch> {
        self.registered_at
    }

    #[cfg(test)]
    pub(super) fn is_fenced(&self) -> bool {
        !self.unfenced
    }

    pub(super) fn is_shutting_down(&self) -> bool {
        self.shut_down.is_some()
    }

    /// Ends the request in flight if this response belongs to it, and returns whether it did.
    pub(super) fn answered(&mut self, from: NodeId, correlation: u32) -> bool {
        self.in_flight
            .take_if(|request| request.is(from, correlation))
            .is_some()
    }

    /// Abandons the request in flight if it matches `which`, and returns whether it did.
    pub(super) fn lost(&mut self, which: impl Fn(&InFlight) -> bool) -> bool {
        self.in_flight.take_if(|request| which(request)).is_some()
    }

    pub(super) fn next_deadline(&self) -> Option<Micros> {
        self.in_flight.map(|request| request.deadline_us)
    }
}

impl Broker {
    /// Whether this process has never been unfenced, and so has not begun to serve.
    pub(crate) fn is_starting(&self) -> bool {
        !self.controller.lifecycle.has_run
    }

    /// Registers or sends a heartbeat, if one is due and an active controller is known.
    pub(super) fn communicate(&mut self, ctx: &mut Ctx) {
        let lifecycle = &self.controller.lifecycle;
        if lifecycle.in_flight.is_some() || lifecycle.next_us.is_none_or(|at| at > ctx.now()) {
            return;
        }
        let Some(active) = self.controller.observer.active_controller() else {
            return;
        };

        let body = match lifecycle.registered_at {
            None => self.registration(),
            Some(epoch) => self.heartbeat(epoch, ctx.now()),
        };
        let outer_cause = ctx.cause();
        let link = &mut self.controller;
        // In the trace, the cause of the request is the shutdown, or else the start of the process.
        let shut_down = link.lifecycle.shut_down.map(|shut_down| shut_down.because);
        ctx.set_cause(shut_down.unwrap_or(link.since));
        let in_flight = link.request(active, body, self.config.session_timeout_us, ctx);
        ctx.set_cause(outer_cause);

        let lifecycle = &mut self.controller.lifecycle;
        lifecycle.in_flight = Some(in_flight);
        // The next heartbeat is scheduled once this request has ended.
        lifecycle.next_us = None;
        lifecycle.is_heartbeat_urgent = false;
    }

    fn registration(&self) -> RequestBody {
        RequestBody::BrokerRegistration(BrokerRegistrationRequest {
            broker: self.id,
            rack: self.controller.rack.clone(),
            previous_broker_epoch: self.controller.lifecycle.previous_epoch,
            incarnation: self.controller.lifecycle.incarnations_before + 1,
            version: self.version(),
        })
    }

    fn heartbeat(&mut self, broker_epoch: BrokerEpoch, now: Micros) -> RequestBody {
        let metadata_offset = self.image.offset;
        let lifecycle = &mut self.controller.lifecycle;
        // A broker's epoch is the offset of its registration record.
        lifecycle.told_caught_up |= metadata_offset > broker_epoch;
        lifecycle.heartbeats_us.truncate(HEARTBEATS - 1);
        lifecycle.heartbeats_us.push_front(now);
        RequestBody::BrokerHeartbeat(BrokerHeartbeatRequest {
            broker: self.id,
            broker_epoch,
            metadata_offset,
            want_shut_down: lifecycle.is_shutting_down(),
        })
    }

    /// Schedules the next heartbeat after `after_us`, or immediately if one is urgent.
    pub(super) fn communicate_in(&mut self, after_us: Micros, ctx: &mut Ctx) {
        let lifecycle = &mut self.controller.lifecycle;
        if lifecycle.shut_down.is_some_and(|shut_down| shut_down.over) {
            return;
        }
        let at = ctx.now() + if lifecycle.is_heartbeat_urgent { 0 } else { after_us };
        lifecycle.next_us = Some(at);
        let cause = ctx.cause();
        ctx.set_cause(self.controller.since);
        lifecycle.alarm.arm(at, BrokerTimer::BrokerHeartbeat, ctx);
        ctx.set_cause(cause);
    }

    /// Schedules a retry of the registration or heartbeat, with an exponential backoff from 100 ms up to the session
    /// timeout.
    pub(super) fn communicate_after_failure(&mut self, ctx: &mut Ctx) {
        let max_backoff_us = self.config.session_timeout_us;
        let lifecycle = &mut self.controller.lifecycle;
        let backoff_us = (BACKOFF_US << lifecycle.failures.min(16)).min(max_backoff_us);
        lifecycle.failures += 1;
        self.communicate_in(backoff_us, ctx);
    }

    fn communicate_now(&mut self, ctx: &mut Ctx) {
        if self.controller.lifecycle.in_flight.is_some() {
            self.controller.lifecycle.is_heartbeat_urgent = true;
        } else {
            self.controller.lifecycle.next_us = Some(ctx.now());
            self.communicate(ctx);
        }
    }

    /// Ends a shutdown whose deadline has passed. Otherwise sends what is due to the controller, and sets the alarm for
    /// the next heartbeat or that deadline.
    pub(in crate::server::broker) fn on_heartbeat_timer(&mut self, ctx: &mut Ctx) {
        let now = ctx.now();
        if !self.controller.lifecycle.alarm.rang(now) {
            return;
        }
        let lifecycle = &self.controller.lifecycle;
        // A shutdown is `over` once the broker has stopped waiting for the controller's permission.
        if lifecycle
            .shut_down
            .is_some_and(|shut_down| !shut_down.over && shut_down.deadline_us <= now)
        {
            self.stop_waiting(ctx);
            return;
        }
        self.communicate(ctx);

        // A heartbeat that is still due is waiting for an active controller, so it needs no timer.
        let lifecycle = &mut self.controller.lifecycle;
        let shutting_down = lifecycle.shut_down.filter(|shut_down| !shut_down.over);
        let deadline_us = shutting_down.map(|shut_down| shut_down.deadline_us);
        let deadlines = [lifecycle.next_us.filter(|at| *at > now), deadline_us];
        if let Some(next) = deadlines.into_iter().flatten().min() {
            lifecycle.alarm.arm(next, BrokerTimer::BrokerHeartbeat, ctx);
        }
    }

    /// Handles the controller's response to a registration: retries after an error, and otherwise takes the broker
    /// epoch and sends the first heartbeat at once.
    pub(in crate::server::broker) fn on_registered(&mut self, response: BrokerRegistrationResponse, ctx: &mut Ctx) {
        match response.error {
            ErrorCode::None => {}
            // The session of the previous process is still open (`scheduleNextCommunicationAfterFailure`).
            ErrorCode::DuplicateBrokerRegistration => {
                return self.communicate_in(self.config.heartbeat_interval_us, ctx);
            }
            _ => return self.communicate_after_failure(ctx),
        }
        let lifecycle = &mut self.controller.lifecycle;
        lifecycle.failures = 0;
        lifecycle.registered_at = Some(response.broker_epoch);
        // No heartbeat has reported yet that the broker has applied this registration from the metadata log.
        lifecycle.told_caught_up = false;
        self.communicate_now(ctx);
    }

    /// Handles the controller's response to a heartbeat. Schedules the next heartbeat or a new registration, or ends a
    /// shutdown with `stop_waiting`, which exits the process.
    #[inline(never)]
    pub(in crate::server::broker) fn on_heartbeat(&mut self, response: BrokerHeartbeatResponse, ctx: &mut Ctx) {
        let interval = self.config.heartbeat_interval_us;
        let lifecycle = &mut self.controller.lifecycle;
        match response.error {
            ErrorCode::None => {
                lifecycle.failures = 0;
                lifecycle.unfenced = !response.fenced;
                lifecycle.has_run |= lifecycle.unfenced;
            }
            // A broker that was unregistered keeps sending heartbeats. Only a restart registers it again.
            ErrorCode::BrokerIdNotRegistered if !lifecycle.is_shutting_down() => {
                self.communicate_after_failure(ctx);
                return;
            }
            ErrorCode::StaleBrokerEpoch | ErrorCode::BrokerIdNotRegistered => {
                // Kafka's broker would stop here. This one registers again; it is the same process, so it has lost
                // nothing.
                lifecycle.previous_epoch = lifecycle.registered_at.take();
                lifecycle.unfenced = false;
                if lifecycle.is_shutting_down() {
                    self.stop_waiting(ctx);
                } else {
                    self.communicate_in(BACKOFF_US, ctx);
                }
                return;
            }
            _ => {
                self.communicate_after_failure(ctx);
                return;
            }
        }

        match &mut lifecycle.shut_down {
            Some(_) if response.should_shut_down => self.stop_waiting(ctx),
            // The controller may allow the shutdown soon, so the second heartbeat that asks for it comes early. While
            // one is urgent, the first has yet to be sent: this response is to a heartbeat from before the shutdown.
            Some(shut_down) if !shut_down.answered && !lifecycle.is_heartbeat_urgent => {
                shut_down.answered = true;
                self.communicate_in(SECOND_SHUT_DOWN_HEARTBEAT_US, ctx);
            }
            _ => self.communicate_in(interval, ctx),
        }
    }

    /// Sends a heartbeat as soon as the broker has applied its own registration record, because the controller may then
    /// unfence it.
    pub(super) fn say_when_caught_up(&mut self, ctx: &mut Ctx) {
        let lifecycle = &self.controller.lifecycle;
        let caught_up = lifecycle.registered_at.is_some_and(|at| self.image.offset > at);
        if caught_up && !lifecycle.told_caught_up {
            self.communicate_now(ctx);
        }
    }

    /// Handles SIGTERM. With `controlled.shutdown.enable`, a broker that has ever been unfenced (`has_run`) keeps
    /// running until the controller has moved its leaderships away. Any other broker stops at once.
    pub(in crate::server::broker) fn shut_down(&mut self, ctx: &mut Ctx) {
        if self.controller.is_shutting_down() {
            return;
        }
        let controlled = self.config.controlled_shutdown && self.controller.lifecycle.has_run;
        if controlled {
            ctx.record_as_cause(Fact::ControlledShutdownStarted);
        }
        let deadline_us = ctx.now() + SHUT_DOWN_US;
        let lifecycle = &mut self.controller.lifecycle;
        lifecycle.shut_down = Some(ShutDown {
            because: ctx.cause(),
            deadline_us,
            answered: false,
            over: false,
        });
        // Ask the controller for permission in a heartbeat, and wait for it until `deadline_us` at most.
        if controlled {
            lifecycle.alarm.arm(deadline_us, BrokerTimer::BrokerHeartbeat, ctx);
            self.communicate_now(ctx);
        } else {
            self.stop_waiting(ctx);
        }
    }

    /// Ends a shutdown, with or without the controller's permission: the process exits.
    fn stop_waiting(&mut self, ctx: &mut Ctx) {
        let lifecycle = &mut self.controller.lifecycle;
        lifecycle.next_us = None;
        if let Some(shut_down) = &mut lifecycle.shut_down
            && !shut_down.over
        {
            shut_down.over = true;
            self.on_may_stop(ctx);
        }
    }
}
