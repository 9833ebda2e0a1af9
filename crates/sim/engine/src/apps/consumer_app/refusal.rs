//! Handles authorization and authentication errors that a consumer call throws.

use super::ConsumerApp;
use crate::apps::ctx::AppCtx;
use crate::base::{ErrorCode, Micros};
use crate::local_call::Exception;
use crate::node::ClientTimer;
use crate::trace::FatalError;

/// How long the application waits after an authorization or authentication error before it polls again.
const PAUSE_US: Micros = 100_000;

impl ConsumerApp {
    /// Checks for an authorization or authentication error at the start of `poll()`. Returns `false` if `poll()`
    /// throws, and during the backoff after that.
    #[inline]
    pub(super) fn may_poll(&mut self, ctx: &mut AppCtx) -> bool {
        let is_due = |app: &Self, now| app.state.next_poll_us <= now || !app.consumer.is_open();
        if self.consumer.is_refused() && is_due(self, ctx.now()) {
            self.catch_refusal(ctx);
            if self.consumer.is_closed() || self.by_hand.is_some() {
                return false;
            }
        }
        is_due(self, ctx.now())
    }

    /// Catches an authorization or authentication error of the consumer. Kafka Streams and the console consumer exit,
    /// and other applications retry.
    #[cold]
    pub(super) fn catch_refusal(&mut self, ctx: &mut AppCtx) {
        let Some(error) = self.consumer.throw(ctx) else { return };
        if let Some(results) = self.results() {
            results.thrown = Some(Exception::Of(error));
            self.return_from_call(ctx);
        } else if self.is_kafka_streams() || self.config.printing.is_some() {
            self.give_up(FatalError::Refused(error), ctx);
        } else {
            self.pause_after(error, ctx);
        }
    }

    /// Delays the next `poll()` if `error` is an authorization or authentication error.
    pub(super) fn pause_after(&mut self, error: ErrorCode, ctx: &mut AppCtx) {
        if error.is_auth_error() {
            self.state.next_poll_us = ctx.now() + PAUSE_US;
            ctx.timer_in(PAUSE_US, ClientTimer::FetchRetry);
        }
    }

    /// Closes the consumer without a further commit of the application.
    pub(super) fn give_up(&mut self, error: FatalError, ctx: &mut AppCtx) {
        if self.consumer.is_open() {
            ctx.fatal_error(error);
        }
        self.state.interval.due_us = None;
        self.consumer.enter_poll();
        self.close();
    }
}
