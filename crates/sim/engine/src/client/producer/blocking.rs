//! `send()`, as its caller sees it: it blocks while there is no metadata or no memory, and later records wait behind
//! it.

use super::{Producer, ProducerTransactionState};
use crate::base::{ErrorCode, EventId, KeyId, Micros};
use crate::local_call::Exception;
use crate::log::size::{NO_HEADER_BYTES, estimate_upper_bound};
use crate::log::{Record, Timestamp};
use crate::node::{ClientTimer, Ctx};
use crate::trace::Fact;
use std::collections::VecDeque;

/// The application whose thread calls `send()`. No call really blocks in the simulation, so the producer uses these
/// callbacks to report when one returns.
pub(crate) trait Caller {
    /// Called when the record has been appended to a batch. `event` is its `RecordSent` trace event.
    fn on_sent(&mut self, _record: Record, _event: EventId, _ctx: &mut Ctx) {}

    /// Whether the application sends a record only after the previous one is acknowledged or has failed (`Future.get`).
    fn awaits_answers(&self) -> bool {
        false
    }

    /// Called when `send()` has stopped blocking and no more records wait for it.
    fn on_unblocked(&mut self, _producer: &mut Producer, _ctx: &mut Ctx) {}
}

/// An application that ignores all callbacks and does not wait for acknowledgements.
impl Caller for () {}

/// A record that the application is about to send.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct PendingSend {
    pub(crate) record: Record,
    /// The timestamp that the application has set, or `None` to leave it to the producer.
    pub(crate) timestamp: Option<Timestamp>,
    /// Partition that the application has chosen itself.
    pub(crate) partition: Option<u16>,
    /// Partition that was chosen before `send()` blocked for memory.
    pub(super) chosen: Option<u32>,
    /// The token that identifies a record which is forwarded for the consumer in the same process; `None` for other
    /// records.
    pub(super) relay_token: Option<u32>,
    pub(crate) cause: EventId,
}

impl PendingSend {
    /// A record whose partition and timestamp are left to the producer.
    pub(crate) fn new(record: Record, cause: EventId) -> Self {
        Self {
            record: Record {
                timestamp_delta_us: 0,
                ..record
            },
            timestamp: None,
            partition: None,
            chosen: None,
            relay_token: None,
            cause,
        }
    }
}

/// The queue of records behind a blocked `send()`. The application limits its length.
#[derive(Debug, Clone, Default)]
pub(super) struct BlockedSends {
    records: VecDeque<PendingSend>,
    /// Whether the head of the queue waits for memory rather than for metadata.
    lacks_memory: bool,
    /// A counter that identifies the current `max.block.ms` timer, so that each record at the head of the queue gets
    /// its own timeout.
    timer: u32,
    /// The `SendBlocked` event of the record that is blocked now.
    event: EventId,
    /// When `send()` began to block, if it blocks now. `before_us` is the total time of earlier blocks.
    since: Option<Micros>,
    before_us: Micros,
}

impl BlockedSends {
    /// Lets a new producer call its own partitioner for the records.
    pub(super) fn forget_chosen_partitions(&mut self) {
        self.records.iter_mut().for_each(|pending| pending.chosen = None);
    }

    /// Ends the current block: `send()` has returned, or will not be called again.
    fn end(&mut self, now: Micros) {
        if let Some(since) = self.since.take() {
            self.before_us += now.saturating_sub(since);
        }
    }
}

/// Result of a `send()`.
pub(super) enum SendAttempt {
    /// `send()` returned or threw.
    Done,
    /// `send()` blocks: the topic or the partition is not in the metadata yet.
    NoMetadata,
    /// `send()` blocks: `buffer.memory` is exhausted.
    NoMemory,
}

impl Producer {
    /// Returns whether `send()` is blocked now.
    #[must_use]
    pub fn is_blocked(&self) -> bool {
        !self.blocked.records.is_empty()
    }

    /// Number of records that wait for `send()`, including the one that blocks.
    pub(crate) fn blocked_records(&self) -> u64 {
        self.blocked.records.len() as u64
    }

    /// Total time for which `send()` has been blocked, over all calls.
    #[must_use]
    pub fn blocked_us(&self, now: Micros) -> Micros {
        let current_us = match self.blocked.since {
            Some(since) if self.is_blocked() => now.saturating_sub(since),
            _ => 0,
        };
        self.blocked.before_us + current_us
    }

    /// Returns whether `send()` waits for memory (`BufferPool.queued`).
    pub(super) fn waits_for_memory(&self) -> bool {
        self.blocked.lacks_memory && self.is_blocked()
    }

    /// Gives the records that wait for `send()` back to an application that stops.
    pub(crate) fn take_blocked(&mut self, now: Micros) -> VecDeque<PendingSend> {
        self.blocked.end(now);
        std::mem::take(&mut self.blocked.records)
    }

    /// Calls `send()`, or queues the record if `send()` is blocked.
    #[inline(always)]
    pub(crate) fn send(&mut self, mut pending: PendingSend, caller: &mut impl Caller, ctx: &mut Ctx) {
        let awaits_answer = self.is_awaited_by(caller);
        if self.is_blocked() || self.source.is_calling || awaits_answer {
            self.queue_record(pending, awaits_answer, ctx);
        } else if self.blocks(&mut pending, caller, ctx) {
            self.block_on(pending, caller, ctx);
        }
    }

    /// Queues a record that the application's thread has not got to yet.
    #[cold]
    fn queue_record(&mut self, pending: PendingSend, awaits_answer: bool, ctx: &Ctx) {
        if awaits_answer {
            self.blocked.since.get_or_insert(ctx.now());
        }
        self.source.has_queued |= !self.is_blocked();
        self.blocked.records.push_back(pending);
    }

    /// Blocks `send()` at a record that needs metadata or memory.
    #[cold]
    fn block_on(&mut self, pending: PendingSend, caller: &mut dyn Caller, ctx: &mut Ctx) {
        self.blocked.records.push_back(pending);
        self.start_block(ctx);
        // While a thread waits for memory, every batch is ready (`RecordAccumulator.batchReady`).
        self.run_sender(ctx);
        self.wake_blocked(caller, ctx);
    }

    /// Whether the application is waiting for the result of its last record. `max.block.ms` does not limit that wait.
    #[inline]
    fn is_awaited_by(&self, caller: &(impl Caller + ?Sized)) -> bool {
        caller.awaits_answers() && self.buffered_bytes() > 0
    }

    /// Tries to send. Returns whether `send()` blocks, and notes whether memory was the reason.
    #[inline(always)]
    fn blocks(&mut self, pending: &mut PendingSend, caller: &mut (impl Caller + ?Sized), ctx: &mut Ctx) -> bool {
        let attempt = self.try_send(pending, caller, ctx);
        self.blocked.lacks_memory = matches!(attempt, SendAttempt::NoMemory);
        !matches!(attempt, SendAttempt::Done)
    }

    /// Returns whether the record exceeds `max.request.size` or `buffer.memory`
    /// (`KafkaProducer.ensureValidRecordSize`).
    #[inline(always)]
    pub(crate) fn is_too_large(&mut self, key: Option<KeyId>, value_bytes: u32, ctx: &mut Ctx) -> bool {
        let key_bytes = key.map(|key| ctx.dictionary().key_bytes(key));
        let bytes = estimate_upper_bound(key_bytes, Some(value_bytes), NO_HEADER_BYTES);
        let too_large = bytes > self.config.max_request_size || u64::from(bytes) > self.config.buffer_memory;
        if too_large {
            ctx.record(Fact::RecordTooLarge { key, bytes });
            self.on_send_failed(ctx);
            self.fail_transaction(ErrorCode::MessageTooLarge, ctx);
        }
        too_large
    }

    /// Starts the `max.block.ms` timer for the head of the queue.
    fn start_block(&mut self, ctx: &mut Ctx) {
        let cause = ctx.cause();
        self.blocked.since.get_or_insert(ctx.now());
        self.blocked.timer += 1;
        self.blocked.event = ctx.record_as_cause(Fact::SendBlocked);
        ctx.timer_in(self.config.max_block_us, ClientTimer::MaxBlock(self.blocked.timer));
        ctx.set_cause(cause);
    }

    /// Retries blocked records after memory was released, for as long as each round releases more.
    #[inline]
    pub(crate) fn wake_blocked(&mut self, caller: &mut dyn Caller, ctx: &mut Ctx) {
        while self.accumulator.take_released() && self.is_blocked() {
            self.send_blocked(caller, ctx);
            if self.is_blocked() {
                self.run_sender(ctx);
            }
        }
    }

    /// Sends the blocked records in order until one of them blocks again.
    pub(super) fn send_blocked(&mut self, caller: &mut dyn Caller, ctx: &mut Ctx) {
        // The application has one thread. It cannot send while it is in another call, or waits for an answer.
        if self.source.is_calling || self.is_awaited_by(caller) {
            return;
        }

        // `blocked.timer` numbers the `max.block.ms` timers. Counting it up cancels the running one.
        let timer_before = self.blocked.timer;
        let cause = ctx.cause();
        // A record that has only waited for the application's thread (`has_queued`) has no timer yet.
        let mut head_lacks_timer = std::mem::take(&mut self.source.has_queued);
        while let Some(mut pending) = self.blocked.records.pop_front() {
            ctx.set_cause(pending.cause);
            if self.blocks(&mut pending, caller, ctx) {
                self.blocked.records.push_front(pending);
                // A record that has blocked before keeps its timer. Any other gets one, unless one was just started.
                if head_lacks_timer && self.blocked.timer == timer_before {
                    self.start_block(ctx);
                }
                break;
            }

            // The record is sent. The next one must wait if the application first awaits this one's result.
            head_lacks_timer = true;
            if self.is_blocked() && self.is_awaited_by(caller) {
                // `max.block.ms` does not limit the wait for an answer, so its timer is cancelled.
                self.blocked.timer += 1;
                self.source.has_queued = true;
                break;
            }
        }
        ctx.set_cause(cause);

        // The last waiting record has just been sent.
        if head_lacks_timer && !self.is_blocked() {
            self.blocked.timer += 1; // Cancels the last `max.block.ms` timer.
            self.unblock(caller, ctx);
        }
    }

    /// Handles the end of `max.block.ms` for the head of the queue: the application gets a TimeoutException and
    /// continues.
    pub(super) fn on_max_block(&mut self, timer: u32, caller: &mut dyn Caller, ctx: &mut Ctx) {
        // Each new timer gets a new number, which cancels the earlier ones.
        if timer != self.blocked.timer {
            return;
        }
        let Some(pending) = self.blocked.records.pop_front() else {
            return;
        };

        self.give_up(pending, ErrorCode::RequestTimedOut, ctx);
        let failed_records = 1;
        self.call_back_failed(failed_records, ErrorCode::RequestTimedOut);
        ctx.set_cause(self.blocked.event);
        ctx.record_as_cause(Fact::SendTimedOut);
        // The timeout is an `ApiException`, so the transaction must not commit without the record
        // (`KafkaProducer.doSend`). A record that waits behind a commit is no part of that transaction.
        if matches!(self.transaction(), Some((_, ProducerTransactionState::InTransaction))) {
            self.fail_transaction(ErrorCode::RequestTimedOut, ctx);
        }

        if self.is_blocked() {
            self.start_block(ctx);
            self.send_blocked(caller, ctx);
        } else {
            self.unblock(caller, ctx);
        }
    }

    /// Makes the blocked `send()` calls at the head of the queue throw `error`. `refusal` returns the trace event for a
    /// record that fails, or `None` for one that keeps waiting, together with all behind it.
    pub(super) fn fail_blocked(
        &mut self,
        error: ErrorCode,
        refusal: &dyn Fn(&mut Self, &PendingSend, &Ctx) -> Option<Fact>,
        caller: &mut dyn Caller,
        ctx: &mut Ctx,
    ) {
        let mut failed = 0;
        // While the application's only thread is in another producer call, it has not called `send()` yet.
        while !self.source.is_calling
            && let Some(&pending) = self.blocked.records.front()
            && let Some(fact) = refusal(self, &pending, ctx)
        {
            self.blocked.records.pop_front();
            failed += 1;
            ctx.record(fact);
            self.give_up(pending, error, ctx);
        }
        if failed == 0 {
            return;
        }

        self.call_back_failed(failed, error);
        self.fail_transaction(error, ctx);
        if self.is_blocked() {
            self.start_block(ctx);
        } else {
            self.blocked.timer += 1; // Cancels the last `max.block.ms` timer.
            self.unblock(caller, ctx);
        }
    }

    /// Tells the application that a blocked `send()` has failed with `error`.
    fn give_up(&mut self, pending: PendingSend, error: ErrorCode, ctx: &mut Ctx) {
        match pending.relay_token {
            // The record is forwarded for the consumer in this process, which also ends the transactions.
            Some(ticket) => self.tell_relayed(ticket, Err(Exception::Of(error)), ctx),
            None => {
                ctx.never_sent(pending.record.subject, pending.record.sequence);
                self.on_send_failed(ctx);
            }
        }
    }

    fn unblock(&mut self, caller: &mut dyn Caller, ctx: &mut Ctx) {
        self.blocked.end(ctx.now());
        caller.on_unblocked(self, ctx);
    }
}
