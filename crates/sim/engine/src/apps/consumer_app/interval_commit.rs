//! The commits of Kafka Streams: every `commit.interval.ms`, before it gives up a task, and when it closes. Each one
//! flushes the caches, waits for the producer, and then commits the offsets of all tasks.

use super::ConsumerApp;
use crate::apps::ctx::AppCtx;
use crate::base::{Micros, Offset, PartitionId};
use crate::local_call::ProducerCall;
use crate::node::{Alarm, AppTimer};

/// The schedule of the periodic commits of Kafka Streams.
#[derive(Debug, Clone, Default)]
pub(super) struct IntervalCommit {
    /// The start of the commit intervals: the time of the first poll, or of the last commit.
    since_us: Option<Micros>,
    /// The time of the next commit. Set only while there are processed, uncommitted records.
    pub(super) due_us: Option<Micros>,
    /// Whether the commit before a revocation was tried. If it fails, the tasks are given up without it.
    has_tried_before_revoking: bool,
    pub(super) alarm: Alarm,
}

impl ConsumerApp {
    #[inline]
    pub(super) fn is_kafka_streams(&self) -> bool {
        self.config.application.stream.is_kafka_streams()
    }

    /// Notes that there is something to commit at the end of the current interval.
    pub(super) fn schedule_commit(&mut self, now: Micros) {
        let application = &self.config.application;
        let interval = &mut self.state.interval;
        let length_us = application.stream.commit_interval(application.guarantee);
        let elapsed_us = now - interval.since_us.unwrap_or(now);
        // With an interval of 0 there is no remainder, and the commit is due at once.
        let into_interval_us = elapsed_us.checked_rem(length_us).unwrap_or(0);
        interval.due_us.get_or_insert(now + length_us - into_interval_us);
    }

    /// Schedules another attempt after a failed commit, unless the application is closing.
    pub(super) fn retry_commit(&mut self, now: Micros) {
        let due_us = now + self.consumer.config().retry_backoff_us.max(1);
        self.state.interval.due_us = self.consumer.is_open().then_some(due_us);
    }

    /// Begins a Kafka Streams commit if one is due. Returns whether `poll()` must stop here.
    #[cold]
    pub(super) fn maybe_begin_commit(&mut self, ctx: &mut AppCtx) -> bool {
        // The first commit interval begins with the first poll.
        self.state.interval.since_us.get_or_insert(ctx.now());

        // A revocation gets one attempt to commit, so that a failing commit cannot hold up the rebalance.
        let revokes = self.consumer.is_open() && self.consumer.is_about_to_revoke(ctx);
        let interval = &mut self.state.interval;
        let has_tried = std::mem::replace(&mut interval.has_tried_before_revoking, revokes);
        if self.consumer.is_closed() {
            return true; // A deferred response has just closed the consumer, so `poll()` stops without a commit.
        }

        // A commit is scheduled only while there are processed, uncommitted records.
        let Some(due_us) = interval.due_us else {
            return false;
        };
        // The commit does not wait for its time if the tasks are about to go or are lost, or if a write has failed.
        let is_member = self.consumer.generation().is_some();
        let is_before_revoking = revokes && !has_tried;
        let is_closing = !self.consumer.is_open();
        let is_urgent = is_before_revoking || is_closing || !is_member || self.state.transform.has_failed;
        if !is_urgent && ctx.now() < due_us {
            interval.alarm.arm(due_us, AppTimer::Commit, ctx);
            return false;
        }
        // The coordinator would reject the commit. The end of the rebalance is an input, so this runs again then.
        if !is_urgent && self.consumer.is_rebalancing() {
            return false;
        }

        // Leave `poll()`. The results must be written before the offsets are committed.
        interval.since_us = Some(ctx.now());
        interval.due_us = None;
        self.return_from_call(ctx);
        // The caches of lost tasks are dropped with their stores.
        if is_member && !self.state.transform.has_failed {
            self.flush_caches(ctx);
        }
        // Only an application with an output topic has a processing guarantee, and a producer to flush first.
        if self.guarantee().is_some() {
            self.call_next(ProducerCall::Flush);
        } else {
            self.commit_processed();
        }
        true
    }

    /// Returns the processed offset of each assigned partition where it differs from the committed offset.
    pub(super) fn uncommitted_offsets(&self) -> Vec<(PartitionId, Offset)> {
        let positioned = self.consumer.owned().filter(|owned| owned.has_position);
        let moved = positioned.filter(|owned| owned.processed != owned.committed.unwrap_or(Offset::ZERO));
        moved.map(|owned| (owned.partition, owned.processed)).collect()
    }
}
