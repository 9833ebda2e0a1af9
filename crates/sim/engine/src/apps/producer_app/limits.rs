//! The application's own rate limits for some subjects, and the records that wait for them.
//!
//! This is independent of Kafka: a record that waits here does not exist for the producer yet. Its delay still counts.

use super::ProducerApp;
use crate::apps::workload::SourceKind;
use crate::base::{KeyId, Micros};
use crate::client::producer::{PendingSend, Producer};
use crate::node::{Alarm, AppTimer, Ctx};
use crate::trace::Fact;
use std::collections::VecDeque;

/// The maximum number of records that wait for one producer's `send()`. Further records are dropped, and the trace
/// reports them.
const MAX_WAITING: u64 = 100_000;

/// The rate limits, each with the records that wait for it.
#[derive(Debug, Clone, Default)]
pub(super) struct SourceLimits {
    limits: Vec<Limit>,
    waiting: u64,
    alarm: Alarm,
}

/// A rate limit for one subject.
#[derive(Debug, Clone)]
struct Limit {
    subject: KeyId,
    /// Minimum time between two records, in nanoseconds: whole microseconds would distort high rates.
    interval_ns: u64,
    /// Earliest time of the next record, in nanoseconds.
    next_ns: u64,
    queue: VecDeque<PendingSend>,
}

impl Limit {
    fn allows(&self, now: Micros) -> bool {
        self.next_ns <= now * 1000
    }

    /// Counts a record against the limit. A record that was only delayed to the next whole microsecond counts as on
    /// time.
    fn take(&mut self, now: Micros) {
        let now_ns = now * 1000;
        let from = if now_ns - self.next_ns < 1000 {
            self.next_ns
        } else {
            now_ns
        };
        self.next_ns = from + self.interval_ns;
    }

    fn due_us(&self) -> Micros {
        self.next_ns.div_ceil(1000)
    }
}

impl SourceLimits {
    /// Number of records that wait for a limit.
    pub(super) fn waiting(&self) -> u64 {
        self.waiting
    }

    /// Removes and returns all waiting records.
    pub(super) fn clear(&mut self) -> impl Iterator<Item = PendingSend> {
        self.waiting = 0;
        let queues = self.limits.iter_mut().map(|limit| std::mem::take(&mut limit.queue));
        queues.collect::<Vec<_>>().into_iter().flatten()
    }

    fn of(&mut self, subject: KeyId) -> Option<&mut Limit> {
        self.limits.iter_mut().find(|limit| limit.subject == subject)
    }

    /// Removes the next record that a limit allows now, the earliest first.
    fn pop(&mut self, now: Micros) -> Option<PendingSend> {
        let ready = self
            .limits
            .iter_mut()
            .filter(|limit| !limit.queue.is_empty() && limit.allows(now));
        let limit = ready.min_by_key(|limit| limit.next_ns)?;
        limit.take(now);
        self.waiting -= 1;
        limit.queue.pop_front()
    }

    fn next_due(&self) -> Option<Micros> {
        let waiting = self.limits.iter().filter(|limit| !limit.queue.is_empty());
        waiting.map(Limit::due_us).min()
    }

    /// Replaces the rate limits, each a subject with its records per second. A subject that stays limited keeps its
    /// queue. Returns the records that waited for removed limits, in order.
    pub(super) fn set(&mut self, limits: &[(KeyId, u32)], now: Micros) -> Vec<PendingSend> {
        let mut old = std::mem::take(&mut self.limits);
        for (subject, per_second) in limits {
            let interval_ns = 1_000_000_000 / u64::from((*per_second).max(1));
            let known = old.iter().position(|limit| limit.subject == *subject);
            let mut limit = match known {
                Some(index) => old.remove(index),
                None => Limit {
                    subject: *subject,
                    interval_ns,
                    next_ns: 0,
                    queue: VecDeque::new(),
                },
            };
            limit.interval_ns = interval_ns;
            // A higher rate applies at once, without waiting out the old interval.
            limit.next_ns = limit.next_ns.min(now * 1000 + interval_ns);
            self.limits.push(limit);
        }
        let released: Vec<PendingSend> = old.into_iter().flat_map(|limit| limit.queue).collect();
        self.waiting -= released.len() as u64;
        released
    }
}

impl ProducerApp {
    pub(super) fn set_limits(&mut self, limits: &[(KeyId, u32)], producer: &mut Producer, ctx: &mut Ctx) {
        let cause = ctx.cause();
        for pending in self.limits.set(limits, ctx.now()) {
            ctx.set_cause(pending.cause);
            self.send_released(pending, producer, ctx);
        }
        ctx.set_cause(cause);
        self.release_limited(producer, ctx);
    }

    /// Handles a new record of the source: passes it to `send()`, queues it for its limit, or drops it.
    #[inline(always)]
    pub(super) fn offer(&mut self, pending: PendingSend, producer: &mut Producer, ctx: &mut Ctx) {
        if self.limits.limits.is_empty() && !producer.is_blocked() {
            producer.send(pending, self, ctx);
        } else {
            self.offer_with_backlog(pending, producer, ctx);
        }
    }

    /// Sends a new record, or queues it if its subject is over its rate limit. Drops it if it would have to wait, and
    /// too many records wait already.
    #[inline(never)]
    fn offer_with_backlog(&mut self, pending: PendingSend, producer: &mut Producer, ctx: &mut Ctx) {
        let now = ctx.now();
        // Some sources keep delivering records while `send()` blocks, like the clicks of visitors.
        let piles_up = self.kind == SourceKind::Queues && producer.is_blocked();
        let waiting_for_limits = self.limits.waiting();
        let limit = self.limits.of(pending.record.subject);
        // A record may not overtake those that are already queued for its limit.
        let is_over_limit = limit
            .as_ref()
            .is_some_and(|limit| !limit.queue.is_empty() || !limit.allows(now));

        if (is_over_limit || piles_up) && waiting_for_limits + producer.blocked_records() >= MAX_WAITING {
            ctx.record(Fact::SourceDropped {
                subject: pending.record.subject,
                sequence: pending.record.sequence,
            });
            return;
        }

        match limit {
            Some(limit) if is_over_limit => {
                if limit.queue.is_empty() {
                    ctx.record(Fact::SourceQueued {
                        subject: pending.record.subject,
                    });
                }
                limit.queue.push_back(pending);
                let due = limit.due_us();
                self.limits.waiting += 1;
                // While `send()` blocks, no queued record can go, so no timer is needed yet.
                if !producer.is_blocked() {
                    self.limits.alarm.arm(due, AppTimer::SourceLimit, ctx);
                }
            }
            Some(limit) => {
                limit.take(now);
                self.send_released(pending, producer, ctx);
            }
            None => self.send_released(pending, producer, ctx),
        }
    }

    /// Calls `send()` for a record that its limit allows. `send()` is large, so the rare uses share this copy.
    #[inline(never)]
    fn send_released(&mut self, pending: PendingSend, producer: &mut Producer, ctx: &mut Ctx) {
        producer.send(pending, self, ctx);
    }

    pub(super) fn on_source_limit(&mut self, producer: &mut Producer, ctx: &mut Ctx) {
        if self.limits.alarm.rang(ctx.now()) {
            self.release_limited(producer, ctx);
        }
    }

    /// Sends the records that the limits allow now. While `send()` blocks they wait too, because there is only one
    /// thread.
    pub(super) fn release_limited(&mut self, producer: &mut Producer, ctx: &mut Ctx) {
        let cause = ctx.cause();
        // In the trace, each send keeps the cause that its record had when it was queued.
        while !producer.is_blocked()
            && let Some(pending) = self.limits.pop(ctx.now())
        {
            ctx.set_cause(pending.cause);
            self.send_released(pending, producer, ctx);
        }
        ctx.set_cause(cause);
        if !producer.is_blocked()
            && let Some(due) = self.limits.next_due()
        {
            self.limits.alarm.arm(due, AppTimer::SourceLimit, ctx);
        }
    }
}
