//! Five sentences that a candidate can say about a design. Each follows from its settings and its runs.

use super::{Design, Examination};
use crate::format::{capitalised, counted, delay, lasted};
use partitura_engine::apps::application::{
    ApplicationConfig, CommitStrategy, Emit, FailurePolicy, Guarantee, Operation,
};
use partitura_engine::apps::systems::ServiceWrites;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::setup::GroupSetup;
use partitura_engine::wire::Acks;
use partitura_lesson::challenge::{ChallengeDatabase, Flaw};

impl Examination {
    /// The key, the copies, the way of a record, what a crash repeats, and what a failing record does.
    #[must_use]
    pub fn sentences(&self) -> [String; 5] {
        let design = &self.design;
        let verdicts = self.verdicts();
        let waits = verdicts.iter().filter_map(|verdict| verdict.amounts.get(&Flaw::Late));
        let slowest = waits.max().map(|us| {
            let record = &design.challenge.record;
            format!("; in the tests of speed, the slowest {record} took {}", lasted(*us))
        });
        let way = design.way() + &slowest.unwrap_or_default();
        [design.key(), design.copies(), way, design.repeats(), design.failures()].map(|one| one + ".")
    }
}

impl Design {
    fn key(&self) -> String {
        let topic = &self.setup.topics[self.source()];
        let (record, subject) = (&self.challenge.record, &self.challenge.subject);
        let place = format!(
            "The topic {} has {}",
            topic.name,
            counted(topic.partitions.into(), "partition")
        );
        let is_served = !self.setup.systems.service_topic.is_empty();
        let by_subject =
            format!("and its key is the {subject}, so the {record}s of one {subject} stay in one partition");
        match &topic.workload.key {
            _ if is_served => format!("{place}, {by_subject}"),
            KeyRule::Subject if topic.producer.partitioner_ignore_keys => {
                format!("{place}, and the producers ignore the key")
            }
            KeyRule::Subject => format!("{place}, {by_subject}"),
            KeyRule::None => format!("{place} and no key, so the load spreads, and the {record}s have no order"),
            KeyRule::Salt { shards, only } => {
                let salted = if only.is_empty() {
                    format!("each {subject}")
                } else {
                    only.join(" and ")
                };
                format!("{place}, and a salt spreads {salted} over {shards} keys, at the price of their order")
            }
            KeyRule::Compound { part, .. } => {
                format!("{place}, and its key is the {subject} with the {part}, so only that pair keeps its order")
            }
        }
    }

    fn copies(&self) -> String {
        let topic = &self.setup.topics[self.source()];
        let least = topic
            .min_insync_replicas
            .unwrap_or(self.setup.broker.min_insync_replicas);
        let counts = match topic.producer.acks {
            Acks::All => format!(
                "when all copies in sync have it, at least {} (acks=all)",
                least.min(topic.replication_factor)
            ),
            Acks::Leader => "when the leader has it (acks=1)".to_owned(),
            Acks::None => "as soon as it is sent (acks=0)".to_owned(),
        };
        let copies = match topic.replication_factor {
            1 => "one copy".to_owned(),
            copies => format!("{copies} copies"),
        };
        let brokers = counted(self.setup.brokers.into(), "broker");
        format!("Each partition has {copies} on {brokers}, and a write counts {counts}")
    }

    /// What each group on the way to a database does.
    fn way(&self) -> String {
        let mut groups: Vec<usize> = Vec::new();
        for group in self
            .challenge
            .databases
            .iter()
            .flat_map(|database| self.groups_to(database))
        {
            groups.extend((!groups.contains(&group)).then_some(group));
        }
        let mut steps: Vec<String> = groups.iter().map(|group| work_of(&self.setup.groups[*group])).collect();
        if !self.setup.systems.service_topic.is_empty() {
            let writes = match self.setup.systems.service_writes {
                ServiceWrites::Outbox => {
                    "the service writes row and event in one transaction, Connect copies the event"
                }
                ServiceWrites::DatabaseFirst => "the service writes its row and then the event",
                ServiceWrites::KafkaFirst => "the service writes the event and then its row",
                ServiceWrites::KafkaOnly => "the service writes only the event",
            };
            steps.insert(0, writes.to_owned());
        }
        capitalised(&listed(steps))
    }

    fn repeats(&self) -> String {
        let of_database = |database: &ChallengeDatabase| {
            let (name, group) = (&database.name, &self.setup.groups[self.writer_of(database)?]);
            let is_at_most_once = group.application.commit == CommitStrategy::BeforeProcessing
                && !group.consumer.auto_commit
                && !group.application.has_output();
            Some(if is_at_most_once {
                format!(
                    "{name} can miss a record, because {} commits before the work",
                    group.name()
                )
            } else if group.downstream.dedup {
                format!("{name} gets some records again, and ignores them")
            } else if self.gets_counts(database) {
                format!("{name} gets some counts again, and each only replaces its row")
            } else {
                format!("{name} gets some records twice")
            })
        };
        let effects = self.challenge.databases.iter().filter_map(of_database);
        format!("After the crash of a consumer, {}", listed(effects.collect()))
    }

    fn failures(&self) -> String {
        let mut groups: Vec<usize> = self
            .challenge
            .databases
            .iter()
            .flat_map(|one| self.groups_to(one))
            .collect();
        groups.sort_unstable();
        groups.dedup();
        // Groups that do the same are named together.
        let mut ways: Vec<(String, Vec<String>)> = Vec::new();
        for group in groups.into_iter().map(|group| &self.setup.groups[group]) {
            let (way, name) = (on_failure(&group.application), group.name().to_owned());
            match ways.iter_mut().find(|(other, _)| *other == way) {
                Some((_, names)) => names.push(name),
                None => ways.push((way, vec![name])),
            }
        }
        let ways = ways
            .into_iter()
            .map(|(way, names)| format!("in {} {way}", listed(names)));
        format!(
            "A record that fails {}",
            ways.collect::<Vec<_>>().join("; one that fails ")
        )
    }
}

fn work_of(group: &GroupSetup) -> String {
    let (application, stream) = (&group.application, &group.application.stream);
    let work = match stream.operation {
        _ if !group.downstream.name.is_empty() => format!("writes {}", group.downstream.name),
        Operation::Count if stream.window_us > 0 => {
            let emits = if stream.emit == Emit::Updates {
                ""
            } else {
                " before it writes each once"
            };
            let (size, grace) = (delay(stream.window_us), delay(stream.grace_us));
            format!("counts in windows of {size} and waits {grace} for late records{emits}")
        }
        Operation::Count => "counts by key".to_owned(),
        Operation::Merge => "adds up the partial counts".to_owned(),
        Operation::Repartition => "gives each record its subject as key".to_owned(),
        Operation::None | Operation::Map | Operation::Join => "passes the records on".to_owned(),
    };
    let is_atomic = application.has_output() && application.guarantee == Guarantee::ExactlyOnce;
    let how = if is_atomic { " in transactions" } else { "" };
    format!(
        "the group {} ({}) {work}{how}",
        group.name(),
        counted(group.consumers.into(), "consumer")
    )
}

fn on_failure(application: &ApplicationConfig) -> String {
    let end = if application.has_dead_letters() {
        "becomes a dead letter"
    } else {
        "is skipped"
    };
    let retries = counted(application.delays.count().into(), "time");
    match application.policy {
        FailurePolicy::Stop if application.stream.is_kafka_streams() => "ends that step".to_owned(),
        FailurePolicy::Stop => "is tried again for ever, while its partition waits".to_owned(),
        FailurePolicy::Skip => "is skipped".to_owned(),
        FailurePolicy::SpringDefault => "is tried ten times, and then skipped".to_owned(),
        FailurePolicy::InPlace | FailurePolicy::SeekBack => {
            format!("is tried again {retries} while its consumer waits, and then {end}")
        }
        FailurePolicy::RetryTopics => {
            let others = if application.keep_order {
                "the others of its key follow it"
            } else {
                "the others go on"
            };
            format!(
                "goes through {} while {others}, and then {end}",
                counted(application.tiers().into(), "retry topic")
            )
        }
    }
}

/// `a`, `a and b`, `a, b and c`
fn listed(mut items: Vec<String>) -> String {
    match items.pop() {
        Some(last) if !items.is_empty() => format!("{} and {last}", items.join(", ")),
        last => last.unwrap_or_default(),
    }
}
