//! How an engineer would present a design that has passed: the load in numbers, each choice by its name, and its
//! trade-off.

use super::examination::fault_scenarios;
use super::retry_backoff::retry_waits_text;
use super::{Design, Examination};
use partitura_engine::apps::application::{ApplicationConfig, Emit, FailurePolicy, StreamOperation};
use partitura_engine::apps::systems::ServiceWrites;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::{GroupIndex, Micros};
use partitura_engine::setup::{GroupSetup, Setting};
use partitura_engine::wire::Acks;
use partitura_format::{counted, grouped, joined, listed, time_exact};
use partitura_lesson::challenge::{ChallengeDatabase, DatabaseNeed, FaultAction};

const SLOW_WRITE_US: Micros = 100_000;

impl Examination {
    /// Returns five short statements that present the design: on throughput, the key, durability, delivery and failed
    /// records. `None` unless it has passed without an objection.
    #[must_use]
    pub fn sentences(&self) -> Option<[String; 5]> {
        self.is_good().then(|| self.design.sentences())
    }
}

impl Design {
    /// The statements of [`Examination::sentences`], for a design that is known to be good.
    #[must_use]
    pub fn sentences(&self) -> [String; 5] {
        [
            format!("{} {}", self.load(), self.work()),
            self.key(),
            self.durability(),
            self.delivery(),
            self.failures(),
        ]
    }

    pub(super) fn has_service(&self) -> bool {
        !self.setup.systems.service_topic.is_empty()
    }

    /// Returns the normal rate of the source, in records per second.
    #[must_use]
    pub fn usual_rate(&self) -> u64 {
        match self.has_service() {
            true => self.setup.systems.service_rate.into(),
            false => self.setup.topics[self.source()].workload.rate.per_second.into(),
        }
    }

    /// Returns the highest rate that a requirement tests, in records per second. It is at least the usual rate.
    #[must_use]
    pub fn peak_rate(&self) -> u64 {
        let tested = fault_scenarios(self, true).into_iter();
        let steps = tested.flat_map(|fault_scenario| &self.challenge.fault_scenarios[fault_scenario].steps);
        let rates = steps.filter_map(|step| match &step.action {
            FaultAction::Set(setting, rate) if [Setting::RATE, Setting::SERVICE_RATE].contains(setting) => {
                rate.parse().ok()
            }
            _ => None,
        });
        rates.fold(self.usual_rate(), u64::max)
    }

    /// Describes the usual rate, the peak rate that a requirement tests, and the number of partitions.
    pub(super) fn load(&self) -> String {
        let source = self.source();
        let usual = self.usual_rate();
        let peak = match self.peak_rate() {
            peak if peak > usual => format!(", with a short peak of {}, which the topic can buffer", grouped(peak)),
            _ => String::new(),
        };
        let partitions = match self.setup.topics[source].partitions {
            1 => "One partition is enough for that".to_owned(),
            count => format!("The topic has {count} partitions, for parallelism"),
        };
        format!(
            "I plan for a throughput of {} {}s a second{peak}. {partitions}.",
            grouped(usual),
            self.challenge.record
        )
    }

    /// Describes what each group on the path to a database does.
    pub(super) fn work(&self) -> String {
        let groups = self.on_all_paths(Self::groups_to).into_iter();
        let work = joined(groups.map(|group| self.work_of(&self.setup.groups[group])), " ");
        match self.challenge.databases.len() {
            1 => work,
            _ => format!("I fan out with one consumer group per sink, and each has its own offsets. {work}"),
        }
    }

    /// Describes the work of one group, and how it is sized for that.
    fn work_of(&self, group: &GroupSetup) -> String {
        let Some(database) = self.challenge.database(&group.downstream.name) else {
            return stream_step(group);
        };
        let dedup_us = if group.downstream.dedup { database.dedup_us } else { 0 };
        let write_us = database.write_us + dedup_us;
        let consumers = counted(group.consumers.into(), "consumer");
        let workers = match group.application.workers {
            0 | 1 => String::new(),
            workers => format!(" with {workers} worker threads each"),
        };
        let sink = sink(&database.name);
        let write = time_exact(write_us);
        let size = format!("I give its consumer group {consumers}{workers}");
        match write_us {
            0 => format!("For {sink}, {size}."),
            // Only a group that writes in batches has a time per call: the round trip that a batch shares.
            _ if group.application.call_us > 0 => format!(
                "A write to {sink} takes {write}. In batches of up to {}, one thread handles about {} a second. {size}.",
                group.application.batch_size,
                grouped(1_000_000 / group.record_us())
            ),
            1..SLOW_WRITE_US => format!(
                "A write to {sink} takes {write}, so one thread handles about {} a second. {size}.",
                grouped(1_000_000 / write_us)
            ),
            // Only slow writes can come near `max.poll.interval.ms`.
            _ => format!(
                "A write to {sink} takes {write}. {size}. With max.poll.records={}, each poll stays within \
                 max.poll.interval.ms.",
                group.consumer.max_poll_records
            ),
        }
    }

    /// Returns the key rule that decides a record's partition in the source topic. That is `KeyRule::None` if the
    /// producers' partitioner ignores the key.
    pub(super) fn effective_key(&self) -> &KeyRule {
        let topic = &self.setup.topics[self.source()];
        let is_hashed = (topic.producer.partitioners.iter()).all(|class| class.by_key().hash().is_some());
        let is_ignored = !is_hashed || topic.producer.partitioner_ignore_keys;
        if is_ignored && self.has_own_producers(self.source()) {
            &KeyRule::None
        } else if self.has_service() {
            &KeyRule::Subject
        } else {
            &topic.workload.key
        }
    }

    /// Describes the partition key and its trade-off.
    pub(super) fn key(&self) -> String {
        let topic = &self.setup.topics[self.source()];
        let record = &self.challenge.record;
        let subject = &self.challenge.subject;
        let spread = |how: &str| {
            format!(
                "{how}, so the {record}s spread over all partitions, and no {subject} can cause a hot partition. The \
                 trade-off is that I give up ordering."
            )
        };
        match self.effective_key() {
            _ if topic.partitions == 1 => format!(
                "One partition gives the {record}s a total ordering. The trade-off is parallelism: only one consumer \
                 of a group can read it."
            ),
            KeyRule::None if topic.workload.key == KeyRule::None => spread("I use no partition key"),
            KeyRule::None => spread("The partitioner ignores the key"),
            KeyRule::Subject => format!(
                "The partition key is the {subject}, so the topic keeps the ordering per {subject}. The trade-off is \
                 skew: one busy {subject} makes a hot partition."
            ),
            KeyRule::Salt { shards, only } => {
                let salted = match only.is_empty() {
                    true => format!("each {subject}"),
                    false => listed(only.iter().map(ToString::to_string)),
                };
                format!(
                    "Against a hot partition, I salt the key of {salted} with {shards} values. The trade-off is that \
                     a salted {subject} loses its ordering."
                )
            }
            KeyRule::TimeSalt { .. } => format!(
                "I add a time bucket to the key. That only moves a hot partition, and a {subject} loses its ordering."
            ),
            KeyRule::Compound { part, .. } => format!(
                "Against a hot partition, I use a compound key of {subject} and {part}. The trade-off is that \
                 ordering holds only for each such pair."
            ),
            KeyRule::PerSubject(rules) => format!(
                "Against a hot partition, I split the key of {}. The trade-off is that such a {subject} loses its \
                 ordering.",
                listed(rules.iter().map(|(name, _)| name.clone()))
            ),
        }
    }

    /// Describes the design's durability, which is that of its weakest topic.
    fn durability(&self) -> String {
        let index = self.weakest_topic();
        let record = &self.challenge.record;
        let factor = self.setup.topics[index].replication_factor;
        match (self.acks(index), self.min_replicas(index)) {
            _ if factor == 1 => {
                format!("I use replication factor 1. That is cheap, but {record}s are lost with their broker's disk.")
            }
            (Acks::All, 1) => format!(
                "For durability I use replication factor {factor} and acks=all, so the leader acknowledges once all \
                 in-sync replicas have the {record}. With min.insync.replicas=1 that can be the leader alone: I trade \
                 some durability for availability."
            ),
            (Acks::All, min_insync) => format!(
                "For durability I use replication factor {factor}, min.insync.replicas={min_insync} and acks=all, so an \
                 acknowledged {record} survives a leader failover. The trade-off is availability: with fewer than \
                 {min_insync} in-sync replicas, writes are refused."
            ),
            (Acks::Leader, _) => format!(
                "I use replication factor {factor} and acks=1. That trades durability for latency: a failover can \
                 lose acknowledged {record}s."
            ),
            (Acks::None, _) => format!(
                "I use replication factor {factor} and acks=0. That trades durability for latency: the producer never \
                 learns that {record}s were lost."
            ),
        }
    }

    /// Describes the delivery semantics, from the service to each database.
    fn delivery(&self) -> String {
        let record = &self.challenge.record;
        let service = self.has_service().then(|| match self.setup.systems.service_writes {
            ServiceWrites::Outbox => format!(
                "To avoid a dual write I use the outbox pattern: the service stores the {record} and its event in one \
                 database transaction, and change data capture publishes the event."
            ),
            ServiceWrites::DatabaseFirst | ServiceWrites::KafkaFirst => {
                "The service does a dual write, so a crash can leave its database and Kafka inconsistent.".to_owned()
            }
            ServiceWrites::KafkaOnly => "The service writes only to Kafka, which avoids a dual write.".to_owned(),
        });
        let databases = self.challenge.databases.iter();
        // Databases with the same semantics share one sentence.
        let semantics = together(databases.filter_map(|one| Some((self.semantics_of(one)?, sink(&one.name)))));
        let semantics = semantics.map(|(semantics, names)| format!("Delivery to {names} is {semantics}"));
        joined(
            service.into_iter().chain(self.processing_guarantee()).chain(semantics),
            " ",
        )
    }

    /// Describes the weakest processing guarantee among the stream steps. `None` if the design has no stream step.
    fn processing_guarantee(&self) -> Option<String> {
        let groups = self.on_all_paths(Self::groups_to).into_iter();
        let groups = groups.map(|group| &self.setup.groups[group]);
        let steps = groups.filter(|group| group.downstream.name.is_empty());
        // `false` is the smaller value, so one step without transactions decides.
        let guarantee = match steps.map(|step| step.application.has_transactions()).min()? {
            true => "exactly-once, with transactions",
            false => "at-least-once: exactly-once would need transactions",
        };
        Some(format!("The stream processing runs {guarantee}."))
    }

    /// Describes the delivery semantics of a database, to complete a sentence such as "Delivery to the mail sink is".
    /// `None` if no group writes to it.
    fn semantics_of(&self, database: &ChallengeDatabase) -> Option<String> {
        let group = &self.setup.groups[self.writer_of(database)?];
        let gets_counts = self.gets_counts(database);
        let noun = if gets_counts { "count" } else { &self.challenge.record };
        Some(if group.commits_before_processing() {
            format!("at-most-once: I commit offsets before processing, so a crash can lose {noun}s.")
        } else if gets_counts && database.needs == DatabaseNeed::Counts {
            "at-least-once. Each count is an upsert, so the write is idempotent.".to_owned()
        } else if group.downstream.dedup {
            format!(
                "at-least-once, so I make the consumer idempotent: it ignores duplicates, with the {noun}'s id as \
                 the idempotency key. That costs a lookup per {noun}."
            )
        } else {
            "at-least-once: I commit offsets after processing, and accept duplicates after a crash.".to_owned()
        })
    }

    /// Describes what happens to a record that a consumer cannot process. Groups are named only if they differ.
    pub(super) fn failures(&self) -> String {
        let is_ordered = matches!(self.effective_key(), KeyRule::Subject | KeyRule::Compound { .. });
        let groups = self.on_all_paths(Self::groups_to).into_iter();
        let handling = |index: GroupIndex| {
            let group = &self.setup.groups[index];
            let gets_counts = self
                .setup
                .topics_of(index)
                .into_iter()
                .any(|topic| self.has_counts(topic));
            let noun = if gets_counts { "count" } else { &self.challenge.record };
            // A group without a database is named after its stream operation.
            let name = match (group.downstream.name.as_str(), group.application.stream.operation) {
                ("", StreamOperation::Count) => "the counting stage".to_owned(),
                ("", StreamOperation::Merge) => "the merge stage".to_owned(),
                ("", _) => "the stream processor".to_owned(),
                (database, _) => sink(database),
            };
            (on_failure(&group.application, noun, is_ordered), name)
        };
        let all: Vec<_> = together(groups.map(handling)).collect();
        match all.as_slice() {
            [(handling, _)] => handling.clone(),
            _ => joined(
                all.iter().map(|(handling, names)| format!("For {names}, {handling}")),
                " ",
            ),
        }
    }
}

/// Names a database for use in a sentence: `the ledger sink`.
fn sink(database: &str) -> String {
    format!("the {database} sink")
}

/// Groups pairs of a statement and a name by statement, and joins the distinct names of each into a list.
fn together(pairs: impl Iterator<Item = (String, String)>) -> impl Iterator<Item = (String, String)> {
    let mut all: Vec<(String, Vec<String>)> = Vec::new();
    for (statement, name) in pairs {
        match all.iter_mut().find(|(other, _)| *other == statement) {
            Some((_, names)) if names.contains(&name) => {}
            Some((_, names)) => names.push(name),
            None => all.push((statement, vec![name])),
        }
    }
    all.into_iter().map(|(statement, names)| (statement, listed(names)))
}

/// Describes the work of a group that writes a topic, in one sentence.
fn stream_step(group: &GroupSetup) -> String {
    let stream = &group.application.stream;
    let work = match stream.operation {
        StreamOperation::Count if stream.window_us > 0 => {
            let size = time_exact(stream.window_us);
            let grace = time_exact(stream.grace_us);
            let emits = match stream.emit {
                Emit::Updates => "",
                _ => ", and emits only final counts",
            };
            format!(
                "counts by event time in tumbling windows of {size}, with a grace period of {grace} for late \
                 records{emits}"
            )
        }
        StreamOperation::Count => "aggregates by key".to_owned(),
        StreamOperation::Merge => "merges the partial counts".to_owned(),
        StreamOperation::Repartition => "repartitions the records by their original key".to_owned(),
        StreamOperation::None | StreamOperation::Map | StreamOperation::Join => "passes the records on".to_owned(),
    };
    let instances = counted(group.consumers.into(), "instance");
    format!("A stream processor with {instances} {work}.")
}

/// Describes how an application handles a failed record. The text begins with "I", so that it can follow "For the mail
/// sink,". `record` is the noun for a record, and `is_ordered` says whether the partition key gives an ordering.
fn on_failure(application: &ApplicationConfig, record: &str, is_ordered: bool) -> String {
    let stream = &application.stream;
    let waits = retry_waits_text(application);
    let has_dlq = application.has_dead_letters() || application.stream_dlq().is_some();
    let (give_up, poison) = match has_dlq {
        true => ("send it to the DLQ", " A poison pill goes straight to the DLQ."),
        false => ("skip it", " A poison pill is skipped at once."),
    };
    let poison = if application.retries_poison { "" } else { poison };
    let blocking = match is_ordered {
        true => "That keeps the ordering, and the trade-off is consumer lag while the partition waits.",
        false => "That is simple, and the trade-off is consumer lag while the partition waits.",
    };
    match application.policy {
        FailurePolicy::Stop if stream.is_kafka_streams() => {
            "I stop at a failed record, so that no result is wrong.".to_owned()
        }
        FailurePolicy::Skip if has_dlq => {
            format!("I send a failed {record} straight to the DLQ, so it blocks nothing.")
        }
        FailurePolicy::Skip => format!("I skip a failed {record}: I accept its loss, to keep the latency low."),
        FailurePolicy::SpringDefault => format!("I try a failed {record} ten times, and then skip it.{poison}"),
        FailurePolicy::Stop => {
            format!(
                "I use no retry topics: I retry a failed {record} in place, with backoff, until it succeeds. \
                 {blocking}{poison}"
            )
        }
        FailurePolicy::InPlace | FailurePolicy::SeekBack => format!(
            "I retry a failed {record} in place, with a backoff of {waits}, and then {give_up}. {blocking}{poison}"
        ),
        FailurePolicy::RetryTopics => {
            let trade_off = match application.keep_order {
                true => {
                    "Later records of its key follow it. That keeps the ordering, and the trade-off is their latency."
                }
                false => "That avoids head-of-line blocking, and the trade-off is ordering.",
            };
            format!(
                "I move a failed {record} through retry topics, with a backoff of {waits}, and then {give_up}. \
                 {trade_off}{poison}"
            )
        }
    }
}
