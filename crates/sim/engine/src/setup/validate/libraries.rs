//! Checks for settings that a client library refuses or lacks, and notes on its behaviour that is not simulated.
//!
//! The libraries were run with these settings on Kafka 4.4.0, in the versions of [`ClientLibrary::version`].

use super::{SetupProblem, problem};
use crate::apps::application::CommitStrategy;
use crate::assignor::Strategy::{self, CooperativeSticky, Range, Sticky};
use crate::base::{GroupIndex, TopicIndex};
use crate::client::consumer::{ConsumerConfig, Protocol};
use crate::client::defaults::ClientLibrary::{
    self, Aiokafka, ConfluentKafka, FranzGo, Java, KafkaGo, KafkaPython, Kafkajs, Platformatic, Sarama,
};
use crate::client::producer::ProducerConfig;
use crate::log::Codec;
use crate::setup::{GroupSetup, Setting, Setup, TopicSetup};
use crate::wire::{Acks, OffsetSpec};

/// A value that some client libraries refuse: the libraries, the setting's name, the message that follows the library's
/// name, and a test for whether a config has that value.
type Refusal<Config> = (
    &'static [ClientLibrary],
    &'static str,
    &'static str,
    fn(&Config) -> bool,
);

const ASSIGNORS: &str = "partition.assignment.strategy";

#[rustfmt::skip]
const OF_CONSUMERS: &[Refusal<ConsumerConfig>] = &[
    (&[KafkaPython, Aiokafka, Kafkajs, Sarama, KafkaGo], "group.protocol", "has only group.protocol=classic",
        |config| config.protocol != Protocol::Classic),
    (&[Kafkajs, KafkaGo], "group.instance.id", "has no group.instance.id",
        |config| !config.instance_id.is_empty()),
    (&[Kafkajs], ASSIGNORS, "has only the assignor roundrobin",
        |config| assigns_by(config, Range) || assigns_by(config, Sticky) || assigns_by(config, CooperativeSticky)),
    (&[ConfluentKafka, KafkaGo], ASSIGNORS, "does not have the assignor sticky",
        |config| assigns_by(config, Sticky)),
    (&[Aiokafka, KafkaGo], ASSIGNORS, "does not have the assignor cooperative-sticky",
        |config| assigns_by(config, CooperativeSticky)),
    (&[ConfluentKafka, KafkaPython], ASSIGNORS, "refuses cooperative-sticky together with another assignor",
        |config| assigns_by(config, CooperativeSticky) && config.strategies.len() > 1),
    (&[ConfluentKafka, Platformatic], "max.poll.interval.ms", "refuses a max.poll.interval.ms below session.timeout.ms",
        |config| config.protocol == Protocol::Classic && config.max_poll_interval_us < config.session_timeout_us),
    (&[Kafkajs, Sarama, KafkaGo], "auto.offset.reset", "has no auto.offset.reset=none",
        |config| config.auto_offset_reset.is_none()),
    (&[ConfluentKafka, KafkaPython, Aiokafka, Kafkajs, Platformatic, FranzGo, Sarama, KafkaGo], "auto.offset.reset",
        "has no auto.offset.reset=by_duration",
        |config| config.auto_offset_reset.is_some_and(|to| !matches!(to, OffsetSpec::Earliest | OffsetSpec::Latest))),
    (&[KafkaGo], "client.rack", "has no client.rack for its fetches",
        |config| !config.rack.is_empty()),
];

#[rustfmt::skip]
const OF_PRODUCERS: &[Refusal<ProducerConfig>] = &[
    (&[KafkaGo], "enable.idempotence", "has no idempotence and no transactions",
        |config| config.enable_idempotence || !config.transactional_id.is_empty()),
    (&[Sarama], "max.in.flight.requests.per.connection",
        "refuses idempotence unless max.in.flight.requests.per.connection is 1",
        |config| config.enable_idempotence && config.max_in_flight > 1),
    (&[FranzGo], "acks", "refuses any acks but all unless enable.idempotence is false",
        |config| config.enable_idempotence && config.acks != Acks::All),
    (&[Kafkajs, Platformatic], "linger.ms", "has no linger.ms",
        |config| config.linger_us > 0),
];

/// A behaviour of client libraries that is not simulated: the libraries, the description that follows the library's
/// name, and a test for whether it can matter to a group or topic.
type NotSimulated<Part> = (&'static [ClientLibrary], &'static str, fn(&Part) -> bool);

#[rustfmt::skip]
const NOT_PLAYED_OF_CONSUMERS: &[NotSimulated<GroupSetup>] = &[
    (&[ConfluentKafka], "leaves up to 45 s after max.poll.interval.ms with group.protocol=consumer",
        |group| group.consumer.protocol == Protocol::Consumer),
    (&[ConfluentKafka], "balances only the number of partitions with cooperative-sticky, so one consumer can get all \
        partitions of a busy topic. The run plays Java's assignment, which gives each consumer some of each topic",
        |group| assigns_by(&group.consumer, CooperativeSticky) && group.consumer.topics.len() > 1),
    (&[ConfluentKafka, Aiokafka, KafkaGo], "hands over one record at a time, whatever max.poll.records says",
        |group| group.consumer.max_poll_records > 1),
    (&[Aiokafka, Platformatic], "sends no heartbeats while a handler works without await", |_| true),
    (&[Kafkajs], "commits each partition's batch by itself, and works on a record of each before a rebalance", |_| true),
    (&[Platformatic], "ignores committed offsets unless its mode is committed", |_| true),
    (&[Platformatic], "deals partitions round robin under the names range and sticky",
        |group| assigns_by(&group.consumer, Range) || assigns_by(&group.consumer, Sticky)),
    (&[Platformatic], "leaves its group when it closes, also with group.instance.id",
        |group| !group.consumer.instance_id.is_empty()),
    (&[FranzGo], "returns an error when it finds its log cut", |_| true),
    (&[Sarama], "works on its partitions side by side, as workers do with worker.order=partition",
        |group| group.application.workers == 1),
    (&[Sarama], "buffers less than Java, so a cold partition waits about a third as long behind a hot one",
        |group| group.application.processing_us > 0),
    (&[Kafkajs, Sarama], "lets a rebalance wait for its own workers", |group| group.application.workers > 1),
    (&[Kafkajs], "sends no heartbeats while all its own workers are busy", |group| group.application.workers > 1),
    (&[Kafkajs, Platformatic], "has no max.poll.records",
        |group| group.consumer.max_poll_records < i32::MAX.cast_unsigned()),
    (&[Sarama], "gives up on a rebalance that takes longer than 30 s", |_| true),
    (&[KafkaGo], "can commit for a partition that it has lost, if the application commits after its work",
        |group| group.application.commit != CommitStrategy::BeforeProcessing),
    (&[KafkaGo], "joins a rebalance only when its open fetch returns, up to 9 s later", |_| true),
    (&[KafkaGo], "delivers aborted records and markers, also with read_committed", |_| true),
];

#[rustfmt::skip]
const NOT_PLAYED_OF_PRODUCERS: &[NotSimulated<TopicSetup>] = &[
    (&[Aiokafka], "tries a silent leader once or twice more", |_| true),
    (&[Platformatic], "ignores the acks of its producer, and takes only those of send()", |_| true),
    (&[KafkaGo], "also loses records when its leader is killed", |_| true),
    (&[ConfluentKafka, FranzGo], "skips linger.ms in flush() or ProduceSync: set linger.ms=0 for that",
        |topic| topic.workload.awaits_answers && topic.producer.linger_us > 0),
    (&[FranzGo], "compresses with snappy by default, so its batches may fit into max.message.bytes",
        |topic| batches_may_be_too_large(topic) && topic.producer.compression == Codec::None),
    (&[KafkaGo], "closes a batch at 100 records by default, so its batches may fit into max.message.bytes",
        batches_may_be_too_large),
    (&[Aiokafka], "fails the next records with OUT_OF_ORDER_SEQUENCE_NUMBER after a batch that is too large",
        |topic| batches_may_be_too_large(topic) && topic.producer.is_idempotent()),
    (&[ConfluentKafka, KafkaPython, Aiokafka, Kafkajs, Platformatic, FranzGo, Sarama, KafkaGo],
        "limits its unsent records in its own way. The run plays Java's buffer.memory",
        |topic| topic.producer.buffer_memory != ProducerConfig::default().buffer_memory),
];

fn batches_may_be_too_large(topic: &TopicSetup) -> bool {
    let limit = topic.log.max_message_bytes.0;
    limit.is_some_and(|limit| limit < topic.producer.batch_size.into())
}

fn assigns_by(config: &ConsumerConfig, strategy: Strategy) -> bool {
    config.protocol == Protocol::Classic && config.strategies.contains(&strategy)
}

/// Returns the first refusal in `table` that applies. `choice` is the name of the setting that chooses the library.
fn refused<Config>(
    table: &[Refusal<Config>],
    (choice, library): (&'static str, ClientLibrary),
    config: &Config,
) -> Result<(), SetupProblem> {
    let applies = |(libraries, .., has): &&Refusal<Config>| libraries.contains(&library) && has(config);
    let Some((_, setting, description, _)) = table.iter().find(applies) else {
        return Ok(());
    };
    let message = format!("{} {description}: change that, or {choice}", library.name());
    problem([setting, choice], message)
}

pub(super) fn consumer(setup: &Setup, group: GroupIndex) -> Result<(), SetupProblem> {
    let config = &setup.groups[group].consumer;
    refused(OF_CONSUMERS, ("consumer.client", config.library), config)
}

pub(super) fn producer(setup: &Setup, topic: TopicIndex) -> Result<(), SetupProblem> {
    let config = &setup.topics[topic].producer;
    refused(OF_PRODUCERS, ("producer.client", config.library), config)
}

fn not_played_of<Part>(table: &[NotSimulated<Part>], library: ClientLibrary, part: &Part) -> Vec<String> {
    let own = table
        .iter()
        .filter(|(libraries, _, matters)| libraries.contains(&library) && matters(part));
    own.map(|(_, description, _)| format!("Not played: the real {} {description}", library.name()))
        .collect()
}

/// Returns notes on the group's client library: its behaviour that is not simulated, and settings that act
/// unexpectedly.
fn notes_of_group(setup: &Setup, index: GroupIndex) -> Vec<String> {
    let group = &setup.groups[index];
    let library = group.consumer.library;
    let name = group.name();
    // Kafka Streams always uses the Java client, so another library is ignored. "Not played" means not simulated.
    if group.application.stream.is_kafka_streams() {
        if matches!(library, ClientLibrary::None | Java) {
            return Vec::new();
        }
        return vec![format!("Not played: {name} is Kafka Streams, with the quirks of Java")];
    }

    let mut notes = not_played_of(NOT_PLAYED_OF_CONSUMERS, library, group);
    // The library rebalances while records are in work, but an application with output or state is made to wait.
    if !group.consumer.rebalance_waits_for_work && !group.application.survives_rebalance_in_work() {
        notes.push(format!(
            "Not played: {name} has results or a state, so its rebalances wait for its work"
        ));
    }
    // This library sends no heartbeat while it processes a record, so a slow record ends the session.
    if group.consumer.heartbeats_between_records
        && group.application.workers == 1
        && group.application.processing_us >= group.consumer.session_timeout_us
    {
        notes.push(format!(
            "{name} can never commit: a record outlasts its session. It gets that record for ever, unless it has no \
             committed offset and auto.offset.reset=latest skips all that has come meanwhile"
        ));
    }
    let interval = Setting::MAX_POLL_INTERVAL_MS;
    // Whether the user has changed `max.poll.interval.ms` from the library's default, and so expects it to have an
    // effect.
    let is_changed =
        |(setting, usual): &(&str, &str)| *setting == interval.name && *usual != interval.read_of(Some(index.0), setup);
    if !group.consumer.has_poll_limit && ClientLibrary::consumer_defaults(library.name()).iter().any(is_changed) {
        notes.push(format!(
            "{} has no limit between polls: {interval} is only its rebalance timeout",
            library.name()
        ));
    }
    notes
}

/// Returns one sentence for each behaviour that a chosen client library would show in this run, but that is not
/// simulated.
pub(super) fn not_played(setup: &Setup) -> Vec<String> {
    let of_topics = setup
        .topics
        .iter()
        .flat_map(|topic| not_played_of(NOT_PLAYED_OF_PRODUCERS, topic.producer.library, topic));
    let mut notes = Vec::new();
    for note in of_topics.chain(setup.group_indexes().flat_map(|group| notes_of_group(setup, group))) {
        if !notes.contains(&note) {
            notes.push(note);
        }
    }
    notes
}
