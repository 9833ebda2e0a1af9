//! `poll()`, in its three phases: joining the group, updating positions, and returning records (`KafkaConsumer.poll`).

use super::Consumer;
use super::membership::MemberState;
use super::prefetch::Prefetch;
use super::state::Lifecycle;
use crate::base::{EventId, Micros, Offset, PartitionId};
use crate::log::{LogEntry, Record};
use crate::node::Ctx;
use crate::trace::Fact;
use std::collections::VecDeque;

/// A blocking consumer call that the application's thread can be in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Call {
    /// `poll()`.
    Poll,
    /// `commitSync()`.
    CommitSync,
    /// A heartbeat between two records, in a library without a second thread.
    Heartbeat,
}

/// Consecutive records that `poll()` has returned: those at the indexes `from..to` of a batch.
#[derive(Debug, Clone)]
pub(crate) struct RecordRange {
    pub(crate) partition: PartitionId,
    /// The partition's index among the owned partitions (its [slot](Consumer::slot)), or [`RecordRange::NO_SLOT`].
    pub(crate) slot: usize,
    /// The offset after the previously returned record of the partition, or the start position if there is none.
    pub(crate) follows: Offset,
    pub(crate) entry: LogEntry,
    pub(crate) from: u32,
    pub(crate) to: u32,
}

impl RecordRange {
    /// The slot of records whose processing advances no offset of the consumer, because their partition is no longer
    /// owned or worker threads have them.
    pub(crate) const NO_SLOT: usize = usize::MAX;

    #[inline]
    pub(crate) fn records(&self) -> &[Record] {
        &self.entry.batch.records()[self.from as usize..self.to as usize]
    }

    /// The offsets from the first record to the end of the last one. There must be a record.
    pub(crate) fn offsets(&self) -> std::ops::Range<Offset> {
        self.entry.offset_at(self.from as usize)..self.entry.offset_at(self.to as usize - 1) + 1
    }
}

impl Consumer {
    /// The call that the application's thread is in.
    pub(crate) fn call(&self) -> Option<Call> {
        self.call
    }

    /// Sets the call that the application's thread is in, without starting or ending any timeout.
    pub(crate) fn set_call(&mut self, call: Option<Call>) {
        self.call = call;
    }

    /// Records that the application's thread has entered `poll()`.
    pub(crate) fn enter_poll(&mut self) {
        self.call = Some(Call::Poll);
        self.commit.deadline = None;
    }

    /// Ends the current call and returns control to the application, which must poll again within
    /// `max.poll.interval.ms`.
    pub(crate) fn return_from_call(&mut self, ctx: &mut Ctx) {
        self.call = None;
        self.reset_poll_timer(ctx.now());
        self.expect_poll(ctx);
    }

    /// Counts `max.poll.interval.ms` from now.
    pub(crate) fn reset_poll_timer(&mut self, now: Micros) {
        self.polled_at = now;
    }

    /// Deadline for the next call of `poll()`; `None` while the application is in it, or if there is no limit.
    pub(super) fn poll_deadline(&self) -> Option<Micros> {
        let deadline = self.polled_at.saturating_add(self.config.max_poll_interval_us);
        (self.is_busy() && self.config.has_poll_limit).then_some(deadline)
    }

    /// Runs the group phase of `poll()`: joins the group if needed, and applies a new assignment. Returns whether the
    /// consumer may read records.
    pub(crate) fn poll_group(&mut self, ctx: &mut Ctx) -> bool {
        self.handle_deferred_response(ctx);
        if self.lifecycle != Lifecycle::Open {
            return false; // The response has ended the consumer.
        }
        // After `assign()` there is no group to join.
        if !self.is_subscribed {
            return true;
        }
        // `group.protocol=consumer` has a group phase of its own.
        if self.modern.is_some() {
            return self.poll_modern(ctx);
        }

        // An assignment that revokes Kafka Streams tasks is applied only now, after the commit at the start of this
        // poll.
        if std::mem::take(&mut self.membership.is_revoking) {
            self.apply_assignment(&self.membership.assigned.clone(), ctx);
        }
        if self.membership.must_join() {
            self.join(ctx);
        }

        if self.membership.is_group_unauthorized {
            return false;
        }
        match self.membership.state {
            // An eager member stops reading once its final commit has begun, because later records would be processed
            // twice (`maybeMarkPartitionsPendingRevocation`).
            MemberState::Stable => self.config.is_cooperative() || !self.auto.has_begun_last(),
            // A cooperative member keeps reading during a rebalance, as long as it is still a member.
            _ => self.config.is_cooperative() && self.membership.generation.is_some(),
        }
    }

    /// Runs the position phase of `poll()`: applies seeks, commits with `enable.auto.commit`, and requests the
    /// positions that are missing.
    ///
    /// # Errors
    /// Returns a partition that needs a reset although `auto.offset.reset=none`, so that `poll()` throws.
    pub(crate) fn poll_positions(&mut self, ctx: &mut Ctx) -> Result<(), PartitionId> {
        if !self.seeks.is_empty() {
            self.carry_out_seeks(ctx);
        }
        self.note_polled();
        self.auto_commit(ctx);
        self.look_up_positions(ctx)
    }

    /// Moves at most `max_records` buffered records to `into`, and returns whether there were any. Also sends the next
    /// fetches, so that they run while the application processes the records.
    pub(crate) fn poll_records(&mut self, max_records: u32, into: &mut VecDeque<RecordRange>, ctx: &mut Ctx) -> bool {
        let polled = self.fetcher.collect(max_records, into, &mut self.events, ctx);
        if let Some((records, _)) = polled
            && Prefetch::from_config(&self.config) == Prefetch::Interleaved
        {
            self.fetcher.take_turns(records);
        }
        self.end_poll(polled, ctx)
    }

    /// Finishes `poll()` by tracing its result and sending the next fetches. `polled` is the number of returned records
    /// and the event of their fetch. Returns whether there were any.
    #[inline]
    pub(super) fn end_poll(&mut self, polled: Option<(u32, EventId)>, ctx: &mut Ctx) -> bool {
        if let Some((records, fetched)) = polled {
            ctx.set_cause(fetched);
            ctx.record_as_cause(Fact::Polled { records });
        }
        self.send_fetches(ctx);
        polled.is_some()
    }
}
