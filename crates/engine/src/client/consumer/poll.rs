//! The application: it polls, processes record after record, and commits (`KafkaConsumer.poll`).

use super::Consumer;
use super::auto_commit::AutoCommit;
use super::dead_letters::DeadLetters;
use super::membership::MemberState;
use super::pace::Pace;
use super::sending_on::SendingOn;
use super::state::Life;
use super::stopped::Stopped;
use crate::apps::application::{CommitStrategy, Guarantee, ProducerCall};
use crate::base::{Micros, Offset, PartitionId, TopicId};
use crate::log::LogEntry;
use crate::node::Ctx;
use crate::trace::Fact;
use crate::wire::{Schema, SeekTo};
use std::collections::VecDeque;

/// The current step of the application's thread.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum Phase {
    /// In `poll()`.
    #[default]
    Polling,
    /// Processes the records of the last poll.
    Processing,
    /// Waits until the records that it has sent on are stored (`KafkaProducer.flush`). Only then may it commit.
    Flushing,
    /// In a call of the producer that writes its results.
    Producing,
    /// In `commitSync()`.
    Committing,
}

/// Consecutive records that `poll()` has returned: those at the indexes `from..to` of a batch.
#[derive(Debug, Clone)]
pub(super) struct Run {
    pub(super) slot: usize,
    pub(super) entry: LogEntry,
    pub(super) from: u32,
    pub(super) to: u32,
}

/// The application. It holds at most `max.poll.records` records, and dead letters up to a bound of their own.
#[derive(Debug, Clone, Default)]
pub(super) struct Application {
    pub(super) phase: Phase,
    /// When `poll()` last returned.
    pub(super) polled_at: Micros,
    pub(super) work: VecDeque<Run>,
    /// Number of the current timer. Older timers are ignored.
    pub(super) timer: u32,
    /// The partitions of this poll, each with its processed offset at the last commit.
    pub(super) polled: Vec<(PartitionId, Offset)>,
    /// The offsets to commit.
    pub(super) commit: Vec<(PartitionId, Offset)>,
    /// Deadline of the current `commitSync()`.
    pub(super) commit_until: Option<Micros>,
    /// Whether the current commit was sent, and its response is still to come.
    pub(super) is_commit_sent: bool,
    /// Number of failed attempts in place at the record in hand, and the time of the first.
    pub(super) failed: Option<(u32, Micros)>,
    pub(super) sending: SendingOn,
    pub(super) stopped: Stopped,
    pub(super) letters: DeadLetters,
    pub(super) auto: AutoCommit,
    pub(super) pace: Pace,
    pub(super) transform: super::transform::Transform,
    pub(super) stores: Vec<super::Store>,
    pub(super) restoring: Option<Box<super::restore::Restoring>>,
    /// The deserializer's cache, by id.
    pub(super) schemas: Vec<(u8, Schema)>,
    pub(super) waits_for_schema: bool,
    /// Seeks to carry out in the next `poll()`.
    pub(super) seeks: Vec<(SeekTo, Option<TopicId>)>,
}

impl Application {
    pub(super) fn phase(&self) -> Phase {
        self.phase
    }

    /// Deadline for the next call of `poll()`; `None` while the application is in it.
    pub(super) fn polls_until(&self, max_poll_interval_us: Micros) -> Option<Micros> {
        (self.phase != Phase::Polling).then(|| self.polled_at.saturating_add(max_poll_interval_us))
    }

    /// The application calls `commitSync()`.
    pub(super) fn begin_commit(&mut self) {
        self.phase = Phase::Committing;
        self.commit_until = None;
        self.is_commit_sent = false;
    }

    /// Ends the application's thread without closing the consumer.
    pub(super) fn hang(&mut self, now: Micros) {
        self.phase = Phase::Processing;
        self.polled_at = now;
    }

    /// The application calls `poll()` again.
    pub(super) fn poll_again(&mut self) {
        self.phase = Phase::Polling;
        self.commit_until = None;
    }
}

impl Consumer {
    /// `poll()`: handles the group first, then the positions, then the records. The next fetches are sent before
    /// `poll()` returns, so that they run while the application works.
    pub(super) fn poll(&mut self, ctx: &mut Ctx) {
        if self.life != Life::Open {
            return self.leave(ctx);
        }
        self.read_held(ctx);
        if self.life != Life::Open {
            return; // The response has ended the consumer.
        }
        let goes_on = if self.is_outside_group() {
            true
        } else if self.modern.is_some() {
            self.poll_modern(ctx)
        } else {
            if self.membership.must_join() {
                self.join(ctx);
            }
            match self.membership.state {
                MemberState::Stable => true,
                _ => self.config.is_cooperative() && self.membership.generation.is_some(),
            }
        };
        self.catch_up();
        if !goes_on || self.pay_commit(ctx) {
            return;
        }
        if !self.application.seeks.is_empty() {
            self.carry_out_seeks(ctx);
        }
        self.auto_commit(ctx);
        self.look_up_positions(ctx);
        if self.life != Life::Open {
            return self.leave(ctx); // `poll()` has thrown, and the application closes the consumer.
        }
        if self.application.phase() != Phase::Polling {
            return; // `poll()` has thrown, and the application's thread has ended.
        }
        if self.config.application.stream.is_stateful() && self.restores(ctx) {
            if self.life != Life::Open {
                self.leave(ctx);
            }
            return;
        }
        let most = self.max_poll_records();
        let polled = self.fetcher.collect(most, &mut self.application.work, ctx);
        if let Some((records, fetched)) = polled {
            ctx.set_cause(fetched);
            ctx.record_as_cause(Fact::Polled { records });
        }
        self.send_fetches(ctx);
        if polled.is_some() {
            self.start_processing(ctx);
        } else if self.catch_up() {
            self.pay_commit(ctx);
        }
    }

    /// Counts the skipped offsets at the end of the last poll as processed. Returns whether they have to be committed.
    fn catch_up(&mut self) -> bool {
        let application = &self.config.application;
        let commits = application.commits_position && !application.auto_commit && self.config.role == super::Role::Main;
        let commits = commits && self.guarantee() != Some(Guarantee::ExactlyOnce);
        let mut owes = false;
        for owned in &mut self.fetcher.owned {
            if owned.catch_up() && commits {
                (owned.owes_commit, owes) = (true, true);
            }
        }
        owes
    }

    fn start_processing(&mut self, ctx: &mut Ctx) {
        if self.config.printing.is_some() {
            return self.print(ctx);
        }
        if self.hand_out(ctx) {
            return;
        }
        self.application.phase = Phase::Processing;
        self.application.polled_at = ctx.now();
        self.expect_poll(ctx);
        // The next commit covers the partitions of this poll. Their offsets advance as records are processed.
        let partitions = self.application.work.iter().map(|run| &self.fetcher.owned[run.slot]);
        self.application.polled.clear();
        self.application
            .polled
            .extend(partitions.map(|owned| (owned.id, owned.processed)));
        self.application.polled.dedup();
        if !self.begin_transform(ctx) {
            return;
        }
        if self.commits_by_itself(CommitStrategy::BeforeProcessing) {
            self.commit_positions();
        } else {
            self.work(ctx);
        }
    }

    /// Whether the application uses this commit strategy. Always false with `enable.auto.commit`.
    pub(super) fn commits_by_itself(&self, strategy: CommitStrategy) -> bool {
        let application = &self.config.application;
        !application.auto_commit && application.commit == strategy
    }

    /// Called when the records in hand are finished or dropped, or after each record with `CommitStrategy::EachRecord`.
    /// Starts the commit of the processed offsets, once all records that were sent on are stored.
    pub(super) fn settle(&mut self) {
        let application = &self.application;
        if self.guarantee().is_some() {
            self.call_next(ProducerCall::Flush);
        } else if !application.sending.is_empty() {
            self.application.phase = Phase::Flushing;
        } else if self.config.application.auto_commit
            || self.config.application.commit == CommitStrategy::BeforeProcessing
            || self.config.role == super::Role::DeadLetter
        {
            self.application.phase = if application.work.is_empty() {
                Phase::Polling
            } else {
                Phase::Processing
            };
        } else {
            self.commit_processed();
            self.application.begin_commit();
        }
    }

    /// Drops the records in hand when the application stops. They are not processed after a pending flush or commit,
    /// either.
    pub(super) fn stop_processing(&mut self) {
        self.application.work.clear();
        self.application.failed = None;
        if self.application.phase == Phase::Processing {
            self.settle();
        }
    }
}
