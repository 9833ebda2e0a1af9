//! Handles records that the application cannot process, by `failure.policy`.

use super::ConsumerApp;
use super::processing::CurrentRecord;
use super::seek_back::BackOff;
use crate::apps::application::{ConsumerRole, FailedAttempt, FailurePolicy, KeyQueue, RetryStep};
use crate::apps::ctx::AppCtx;
use crate::base::{Micros, Offset, PartitionId};
use crate::local_call::Destination;
use crate::log::{FailureWhy, Record};
use crate::trace::{Fact, PauseWhy};

/// How long a partition pauses before the application checks again whether another partition's record is readable.
const UNREADABLE_RECHECK_US: Micros = 1_000_000;

impl ConsumerApp {
    /// The retry tier that this consumer reads, starting at 1; 0 if it does not read a retry topic.
    pub(super) fn tier(&self) -> u8 {
        match self.config.role {
            ConsumerRole::Retry(tier) => tier,
            ConsumerRole::Main | ConsumerRole::DeadLetter => 0,
        }
    }

    /// Handles a failed attempt at the current record, as `failure.policy` says. Returns whether the application
    /// continues immediately, instead of sleeping before a retry.
    pub(super) fn fail(&mut self, current: CurrentRecord, why: FailureWhy, ctx: &mut AppCtx) -> bool {
        let attempt = self.attempts_at(&current, why) + 1;
        current.record_failure(attempt, why, ctx);
        match self.config.application.policy {
            FailurePolicy::Skip => self.skip_failed(&current, attempt, why, ctx),
            FailurePolicy::Stop if self.is_kafka_streams() => self.shut_down_at(&current, ctx),
            // Without an `ErrorHandlingDeserializer`, `poll()` throws. Spring's handler gets no record that it could
            // skip (`SeekUtils.seekOrRecover`), so the record blocks its partition.
            FailurePolicy::SpringDefault if why == FailureWhy::Unreadable => self.stop(&current, attempt, why, ctx),
            FailurePolicy::SeekBack | FailurePolicy::SpringDefault => self.back_off(&current, attempt, why, ctx),
            // Under the remaining policies, an error that is not retriable gives the record up at once, with its batch.
            // The record no longer blocks its partition, and its in-place attempts are forgotten.
            _ if self.config.application.is_fatal(why) => {
                self.state.stopped.passed(current.partition);
                self.handle_failed_batch(&current, attempt, why, Self::give_up_on, ctx);
                self.state.failed = None;
            }
            // The partition stops at the record, which is retried without a limit.
            FailurePolicy::Stop => self.stop(&current, attempt, why, ctx),
            FailurePolicy::InPlace => return self.try_again_in_place(&current, attempt, why, ctx),
            FailurePolicy::RetryTopics => self.handle_failed_batch(&current, attempt, why, Self::retry_later, ctx),
        }
        true
    }

    /// Schedules the record's next attempt, usually in a retry topic, or gives the record up after its last one.
    pub(super) fn retry_later(&mut self, current: &CurrentRecord, attempt: u32, why: FailureWhy, ctx: &mut AppCtx) {
        let failed = FailedAttempt {
            attempt,
            tier: self.tier(),
            is_ordered: self.config.application.keep_order && current.record.key.is_some(),
        };
        match failed.next_step(&self.config.application.delays) {
            RetryStep::Forward { tier, delay_us } => {
                let due_us = ctx.now() + self.jittered(delay_us, ctx);
                self.forward(current, Destination::Tier(tier), attempt, why, due_us, ctx);
            }
            RetryStep::PauseAndRetry { delay_us } => self.pause_and_retry(current, attempt, why, delay_us, ctx),
            RetryStep::GiveUp => {
                // The record no longer blocks its partition.
                self.state.stopped.passed(current.partition);
                self.give_up_on(current, attempt, why, ctx);
            }
        }
    }

    /// Returns the queue of the record's key in this consumer's topic, or `None` if retries need not keep its order.
    /// `original` is the record's partition in the main topic.
    pub(super) fn key_queue(&self, record: &Record, original: PartitionId) -> Option<KeyQueue> {
        let queue = KeyQueue {
            key: record.key?,
            tier: self.tier(),
            partition: original.index,
        };
        self.config.application.keep_order.then_some(queue)
    }

    /// Retries the record without a limit, while its partition waits.
    fn stop(&mut self, current: &CurrentRecord, attempt: u32, why: FailureWhy, ctx: &mut AppCtx) {
        let delay_us = self.config.application.delays.delay_repeating_last(attempt);
        self.pause_and_retry(current, attempt, why, delay_us, ctx);
    }

    /// Pauses the current record's partition if a record of another partition cannot be deserialized, and returns
    /// whether it did. With Spring's defaults, each `poll()` then throws, and returns no record of any partition (seen
    /// on Kafka 4.4.0).
    pub(super) fn maybe_wait_behind_unreadable(&mut self, ctx: &mut AppCtx) -> bool {
        if self.config.application.policy != FailurePolicy::SpringDefault {
            return false;
        }
        let Some(current) = self.current_record() else {
            return false;
        };
        // An unreadable record counts only while it is this consumer's next one. It may have gone to another consumer,
        // or the group may have moved past it.
        let is_next = |(partition, offset): &(PartitionId, Offset)| {
            let mut owned = self.consumer.owned();
            owned.any(|owned| owned.partition == *partition && owned.processed == *offset)
        };
        let blocking = self.state.stopped.unreadable().find(is_next);
        if blocking.is_none_or(|(partition, _)| partition == current.partition) {
            return false;
        }
        self.pause_here(&current, ctx.now() + UNREADABLE_RECHECK_US, PauseWhy::Stopped, ctx);
        true
    }

    /// Pauses the partition at the record until its next attempt.
    fn pause_and_retry(
        &mut self,
        current: &CurrentRecord,
        attempt: u32,
        why: FailureWhy,
        delay_us: Micros,
        ctx: &mut AppCtx,
    ) {
        self.state
            .stopped
            .failed(current.partition, current.offset, attempt, why);
        let until_us = ctx.now() + self.jittered(delay_us, ctx);
        self.pause_here(current, until_us, PauseWhy::Stopped, ctx);
    }

    /// Returns the number of earlier failed attempts at the record. `why` is the current failure: with the seek-back
    /// policies, a different cause resets the count.
    fn attempts_at(&self, current: &CurrentRecord, why: FailureWhy) -> u32 {
        // A record that blocks its partition has its count in `stopped`, with its last failure. In-place retries count
        // in `failed`, and a record from a retry topic brings its count in its headers.
        let stopped = self.state.stopped.attempts(current.partition, current.offset);
        match self.config.application.policy {
            FailurePolicy::Skip => 0,
            FailurePolicy::Stop => stopped.map_or(0, |(attempts, _)| attempts),
            // Another exception starts the count again (`resetStateOnExceptionChange`).
            FailurePolicy::SeekBack | FailurePolicy::SpringDefault => stopped
                .filter(|(_, last)| *last == why)
                .map_or(0, |(attempts, _)| attempts),
            FailurePolicy::InPlace => self.state.failed.map_or(0, |(attempts, _)| attempts),
            FailurePolicy::RetryTopics => match stopped {
                Some((attempts, _)) => attempts,
                None => current.headers.map_or(0, |headers| headers.attempt),
            },
        }
    }

    /// Waits, then retries the record in place. The application does not poll meanwhile, so all partitions of the
    /// consumer wait. If this takes longer than `max.poll.interval.ms`, the consumer is removed from the group.
    fn try_again_in_place(&mut self, current: &CurrentRecord, attempt: u32, why: FailureWhy, ctx: &mut AppCtx) -> bool {
        let since = self.state.failed.map_or(ctx.now(), |(_, since)| since);
        let Some(delay_us) = self.config.application.delays.after(attempt) else {
            self.handle_failed_batch(current, attempt, why, Self::give_up_on, ctx);
            self.state.failed = None;
            return true;
        };
        self.state.failed = Some((attempt, since));
        let wait_us = self.jittered(delay_us, ctx) + self.next_call_us(ctx);
        self.try_in(wait_us, ctx);
        false
    }

    /// Handles the last failed attempt: sends the record to the dead-letter topic, or skips it.
    pub(super) fn give_up_on(&mut self, current: &CurrentRecord, attempt: u32, why: FailureWhy, ctx: &mut AppCtx) {
        if self.config.application.has_dead_letters() {
            self.forward(current, Destination::DeadLetters, attempt, why, ctx.now(), ctx);
        } else {
            self.skip(current, ctx);
        }
    }

    /// Skips the failed record with its batch, or with the rest of its partition in the poll (`failure.scope`).
    fn skip_failed(&mut self, current: &CurrentRecord, attempt: u32, why: FailureWhy, ctx: &mut AppCtx) {
        if self.config.application.fails_whole_poll {
            for current in self.rest_of_partition().collect::<Vec<_>>() {
                self.skip(&current, ctx);
            }
        } else {
            self.handle_failed_batch(current, attempt, why, Self::give_up_on, ctx);
        }
    }

    /// Skips the current record, and moves on to the next.
    fn skip(&mut self, current: &CurrentRecord, ctx: &mut AppCtx) {
        // This does nothing unless the application is Kafka Streams with a dead-letter topic.
        self.send_stream_dead_letter(current, ctx);
        ctx.record(Fact::RecordSkipped {
            partition: current.partition,
            offset: current.offset,
            subject: current.record.subject,
            sequence: current.record.sequence,
        });
        // Report how long the record has waited, let later records of its key go ahead, and count it as handled.
        ctx.given_up(current.partition, current.first_sent_us());
        ctx.downstream.keys.leave(current.record.id());
        ctx.downstream.handled.skip(
            current.partition,
            (current.leader_epoch, current.offset),
            &current.record,
        );
        self.pass(current);
    }

    /// Moves past the current record, which was skipped or forwarded, and stores its offset.
    pub(super) fn pass(&mut self, current: &CurrentRecord) {
        self.take_one();
        self.consumer
            .store_offset(current.slot, current.offset + 1, current.leader_epoch);
        self.after_record();
    }

    /// The delay plus or minus a random part, at most `retry.jitter.percent`. Without jitter no random number is drawn.
    pub(super) fn jittered(&self, delay_us: Micros, ctx: &mut AppCtx) -> Micros {
        let max_jitter_us = delay_us * u64::from(self.config.application.jitter_percent) / 100;
        if max_jitter_us == 0 {
            return delay_us;
        }
        delay_us - max_jitter_us + ctx.random().below_u64(2 * max_jitter_us + 1)
    }

    /// Blocks the thread until the current retry record is due, if `retry.wait` is `sleep`. Returns whether the thread
    /// sleeps.
    pub(super) fn maybe_sleep_until_due(&mut self, ctx: &mut AppCtx) -> bool {
        if !self.config.application.sleeps_until_due || self.tier() == 0 {
            return false;
        }
        let Some(headers) = self.current_record().and_then(|current| current.headers) else {
            return false;
        };
        if headers.due_us <= ctx.now() {
            return false;
        }
        self.state.back_off = Some(BackOff::UntilDue);
        self.try_in(headers.due_us - ctx.now(), ctx);
        true
    }

    /// Defers the current record before its first attempt, if necessary. If it is not due yet, its partition is paused.
    /// If an earlier record with the same key is in retry, it is forwarded to the next retry topic. Returns whether the
    /// record was deferred.
    pub(super) fn maybe_defer_record(&mut self, ctx: &mut AppCtx) -> bool {
        let Some(current) = self.current_record() else {
            return false;
        };
        // The record is being retried in place, so this is not its first attempt.
        if self.state.failed.is_some() {
            return false;
        }
        if let (ConsumerRole::Retry(_), Some(headers)) = (self.config.role, current.headers)
            && headers.due_us > ctx.now()
        {
            self.pause_here(&current, headers.due_us, PauseWhy::NotDue, ctx);
            return true;
        }

        let (original_partition, _) = current.original_position();
        // With ordered retries, `keys` has a queue of each key's records in each retry topic (tier).
        let Some(queue) = self.key_queue(&current.record, original_partition) else {
            return false;
        };
        // Drop the entries ahead of this record. They will never be read, for example because retention has deleted
        // them, and would hold up the key forever.
        ctx.downstream.keys.reach(queue, current.record.id());
        let Some(tier) = ctx.downstream.keys.follows_to(queue, current.record.id()) else {
            return false;
        };
        // The record has not failed here, so it keeps its count of attempts, and is due at once.
        let attempts = current.headers.map_or(0, |headers| headers.attempt);
        let due_us = ctx.now();
        self.forward(
            &current,
            Destination::Tier(tier),
            attempts,
            FailureWhy::Follows,
            due_us,
            ctx,
        );
        true
    }
}
