//! The application's commits. It commits the partitions of its last poll (`commitSync(offsets)`), not all that it owns:
//! after all records of the poll, after each record, or before any of them (`commit`).

use super::ConsumerApp;
use super::poll::Phase;
use crate::apps::application::{CommitStrategy, ConsumerRole};
use crate::apps::ctx::AppCtx;
use crate::base::{Offset, PartitionId};
use crate::client::consumer::CommitResult;

impl ConsumerApp {
    /// Whether the application uses this commit strategy. Always false with `enable.auto.commit`.
    pub(super) fn commits_by_itself(&self, strategy: CommitStrategy) -> bool {
        !self.consumer.config().auto_commit && self.config.application.commit == strategy
    }

    /// Returns the processed offsets to commit: those of this poll's partitions that have advanced since the last call.
    /// With Kafka Streams, returns all uncommitted ones.
    pub(super) fn take_processed(&mut self) -> Vec<(PartitionId, Offset)> {
        if self.is_kafka_streams() {
            return self.uncommitted_offsets();
        }
        let mut offsets = Vec::new();
        for (partition, last_taken) in &mut self.state.polled {
            let Some(slot) = self.consumer.slot(*partition) else {
                continue;
            };
            let processed = self.consumer.stored_offset(slot);
            if processed != *last_taken {
                *last_taken = processed;
                offsets.push((*partition, processed));
            }
        }
        offsets
    }

    /// Starts a commit of the processed records of this poll.
    pub(super) fn commit_processed(&mut self) {
        let offsets = self.take_processed();
        self.consumer.commit_sync(offsets);
    }

    /// Starts a commit of all records of this poll, before any of them is processed.
    pub(super) fn commit_positions(&mut self) {
        let ends = self.state.polled.iter().filter_map(|(partition, _)| {
            let slot = self.consumer.slot(*partition)?;
            Some((*partition, self.consumer.position(slot)))
        });
        self.consumer.commit_sync(ends.collect());
    }

    /// Commits the offsets that a rebalance has delayed. Returns whether there were any.
    pub(super) fn commit_deferred(&mut self, ctx: &mut AppCtx) -> bool {
        let offsets = self.consumer.deferred_offsets();
        if offsets.is_empty() {
            return false;
        }
        self.consumer.commit_sync(offsets);
        self.commit(ctx);
        true
    }

    /// Continues `commitSync()`. Returns whether the application waits for it.
    pub(super) fn commit(&mut self, ctx: &mut AppCtx) -> bool {
        let Some(result) = self.consumer.continue_commit(ctx) else {
            return true;
        };
        self.after_commit(result, ctx);
        if result == CommitResult::Rebalancing && !self.consumer.is_open() {
            self.consumer.close(ctx);
        }
        false
    }

    /// Continues the application after `commitSync()` has returned or thrown.
    pub(super) fn after_commit(&mut self, result: CommitResult, ctx: &mut AppCtx) {
        if result == CommitResult::Refused {
            ctx.downstream.denied_commits += 1;
            // Some applications, such as Kafka Streams, exit on an authorization error.
            self.catch_refusal(ctx);
            if self.consumer.is_closed() {
                return;
            }
        }

        match result {
            // The consumer is no longer a member, so it drops its polled records. It rejoins the group in `poll()`.
            CommitResult::Failed => {
                self.state.work.clear();
                self.consumer.enter_poll();
            }
            // The polled records may only be processed after they are committed, so the consumer seeks back to them.
            CommitResult::Rebalancing | CommitResult::TimedOut | CommitResult::Refused
                if self.commits_by_itself(CommitStrategy::BeforeProcessing) =>
            {
                self.put_back();
                self.consumer.enter_poll();
            }
            // Kafka Streams schedules a whole new commit. It may process more records until then, so it has to flush
            // its caches again.
            CommitResult::Rebalancing | CommitResult::TimedOut if self.is_kafka_streams() => {
                self.retry_commit(ctx.now());
                self.resume(ctx);
            }
            // With the cooperative protocol, the application works on during a rebalance and commits after it. A
            // redrive, which reads the dead-letter topic, is left out because it repeats its commit by itself.
            CommitResult::Rebalancing if self.config.role != ConsumerRole::DeadLetter => {
                self.consumer.defer_commit();
                self.resume(ctx);
            }
            CommitResult::Stored if self.config.role == ConsumerRole::DeadLetter => {
                self.on_redrive_committed();
                self.resume(ctx);
            }
            _ => self.resume(ctx),
        }
    }

    /// Continues with the remaining records of the poll, or polls again.
    fn resume(&mut self, ctx: &mut AppCtx) {
        if self.by_hand.is_some() && self.consumer.is_open() {
            self.return_from_call(ctx);
        } else if self.state.work.is_empty() {
            self.consumer.enter_poll();
        } else {
            self.set_phase(Phase::Processing);
            self.work(ctx);
        }
    }

    /// Drops the unprocessed records of the poll and seeks back, so that they are fetched again.
    pub(super) fn put_back(&mut self) {
        for run in std::mem::take(&mut self.state.work) {
            self.consumer.seek_to_stored(run.slot);
        }
        self.state.failed = None;
    }
}
