//! The application's loop: it polls, processes record after record, and commits.

use super::blocked_partitions::BlockedPartitions;
use super::downstream_call::DownstreamCall;
use super::forwarding::ForwardedRecords;
use super::interval_commit::IntervalCommit;
use super::pace::ProcessingSpeed;
use super::redrive::Redrive;
use super::restore::Restoring;
use super::seek_back::BackOff;
use super::transform::Transform;
use super::workers::Workers;
use super::{ConsumerApp, FailedRetryWrite, StateStore};
use crate::apps::application::{CallName, CommitStrategy, ConsumerRole, Guarantee};
use crate::apps::ctx::AppCtx;
use crate::base::{Micros, Offset, PartitionId, TopicId};
use crate::client::consumer::{Call, RecordRange};
use crate::local_call::ProducerCall;
use crate::trace::FatalError;
use crate::wire::Schema;
use std::collections::VecDeque;

/// The current step of the application's thread.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum Phase {
    /// The thread is in `poll()`.
    Polling,
    /// Processes the records of the last poll.
    #[default]
    Processing,
    /// The thread waits until its retry records and dead letters are acknowledged (`KafkaProducer.flush`). Only then
    /// may it commit.
    Flushing,
    /// The thread is blocked in a call to the producer that writes the results.
    Producing,
    /// The thread is in `commitSync()`.
    Committing,
    /// Waits for a heartbeat between two records.
    Heartbeating,
}

/// The in-memory state of the application's process. It holds at most `max.poll.records` records. The records of
/// workers have a bound of their own.
#[derive(Debug, Clone, Default)]
pub(super) struct AppState {
    /// The phase of the thread while it is not inside a consumer call.
    own_phase: Phase,
    /// The polled records that are not processed yet.
    pub(super) work: VecDeque<RecordRange>,
    /// The call that the thread itself makes.
    pub(super) call: DownstreamCall,
    pub(super) workers: Workers,
    /// The version of the consumer's assignment that the slots in `work` refer to.
    pub(super) assignment: u32,
    /// Number of the current timer. Older timers are ignored.
    pub(super) timer: u32,
    /// The partitions of this poll, each with its processed offset at the last commit.
    pub(super) polled: Vec<(PartitionId, Offset)>,
    /// The number of failed in-place attempts at the current record, and the time of the first failure.
    pub(super) failed: Option<(u32, Micros)>,
    /// The thread's wait before an attempt: between a failure and the seek back, or until a retry record is due.
    pub(super) back_off: Option<BackOff>,
    /// The id of the last `send()`.
    pub(super) last_ticket: u32,
    pub(super) sending: ForwardedRecords,
    /// The records whose retry write has failed, at most one for each partition. The consumer may have moved past them
    /// by now.
    pub(super) failed_retry_writes: Vec<FailedRetryWrite>,
    pub(super) stopped: BlockedPartitions,
    pub(super) redrive: Redrive,
    pub(super) pace: ProcessingSpeed,
    pub(super) transform: Transform,
    pub(super) interval: IntervalCommit,
    pub(super) stores: Vec<StateStore>,
    pub(super) restoring: Option<Box<Restoring>>,
    /// The deserializer's cache of schemas, by schema id.
    pub(super) schemas: Vec<(u8, Schema)>,
    /// The pairs of topic and schema id that the deserializer has already looked up.
    pub(super) schema_topics: Vec<(TopicId, u8)>,
    /// The topic and schema id of the pending request to the schema registry.
    pub(super) awaited_schema: Option<(TopicId, u8)>,
    /// The earliest time of the next `poll()`, after an authorization or authentication error.
    pub(super) next_poll_us: Micros,
    /// Whether the application got SIGTERM, and finishes its poll first.
    pub(super) is_stopping: bool,
}

impl ConsumerApp {
    pub(super) fn phase(&self) -> Phase {
        match self.consumer.call() {
            Some(Call::Poll) => Phase::Polling,
            Some(Call::CommitSync) => Phase::Committing,
            Some(Call::Heartbeat) => Phase::Heartbeating,
            None => self.state.own_phase,
        }
    }

    pub(super) fn set_phase(&mut self, phase: Phase) {
        self.state.own_phase = phase;
        self.consumer.set_call(match phase {
            Phase::Polling => Some(Call::Poll),
            Phase::Committing => Some(Call::CommitSync),
            Phase::Heartbeating => Some(Call::Heartbeat),
            Phase::Processing | Phase::Flushing | Phase::Producing => None,
        });
    }

    /// Returns from the current consumer call, so that the thread continues in the application's code.
    pub(super) fn return_from_call(&mut self, ctx: &mut AppCtx) {
        self.state.own_phase = Phase::Processing;
        self.consumer.return_from_call(ctx);
    }

    /// Continues `poll()`, or `close()` once the application has stopped. Records that take no time and need no commit
    /// are done at once, and the next `poll()` follows.
    pub(super) fn poll(&mut self, ctx: &mut AppCtx) {
        while self.prepare_poll(ctx) {
            if self.has_workers() {
                return self.poll_for_workers(ctx);
            }
            // The consumer of the DLQ reads only while a redrive is requested.
            if self.config.role == ConsumerRole::DeadLetter && !self.continue_redrive(ctx) {
                return;
            }

            let max_records = self.max_poll_records();
            let stream = &self.config.application.stream;
            let work = &mut self.state.work;
            // A Kafka Streams task with several input topics takes their records in timestamp order (KIP-353).
            let has_records = if stream.is_kafka_streams() && self.consumer.config().topics.len() > 1 {
                let max_idle_us = stream.max_idle.0;
                self.consumer.poll_by_timestamp((max_records, max_idle_us), work, ctx)
            } else {
                self.consumer.poll_records(max_records, work, ctx)
            };
            self.handle_events(ctx);

            if has_records {
                self.start_processing(ctx);
            } else if self.catch_up() {
                // The poll has only passed offsets without records, such as transaction markers. Commit them.
                self.commit_deferred(ctx);
            }
            if !has_records || self.phase() != Phase::Polling || self.consumer.is_closed() {
                return;
            }
        }
    }

    /// Polls as many records as the workers have capacity for, and then commits what they have finished.
    fn poll_for_workers(&mut self, ctx: &mut AppCtx) {
        loop {
            // An application that waits for its workers before it stops has paused all its partitions.
            let capacity = if self.state.is_stopping {
                0
            } else {
                self.state.workers.free_capacity()
            };
            let max_records = self.max_poll_records().min(capacity);
            let has_records = self.consumer.poll_records(max_records, &mut self.state.work, ctx);
            self.handle_events(ctx);
            // An injected crash can strike here, right after `poll()` has returned records.
            if !has_records || self.maybe_crash_after(CallName::Poll, ctx) {
                break;
            }
            self.give_to_workers(ctx);
        }
        if self.consumer.is_open() {
            // Count the offsets without records as processed, and commit what a rebalance has delayed.
            self.catch_up();
            self.commit_deferred(ctx);
        }
    }

    /// Continues the wait for a heartbeat between two records. Returns whether the thread is still waiting. A member
    /// that must rejoin commits what it has processed, and drops the other records.
    pub(super) fn awaits_heartbeat(&mut self, ctx: &mut AppCtx) -> bool {
        let Some(may_continue) = self.consumer.continue_heartbeat(ctx) else {
            return true;
        };
        if !may_continue {
            self.put_back();
        }
        self.set_phase(Phase::Processing);
        self.work(ctx);
        false
    }

    /// Runs the first part of `poll()`: group membership, fetch positions and state restores. Returns whether `poll()`
    /// may return records now.
    fn prepare_poll(&mut self, ctx: &mut AppCtx) -> bool {
        if self.state.is_stopping && self.maybe_leave_loop(ctx) {
            return false;
        }
        // `poll()` throws an authorisation or authentication error, or the application backs off after one.
        if !self.may_poll(ctx) {
            return false;
        }
        if self.is_kafka_streams() && self.maybe_begin_commit(ctx) {
            return false;
        }
        // The application has begun to close the consumer, so continue that instead.
        if !self.consumer.is_open() {
            self.consumer.close(ctx);
            return false;
        }

        let may_read = self.consumer.poll_group(ctx);
        if self.consumer.is_refused() {
            // The group phase has met an authorization error. Start again, so that `may_poll` throws it.
            return self.prepare_poll(ctx);
        }
        // Adapt the unprocessed records to a new assignment, and count the offsets without records as processed.
        self.follow_assignment();
        self.catch_up();
        if !may_read {
            return false;
        }
        // First commit the offsets that a rebalance has delayed. With workers, `poll_for_workers` does that.
        if !self.has_workers() && self.commit_deferred(ctx) {
            return false;
        }

        if let Err(partition) = self.consumer.poll_positions(ctx) {
            self.on_no_offset(partition, ctx);
        }
        if !self.consumer.is_open() {
            self.consumer.close(ctx); // `poll()` has thrown, and the application closes the consumer.
            return false;
        }
        if self.phase() != Phase::Polling {
            return false; // `poll()` has thrown, and the application's thread has ended.
        }

        // A stream application first checks its internal topics and restores its state. A failed check closes it.
        let has_internal_topics = self.config.application.stream.is_stateful() || !self.config.repartitions.is_empty();
        if has_internal_topics && self.maybe_restore(ctx) {
            if !self.consumer.is_open() {
                self.consumer.close(ctx);
            }
            return false;
        }
        true
    }

    /// Handles a `NoOffsetForPartitionException` from `poll()`. A well-written application closes its consumer.
    /// Otherwise the member stays, sends heartbeats and reads nothing until `max.poll.interval.ms` has passed.
    fn on_no_offset(&mut self, partition: PartitionId, ctx: &mut AppCtx) {
        if self.by_hand.is_some() {
            self.throw_for_reset(partition, ctx);
        } else if self.config.application.closes_on_exception {
            ctx.fatal_error(FatalError::NoOffset(partition));
            self.close();
        } else {
            self.return_from_call(ctx);
        }
    }

    /// Counts the skipped offsets at the end of the last poll as processed. Returns whether they have to be committed.
    fn catch_up(&mut self) -> bool {
        let commits = self.config.application.commits_position
            && !self.consumer.config().auto_commit
            && self.config.role == ConsumerRole::Main
            && self.guarantee() != Some(Guarantee::ExactlyOnce);
        self.consumer.store_skipped_offsets(commits)
    }

    /// Returns from a `poll()` with records, and begins to process them.
    fn start_processing(&mut self, ctx: &mut AppCtx) {
        // A console consumer only prints the records, and one that is driven manually hands them to its caller.
        if self.config.printing.is_some() {
            return self.print(ctx);
        }
        if self.hand_out(ctx) {
            return;
        }
        self.return_from_call(ctx);
        // A backoff from an earlier poll does not apply to these records.
        self.state.back_off = None;

        // The next commit covers the partitions of this poll. Their offsets advance as records are processed.
        let stored = |run: &RecordRange| (run.partition, self.consumer.stored_offset(run.slot));
        self.state.polled.clear();
        self.state.polled.extend(self.state.work.iter().map(stored));
        self.state.polled.dedup();

        if self.is_kafka_streams() {
            self.schedule_commit(ctx.now());
        }
        // Stop here if the thread must first wait for `beginTransaction()`, or has crashed.
        if !self.begin_transform(ctx) {
            return;
        }
        if self.commits_by_itself(CommitStrategy::BeforeProcessing) {
            self.commit_positions();
        } else {
            self.work(ctx);
        }
    }

    /// Starts the commit of the processed offsets, once all forwarded records are acknowledged. Called when the records
    /// of the poll are finished or dropped, or after each record with `CommitStrategy::EachRecord`.
    pub(super) fn flush_and_commit(&mut self) {
        if self.is_kafka_streams() {
            // Kafka Streams commits at an interval, when it polls.
            self.consumer.enter_poll();
        } else if self.guarantee().is_some() {
            // The application has an output topic. Its results must be written before the commit.
            self.call_next(ProducerCall::Flush);
        } else if !self.state.sending.is_empty() {
            self.set_phase(Phase::Flushing);
        } else if self.config.role == ConsumerRole::DeadLetter {
            self.commit_redriven();
        } else if self.consumer.config().auto_commit
            || self.config.application.commit == CommitStrategy::BeforeProcessing
        {
            // There is nothing to commit here: the consumer does so by itself, or it was done before the processing.
            let is_done = self.state.work.is_empty();
            self.set_phase(if is_done { Phase::Polling } else { Phase::Processing });
        } else {
            self.commit_processed();
        }
    }

    /// Drops the unprocessed records when the application stops. They are not processed after a pending flush or
    /// commit, either.
    pub(super) fn stop_processing(&mut self) {
        self.state.work.clear();
        self.state.workers.clear();
        self.state.failed = None;
        if self.phase() == Phase::Processing {
            self.flush_and_commit();
        }
    }
}
