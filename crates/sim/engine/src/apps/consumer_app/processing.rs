//! Processes the records that `poll()` has returned, one after the other.

use super::ConsumerApp;
use super::downstream_call::{CallOutcome, DownstreamCall};
use super::poll::Phase;
use super::seek_back::BackOff;
use crate::apps::application::{CallName, CommitStrategy, ConsumerRole, StreamOperation};
use crate::apps::ctx::AppCtx;
use crate::base::{LeaderEpoch, Micros, Offset, PartitionId};
use crate::client::consumer::RecordRange;
use crate::log::{FailureWhy, Record, RetryHeaders};
use crate::node::{AppTimer, Bug, Shortcut};
use crate::trace::{Fact, FatalError};
use std::mem::take;
use std::slice;

/// A polled record that the application is processing, with its partition, offset and headers.
#[derive(Debug, Clone, Copy)]
pub(super) struct CurrentRecord {
    pub(super) slot: usize,
    pub(super) partition: PartitionId,
    pub(super) offset: Offset,
    pub(super) leader_epoch: LeaderEpoch,
    pub(super) record: Record,
    /// When `send()` was called for the record in its current topic.
    pub(super) sent_us: Micros,
    pub(super) headers: Option<RetryHeaders>,
}

impl CurrentRecord {
    /// Returns the first record of a range, or `None` if the batch has no record there.
    pub(super) fn first_of(run: &RecordRange) -> Option<Self> {
        Self::at(run, run.from)
    }

    /// When `send()` was called for the record in its original topic.
    pub(super) fn first_sent_us(&self) -> Micros {
        self.headers.map_or(self.sent_us, |headers| headers.sent_us)
    }

    /// Returns the record at `index` in the batch of a range, or `None` if there is none.
    pub(super) fn at(run: &RecordRange, index: u32) -> Option<Self> {
        let batch = &run.entry.batch;
        let index = index as usize;
        Some(Self {
            slot: run.slot,
            partition: run.partition,
            record: *batch.records().get(index)?,
            offset: run.entry.offset_at(index),
            leader_epoch: run.entry.leader_epoch,
            sent_us: batch.sent_us(index),
            headers: batch.headers().get(index).copied(),
        })
    }

    /// Traces a failed attempt, as the cause of the events that follow. `attempt` starts at 1.
    pub(super) fn record_failure(&self, attempt: u32, why: FailureWhy, ctx: &mut AppCtx) {
        ctx.record_as_cause(Fact::AttemptFailed {
            partition: self.partition,
            offset: self.offset,
            subject: self.record.subject,
            sequence: self.record.sequence,
            attempt,
            why,
        });
    }

    /// Returns the record's original partition and offset, from before it was first forwarded to another topic.
    pub(super) fn original_position(&self) -> (PartitionId, Offset) {
        let here = (self.partition, self.offset);
        self.headers.map_or(here, |h| (h.original_partition, h.original_offset))
    }
}

impl ConsumerApp {
    /// Processes the polled records, as far as possible without waiting.
    pub(super) fn work(&mut self, ctx: &mut AppCtx) {
        while self.phase() == Phase::Processing {
            // A client library without a heartbeat thread sends its heartbeats between two records.
            if self.consumer.maybe_stop_for_heartbeat() {
                return;
            }
            if self.state.work.is_empty() {
                return self.flush_and_commit();
            }

            // After a failure, the thread sleeps before it tries the record again.
            if let Some(BackOff::Due(wait_us)) = self.state.back_off {
                self.state.back_off = Some(BackOff::Sleeping);
                return self.try_in(wait_us, ctx);
            }
            // The consumer of the DLQ does not process its records, but sends them back to their topic.
            if self.config.role == ConsumerRole::DeadLetter {
                self.redrive_polled(ctx);
                continue;
            }
            // If records can fail in this setup, the current one may have to wait: for its retry time, or behind
            // another.
            if self.may_hold_up_record(ctx) {
                if self.maybe_sleep_until_due(ctx) {
                    return;
                }
                // Both take the current record out of the work, so go on with the next one.
                if self.maybe_wait_behind_unreadable(ctx) || self.maybe_defer_record(ctx) {
                    continue;
                }
            }

            // Processing is a call to the downstream service. If it takes time, its timer continues the work.
            self.state.call = DownstreamCall::until(ctx.now() + self.next_call_us(ctx));
            if !self.continue_call(ctx) {
                return;
            }
        }
    }

    /// The processing time of the thread's next call.
    pub(super) fn next_call_us(&self, ctx: &AppCtx) -> Micros {
        self.call_us(self.batch().map(|current| current.record), ctx)
    }

    /// Schedules the next attempt at the current record.
    pub(super) fn try_in(&mut self, after_us: Micros, ctx: &mut AppCtx) {
        self.state.timer += 1;
        ctx.timer_in(after_us, AppTimer::Processed(self.state.timer));
    }

    /// Handles the expiry of the thread's timer with this `number`, which ends a record's processing time or a sleep. A
    /// timer that a later one has replaced is ignored.
    pub(super) fn on_processed(&mut self, number: u32, ctx: &mut AppCtx) {
        if number != self.state.timer || self.phase() != Phase::Processing {
            return;
        }
        if self.is_stalled() {
            // The application hangs. Keep the timer, so that the record is finished when it resumes.
            self.state.pace.done = Some(number);
        } else if self.state.back_off == Some(BackOff::Sleeping) {
            // The sleep after a failure is over, so the failed record is fetched again.
            self.seek_back(ctx);
            self.work(ctx);
        } else if self.state.back_off == Some(BackOff::UntilDue) {
            // A record of a retry topic has become due.
            self.state.back_off = None;
            self.work(ctx);
        } else if !self.state.work.is_empty() && self.continue_call(ctx) {
            self.work(ctx);
        }
    }

    /// Continues the thread's call to the downstream service, for the current record or batch, and handles its outcome.
    /// Returns whether it is over, and the application continues immediately.
    fn continue_call(&mut self, ctx: &mut AppCtx) -> bool {
        let mut call = take(&mut self.state.call);
        // If the call is not over yet, set a timer for its end.
        if !self.advance(&mut call, self.batch_len(), ctx) {
            self.state.call = call;
            self.try_in(call.until_us.saturating_sub(ctx.now()), ctx);
            return false;
        }
        let Some(first) = self.current_record() else {
            return true;
        };

        let batch: Vec<CurrentRecord>;
        let records = if self.has_batches() {
            batch = self.batch().collect();
            &batch
        } else {
            slice::from_ref(&first)
        };
        match self.outcome_of(records, ctx) {
            CallOutcome::Succeeded => {
                self.forget_failures(&first);
                // Take as many records from the front of the unprocessed ones as the call had.
                for _ in records {
                    if let Some(done) = self.take_done(ctx) {
                        self.process(&done, ctx);
                    }
                }
                // `false` if an injected crash strikes after the record.
                self.survives_record(ctx)
            }
            CallOutcome::Failed(why) => self.fail(first, why, ctx),
            CallOutcome::Interrupted => false,
        }
    }

    /// Removes a record that has succeeded from the unprocessed ones. The rest of its range comes with it if nothing
    /// can happen between two records.
    fn take_done(&mut self, ctx: &mut AppCtx) -> Option<RecordRange> {
        let application = &self.config.application;
        let takes_no_time = self.usual_record_us() == 0
            && application.call_us == 0
            && application.slow_records.is_none()
            && ctx.downstream.config.lock_us == 0
            && ctx.downstream.config.delay_us == 0;
        // Taking the whole range is only an optimisation, so `shortcuts` is asked last whether this run allows it.
        let is_whole = takes_no_time
            && !self.has_batches()
            && !self.may_hold_up_record(ctx)
            && !self.has_step_after_record(ctx)
            && !self.consumer().config().heartbeats_between_records
            && ctx.shortcuts.take(Shortcut::WholeRange);
        if is_whole {
            self.state.work.pop_front()
        } else {
            self.take_one()
        }
    }

    /// Whether a record may have to wait, or may fail.
    pub(super) fn may_hold_up_record(&self, ctx: &AppCtx) -> bool {
        self.config.role != ConsumerRole::Main || self.config.has_registry || !ctx.downstream.is_failure_free()
    }

    /// Whether the application does more with a record than to apply its effect.
    fn has_step_after_record(&self, ctx: &AppCtx) -> bool {
        self.has_results(ctx)
            || self.commits_by_itself(CommitStrategy::EachRecord)
            || self.state.transform.maybe_crash_after.is_some()
    }

    fn has_results(&self, ctx: &AppCtx) -> bool {
        self.config.application.stream.operation != StreamOperation::None
            || ctx.downstream.migration.is_some()
            || self.guarantee().is_some()
    }

    /// Finishes a processed record, unless a crash is injected at this point. Returns whether the process is still
    /// alive.
    pub(super) fn survives_record(&mut self, ctx: &mut AppCtx) -> bool {
        if !self.has_step_after_record(ctx) {
            return true;
        }
        if self.maybe_crash_after(CallName::Process, ctx) {
            return false;
        }
        self.after_record();
        true
    }

    /// Removes the current record from the unprocessed ones, and returns it as a range of one record.
    pub(super) fn take_one(&mut self) -> Option<RecordRange> {
        let run = self.state.work.front_mut()?;
        let record = RecordRange {
            to: run.from + 1,
            ..run.clone()
        };
        run.follows = run.entry.offset_at(run.from as usize) + 1;
        run.from += 1;
        if run.from == run.to {
            self.state.work.pop_front();
        }
        Some(record)
    }

    /// Returns the first unprocessed record of the poll, or `None` if all are done.
    pub(super) fn current_record(&self) -> Option<CurrentRecord> {
        CurrentRecord::first_of(self.state.work.front()?)
    }

    /// Called after each finished record. Starts a commit with `CommitStrategy::EachRecord`.
    pub(super) fn after_record(&mut self) {
        if self.commits_by_itself(CommitStrategy::EachRecord) {
            self.flush_and_commit();
        }
    }

    /// Forgets the failed attempts in the partition of a record that has succeeded.
    pub(super) fn forget_failures(&mut self, current: &CurrentRecord) {
        self.state.failed = None;
        let stopped = &mut self.state.stopped;
        // If the poll is repeated, the records in front of the failing one succeed between its attempts.
        if !self.config.application.repeats_poll() || stopped.attempts(current.partition, current.offset).is_some() {
            stopped.passed(current.partition);
        }
    }

    /// Crashes the process because of a poison pill, and traces that record as the cause.
    pub(super) fn die_of(&mut self, current: &CurrentRecord, ctx: &mut AppCtx) {
        ctx.record_as_cause(Fact::ApplicationCrashed {
            partition: current.partition,
            offset: current.offset,
            subject: current.record.subject,
            sequence: current.record.sequence,
        });
        ctx.fatal_error(FatalError::Record(current.partition, current.offset));
        self.die(ctx);
    }

    /// Marks each record of the range as processed: traces it, stores its offset, applies its effect, and passes it on
    /// to the output, if any. This is a hot path, which runs up to a million times.
    pub(super) fn process(&mut self, range: &RecordRange, ctx: &mut AppCtx) {
        let partition = range.partition;
        let batch = &range.entry.batch;
        let batch_age_us = ctx.now().saturating_sub(batch.base_timestamp_us);
        let first = range.entry.offset_at(range.from as usize);
        let mut offset = first;
        let counts_by_key = ctx.counts_partials();
        let records = range.records();
        let headers = batch.headers();

        for (index, record) in (range.from as usize..).zip(records) {
            // The latency of a retried record counts from its `send()` to the original topic.
            let latency_us = match headers.get(index) {
                Some(headers) => ctx.now().saturating_sub(headers.sent_us),
                None => batch_age_us.saturating_sub(u64::from(record.timestamp_delta_us)),
            };
            ctx.record_inlined(Fact::RecordProcessed {
                partition,
                offset,
                subject: record.subject,
                sequence: record.sequence,
                latency_us,
            });
            if counts_by_key {
                ctx.count_partial(partition, record);
            }
            offset += 1;
        }
        if self.config.application.slow_records.is_some() {
            self.count_slow_records(records, ctx);
        }

        self.consumer.store_offset(range.slot, offset, range.entry.leader_epoch);

        // Apply the effects to the topic's sink. For the ledger, note the records and their offsets as handled.
        let subscription = self.consumer.topic_index(partition.topic);
        let skips_dedup = ctx.has_bug(Bug::DedupForgets);
        ctx.downstream.apply(subscription, records, skips_dedup);
        ctx.downstream.handled.finish(records);
        ctx.downstream
            .handled
            .processed(partition, range.entry.leader_epoch, first..offset);

        if !self.has_results(ctx) {
            return;
        }
        // `operate` runs the stream operation, and reports the records to a migration from a queue. Without an
        // operation, they go straight to the output topic. `guarantee` is `None` if there is no such topic.
        let operation = self.config.application.stream.operation;
        if operation != StreamOperation::None || ctx.downstream.migration.is_some() {
            self.operate(partition, range, ctx);
        }
        if operation == StreamOperation::None && self.guarantee().is_some() {
            self.write_results(partition, records, ctx);
        }
    }
}
