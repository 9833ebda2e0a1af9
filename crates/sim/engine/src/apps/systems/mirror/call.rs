//! A call of MirrorMaker's admin client, which is retried until it succeeds.

use crate::base::{BrokerId, Micros};
use crate::node::{Alarm, AppTimer, Ctx};
use crate::wire::{Channel, RequestBody};
use std::sync::Arc;

/// The timeout after which a call without a response is retried. Two round trips over the slowest link take 4 s.
const TIMEOUT_US: Micros = 5_000_000;
/// The backoff before a failed call is retried.
const BACKOFF_US: Micros = 500_000;

/// The correlation id of requests about the group in the source cluster. Each purpose has a fixed id, which identifies
/// its responses.
pub(super) const SOURCE_GROUP: u32 = 1;
pub(super) const TARGET_GROUP: u32 = 2;
pub(super) const SOURCE_TOPICS: u32 = 3;
pub(super) const TARGET_TOPICS: u32 = 4;

/// The state of a recurring admin call: when it is made next, and whether it is waiting for a response.
#[derive(Debug, Clone)]
pub(super) struct RepeatedCall {
    /// The bootstrap brokers of either region, since both have the same broker ids.
    bootstrap: Arc<[BrokerId]>,
    alarm: Alarm,
    is_waiting: bool,
}

impl RepeatedCall {
    pub(super) fn new(bootstrap: Arc<[BrokerId]>) -> Self {
        Self {
            bootstrap,
            alarm: Alarm::default(),
            is_waiting: false,
        }
    }

    /// Ends the call. Late responses are ignored.
    pub(super) fn end(&mut self) {
        self.alarm = Alarm::default();
        self.is_waiting = false;
    }

    /// Ends the call, and schedules it again with the delay `after`.
    pub(super) fn repeat_in(&mut self, after: Micros, ctx: &mut Ctx) {
        self.end();
        self.alarm.arm(ctx.now() + after, AppTimer::Request, ctx);
    }

    pub(super) fn retry(&mut self, ctx: &mut Ctx) {
        self.repeat_in(BACKOFF_US, ctx);
    }

    /// Makes the call now, unless it is already in flight.
    pub(super) fn begin(&mut self, ctx: &mut Ctx) {
        if !self.is_waiting {
            self.repeat_in(0, ctx);
        }
    }

    /// Returns whether the first request of the call must be sent now.
    pub(super) fn is_due(&mut self, ctx: &mut Ctx) -> bool {
        let is_due = self.alarm.rang(ctx.now());
        if is_due {
            self.repeat_in(TIMEOUT_US, ctx);
            self.is_waiting = true;
        }
        is_due
    }

    pub(super) fn is_waiting(&self) -> bool {
        self.is_waiting
    }

    /// Sends a request to the broker `to`, or to a random bootstrap broker. The correlation id determines the region.
    pub(super) fn send(&self, to: Option<BrokerId>, correlation: u32, request: RequestBody, ctx: &mut Ctx) {
        let to = to.unwrap_or_else(|| self.bootstrap[ctx.random().below(self.bootstrap.len() as u32) as usize]);
        if let SOURCE_GROUP | SOURCE_TOPICS = correlation {
            ctx.request_remotely(to, Channel::Coordinator, correlation, request);
        } else {
            ctx.request(to.into(), Channel::Coordinator, correlation, request);
        }
    }
}

/// A timer with a fixed rate (`Scheduler.scheduleRepeatingDelayed`).
#[derive(Debug, Clone, Default)]
pub(super) struct Period(Alarm);

impl Period {
    /// Sets the time of the first round.
    pub(super) fn start_in(&mut self, after: Micros, ctx: &mut Ctx) {
        self.0 = Alarm::default();
        self.0.arm(ctx.now() + after, AppTimer::Request, ctx);
    }

    /// Returns whether a round is due, and then sets the time of the next.
    pub(super) fn is_due(&mut self, interval_us: Micros, ctx: &mut Ctx) -> bool {
        let is_due = self.0.rang(ctx.now());
        if is_due {
            self.start_in(interval_us, ctx);
        }
        is_due
    }
}

/// Converts an interval in seconds to microseconds.
pub(super) fn seconds(interval_s: u32) -> Micros {
    Micros::from(interval_s) * 1_000_000
}
