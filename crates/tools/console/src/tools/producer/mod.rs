//! `kafka-console-producer` (`ConsoleProducer`).

mod line;
mod sending;

use super::client::{fail, is_idempotent, properties, simulated};
use super::{Tool, option_error_with_help};
use crate::call::Call;
use crate::thrown::{JavaException, Outcome, Stop, usage};
use partitura_engine::command::Fields;
use partitura_engine::log::size::{NO_HEADER_BYTES, estimate_upper_bound};
use partitura_engine::setup::{PRODUCER_PROPERTIES, Setting};
pub(super) use sending::ConsoleProducerJob;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-console-producer",
    about: "sends each line that you type as a record",
    options: "--topic NAME  the topic
--reader-property NAME=VALUE  how to read a line: parse.key=true, key.separator=:, parse.headers=true, null.marker=NULL
--command-property NAME=VALUE  a property of the producer, such as acks=1
--reader-config FILE  properties for --reader-property
--request-required-acks all|1|0  who acknowledges a record
--compression-codec [CODEC]  gzip, snappy, lz4 or zstd
--timeout MS  linger.ms; 1000 by default
--message-send-max-retries N  retries; 3 by default
--request-timeout-ms MS  request.timeout.ms; 1500 by default
--sync  waits for each record before it reads the next
--batch-size N
--max-partition-memory-bytes N
--max-block-ms MS
--retry-backoff-ms MS
--max-memory-bytes N
--metadata-expiry-ms MS
--socket-buffer-size N
--line-reader CLASS
--property NAME=VALUE
--producer-property NAME=VALUE
--producer.config FILE",
    syntax: None,
    report_option_error: option_error_with_help,
    report: |call, thrown| {
        call.err(&thrown.trace());
        1
    },
    run,
};

/// The options that are shorthands for a producer property, each with that property.
const SHORT: [(&str, &str); 8] = [
    ("request-required-acks", "acks"),
    ("timeout", Setting::LINGER_MS.name),
    ("request-timeout-ms", Setting::REQUEST_TIMEOUT_MS.name),
    ("message-send-max-retries", "retries"),
    ("retry-backoff-ms", Setting::RETRY_BACKOFF_MS.name),
    ("max-block-ms", Setting::MAX_BLOCK_MS.name),
    ("batch-size", Setting::BATCH_SIZE.name),
    ("max-partition-memory-bytes", Setting::BATCH_SIZE.name),
];

const CLIENT: &str = "Producer clientId=console-producer";

/// Runs `kafka-console-producer`: checks the options and connects. `Stop::Runs` is no failure: it hands the terminal
/// the job that sends the lines.
fn run(call: &mut Call) -> Outcome {
    call.options.require("topic")?;
    // An address needs a port, unless it is a placeholder from a manual, such as `<broker>`.
    if !call.options.text("bootstrap-server")?.contains([':', '<']) {
        return usage("Error while validating the bootstrap address\n");
    }
    // Each list names the option for one property and its deprecated name, then the same two for a file of properties.
    let mut given = properties(
        call,
        [
            "command-property",
            "producer-property",
            "command-config",
            "producer.config",
        ],
        "Warning:",
    )?;
    let reader = properties(call, ["reader-property", "property", "reader-config", ""], "Warning:")?;
    if let Some(class) = call
        .options
        .value("line-reader")?
        .filter(|class| !class.ends_with(".LineMessageReader"))
    {
        return Err(JavaException::new("java.lang.ClassNotFoundException", &class).into());
    }
    if given.get(Setting::TRANSACTIONAL_ID).is_some() {
        call.note("The console producer never begins a transaction. Leave out transactional.id.");
        let partition = format!("{}-0", call.options.text("topic")?);
        let message =
            format!("Cannot add partition {partition} to transaction before completing a call to initTransactions");
        return Err(JavaException::new("java.lang.IllegalStateException", &message).into());
    }

    // Options such as `--batch-size` are shorthands for a property, and override it.
    for (option, name) in SHORT {
        // `acks` can be `all`. The other options take numbers.
        if name != "acks"
            && let Err(Stop::Threw(thrown)) = call.options.number(option)
        {
            return Err(fail(call, &thrown.message));
        }
        if let Some(value) = call.options.value(option)? {
            given.set(name, &value);
        }
    }
    if given.get(Setting::COMPRESSION_TYPE).is_some() {
        given.0.retain(|(name, _)| name != Setting::COMPRESSION_TYPE.name);
        call.note("The tool ignores the property compression.type. Only --compression-codec counts.");
    }
    if call.options.has("compression-codec") {
        given.set(
            Setting::COMPRESSION_TYPE,
            &call.options.value("compression-codec")?.unwrap_or("gzip".to_owned()),
        );
    }

    let fields = simulated(call, &given, PRODUCER_PROPERTIES)?;
    let default_linger_ms = 1_000;
    let default_request_timeout_ms = 1_500;
    check_properties(call, &fields, [default_linger_ms, default_request_timeout_ms])?;
    call.connect_as(CLIENT, "Failed to construct kafka producer")?;
    let mut sending = ConsoleProducerJob::new(call, fields, reader)?;
    // A failed authentication does not end the tool here. The job, which the terminal polls from now on, reports it.
    sending.refusal = call.authenticate(&given, CLIENT).err();
    Err(Stop::Runs(Box::new(sending)))
}

/// Returns the `RecordTooLargeException` that `send()` throws if a record with a key and a value of these sizes exceeds
/// `max.request.size`.
pub(super) fn too_large(key_bytes: Option<u32>, value_bytes: u32, properties: &Fields) -> Option<JavaException> {
    let bytes = u64::from(estimate_upper_bound(key_bytes, Some(value_bytes), NO_HEADER_BYTES));
    let max_bytes = properties.number(Setting::MAX_REQUEST_SIZE).unwrap_or(1_048_576);
    let message = format!(
        "The message is {bytes} bytes when serialized which is larger than {max_bytes}, which is the value of the \
        max.request.size configuration."
    );
    (bytes > max_bytes).then(|| JavaException::api("RecordTooLarge", &message))
}

/// Runs the checks of `ProducerConfig` and `KafkaProducer` that involve several properties. `linger_ms` and
/// `timeout_ms` are the tool's defaults for `linger.ms` and `request.timeout.ms`.
pub(super) fn check_properties(call: &Call, fields: &Fields, [linger_ms, timeout_ms]: [u64; 2]) -> Outcome {
    if fields.get(Setting::ENABLE_IDEMPOTENCE) == Some("true") && matches!(fields.get(Setting::ACKS), Some("0" | "1")) {
        let message =
            "Must set acks to all in order to use the idempotent producer. Otherwise we cannot guarantee idempotence.";
        return Err(JavaException::config(message).into());
    }
    if is_idempotent(fields)
        && let Some(requests @ 6..) = fields.number(Setting::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION)
    {
        let message = format!(
            "To use the idempotent producer, max.in.flight.requests.per.connection must be set to at most 5. Current \
            value is {requests}."
        );
        return Err(JavaException::config(&message).into());
    }

    let min_delivery_timeout_ms = fields
        .number(Setting::LINGER_MS)
        .unwrap_or(linger_ms)
        .saturating_add(fields.number(Setting::REQUEST_TIMEOUT_MS).unwrap_or(timeout_ms));
    if fields
        .number(Setting::DELIVERY_TIMEOUT_MS)
        .is_some_and(|timeout| timeout < min_delivery_timeout_ms)
    {
        // The constructor wraps this in a `KafkaException`, of which only the class name is needed here.
        let cause = JavaException::config(
            "delivery.timeout.ms should be equal to or larger than linger.ms + request.timeout.ms",
        );
        return Err(fail(
            call,
            &cause
                .wrapped_in(
                    &JavaException::kafka("").class,
                    Some("Failed to construct kafka producer"),
                )
                .trace(),
        ));
    }
    Ok(())
}
