//! The topics and clients of a design, with the settings that the rules check. Broker settings are left out, because
//! the challenge fixes them.

use super::settings::Settings;
use partitura_engine::base::{GroupIndex, TopicIndex};
use partitura_engine::server::controller::java_random::JavaRandom;
use partitura_engine::server::controller::striped_replica_placer::{UsableBroker, place};
use partitura_engine::setup::{Setting, Setup};
use partitura_run::headless::trial::PlacedTopic;
use tiny_sort::stable::sort_by_key;

const OF_TOPICS: &[&Setting] = &[
    Setting::CLEANUP_POLICY,
    Setting::MIN_INSYNC_REPLICAS,
    Setting::RETENTION_BYTES,
    Setting::RETENTION_MS,
    Setting::UNCLEAN_LEADER_ELECTION_ENABLE,
];
const OF_PRODUCERS: &[&Setting] = &[
    Setting::ACKS,
    Setting::BATCH_SIZE,
    Setting::BUFFER_MEMORY,
    Setting::COMPRESSION_TYPE,
    Setting::DELIVERY_TIMEOUT_MS,
    Setting::ENABLE_IDEMPOTENCE,
    Setting::LINGER_MS,
    Setting::MAX_BLOCK_MS,
    Setting::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
    Setting::REQUEST_TIMEOUT_MS,
    Setting::RETRIES,
    Setting::RETRY_BACKOFF_MS,
];
const OF_GROUPS: &[&Setting] = &[
    Setting::AUTO_COMMIT_INTERVAL_MS,
    Setting::AUTO_OFFSET_RESET,
    Setting::FAILURE_POLICY,
    Setting::FETCH_MAX_WAIT_MS,
    Setting::FETCH_MIN_BYTES,
    Setting::GROUP_CONSUMER_SESSION_TIMEOUT_MS,
    Setting::GROUP_PROTOCOL,
    Setting::HEARTBEAT_INTERVAL_MS,
    Setting::ISOLATION_LEVEL,
    Setting::MAX_POLL_INTERVAL_MS,
    Setting::MAX_POLL_RECORDS,
    Setting::PROCESSING_GUARANTEE,
    Setting::PROCESSING_MS,
    Setting::RETRY_DELAYS_MS,
    Setting::RETRY_KEEP_ORDER,
    Setting::SESSION_TIMEOUT_MS,
    Setting::STREAM_OPERATION,
    Setting::WORKERS,
];

/// The parts of a design that the rules check.
pub(super) struct DesignParts {
    /// The topics, sorted by name.
    pub(super) topics: Vec<Topic>,
    /// The producers of the topics. Those with the same settings count once.
    pub(super) producers: Vec<Client>,
    /// The groups that have consumers.
    pub(super) groups: Vec<Client>,
    /// Whether the producers of one topic hash keys in different ways.
    pub(super) has_two_hashes: bool,
}

/// A topic of a design, with its replicas where Kafka's controller would put them.
pub(super) struct Topic {
    pub(super) placed: PlacedTopic,
    pub(super) replication_factor: usize,
    settings: Settings,
}

/// The producers of a topic, or the consumers of a group.
pub(super) struct Client {
    /// The client's name in a sentence, such as `the consumer billing`.
    pub(super) label: String,
    pub(super) settings: Settings,
}

impl DesignParts {
    /// Collects the topics, producers and consumer groups of a design, each with the settings that the rules check.
    pub(super) fn new(design: &Setup) -> Self {
        let groups = design.indexed_groups();
        let groups = groups.filter(|(_, group)| group.consumers > 0);
        let groups = groups.map(|(index, group)| Client {
            label: format!("the consumer {}", group.name()),
            settings: group_settings(design, index),
        });
        // Producers of one topic whose partitioners use different hashes put a key into different partitions.
        let has_two_hashes = design.topics.iter().any(|topic| {
            let partitioners = topic.producer.partitioners.iter();
            let hashes: Vec<_> = partitioners.filter_map(|class| class.by_key().hash()).collect();
            hashes.iter().any(|hash| *hash != hashes[0])
        });
        Self {
            topics: topics(design),
            producers: producers(design),
            groups: groups.collect(),
            has_two_hashes,
        }
    }
}

impl Topic {
    /// Returns `retention.ms` or `retention.bytes`, if the design has chosen it and it deletes records.
    pub(super) fn retention(&self, limit: &Setting) -> Option<u64> {
        if self.settings.value(Setting::CLEANUP_POLICY) == Some("compact") {
            return None;
        }
        self.settings.number(limit)
    }
}

/// Returns the topics of a design, sorted by name. Their replicas are placed with a fixed seed.
fn topics(design: &Setup) -> Vec<Topic> {
    let brokers: Vec<u32> = (1..=design.brokers.into()).collect();
    let usable = |id: &u32| UsableBroker {
        id: *id,
        rack: None,
        fenced: false,
    };
    let usable: Vec<UsableBroker> = brokers.iter().map(usable).collect();
    let mut random = JavaRandom::new(1);

    let mut indexes: Vec<TopicIndex> = design.topic_indexes().collect();
    sort_by_key(&mut indexes, |index| &design.topics[*index].name);
    let topic = |index: TopicIndex| {
        let own = &design.topics[index];
        let settings = Settings::changed(design, index.0, OF_TOPICS);
        let replication_factor = own.replication_factor.clamp(1, design.brokers);
        let replicas = place(&mut random, own.partitions.into(), replication_factor.into(), &usable);
        Topic {
            placed: PlacedTopic {
                name: own.name.clone(),
                brokers: brokers.clone(),
                replicas: replicas.expect("invariant replicas-fit: each replica has a broker, and none is fenced"),
                min_isr: settings.number_or_default(Setting::MIN_INSYNC_REPLICAS) as usize,
                is_unclean: settings.value(Setting::UNCLEAN_LEADER_ELECTION_ENABLE) == Some("true"),
            },
            replication_factor: replication_factor.into(),
            settings,
        }
    };
    indexes.into_iter().map(topic).collect()
}

fn producers(design: &Setup) -> Vec<Client> {
    let mut producers: Vec<Client> = Vec::new();
    for topic in design.topic_indexes().filter(|topic| design.has_producers(*topic)) {
        let settings = Settings::changed(design, topic.0, OF_PRODUCERS);
        if producers.iter().all(|known| known.settings != settings) {
            let label = match producers.len() {
                0 => "the producer".to_owned(),
                others => format!("the producer {}", others + 1),
            };
            producers.push(Client { label, settings });
        }
    }
    producers
}

/// Returns the settings of a group that the rules check, with its load and what it must know about its writers.
fn group_settings(design: &Setup, index: GroupIndex) -> Settings {
    let group = &design.groups[index];
    let is_streams = group.application.stream.is_kafka_streams();
    let commit_interval: &[_] = if is_streams {
        &[Setting::COMMIT_INTERVAL_MS]
    } else {
        &[]
    };
    // `changed` leaves out the settings that have their default. Those that the rules need anyway are set afterwards.
    let mut settings = Settings::changed(design, index.0, &[OF_GROUPS, commit_interval].concat());
    settings.set(Setting::ENABLE_AUTO_COMMIT, group.consumer.auto_commit);
    add_load(&mut settings, design, index);

    // A stateful processor or a Kafka Streams application has other ways to handle a poison pill.
    if !is_streams && !group.application.stream.is_stateful() {
        for setting in [Setting::FAILURE_POLICY, Setting::RETRY_POISON] {
            settings.set(setting, setting.read_of(Some(index.0), design));
        }
    }

    // Kafka Streams with transactions always skips aborted records.
    let skips_aborted = is_streams && group.reads_committed();
    let topics = design.topics_of(index).into_iter();
    let mut writers = topics.flat_map(|topic| design.writers_of(topic));
    if !skips_aborted && writers.any(|writer| design.groups[writer].application.has_transactions()) {
        // This tells the rules that a topic of the group has a transactional writer.
        settings.set(Setting::TRANSACTIONAL_ID, "writer");
    }
    settings
}

/// Adds the group's partition count and consumer count to `settings`, and its input rate if it reads a source topic.
fn add_load(settings: &mut Settings, design: &Setup, group: GroupIndex) {
    let topics = design.topics_of(group);
    let partitions = topics.iter().map(|topic| u64::from(design.topics[*topic].partitions));
    settings.set(Setting::PARTITIONS, partitions.sum::<u64>());
    settings.set(Setting::CONSUMERS, design.groups[group].consumers);
    for topic in topics {
        if design.topics[topic].name == design.systems.service_topic {
            settings.set(Setting::RATE, Setting::SERVICE_RATE.read(design));
        } else if design.has_own_records(topic) {
            settings.set(Setting::RATE, Setting::RATE.read_of(Some(topic.0), design));
        }
    }
}
