//! The application that uses the producer: it calls `send()` for one record after the other, and waits while `send()`
//! blocks.

use super::Producer;
use super::source::SourceLimits;
use crate::apps::workload::{Interval, KeySampler, Keying, SourceKind, Subjects, TimestampRule};
use crate::base::{ErrorCode, EventId, KeyId, Micros, NodeId, ValueId};
use crate::handover::Exception;
use crate::log::Timestamp;
use crate::log::size::{NO_HEADER_BYTES, estimate_upper_bound};
use crate::node::{Alarm, AppTimer, ClientTimer, Ctx};
use crate::trace::Fact;
use crate::wire::Credentials;
use std::collections::VecDeque;
use std::sync::Arc;

/// A record that the application is about to send.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Pending {
    pub(super) key: Option<KeyId>,
    pub(super) subject: KeyId,
    pub(super) sequence: u32,
    pub(super) value: Option<ValueId>,
    pub(super) value_bytes: u32,
    /// Set if the application does not leave the timestamp to the producer.
    pub(super) timestamp: Option<Timestamp>,
    /// Partition that the application has chosen itself.
    pub(super) partition: Option<u16>,
    /// Partition that was chosen before `send()` blocked for memory.
    pub(super) chosen: Option<u32>,
    /// Ticket of a record that is relayed for the consumer in the same process.
    pub(super) ticket: Option<u32>,
    pub(super) cause: EventId,
}

/// A record that a scenario lists, its texts resolved.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ListedRecord {
    /// Subject of the record. The keying rule derives the key from it.
    pub subject: KeyId,
    /// Text of the record.
    pub value: ValueId,
    /// Its timestamp, if it is not that of the application's clock.
    pub timestamp: Option<Timestamp>,
}

/// The last record that was sent, and its partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LastSent {
    /// Time of `send()`.
    pub at_us: Micros,
    /// Key of the record, if it has one.
    pub key: Option<KeyId>,
    /// Subject of the record.
    pub subject: KeyId,
    /// Partition that was chosen.
    pub partition: u32,
}

/// The application: a single thread that sends one record after the other.
#[derive(Debug, Clone, Default)]
pub(super) struct Application {
    source: Option<(Arc<KeySampler>, Interval)>,
    pub(super) keying: Keying,
    /// Set if the application gives its records their timestamps.
    timestamps: Option<TimestampRule>,
    pub(super) kind: SourceKind,
    pub(super) limits: SourceLimits,
    pub(super) value_bytes: u32,
    /// Time of the next record, in nanoseconds, so that high rates are exact.
    next_ns: u64,
    /// Number of the current schedule. Arrival timers of older schedules are ignored.
    pub(super) schedule: u32,
    listed: VecDeque<(Micros, ListedRecord)>,
    listed_alarm: Alarm,
    /// Records that wait for `send()`. The queue is bounded: while `send()` blocks, a source of kind `Waits` produces
    /// nothing, so only listed records and records sent by hand are added. A source of kind `Queues` has its own limit.
    blocked: VecDeque<Pending>,
    /// Whether the head of the queue waits for memory rather than for metadata.
    starved: bool,
    /// Number of records that have been the head of the queue, so that each has its own `max.block.ms`.
    blocks: u32,
    /// The `SendBlocked` event of the record that is blocked now.
    blocked_by: EventId,
    stopped: bool,
    /// Start of the current block of `send()`, and the total time of earlier blocks.
    blocked_since: Option<Micros>,
    blocked_before_us: Micros,
    pub(super) last_sent: Option<LastSent>,
    /// The work queue and the other brokers that get each record, too.
    pub(super) destinations: Vec<NodeId>,
    /// Whether only those get it.
    pub(super) skips_kafka: bool,
}

impl Application {
    pub(super) fn set_listed(&mut self, listed: Vec<(Micros, ListedRecord)>) {
        self.listed = listed.into();
    }

    pub(super) fn is_blocked(&self) -> bool {
        !self.blocked.is_empty()
    }

    /// Returns whether `send()` waits for memory (`BufferPool.queued`).
    pub(super) fn waits_for_memory(&self) -> bool {
        self.starved && self.is_blocked()
    }

    /// Returns whether `send()` blocks while the source produces more records.
    pub(super) fn piles_up(&self) -> bool {
        self.kind == SourceKind::Queues && self.is_blocked()
    }

    /// Returns whether the source is paused because `send()` blocks.
    fn stands_still(&self) -> bool {
        self.kind == SourceKind::Waits && self.is_blocked()
    }

    /// Returns whether a new record can be passed to `send()` immediately, and as it is.
    fn is_free(&self) -> bool {
        !self.is_blocked() && self.limits.is_empty() && !self.skips_kafka && self.timestamps.is_none()
    }

    /// Number of records in front of `send()`, including the one that blocks.
    pub(super) fn backlog(&self) -> u64 {
        self.blocked.len() as u64 + self.limits.waiting()
    }

    /// Ends the current block: `send()` has returned, or will not be called again.
    fn end_block(&mut self, now: Micros) {
        if let Some(since) = self.blocked_since.take() {
            self.blocked_before_us += now.saturating_sub(since);
        }
    }

    /// Total time for which `send()` has been blocked.
    pub(super) fn blocked_us(&self, now: Micros) -> Micros {
        let since = self.blocked_since.filter(|_| self.is_blocked());
        self.blocked_before_us + since.map_or(0, |since| now.saturating_sub(since))
    }
}

/// Result of a `send()`.
pub(super) enum Attempt {
    /// `send()` returned or threw.
    Done,
    /// `send()` blocks: the topic or the partition is not in the metadata yet.
    NoMetadata,
    /// `send()` blocks: `buffer.memory` is exhausted.
    NoMemory,
}

impl Producer {
    /// Sets how keys are derived, and the size in bytes of values without a text.
    pub fn configure(&mut self, keying: Keying, value_bytes: u32) {
        self.application.keying = keying;
        self.application.value_bytes = value_bytes;
    }

    /// Sets how the application chooses timestamps. With `None`, each record has the time of its `send()`.
    pub fn set_timestamp_rule(&mut self, rule: Option<TimestampRule>) {
        self.application.timestamps = rule;
    }

    pub(super) fn set_source(&mut self, source: Option<(Arc<KeySampler>, Interval)>, ctx: &mut Ctx) {
        self.application.source = source;
        if !self.application.stands_still() {
            self.schedule_arrivals(ctx);
        }
        self.schedule_listed(ctx);
    }

    /// Stops the application. Records that wait for `send()` are dropped.
    pub(super) fn stop(&mut self, ctx: &mut Ctx) {
        self.application.stopped = true;
        self.application.schedule += 1;
        self.application.listed.clear();
        self.application.end_block(ctx.now());
        let waiting = std::mem::take(&mut self.application.blocked).into_iter();
        for pending in waiting.chain(self.application.limits.clear()) {
            ctx.never_sent(pending.subject, pending.sequence);
        }
    }

    /// Restarts the schedule of arrivals at the current time.
    fn schedule_arrivals(&mut self, ctx: &mut Ctx) {
        self.application.next_ns = ctx.now() * 1000;
        self.schedule_next_arrival(ctx);
    }

    fn schedule_next_arrival(&mut self, ctx: &mut Ctx) {
        if let Some((at, schedule)) = self.draw_arrival(ctx) {
            ctx.timer(at, AppTimer::Arrival(schedule));
        }
    }

    /// The time of the next record, and the number of its schedule.
    #[inline(always)]
    fn draw_arrival(&mut self, ctx: &mut Ctx) -> Option<(Micros, u32)> {
        let app = &mut self.application;
        app.schedule += 1;
        let (_, interval) = app.source.as_ref().filter(|_| !app.stopped)?;
        app.next_ns += interval.draw_ns(ctx.random());
        Some(((app.next_ns / 1000).max(ctx.now()), app.schedule))
    }

    fn schedule_listed(&mut self, ctx: &mut Ctx) {
        if let Some((at, _)) = self.application.listed.front() {
            self.application.listed_alarm.arm(*at, AppTimer::Listed, ctx);
        }
    }

    /// Sends the application's next record when its arrival timer expires. This is the hot path. Most records need
    /// nothing from the world but the next such timer, so its time and schedule are returned instead of being set.
    #[inline(always)]
    pub(crate) fn send_next(&mut self, schedule: u32, subjects: &mut Subjects, ctx: &mut Ctx) -> Option<(Micros, u32)> {
        let app = &self.application;
        let (sampler, _) = app.source.as_ref().filter(|_| schedule == app.schedule)?;
        let subject = sampler.draw(ctx.random());
        let key = app.keying.key(subject, ctx.random());
        let value_bytes = app.value_bytes;
        let is_usual = app.is_free() && !app.stopped && !ctx.is_record_limit_reached() && self.transactions.is_none();
        if is_usual
            && let Some(key) = key
            && self.append_at_once(key, subject, subjects, ctx)
        {
            self.accumulator.take_released();
            return self.draw_arrival(ctx);
        }
        self.send(key, subject, (None, value_bytes), (None, None), subjects, ctx);
        if !self.application.stands_still() {
            self.schedule_next_arrival(ctx);
        }
        self.wake_blocked(ctx);
        None
    }

    pub(super) fn on_listed(&mut self, subjects: &mut Subjects, ctx: &mut Ctx) {
        if !self.application.listed_alarm.rang(ctx.now()) {
            return;
        }
        while let Some((at, record)) = self.application.listed.front().copied() {
            if at > ctx.now() {
                break;
            }
            self.application.listed.pop_front();
            let key = self.application.keying.key(record.subject, ctx.random());
            self.send_text(
                key,
                record.subject,
                Some(record.value),
                (None, record.timestamp),
                subjects,
                ctx,
            );
        }
        self.schedule_listed(ctx);
    }

    /// Sends one record with a text. `chosen` has the partition and the timestamp, if they are given.
    pub(super) fn send_text(
        &mut self,
        key: Option<KeyId>,
        subject: KeyId,
        value: Option<ValueId>,
        chosen: (Option<u16>, Option<Timestamp>),
        subjects: &mut Subjects,
        ctx: &mut Ctx,
    ) {
        let text = value.filter(|value| *value != ValueId::NULL);
        let bytes = text.map_or(0, |value| ctx.dictionary().value_text(value).len());
        let value = (value, u32::try_from(bytes).unwrap_or(u32::MAX));
        self.send(key, subject, value, chosen, subjects, ctx);
    }

    /// `KafkaProducer.send`: blocks while there is no metadata or no memory. Later records queue behind the blocked
    /// one, and records above the application's own limits wait before that. Some clients never send a key, and some
    /// reject a record without one.
    #[inline(never)]
    fn send(
        &mut self,
        key: Option<KeyId>,
        subject: KeyId,
        (value, value_bytes): (Option<ValueId>, u32),
        (partition, timestamp): (Option<u16>, Option<Timestamp>),
        subjects: &mut Subjects,
        ctx: &mut Ctx,
    ) {
        if self.application.stopped || ctx.is_record_limit_reached() {
            return;
        }
        let key = key.filter(|_| !self.partitioner.drops_keys());
        if key.is_none() && partition.is_none() && self.partitioner.needs_keys() {
            ctx.record(Fact::KeyRequired { subject });
            return;
        }
        if self.is_too_large(key, value_bytes, ctx) {
            return;
        }
        let rule = self.application.timestamps;
        let timestamp = timestamp.or_else(|| rule.map(|rule| rule.draw(ctx.now(), ctx.random())));
        let pending = Pending {
            key,
            subject,
            sequence: subjects.next(subject),
            value,
            value_bytes,
            timestamp,
            partition,
            chosen: None,
            ticket: None,
            cause: ctx.cause(),
        };
        if self.application.skips_kafka {
            return self.send_elsewhere(subject, pending.sequence, value_bytes, pending.cause, ctx);
        }
        self.offer(pending, ctx);
    }

    /// Calls `send()`, or queues the record if `send()` is blocked.
    pub(super) fn hand_over(&mut self, mut pending: Pending, ctx: &mut Ctx) {
        if self.application.is_blocked() || self.source.is_calling {
            self.source.has_queued |= !self.application.is_blocked();
            self.application.blocked.push_back(pending);
        } else if self.blocks(&mut pending, ctx) {
            self.application.blocked.push_back(pending);
            self.start_block(ctx);
            // While a thread waits for memory, every batch is ready (`RecordAccumulator.batchReady`).
            self.run_sender(ctx);
            self.wake_blocked(ctx);
        }
    }

    /// Tries to send. Returns whether `send()` blocks, and notes whether memory was the reason.
    fn blocks(&mut self, pending: &mut Pending, ctx: &mut Ctx) -> bool {
        let attempt = self.try_send(pending, ctx);
        self.application.starved = matches!(attempt, Attempt::NoMemory);
        !matches!(attempt, Attempt::Done)
    }

    /// Returns whether the record exceeds `max.request.size` or `buffer.memory`
    /// (`KafkaProducer.ensureValidRecordSize`).
    pub(super) fn is_too_large(&mut self, key: Option<KeyId>, value_bytes: u32, ctx: &mut Ctx) -> bool {
        let key_bytes = key.map(|key| ctx.dictionary().key_bytes(key));
        let bytes = estimate_upper_bound(key_bytes, Some(value_bytes), NO_HEADER_BYTES);
        let too_large = bytes > self.config.max_request_size || u64::from(bytes) > self.config.buffer_memory;
        if too_large {
            ctx.record(Fact::RecordTooLarge { key, bytes });
            self.fail_transaction(ErrorCode::MessageTooLarge, ctx);
        }
        too_large
    }

    /// Starts the `max.block.ms` timer for the head of the queue.
    fn start_block(&mut self, ctx: &mut Ctx) {
        let cause = ctx.cause();
        self.application.blocked_since.get_or_insert(ctx.now());
        self.application.blocks += 1;
        self.application.blocked_by = ctx.record_as_cause(Fact::SendBlocked);
        ctx.timer_in(self.config.max_block_us, ClientTimer::MaxBlock(self.application.blocks));
        ctx.set_cause(cause);
    }

    /// Retries blocked records after memory was released, for as long as each round releases more.
    pub(super) fn wake_blocked(&mut self, ctx: &mut Ctx) {
        while self.accumulator.take_released() && self.application.is_blocked() {
            self.send_blocked(ctx);
            if self.application.is_blocked() {
                self.run_sender(ctx);
            }
        }
    }

    /// Sends the blocked records in order until one of them blocks again.
    pub(super) fn send_blocked(&mut self, ctx: &mut Ctx) {
        if self.source.is_calling {
            return;
        }
        let first = self.application.blocks;
        let cause = ctx.cause();
        let mut went = std::mem::take(&mut self.source.has_queued);
        while let Some(mut pending) = self.application.blocked.pop_front() {
            ctx.set_cause(pending.cause);
            if self.blocks(&mut pending, ctx) {
                self.application.blocked.push_front(pending);
                if went && self.application.blocks == first {
                    self.start_block(ctx);
                }
                break;
            }
            went = true;
        }
        ctx.set_cause(cause);
        if went && !self.application.is_blocked() {
            self.application.blocks += 1; // invalidates the last `max.block.ms` timer
            self.go_on(ctx);
        }
    }

    /// Handles the end of `max.block.ms` for the head of the queue: the application gets a TimeoutException and
    /// continues.
    pub(super) fn on_max_block(&mut self, block: u32, ctx: &mut Ctx) {
        if block != self.application.blocks {
            return;
        }
        let Some(pending) = self.application.blocked.pop_front() else {
            return;
        };
        match pending.ticket {
            Some(ticket) => self.tell_relayed(ticket, Err(Exception::Of(ErrorCode::RequestTimedOut)), ctx),
            None => ctx.never_sent(pending.subject, pending.sequence),
        }
        self.call_back_failed(1, ErrorCode::RequestTimedOut);
        ctx.set_cause(self.application.blocked_by);
        ctx.record_as_cause(Fact::SendTimedOut);
        if self.application.is_blocked() {
            self.start_block(ctx);
            self.send_blocked(ctx);
        } else {
            self.go_on(ctx);
        }
    }

    /// The broker has refused the credentials. `send()` does not wait any longer (`Metadata.fatalError`).
    pub(super) fn on_unauthenticated(&mut self, credentials: Credentials, ctx: &mut Ctx) {
        self.metadata.refresh.back_off(u32::MAX, &self.requests, ctx);
        self.metadata.request_update();
        self.application.blocks += 1;
        let blocked = std::mem::take(&mut self.application.blocked);
        for pending in &blocked {
            ctx.record(Fact::AuthenticationFailed {
                exception: credentials.exception(),
            });
            match pending.ticket {
                Some(ticket) => self.tell_relayed(ticket, Err(Exception::Kafka), ctx),
                None => ctx.never_sent(pending.subject, pending.sequence),
            }
        }
        if !blocked.is_empty() {
            self.call_back_failed(blocked.len() as u32, ErrorCode::UnknownServerError);
            self.go_on(ctx);
        }
    }

    /// Resumes the source after `send()` has stopped blocking.
    fn go_on(&mut self, ctx: &mut Ctx) {
        self.application.end_block(ctx.now());
        if self.application.kind == SourceKind::Waits {
            self.schedule_arrivals(ctx);
        }
        self.release_limited(ctx);
    }
}
