//! What a candidate may choose, and what the challenge gives: the workload, the cluster's timing, and the work.

use super::{Challenge, DatabaseNeed};
use partitura_engine::apps::workload::{Rate, Workload};
use partitura_engine::setup::{Setting, Setup};

/// The settings of a design. A name that ends with a dot stands for all that begin with it.
const CHOSEN: &[&str] = &[
    // The parts, and how they are connected.
    "brokers",
    "topic",
    "more.topics",
    "group.id",
    "more.groups",
    "unconnected.parts",
    "producers",
    "group.topics",
    "output.topic",
    "sink.",
    "service.topic",
    // Topics.
    "partitions",
    "replication.factor",
    "min.insync.replicas",
    "unclean.leader.election.enable",
    "cleanup.policy",
    "retention.",
    "flush.",
    // Producers. None of these can make send() block, which would slow the workload down.
    "key",
    "acks",
    "enable.idempotence",
    "linger.ms",
    "compression.type",
    "max.in.flight.requests.per.connection",
    "retries",
    "request.timeout.ms",
    "delivery.timeout.ms",
    "metadata.max.age.ms",
    "partitioner.",
    "service.writes",
    "offset.flush.interval.ms",
    // Consumers.
    "consumers",
    "commit",
    "enable.auto.commit",
    "auto.commit.interval.ms",
    "auto.offset.reset",
    "isolation.level",
    "max.poll.",
    "fetch.",
    "session.timeout.ms",
    "heartbeat.interval.ms",
    "group.instance.id",
    "group.protocol",
    "group.remote.assignor",
    "partition.assignment.strategy",
    "failure.policy",
    "retry.backoff.",
    "retry.delays.ms",
    "retry.jitter.percent",
    "retry.keep.order",
    "retry.consumers",
    "dead.letters",
    // Stream steps.
    "stream.operation",
    "kafka.streams",
    "processing.guarantee",
    "state.restore",
    "commit.interval.ms",
    "statestore.cache.max.bytes",
    "window.grace.ms",
    "window.emit",
    "leave.group.on.close",
    "errors.dead.letter.queue.topic.name",
];

/// The times that a challenge shortens, so that a run of seconds shows what takes Kafka minutes or days.
const SHORTENED: &[&str] = &[
    "segment.ms",
    "log.retention.check.interval.ms",
    "log.initial.task.delay.ms",
    "log.cleaner.backoff.ms",
    "replica.lag.time.max.ms",
    "group.initial.rebalance.delay.ms",
    "group.consumer.heartbeat.interval.ms",
];

impl Challenge {
    /// Gives the times that challenges shorten Kafka's defaults again. A real cluster should not have the short ones.
    pub fn restore_real_times(setup: &mut Setup) {
        for setting in Setting::all().filter(|setting| SHORTENED.contains(&setting.name)) {
            let applied = setting.apply(&setting.default(), setup);
            debug_assert_eq!(applied, Ok(()), "a default is a value of its setting");
        }
    }

    /// Whether a design may have a value of its own for a setting.
    #[must_use]
    pub fn lets_choose(setting: &Setting) -> bool {
        let name = setting.name;
        (CHOSEN.iter()).any(|own| *own == name || own.ends_with('.') && name.starts_with(own))
    }

    /// The same with a message.
    ///
    /// # Errors
    ///
    /// The challenge gives the setting.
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
    pub fn source_topic(setup: &Setup) -> usize {
        let served = setup.find_topic(&setup.systems.service_topic);
        let written = || setup.topics.iter().position(|topic| topic.producers > 0);
        served.or_else(written).unwrap_or(0)
    }

    /// Gives a design the workload and the work of the challenge, whatever it says about them.
    pub fn impose(&self, setup: &mut Setup) {
        setup.commands.clear();
        if self.source.producers > 0 {
            setup.systems.service_topic.clear();
        } else if setup.systems.service_topic.is_empty() {
            setup.systems.service_topic = setup.topics[0].name.clone();
        }
        let source = Self::source_topic(setup);
        for (index, topic) in setup.topics.iter_mut().enumerate() {
            if index == source {
                topic.workload = Workload {
                    key: topic.workload.key.clone(),
                    ..self.source.workload.clone()
                };
                topic.producers = self.source.producers;
                topic.producers_start_us = self.source.producers_start_us;
                topic.producer.client_id = self.source.producer.client_id.clone();
            } else {
                (topic.producers, topic.workload.rate, topic.workload.late_percent) = (0, Rate::default(), 0);
            }
        }
        for group in setup.groups.iter_mut() {
            let (application, sink) = (&mut group.application, &group.downstream);
            application.processing_us = self.database(&sink.name).map_or(self.step_us, |database| {
                database.write_us + if sink.dedup { database.dedup_us } else { 0 }
            });
            if application.stream.has_counts() {
                application.stream.window_us = self.window_us();
            }
        }
        // A design with few brokers gets internal topics that fit, as a person would set them.
        let (copies, groups) = (setup.brokers.min(3), &mut setup.broker.groups);
        groups.offsets_topic_replication_factor = copies;
        groups.transactions.replication_factor = copies;
        groups.transactions.min_insync_replicas = copies.min(2);
    }
}

impl DatabaseNeed {
    /// What the database needs, after *needs*: `each click`.
    #[must_use]
    pub fn words(self, challenge: &Challenge) -> String {
        let Challenge { record, subject, .. } = challenge;
        match self {
            Self::Records => format!("each {record}"),
            Self::Counts => format!("the number of {record}s of each {subject}"),
            Self::FinalCounts(_) => format!("one count for each {subject} and window"),
        }
    }
}
