//! Retries in place with a poll between the attempts, as Spring's `DefaultErrorHandler` makes them
//! (`SeekUtils.doSeeks`, `FailedRecordTracker`).
//!
//! After a failure the application commits the records before it, sleeps in its thread, seeks back to the rest of the
//! poll in all partitions, and polls. So only one wait at a time counts against `max.poll.interval.ms`. The records
//! come again when the open fetch has returned, which takes `fetch.max.wait.ms` on a quiet partition.

use super::ConsumerApp;
use super::processing::CurrentRecord;
use crate::apps::ctx::AppCtx;
use crate::base::Micros;
use crate::log::FailureWhy;
use crate::trace::Fact;

/// A wait of the thread before the next attempt at a failed record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum BackOff {
    /// The thread will sleep for this long after its commit.
    Due(Micros),
    /// The thread sleeps, and seeks back to the failed record afterwards.
    Sleeping,
    /// The thread sleeps until a record of a retry topic is due.
    UntilDue,
}

impl ConsumerApp {
    /// Handles a failed attempt as Spring does: schedules the backoff before the seek back, or gives the record up if
    /// no attempt is left.
    pub(super) fn back_off(&mut self, current: &CurrentRecord, attempt: u32, why: FailureWhy, ctx: &mut AppCtx) {
        let application = &self.config.application;
        let delay_us = if application.is_fatal(why) {
            None
        } else {
            application.delay_after(attempt)
        };
        let Some(delay_us) = delay_us else {
            // Forget the record's attempts, so that they start again if the dead letter cannot be written
            // (`resetStateOnRecoveryFailure`).
            self.state.stopped.passed(current.partition);
            self.handle_failed_batch(current, attempt, why, Self::give_up_on, ctx);
            return self.seek_back(ctx);
        };
        // Remember which record blocks the partition, and its attempts so far.
        self.state
            .stopped
            .failed(current.partition, current.offset, attempt, why);
        self.state.back_off = Some(BackOff::Due(self.jittered(delay_us, ctx)));
        // The records before the failed one are committed now, unless the whole poll is retried. An application with an
        // output topic, and so with a `guarantee`, commits at the end of its poll.
        if self.config.application.repeats_poll() {
            self.rewind_poll(ctx);
        } else if self.guarantee().is_none() {
            self.flush_and_commit();
        }
    }

    /// Moves each partition of this poll back to where the poll began, so that nothing of the poll is committed.
    fn rewind_poll(&mut self, ctx: &mut AppCtx) {
        for (partition, offset) in self.state.polled.clone() {
            if let Some(slot) = self.consumer.slot(partition) {
                ctx.record(Fact::SoughtBack { partition, offset });
                self.consumer.seek_now(slot, offset);
            }
        }
    }

    /// Drops the unprocessed records of the poll, and seeks each of their partitions back to its first unprocessed
    /// record.
    pub(super) fn seek_back(&mut self, ctx: &mut AppCtx) {
        let was_backing_off = self.state.back_off.take().is_some();
        if was_backing_off && self.config.application.repeats_poll() {
            // The application retries the whole poll, so `back_off` has already moved the partitions to its start.
            return self.state.work.clear();
        }
        // A slot is a partition's index among those that the consumer owns.
        let mut sought_slots = Vec::new();
        for range in std::mem::take(&mut self.state.work) {
            if !sought_slots.contains(&range.slot) {
                sought_slots.push(range.slot);
                let partition = range.partition;
                let offset = range.entry.offset_at(range.from as usize);
                ctx.record(Fact::SoughtBack { partition, offset });
                self.consumer.seek_now(range.slot, offset);
            }
        }
    }
}
