//! An application that consumes, transforms and produces: it writes a result to `output.topic` for each record.
//!
//! Its thread makes one call of its producer after the other. With exactly-once these are `beginTransaction`, `send`,
//! `sendOffsetsToTransaction` and `commitTransaction` for each poll. Otherwise it flushes, and then commits its
//! offsets. The same producer writes its retries and dead letters, and the consumers of its retry topics do all this,
//! too.

use super::ConsumerApp;
use super::poll::Phase;
use crate::apps::application::{CallName, Guarantee};
use crate::apps::ctx::AppCtx;
use crate::base::{ErrorCode, NodeId, OffsetAndMetadata, PartitionId};
use crate::local_call::{Exception, LocalCall, Partitioning, ProducerCall, ThrownException};
use crate::log::Record;
use crate::node::AppTimer;
use crate::trace::{Fact, FatalError};
use crate::wire::OffsetCommitRequest;

/// The state of a consume-transform-produce loop between the producer calls of one poll.
#[derive(Debug, Clone, Default)]
pub(super) struct Transform {
    /// The next call, which the thread makes as soon as it runs.
    next: Option<ProducerCall>,
    /// Whether a result of this poll could not be stored.
    pub(super) has_failed: bool,
    /// Whether a transaction has begun. With Kafka Streams, it spans several polls.
    is_in_transaction: bool,
    /// Whether the application shuts down after this poll.
    pub(super) gives_up: bool,
    /// The rows of the outbox that are being published.
    publishing: Vec<(PartitionId, Record)>,
    /// The offsets in the current transaction.
    offsets: Vec<(PartitionId, OffsetAndMetadata)>,
    /// The call after which the process is killed.
    pub(super) maybe_crash_after: Option<CallName>,
}

impl ConsumerApp {
    /// Returns `processing.guarantee`, or `None` if the application has no output topic.
    #[inline]
    pub(super) fn guarantee(&self) -> Option<Guarantee> {
        let application = &self.config.application;
        application.has_output().then_some(application.guarantee)
    }

    /// Calls `initTransactions()` at the start, if the application uses exactly-once. The application polls only after
    /// that call has returned.
    pub(super) fn start_transform(&mut self, ctx: &AppCtx) {
        if self.guarantee() == Some(Guarantee::ExactlyOnce) {
            self.consumer.reset_poll_timer(ctx.now());
            self.call_next(ProducerCall::Init);
        }
    }

    /// Begins a transaction after `poll()` has returned records, if one is needed. Returns whether the application may
    /// process them at once.
    pub(super) fn begin_transform(&mut self, ctx: &mut AppCtx) -> bool {
        if self.maybe_crash_after(CallName::Poll, ctx) {
            return false;
        }
        if self.guarantee() == Some(Guarantee::ExactlyOnce) && !self.state.transform.is_in_transaction {
            self.call_next(ProducerCall::Begin);
            return false;
        }
        true
    }

    /// Writes the results of processed records.
    #[cold]
    pub(super) fn write_results(&mut self, from: PartitionId, records: &[Record], ctx: &mut AppCtx) {
        for record in records {
            if self.guarantee() == Some(Guarantee::Outbox) {
                let input = self.consumer.topic_index(from.topic);
                ctx.downstream.outbox.insert(input, from, *record);
                if self.config.application.forwards_records() {
                    ctx.downstream.outbox.take_over(from, record);
                }
            } else {
                self.send_result((from, Partitioning::Index(from.index)), *record, None, ctx);
            }
        }
    }

    /// Handles a failed write to the output topic. If the topic can never accept the record, the application shuts down
    /// after this poll, as in Kafka Streams; after other errors it retries. Kafka Streams also shuts down for a missing
    /// permission, whatever its exception handler says.
    pub(super) fn on_result_failed(&mut self, exception: Exception, ctx: &mut AppCtx) {
        // This delays the next `poll()` only after an authentication or authorization error.
        self.pause_after(exception.code(), ctx);
        let is_refused = exception.code().is_auth_error() && self.is_kafka_streams();
        let transform = &mut self.state.transform;
        transform.has_failed = true;
        let is_invalid = matches!(
            exception.code(),
            ErrorCode::InvalidRecord | ErrorCode::InvalidTimestamp | ErrorCode::MessageTooLarge
        );
        if (is_invalid || is_refused) && !transform.gives_up {
            transform.gives_up = true;
            ctx.fatal_error(FatalError::ResultRefused(exception.name()));
            ctx.record(Fact::CallThrew {
                call: "send",
                exception: exception.name(),
            });
        }
    }

    /// Schedules the next producer call, which `run_thread` then makes.
    pub(super) fn call_next(&mut self, call: ProducerCall) {
        self.set_phase(Phase::Producing);
        self.state.transform.next = Some(call);
    }

    /// Makes the scheduled producer call, if there is one. With an outbox, a flush first publishes the pending rows.
    pub(super) fn call_producer(&mut self, ctx: &mut AppCtx) {
        let Some(call) = self.state.transform.next.take() else {
            return;
        };
        if call == ProducerCall::Flush && self.guarantee() == Some(Guarantee::Outbox) {
            let mut rows = ctx.downstream.outbox.rows().to_vec();
            // Each consumer publishes only the rows that came from the partitions it owns.
            rows.retain(|(from, _)| self.consumer.slot(*from).is_some());
            for (from, record) in &rows {
                self.send_result((*from, Partitioning::Index(from.index)), *record, None, ctx);
            }
            // The rows are deleted from the outbox once the flush has succeeded.
            self.state.transform.publishing = rows;
        }
        // The relay is the producer inside this consumer's process.
        let relay = NodeId::Relay(ctx.me().number());
        ctx.hand_over(relay, LocalCall::Call(call));
    }

    /// Continues the application after a producer call has returned or thrown.
    #[inline(never)]
    pub(super) fn on_returned(&mut self, call: ProducerCall, result: Result<(), ThrownException>, ctx: &mut AppCtx) {
        // A fatal authentication or authorization error ends Kafka Streams. Any other counts as a failed write.
        if let Err(thrown) = result {
            let error = thrown.cause.unwrap_or(thrown.class).code();
            if error.is_auth_error() && thrown.is_fatal && self.is_kafka_streams() {
                return self.give_up(FatalError::ResultRefused(error.name()), ctx);
            } else if error.is_auth_error() {
                self.on_result_failed(Exception::Of(error), ctx);
            }
        }

        // Take the next step of begin, flush, send offsets and commit, unless a crash is injected after this one. After
        // an exception, `remedy` is the call that recovers: a retry, an abort or a new producer.
        match (call, result) {
            (call, Err(thrown)) => match thrown.remedy(call) {
                // Without this backoff, two instances with the same transactional id would fence each other endlessly.
                ProducerCall::Reopen => ctx.timer_in(self.consumer.config().retry_backoff_max_us, AppTimer::Reopen),
                remedy => self.call_next(remedy),
            },
            (ProducerCall::Begin, _) if !self.maybe_crash_after(CallName::Begin, ctx) => {
                self.state.transform.is_in_transaction = true;
                self.set_phase(Phase::Processing);
                self.work(ctx);
            }
            (ProducerCall::Flush, _) if !self.maybe_crash_after(CallName::Send, ctx) => self.on_flushed(ctx),
            (ProducerCall::SendOffsets(_), _) if !self.maybe_crash_after(CallName::SendOffsets, ctx) => {
                self.call_next(ProducerCall::Commit);
            }
            (ProducerCall::Commit, _) if !self.maybe_crash_after(CallName::Commit, ctx) => {
                self.state.transform.is_in_transaction = false;
                self.consumer
                    .note_committed(&std::mem::take(&mut self.state.transform.offsets));
                self.consumer.enter_poll();
            }
            // Each of these aborts any open transaction, so the records since the last commit are processed again.
            (ProducerCall::Init | ProducerCall::Reopen | ProducerCall::Abort, _) => self.return_to_committed(),
            _ => {} // The process is dead.
        }
    }

    /// Commits the processed offsets after the producer's `flush()`: in the transaction with exactly-once, and
    /// otherwise with the consumer. If a write has failed, the application returns to its committed offsets instead.
    fn on_flushed(&mut self, ctx: &mut AppCtx) {
        let transform = &mut self.state.transform;
        let has_failed = transform.has_failed;
        let published = std::mem::take(&mut transform.publishing);

        if self.guarantee() == Some(Guarantee::ExactlyOnce) {
            let is_member = self.consumer.generation().is_some();
            // A consumer that has dropped out of its group may no longer commit for its partitions.
            if has_failed || !is_member {
                return self.call_next(ProducerCall::Abort);
            }
            let processed = self.take_processed();
            self.state.transform.offsets = self.consumer.with_epochs(processed);
            let request = OffsetCommitRequest {
                offsets: self.state.transform.offsets.clone(),
                ..self.consumer.group_metadata()
            };
            return self.call_next(ProducerCall::SendOffsets(Box::new(request)));
        }
        if has_failed {
            return self.return_to_committed();
        }

        // The flush has stored the rows that were published from the outbox, if there is one.
        ctx.downstream.outbox.delete(&published);
        if self.state.sending.is_empty() {
            self.commit_processed();
        } else {
            // A retry record or dead letter has failed during the flush, and is being resent.
            self.call_next(ProducerCall::Flush);
        }
    }

    /// Seeks back to the committed offsets and drops the state, because the results since then do not count.
    fn return_to_committed(&mut self) {
        self.state.work.clear();
        self.state.transform.has_failed = false;
        self.state.transform.is_in_transaction = false;
        self.state.interval.due_us = None;
        self.state.stores.clear();
        self.state.sending.clear();
        self.consumer.seek_to_committed();
        self.consumer.enter_poll();
        if self.state.transform.gives_up {
            self.close();
        }
    }

    /// Kills the process if a user has requested a crash after `call`. Returns whether the process was killed.
    #[inline]
    pub(super) fn maybe_crash_after(&mut self, call: CallName, ctx: &mut AppCtx) -> bool {
        let dies = self.state.transform.maybe_crash_after == Some(call);
        if dies {
            ctx.record_as_cause(Fact::KilledAfter { call: call.name() });
            self.die(ctx);
        }
        dies
    }
}
