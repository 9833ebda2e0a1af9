//! A worker of Kafka Connect with one source task. The task reads the outbox from the database's log, as Debezium does.
//!
//! Without a stored position, Debezium takes a snapshot of the table, and reads the log only from then on (recorded with
//! version 3.7.1). If the rows are kept, that gives the same events as the whole log. If they are deleted, it gives none.

use super::writer::{GracefulStop, SystemClient, SystemProducer, keyed};
use super::{CONNECT_OFFSETS_TOPIC, SystemsConfig};
use crate::base::{BrokerId, KeyId, Micros, NodeId, System};
use crate::client::common::TopicReader;
use crate::local_call::{Destination, Partitioning};
use crate::node::{Alarm, AppTimer, Ctx, Input, NodeCommand, Timer};
use crate::trace::{Fact, FatalError};
use crate::wire::{Message, WorkMessage};

/// How often the task polls the database's log for new entries.
const POLL_US: Micros = 100_000;
/// How long the task waits for a snapshot before it repeats the request.
const SNAPSHOT_TIMEOUT_US: Micros = 2_000_000;
/// The other workers learn of a rebalance with their next heartbeat (`heartbeat.interval.ms` of a worker).
const HEARTBEAT_US: Micros = 3_000_000;
/// How long the coordinator waits for a dead worker (`session.timeout.ms` of a worker).
const SESSION_US: Micros = 10_000_000;
/// The size of the value of a record in `connect-offsets`.
const POSITION_BYTES: u32 = 20;

/// The Kafka Connect worker that runs the source task. It keeps nothing on disk: the task's position is in
/// `connect-offsets` (`KafkaOffsetBackingStore`).
#[derive(Debug, Clone)]
pub struct Connect {
    client: SystemClient,
    /// The record key of the task's position in `connect-offsets`.
    name: KeyId,
    flush_interval_us: Micros,
    /// Whether the service deletes its outbox rows, so that only the log has their events.
    is_table_empty: bool,
    /// `scheduled.rebalance.max.delay.ms`, if there are other workers.
    rebalance_delay_us: Option<Micros>,
    /// The time at which the other workers stop waiting for a lost worker and reassign its task. The task runs nowhere
    /// until then.
    reassigns_at: Option<Micros>,
    /// Whether the task has failed. A failed task waits for a manual restart, and is not reassigned.
    has_failed: bool,
    stop: GracefulStop,
    writer: SystemProducer<ConnectWrite>,
    /// The reader that loads the stored position from `connect-offsets` after a start.
    loader: Option<TopicReader>,
    /// The log sequence number at which the task began to read the database's log. `None` until that is known.
    first: Option<u32>,
    /// The log sequence number of the next entry to read from the database's log.
    next: u32,
    /// The last position that was stored in `connect-offsets`.
    stored: u32,
    poll_alarm: Alarm,
    flush_alarm: Alarm,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ConnectWrite {
    /// The event of the database log entry with this log sequence number.
    Event(u32),
    Position(u32),
}

impl Connect {
    pub(crate) fn new(client: SystemClient, name: KeyId, config: &SystemsConfig) -> Self {
        Self {
            rebalance_delay_us: config.has_other_workers.then_some(config.rebalance_delay_us),
            is_table_empty: config.deletes_outbox_rows,
            ..Self::alone(client, name, config.offset_flush_interval_us)
        }
    }

    /// Creates a newly started worker that has no other workers beside it, and whose outbox table keeps its rows.
    fn alone(client: SystemClient, name: KeyId, flush_interval_us: Micros) -> Self {
        Self {
            is_table_empty: false,
            rebalance_delay_us: None,
            reassigns_at: None,
            has_failed: false,
            stop: GracefulStop::default(),
            writer: SystemProducer::new(&client, Some(CONNECT_OFFSETS_TOPIC)),
            loader: Some(client.loader(CONNECT_OFFSETS_TOPIC)),
            client,
            name,
            flush_interval_us,
            first: None,
            next: 0,
            stored: 0,
            poll_alarm: Alarm::default(),
            flush_alarm: Alarm::default(),
        }
    }

    pub(super) fn killed(&mut self) {
        *self = Self {
            is_table_empty: self.is_table_empty,
            rebalance_delay_us: self.rebalance_delay_us,
            reassigns_at: self.reassigns_at,
            has_failed: self.has_failed,
            ..Self::alone(self.client.clone(), self.name, self.flush_interval_us)
        };
    }

    /// Notes that the worker has ended. Returns the time at which the other workers reassign its task, or `None` if
    /// there are none, the task has failed, or they are already waiting.
    ///
    /// They wait even after a clean stop, and even if the worker is back sooner (KIP-415).
    pub(crate) fn lose_worker(&mut self, is_clean: bool, now: Micros) -> Option<Micros> {
        if self.has_failed || self.reassigns_at.is_some() {
            return None;
        }
        let delay_us = self.rebalance_delay_us?;
        // After a crash, the coordinator notices the loss only when the worker's session times out.
        let noticed = now + HEARTBEAT_US + if is_clean { 0 } else { SESSION_US };
        self.reassigns_at = Some(noticed + delay_us);
        self.reassigns_at
    }

    /// Handles one input of the worker. After a worker was lost, the task stays unassigned until `reassigns_at`, and
    /// ignores its inputs until then.
    pub(super) fn on(&mut self, input: Input, ctx: &mut Ctx) {
        let is_delay_over = self.reassigns_at.is_none_or(|at| at <= ctx.now());
        match input {
            // A task that is still loading its position has nothing to store.
            Input::Command(NodeCommand::ShutDown) if self.loader.is_some() => ctx.exit(),
            // The worker has started, or is woken because the task was reassigned to it.
            Input::Command(NodeCommand::Wake) | Input::Start if is_delay_over => {
                self.reassigns_at = None;
                self.has_failed = false;
                self.run_task(Input::Start, ctx);
            }
            // The task runs nowhere until it is reassigned.
            _ if self.reassigns_at.is_some() => {}
            input => self.run_task(input, ctx),
        }
    }

    /// Handles one input. The task loads its stored position with `loader`, takes a snapshot if it needs one, and then
    /// reads the database's log. `first` is the position at which it began to read, and `None` until then.
    fn run_task(&mut self, input: Input, ctx: &mut Ctx) {
        match input {
            Input::Command(NodeCommand::ShutDown) => self.stop.begin(ctx),
            Input::Message {
                from: NodeId::Broker(from),
                message,
            } if TopicReader::owns(&message) => {
                if let Some(loader) = &mut self.loader
                    && let Some(last) = loader.receive(BrokerId(from), message, ctx.now()).last()
                {
                    // A record in `connect-offsets` carries the position as its sequence number.
                    self.next = last.record.sequence;
                    self.stored = last.record.sequence;
                }
            }
            // After a snapshot, the task reads the log from where it ended then.
            Input::Message {
                message: Message::Work(WorkMessage::SnapshotTaken(end)),
                ..
            } if self.loader.is_none() && self.first.is_none() => {
                self.first = Some(end);
                self.next = end;
                ctx.record_as_cause(Fact::SnapshotTaken { position: end.into() });
                self.poll_database(ctx);
            }
            // Only the entry with the next log sequence number is published, so repeated entries are ignored.
            Input::Message {
                message: Message::Work(WorkMessage::LogEntry { lsn, item }),
                ..
            } if lsn == self.next && self.first.is_some() && !self.stop.has_begun() => {
                self.next += 1;
                let subject = item.subject;
                let sequence = item.sequence;
                ctx.record_as_cause(Fact::ChangeCaptured { subject, sequence });
                let record = keyed(subject, sequence, item.value_bytes);
                self.writer.send(record, ConnectWrite::Event(lsn), ctx);
            }
            Input::Timer(Timer::App(AppTimer::Request)) if self.poll_alarm.rang(ctx.now()) => self.poll_database(ctx),
            Input::Timer(Timer::App(AppTimer::Flush)) if self.flush_alarm.rang(ctx.now()) => self.flush(ctx),
            input => match self.writer.on(input, ctx) {
                Some((ConnectWrite::Position(position), Ok(_))) => {
                    self.stored = position;
                    ctx.record(Fact::PositionStored);
                }
                // A task fails when it cannot write a record (`errors.tolerance=none`).
                Some((ConnectWrite::Event(_), Err(_))) => {
                    self.has_failed = true;
                    ctx.record_as_cause(Fact::TaskFailed);
                    ctx.fatal_error(FatalError::TaskFailed);
                    return ctx.crash();
                }
                _ => {}
            },
        }

        // A task that stops gracefully stores its position, so the next one sends no duplicates.
        if self.stop.has_begun() && self.writer.pending().len() == 0 {
            self.flush(ctx);
        }
        if self.stop.is_over(self.writer.pending().len() == 0, ctx) {
            return ctx.exit();
        }

        // Once the position is loaded, the task resumes from it, or leaves `first` unset to ask for a snapshot.
        if self.loader.take_if(|loader| loader.is_done()).is_some() {
            // Without a stored position, Debezium takes a snapshot. If the outbox table keeps its rows, that gives the
            // same events as reading the whole log, so the task does that instead.
            if self.stored > 0 || !self.is_table_empty {
                self.first = Some(self.next);
                ctx.record_as_cause(Fact::TaskResumed {
                    position: self.next.into(),
                });
            }
            self.poll_database(ctx);
            self.flush(ctx);
        }
        if let Some(loader) = &mut self.loader {
            loader.poll(ctx);
        }
    }

    fn poll_database(&mut self, ctx: &mut Ctx) {
        let database = NodeId::System(System::Database);
        if self.first.is_none() {
            self.poll_alarm
                .arm(ctx.now() + SNAPSHOT_TIMEOUT_US, AppTimer::Request, ctx);
            return ctx.work(database, WorkMessage::TakeSnapshot);
        }
        self.poll_alarm.arm(ctx.now() + POLL_US, AppTimer::Request, ctx);
        if !self.writer.is_full() {
            let next = self.next;
            let confirmed = self.stored;
            ctx.work(database, WorkMessage::ReadLog { next, confirmed });
        }
    }

    /// Stores the task's position in `connect-offsets`, and schedules the next flush. The position is that of the first
    /// event that Kafka has not acknowledged, so a restart loses none (`SubmittedRecords`).
    fn flush(&mut self, ctx: &mut Ctx) {
        self.flush_alarm
            .arm(ctx.now() + self.flush_interval_us, AppTimer::Flush, ctx);
        let oldest = self.writer.pending().find_map(|written| match written {
            ConnectWrite::Event(lsn) => Some(*lsn),
            ConnectWrite::Position(_) => None,
        });
        let position = oldest.unwrap_or(self.next);
        // Store only a position that has advanced, beyond the stored one and beyond `first`, where the task began to
        // read. Connect gets positions only with records, so a task that has sent none stores nothing.
        if position > self.stored.max(self.first.unwrap_or(0)) && !self.writer.is_full() {
            // The only output topic is `connect-offsets`. The record carries the position as its sequence number.
            let to = (Destination::Output(0), Partitioning::Index(0));
            let record = keyed(self.name, position, POSITION_BYTES);
            self.writer
                .send_to(to, record, None, ConnectWrite::Position(position), ctx);
        }
    }

    /// Whether the status of the task is `FAILED`. If not, it is `RUNNING`, also while its worker is gone.
    pub fn has_failed(&self) -> bool {
        self.has_failed
    }

    /// The time at which the other workers will reassign the task. `None` unless they are waiting for a lost worker.
    pub fn reassigns_at(&self) -> Option<Micros> {
        self.reassigns_at
    }

    /// Returns the task's read position in the database's log, and the position that it has stored. `None` until the
    /// task knows where to begin.
    pub fn positions(&self) -> Option<(u32, u32)> {
        self.first.map(|_| (self.next, self.stored))
    }
}
