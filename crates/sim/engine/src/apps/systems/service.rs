//! A service that takes requests. For each it writes a row to its database and an event to Kafka.

use super::writer::{SystemClient, SystemProducer, keyed};
use super::{ServiceWrites, SystemsConfig};
use crate::apps::workload::{Subjects, TrafficDraw, TrafficStreams};
use crate::base::{KeyId, Micros, NodeId, System, ValueId};
use crate::log::Record;
use crate::node::{Alarm, AppTimer, Ctx, Input, Timer};
use crate::trace::Fact;
use crate::wire::{Message, Schema, WorkItem, WorkMessage};

/// How long the serializer waits for the registry.
const REGISTRY_TIMEOUT_US: Micros = 1_000_000;

/// A service that writes a row to its database and an event to Kafka for each request.
#[derive(Debug, Clone)]
pub struct Service {
    client: SystemClient,
    first_writes: ServiceWrites,
    /// The changes of `service.writes`, each with its time. Bounded by the actions of a run.
    later_writes: Vec<(Micros, ServiceWrites)>,
    keys: Vec<KeyId>,
    value_bytes: u32,
    /// The record value that carries each schema id, starting with id 1. Empty without a registry.
    schema_values: Vec<ValueId>,
    rate: u32,
    schema: Schema,
    /// The sequence numbers of the requests. Requests come from outside, so a crash does not reset them.
    subjects: Subjects,
    streams: TrafficStreams,
    failed: u64,
    memory: Memory,
}

/// The state that the service loses when its process dies.
#[derive(Debug, Clone)]
struct Memory {
    writer: SystemProducer<WorkItem>,
    next_request: Alarm,
    dies_between: bool,
    /// The schema id that the serializer has cached.
    schema_id: Option<u8>,
    /// Events that wait for the id of their schema. Bounded by [`REGISTRY_TIMEOUT_US`].
    unserialized: Vec<WorkItem>,
    registry_alarm: Alarm,
}

impl Memory {
    fn new(client: &SystemClient) -> Self {
        Self {
            writer: SystemProducer::new(client, None),
            next_request: Alarm::default(),
            dies_between: false,
            schema_id: None,
            unserialized: Vec::new(),
            registry_alarm: Alarm::default(),
        }
    }
}

impl Service {
    /// Creates the service that writes to Kafka, and perhaps to its database, for each request. A request is about one
    /// of `keys`. `schema_values` has the record value that carries each schema id, and is empty without a registry.
    pub(crate) fn new(
        client: SystemClient,
        config: &SystemsConfig,
        (keys, value_bytes): (Vec<KeyId>, u32),
        streams: TrafficStreams,
        schema_values: Vec<ValueId>,
    ) -> Self {
        Self {
            memory: Memory::new(&client),
            client,
            first_writes: config.service_writes,
            later_writes: Vec::new(),
            keys,
            value_bytes,
            schema_values,
            rate: config.service_rate,
            schema: config.schema,
            subjects: Subjects::default(),
            streams,
            failed: 0,
        }
    }

    pub(super) fn killed(&mut self) {
        self.memory = Memory::new(&self.client);
    }

    /// Changes the request rate, also for later restarts.
    pub(crate) fn set_rate(&mut self, per_second: u32) {
        self.rate = per_second;
    }

    /// Deploys a new version of the service that writes with `schema`. Its serializer has to fetch the schema id again.
    pub(crate) fn deploy(&mut self, schema: Schema) {
        self.schema = schema;
        self.memory.schema_id = None;
    }

    /// Changes `service.writes` for the requests that arrive after `now`.
    pub(crate) fn set_writes(&mut self, writes: ServiceWrites, now: Micros) {
        self.later_writes.push((now, writes));
    }

    /// Returns the value of `service.writes` for a request that arrived at `taken_us`. A request finishes under the
    /// value that it began with.
    pub fn writes_at(&self, taken_us: Micros) -> ServiceWrites {
        let last = self.later_writes.iter().rfind(|(at_us, _)| *at_us < taken_us);
        last.map_or(self.first_writes, |(_, writes)| *writes)
    }

    /// Makes the process die after the first write of its next request.
    pub(super) fn crash_between_writes(&mut self) {
        self.memory.dies_between = true;
    }

    /// Handles an input, and schedules the next request. Inputs that are not for the service go to its producer.
    pub(super) fn on(&mut self, input: Input, ctx: &mut Ctx) {
        match input {
            Input::Timer(Timer::App(AppTimer::Request)) if self.memory.next_request.rang(ctx.now()) => {
                self.take_request(ctx);
            }
            Input::Timer(Timer::App(AppTimer::Registry)) if self.memory.registry_alarm.rang(ctx.now()) => {
                // The events that wait for their schema id fail.
                self.fail_unserialized("the registry does not answer", ctx);
            }
            Input::Message {
                message: Message::Work(message),
                ..
            } => self.on_answer(message, ctx),
            input => match self.memory.writer.on(input, ctx) {
                // Kafka has stored the event. If that was the request's first write, the database row follows, unless
                // `dies` injects a crash between the two.
                Some((item, Ok(_)))
                    if self.writes_at(item.sent_us) == ServiceWrites::KafkaFirst && !self.dies(item, ctx) =>
                {
                    ctx.work(NodeId::System(System::Database), WorkMessage::Insert(item));
                }
                Some((_, Err(_))) => self.failed += 1,
                _ => {}
            },
        }
        if self.rate > 0 && self.memory.next_request.due().is_none() {
            let at = ctx.now() + 1_000_000 / u64::from(self.rate);
            self.memory.next_request.arm(at, AppTimer::Request, ctx);
        }
    }

    /// Begins a new request about a random key with its first write, to the database or to Kafka, as `service.writes`
    /// says.
    fn take_request(&mut self, ctx: &mut Ctx) {
        if self.keys.is_empty() || self.rate == 0 {
            return;
        }
        let random = self.streams.of(TrafficDraw::Subject, ctx.random());
        let subject = self.keys[random.below(self.keys.len() as u32) as usize];
        let sequence = self.subjects.next(subject);
        // A request comes from outside, so it has no cause in the trace.
        ctx.set_cause(0);
        ctx.record_as_cause(Fact::RequestTaken { subject, sequence });
        let item = WorkItem {
            subject,
            sequence,
            sent_us: ctx.now(),
            value_bytes: self.value_bytes,
        };
        let database = NodeId::System(System::Database);
        match self.writes_at(item.sent_us) {
            ServiceWrites::DatabaseFirst => ctx.work(database, WorkMessage::Insert(item)),
            ServiceWrites::Outbox => ctx.work(database, WorkMessage::InsertWithEvent(item)),
            ServiceWrites::KafkaFirst | ServiceWrites::KafkaOnly => self.publish(item, ctx),
        }
    }

    /// Handles an answer of the database or of the schema registry.
    fn on_answer(&mut self, message: WorkMessage, ctx: &mut Ctx) {
        match message {
            // The row was the request's first write. `dies` crashes the process here if the user has asked for that.
            WorkMessage::Inserted(item) if self.writes_at(item.sent_us) != ServiceWrites::KafkaFirst => {
                let has_died = self.dies(item, ctx);
                // With an outbox, Kafka Connect publishes the event instead.
                if !has_died && self.writes_at(item.sent_us) == ServiceWrites::DatabaseFirst {
                    self.publish(item, ctx);
                }
            }
            WorkMessage::Registered { schema, id } if schema == self.schema => {
                // The answer cancels the timeout, and decides on the events that wait for the schema id.
                self.memory.schema_id = id;
                self.memory.registry_alarm = Alarm::default();
                if id.is_none() {
                    return self.fail_unserialized("the registry refuses its schema (HTTP 409)", ctx);
                }
                for item in std::mem::take(&mut self.memory.unserialized) {
                    self.publish(item, ctx);
                }
            }
            _ => {}
        }
    }

    /// Serializes the event and calls `send()`. The serializer asks the registry only until it knows the id
    /// (`CachedSchemaRegistryClient`).
    fn publish(&mut self, item: WorkItem, ctx: &mut Ctx) {
        let memory = &mut self.memory;
        // `schema_values` has the record value for each schema id, and the ids start at 1.
        let value = memory.schema_id.map(|id| usize::from(id) - 1);
        let value = value.and_then(|index| self.schema_values.get(index).copied());
        let has_registry = !self.schema_values.is_empty();
        if has_registry && value.is_none() {
            // The event waits for the schema id. Only the first one that waits asks the registry.
            if memory.unserialized.is_empty() {
                ctx.work(NodeId::System(System::Registry), WorkMessage::Register(self.schema));
                let deadline = ctx.now() + REGISTRY_TIMEOUT_US;
                memory.registry_alarm.arm(deadline, AppTimer::Registry, ctx);
            }
            return memory.unserialized.push(item);
        }

        if memory.writer.is_full() {
            self.failed += 1;
            return;
        }
        let record = Record {
            value,
            ..keyed(item.subject, item.sequence, item.value_bytes)
        };
        memory.writer.send(record, item, ctx);
    }

    fn fail_unserialized(&mut self, why: &'static str, ctx: &mut Ctx) {
        let records = std::mem::take(&mut self.memory.unserialized).len() as u32;
        if records > 0 {
            self.failed += u64::from(records);
            ctx.record(Fact::SerializationFailed { records, why });
        }
    }

    /// Kills the process after the first write of a request, if a user has requested that. Returns whether the process
    /// was killed.
    fn dies(&mut self, item: WorkItem, ctx: &mut Ctx) -> bool {
        if self.memory.dies_between {
            let subject = item.subject;
            let sequence = item.sequence;
            ctx.record_as_cause(Fact::KilledBetween { subject, sequence });
            ctx.crash();
        }
        self.memory.dies_between
    }

    /// Requests per second.
    pub fn rate(&self) -> u32 {
        self.rate
    }

    /// The service's schema, and the id if its serializer knows it.
    pub fn schema(&self) -> (Schema, Option<u8>) {
        (self.schema, self.memory.schema_id)
    }

    /// The number of requests that the service has received.
    pub fn requests(&self) -> u64 {
        self.subjects.total()
    }

    /// The number of events that could not be serialized or sent.
    pub fn failed(&self) -> u64 {
        self.failed
    }
}
