//! `kafka-producer-perf-test` (`ProducerPerformance`). The simulated producer runs the test in simulated time.

mod arguments;
mod measuring;

use super::client::{ask_for_topic, authorize_send, simulated};
use super::producer::check_properties;
use super::{Tool, uncaught};
use crate::call::Call;
use crate::hosts::BROKER_PORT;
use crate::subcommands::Syntax;
use crate::thrown::{JavaException, Outcome, Stop};
use measuring::PerfTestJob;
use partitura_engine::apps::systems::PerfTest;
use partitura_engine::base::Limits;
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::setup::{PRODUCER_PROPERTIES, Setting};
use partitura_engine::wire::check_topic_name;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-producer-perf-test",
    about: "sends many records, and measures rate and latency",
    options: "--topic NAME  the topic
--num-records N  how many records; the console sends at most 1,000,000
--throughput RATE  records a second; -1 for as fast as possible
--record-size BYTES  the size of each value
--payload-file FILE  or: values to choose from, one on each line
--payload-monotonic  or: the values 0, 1, 2
--command-property NAME=VALUE…  properties of the producer, such as acks=1 linger.ms=20
--key-distribution none|range|random  keys: none, in turn, or at random
--record-key-range KEYS  the number of keys
--warmup-records N  leaves the first records out of a second summary
--reporting-interval MS  the time between two lines; 5000 by default
--transactional-id ID  sends in transactions
--transaction-duration-ms MS  the length of each; 3000 by default
--payload-delimiter PATTERN
--producer-props NAME=VALUE…
--producer.config FILE
--print-metrics
--random-seed N",
    syntax: Some(&Syntax::OWN),
    report_option_error: uncaught,
    report: |call, thrown| {
        uncaught(call, thrown);
        1
    },
    run,
};

/// The maximum size of a payload file, whose values are saved in the run's link.
const MAX_PAYLOAD_BYTES: usize = 20_000;
/// The maximum duration of a throttled test, in seconds. A longer one would take too long to watch or to replay.
const LONGEST_S: f64 = 3_600.0;

/// Checks the options and the access, and starts the test. `Stop::Runs` hands the terminal a job that reports on it.
fn run(call: &mut Call) -> Outcome {
    // Without arguments, the tool prints its help.
    if call.words.len() == 1 {
        call.print(&TOOL.help());
        return Ok(());
    }
    arguments::parse(call)?;
    let given = properties(call)?;
    let payload = payload(call)?;
    // `fields` become the arguments of the action that starts the test. Only simulated properties go into them.
    let mut fields = simulated(
        call,
        &without(&given, "bootstrap.servers transactional.id"),
        PRODUCER_PROPERTIES,
    )?;
    let missing =
        || JavaException::config("Missing required configuration \"bootstrap.servers\" which has no default value.");
    let servers = given.get("bootstrap.servers").ok_or_else(missing)?;
    let [default_linger_ms, default_request_timeout_ms] = [5, 30_000];
    check_properties(call, &fields, [default_linger_ms, default_request_timeout_ms])?;

    // This is how log lines name the producer.
    let mut client = format!(
        "Producer clientId={}",
        given.get(Setting::CLIENT_ID).unwrap_or("perf-producer-client")
    );
    // Either a transactional id or a duration turns transactions on. The other then gets its default.
    let duration_ms = call.options.number("transaction-duration-ms")?;
    if let Some(id) = given
        .get(Setting::TRANSACTIONAL_ID)
        .or(duration_ms.map(|_| "performance-producer"))
    {
        fields.set(Setting::TRANSACTIONAL_ID, &id);
        fields.set("transaction.duration.ms", &duration_ms.unwrap_or(3_000));
        client += &format!(", transactionalId={id}");
    }

    call.connect_to(servers, BROKER_PORT, &client, "Failed to construct kafka producer")?;
    fields.0.extend(payload.0);
    add_load(call, &mut fields)?;
    let topic = call.options.text("topic")?;
    check_topic_name(&topic).map_err(|_| JavaException::api("InvalidTopic", &format!("Invalid topics: [{topic}]")))?;
    call.authenticate(&given, &client)?;
    authorize_send(call, &client, &topic, &fields)?;
    if call.partitions(&topic).is_empty() {
        ask_for_topic(call, &client, &topic)?;
    }

    if call.options.has("print-metrics") {
        call.note("The producer's metrics are not simulated, so --print-metrics prints nothing.");
    }
    if fields
        .get(Setting::COMPRESSION_TYPE)
        .is_some_and(|codec| codec != "none")
    {
        call.note(
            "Here the values are random bytes, which hardly compress. The real tool sends random capital letters.",
        );
    }
    call.admin(AdminCall::PerfTest, &topic, fields.clone())?;
    call.run.show(&topic, None);
    Err(Stop::Runs(Box::new(PerfTestJob::new(topic, fields))))
}

fn without(fields: &Fields, names: &str) -> Fields {
    let mut kept = fields.clone();
    kept.0.retain(|(name, _)| !names.split(' ').any(|known| known == name));
    kept
}

/// Collects the producer properties from files and options. If one is given twice, the last value wins.
fn properties(call: &Call) -> Outcome<Fields> {
    for (old, new) in [
        ("producer-props", "command-property"),
        ("producer.config", "command-config"),
    ] {
        if call.options.has(old) {
            call.out(&format!(
                "Option --{old} has been deprecated and will be removed in a future version. Use --{new} instead."
            ));
        }
    }
    let mut properties = call.properties_in("producer.config")?;
    properties.0.extend(call.properties_in("command-config")?.0);
    for property in [
        call.options.values("producer-props"),
        call.options.values("command-property"),
    ]
    .concat()
    {
        let wrong = || JavaException::illegal(&format!("Invalid property: {property}"));
        let (name, value) = property.split_once('=').ok_or_else(wrong)?;
        properties.set(name, &value);
    }
    for (option, name) in [
        ("bootstrap-server", "bootstrap.servers"),
        ("transactional-id", Setting::TRANSACTIONAL_ID.name),
    ] {
        if let Some(value) = call.options.value(option)? {
            properties.set(name, &value);
        }
    }
    Ok(properties)
}

/// Returns the action fields for the record values: a size, the values of a payload file, or `monotonic`.
fn payload(call: &Call) -> Outcome<Fields> {
    let mut fields = Fields::default();
    if let Some(bytes) = call.options.number("record-size")? {
        if bytes > Limits::MAX_VALUE_BYTES.into() {
            return Err(Stop::Unsupported("A simulated record has at most 30 MB.".to_owned()));
        }
        fields.set("record.size", &bytes);
    } else if let Some(name) = call.options.value("payload-file")? {
        call.out(&format!("Reading payloads from: {}", call.location.absolute(&name)));
        let text = call.read(&name).unwrap_or_default();
        if text.is_empty() {
            call.note(crate::obsolete::NO_FILE);
            return Err(JavaException::illegal("File does not exist or empty file provided.").into());
        } else if text.len() > MAX_PAYLOAD_BYTES {
            let line = "The link holds the payloads, so their file can have 20 KB. --record-size has no such limit.";
            return Err(Stop::Unsupported(line.to_owned()));
        }
        let delimiter = call.options.value("payload-delimiter")?.unwrap_or("\n".to_owned());
        let delimiter =
            regex_lite::Regex::new(&delimiter).map_err(|error| JavaException::illegal(&error.to_string()))?;
        delimiter
            .split(&text)
            .filter(|value| !value.is_empty())
            // `set` appends, so each payload becomes a field of its own.
            .for_each(|value| fields.set("value", &value));
        call.out(&format!("Number of records read: {}", fields.0.len()));
    } else {
        fields.add("monotonic");
    }
    Ok(fields)
}

/// Adds the load of the test to `fields`: the number of records, the throughput and the key distribution.
fn add_load(call: &Call, fields: &mut Fields) -> Outcome {
    // A missing or negative number counts as 0.
    let number = |name: &str| Ok::<_, Stop>(call.options.number(name)?.unwrap_or(0).max(0).cast_unsigned());
    // Records per second. A negative number means no limit.
    let throughput: f64 = call.options.text("throughput")?.parse().unwrap_or(-1.0);
    if throughput == 0.0 {
        return Err(Stop::Unsupported(
            "With --throughput 0 the tool waits for ever. -1 is as fast as possible.".to_owned(),
        ));
    }

    let world = call.world();
    let max_in_an_hour = if throughput > 0.0 {
        (throughput * LONGEST_S).ceil() as u64
    } else {
        u64::MAX
    };
    // With `--payload-monotonic`, each record has a different value, and the number of those is limited.
    let max_monotonic = if call.options.has("payload-monotonic") {
        PerfTest::MAX_TEXTS.into()
    } else {
        u64::MAX
    };
    // The run stops its producers when it reaches its record limit, so the test stays one record below that.
    let sent = world.trace().counters().sent;
    let max_in_run = world.setup().limits.records.saturating_sub(sent + 1);
    // Each limit on the number of records comes with its reason. The lowest one applies.
    let limits = [
        (PerfTest::MAX_RECORDS.into(), "a test in the console has no more"),
        (max_monotonic, "a test with --payload-monotonic has no more here"),
        (max_in_an_hour, "a test in the console lasts at most an hour"),
        (max_in_run, "the run has room for no more (records.max)"),
    ];
    let mut records = number("num-records")?;
    if let Some((max_records, why)) = limits
        .into_iter()
        .min()
        .filter(|(max_records, _)| *max_records < records)
    {
        call.note(&format!(
            "This test sends {max_records} of the {records} records, because {why}."
        ));
        records = max_records;
    }

    fields.set("num.records", &records);
    fields.set("throughput", &throughput);
    if let Some(kind) = call.options.value("key-distribution")?.filter(|kind| kind != "none") {
        if number("record-key-range")? > PerfTest::MAX_TEXTS.into() {
            return Err(Stop::Unsupported(
                "A test in the console has at most 100,000 keys.".to_owned(),
            ));
        }
        fields.set("key.distribution", &kind);
        fields.set("key.range", &number("record-key-range")?);
    }
    if let warmup @ 1.. = number("warmup-records")? {
        call.out(&format!(
            "Warmup first {warmup} records. Steady state results will print after the complete test summary."
        ));
        fields.set("warmup.records", &warmup);
    }
    if call.options.has("reporting-interval") {
        fields.set("reporting.interval", &number("reporting-interval")?);
    }
    Ok(())
}
