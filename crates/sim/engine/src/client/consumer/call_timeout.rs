//! Timeouts of calls that wait for the coordinator: `default.api.timeout.ms` for `commitSync()`, and the application's
//! own timeout for `close()`. Also `max.poll.interval.ms`, the longest time between two calls of `poll()`.

use super::Consumer;
use super::state::Lifecycle;
use crate::base::Micros;
use crate::node::{ClientTimer, Ctx};
use crate::trace::Fact;

impl Consumer {
    /// Starts `close()` and its timeout, unless it has started before.
    pub(super) fn begin_close(&mut self, ctx: &mut Ctx) {
        if self.lifecycle == Lifecycle::Stopping {
            let until = ctx.now() + self.config.close_timeout_us;
            self.lifecycle = Lifecycle::Closing { until };
            self.call_alarm.arm(until, ClientTimer::CallTimeout, ctx);
        }
    }

    /// Whether `commitSync()` has timed out. It then throws a `TimeoutException`, and the next commit of those
    /// partitions stores the offsets.
    pub(super) fn has_commit_timed_out(&mut self, ctx: &mut Ctx) -> bool {
        let until = ctx.now() + self.config.default_api_timeout_us;
        let until = *self.commit.deadline.get_or_insert(until);
        if ctx.now() < until {
            self.call_alarm.arm(until, ClientTimer::CallTimeout, ctx);
            return false;
        }
        ctx.record_as_cause(Fact::CommitTimedOut {
            partitions: u32::try_from(self.commit.offsets.len()).unwrap_or(u32::MAX),
        });
        true
    }

    /// Starts the timer for `max.poll.interval.ms` when `poll()` returns.
    pub(super) fn expect_poll(&mut self, ctx: &mut Ctx) {
        let until = ctx.now().saturating_add(self.config.max_poll_interval_us);
        self.call_alarm.arm(until, ClientTimer::CallTimeout, ctx);
    }

    /// Returns when a member of a classic group will leave it unless the application polls first (KIP-62), or `None` if
    /// there is no such deadline. Members with the consumer protocol check this when a heartbeat is due.
    fn leaves_at(&self) -> Option<Micros> {
        let is_member =
            self.lifecycle == Lifecycle::Open && self.membership.generation.is_some() && self.modern.is_none();
        if is_member { self.poll_deadline() } else { None }
    }

    /// Handles the timer that the deadlines of `poll()`, `commitSync()` and `close()` share, and sets it for the next
    /// one. Leaves the group if the application has not polled in time. The other two calls check their own deadlines
    /// when they continue.
    pub(super) fn on_call_timer(&mut self, ctx: &mut Ctx) {
        if !self.call_alarm.rang(ctx.now()) {
            return;
        }
        if self.leaves_at().is_some_and(|at| at <= ctx.now()) {
            ctx.record_as_cause(Fact::PollTimedOut);
            self.leave_group(ctx);
        }
        let closes_at = match self.lifecycle {
            Lifecycle::Closing { until } => Some(until),
            _ => None,
        };
        let deadlines = [closes_at, self.commit.deadline, self.leaves_at()];
        if let Some(next) = deadlines.into_iter().flatten().filter(|at| *at > ctx.now()).min() {
            self.call_alarm.arm(next, ClientTimer::CallTimeout, ctx);
        }
    }
}
