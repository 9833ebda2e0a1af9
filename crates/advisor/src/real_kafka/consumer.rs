//! The settings of a Java consumer, of a Kafka Streams application, and of a share consumer.

use super::lines::Lines;
use super::producer::{self, OF_ALL_CLIENTS, OF_SENDING};
use super::values::Values;
use super::{DesignFile, application, bootstrap_servers};
use crate::cluster::Notation;
use crate::words::joined;
use partitura_engine::apps::application::{FailurePolicy, Guarantee};
use partitura_engine::client::consumer::{ConsumerConfig, Protocol};
use partitura_engine::setup::{Setting, Setup};

/// The settings of a consumer that Kafka Streams passes on. The simulator has Kafka's default for each.
const OF_FETCHING: &[&str] = &[
    "max.poll.interval.ms",
    "fetch.min.bytes",
    "fetch.max.wait.ms",
    "fetch.max.bytes",
    "max.partition.fetch.bytes",
    "default.api.timeout.ms",
    "session.timeout.ms",
    "heartbeat.interval.ms",
];
const OF_STREAMS: &[&str] = &[
    "statestore.cache.max.bytes",
    "max.task.idle.ms",
    "errors.dead.letter.queue.topic.name",
];
const SERIALIZATION: &str = "org.apache.kafka.common.serialization";

/// The file of the group's consumers, and that of their producer if they have one. None for the group that a run
/// gives to a topic without readers.
pub(super) fn of_group(setup: &Setup, group: usize) -> Vec<DesignFile> {
    let (own, values) = (&setup.groups[group], Values::of_group(setup, group));
    let (name, application) = (own.name(), &own.application);
    let topics: Vec<&str> = setup
        .topics_of(group)
        .iter()
        .map(|topic| &*setup.topics[*topic].name)
        .collect();
    if own.consumers == 0 && name.starts_with(&format!("{}-readers", topics[0])) {
        return Vec::new();
    }
    let is_streams = application.stream.is_kafka_streams();
    let (stem, kind) = if is_streams {
        ("streams", "Kafka Streams application")
    } else {
        ("consumer", "group")
    };
    let mut lines = Lines::new(
        "",
        format!(
            "The settings of the {kind} {name}, which reads {}.",
            joined(topics, " and ")
        ),
    );
    lines.comment(&format!(
        "Run it in {}.",
        crate::words::count(own.consumers.into(), "instance")
    ));
    lines.set("bootstrap.servers", bootstrap_servers(setup));
    if is_streams {
        streams(&mut lines, setup, group, &values);
    } else {
        consumer(&mut lines, setup, group, &values);
    }
    let shared = Values::of_topic(setup, setup.topics_of(group)[0]).all_changed(OF_ALL_CLIENTS);
    shared.iter().for_each(|(name, value)| lines.set(name, value));
    identity(
        &mut lines,
        setup,
        if is_streams { "main.consumer." } else { "" },
        &values,
    );
    lines.paragraph("Kafka has no settings for the following. The application must do it:");
    for duty in application::duties(setup, group, &values) {
        lines.comment(&format!("- {duty}"));
    }
    values.skip(&[
        "consumers",
        "group.topics",
        "retry.producer",
        "retry.max.message.bytes",
        "dead.letter.max.message.bytes",
    ]);
    values.list_the_rest(&mut lines);
    let has_producer = application.sends_on() || application.has_output() && !is_streams;
    let is_transactional = application.has_transactions() && !is_streams;
    let producer = has_producer.then(|| producer::of_group(setup, group, is_transactional));
    [lines.into_file(format!("{stem}-{name}"))]
        .into_iter()
        .chain(producer)
        .collect()
}

fn deserializers(lines: &mut Lines) {
    for part in ["key", "value"] {
        lines.set(
            &format!("{part}.deserializer"),
            format_args!("{SERIALIZATION}.StringDeserializer"),
        );
    }
}

/// The changed settings among these that the group's protocol allows.
fn allowed(values: &Values, names: &[&'static str], protocol: Protocol) -> Vec<(&'static str, String)> {
    let mut changed = values.all_changed(names);
    changed.retain(|(name, _)| Setting::find(name).is_some_and(|setting| !setting.is_refused_with(protocol)));
    changed
}

fn consumer(lines: &mut Lines, setup: &Setup, group: usize, values: &Values) {
    let own = &setup.groups[group];
    let protocol = own.consumer.protocol;
    lines.set("group.id", own.name());
    deserializers(lines);
    // For these two, the simulator's default is not Kafka's.
    lines.set("auto.offset.reset", values.get("auto.offset.reset"));
    lines.set("enable.auto.commit", application::commits_automatically(own));
    values.skip(&["enable.auto.commit"]);
    if protocol == Protocol::Consumer {
        lines.set("group.protocol", values.get("group.protocol"));
    }
    let own_names = [
        "auto.commit.interval.ms",
        "isolation.level",
        "max.poll.records",
        "partition.assignment.strategy",
        "group.remote.assignor",
    ];
    for (name, value) in [&own_names, OF_FETCHING]
        .iter()
        .flat_map(|names| allowed(values, names, protocol))
    {
        lines.line(Notation::default().block(name, &value).text);
    }
}

fn streams(lines: &mut Lines, setup: &Setup, group: usize, values: &Values) {
    let (own, topic) = (&setup.groups[group], setup.topics_of(group)[0]);
    let (application, protocol) = (&own.application, own.consumer.protocol);
    let of_topic = Values::of_topic(setup, topic);
    let is_exactly_once = application.guarantee == Guarantee::ExactlyOnce;
    lines.set("application.id", own.name());
    for part in ["key", "value"] {
        lines.set(
            &format!("default.{part}.serde"),
            format_args!("{SERIALIZATION}.Serdes$StringSerde"),
        );
    }
    lines.set("replication.factor", of_topic.get("replication.factor"));
    lines.set(
        "processing.guarantee",
        if is_exactly_once {
            "exactly_once_v2"
        } else {
            "at_least_once"
        },
    );
    let commit_us = application.stream.commit_interval(application.guarantee);
    lines.set("commit.interval.ms", commit_us.div_ceil(1_000));
    values.skip(&["commit.interval.ms", "kafka.streams"]);
    if protocol == Protocol::Streams {
        lines.set("group.protocol", values.get("group.protocol"));
    }
    values
        .all_changed(OF_STREAMS)
        .iter()
        .for_each(|(name, value)| lines.set(name, value));
    if application.policy == FailurePolicy::Skip {
        let handler = "org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler";
        lines.set("processing.exception.handler", handler);
    }
    // For these, Kafka Streams has other defaults than the clients.
    for name in ["auto.offset.reset", "max.poll.records"] {
        lines.set(&format!("main.consumer.{name}"), values.get(name));
    }
    lines.set("producer.linger.ms", of_topic.get("linger.ms"));
    if is_exactly_once {
        lines.set(
            "producer.transaction.timeout.ms",
            of_topic.get("transaction.timeout.ms"),
        );
    }
    let isolation = values
        .all_changed(&["isolation.level"])
        .into_iter()
        .filter(|_| !is_exactly_once);
    for (name, value) in allowed(values, OF_FETCHING, protocol).into_iter().chain(isolation) {
        lines.set(&format!("main.consumer.{name}"), value);
    }
    for (name, value) in of_topic.all_changed(OF_SENDING) {
        lines.set(&format!("producer.{name}"), value);
    }
}

/// The settings that say who a consumer is, and where. `prefix` is in front of those of the consumer itself.
fn identity(lines: &mut Lines, setup: &Setup, prefix: &str, values: &Values) {
    if let Some(id) = values.changed("group.client.id") {
        lines.set("client.id", id);
    }
    if let Some(id) = values.changed("group.instance.id") {
        lines.paragraph("Each instance needs its own id, and keeps it after a restart.");
        lines.set(&format!("{prefix}group.instance.id"), format_args!("{id}-1"));
    }
    if let Some(mut rack) = values.changed("client.rack") {
        if rack == ConsumerConfig::OWN_RACK {
            lines.paragraph("Each instance names the rack that it runs in.");
            rack = setup.racks.first().cloned().unwrap_or_default();
        }
        lines.set(&format!("{prefix}client.rack"), rack);
    }
}

pub(super) fn of_share_groups(setup: &Setup) -> impl Iterator<Item = DesignFile> {
    setup.share_groups().map(|(topic, group)| {
        let (name, read) = (&group.name, &setup.topics[topic].name);
        let mut lines = Lines::new(
            "",
            format!("The settings of the share group {name}, which reads {read}."),
        );
        let instances = crate::words::count(group.consumers.into(), "instance");
        lines.comment(&format!("Run a KafkaShareConsumer in {instances}."));
        lines.set("bootstrap.servers", bootstrap_servers(setup));
        lines.set("group.id", name);
        deserializers(&mut lines);
        let mut changed =
            Values::of_topic(setup, topic).all_changed(&["share.acknowledgement.mode", "share.acquire.mode"]);
        // Its members run the application of the topic's first group.
        let first = setup.groups_of(topic).next();
        changed.extend(
            first
                .iter()
                .flat_map(|group| Values::of_group(setup, *group).all_changed(&["max.poll.records"])),
        );
        changed.iter().for_each(|(name, value)| lines.set(name, value));
        lines.into_file(format!("share-consumer-{name}"))
    })
}
