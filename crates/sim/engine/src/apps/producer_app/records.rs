//! Generates the records of a producer's application: their timing and their content.

use super::{GeneratedRecord, ProducerApp};
use crate::apps::workload::{Interval, KeySampler, SourceKind, Subjects, TrafficDraw};
use crate::base::{KeyId, Micros, ValueId};
use crate::client::producer::{PendingSend, Producer};
use crate::log::Record;
use crate::node::{AppTimer, Ctx};
use crate::trace::Fact;
use std::sync::Arc;

impl ProducerApp {
    /// Replaces the source of generated records, which is a key sampler and the interval between records. Then
    /// schedules the next generated record, and the next of those that the setup lists.
    pub(super) fn set_source(
        &mut self,
        source: Option<(Arc<KeySampler>, Interval)>,
        producer: &Producer,
        ctx: &mut Ctx,
    ) {
        self.source = source;
        // A dead process only remembers the source for its restart.
        if self.is_killed {
            return;
        }
        if !self.is_source_paused(producer) {
            self.schedule_arrivals(ctx);
        }
        self.schedule_listed(ctx);
    }

    /// Returns whether the source is paused because `send()` blocks.
    fn is_source_paused(&self, producer: &Producer) -> bool {
        self.pauses_arrivals() && producer.is_blocked()
    }

    /// Whether the schedule of arrivals stops while `send()` blocks. With streams of its own, a source that waits skips
    /// the arrivals instead, so that the later ones do not depend on how long it has waited.
    pub(super) fn pauses_arrivals(&self) -> bool {
        self.kind == SourceKind::Waits && !self.streams.are_own()
    }

    /// Derives the key of a record about `subject`.
    #[inline(always)]
    pub(super) fn draw_key(&mut self, subject: KeyId, ctx: &mut Ctx) -> Option<KeyId> {
        self.keying
            .key(subject, ctx.now(), self.streams.of(TrafficDraw::Salt, ctx.random()))
    }

    /// Restarts the schedule of arrivals at the current time.
    pub(super) fn schedule_arrivals(&mut self, ctx: &mut Ctx) {
        self.next_ns = ctx.now() * 1000;
        if let Some((at, schedule)) = self.draw_arrival(ctx) {
            ctx.timer(at, AppTimer::Arrival(schedule));
        }
    }

    /// Draws the arrival time of the next record, and returns it with its schedule number. `None` if there is no source
    /// or the application has stopped.
    #[inline(always)]
    fn draw_arrival(&mut self, ctx: &mut Ctx) -> Option<(Micros, u32)> {
        self.schedule += 1;
        if self.stopped {
            return None;
        }
        let (_, interval) = self.source.as_ref()?;
        self.next_ns += interval.draw_ns(self.streams.of(TrafficDraw::Arrival, ctx.random()));
        Some(((self.next_ns / 1000).max(ctx.now()), self.schedule))
    }

    fn schedule_listed(&mut self, ctx: &mut Ctx) {
        if let Some((at, _)) = self.listed.front() {
            self.listed_alarm.arm(*at, AppTimer::Listed, ctx);
        }
    }

    /// Sends the application's next record when its arrival timer expires. Returns the time and the schedule number of
    /// the next arrival, for which the caller must set a timer. `None` if there is none.
    #[inline(always)]
    pub(crate) fn send_next(
        &mut self,
        schedule: u32,
        producer: &mut Producer,
        subjects: &mut Subjects,
        ctx: &mut Ctx,
    ) -> Option<(Micros, u32)> {
        // The timer was set for a schedule that has been replaced since.
        if schedule != self.schedule {
            return None;
        }
        let (sampler, _) = self.source.as_ref()?;
        let subject = sampler.draw(self.streams.of(TrafficDraw::Subject, ctx.random()));
        let record = Record {
            key: self.draw_key(subject, ctx),
            subject,
            // `send_inlined` assigns the sequence number.
            sequence: 0,
            value: None,
            value_bytes: self.value_bytes,
            timestamp_delta_us: 0,
        };
        let is_skipped = self.streams.are_own() && self.kind == SourceKind::Waits && producer.is_blocked();
        if !is_skipped {
            self.send_inlined(PendingSend::new(record, ctx.cause()), producer, subjects, ctx);
        }
        // A source that waits for `send()` generates nothing while that call blocks.
        let next = if self.is_source_paused(producer) {
            None
        } else {
            self.draw_arrival(ctx)
        };
        // Sending may have released buffer memory that blocked records wait for.
        producer.wake_blocked(self, ctx);
        next
    }

    pub(super) fn on_listed(&mut self, producer: &mut Producer, subjects: &mut Subjects, ctx: &mut Ctx) {
        if !self.listed_alarm.rang(ctx.now()) {
            return;
        }
        while let Some((_, listed)) = self.listed.pop_front_if(|(at, _)| *at <= ctx.now()) {
            let key = self.draw_key(listed.subject, ctx);
            let mut pending = with_text(key, listed.subject, Some(listed.value), ctx);
            pending.timestamp = listed.timestamp;
            self.send(pending, producer, subjects, ctx);
        }
        self.schedule_listed(ctx);
    }

    /// Assigns a record its sequence number and timestamp, and offers it to the producer. A record that `send()` would
    /// reject at once gets no sequence number.
    #[inline(never)]
    pub(super) fn send(
        &mut self,
        pending: PendingSend,
        producer: &mut Producer,
        subjects: &mut Subjects,
        ctx: &mut Ctx,
    ) {
        self.send_inlined(pending, producer, subjects, ctx);
    }

    /// Assigns a record its sequence number and timestamp, and offers it to the producer. This is the body of
    /// [`Self::send`], inlined for the workload's own records.
    #[inline(always)]
    fn send_inlined(
        &mut self,
        mut pending: PendingSend,
        producer: &mut Producer,
        subjects: &mut Subjects,
        ctx: &mut Ctx,
    ) {
        if self.stopped || ctx.is_record_limit_reached() {
            return;
        }

        let record = &mut pending.record;
        // Some client libraries never send a key, and some reject a record that has neither a key nor a partition.
        if producer.drops_keys() {
            record.key = None;
        }
        if record.key.is_none() && pending.partition.is_none() && producer.needs_keys() {
            ctx.record(Fact::KeyRequired {
                subject: record.subject,
            });
            return;
        }
        // The producer rejects the record, so it gets no sequence number. `capture` still adds it to the recording of
        // the workload, if one is being made.
        if producer.is_too_large(record.key, record.value_bytes, ctx) {
            return self.capture(&pending, ctx);
        }

        record.sequence = subjects.next(record.subject);
        if pending.timestamp.is_none()
            && let Some(rule) = self.timestamps
        {
            pending.timestamp = Some(rule.draw(ctx.now(), self.streams.of(TrafficDraw::Lateness, ctx.random())));
        }
        self.capture(&pending, ctx);
        // The record goes only to the other brokers, such as RabbitMQ.
        if self.skips_kafka {
            return self.send_elsewhere(pending.record, pending.cause, ctx);
        }
        self.offer(pending, producer, ctx);
    }

    fn capture(&mut self, pending: &PendingSend, ctx: &Ctx) {
        if let Some(captured) = &mut self.captured {
            captured.push(GeneratedRecord {
                at_us: ctx.now(),
                record: pending.record,
                partition: pending.partition,
                timestamp: pending.timestamp,
            });
        }
    }
}

/// Creates a record whose value size is the length of its text. The sequence number is not assigned yet.
pub(super) fn with_text(key: Option<KeyId>, subject: KeyId, value: Option<ValueId>, ctx: &Ctx) -> PendingSend {
    let text = value.filter(|value| !value.is_null());
    let bytes = text.map_or(0, |value| ctx.dictionary().value_text(value).len());
    let record = Record {
        key,
        subject,
        sequence: 0,
        value,
        value_bytes: u32::try_from(bytes).unwrap_or(u32::MAX),
        timestamp_delta_us: 0,
    };
    PendingSend::new(record, ctx.cause())
}
