//! The application of a producer: a single thread that makes the records of the workload, and calls `send()` for one
//! after the other.

mod limits;
mod records;

use crate::apps::command::AppCommand;
use crate::apps::workload::{
    Interval, KeyGenerator, KeySampler, SourceKind, Subjects, TimestampRule, TrafficStreams, Workload,
};
use crate::base::{EventId, KeyId, Micros, NodeId, ValueId};
use crate::client::producer::{Caller, Producer};
use crate::log::{Record, Timestamp};
use crate::node::{Alarm, AppTimer, Ctx, Input, NodeCommand, Timer};
use crate::wire::{WorkItem, WorkMessage};
use limits::SourceLimits;
use std::collections::VecDeque;
use std::sync::Arc;

/// A record that a scenario lists explicitly, with its strings resolved to ids.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ListedRecord {
    /// Subject of the record. The keying rule derives the key from it.
    pub(crate) subject: KeyId,
    /// The id of the text in the record's value.
    pub(crate) value: ValueId,
    /// The record's explicit timestamp. `None` to use the application's clock.
    pub(crate) timestamp: Option<Timestamp>,
}

/// A record of the workload, as its application generated it. `send()` may still block on it, or refuse it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct GeneratedRecord {
    /// When the record was due.
    pub at_us: Micros,
    /// The record's key, subject and size.
    pub record: Record,
    /// The partition, if the application chose one.
    pub partition: Option<u16>,
    /// The timestamp, if the application set one.
    pub timestamp: Option<Timestamp>,
}

/// The application of a producer, which generates records and calls `send()`. While `send()` blocks, a `Waits` source
/// generates nothing, so only listed and manually sent records are added. A `Queues` source keeps generating, up to a
/// limit.
#[derive(Debug, Clone, Default)]
pub(crate) struct ProducerApp {
    source: Option<(Arc<KeySampler>, Interval)>,
    keying: KeyGenerator,
    streams: TrafficStreams,
    /// The rule for record timestamps, if the application sets them itself.
    timestamps: Option<TimestampRule>,
    kind: SourceKind,
    awaits_answers: bool,
    limits: SourceLimits,
    /// The size of the value of a generated record, which has no text.
    value_bytes: u32,
    /// Time of the next record, in nanoseconds, so that high rates are exact.
    next_ns: u64,
    /// Number of the current schedule. Arrival timers of older schedules are ignored.
    schedule: u32,
    listed: VecDeque<(Micros, ListedRecord)>,
    listed_alarm: Alarm,
    stopped: bool,
    /// Whether the process is dead. The application then only remembers its workload.
    is_killed: bool,
    /// The other message brokers that also receive each record.
    destinations: Vec<NodeId>,
    /// Whether records go only to `destinations`, and not to Kafka.
    skips_kafka: bool,
    /// All records so far, if [`World::capture_workload`](crate::sim::World::capture_workload) has asked for them.
    pub(crate) captured: Option<Vec<GeneratedRecord>>,
}

impl ProducerApp {
    /// Returns the application that replaces this one. It ignores the arrival timers that this one has scheduled.
    pub(crate) fn successor(&self) -> Self {
        Self {
            schedule: self.schedule + 1,
            is_killed: self.is_killed,
            ..Self::default()
        }
    }

    /// Configures which records the application generates. `index` is its index among the producers of its topic, and
    /// `keying` derives a record's key from its subject. `limits` are in records per second for each subject. `listed`
    /// has the records that the setup spells out, sorted by their send time.
    pub(crate) fn configure(
        &mut self,
        (workload, index): (&Workload, usize),
        keying: KeyGenerator,
        streams: TrafficStreams,
        limits: &[(KeyId, u32)],
        listed: Vec<(Micros, ListedRecord)>,
    ) {
        self.kind = workload.source;
        self.value_bytes = workload.value_bytes;
        self.keying = keying;
        self.streams = streams;
        self.timestamps = workload.timestamp_rule(index);
        self.awaits_answers = workload.awaits_answers;
        self.listed = listed.into();
        // There are no earlier limits yet, so the time does not matter, and no waiting records are released.
        self.limits.set(limits, 0);
    }

    /// Handles one input of the process: the application's own timers and its restart here, and the rest in `producer`.
    /// `subjects` assigns the sequence numbers of the records.
    #[inline(never)]
    pub(crate) fn on(&mut self, input: Input, producer: &mut Producer, subjects: &mut Subjects, ctx: &mut Ctx) {
        match &input {
            // The next generated record is due. `schedule` tells a current timer from a replaced one.
            Input::Timer(Timer::App(AppTimer::Arrival(schedule))) => {
                if let Some((at, schedule)) = self.send_next(*schedule, producer, subjects, ctx) {
                    ctx.timer(at, AppTimer::Arrival(schedule));
                }
                return;
            }
            // A record that the setup spells out is due.
            Input::Timer(Timer::App(AppTimer::Listed)) => return self.on_listed(producer, subjects, ctx),
            // A rate limit lets a queued record go.
            Input::Timer(Timer::App(AppTimer::SourceLimit)) => self.on_source_limit(producer, ctx),
            // The process restarts. Setting the source again schedules its next records.
            Input::Start if self.is_killed => {
                self.is_killed = false;
                // The alarm's timer has died with the old process.
                self.listed_alarm = Alarm::default();
                producer.on_for(input, self, ctx);
                return self.set_source(self.source.clone(), producer, ctx);
            }
            _ => {}
        }
        // A blocked `send()` or `flush()` may continue even after an input that is not for the producer.
        producer.on_for(input, self, ctx);
    }

    /// Handles a command for the application.
    pub(crate) fn on_command(
        &mut self,
        command: AppCommand,
        producer: &mut Producer,
        subjects: &mut Subjects,
        ctx: &mut Ctx,
    ) {
        match command {
            AppCommand::Send {
                key,
                subject,
                value,
                partition,
            } => {
                // A user's record goes through the application's key rule, such as salting, unless its partition is
                // given. If that rule sends no keys, the record keeps the user's key.
                let key = match key {
                    Some(key) if partition.is_none() => self.draw_key(key, ctx).or(Some(key)),
                    _ => key,
                };
                let mut pending = records::with_text(key, subject, value, ctx);
                pending.partition = partition;
                return self.send(pending, producer, subjects, ctx);
            }
            AppCommand::SetSource(source) => self.set_source(source, producer, ctx),
            AppCommand::SetKeying(keying) => self.keying = keying,
            AppCommand::SetLimits(limits) => self.set_limits(&limits, producer, ctx),
            // The other message brokers that get each record, and whether Kafka is left out.
            AppCommand::SetDestinations(others, skips_kafka) => {
                self.destinations = others.to_vec();
                self.skips_kafka = skips_kafka;
            }
            AppCommand::Stop => self.stop(producer, ctx),
            _ => {}
        }
        // Wake the producer, so that a blocked `send()` or a closing producer can continue after the change.
        if !self.is_killed {
            producer.on_for(Input::Command(NodeCommand::Wake), self, ctx);
        }
    }

    /// The number of records that wait for `send()` or for a rate limit, including the one that is blocked in `send()`.
    pub(crate) fn backlog(&self, producer: &Producer) -> u64 {
        producer.blocked_records() + self.limits.waiting()
    }

    /// Stops the application. Records that wait for `send()` are dropped.
    fn stop(&mut self, producer: &mut Producer, ctx: &mut Ctx) {
        self.stopped = true;
        self.listed.clear();
        self.drop_backlog(producer, ctx);
    }

    /// Ends the process at once. Listed records that become due meanwhile are sent after its restart.
    pub(crate) fn killed(&mut self, producer: &mut Producer, ctx: &mut Ctx) {
        self.is_killed = true;
        self.drop_backlog(producer, ctx);
        producer.killed(ctx);
    }

    fn drop_backlog(&mut self, producer: &mut Producer, ctx: &mut Ctx) {
        self.schedule += 1;
        for pending in producer.take_blocked(ctx.now()).into_iter().chain(self.limits.clear()) {
            ctx.never_sent(pending.record.subject, pending.record.sequence);
        }
    }

    /// Sends the record to the other brokers, at the moment at which `send()` returns.
    #[cold]
    fn send_elsewhere(&self, record: Record, sent: EventId, ctx: &mut Ctx) {
        let item = WorkItem {
            subject: record.subject,
            sequence: record.sequence,
            sent_us: ctx.now(),
            value_bytes: record.value_bytes,
        };
        let cause = ctx.cause();
        ctx.set_cause(sent);
        for to in &self.destinations {
            ctx.work(*to, WorkMessage::Put(item));
        }
        ctx.set_cause(cause);
    }
}

impl Caller for ProducerApp {
    #[inline(always)]
    fn on_sent(&mut self, record: Record, event: EventId, ctx: &mut Ctx) {
        if !self.destinations.is_empty() {
            self.send_elsewhere(record, event, ctx);
        }
    }

    fn awaits_answers(&self) -> bool {
        self.awaits_answers
    }

    fn on_unblocked(&mut self, producer: &mut Producer, ctx: &mut Ctx) {
        if self.pauses_arrivals() {
            self.schedule_arrivals(ctx);
        }
        self.release_limited(producer, ctx);
    }
}
