//! The running console producer: it sends lines, and logs the retries and failures of the simulated producer.

use super::{CLIENT, line, too_large};
use crate::call::Call;
use crate::job::Job;
use crate::thrown::{JavaException, Outcome, Stop};
use crate::tools::client::{ask_for_topic, authorize_send, not_authorized, warn_of_topic};
use partitura_engine::apps::systems::ConsoleProducer;
use partitura_engine::base::{ErrorCode, EventId, Micros, NodeId, System};
use partitura_engine::client::producer::partitioner_class::ByKey;
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::log::Record;
use partitura_engine::setup::Setting;
use partitura_engine::trace::Fact;
use partitura_engine::wire::{check_topic_name, key_is_required};
use std::collections::VecDeque;

const LONG_LINGER_MS: u64 = 1_000;

pub(in crate::tools) struct ConsoleProducerJob {
    topic: String,
    properties: Fields,
    reader: Fields,
    /// Default fields for every record, which the record's line can override.
    record_defaults: Fields,
    /// The partitioner for keyed records, or `None` for that of the Java producer.
    partitioner: Option<ByKey>,
    is_sync: bool,
    lines: VecDeque<String>,
    lines_read: usize,
    /// The records collected for the next produce action. `is_unsent_empty` is true while there are none, and `sent_us`
    /// is the time of the previous action.
    unsent: Fields,
    is_unsent_empty: bool,
    sent_us: Option<Micros>,
    /// The exit status. `None` while more input can arrive.
    status: Option<i32>,
    is_open: bool,
    is_busy: bool,
    /// The last trace event that has been checked for errors to log.
    seen: EventId,
    /// The number of the simulated producer's failed records that are logged already.
    logged_failures: usize,
    /// The partition of the producer's last event.
    last_partition: String,
    /// Whether the last retried batch has no retries left.
    is_out_of_retries: bool,
    /// The last correlation id, for the log of retries. Starts above 0, because a real producer first requests API
    /// versions, metadata and a producer id.
    correlation_id: u32,
    failures: usize,
    /// The authentication failure, if any. Every record then fails with this exception.
    pub(super) refusal: Option<JavaException>,
}

impl ConsoleProducerJob {
    /// Creates the job from the producer's `properties` and those of its line `reader`.
    pub(in crate::tools) fn new(call: &Call, properties: Fields, reader: Fields) -> Outcome<Self> {
        Ok(Self {
            topic: call.options.text("topic")?,
            properties,
            reader,
            record_defaults: Fields::default(),
            partitioner: None,
            is_sync: call.options.has("sync"),
            lines: call.read_input()?.lines().map(str::to_owned).collect(),
            lines_read: 0,
            unsent: Fields::default(),
            is_unsent_empty: true,
            sent_us: None,
            // Piped input is complete, so the exit status is known. Otherwise more lines can be typed.
            status: call.input.map(|_| 0),
            is_open: false,
            is_busy: false,
            seen: call.world().trace().count(),
            logged_failures: 0,
            last_partition: String::new(),
            is_out_of_retries: false,
            // A real producer has asked for API versions, metadata and a producer id before it sends.
            correlation_id: 5,
            failures: 0,
            refusal: None,
        })
    }

    /// Sets default fields for every record, and the partitioner for keyed records.
    pub(in crate::tools) fn add_to_each(&mut self, fields: Fields, partitioner: ByKey) {
        self.record_defaults = fields;
        self.partitioner = Some(partitioner);
    }

    /// Sends `lines` instead of standard input, and then exits.
    pub(in crate::tools) fn send_only(&mut self, lines: Vec<String>) {
        self.lines = lines.into();
        self.status = Some(0);
    }

    /// Fails if the producer cannot send to its topic at all: it is not authenticated or authorized, or the topic name
    /// is invalid.
    fn check(&self, call: &Call) -> Result<(), JavaException> {
        // `refusal` is the failure of the authentication.
        if let Some(thrown) = &self.refusal {
            return Err(thrown.clone());
        }
        authorize_send(call, CLIENT, &self.topic, &self.properties)?;
        if check_topic_name(&self.topic).is_err() {
            warn_of_topic(call, CLIENT, &self.topic, "INVALID_TOPIC_EXCEPTION");
            call.log(
                "ERROR",
                &format!("[{CLIENT}] Metadata response reported invalid topics [{}]", self.topic),
                "clients.Metadata",
            );
            return Err(JavaException::api(
                "InvalidTopic",
                &format!("Invalid topics: [{}]", self.topic),
            ));
        }
        Ok(())
    }

    /// Adds a record to `unsent`, the fields of the next produce action, or logs why it cannot be sent. The first
    /// record opens the simulated producer.
    fn send(&mut self, call: &mut Call, record: Fields) -> Outcome {
        if let Err(thrown) = self.check(call) {
            let [key_bytes, value_bytes] = ["key", "value"].map(|field| record.get(field).map(str::len));
            self.log_failure(call, key_bytes, value_bytes, &thrown);
            return Ok(());
        }
        if !std::mem::replace(&mut self.is_open, true) {
            if call.world().metadata().topic(&self.topic).is_none() {
                ask_for_topic(call, CLIENT, &self.topic)?;
            }
            call.admin(AdminCall::OpenProducer, &self.topic, self.properties.clone())?;
            call.run.show(&self.topic, None);
        }
        self.is_busy = true;
        if !std::mem::replace(&mut self.is_unsent_empty, false) {
            // The field `next` separates this record from the one before it.
            self.unsent.add("next");
        }
        // With a partitioner other than Java's, the record's partition is chosen here, from the hash of its key.
        let partitions = call.partitions(&self.topic).len() as u32;
        if partitions > 0
            && let Some(partitioner) = self.partitioner
            && let Some(hash) = partitioner.hash()
            && let Some(key) = record.get("key").or(self.record_defaults.get("key"))
            && let Some(index) = hash.partition(key.as_bytes(), partitions)
        {
            self.unsent.set("partition", &index);
        }
        // The record's own fields come last, so they override the defaults.
        self.unsent
            .0
            .extend(self.record_defaults.0.iter().cloned().chain(record.0));
        Ok(())
    }

    /// Submits the records collected in `unsent` as one produce action.
    fn submit_unsent(&mut self, call: &mut Call) -> Outcome {
        if std::mem::replace(&mut self.is_unsent_empty, true) {
            return Ok(());
        }
        self.sent_us = Some(call.world().now());
        call.admin(AdminCall::Produce, &self.topic, std::mem::take(&mut self.unsent))
    }

    /// Emulates `close()`, which does not wait for `linger.ms`. A flush costs an action, so it is only sent if
    /// `linger.ms` is long.
    fn flush(&mut self, call: &mut Call) -> Outcome {
        let is_late = |sent_us: &mut Micros| call.world().now() >= *sent_us + LONG_LINGER_MS * 1_000;
        let is_long = self
            .properties
            .number(Setting::LINGER_MS)
            .is_some_and(|ms| ms > LONG_LINGER_MS);
        if !is_long || self.sent_us.take_if(is_late).is_none() {
            return Ok(());
        }
        let mut fields = Fields::default();
        fields.add("flush");
        call.admin(AdminCall::Produce, &self.topic, fields)
    }

    fn log_failure(&mut self, call: &Call, key: Option<usize>, value: Option<usize>, why: &JavaException) {
        let [key, value] = [key, value].map(|bytes| bytes.map_or("null".to_owned(), |bytes| format!("{bytes} bytes")));
        let message = format!(
            "Error when sending message to topic {} with key: {key}, value: {value} with error:",
            self.topic
        );
        call.log("ERROR", &message, "clients.producer.internals.ErrorLoggingCallback");
        call.err(&why.to_string());
        self.failures += 1;
    }

    /// Logs the retries and failures of the simulated producer since the previous call, and updates `is_busy`.
    /// `self.seen` marks the trace events that have been read.
    fn log_new_errors(&mut self, call: &Call) {
        let world = call.world();
        // The tool retries 3 times by default.
        let retries = self.properties.number(Setting::RETRIES).unwrap_or(3);
        for event in world
            .trace()
            .since(self.seen)
            .filter(|event| event.node == NodeId::System(System::Console))
        {
            // A failed record does not name its partition, so the messages use that of the producer's last event.
            if let Some(partition) = event.fact.partition() {
                self.last_partition = world.names().partition(partition);
            }
            if let Fact::BatchRetried { error, attempt, .. } = event.fact {
                let partition = &self.last_partition;
                // `attempt` is the number of the next attempt, from 1. There are `retries + 1` attempts in all.
                let left = (retries + 1).saturating_sub(attempt.into());
                self.correlation_id += 1;
                self.is_out_of_retries = left == 0;
                let message = format!(
                    "[{CLIENT}] Got error produce response with correlation id {} on topic-partition {partition}, \
                     retrying ({left} attempts left). Error: {error}",
                    self.correlation_id
                );
                call.log("WARN", &message, "clients.producer.internals.Sender");
            }
        }

        let producer = if self.is_open { world.console_producer() } else { None };
        let failed = producer.map_or(&[][..], |producer| producer.failed());
        for (record, exception) in failed.iter().skip(self.logged_failures) {
            // The log has only the sizes of the key and the value.
            let key = record.key.map(|key| world.dictionary().key_bytes(key) as usize);
            let value = if record.is_tombstone() {
                None
            } else {
                record.value.map(|value| world.dictionary().value_text(value).len())
            };
            self.log_failure(call, key, value, &self.exception(call, record, exception.code()));
        }
        self.seen = world.trace().count();
        self.logged_failures = failed.len();
        self.is_busy = producer.is_some_and(ConsoleProducer::is_busy);
    }

    /// Returns the exception that a real producer reports for a record that has failed with `error`.
    fn exception(&self, call: &Call, record: &Record, error: ErrorCode) -> JavaException {
        let partition = &self.last_partition;
        let property_ms = |name: &str, default: u64| self.properties.number(name).unwrap_or(default);
        let log = call
            .image()
            .topic(&self.topic)
            .map(|(_, state)| call.image().configs.log_config(state, None));
        let key_bytes = record.key.map(|key| call.world().dictionary().key_bytes(key));
        // A compacted topic rejects a record without a key.
        let needs_key = record.key.is_none() && log.as_ref().is_some_and(|log| log.cleanup.compact);
        match error {
            ErrorCode::InvalidRecord if !needs_key => JavaException::new(
                "org.apache.kafka.common.InvalidRecordException",
                "This record has failed the validation on broker and hence will be rejected.",
            ),
            ErrorCode::InvalidRecord => JavaException::new(
                "org.apache.kafka.common.InvalidRecordException",
                &key_is_required(partition),
            ),
            ErrorCode::TopicAuthorizationFailed => not_authorized(&self.topic),
            // This code marks a valid record in a rejected batch. The typo in the message is Kafka's.
            ErrorCode::UnknownServerError => JavaException::kafka(
                "Failed to append record because it was part of a batch which had one more more invalid records",
            ),
            ErrorCode::RequestTimedOut if call.partitions(&self.topic).is_empty() => JavaException::api(
                "Timeout",
                &format!(
                    "Topic {} not present in metadata after {} ms.",
                    self.topic,
                    property_ms(Setting::MAX_BLOCK_MS.name, 60_000)
                ),
            ),
            // With retries left, it is `delivery.timeout.ms` that has expired. The message has a time just beyond it.
            ErrorCode::RequestTimedOut if !self.is_out_of_retries => JavaException::api(
                "Timeout",
                &format!(
                    "Expiring 1 record(s) for {partition}:{} ms has passed since batch creation. The request has not \
                     been sent, or no server response has been received yet.",
                    property_ms(Setting::DELIVERY_TIMEOUT_MS.name, 120_000) + 1
                ),
            ),
            ErrorCode::MessageTooLarge
                if let Some(thrown) = too_large(key_bytes, record.value_bytes, &self.properties) =>
            {
                thrown
            }
            _ => JavaException::from_error(error),
        }
    }

    fn close(&mut self, call: &mut Call, status: i32) -> Outcome {
        if self.is_open {
            // The run rejects this once it has its maximum number of actions. The producer then stays open, but idle.
            _ = call.admin(AdminCall::CloseProducer, &self.topic, Fields::default());
        }
        if status == 0 && self.failures > 0 {
            call.note(&format!(
                "The exit status is 0, although {} of {} lines were not stored.",
                self.failures, self.lines_read
            ));
        }
        Err(Stop::Exit(status))
    }
}

impl Job for ConsoleProducerJob {
    /// Sends the lines that have come in. Returns `Ok` while the tool continues.
    fn poll(&mut self, call: &mut Call) -> Outcome {
        self.log_new_errors(call);
        // With `--sync`, the tool waits for each record, and exits with status 1 at the first failure.
        if self.is_sync && self.failures > 0 {
            return self.close(call, 1);
        }
        while !(self.is_sync && self.is_busy)
            && let Some(line) = self.lines.pop_front()
        {
            self.lines_read += 1;
            match line::read(&line, self.lines_read, &self.reader)
                .map_err(Stop::Threw)
                .and_then(|record| self.send(call, record))
            {
                Ok(()) => continue,
                Err(Stop::Threw(thrown)) => call.err(&thrown.trace()),
                Err(Stop::Unsupported(why)) => call.note(&format!(
                    "Line {} and those after it were not sent. {why}",
                    self.lines_read
                )),
                Err(other) => return Err(other),
            }
            // Stop reading input. The lines before the failed one are still sent.
            self.lines.clear();
            self.status = Some(1);
        }
        self.submit_unsent(call)?;
        // There is an exit status once the input has ended. The tool exits when its last records are done.
        match self.status {
            Some(status) if !self.is_busy && self.lines.is_empty() => self.close(call, status),
            Some(_) if self.lines.is_empty() => self.flush(call),
            _ => Ok(()),
        }
    }

    /// The first Ctrl-C lets the producer send its buffered records.
    fn interrupt(&mut self, call: &mut Call) -> Outcome {
        self.lines.clear();
        if self.status.replace(130).is_some() {
            self.close(call, 130)
        } else {
            Ok(())
        }
    }

    fn reads_input(&self) -> bool {
        self.status.is_none()
    }

    fn input(&mut self, line: Option<String>) {
        match line {
            Some(line) => self.lines.push_back(line),
            None => self.status = Some(0),
        }
    }

    fn is_idle(&self) -> bool {
        self.status.is_none() && !self.is_busy && self.lines.is_empty()
    }
}
