//! `kafka-consumer-perf-test` (`ConsumerPerformance`). The records are read by a simulated console consumer.

use super::client::{properties, simulated};
use super::consumer::subscribe;
use super::{Tool, message_and_trace, option_error_with_help};
use crate::call::Call;
use crate::clock;
use crate::job::Job;
use crate::thrown::{Outcome, Stop, usage};
use partitura_engine::apps::consumer_app::ConsumerApp;
use partitura_engine::base::{EventId, Micros, NodeId, Random};
use partitura_engine::command::{AdminCall, Fields, ProcessFault};
use partitura_engine::setup::{CONSUMER_PROPERTIES, Setting};
use partitura_engine::sim::Command;
use partitura_engine::trace::Fact;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-consumer-perf-test",
    about: "reads many records, and measures the rate",
    options: "--topic NAME  the topic
--include PATTERN  all topics that match
--num-records N  how many records
--group NAME  the group; a new one by default
--from-latest  reads only new records
--timeout [MS]  ends if no record comes for this long; 10000 by default
--command-property NAME=VALUE  a property of the consumer, such as fetch.min.bytes=100000
--hide-header  prints only the figures
--messages N
--consumer.config FILE
--fetch-size N
--socket-buffer-size N
--reporting-interval MS
--show-detailed-stats
--date-format PATTERN
--print-metrics",
    syntax: None,
    report_option_error: option_error_with_help,
    report: message_and_trace,
    run,
};

const HEADER: &str = "start.time, end.time, data.consumed.in.MB, MB.sec, data.consumed.in.nMsg, nMsg.sec, \
    rebalance.time.ms, fetch.time.ms, fetch.MB.sec, fetch.nMsg.sec";

/// Checks the options, and hands over to a [`ConsumerPerfJob`], which the terminal polls until it is done.
fn run(call: &mut Call) -> Outcome {
    call.options.require("bootstrap-server")?;
    for [first, second] in [["topic", "include"], ["messages", "num-records"]] {
        if call.options.has(first) == call.options.has(second) {
            return usage(&format!(
                "Exactly one of the following arguments is required: [{first}], [{second}]"
            ));
        }
    }
    if call.options.has("messages") {
        call.out("Warning: --messages is deprecated. Use --num-records instead.");
    }
    let wanted = call.options.number("messages")?.or(call.options.number("num-records")?);
    let wanted = wanted.unwrap_or(0).max(0).cast_unsigned();
    // The default is that of the real tool, 10 s. The upper limit is one day.
    let timeout_ms = call
        .options
        .number("timeout")?
        .unwrap_or(10_000)
        .clamp(0, 86_400_000)
        .cast_unsigned();

    // The options for single properties and for a file, each followed by its deprecated name, if any.
    let given = properties(
        call,
        ["command-property", "", "command-config", "consumer.config"],
        "Warning:",
    )?;
    // Keep only the properties that are simulated. The group id comes from `--group` alone.
    let mut fields = simulated(call, &given, CONSUMER_PROPERTIES)?;
    fields.0.retain(|(name, _)| name != Setting::GROUP_ID.name);
    // Without `--group`, the id is drawn from the seed and the number of consumers, so each test draws its own.
    let mut random = Random::named(
        call.world().setup().seed,
        &format!("perf {}", call.world().consumer_count()),
    );
    let group = call.options.value("group")?.filter(|group| !group.is_empty());
    let group = group.unwrap_or_else(|| format!("perf-consumer-{}", random.below(100_000)));
    let client = format!("Consumer clientId=perf-consumer-client, groupId={group}");
    call.connect_as(&client, "Failed to construct kafka consumer")?;
    let ignored = call
        .options
        .among("fetch-size socket-buffer-size show-detailed-stats date-format print-metrics");
    if !ignored.is_empty() {
        call.note(&format!(
            "These options have no effect here: --{}.",
            ignored.join(", --")
        ));
    }

    // The inner error is the exception that the first `poll()` throws.
    subscribe(call, (&client, &group), &given, &mut fields)??;
    fields.set(Setting::CLIENT_ID, &"perf-consumer-client");
    fields.set(
        Setting::AUTO_OFFSET_RESET,
        &if call.options.has("from-latest") {
            "latest"
        } else {
            "earliest"
        },
    );
    fields.set("max.messages", &wanted);
    fields.set("whole.polls", &true);
    if !call.options.has("hide-header") {
        call.out(HEADER);
    }
    Err(Stop::Runs(Box::new(ConsumerPerfJob {
        group,
        fields,
        wanted,
        timeout_ms,
        start_us: call.world().now(),
        seen: call.world().trace().count(),
        consumer: None,
        joined_us: None,
    })))
}

struct ConsumerPerfJob {
    group: String,
    fields: Fields,
    wanted: u64,
    timeout_ms: u64,
    start_us: Micros,
    /// The next trace event to search for the consumer's first partition assignment.
    seen: EventId,
    consumer: Option<u8>,
    joined_us: Option<Micros>,
}

impl ConsumerPerfJob {
    fn stop(&self, call: &mut Call, status: i32) -> Outcome {
        if let Some(node) = self
            .consumer
            .map(NodeId::Consumer)
            .filter(|node| call.world().is_alive(*node))
        {
            // The run rejects this once it has its maximum number of actions. The consumer then keeps running.
            _ = call.try_act(&Command::Process {
                node,
                fault: ProcessFault::Stop,
            });
        }
        Err(Stop::Exit(status))
    }

    /// Prints the result row. The rates come twice: over the whole time, and without the time to join the group.
    fn print(&self, call: &Call, records: u64, bytes: u64, end_us: Micros) {
        // The tool's date format has a colon before the milliseconds, where a log line has a comma.
        let [start, end] = [self.start_us, end_us].map(|at| clock::date(at).replace(',', ":"));
        let since_start = |at_us: Micros| (at_us / 1_000).saturating_sub(self.start_us / 1_000);
        let all_ms = since_start(end_us);
        let join_ms = self.joined_us.map_or(0, since_start);
        let megabytes = bytes as f64 / 1_048_576.0;
        let fetch_ms = all_ms.saturating_sub(join_ms);
        let rates = |ms: u64| [megabytes, records as f64].map(|amount| amount * 1_000.0 / ms.max(1) as f64);
        let [all_mb_per_s, all_records_per_s] = rates(all_ms);
        let [fetch_mb_per_s, fetch_records_per_s] = rates(fetch_ms);
        call.out(&format!(
            "{start}, {end}, {megabytes:.4}, {all_mb_per_s:.4}, {records}, {all_records_per_s:.4}, {join_ms}, \
            {fetch_ms}, {fetch_mb_per_s:.4}, {fetch_records_per_s:.4}"
        ));
    }
}

impl Job for ConsumerPerfJob {
    /// Waits until the consumer has read the wanted records, or none has come for `timeout_ms`, and then prints the
    /// result. Returns `Ok` while the test continues.
    fn poll(&mut self, call: &mut Call) -> Outcome {
        // Start the consumer as soon as its topic exists. It gets the highest consumer number.
        if self.consumer.is_none()
            && let Some(topic) = self.fields.get("topic")
            && !call.partitions(topic).is_empty()
        {
            call.admin(AdminCall::OpenConsumer, &self.group, self.fields.clone())?;
            self.consumer = Some(call.world().consumer_count() as u8);
            call.run.show(topic, Some(&self.group));
        }

        let world = call.world();
        // The printer counts what the consumer has read. `times_us` has the times of the first and the last record.
        let printer = self
            .consumer
            .and_then(|number| world.consumer_app(number))
            .map(ConsumerApp::printer);
        let (records, bytes, times_us) =
            printer.map_or((0, 0, None), |printer| (printer.count, printer.bytes, printer.times_us));
        // The consumer has joined at its first assignment. If the trace has dropped that event, the first record
        // counts. `self.seen` marks the events that have been searched.
        if self.joined_us.is_none() {
            let mut consumer_events = world
                .trace()
                .since(self.seen)
                .filter(|event| Some(event.node) == self.consumer.map(NodeId::Consumer));
            let assigned = consumer_events.find(|event| matches!(event.fact, Fact::PartitionAssigned { .. }));
            self.joined_us = assigned.map(|event| event.at).or(times_us.map(|(first, _)| first));
            self.seen = world.trace().count();
        }

        let last_us = times_us.map_or(self.start_us, |(_, last)| last);
        let deadline_us = last_us + self.timeout_ms * 1_000;
        if records >= self.wanted {
            // The consumer commits and leaves its group by itself. Wait for that, but not beyond the deadline.
            if self
                .consumer
                .is_some_and(|number| world.is_alive(NodeId::Consumer(number)))
                && world.now() < deadline_us
            {
                return Ok(());
            }
            self.print(call, records, bytes, last_us);
        } else if world.now() >= deadline_us {
            call.out(&format!(
                "WARNING: Exiting before consuming the expected number of records: timeout ({} ms) exceeded. You can \
                use the --timeout option to increase the timeout.",
                self.timeout_ms
            ));
            self.print(call, records, bytes, deadline_us);
            call.note("The rates are too low, because their time includes the wait for records that never came.");
        } else {
            return Ok(());
        }
        // Even after a timeout, the exit status is 0.
        self.stop(call, 0)
    }

    fn interrupt(&mut self, call: &mut Call) -> Outcome {
        self.stop(call, 130)
    }
}
