//! The running console consumer: it starts a simulated consumer, and prints what that one reads.

use super::LOGGER;
use super::format::{FormattedRecord, Formatter};
use crate::call::Call;
use crate::job::Job;
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::base::{EventId, Micros, NodeId};
use partitura_engine::command::{AdminCall, Fields, ProcessFault};
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;
use partitura_engine::trace::Fact;

/// The time without a record after which a hint explains what the consumer is waiting for.
const IDLE_HINT_US: Micros = 6_000_000;

pub(super) const STATUS_MISLEADS: &str = "The exit status is 0 although the consumer has failed.";

/// Logs the exception that ends the tool's loop.
pub(super) fn log_end(call: &Call, exception: &str) {
    call.log(
        "ERROR",
        "Error processing message, terminating consumer process: ",
        LOGGER,
    );
    call.err(exception);
}

pub(super) struct ConsoleReader {
    group: String,
    fields: Fields,
    formatter: Formatter,
    timeout_us: Option<Micros>,
    /// The number of the simulated consumer. `None` until its topic exists.
    consumer: Option<u8>,
    /// The number of consumed records handled so far.
    count: u64,
    last_record_us: Micros,
    events_before: EventId,
    skips_errors: bool,
    is_hint_done: bool,
    /// The result with which the tool exits once its consumer has closed. `None` until the tool starts to stop.
    end: Option<Stop>,
}

impl ConsoleReader {
    /// Creates the job. `fields` are the arguments of the admin call that opens the simulated consumer, once its topic
    /// exists. The job ends after `timeout_ms` without a record.
    pub(super) fn new(
        call: &Call,
        group: String,
        fields: Fields,
        formatter: Formatter,
        timeout_ms: Option<u64>,
    ) -> Self {
        Self {
            group,
            fields,
            formatter,
            timeout_us: timeout_ms.map(|ms| ms.saturating_mul(1_000)),
            consumer: None,
            count: 0,
            last_record_us: call.world().now(),
            skips_errors: call.options.has("skip-message-on-error"),
            events_before: call.world().trace().count(),
            is_hint_done: false,
            end: None,
        }
    }

    fn start(&mut self, call: &mut Call) -> Outcome {
        let Some(topic) = self
            .fields
            .get("topic")
            .filter(|topic| !call.partitions(topic).is_empty())
        else {
            return Ok(());
        };
        call.admin(AdminCall::OpenConsumer, &self.group, self.fields.clone())?;
        self.consumer = Some(call.world().consumer_count() as u8);
        call.run.show(topic, Some(&self.group));
        Ok(())
    }

    /// Prints the records that the simulated consumer has read since the last call. `self.count` counts those that are
    /// handled. The consumer keeps only its latest records, in parts. `part.before` is the number of records before a
    /// part, so a gap means that some were missed.
    fn print_new_records(&mut self, call: &Call) -> Result<(), JavaException> {
        let world = call.world();
        let Some(app) = self.consumer.and_then(|number| world.consumer_app(number)) else {
            return Ok(());
        };
        let count_before = self.count;
        for part in app.printer().last.iter().filter(|part| part.before >= count_before) {
            if part.before > self.count {
                call.note(&format!(
                    "{} records came too fast to be shown.",
                    part.before - self.count
                ));
            }
            self.count = part.before;
            for index in part.indexes.clone() {
                self.count += 1;
                match self
                    .formatter
                    .print(call, &FormattedRecord::from_printed(call, part, index))
                {
                    Err(thrown) if self.skips_errors => {
                        call.log("ERROR", "Error processing message, skipping this message: ", LOGGER);
                        call.err(&thrown.trace());
                    }
                    printed => printed?,
                }
            }
        }
        if self.count > count_before {
            self.last_record_us = world.now();
            // A consumer that has printed records needs no hint about `--from-beginning`.
            self.is_hint_done = true;
        }
        Ok(())
    }

    fn stop(&mut self, call: &mut Call, end: Stop) {
        self.end = Some(end);
        let Some(node) = self.consumer.map(NodeId::Consumer) else {
            return;
        };
        let fault = ProcessFault::Stop;
        // The run rejects this once it has its maximum number of actions. The consumer then keeps running.
        if call.world().is_alive(node) && call.try_act(&Command::Process { node, fault }).is_err() {
            self.consumer = None;
        }
    }

    /// Returns the partition for which the consumer had no offset and no reset policy, if it failed for that reason.
    fn without_offset(&self, call: &Call) -> Option<String> {
        let world = call.world();
        let node = NodeId::Consumer(self.consumer?);
        let mut recent = world
            .trace()
            .since(self.events_before)
            .filter(|event| event.node == node);
        recent.find_map(|event| match event.fact {
            Fact::NoOffsetForPartition { partition } => Some(world.names().partition(partition)),
            _ => None,
        })
    }

    fn explain(&mut self, call: &Call) {
        let is_latest = self.fields.get(Setting::AUTO_OFFSET_RESET).is_none() && self.fields.get("offset").is_none();
        if !std::mem::replace(&mut self.is_hint_done, true) && is_latest {
            call.note("This consumer prints only new records. --from-beginning also prints those that are there.");
        }
    }
}

impl Job for ConsoleReader {
    /// Prints the new records. Returns `Ok` while the tool goes on, and the way in which it ends once its consumer has
    /// closed.
    fn poll(&mut self, call: &mut Call) -> Outcome {
        // `end` is set once the tool starts to stop. It exits only when its consumer has closed.
        if self.end.is_none() {
            if self.consumer.is_none() {
                self.start(call)?;
            }
            let printed = self.print_new_records(call);
            let quiet_us = call.world().now().saturating_sub(self.last_record_us);
            match printed {
                Err(thrown) => self.stop(call, thrown.into()),
                Ok(()) if self.timeout_us.is_some_and(|timeout| quiet_us >= timeout) => {
                    log_end(call, "org.apache.kafka.common.errors.TimeoutException");
                    self.explain(call);
                    call.note("This is no fault: --timeout-ms has passed without a record.");
                    self.stop(call, Stop::Exit(0));
                }
                // After a quiet while, give the hint about `--from-beginning`, once.
                Ok(()) if quiet_us >= IDLE_HINT_US => self.explain(call),
                Ok(()) => {}
            }
        }

        // Without a consumer, the tool is still waiting for its topic, unless it is stopping.
        let is_running = self.consumer.map_or(self.end.is_none(), |number| {
            call.world().is_alive(NodeId::Consumer(number))
        });
        if is_running {
            return Ok(());
        }

        // The consumer has ended by itself. One cause is a partition with neither an offset nor a reset policy.
        if self.end.is_none()
            && let Some(partition) = self.without_offset(call)
        {
            let message = format!("Undefined offset with no reset policy for partitions: [{partition}]");
            log_end(
                call,
                &format!("org.apache.kafka.clients.consumer.NoOffsetForPartitionException: {message}"),
            );
            call.note(STATUS_MISLEADS);
            self.end = Some(Stop::Exit(0));
        }
        let total = self.count;
        call.err(&format!("Processed a total of {total} messages"));
        let has_reached_max = self
            .fields
            .number("max.messages")
            .is_some_and(|max_messages| total >= max_messages);
        let ended = || Stop::Unsupported("The consumer has ended. The timeline says why.".to_owned());
        Err(self
            .end
            .take()
            .unwrap_or_else(|| if has_reached_max { Stop::Exit(0) } else { ended() }))
    }

    /// The second Ctrl-C does not wait until the consumer has left its group.
    fn interrupt(&mut self, call: &mut Call) -> Outcome {
        if self.end.is_some() {
            return Err(Stop::Exit(130));
        }
        self.stop(call, Stop::Exit(130));
        Ok(())
    }

    fn is_endless(&self) -> bool {
        self.timeout_us.is_none() && self.end.is_none()
    }
}
