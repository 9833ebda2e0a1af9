//! One timer for many deadlines.

use super::{Ctx, Timer};
use crate::base::Micros;

/// A single timer for the earliest of a node's deadlines. Timers cannot be cancelled, so one timer per request would
/// leave millions of stale ones in the queue.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct Alarm {
    armed: Option<Micros>,
}

impl Alarm {
    /// Schedules `timer` at `deadline`, unless the alarm is already armed for that time or earlier.
    pub(crate) fn arm(&mut self, deadline: Micros, timer: impl Into<Timer>, ctx: &mut Ctx) {
        if self.armed.is_none_or(|armed| deadline < armed) {
            self.armed = Some(deadline.max(ctx.now()));
            ctx.timer(deadline, timer);
        }
    }

    /// The time at which the alarm fires, or `None` if it is not armed.
    pub(crate) fn due(&self) -> Option<Micros> {
        self.armed
    }

    /// Whether the alarm is armed for a time after `now`.
    pub(crate) fn is_armed_beyond(&self, now: Micros) -> bool {
        self.armed.is_some_and(|armed| armed > now)
    }

    /// Handles an expired timer. Returns whether the alarm was due, or `false` for a stale timer. If it was due, the
    /// caller must check its deadlines and arm it again.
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
