//! Maps the setting names and values of librdkafka (its `CONFIGURATION.md`, 2.0.2) to those of the Java client.

use super::client_facts::{ClientFacts, ClientScope};
use super::pair::Pair;
use crate::cluster::{ClientLibrary, Role};

/// Pairs of librdkafka's name for a setting and the Java client's name.
pub(super) const ALIASES: [(&str, &str); 7] = [
    ("request.required.acks", "acks"),
    ("message.send.max.retries", "retries"),
    ("message.timeout.ms", "delivery.timeout.ms"),
    ("queue.buffering.max.ms", "linger.ms"),
    ("max.in.flight", "max.in.flight.requests.per.connection"),
    ("compression.codec", "compression.type"),
    ("fetch.wait.max.ms", "fetch.max.wait.ms"),
];
/// Setting names, besides those in `ALIASES`, that librdkafka has and the Java client does not.
const OWN_NAMES: &str = "sasl.mechanisms sasl.username ssl.ca.location ssl.certificate.location ssl.key.location \
    metadata.broker.list queue.buffering.max.messages queue.buffering.max.kbytes batch.num.messages \
    enable.auto.offset.store enable.partition.eof queued.min.messages queued.max.messages.kbytes \
    statistics.interval.ms socket.keepalive.enable api.version.request broker.version.fallback \
    fetch.message.max.bytes enable.ssl.certificate.verification topic.metadata.refresh.interval.ms \
    builtin.features message.copy.max.bytes";
/// A setting that only appears in a full dump of librdkafka's configuration. A dump lists producer and consumer
/// settings, whatever the client is.
pub(super) const DUMP_MARKER: &str = "builtin.features";
/// Names that only the Java client has.
const JAVA_NAMES: &str = "sasl.jaas.config key.serializer value.serializer key.deserializer value.deserializer \
    ssl.truststore.location buffer.memory max.block.ms";

/// Whether only librdkafka has this name, or this value for it.
pub(super) fn is_own(name: &str, value: &str) -> bool {
    let name = name
        .strip_prefix("topic.")
        .filter(|rest| !rest.starts_with("metadata"))
        .unwrap_or(name);
    ALIASES.iter().any(|(alias, _)| *alias == name)
        || OWN_NAMES.split(' ').any(|own| own == name)
        || (name == "auto.offset.reset" && offset_reset(value).is_some())
        || (name == "partition.assignment.strategy"
            && matches!(
                value,
                "range" | "roundrobin" | "range,roundrobin" | "cooperative-sticky"
            ))
}

/// Whether one of the first 200 lines is just a librdkafka-only setting and its value. A dump may separate the two with
/// only spaces.
pub(super) fn is_listed_in(text: &str) -> bool {
    text.lines().take(200).any(|line| {
        let mut words = line.split_ascii_whitespace().filter(|word| *word != "=");
        matches!([words.next(), words.next(), words.next()], [Some(name), Some(value), None] if is_own(name, value))
    })
}

pub(super) fn is_of_java(name: &str) -> bool {
    JAVA_NAMES.split(' ').any(|own| own == name)
}

/// Marks the clients of a file as built on librdkafka, and adds its default `enable.idempotence=false`.
pub(super) fn add_defaults(facts: &mut ClientFacts) {
    facts.file.library = ClientLibrary::Librdkafka;
    let scope = ClientScope::shared(Role::Producer, 0, String::new());
    let name = "enable.idempotence";
    facts.set_default(&scope, name, &Pair::from_default(name, "false"));
    facts
        .reading
        .remark("These are librdkafka's names. Its producer is not idempotent unless a setting says so.");
}

fn offset_reset(value: &str) -> Option<&'static str> {
    match value {
        "smallest" | "beginning" => Some("earliest"),
        "largest" | "end" => Some("latest"),
        "error" => Some("none"),
        _ => None,
    }
}

/// Converts a librdkafka value to the Java client's form. `name` is the Java client's name for the setting.
pub(super) fn translate(name: &str, pair: &Pair) -> Pair {
    let value = match (name, pair.value.as_str()) {
        // In librdkafka, 0 means no limit.
        ("delivery.timeout.ms", "0") => "2147483647",
        ("auto.offset.reset", value) => offset_reset(value).unwrap_or(value),
        ("enable.idempotence" | "enable.auto.commit" | "enable.auto.offset.store", "1" | "t") => "true",
        ("enable.idempotence" | "enable.auto.commit" | "enable.auto.offset.store", "0" | "f") => "false",
        // librdkafka accepts decimals here.
        ("linger.ms", value) => value.split('.').next().unwrap_or(value),
        (_, value) => value,
    };
    Pair {
        value: value.to_owned(),
        ..pair.clone()
    }
}
