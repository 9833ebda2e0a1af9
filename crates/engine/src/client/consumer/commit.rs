//! `commitSync()`: stores the processed offsets and waits for the response.
//!
//! The application commits the partitions of its last poll (`commitSync(offsets)`), not all that it owns: after all
//! records of the poll, after each record, or before any of them (`commit`).

use super::Consumer;
use super::poll::Phase;
use super::state::Life;
use crate::apps::application::CommitStrategy;
use crate::base::ErrorCode;
use crate::client::common::InFlight;
use crate::node::Ctx;
use crate::wire::{Api, OffsetCommitRequest, RequestBody};

impl Consumer {
    /// Selects the processed offsets of this poll's partitions for the next commit.
    pub(super) fn commit_processed(&mut self) {
        let fetcher = &self.fetcher;
        let application = &mut self.application;
        application.commit.clear();
        for (partition, before) in &mut application.polled {
            let processed = fetcher.slot(*partition).map(|slot| fetcher.owned[slot].processed);
            if let Some(processed) = processed.filter(|processed| processed != before) {
                *before = processed;
                application.commit.push((*partition, processed));
            }
        }
    }

    /// Starts a commit of all records of this poll, before any of them is processed.
    pub(super) fn commit_positions(&mut self) {
        let fetcher = &self.fetcher;
        let application = &mut self.application;
        let ends = application.polled.iter().filter_map(|(partition, _)| {
            let slot = fetcher.slot(*partition)?;
            Some((*partition, fetcher.owned[slot].position))
        });
        application.commit.clear();
        application.commit.extend(ends);
        application.begin_commit();
    }

    /// Sends the commit, if possible. Returns whether the application waits for it.
    pub(super) fn commit(&mut self, ctx: &mut Ctx) -> bool {
        if self.membership.generation.is_none() && !self.is_outside_group() {
            // The consumer is no longer a member: `CommitFailedException`. The new owners of the partitions read the
            // records again.
            self.throw_commit();
            return false;
        }
        if self.application.commit.is_empty() {
            self.after_commit(ctx);
            return false;
        }
        if self.membership.is_rebalancing() {
            self.owe_commit(ctx);
            if self.life != Life::Open {
                self.leave(ctx);
            }
            return false;
        }
        if self.has_commit_timed_out(ctx) {
            self.go_on_uncommitted(ctx);
            return false;
        }
        if self.ready_coordinator(ctx.now()).is_none() || self.requests.is_waiting(Api::OffsetCommit) {
            return true;
        }
        let commit = OffsetCommitRequest {
            offsets: self.application.commit.clone(),
            ..self.group_metadata()
        };
        self.application.is_commit_sent = true;
        self.ask_coordinator(RequestBody::OffsetCommit(commit), ctx);
        true
    }

    /// `commitSync` throws. The application continues with `poll()`, where the consumer joins again.
    fn throw_commit(&mut self) {
        self.application.work.clear();
        self.application.poll_again();
    }

    /// `commitSync` has thrown a `TimeoutException`. The application continues, unless it may only process committed
    /// records.
    fn go_on_uncommitted(&mut self, ctx: &mut Ctx) {
        if self.commits_by_itself(CommitStrategy::BeforeProcessing) {
            self.put_back();
        } else {
            self.after_commit(ctx);
        }
    }

    /// `commitSync` returns. The application continues with the records in hand, or polls again.
    fn after_commit(&mut self, ctx: &mut Ctx) {
        if self.by_hand.is_some() && self.life == Life::Open {
            self.return_to_caller(ctx);
        } else if self.application.work.is_empty() {
            self.application.poll_again();
        } else {
            self.application.phase = Phase::Processing;
            self.work(ctx);
        }
    }

    /// `RebalanceInProgressException`: the consumer cannot commit now. It polls, and commits after the rebalance
    /// (`ConsumerCoordinator.sendOffsetCommitRequest`). Only with the cooperative protocol does an application work
    /// during a rebalance.
    fn owe_commit(&mut self, ctx: &mut Ctx) {
        if self.commits_by_itself(CommitStrategy::BeforeProcessing) {
            return self.put_back();
        }
        // Dead letters in hand must stay uncommitted. The others are committed when the next letter is sent back.
        let owes = self.config.role != super::Role::DeadLetter;
        for (partition, _) in self.application.commit.iter().filter(|_| owes) {
            if let Some(slot) = self.fetcher.slot(*partition) {
                self.fetcher.owned[slot].owes_commit = true;
            }
        }
        self.after_commit(ctx);
    }

    /// Seeks back to the records in hand, to read them again: they may only be processed after their commit.
    fn put_back(&mut self) {
        for run in std::mem::take(&mut self.application.work) {
            let owned = &mut self.fetcher.owned[run.slot];
            if owned.position != owned.processed {
                owned.seek(owned.processed);
                self.fetcher.drop_buffered(run.slot);
            }
        }
        self.application.failed = None;
        self.application.poll_again();
    }

    /// Commits the offsets that a rebalance has delayed. Returns whether there were any.
    pub(super) fn pay_commit(&mut self, ctx: &mut Ctx) -> bool {
        if self.membership.is_rebalancing() || !self.fetcher.owned.iter().any(|owned| owned.owes_commit) {
            return false;
        }
        let owed = self.fetcher.owned.iter().filter(|owned| owned.owes_commit);
        self.application.commit = owed.map(|owned| (owned.id, owned.processed)).collect();
        self.application.begin_commit();
        self.commit(ctx);
        true
    }

    pub(super) fn on_commit_answer(&mut self, asked: InFlight, error: ErrorCode, ctx: &mut Ctx) {
        if asked.round != self.membership.round {
            return;
        }
        if self.config.application.auto_commit
            && !(self.by_hand.is_some() && self.application.phase() == Phase::Committing)
        {
            return self.on_auto_commit_answer(error, ctx);
        }
        // A response to a commit that has timed out says nothing about the current one.
        if self.application.phase() != Phase::Committing || !self.application.is_commit_sent {
            return;
        }
        if error == ErrorCode::None {
            for &(partition, offset) in &self.application.commit {
                if let Some(slot) = self.fetcher.slot(partition) {
                    self.fetcher.owned[slot].committed = Some(offset);
                    self.fetcher.owned[slot].owes_commit = false;
                }
            }
            self.after_commit(ctx);
            self.coordinator.succeeded();
            return;
        }
        self.on_group_error(Api::OffsetCommit, error, ctx);
        if error == ErrorCode::RebalanceInProgress {
            self.owe_commit(ctx);
        } else if !error.is_retriable() && error != ErrorCode::StaleMemberEpoch {
            self.throw_commit();
        }
    }
}
