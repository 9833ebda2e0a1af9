//! The design choices for each kind of part, each with a plain label and the name of its setting.

use super::choice::{Chooser, option};
use super::{Board, Choice, ChoiceOption, PartId, PartKind};
use partitura_engine::apps::application::{FailurePolicy, Guarantee, StreamOperation};
use partitura_engine::base::GroupIndex;
use partitura_engine::setup::{Limits, Setting};
use partitura_format::{grouped, time_exact};
use partitura_lesson::challenge::Challenge;
use partitura_run::Run;

impl Choice {
    /// Returns the choices of `part`, or of the cluster if `part` is `None`, the most important first. A part that is
    /// not in the run has none.
    #[must_use]
    pub fn all(run: &Run, part: Option<&PartId>) -> Vec<Self> {
        // The index of the topic or group that holds the part's settings. The cluster has none, and gets 0.
        let home = part.map_or(Some(0), |id| Board::from_run(run).part(id)?.home);
        let Some(home) = home else { return Vec::new() };
        let chooser = Chooser {
            run,
            setup: run.world().setup(),
            challenge: run.scenario().challenge.as_deref(),
            home,
        };
        let mut choices = match part.map(|id| id.kind) {
            None => chooser.of_cluster(),
            Some(PartKind::Producers) => chooser.of_producers(),
            Some(PartKind::Service) => chooser.of_service(),
            Some(PartKind::Topic) => chooser.of_topic(),
            Some(PartKind::Consumers) => chooser.of_consumers(),
            Some(PartKind::StreamStep) => chooser.of_stream_step(),
            Some(PartKind::Database) => chooser.of_database(),
        };
        choices.retain(|choice| chooser.challenge.is_none() || Challenge::lets_choose(choice.setting));
        choices
    }
}

impl Chooser<'_> {
    fn of_cluster(&self) -> Vec<Choice> {
        let racks = [("none", "0"), ("two", "2"), ("three", "3")];
        vec![
            self.number("Brokers at the start", Setting::BROKERS, Limits::MAX_BROKERS.into()),
            self.list("Racks", Setting::RACKS, &racks),
        ]
    }

    /// Returns the choice of the record key, worded for the subject of the challenge.
    fn key(&self) -> Choice {
        let subject = self.challenge.map_or("subject", |challenge| &challenge.subject);
        // The first key of a workload is the hot one.
        let hottest = self.setup.topics[self.home].workload.keys.first();
        // The values are key rules: `salt:SHARDS`, `salt:SHARDS:ONLY_THIS_KEY` and `compound:PART:DISTINCT_VALUES`.
        let mut keys = vec![
            (format!("the {subject}"), "subject".to_owned()),
            (format!("the {subject}, with a salt of 16"), "salt:16".to_owned()),
        ];
        if let Some(key) = hottest {
            keys.push((
                format!("the {subject}; a salt only for {key}"),
                format!("salt:16:{key}"),
            ));
        }
        // A compound key adds a second field, which must differ from the subject.
        let part = if subject == "user" { "device" } else { "user" };
        keys.push((format!("the {subject} and the {part}"), format!("compound:{part}:1000")));
        keys.push(("none".to_owned(), "none".to_owned()));
        self.list("Key", Setting::KEY, &keys)
    }

    /// Returns the choices of a topic's producers, the most important first.
    fn of_producers(&self) -> Vec<Choice> {
        let rates = [1, 20, 200, 1_000, 10_000];
        let per_second = |rate| format!("{} a second", grouped(rate));
        let spread = [
            ("all equal", "uniform"),
            ("a few are frequent", "zipf:1"),
            ("one has 60 %", "hot:60"),
        ];
        let repeats = [("is stored once", "true"), ("can be stored twice", "false")];
        let mut choices = vec![
            self.key(),
            self.acks(),
            self.amounts("Records", Setting::RATE, &rates, per_second),
            self.list("How often each subject comes", Setting::KEYS, &spread),
        ];
        // Kafka turns idempotence off without acks=all.
        if self.value(Setting::ACKS) == "all" {
            choices.push(self.list("A record that is retried", Setting::ENABLE_IDEMPOTENCE, &repeats));
        }
        choices.push(self.times(
            "Give up on a silent broker after",
            Setting::REQUEST_TIMEOUT_MS,
            &[30_000, 5_000, 2_000],
        ));
        choices
    }

    fn acks(&self) -> Choice {
        let acks = [
            ("all in-sync replicas have it", "all"),
            ("the leader has it", "1"),
            ("it is sent", "0"),
        ];
        self.list("A write is acknowledged when", Setting::ACKS, &acks)
    }

    /// Returns the choices of a service that writes both to its database and to Kafka.
    fn of_service(&self) -> Vec<Choice> {
        let writes = [
            ("its database, then Kafka", "database-first"),
            ("Kafka, then its database", "kafka-first"),
            ("an outbox, which Connect publishes", "outbox"),
        ];
        let mut choices = vec![self.list("It writes", Setting::SERVICE_WRITES, &writes)];
        // With an outbox, Connect writes to Kafka in place of the service.
        if self.value(Setting::SERVICE_WRITES) == "outbox" {
            let label = "Connect commits its offset every";
            choices.push(self.times(label, Setting::OFFSET_FLUSH_INTERVAL_MS, &[60_000, 5_000, 1_000]));
        } else {
            choices.push(self.acks());
        }
        choices
    }

    /// Returns the choices of a topic, the most important first.
    fn of_topic(&self) -> Vec<Choice> {
        let keep = |label: &str, policy: &str, retention: &str| {
            option(
                label,
                &[(Setting::RETENTION_MS, retention), (Setting::CLEANUP_POLICY, policy)],
            )
        };
        let retentions = vec![
            keep("for 7 days", "delete", "604800000"),
            keep("for an hour", "delete", "3600000"),
            keep("for ever", "delete", "-1"),
            keep("the last of each key", "compact", "604800000"),
        ];
        let replication_factor = self.setup.topics[self.home].replication_factor;
        // Each number goes from 1 to the maximum in the last argument.
        let choices = [
            self.number("Partitions", Setting::PARTITIONS, Limits::MAX_PARTITIONS.into()),
            self.number(
                "Replication factor",
                Setting::REPLICATION_FACTOR,
                self.setup.brokers.into(),
            ),
            self.number(
                "Minimum in-sync replicas",
                Setting::MIN_INSYNC_REPLICAS,
                replication_factor.into(),
            ),
            self.one_of("Keep records", retentions),
        ];
        // The key is a setting of the producers, but people look for it on the topic.
        let key = (self.setup.topics[self.home].producers > 0).then(|| self.key());
        key.into_iter().chain(choices).collect()
    }

    /// Returns the choices of a consumer group. Only the first [`Choice::MAIN`] show at once, so a choice moves up when
    /// the configuration makes it matter.
    fn of_consumers(&self) -> Vec<Choice> {
        let application = &self.setup.groups[self.home].application;
        let policy = |label: &str, policy: &str| option(label, &[(Setting::FAILURE_POLICY, policy)]);
        let retry_topics = |label: &str, keeps_order: &str| {
            option(
                label,
                &[
                    (Setting::FAILURE_POLICY, "retry-topics"),
                    (Setting::RETRY_KEEP_ORDER, keeps_order),
                ],
            )
        };
        let policies = vec![
            policy("retry in place for ever", "stop"),
            policy("retry in place, then the DLQ", "in-place"),
            retry_topics("retry topics, then the DLQ", "off"),
            retry_topics("retry topics, with ordering per key", "on"),
            policy("skip it", "skip"),
        ];
        // The values are milliseconds, or `exponential:FIRST:FACTOR:COUNT`.
        let waits = [
            ("0.1 s, once", "100"),
            ("0.2 s, 0.5 s and 1 s", "200,500,1000"),
            ("1 s, 5 s and 30 s", "1000,5000,30000"),
            ("six times, from 0.5 s to 16 s", "exponential:500:2:6"),
        ];
        let polls = ["500", "10", "1"].map(|records| (records, records));
        let mut choices = vec![
            self.number("Consumers", Setting::CONSUMERS, Limits::MAX_CONSUMERS.into()),
            self.one_of("If a record fails", policies),
        ];

        let backoff = self.list("Backoff between attempts", Setting::RETRY_DELAYS_MS, &waits);
        let poison_policies = [("is retried like any other", "on"), ("goes to the DLQ at once", "off")];
        let retries_for_ever = application.policy == FailurePolicy::Stop;
        // An application forwards records if it has retry topics or a DLQ.
        if retries_for_ever || application.forwards_records() {
            choices.push(self.list("A poison pill", Setting::RETRY_POISON, &poison_policies));
        }
        if !retries_for_ever && application.forwards_records() {
            choices.push(backoff.clone());
        }
        choices.extend(self.isolation());

        // With slow processing, a large poll can outlast `max.poll.interval.ms`.
        let is_slow = application.processing_us >= 100_000;
        let poll = self.list("Records in one poll", Setting::MAX_POLL_RECORDS, &polls);
        if is_slow {
            choices.push(poll.clone());
        }
        choices.push(self.session());
        // An application that writes a topic chooses a processing guarantee, and any other when to commit.
        choices.push(self.guarantee().unwrap_or_else(|| self.commit()));
        if !is_slow {
            choices.push(poll);
        }
        if retries_for_ever {
            choices.push(backoff);
        }

        choices.extend(self.workers());
        // A challenge's database says how much time a batch saves. The simulator cannot combine batches with workers or
        // an output topic.
        if self.challenge.is_some() && application.workers == 1 && !application.has_output() {
            let sizes = [
                ("one", "1"),
                ("a batch of up to 10", "10"),
                ("a batch of up to 100", "100"),
            ];
            choices.push(self.list("Records in one write", Setting::PROCESSING_BATCH_SIZE, &sizes));
        }
        // Each tier is a retry topic.
        if application.tiers() > 0 {
            choices.push(self.number("Consumers of each retry topic", Setting::RETRY_CONSUMERS, 3));
        }
        choices
    }

    /// Returns the choices for the number of workers and their ordering. An application that writes a topic has no
    /// workers.
    fn workers(&self) -> Vec<Choice> {
        let application = &self.setup.groups[self.home].application;
        let counts = [("none", "1"), ("4", "4"), ("16", "16"), ("64", "64")];
        let orders = [("key", "key"), ("partition", "partition"), ("nothing", "none")];
        let mut choices = Vec::new();
        if !application.has_output() {
            choices.push(self.list("Workers behind each consumer", Setting::WORKERS, &counts));
        }
        if application.workers > 1 {
            choices.push(self.list("They keep ordering per", Setting::WORKER_ORDER, &orders));
        }
        choices
    }

    /// Returns the choices of a stream processing step, the most important first.
    fn of_stream_step(&self) -> Vec<Choice> {
        let stream = &self.setup.groups[self.home].application.stream;
        let operations = [
            ("counts by key", "count"),
            ("merges the counts of salted keys", "merge"),
            ("takes the subject as key", "repartition"),
            ("passes records on", "map"),
        ];
        let mut choices = vec![
            self.list("What it does", Setting::STREAM_OPERATION, &operations),
            self.number("Instances", Setting::CONSUMERS, Limits::MAX_CONSUMERS.into()),
        ];

        let is_count = stream.operation == StreamOperation::Count;
        let is_windowed = stream.window_us > 0;
        if is_count && is_windowed {
            let emits = [
                ("whenever it changes", "updates"),
                ("when its window closes", "suppress"),
            ];
            choices.push(self.times(
                "Grace period for late records",
                Setting::WINDOW_GRACE_MS,
                &[0, 2_000, 5_000, 10_000, 30_000],
            ));
            choices.push(self.list("Write a count", Setting::WINDOW_EMIT, &emits));
        }
        if stream.is_kafka_streams() {
            let label = if stream.has_counts() {
                "Write its counts every"
            } else {
                "Commit every"
            };
            choices.push(self.times(label, Setting::COMMIT_INTERVAL_MS, &[30_000, 5_000, 1_000, 200]));
        }
        choices.push(self.failure_of_step());
        choices.extend(self.guarantee());
        choices.push(self.session());
        // Exactly-once always reads committed records only, so there is nothing to choose.
        if let Some(isolation) = self.isolation()
            && self.value(Setting::PROCESSING_GUARANTEE) != "exactly_once_v2"
        {
            choices.push(isolation);
        }
        if is_count {
            choices.push(self.times("Windows of", Setting::WINDOW_SIZE_MS, &[0, 5_000, 60_000]));
        }
        choices
    }

    fn failure_of_step(&self) -> Choice {
        let group = &self.setup.groups[self.home];
        let dlq_setting = Setting::ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME;
        let mut topic = self.value(dlq_setting);
        if topic.is_empty() {
            topic = format!("{}-dlq", group.name());
        }
        let policy = |label, policy, topic| option(label, &[(Setting::FAILURE_POLICY, policy), (dlq_setting, topic)]);
        let mut policies = vec![policy("end the step", "stop", ""), policy("skip it", "skip", "")];
        if group.application.has_output() && group.application.stream.is_kafka_streams() {
            policies.insert(1, policy("send it to the DLQ", "skip", &topic));
        }
        self.one_of("If a record fails", policies)
    }

    fn of_database(&self) -> Vec<Choice> {
        let repeats = [("is written twice", "off"), ("is ignored: idempotent consumer", "on")];
        vec![
            self.list("A duplicate", Setting::SINK_DEDUP, &repeats),
            self.times("A write takes", Setting::PROCESSING_MS, &[0, 1, 10, 100]),
        ]
    }

    /// Returns the choice of when the consumers commit their offsets: by hand, or with `enable.auto.commit`.
    fn commit(&self) -> Choice {
        let by_hand = |label: &str, when: &str| {
            option(
                label,
                &[(Setting::COMMIT, when), (Setting::ENABLE_AUTO_COMMIT, "false")],
            )
        };
        let options = vec![
            by_hand("after the records of a poll", "each-poll"),
            by_hand("after each record", "each-record"),
            by_hand("before the work", "before-processing"),
            option(
                "by a timer",
                &[(Setting::COMMIT, "each-poll"), (Setting::ENABLE_AUTO_COMMIT, "true")],
            ),
        ];
        self.one_of("Commit", options)
    }

    /// Returns the choice of the processing guarantee. `None` unless the application writes a topic.
    fn guarantee(&self) -> Option<Choice> {
        let guarantees = [
            ("may be written twice", "at_least_once"),
            ("are in a transaction", "exactly_once_v2"),
        ];
        let has_output = self.setup.groups[self.home]
            .application
            .output_topics()
            .next()
            .is_some();
        has_output.then(|| self.list("Its results", Setting::PROCESSING_GUARANTEE, &guarantees))
    }

    /// Returns the choice of `isolation.level`. `None` unless the group reads a topic that is written in transactions.
    fn isolation(&self) -> Option<Choice> {
        let is_input = |name: &str| {
            let topic = self.setup.find_topic(name);
            topic.is_some_and(|topic| self.setup.topics_of(GroupIndex(self.home)).contains(&topic))
        };
        let mut writers = self.setup.groups.iter().map(|group| &group.application);
        let levels = [("are read", "read_uncommitted"), ("are left out", "read_committed")];
        writers
            .any(|writer| writer.guarantee == Guarantee::ExactlyOnce && writer.output_topics().any(is_input))
            .then(|| self.list("Aborted records", Setting::ISOLATION_LEVEL, &levels))
    }

    /// Returns the choice of the session timeout. It is a setting of the consumer in the classic protocol, and of the
    /// brokers in the new one.
    fn session(&self) -> Choice {
        let label = "A crash is noticed after";
        if self.value(Setting::GROUP_PROTOCOL) != "classic" {
            return self.times(
                label,
                Setting::GROUP_CONSUMER_SESSION_TIMEOUT_MS,
                &[45_000, 10_000, 6_000],
            );
        }
        let settings = [Setting::SESSION_TIMEOUT_MS, Setting::HEARTBEAT_INTERVAL_MS];
        let mut timeouts: Vec<(u64, u64)> = vec![(45_000, 3_000), (10_000, 3_000), (6_000, 2_000)];
        // The current timeout keeps its heartbeat. With another one, it would be listed twice.
        if let [Ok(session_ms), Ok(heartbeat_ms)] = settings.map(|setting| self.value(setting).parse::<u64>()) {
            match timeouts.iter_mut().find(|(listed_ms, _)| *listed_ms == session_ms) {
                Some(listed) => *listed = (session_ms, heartbeat_ms),
                None => timeouts.push((session_ms, heartbeat_ms)),
            }
        }
        let timeout = |(session_ms, heartbeat_ms): (u64, u64)| {
            let values = [session_ms, heartbeat_ms].map(|ms| ms.to_string());
            ChoiceOption {
                label: time_exact(session_ms * 1_000),
                values: settings.into_iter().zip(values).collect(),
            }
        };
        self.one_of(label, timeouts.into_iter().map(timeout).collect())
    }
}
