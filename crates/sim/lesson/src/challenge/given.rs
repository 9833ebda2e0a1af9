//! Separates the settings that a candidate may choose from those that the challenge fixes: the workload, the cluster's
//! timing, and the processing times.

use super::{Challenge, DatabaseNeed};
use partitura_engine::apps::application::{Restore, StreamOperation};
use partitura_engine::apps::workload::{Rate, Workload};
use partitura_engine::base::TopicIndex;
use partitura_engine::setup::{Setting, Setup};

/// The settings that a design may choose.
const CHOSEN: &[&Setting] = &[
    // The parts, and how they are connected.
    Setting::BROKERS,
    Setting::TOPIC,
    Setting::MORE_TOPICS,
    Setting::GROUP_ID,
    Setting::MORE_GROUPS,
    Setting::UNCONNECTED_PARTS,
    Setting::PRODUCERS,
    Setting::GROUP_TOPICS,
    Setting::OUTPUT_TOPIC,
    Setting::SINK_DEDUP,
    Setting::SINK_NAME,
    Setting::SERVICE_TOPIC,
    // Topics.
    Setting::PARTITIONS,
    Setting::REPLICATION_FACTOR,
    Setting::MIN_INSYNC_REPLICAS,
    Setting::UNCLEAN_LEADER_ELECTION_ENABLE,
    Setting::CLEANUP_POLICY,
    Setting::RETENTION_BYTES,
    Setting::RETENTION_MS,
    Setting::FLUSH_MESSAGES,
    Setting::FLUSH_MS,
    // Producers. None of these can make send() block, which would slow the workload down.
    Setting::KEY,
    Setting::ACKS,
    Setting::ENABLE_IDEMPOTENCE,
    Setting::LINGER_MS,
    Setting::COMPRESSION_TYPE,
    Setting::MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
    Setting::RETRIES,
    Setting::REQUEST_TIMEOUT_MS,
    Setting::DELIVERY_TIMEOUT_MS,
    Setting::METADATA_MAX_AGE_MS,
    Setting::PARTITIONER_ADAPTIVE_PARTITIONING_ENABLE,
    Setting::PARTITIONER_AVAILABILITY_TIMEOUT_MS,
    Setting::PARTITIONER_CLASS,
    Setting::PARTITIONER_IGNORE_KEYS,
    Setting::SERVICE_WRITES,
    Setting::OFFSET_FLUSH_INTERVAL_MS,
    // Consumers.
    Setting::CONSUMERS,
    Setting::WORKERS,
    Setting::WORKER_ORDER,
    Setting::PROCESSING_BATCH_SIZE,
    Setting::COMMIT,
    Setting::ENABLE_AUTO_COMMIT,
    Setting::AUTO_COMMIT_INTERVAL_MS,
    Setting::AUTO_OFFSET_RESET,
    Setting::ISOLATION_LEVEL,
    Setting::MAX_POLL_INTERVAL_MS,
    Setting::MAX_POLL_RECORDS,
    Setting::FETCH_MAX_BYTES,
    Setting::FETCH_MAX_WAIT_MS,
    Setting::FETCH_MIN_BYTES,
    Setting::SESSION_TIMEOUT_MS,
    Setting::HEARTBEAT_INTERVAL_MS,
    Setting::GROUP_INSTANCE_ID,
    Setting::GROUP_PROTOCOL,
    Setting::GROUP_CONSUMER_SESSION_TIMEOUT_MS,
    Setting::GROUP_REMOTE_ASSIGNOR,
    Setting::PARTITION_ASSIGNMENT_STRATEGY,
    Setting::FAILURE_POLICY,
    Setting::RETRY_BACKOFF_MAX_MS,
    Setting::RETRY_BACKOFF_MS,
    Setting::RETRY_DELAYS_MS,
    Setting::RETRY_POISON,
    Setting::RETRY_JITTER_PERCENT,
    Setting::RETRY_KEEP_ORDER,
    Setting::RETRY_CONSUMERS,
    Setting::DEAD_LETTERS,
    // Stream steps.
    Setting::STREAM_OPERATION,
    Setting::KAFKA_STREAMS,
    Setting::PROCESSING_GUARANTEE,
    Setting::STATE_RESTORE,
    Setting::COMMIT_INTERVAL_MS,
    Setting::STATESTORE_CACHE_MAX_BYTES,
    Setting::WINDOW_GRACE_MS,
    Setting::WINDOW_EMIT,
    Setting::LEAVE_GROUP_ON_CLOSE,
    Setting::ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME,
];

/// The time settings that a challenge shortens, so that a run of seconds shows what takes Kafka minutes or days.
const SHORTENED: &[&Setting] = &[
    Setting::SEGMENT_MS,
    Setting::LOG_RETENTION_CHECK_INTERVAL_MS,
    Setting::LOG_INITIAL_TASK_DELAY_MS,
    Setting::LOG_CLEANER_BACKOFF_MS,
    Setting::REPLICA_LAG_TIME_MAX_MS,
    Setting::GROUP_INITIAL_REBALANCE_DELAY_MS,
    Setting::GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS,
];

impl Challenge {
    /// Resets the time settings that challenges shorten to Kafka's defaults. A real cluster should not use the short
    /// values.
    pub fn restore_real_times(setup: &mut Setup) {
        for setting in SHORTENED {
            let applied = setting.apply(&setting.default(), setup);
            debug_assert_eq!(applied, Ok(()), "a default is a value of its setting");
        }
    }

    /// Whether a design may have a value of its own for a setting.
    #[must_use]
    pub fn lets_choose(setting: &Setting) -> bool {
        CHOSEN.contains(&setting)
    }

    /// Checks that a design may choose its own value for a setting.
    ///
    /// # Errors
    ///
    /// Fails if the challenge fixes the setting.
    pub fn check_choice(setting: &Setting) -> Result<(), String> {
        if Self::lets_choose(setting) {
            return Ok(());
        }
        Err(format!(
            "the challenge gives {}, and a design cannot change it",
            setting.name
        ))
    }

    /// The index of the topic that the workload goes to.
    #[must_use]
    pub fn source_topic(setup: &Setup) -> TopicIndex {
        let served = setup.find_topic(&setup.systems.service_topic);
        let written = || {
            setup
                .topics
                .iter()
                .position(|topic| topic.producers > 0)
                .map(TopicIndex)
        };
        served.or_else(written).unwrap_or(TopicIndex::FIRST)
    }

    /// Overwrites a design's workload and processing times with those of the challenge.
    pub fn impose(&self, setup: &mut Setup) {
        setup.commands.clear();
        // The records come either from producers or from a service. An empty `service_topic` means no service.
        if self.source.producers > 0 {
            setup.systems.service_topic.clear();
        } else if setup.systems.service_topic.is_empty() {
            setup.systems.service_topic = setup.topics[0].name.clone();
        }

        // Only the source topic has a workload, and of that the design chooses only the key.
        let source = Self::source_topic(setup);
        for (index, topic) in setup.topics.iter_mut().enumerate() {
            if index == source.0 {
                topic.workload = Workload {
                    key: topic.workload.key.clone(),
                    ..self.source.workload.clone()
                };
                topic.producers = self.source.producers;
                topic.producers_start_us = self.source.producers_start_us;
                topic.producer.client_id = self.source.producer.client_id.clone();
            } else {
                topic.producers = 0;
                topic.workload.rate = Rate::default();
                topic.workload.late_percent = 0;
            }
        }

        for group in setup.groups.iter_mut() {
            let application = &mut group.application;
            let sink = &group.downstream;
            // A record takes as long as a write to the group's database. A stream step has none, and takes `step_us`.
            application.processing_us = self.database(&sink.name).map_or(self.step_us, |database| {
                database.write_us + if sink.dedup { database.dedup_us } else { 0 }
            });
            // A batch shares one round trip, so that part of a write is not charged for each record.
            application.call_us = match self.database(&sink.name) {
                Some(database) if application.batch_size > 1 => database.round_trip_us,
                _ => 0,
            };
            application.processing_us -= application.call_us;
            if application.stream.has_counts() {
                application.stream.window_us = self.window_us();
            }
            // A step that counts and writes its counts stands for Kafka Streams, which restores from an internal
            // changelog. Replaying the input would rebuild exact counts, and so let a design without exactly-once pass.
            let is_replayed = application.stream.restore == Restore::Replay;
            if application.stream.operation == StreamOperation::Count && application.has_output() && is_replayed {
                application.stream.restore = Restore::Internal;
            }
        }

        // A design with few brokers gets a lower replication factor for the internal topics, as an operator would set
        // it.
        let replication_factor = setup.brokers.min(3);
        let groups = &mut setup.broker.groups;
        groups.offsets_topic_replication_factor = replication_factor;
        groups.transactions.replication_factor = replication_factor;
        groups.transactions.min_insync_replicas = replication_factor.min(2);
    }
}

impl DatabaseNeed {
    /// Describes the required data as a phrase that follows *needs*: `each click`.
    #[must_use]
    pub fn description(self, challenge: &Challenge) -> String {
        let Challenge { record, subject, .. } = challenge;
        match self {
            Self::Records => format!("each {record}"),
            Self::Counts => format!("the number of {record}s of each {subject}"),
            Self::FinalCounts(_) => format!("one count for each {subject} and window"),
        }
    }
}
