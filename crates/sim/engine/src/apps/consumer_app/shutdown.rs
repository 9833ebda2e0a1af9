//! A clean stop (SIGTERM). The application's shutdown hook sets a flag and calls `wakeup()`, as in the documentation of
//! `KafkaConsumer`. So the loop finishes the records of its poll, and closes the consumer instead of polling again.
//!
//! It does not wait for a record that fails or hangs. It seeks back to that record, so that the next owner reads it.

use super::ConsumerApp;
use super::poll::Phase;
use crate::apps::application::{CommitStrategy, ConsumerRole};
use crate::apps::ctx::AppCtx;
use crate::base::{Offset, PartitionId};

impl ConsumerApp {
    /// Handles the signal to stop.
    pub(super) fn on_stop_signal(&mut self) {
        // The others commit only what they have processed, and leave the rest to the next owner.
        let has_poll_loop = self.by_hand.is_none()
            && self.config.printing.is_none()
            && self.config.role != ConsumerRole::DeadLetter
            && !self.is_kafka_streams();
        if has_poll_loop && self.config.application.finishes_poll {
            self.state.is_stopping = true;
        } else {
            self.close();
        }
    }

    /// Interrupts the thread of a stopping application, unless it is making a first attempt at a record. So the stop
    /// does not wait for a retry, a backoff, a schema or a hang. Returns whether it did.
    pub(super) fn maybe_interrupt(&mut self, ctx: &mut AppCtx) -> bool {
        let state = &self.state;
        let is_held_up = state.work.is_empty()
            || state.failed.is_some()
            || state.back_off.is_some()
            || state.awaited_schema.is_some()
            || self.is_stalled();
        if !is_held_up || self.phase() != Phase::Processing || !self.consumer.is_open() {
            return false;
        }

        // A new number makes the running timer stale.
        self.state.timer += 1;
        // Abandon the rest of the poll, and commit only what is processed.
        self.state.failed = None;
        self.seek_back(ctx);
        self.flush_and_commit();
        true
    }

    /// Closes a stopping application instead of its next `poll()`, once its workers are done or stuck. Returns whether
    /// it has begun a last `commitSync()`.
    #[cold]
    pub(super) fn maybe_leave_loop(&mut self, ctx: &mut AppCtx) -> bool {
        if !self.consumer.is_open() {
            return false;
        }
        if self.state.workers.are_making_progress() && !self.is_stalled() {
            return false;
        }

        // Seek back to the unfinished records, so that the last commit does not cover them.
        self.give_back(ctx);
        // Let auto-commit cover the last poll too. In franz-go, `Close` leaves it out, so the application calls
        // `CommitUncommittedOffsets`.
        self.consumer.note_polled();
        let offsets = self.last_offsets();
        self.close();
        let commits = !offsets.is_empty();
        if commits {
            self.consumer.commit_sync(offsets);
        }
        commits
    }

    /// Closes a stopping application at once if its `poll()` waits for the metadata of a topic, which may never come.
    #[cold]
    pub(super) fn maybe_close_without_topics(&mut self, ctx: &mut AppCtx) {
        if self.consumer.is_open() && !self.consumer.has_topics() {
            self.give_back(ctx);
            self.close();
        }
    }

    /// Seeks back to the unfinished records, also to those of the workers.
    fn give_back(&mut self, ctx: &mut AppCtx) {
        self.state.work.extend(self.state.workers.unfinished().cloned());
        for run in &mut self.state.work {
            run.slot = self.consumer.slot(run.partition).unwrap_or(run.slot);
        }
        self.seek_back(ctx);
    }

    /// The processed offsets of the partitions whose commit is overdue, or has run ahead of the work.
    fn last_offsets(&mut self) -> Vec<(PartitionId, Offset)> {
        let commits_ahead =
            self.consumer.config().commits_unfinished() || self.commits_by_itself(CommitStrategy::BeforeProcessing);
        if !commits_ahead {
            return self.consumer.deferred_offsets();
        }
        // A transaction marker after the last record is no unfinished work.
        self.consumer.store_skipped_offsets(false);
        let positioned = self.consumer.owned().filter(|owned| owned.has_position);
        let ahead = positioned.filter(|owned| owned.committed.is_some_and(|committed| committed > owned.processed));
        ahead.map(|owned| (owned.partition, owned.processed)).collect()
    }
}
