//! One timer for many deadlines.

use super::{Ctx, Timer};
use crate::base::Micros;

/// Timers cannot be cancelled, so one timer per request would leave millions of outdated ones in the queue. Instead a
/// node keeps its deadlines, and one alarm for the earliest.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Alarm {
    armed: Option<Micros>,
}

impl Alarm {
    /// Schedules `timer` at `deadline`, unless it comes earlier anyway.
    pub(crate) fn arm(&mut self, deadline: Micros, timer: impl Into<Timer>, ctx: &mut Ctx) {
        if self.armed.is_none_or(|armed| deadline < armed) {
            self.armed = Some(deadline.max(ctx.now()));
            ctx.timer(deadline, timer);
        }
    }

    /// When it will ring.
    pub(crate) fn due(&self) -> Option<Micros> {
        self.armed
    }

    /// Whether it will ring after that moment.
    pub(crate) fn is_armed_beyond(&self, now: Micros) -> bool {
        self.armed.is_some_and(|armed| armed > now)
    }

    /// Returns whether this is the expected timer. Then the caller must check its deadlines and arm the alarm again.
    pub(crate) fn rang(&mut self, now: Micros) -> bool {
        let due = self.armed.is_some_and(|armed| armed <= now);
        if due {
            self.armed = None;
        }
        due
    }

    /// Handles the timer for a list of items with deadlines: removes those that are due, and arms the alarm for the
    /// next.
    pub(crate) fn take_due<T>(
        &mut self,
        items: &mut Vec<T>,
        deadline: impl Fn(&T) -> Micros,
        timer: impl Into<Timer>,
        ctx: &mut Ctx,
    ) -> Vec<T> {
        let now = ctx.now();
        if !self.rang(now) {
            return Vec::new();
        }
        let due = items.extract_if(.., |item| deadline(item) <= now).collect();
        if let Some(next) = items.iter().map(deadline).min() {
            self.arm(next, timer, ctx);
        }
        due
    }
}
