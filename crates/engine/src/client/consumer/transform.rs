//! An application that consumes, transforms and produces: it writes a result to `output.topic` for each record.
//!
//! Its thread makes one call of its producer after the other. With exactly-once these are `beginTransaction`, `send`,
//! `sendOffsetsToTransaction` and `commitTransaction` for each poll. Otherwise it flushes, and then commits its offsets.

use super::Consumer;
use super::owned::Place;
use super::poll::Phase;
use crate::apps::application::{
    CallName, Destination, Exception, Guarantee, Handover, Partitioning, ProducerCall, RelayedRecord, Thrown,
};
use crate::base::{ErrorCode, NodeId, PartitionId};
use crate::log::{Record, Timestamp};
use crate::node::{Ctx, Timer};
use crate::trace::Fact;
use crate::wire::OffsetCommitRequest;

/// The state of the application between the calls of one poll.
#[derive(Debug, Clone, Default)]
pub(super) struct Transform {
    last_ticket: u32,
    /// The next call, which the thread makes as soon as it runs.
    next: Option<ProducerCall>,
    /// Whether a result of this poll could not be stored.
    has_failed: bool,
    /// Whether the application ends after this poll.
    gives_up: bool,
    /// The rows of the outbox that are being published.
    publishing: Vec<(PartitionId, Record)>,
    /// The call after which the process is killed.
    pub(super) dies_after: Option<CallName>,
}

impl Consumer {
    /// The guarantee, if the application writes results.
    #[inline]
    pub(super) fn guarantee(&self) -> Option<Guarantee> {
        let application = &self.config.application;
        (!application.output_topic.is_empty()).then_some(application.guarantee)
    }

    /// The application starts: with transactions, it polls only after `initTransactions()` has returned.
    pub(super) fn start_transform(&mut self, ctx: &Ctx) {
        if self.guarantee() == Some(Guarantee::ExactlyOnce) {
            self.application.polled_at = ctx.now();
            self.call_next(ProducerCall::Init);
        }
    }

    /// `poll()` has returned records. Returns whether the application may process them at once.
    pub(super) fn begin_transform(&mut self, ctx: &mut Ctx) -> bool {
        if self.dies_after(CallName::Poll, ctx) {
            return false;
        }
        let begins = self.guarantee() == Some(Guarantee::ExactlyOnce);
        if begins {
            self.call_next(ProducerCall::Begin);
        }
        !begins
    }

    /// Writes the results of processed records.
    #[cold]
    pub(super) fn write_results(&mut self, from: PartitionId, records: &[Record], ctx: &mut Ctx) {
        for record in records {
            if self.guarantee() == Some(Guarantee::Outbox) {
                ctx.downstream.outbox.insert(from, *record);
            } else {
                self.send_result(Partitioning::Index(from.index), *record, None, ctx);
            }
        }
    }

    pub(super) fn send_result(
        &mut self,
        partition: Partitioning,
        record: Record,
        timestamp: Option<Timestamp>,
        ctx: &mut Ctx,
    ) {
        self.application.transform.last_ticket += 1;
        let result = RelayedRecord {
            ticket: self.application.transform.last_ticket,
            to: Destination::Output(0),
            partition,
            record,
            headers: None,
            timestamp,
        };
        ctx.hand_over(NodeId::Relay(ctx.me().number()), Handover::Send(Box::new(result)));
    }

    /// A result that its topic never takes ends the application, as in Kafka Streams. After other errors it tries again.
    pub(super) fn on_result_failed(&mut self, exception: Exception, ctx: &mut Ctx) {
        let transform = &mut self.application.transform;
        transform.has_failed = true;
        let is_invalid = matches!(
            exception.code(),
            ErrorCode::InvalidRecord | ErrorCode::InvalidTimestamp | ErrorCode::MessageTooLarge
        );
        if is_invalid && !std::mem::replace(&mut transform.gives_up, true) {
            ctx.record(Fact::CallThrew {
                call: "send",
                exception: exception.name(),
            });
        }
    }

    pub(super) fn call_next(&mut self, call: ProducerCall) {
        (self.application.phase, self.application.transform.next) = (Phase::Producing, Some(call));
    }

    /// Makes the call that is due.
    pub(super) fn call_producer(&mut self, ctx: &mut Ctx) {
        let Some(call) = self.application.transform.next.take() else {
            return;
        };
        if call == ProducerCall::Flush && self.guarantee() == Some(Guarantee::Outbox) {
            let mut rows = ctx.downstream.outbox.rows().to_vec();
            rows.retain(|(from, _)| self.fetcher.slot(*from).is_some());
            rows.iter()
                .for_each(|(from, record)| self.send_result(Partitioning::Index(from.index), *record, None, ctx));
            self.application.transform.publishing = rows;
        }
        ctx.hand_over(NodeId::Relay(ctx.me().number()), Handover::Call(call));
    }

    /// Continues after a call of the producer.
    pub(super) fn on_returned(&mut self, call: ProducerCall, result: Result<(), Thrown>, ctx: &mut Ctx) {
        match (call, result) {
            (call, Err(thrown)) => match thrown.remedy(call) {
                // A pause, or two instances with one id would fence each other without end.
                ProducerCall::Reopen => ctx.timer_in(self.config.retry_backoff_max_us, Timer::Reopen),
                remedy => self.call_next(remedy),
            },
            (ProducerCall::Begin, _) if !self.dies_after(CallName::Begin, ctx) => {
                self.application.phase = Phase::Processing;
                self.work(ctx);
            }
            (ProducerCall::Flush, _) if !self.dies_after(CallName::Send, ctx) => self.on_flushed(ctx),
            (ProducerCall::SendOffsets(_), _) if !self.dies_after(CallName::SendOffsets, ctx) => {
                self.call_next(ProducerCall::Commit);
            }
            (ProducerCall::Commit, _) if !self.dies_after(CallName::Commit, ctx) => {
                for (partition, offset) in std::mem::take(&mut self.application.commit) {
                    if let Some(slot) = self.fetcher.slot(partition) {
                        self.fetcher.owned[slot].committed = Some(offset);
                    }
                }
                self.application.poll_again();
            }
            (ProducerCall::Init | ProducerCall::Reopen | ProducerCall::Abort, _) => self.return_to_committed(),
            _ => {} // The process is dead.
        }
    }

    fn on_flushed(&mut self, ctx: &mut Ctx) {
        let transform = &mut self.application.transform;
        let (has_failed, published) = (transform.has_failed, std::mem::take(&mut transform.publishing));
        let generation = self.membership.generation;
        match self.guarantee() {
            Some(Guarantee::ExactlyOnce) if has_failed || generation.is_none() => self.call_next(ProducerCall::Abort),
            Some(Guarantee::ExactlyOnce) => {
                self.commit_processed();
                self.call_next(ProducerCall::SendOffsets(Box::new(OffsetCommitRequest {
                    offsets: self.application.commit.clone(),
                    ..self.group_metadata()
                })));
            }
            _ if has_failed => self.return_to_committed(),
            _ => {
                ctx.downstream.outbox.delete(&published);
                self.commit_processed();
                self.application.begin_commit();
            }
        }
    }

    /// Reads again from the committed offsets, because the results since then do not count.
    fn return_to_committed(&mut self) {
        self.application.work.clear();
        self.application.transform.has_failed = false;
        self.application.stores.clear();
        for slot in 0..self.fetcher.owned.len() {
            self.fetcher.drop_buffered(slot);
            let owned = &mut self.fetcher.owned[slot];
            owned.seek(owned.committed.unwrap_or(0));
            (owned.place, owned.owes_commit) = (Place::Unknown, false);
        }
        self.application.poll_again();
        if self.application.transform.gives_up {
            self.close();
        }
    }

    /// Kills the process if a person has asked for that after this call. Returns whether it has.
    pub(super) fn dies_after(&mut self, call: CallName, ctx: &mut Ctx) -> bool {
        let dies = self.application.transform.dies_after == Some(call);
        if dies {
            ctx.record_as_cause(Fact::KilledAfter { call: call.name() });
            self.die(ctx);
        }
        dies
    }
}
