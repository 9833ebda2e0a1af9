//! A broker's link to the controllers. The broker follows the metadata log, registers, sends heartbeats, and sends
//! requests that only the active controller can answer.
//!
//! The broker learns the active controller as an observer of the quorum (`observer`). After `NOT_CONTROLLER` or a
//! timeout it tries again, possibly with another controller (`NodeToControllerChannelManager`).

mod lifecycle;
mod observer;
#[cfg(test)]
mod tests;

use super::Broker;
use crate::base::{BrokerEpoch, ErrorCode, EventId, Micros, NodeId};
use crate::node::{Alarm, BrokerTimer, Ctx, ReplyTo};
use crate::trace::Fact;
use crate::wire::{Channel, ForwardedRequest, RequestBody, Response, ResponseBody};
use lifecycle::Lifecycle;
use observer::Observer;
use std::sync::Arc;

/// The backoff before a request to a controller is retried (`NodeToControllerRequestThread.doWork`).
const BACKOFF_US: Micros = 100_000;

#[derive(Debug, Clone)]
pub(super) struct ControllerLink {
    voters: Arc<[NodeId]>,
    rack: Option<Arc<str>>,
    observer: Observer,
    lifecycle: Lifecycle,
    requests: ControllerRequestQueue,
    pub(super) is_creating_topic: bool,
    correlation: u32,
    /// The event that started the process: the cause of registrations and heartbeats.
    since: EventId,
    alarm: Alarm,
}

/// A request without a response yet.
#[derive(Debug, Clone, Copy)]
struct InFlight {
    to: NodeId,
    correlation: u32,
    deadline_us: Micros,
}

impl InFlight {
    fn is(&self, from: NodeId, correlation: u32) -> bool {
        self.to == from && self.correlation == correlation
    }
}

impl ControllerLink {
    /// The link of a broker that has never run.
    pub(super) fn new(voters: Arc<[NodeId]>, rack: Option<Arc<str>>) -> Self {
        Self {
            voters,
            rack,
            observer: Observer::default(),
            lifecycle: Lifecycle::default(),
            requests: ControllerRequestQueue::default(),
            is_creating_topic: false,
            correlation: 0,
            since: 0,
            alarm: Alarm::default(),
        }
    }

    /// The link of the broker's next process. After a `clean` stop the broker can report that it lost nothing
    /// (KIP-966).
    pub(super) fn restarted(&self, clean: bool) -> Self {
        Self {
            lifecycle: self.lifecycle.restarted(clean),
            observer: self.observer.restarted(),
            ..Self::new(self.voters.clone(), self.rack.clone())
        }
    }

    /// Handles the loss of the disk, after which the broker can no longer report a clean shutdown.
    pub(super) fn lose_disk(&mut self) {
        self.lifecycle.lose_disk();
    }

    /// Times of the last heartbeats, newest first.
    pub(super) fn heartbeats_us(&self) -> impl Iterator<Item = Micros> {
        self.lifecycle.heartbeats_us()
    }

    /// The broker epoch, once the broker is registered.
    pub(super) fn broker_epoch(&self) -> Option<BrokerEpoch> {
        self.lifecycle.registered_at()
    }

    #[cfg(test)]
    pub(super) fn is_fenced(&self) -> bool {
        self.lifecycle.is_fenced()
    }

    pub(super) fn is_shutting_down(&self) -> bool {
        self.lifecycle.is_shutting_down()
    }

    /// Returns the topics whose creation the broker itself has requested and is still waiting for.
    pub(super) fn creations(&self) -> impl Iterator<Item = &Arc<str>> {
        let not_forwarded = self.requests.0.iter().filter(|queued| queued.client.is_none());
        not_forwarded.filter_map(|queued| match &queued.body {
            RequestBody::Envelope(envelope) if let ForwardedRequest::CreateTopic(topic) = &envelope.request => {
                Some(&topic.name)
            }
            _ => None,
        })
    }

    /// Drops the forwarded request of a client whose connection has closed.
    pub(super) fn forget_client(&mut self, node: NodeId, channel: Channel) {
        let is_closed = |client: ReplyTo| (client.node, client.channel) == (node, channel);
        self.requests.0.retain(|queued| !queued.client.is_some_and(is_closed));
    }

    /// Sends a request to a controller, with a timeout of `timeout_us`.
    fn request(&mut self, to: NodeId, body: RequestBody, timeout_us: Micros, ctx: &mut Ctx) -> InFlight {
        self.correlation = self.correlation.wrapping_add(1);
        let in_flight = InFlight {
            to,
            correlation: self.correlation,
            deadline_us: ctx.now() + timeout_us,
        };
        ctx.request(to, Channel::Data, in_flight.correlation, body);
        self.arm(in_flight.deadline_us, ctx);
        in_flight
    }

    fn arm(&mut self, at: Micros, ctx: &mut Ctx) {
        let cause = ctx.cause();
        ctx.set_cause(self.since);
        self.alarm.arm(at, BrokerTimer::ControllerLink, ctx);
        ctx.set_cause(cause);
    }
}

impl Broker {
    pub(super) fn start(&mut self, ctx: &mut Ctx) {
        self.controller.since = ctx.record_as_cause(Fact::BrokerStarted);
        // A run begins when its first brokers are ready.
        if self.incarnations == 0 || self.config.startup_us == 0 {
            self.contact_controller(ctx);
        } else {
            ctx.timer_in(self.config.startup_us, BrokerTimer::Startup);
        }
    }

    /// Looks for the active controller, in order to register there.
    pub(super) fn contact_controller(&mut self, ctx: &mut Ctx) {
        self.controller.lifecycle.next_us = Some(ctx.now());
        self.fetch_metadata_log(ctx);
    }

    /// Matches a controller's response to its request, and returns the body if the broker has to handle it. Returns
    /// `None` if no request waits for it, if it is relayed to a client, or if it is `NOT_CONTROLLER`, which leads to a
    /// retry.
    pub(super) fn awaited_from_controller(
        &mut self,
        from: NodeId,
        response: Response,
        ctx: &mut Ctx,
    ) -> Option<ResponseBody> {
        let Response { correlation, body, .. } = response;
        let not_controller = body.error() == ErrorCode::NotController;
        // The request was a fetch of the metadata log (`observer`), a registration or heartbeat (`lifecycle`), or one
        // of the queued `requests`.
        if self.controller.observer.answered(from, correlation) {
            return Some(body);
        }
        if self.controller.lifecycle.answered(from, correlation) {
            if not_controller {
                self.communicate_in(BACKOFF_US, ctx);
                return None;
            }
            return Some(body);
        }
        if not_controller {
            self.retry_controller_requests(|request| request.is(from, correlation), ctx);
            return None;
        }
        let Some(client) = self.controller.requests.answered(from, correlation)?.client else {
            return Some(body);
        };
        self.answer(client, body, ctx);
        None
    }

    /// A controller closed the connection or is unreachable: its open requests are sent again.
    pub(super) fn on_controller_disconnect(&mut self, from: NodeId, ctx: &mut Ctx) {
        self.lose_metadata_fetch(|fetch| fetch.to == from, ctx);
        if self.controller.lifecycle.lost(|request| request.to == from) {
            self.communicate_in(BACKOFF_US, ctx);
        }
        self.retry_controller_requests(|request| request.to == from, ctx);
    }

    /// Handles the timeouts and retries of the broker's requests to the controllers, and sets the timer for the next.
    pub(super) fn on_controller_link_timer(&mut self, ctx: &mut Ctx) {
        let now = ctx.now();
        // Ignore a stale timer.
        if !self.controller.alarm.rang(now) {
            return;
        }

        // Abandon the overdue requests, and send what is due: first the metadata fetch, then the registration or
        // heartbeat (`communicate`), and then all other requests.
        let is_overdue = |request: &InFlight| request.deadline_us <= now;
        self.lose_metadata_fetch(is_overdue, ctx);
        self.fetch_metadata_log(ctx);
        if self.controller.lifecycle.lost(is_overdue) {
            self.communicate_after_failure(ctx);
        }
        self.communicate(ctx);
        self.retry_controller_requests(is_overdue, ctx);
        self.send_controller_requests(ctx);

        let controller = &self.controller;
        let deadlines = [
            controller.observer.next_deadline(),
            controller.lifecycle.next_deadline(),
            controller.requests.next_deadline(),
        ];
        // An overdue request is waiting for an active controller, so it needs no timer.
        if let Some(next) = deadlines.into_iter().flatten().filter(|at| *at > now).min() {
            self.controller.arm(next, ctx);
        }
    }

    /// Called when the quorum reports a new leader.
    fn on_active_controller_known(&mut self, ctx: &mut Ctx) {
        self.communicate(ctx);
        self.send_controller_requests(ctx);
    }
}

/// The pending requests to the active controller. There are few: at most one for each part of the broker and for each
/// client connection.
#[derive(Debug, Clone, Default)]
struct ControllerRequestQueue(Vec<QueuedControllerRequest>);

#[derive(Debug, Clone)]
struct QueuedControllerRequest {
    body: RequestBody,
    /// The client that the request is forwarded for; `None` for the broker's own request.
    client: Option<ReplyTo>,
    cause: EventId,
    in_flight: Option<InFlight>,
    /// The earliest time at which to send the request.
    at: Micros,
}

impl ControllerRequestQueue {
    /// Removes the request that this response answers.
    fn answered(&mut self, from: NodeId, correlation: u32) -> Option<QueuedControllerRequest> {
        let is_answered =
            |queued: &QueuedControllerRequest| queued.in_flight.is_some_and(|request| request.is(from, correlation));
        let index = self.0.iter().position(is_answered);
        index.map(|index| self.0.remove(index))
    }

    fn next_deadline(&self) -> Option<Micros> {
        self.0
            .iter()
            .map(|queued| queued.in_flight.map_or(queued.at, |request| request.deadline_us))
            .min()
    }
}

impl Broker {
    /// Sends a request to the active controller as soon as one is known, and repeats it until it is answered.
    pub(in crate::server::broker) fn ask_controller(&mut self, body: RequestBody, ctx: &mut Ctx) {
        self.ask_controller_for(None, body, ctx);
    }

    /// Forwards a client's request to the active controller, and repeats it until it is answered. The client gets the
    /// response.
    pub(super) fn ask_controller_for(&mut self, client: Option<ReplyTo>, body: RequestBody, ctx: &mut Ctx) {
        self.controller.requests.0.push(QueuedControllerRequest {
            body,
            client,
            cause: ctx.cause(),
            in_flight: None,
            at: ctx.now(),
        });
        self.send_controller_requests(ctx);
    }

    /// Sends each queued request that is due and not in flight to the active controller, if one is known.
    fn send_controller_requests(&mut self, ctx: &mut Ctx) {
        let Some(active) = self.controller.observer.active_controller() else {
            return;
        };
        let now = ctx.now();
        let cause = ctx.cause();
        let timeout_us = self.config.session_timeout_us;
        for index in 0..self.controller.requests.0.len() {
            let queued = &self.controller.requests.0[index];
            if queued.in_flight.is_none() && queued.at <= now {
                ctx.set_cause(queued.cause);
                let body = queued.body.clone();
                self.controller.requests.0[index].in_flight =
                    Some(self.controller.request(active, body, timeout_us, ctx));
            }
        }
        ctx.set_cause(cause);
    }

    /// Schedules a retry, after a backoff, of the in-flight requests that match `which`.
    fn retry_controller_requests(&mut self, which: impl Fn(&InFlight) -> bool, ctx: &mut Ctx) {
        let at = ctx.now() + BACKOFF_US;
        let mut lost = false;
        for queued in &mut self.controller.requests.0 {
            if queued.in_flight.as_ref().is_some_and(&which) {
                queued.in_flight = None;
                queued.at = at;
                lost = true;
            }
        }
        if lost {
            self.controller.arm(at, ctx);
        }
    }
}
