//! The one way in which a record is processed, by the consumer's own thread or by a worker.
//!
//! A call to the downstream service has one record, or a batch. It takes its processing time, which can be 0, and then
//! waits for the sink's lock, if there is one. When it is over, its records succeed or fail together. The callers only
//! decide when a call begins, and what follows a failure.

use super::ConsumerApp;
use super::processing::CurrentRecord;
use crate::apps::application::{AttemptOutcome, DownstreamConfig, LockTicket};
use crate::apps::ctx::AppCtx;
use crate::base::Micros;
use crate::log::{FailureWhy, Record};

/// A call that is under way.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) struct DownstreamCall {
    /// When the call's present wait ends.
    pub(super) until_us: Micros,
    /// The call's place in the queue for the lock, once it has got that far.
    ticket: Option<LockTicket>,
}

impl DownstreamCall {
    /// Creates a call whose processing time ends at `until_us`.
    pub(super) fn until(until_us: Micros) -> Self {
        Self { until_us, ticket: None }
    }

    pub(super) fn waits_for_lock(self) -> bool {
        self.ticket.is_some()
    }

    /// Returns when the call releases the lock, or the present time if it does not wait for one.
    fn release_us(self, ctx: &AppCtx) -> Micros {
        let queued_us = self.ticket.and_then(|ticket| ctx.downstream.lock.release_us(ticket));
        queued_us.unwrap_or(ctx.now())
    }
}

/// How a call has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum CallOutcome {
    Succeeded,
    Failed(FailureWhy),
    /// The process has died, or it waits for the schema registry.
    Interrupted,
}

impl ConsumerApp {
    /// Returns the processing time of a call with these records.
    pub(super) fn call_us(&self, records: impl Iterator<Item = Record>, ctx: &AppCtx) -> Micros {
        let records_us: Micros = records.map(|record| self.record_us(&record, ctx)).sum();
        self.config.application.call_us + ctx.downstream.config.delay_us + records_us
    }

    /// Continues a call to the downstream service with that many `records`, and returns whether it is over. If not, it
    /// must be continued at its `until_us`, or when the application no longer hangs.
    pub(super) fn advance(&mut self, call: &mut DownstreamCall, records: usize, ctx: &mut AppCtx) -> bool {
        let now = ctx.now();
        // After its processing time, a call gets a ticket in the queue for the sink's lock, if there is one.
        if call.ticket.is_none() {
            if now < call.until_us || self.is_stalled() {
                return false;
            }
            let DownstreamConfig { delay_us, lock_us, .. } = ctx.downstream.config;
            if lock_us > 0 {
                let consumer = ctx.me().number();
                call.ticket = Some(ctx.downstream.lock.enqueue(consumer, lock_us, now));
            }
            // The service's delay and the time until the lock is released both go into the average time per record.
            let wait_us = delay_us + call.release_us(ctx) - now;
            self.state.pace.note_sink_wait(wait_us, records);
        }
        // The release time is read again each time, because it moves up if a consumer ahead in the queue dies. Without
        // a lock, it is now.
        call.until_us = call.release_us(ctx);
        call.until_us <= now && !self.is_stalled()
    }

    /// Decides the outcome of a call that is over. The first record that does not succeed ends it.
    pub(super) fn outcome_of(&mut self, records: &[CurrentRecord], ctx: &mut AppCtx) -> CallOutcome {
        // Fast path: nothing in this setup can make a record fail or wait.
        if !self.may_hold_up_record(ctx) {
            return CallOutcome::Succeeded;
        }
        for current in records {
            let outcome = match self.deserialize(current.partition.topic, &current.record, ctx) {
                // The application has to wait for the record's schema from the registry.
                None => return CallOutcome::Interrupted,
                Some(AttemptOutcome::Done) => ctx.attempt(&current.record, current.original_position()),
                Some(failed) => failed,
            };
            match outcome {
                AttemptOutcome::Done => {}
                AttemptOutcome::Failed(why) => return CallOutcome::Failed(why),
                AttemptOutcome::Crash => {
                    self.die_of(current, ctx);
                    return CallOutcome::Interrupted;
                }
            }
        }
        for current in records {
            // If the record was being retried, it no longer holds up the later records of its key.
            ctx.downstream.keys.leave(current.record.id());
        }
        CallOutcome::Succeeded
    }
}
