//! The application of `kafka-producer-perf-test` (`ProducerPerformance`): one thread that sends at a given rate, and
//! measures the time from each `send()` to its callback.

use crate::base::{ErrorCode, KeyId, Micros, ValueId};
use crate::client::producer::{Callback, Producer};
use crate::local_call::{Exception, LocalCall, ProducerCall};
use crate::log::{Batch, Record};
use crate::node::{Alarm, AppTimer, Ctx, Input, NodeCommand, Timer};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The thread calls `send()` at most once in a microsecond. It makes the calls of this time together.
const TURN_US: Micros = 100;

/// What a test sends.
#[derive(Debug, Clone)]
pub(crate) struct PerfLoad {
    pub(crate) records: u32,
    /// Time from one record to the next; 0 for as fast as possible.
    pub(crate) interval_ns: u64,
    /// Size of the values, if `values` is empty.
    pub(crate) value_bytes: u32,
    /// The values and the keys, and whether each record draws one at random. Otherwise they are taken in turn.
    pub(crate) values: (Arc<[ValueId]>, bool),
    pub(crate) keys: (Arc<[KeyId]>, bool),
    /// The subject of all records, and the sequence number of the first.
    pub(crate) subject: KeyId,
    pub(crate) first_sequence: u32,
    pub(crate) warmup_records: u32,
    pub(crate) reporting_interval_us: Micros,
    pub(crate) is_transactional: bool,
}

/// The acknowledged records of a stretch of a test (`ProducerPerformance.Stats`).
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PerfStats {
    /// Start of the stretch.
    pub from_us: Micros,
    /// The interval's end, once it is over.
    pub until_us: Micros,
    /// Number of records.
    pub records: u64,
    /// Size of their values.
    pub bytes: u64,
    /// Number of records by their latency in whole milliseconds.
    pub latencies: BTreeMap<u64, u64>,
}

impl PerfStats {
    fn starting_at(from_us: Micros) -> Self {
        Self {
            from_us,
            ..Self::default()
        }
    }

    fn add(&mut self, latency_ms: u64, bytes: u32) {
        self.records += 1;
        self.bytes += u64::from(bytes);
        *self.latencies.entry(latency_ms).or_default() += 1;
    }
}

/// What a test has measured so far.
#[derive(Debug, Clone, Default)]
pub struct PerfReport {
    /// All records.
    pub total: PerfStats,
    /// The records after the warm-up.
    pub steady: PerfStats,
    /// The reporting intervals that are over, at most [`PerfTest::MAX_WINDOWS`].
    pub windows: Vec<Arc<PerfStats>>,
    /// Number of records that have failed, by error, in the order in which the errors first came.
    pub failed: Vec<(ErrorCode, u64)>,
    /// The exception of a call for transactions. It ends the test.
    pub thrown: Option<Exception>,
    /// Whether the test is over.
    pub has_ended: bool,
}

/// A running test.
#[derive(Debug, Clone)]
pub struct PerfTest {
    load: PerfLoad,
    sent: u32,
    answered: u32,
    /// The earliest time of the thread's next turn.
    turn_us: Micros,
    alarm: Alarm,
    /// When `send()` was called for the records for which it has blocked, by their sequence numbers.
    blocked: BTreeMap<u32, Micros>,
    /// Whether the last transaction still has to be committed, and whether that call is made.
    needs_commit: bool,
    is_committing: bool,
    window: PerfStats,
    report: PerfReport,
}

impl PerfTest {
    /// The most records of a test.
    pub const MAX_RECORDS: u32 = 1_000_000;
    /// The most different keys, and the most different values.
    pub const MAX_TEXTS: u32 = 100_000;
    /// The most reporting intervals that are kept.
    pub(crate) const MAX_WINDOWS: usize = 1_000;

    pub(crate) fn new(load: PerfLoad, producer: &mut Producer, ctx: &mut Ctx) -> Self {
        let mut test = Self {
            sent: 0,
            answered: 0,
            turn_us: 0,
            alarm: Alarm::default(),
            blocked: BTreeMap::new(),
            needs_commit: load.is_transactional && load.records > 0,
            is_committing: false,
            window: PerfStats::starting_at(ctx.now()),
            report: PerfReport::default(),
            load,
        };
        test.report.total.from_us = ctx.now();
        if test.needs_commit {
            producer.on(Input::Command(NodeCommand::Transaction(ProducerCall::Init)), ctx);
        }
        test.advance(producer, ctx);
        test
    }

    /// What it has measured.
    #[must_use]
    pub fn report(&self) -> &PerfReport {
        &self.report
    }

    /// Number of records for which `send()` was called.
    #[must_use]
    pub fn sent(&self) -> u32 {
        self.sent
    }

    pub(super) fn on(&mut self, input: Input, producer: &mut Producer, ctx: &mut Ctx) {
        match &input {
            Input::Timer(Timer::App(AppTimer::Request)) => _ = self.alarm.rang(ctx.now()),
            Input::LocalCall(LocalCall::Returned(_, Err(thrown))) => _ = self.report.thrown.get_or_insert(thrown.class),
            Input::LocalCall(LocalCall::Returned(ProducerCall::Commit, _)) => self.needs_commit &= !self.is_committing,
            _ => {}
        }
        producer.on(input, ctx);
        self.advance(producer, ctx);
    }

    fn advance(&mut self, producer: &mut Producer, ctx: &mut Ctx) {
        if self.report.has_ended {
            return;
        }
        self.send_due(producer, ctx);
        for callback in producer.take_callbacks() {
            match callback {
                Callback::Stored(batch) => self.count_stored(&batch, ctx.now()),
                Callback::Failed(records, error) => self.count_failed(records, error),
            }
        }
        let has_sent_all = self.sent == self.load.records && !producer.is_blocked();
        if has_sent_all && !std::mem::replace(&mut self.is_committing, true) {
            // `close()` does not wait for `linger.ms`.
            let last = if self.needs_commit {
                Input::Command(NodeCommand::Transaction(ProducerCall::Commit))
            } else {
                Input::LocalCall(LocalCall::Call(ProducerCall::Flush))
            };
            return self.on(last, producer, ctx);
        }
        let is_done = has_sent_all && self.answered >= self.sent && !self.needs_commit;
        if is_done || self.report.thrown.is_some() || ctx.is_record_limit_reached() {
            self.report.has_ended = true;
            (self.report.total.until_us, self.report.steady.until_us) = (ctx.now(), ctx.now());
        }
    }

    /// When the next record is due. After a stall the thread catches up, as with `ThroughputThrottler`.
    fn due_us(&self) -> Micros {
        let after_us = u64::from(self.sent).saturating_mul(self.load.interval_ns) / 1_000;
        self.report.total.from_us + after_us
    }

    fn send_due(&mut self, producer: &mut Producer, ctx: &mut Ctx) {
        let now = ctx.now();
        let before = self.sent;
        let can_send = |test: &Self, producer: &Producer| test.sent < test.load.records && !producer.is_blocked();
        while now >= self.turn_us.max(self.due_us()) && can_send(self, producer) {
            if self.sent == self.load.warmup_records {
                self.report.steady.from_us = now;
            }
            let record = self.next_record(ctx);
            producer.send_with_callback(record, ctx);
            if producer.is_blocked() {
                self.blocked.insert(record.sequence, now);
            }
            self.sent += 1;
            if u64::from(self.sent - before) == TURN_US {
                break;
            }
        }
        self.turn_us = self.turn_us.max(now + u64::from(self.sent - before));
        if can_send(self, producer) {
            self.alarm.arm(self.turn_us.max(self.due_us()), AppTimer::Request, ctx);
        }
    }

    fn next_record(&self, ctx: &mut Ctx) -> Record {
        let mut place = |count: usize, is_random: bool| match count as u32 {
            0 => 0,
            count if is_random => ctx.random().below(count) as usize,
            count => (self.sent % count) as usize,
        };
        let PerfLoad { keys, values, .. } = &self.load;
        let key = keys.0.get(place(keys.0.len(), keys.1)).copied();
        let value = values.0.get(place(values.0.len(), values.1)).copied();
        Record {
            key,
            subject: self.load.subject,
            sequence: self.load.first_sequence + self.sent,
            value,
            value_bytes: value.map_or(self.load.value_bytes, |value| {
                ctx.dictionary().value_text(value).len() as u32
            }),
            timestamp_delta_us: 0,
        }
    }

    fn count_stored(&mut self, batch: &Batch, now: Micros) {
        self.answered += batch.len();
        for (index, record) in batch.records().iter().enumerate() {
            let called_us = self.blocked.remove(&record.sequence).unwrap_or(batch.sent_us(index));
            // The tool subtracts two readings of a clock in milliseconds.
            let latency_ms = now / 1_000 - called_us / 1_000;
            self.report.total.add(latency_ms, record.value_bytes);
            if record.sequence - self.load.first_sequence >= self.load.warmup_records {
                self.report.steady.add(latency_ms, record.value_bytes);
            }
            self.window.add(latency_ms, record.value_bytes);
            if now - self.window.from_us >= self.load.reporting_interval_us {
                self.window.until_us = now;
                let over = std::mem::replace(&mut self.window, PerfStats::starting_at(now));
                if self.report.windows.len() < Self::MAX_WINDOWS {
                    self.report.windows.push(Arc::new(over));
                }
            }
        }
    }

    fn count_failed(&mut self, records: u32, error: ErrorCode) {
        self.answered += records;
        match self.report.failed.iter_mut().find(|(known, _)| *known == error) {
            Some((_, count)) => *count += u64::from(records),
            None => self.report.failed.push((error, records.into())),
        }
    }
}
