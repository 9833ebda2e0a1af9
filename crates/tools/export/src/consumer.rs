//! Generates the config files for a Java consumer, a Kafka Streams application and a share consumer.

use crate::lines::CommentedFile;
use crate::producer::{self, OF_ALL_CLIENTS, OF_SENDING};
use crate::values::SettingValues;
use crate::{DesignFile, application, bootstrap_servers};
use partitura_engine::apps::application::{FailurePolicy, Guarantee};
use partitura_engine::base::GroupIndex;
use partitura_engine::client::consumer::{ConsumerConfig, Protocol};
use partitura_engine::setup::{Commit, Setting, Setup};
use partitura_format::{counted, joined};

/// The settings of a consumer that Kafka Streams passes on. The simulator has Kafka's default for each.
const OF_FETCHING: &[&Setting] = &[
    Setting::MAX_POLL_INTERVAL_MS,
    Setting::FETCH_MIN_BYTES,
    Setting::FETCH_MAX_WAIT_MS,
    Setting::FETCH_MAX_BYTES,
    Setting::MAX_PARTITION_FETCH_BYTES,
    Setting::DEFAULT_API_TIMEOUT_MS,
    Setting::SESSION_TIMEOUT_MS,
    Setting::HEARTBEAT_INTERVAL_MS,
];
const OF_STREAMS: &[&Setting] = &[
    Setting::STATESTORE_CACHE_MAX_BYTES,
    Setting::MAX_TASK_IDLE_MS,
    Setting::ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME,
];
const SERIALIZATION: &str = "org.apache.kafka.common.serialization";

/// Generates the config file of a group's consumers, and that of their producer if they have one. Returns no files for
/// the placeholder group of a topic without consumers, or a group whose topics are deleted.
pub(crate) fn of_group(setup: &Setup, group: GroupIndex) -> Vec<DesignFile> {
    let group_setup = &setup.groups[group];
    let values = SettingValues::of_group(setup, group);
    let name = group_setup.name();
    let application = &group_setup.application;
    let topics: Vec<&str> = setup
        .topics_of(group)
        .iter()
        .map(|topic| &*setup.topics[*topic].name)
        .collect();
    if setup.is_spare_group(group) || setup.reads_only_deleted_topics(group) {
        return Vec::new();
    }

    let is_streams = application.stream.is_kafka_streams();
    let (stem, kind) = if is_streams {
        ("streams", "Kafka Streams application")
    } else {
        ("consumer", "group")
    };
    let mut lines = CommentedFile::new(
        "",
        format!(
            "The settings of the {kind} {name}, which reads {}.",
            joined(topics, " and ")
        ),
    );
    lines.comment(&format!(
        "Run it in {}.",
        counted(group_setup.consumers.into(), "instance")
    ));
    lines.set("bootstrap.servers", bootstrap_servers(setup));
    if is_streams {
        streams(&mut lines, setup, group, &values);
    } else {
        consumer(&mut lines, setup, group, &values);
    }
    // The configs that all clients share are kept with the group's first topic.
    let shared = SettingValues::of_topic(setup, setup.topics_of(group)[0]).all_changed(OF_ALL_CLIENTS);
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
    if group_setup.commit() != Commit::Auto {
        values.skip(&[Setting::AUTO_COMMIT_INTERVAL_MS]);
    }
    // The file ends with the changed settings that nothing has covered. These are covered elsewhere.
    values.skip(&[
        Setting::CONSUMERS,
        Setting::GROUP_TOPICS,
        Setting::RETRY_PRODUCER,
        Setting::RETRY_MAX_MESSAGE_BYTES,
        Setting::DEAD_LETTER_MAX_MESSAGE_BYTES,
    ]);
    values.list_the_rest(&mut lines);

    // Retries, dead letters and results need a producer. For results, Kafka Streams brings its own.
    let has_producer = application.forwards_records() || (application.has_output() && !is_streams);
    let is_transactional = application.has_transactions() && !is_streams;
    let mut files = vec![lines.into_file(format!("{stem}-{name}"))];
    if has_producer {
        files.push(producer::of_group(setup, group, is_transactional));
    }
    files
}

fn deserializers(lines: &mut CommentedFile) {
    for part in ["key", "value"] {
        lines.set(
            format!("{part}.deserializer"),
            format_args!("{SERIALIZATION}.StringDeserializer"),
        );
    }
}

/// Returns the name and value of each of `settings` that differs from its default and is allowed with `protocol`.
fn allowed(values: &SettingValues, settings: &[&'static Setting], protocol: Protocol) -> Vec<(&'static str, String)> {
    let mut changed = values.all_changed(settings);
    changed.retain(|(name, _)| {
        settings
            .iter()
            .any(|setting| setting.name == *name && !setting.is_refused_with(protocol))
    });
    changed
}

/// Writes the configs of a group that uses a plain `KafkaConsumer`.
fn consumer(lines: &mut CommentedFile, setup: &Setup, group: GroupIndex, values: &SettingValues) {
    let group_setup = &setup.groups[group];
    let protocol = group_setup.consumer.protocol;
    lines.set(Setting::GROUP_ID, group_setup.name());
    deserializers(lines);
    // Always write these two, because the simulator's default is not Kafka's.
    lines.set(Setting::AUTO_OFFSET_RESET, values.get(Setting::AUTO_OFFSET_RESET));
    lines.set(Setting::ENABLE_AUTO_COMMIT, group_setup.commit() == Commit::Auto);
    if protocol == Protocol::Consumer {
        lines.set(Setting::GROUP_PROTOCOL, values.get(Setting::GROUP_PROTOCOL));
    }

    if group_setup.commit() == Commit::Auto
        && let Some(interval) = values.changed(Setting::AUTO_COMMIT_INTERVAL_MS)
    {
        lines.set(Setting::AUTO_COMMIT_INTERVAL_MS, interval);
    }

    let consumer_only = [
        Setting::ISOLATION_LEVEL,
        Setting::MAX_POLL_RECORDS,
        Setting::PARTITION_ASSIGNMENT_STRATEGY,
        Setting::GROUP_REMOTE_ASSIGNOR,
    ];
    for (name, value) in [&consumer_only, OF_FETCHING]
        .iter()
        .flat_map(|names| allowed(values, names, protocol))
    {
        if name == Setting::PARTITION_ASSIGNMENT_STRATEGY.name {
            lines.set(name, assignor_classes(&value));
        } else {
            lines.set(name, value);
        }
    }
}

/// Converts assignor names such as `range`, which the simulator uses, to the class names that the Java client needs.
fn assignor_classes(strategies: &str) -> String {
    let class = |strategy: &str| {
        let name = match strategy {
            "range" => "Range",
            "roundrobin" => "RoundRobin",
            "sticky" => "Sticky",
            "cooperative-sticky" => "CooperativeSticky",
            other => return other.to_owned(),
        };
        format!("org.apache.kafka.clients.consumer.{name}Assignor")
    };
    joined(strategies.split(',').map(class), ",")
}

/// Writes the configs of a Kafka Streams application, and those that it passes on to its consumer and producer.
fn streams(lines: &mut CommentedFile, setup: &Setup, group: GroupIndex, values: &SettingValues) {
    let group_setup = &setup.groups[group];
    let topic = setup.topics_of(group)[0];
    let application = &group_setup.application;
    let protocol = group_setup.consumer.protocol;
    let topic_values = SettingValues::of_topic(setup, topic);
    let is_exactly_once = application.guarantee == Guarantee::ExactlyOnce;

    lines.set("application.id", group_setup.name());
    for part in ["key", "value"] {
        lines.set(
            format!("default.{part}.serde"),
            format_args!("{SERIALIZATION}.Serdes$StringSerde"),
        );
    }
    lines.set(
        Setting::REPLICATION_FACTOR,
        topic_values.get(Setting::REPLICATION_FACTOR),
    );
    lines.set(
        Setting::PROCESSING_GUARANTEE,
        if is_exactly_once {
            "exactly_once_v2"
        } else {
            "at_least_once"
        },
    );
    let commit_us = application.stream.commit_interval(application.guarantee);
    lines.set(Setting::COMMIT_INTERVAL_MS, commit_us.div_ceil(1_000));
    // These are covered, so keep them out of the list of remaining settings at the end of the file.
    values.skip(&[Setting::COMMIT_INTERVAL_MS, Setting::KAFKA_STREAMS]);
    if protocol == Protocol::Streams {
        lines.set(Setting::GROUP_PROTOCOL, values.get(Setting::GROUP_PROTOCOL));
    }
    values
        .all_changed(OF_STREAMS)
        .iter()
        .for_each(|(name, value)| lines.set(name, value));
    if application.policy == FailurePolicy::Skip {
        let handler = "org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler";
        lines.set("processing.exception.handler", handler);
    }

    // Always write these, because Kafka Streams has other defaults for them than the clients.
    for name in [Setting::AUTO_OFFSET_RESET, Setting::MAX_POLL_RECORDS] {
        lines.set(format!("main.consumer.{name}"), values.get(name));
    }
    lines.set("producer.linger.ms", topic_values.get(Setting::LINGER_MS));
    if is_exactly_once {
        lines.set(
            "producer.transaction.timeout.ms",
            topic_values.get(Setting::TRANSACTION_TIMEOUT_MS),
        );
    }

    // Read it even if it is not written, which keeps it out of the list of remaining settings.
    let isolation = values.all_changed(&[Setting::ISOLATION_LEVEL]);
    let mut consumer_configs = allowed(values, OF_FETCHING, protocol);
    // With exactly-once, Kafka Streams sets the isolation level itself.
    if !is_exactly_once {
        consumer_configs.extend(isolation);
    }
    for (name, value) in consumer_configs {
        lines.set(format!("main.consumer.{name}"), value);
    }
    for (name, value) in topic_values.all_changed(OF_SENDING) {
        lines.set(format!("producer.{name}"), value);
    }
}

/// Writes `client.id`, `group.instance.id` and `client.rack`, if they are set. `prefix` goes before the last two.
/// Where instances differ, the file has the values of the first.
fn identity(lines: &mut CommentedFile, setup: &Setup, prefix: &str, values: &SettingValues) {
    if let Some(id) = values.changed(Setting::GROUP_CLIENT_ID) {
        lines.set(Setting::CLIENT_ID, id);
    }
    if let Some(id) = values.changed(Setting::GROUP_INSTANCE_ID) {
        lines.paragraph("Each instance needs its own id, and keeps it after a restart.");
        lines.set(format!("{prefix}group.instance.id"), format_args!("{id}-1"));
    }
    if let Some(mut rack) = values.changed(Setting::CLIENT_RACK) {
        if rack == ConsumerConfig::OWN_RACK {
            lines.paragraph("Each instance names the rack that it runs in.");
            rack = setup.racks.first().cloned().unwrap_or_default();
        }
        lines.set(format!("{prefix}client.rack"), rack);
    }
}

/// Generates the config file of the consumers of each share group.
pub(crate) fn of_share_groups(setup: &Setup) -> impl Iterator<Item = DesignFile> {
    setup
        .share_groups()
        .filter(|(topic, _)| !setup.topics[*topic].is_deleted)
        .map(|(topic, group)| {
            let name = &group.name;
            let topic_name = &setup.topics[topic].name;
            let mut lines = CommentedFile::new(
                "",
                format!("The settings of the share group {name}, which reads {topic_name}."),
            );
            let instances = counted(group.consumers.into(), "instance");
            lines.comment(&format!("Run a KafkaShareConsumer in {instances}."));
            lines.set("bootstrap.servers", bootstrap_servers(setup));
            lines.set(Setting::GROUP_ID, name);
            deserializers(&mut lines);

            let mut changed = SettingValues::of_topic(setup, topic)
                .all_changed(&[Setting::SHARE_ACKNOWLEDGEMENT_MODE, Setting::SHARE_ACQUIRE_MODE]);
            // The members of a share group run the application of the topic's first consumer group.
            if let Some(first_group) = setup.groups_of(topic).next() {
                changed.extend(SettingValues::of_group(setup, first_group).all_changed(&[Setting::MAX_POLL_RECORDS]));
            }
            changed.iter().for_each(|(name, value)| lines.set(name, value));
            lines.into_file(format!("share-consumer-{name}"))
        })
}
