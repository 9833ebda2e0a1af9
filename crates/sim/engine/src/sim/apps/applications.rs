//! The parts of the world that consumer applications need: retry topics, the consumers that read them, relays, and
//! faults of the downstream service.

use crate::apps::application::{ApplicationConfig, CommitStrategy, ConsumerRole, Poison, PoisonTarget};
use crate::apps::consumer_app::{ConsumerApp, ConsumerAppConfig, OutputTopic};
use crate::base::{GroupIndex, KeyId, NodeId, Offset, Random, ServerAssignor, TopicIndex};
use crate::client::consumer::{Consumer, ConsumerConfig};
use crate::client::producer::{Producer, ProducerConfig};
use crate::log::LogConfig;
use crate::node::NewTopic;
use crate::setup::{Commit, Setup, TopicSetup};
use crate::sim::start::bootstrap;
use crate::sim::{Focus, World};
use crate::wire::{Acks, Credentials, OffsetSpec};
use partitura_format::counted;
use std::sync::Arc;

impl World {
    /// Returns the requests that create the run's topics as soon as all brokers are up. Internal changelogs, retry
    /// topics and DLQs come last, and have the settings of the topic that their records come from.
    pub(crate) fn topics_wanted(&self) -> Vec<NewTopic> {
        let setup = &self.setup;
        // Describes the topic `name` with the settings of `like`. A manual replica assignment is not inherited.
        let new = |name: &str, like: &TopicSetup| NewTopic {
            name: name.into(),
            partitions: like.partitions,
            replicas: if name == like.name {
                like.placed_replicas(setup).unwrap_or_default()
            } else {
                Vec::new()
            },
            replication_factor: like.replication_factor,
            min_insync_replicas: like.min_insync_replicas,
            unclean: like.unclean_leader_election,
            log: like.log.clone(),
            accepts_dead_letters: *name == *setup.broker.sharing.dead_letter_topic,
            // The controller waits until this many brokers are active.
            when_brokers: self.cluster_brokers().count() as u8,
        };

        let listed = setup.topics.iter().filter(|topic| !topic.is_created_by_client);
        let mut wanted: Vec<NewTopic> = listed.map(|topic| new(&topic.name, topic)).collect();
        for (group, own) in setup.indexed_groups() {
            if let Some(name) = setup.internal_changelog(group) {
                // The changelog has one partition for each task.
                let inputs = setup.topics_of(group).into_iter().map(|topic| &setup.topics[topic]);
                let log = setup.internal_changelog_config(group);
                let widest = inputs.max_by_key(|input| input.partitions);
                wanted.extend(widest.map(|like| NewTopic {
                    log,
                    ..new(&name, like)
                }));
            }
            // The side roles are the retry tiers and the DLQ. Several groups can share such a topic.
            for role in own.side_roles() {
                let name = setup.topic_for(group, role);
                if wanted.iter().any(|shared| *shared.name == name) {
                    continue;
                }
                let like = &setup.topics[setup.topics_of(group)[0]];
                wanted.push(NewTopic {
                    // A retry topic must keep every record until it is read.
                    log: LogConfig {
                        max_message_bytes: setup.max_message_bytes_for(group, role),
                        ..LogConfig::default()
                    },
                    ..new(&name, like)
                });
            }
        }
        if let Some((name, like)) = setup.share_dead_letter_topic() {
            wanted.push(NewTopic {
                log: LogConfig::default(),
                ..new(name, &setup.topics[like])
            });
        }
        wanted.extend(self.topics_of_systems());
        wanted
    }

    /// Describes each retry topic and DLQ that has fewer partitions than the topic that its records come from.
    #[must_use]
    pub fn narrow_side_topics(&self) -> Vec<String> {
        let mut notes = Vec::new();
        for (group, own) in self.setup.indexed_groups() {
            let topics = self
                .setup
                .topics_of(group)
                .into_iter()
                .map(|topic| self.on(topic, group));
            let Some(widest) = topics.max_by_key(Focus::partition_count) else {
                continue;
            };
            for role in own.side_roles() {
                let count = widest.partitions_for(role).count();
                // A topic that does not exist yet has no partitions.
                if (1..usize::from(widest.partition_count())).contains(&count) {
                    notes.push(format!(
                        "{} has {}, but {} has {}. A framework that keeps a record's partition number can lose records \
                         from the other partitions",
                        self.setup.topic_for(group, role),
                        counted(count as u64, "partition"),
                        widest.topic().name,
                        widest.partition_count()
                    ));
                }
            }
        }
        notes
    }

    /// Creates the relay of a consumer: the producer in its process. `None` if its application sends no records to
    /// other topics. Output records are sent with acks=all.
    pub(crate) fn relay_of(&self, number: u8) -> Option<(Producer, Random)> {
        let group = self.application_of(NodeId::Relay(number))?;
        let config = &self.setup.groups[group];
        // Use the config of this process, not of the group: a consumer of dead letters writes no output records.
        let ConsumerAppConfig { application, role, .. } = self.consumer_app(number)?.config();
        if !application.forwards_records() && !application.has_output() {
            return None;
        }

        // One producer writes both output and retries. It starts from the settings of the first input topic's
        // producers.
        let mut producer = if application.has_output() {
            ProducerConfig {
                acks: Acks::All,
                ..self.setup.topics[self.setup.topics_of(group)[0]].producer.clone()
            }
        } else {
            self.setup.retry_producer(group)
        };
        // The producer's main topic is the one that redriven dead letters go to, or else the group's input.
        let target_role = match role {
            ConsumerRole::DeadLetter => application.redrives_to(),
            ConsumerRole::Main | ConsumerRole::Retry(_) => ConsumerRole::Main,
        };
        producer.topic = self.setup.topic_for(group, target_role).into();
        producer.login = self.setup.login(self.setup.user_of_group(group), Credentials::Valid);
        producer.transactional_id = "".into();
        producer.client_id = config.consumer.client_id.clone();
        if application.has_transactions() {
            // A process that has ended is replaced at once, so the time of the replacement makes the id unique for each
            // start.
            let start = if application.has_new_id_at_restart {
                format!("-{}", self.now / 1000)
            } else {
                String::new()
            };
            producer.transactional_id = format!("{}-c{number}{start}", config.name()).into();
            // Transactions need an idempotent producer, which needs retries and has a limit of requests in flight.
            producer.enable_idempotence = true;
            producer.retries = producer.retries.max(1);
            producer.max_in_flight = producer.max_in_flight.min(ProducerConfig::MAX_IN_FLIGHT);
        }

        let mut relay = Producer::new(number, Arc::new(producer), bootstrap(&self.setup));
        let topic = |role| self.setup.topic_for(group, role).into();
        let changelog = self.setup.internal_changelog(group).map(Arc::from);
        // Add the other topics that it writes: outputs, retry topics and the DLQ.
        relay.make_relay(
            application.written_topics().map(Arc::from).chain(changelog).collect(),
            (1..=application.tiers())
                .map(|tier| topic(ConsumerRole::Retry(tier)))
                .collect(),
            application.has_dead_letters().then(|| topic(ConsumerRole::DeadLetter)),
        );
        let random = Random::named(self.setup.seed, &NodeId::Relay(number).to_string());
        Some((relay, random))
    }

    /// Replaces the relay (the producer in the process) of a consumer that died. The new relay has no state, and is a
    /// different producer to the brokers.
    pub(crate) fn forget_relay(&mut self, number: u8) {
        let index = usize::from(number).saturating_sub(1);
        let next = self.relay_of(number);
        if let (Some(Some((relay, _))), Some((next, _))) = (self.nodes.relays.get_mut(index), next) {
            *relay = next;
        }
    }

    /// Replaces the set of poison records, which the group's application cannot process.
    pub(crate) fn set_poison(&mut self, group: GroupIndex, poison: &[Poison]) {
        // There is no poison record to add, and none to remove.
        if poison.is_empty() && self.downstreams[group].is_failure_free() {
            return;
        }
        let dictionary = Arc::make_mut(&mut self.dictionary);
        // The `bool` says whether the record crashes the application.
        let mut subjects: Vec<(KeyId, bool)> = Vec::new();
        let mut offsets: Vec<(u16, Offset, bool)> = Vec::new();
        for rule in poison {
            match &rule.what {
                PoisonTarget::Key(key) => subjects.extend(dictionary.key(key).map(|subject| (subject, rule.crash))),
                PoisonTarget::Offset { partition, offset } => offsets.push((*partition, *offset, rule.crash)),
            }
        }
        self.downstreams[group].set_poison(subjects, offsets);
    }

    /// Whether these poison pills only name offsets that the group has processed without a failure.
    pub(crate) fn is_past_all(&self, group: GroupIndex, poison: &[Poison]) -> bool {
        let is_past = |rule: &Poison| {
            let PoisonTarget::Offset { partition, offset } = rule.what else {
                return false;
            };
            self.setup.topics_of(group).into_iter().all(|topic| {
                let focus = self.on(topic, group);
                // A record that has failed before can come back from a retry topic or the DLQ, and a share group reads
                // the topic at its own pace.
                let is_final = focus.reads().retries.failed_attempts == 0 && focus.topic().share_groups.is_empty();
                is_final
                    && focus
                        .topic_id()
                        .is_some_and(|id| focus.has_handled(id.partition_at(partition), offset))
            })
        };
        !poison.is_empty() && poison.iter().all(is_past)
    }
}

/// The application of a group's consumer with that number and role, not started yet.
pub(crate) fn new_application(setup: &Setup, group: GroupIndex, role: ConsumerRole, number: u8) -> ConsumerApp {
    let own = &setup.groups[group];
    let mut consumer = own.consumer.clone();
    let mut application = own.application.clone();
    let topics = setup.topics_of(group).into_iter();
    consumer.topics = topics.map(|topic| setup.topics[topic].name.as_str().into()).collect();
    consumer.login = setup.login(setup.user_of_group(group), Credentials::Valid);
    application.stream = setup.stream_of(group);

    let effective = own.effective(role);
    consumer.auto_commit = effective.commit == Commit::Auto;
    application.commit = match effective.commit {
        Commit::Auto => CommitStrategy::EachPoll,
        Commit::Manual(strategy) => strategy,
    };
    consumer.isolation = effective.isolation;
    consumer.strategies = effective.strategies.to_vec();
    consumer.rebalance_waits_for_work = effective.rebalance_waits_for_work;
    if role == ConsumerRole::DeadLetter {
        // The consumer of dead letters only sends them back, and writes no results.
        application.output_topic.clear();
    }
    if application.stream.is_kafka_streams() {
        adapt_to_kafka_streams(&mut consumer, &mut application);
    }

    // The consumers of a retry topic or the DLQ form a group of their own, and handle one record at a time.
    if role != ConsumerRole::Main {
        consumer.topics = vec![setup.topic_for(group, role).into()];
        consumer.group = own.name_for(role).into();
        // Records that arrive before the group's first commit are skipped only if a setting asks for that mistake.
        let starts_late = application.retries_start_at_latest && role != ConsumerRole::DeadLetter;
        consumer.auto_offset_reset = Some(if starts_late {
            OffsetSpec::Latest
        } else {
            OffsetSpec::Earliest
        });
        application.workers = 1;
        application.batch_size = 1;
    }

    let outputs = application.output_topics().filter_map(|name| setup.find_topic(name));
    let config = ConsumerAppConfig {
        outputs: outputs.map(|topic| output(setup, group, topic)).collect(),
        repartitions: setup.repartitions_of(group),
        changelog: setup.changelog_of(group).map(Arc::from),
        application,
        role,
        has_registry: setup.systems.has_registry,
        printing: None,
        original_topic: setup.topic_for(group, ConsumerRole::Main).into(),
        lowest_retry_record_limit: setup.lowest_retry_record_limit(group),
    };
    ConsumerApp::new(
        Arc::new(config),
        Consumer::new(number, Arc::new(consumer), bootstrap(setup)),
    )
}

/// Builds the settings with which a group writes one of its output topics.
fn output(setup: &Setup, group: GroupIndex, topic: TopicIndex) -> OutputTopic {
    let inputs = setup.topics_of(group);
    let source = |input: &TopicIndex| setup.source_name(group, *input, topic).map(Arc::from);
    let tasks = inputs.iter().map(|input| setup.topics[*input].partitions).max();
    OutputTopic {
        sources: inputs.iter().map(source).collect(),
        merged_tasks: if setup.is_merged(topic) { tasks } else { None },
    }
}

/// Overrides the other settings that Kafka Streams sets itself, whatever its user has configured (`StreamsConfig`).
fn adapt_to_kafka_streams(consumer: &mut ConsumerConfig, application: &mut ApplicationConfig) {
    application.commits_position = false;
    consumer.has_tasks = true;
    // It uses the Java client, which sends heartbeats in the background and enforces `max.poll.interval.ms`.
    consumer.heartbeats_between_records = false;
    consumer.has_poll_limit = true;
    consumer.leaves_on_close = application.stream.leaves_on_close;
    // A task has the partitions with the same number in all topics. Of the coordinator's assignors, only range keeps
    // them together.
    consumer.remote_assignor = (consumer.topics.len() > 1).then_some(ServerAssignor::Range);
}
