//! A call of MirrorMaker's admin client, which is made again until it succeeds.

use crate::base::{BrokerId, Micros};
use crate::node::{Alarm, AppTimer, Ctx};
use crate::wire::{Channel, RequestBody};
use std::sync::Arc;

/// The time after which a call without an answer begins again. Two round trips over the slowest link take 4 s.
const TIMEOUT_US: Micros = 5_000_000;
/// The time after which a call that has failed begins again.
const BACKOFF_US: Micros = 500_000;

/// The correlation ids, which tell the purpose of a response.
pub(super) const SOURCE_GROUP: u32 = 1;
pub(super) const TARGET_GROUP: u32 = 2;
pub(super) const SOURCE_TOPICS: u32 = 3;
pub(super) const TARGET_TOPICS: u32 = 4;

/// When a call is made next, and whether it waits for an answer.
#[derive(Debug, Clone)]
pub(super) struct RepeatedCall {
    /// Both regions have the same broker ids.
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

    /// Ends the call. Answers that still come are ignored.
    pub(super) fn end(&mut self) {
        (self.alarm, self.is_waiting) = Default::default();
    }

    /// Ends the call, and makes it again after a time.
    pub(super) fn repeat_in(&mut self, after: Micros, ctx: &mut Ctx) {
        self.end();
        self.alarm.arm(ctx.now() + after, AppTimer::Request, ctx);
    }

    pub(super) fn retry(&mut self, ctx: &mut Ctx) {
        self.repeat_in(BACKOFF_US, ctx);
    }

    /// Makes the call now, unless it is under way.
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

    /// Sends a request to a broker, or to any. The correlation id tells the region.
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

/// Converts one of MirrorMaker's intervals.
pub(super) fn seconds(interval_s: u32) -> Micros {
    Micros::from(interval_s) * 1_000_000
}
