//! Checks of the settings of stream applications.

use super::outputs::feeds;
use super::{SetupProblem, millis, problem};
use crate::apps::application::{Emit, Guarantee, Restore, StreamConfig, StreamOperation};
use crate::base::{GroupIndex, TopicIndex};
use crate::client::consumer::Protocol;
use crate::setup::{GroupSetup, Setting, Setup};

const DEAD_LETTERS: &str = "errors.dead.letter.queue.topic.name";
/// The settings that only Kafka Streams has.
const OF_LIBRARY: [&str; 7] = [
    "commit.interval.ms",
    "statestore.cache.max.bytes",
    "window.emit",
    "topology.has.repartition",
    "max.task.idle.ms",
    "leave.group.on.close",
    DEAD_LETTERS,
];

/// Refuses a `stream.operation` that lacks the topics it needs, or that does not work with the group's other settings.
pub(super) fn operation(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let application = &setup.groups[group].application;
    let stream = &application.stream;
    if stream.operation == StreamOperation::None {
        return Ok(());
    }

    let inputs = setup.topics_of(group);
    let first_output = setup.outputs_of(group).next();
    let output = first_output.map(|topic| &setup.topics[topic]);
    // The results get a source name only if they must be told from other records in the output topic.
    let has_other_writers = first_output.is_some_and(|topic| setup.source_name(group, inputs[0], topic).is_some());
    let has_changelog = stream.operation == StreamOperation::Count && stream.restore == Restore::Changelog;
    let is_table = |topic: &TopicIndex| setup.topics[*topic].name == stream.table;
    // There is one task for each partition number of the inputs.
    let task_count = inputs.iter().map(|topic| setup.topics[*topic].partitions).max();
    let emits_only_final_counts = stream.emit != Emit::Updates && stream.is_kafka_streams();
    let is_count = stream.operation == StreamOperation::Count;

    // The first rule that is broken gives the message. To forward records is to write them to retry topics or a DLQ.
    let message = if application.forwards_records() && stream.is_stateful() {
        "a step with a state cannot have retry topics or dead letters: their consumers do not have that state. Let \
         an application before it handle the records that fail"
    } else if application.forwards_records() && stream.uses_library {
        "Kafka Streams has no retry topics, and its dead letters go to errors.dead.letter.queue.topic.name: use \
         that, or set kafka.streams=false"
    } else if output.is_some() && application.guarantee == Guarantee::Outbox {
        "a stream application has no outbox"
    } else if stream.operation == StreamOperation::Repartition && output.is_none() {
        "stream.operation=repartition needs an output.topic"
    } else if stream.operation == StreamOperation::Map && output.is_none() {
        "stream.operation=map needs an output.topic"
    } else if is_count && inputs.len() > 1 && (stream.restore == Restore::Replay || !stream.uses_library) {
        "a count of several topics needs Kafka Streams, and another state.restore than replay"
    } else if has_changelog && output.is_none() {
        "state.restore=changelog needs an output.topic, which is the changelog"
    } else if is_count && stream.restore == Restore::Internal && output.is_none() {
        "state.restore=internal needs an output.topic: without one, the application has no producer here"
    } else if has_changelog && has_other_writers {
        "only the application itself may write its changelog"
    } else if has_changelog && output.is_some_and(|output| Some(output.partitions) != task_count) {
        "the changelog needs as many partitions as the input"
    } else if has_changelog && stream.window_us > 0 && output.is_some_and(|output| output.log.cleanup.compact) {
        "the changelog of windows cannot be compacted here, because its keys do not have the window"
    } else if is_count && emits_only_final_counts && (stream.window_us == 0 || output.is_none() || has_changelog) {
        "window.emit needs a window.size.ms, and an output.topic that is not the changelog"
    } else if stream.operation == StreamOperation::Join && (inputs.len() < 2 || !inputs.iter().any(is_table)) {
        "stream.operation=join needs two topics in group.topics, and one of them in join.table"
    } else {
        return Ok(());
    };
    problem(
        [
            "stream.operation",
            "state.restore",
            "output.topic",
            "join.table",
            "window.emit",
        ],
        message.to_owned(),
    )
}

/// Refuses a dead-letter topic of Kafka Streams that is missing, shared with other writers, or read back by the group.
pub(super) fn dead_letters(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let application = &setup.groups[group].application;
    let name = &application.stream.dead_letter_topic;
    if name.is_empty() || !application.stream.is_kafka_streams() {
        return Ok(());
    }
    let written = setup.groups.iter().flat_map(|group| group.application.written_topics());
    // This group is one of the writers.
    let has_other_writer = written.filter(|topic| topic == name).count() > 1;
    let wrong = match setup.find_topic(name) {
        None => "there is no such topic: add it to more.topics",
        Some(_) if !application.has_output() => "the application has no output.topic, and so no producer",
        // A record is identified by its key and sequence number, so only one source may number a topic's records.
        Some(topic) if has_other_writer || setup.has_own_records(topic) => {
            "other records are written there, too: it needs a topic of its own"
        }
        Some(topic) if feeds(setup, topic, group) => "its records come back to this group",
        Some(_) => return Ok(()),
    };
    problem(
        [DEAD_LETTERS, "output.topic", "rate"],
        format!("{DEAD_LETTERS} is {name}, but {wrong}"),
    )
}

/// Refuses a commit interval that no transaction would last (`StreamsConfig.verifyEOSTransactionTimeoutCompatibility`).
pub(super) fn commit_interval(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let application = &setup.groups[group].application;
    if !application.stream.is_kafka_streams() || !application.has_transactions() {
        return Ok(());
    }
    let interval_us = application.stream.commit_interval(application.guarantee);
    // An application's producer has the settings of the producers of its first input topic.
    let timeout_us = setup.topics[setup.topics_of(group)[0]].producer.transaction_timeout_us;
    if interval_us <= timeout_us {
        return Ok(());
    }
    let message = format!(
        "commit.interval.ms is {}, but with exactly_once_v2 it must be at most transaction.timeout.ms = {}",
        millis(interval_us),
        millis(timeout_us)
    );
    problem(["commit.interval.ms", "transaction.timeout.ms"], message)
}

/// Refuses settings of Kafka Streams that would have no effect. A group may inherit one that another group needs.
pub(super) fn library(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let uses_kafka_streams = |group: &GroupSetup| group.application.stream.is_kafka_streams();
    let own = &setup.groups[group];
    if uses_kafka_streams(own) {
        return Ok(());
    }
    // Whether this group has only inherited the setting, which another group needs for Kafka Streams.
    let is_for_another = |name| setup.groups.iter().any(uses_kafka_streams) && !own.overrides.contains(&name);
    let is_set =
        |name| Setting::find(name).is_some_and(|setting| setting.read_of(Some(group.0), setup) != setting.default());
    let needs = "needs Kafka Streams: set a stream.operation, and kafka.streams=true";
    // Consumers cannot use this protocol without Kafka Streams, so only a group without any may inherit it.
    if own.consumer.protocol == Protocol::Streams && (own.consumers > 0 || !is_for_another("group.protocol")) {
        return problem(
            ["group.protocol", "stream.operation", "kafka.streams"],
            format!("group.protocol=streams {needs}"),
        );
    }
    // The settings that only Kafka Streams has (`OF_LIBRARY`) are all in `stream`.
    if own.application.stream == StreamConfig::default() {
        return Ok(());
    }
    match OF_LIBRARY
        .into_iter()
        .find(|name| is_set(name) && !is_for_another(name))
    {
        Some(name) => problem([name, "stream.operation", "kafka.streams"], format!("{name} {needs}")),
        None => Ok(()),
    }
}
