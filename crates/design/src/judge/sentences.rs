//! Five sentences that a candidate can say about a design that has passed.

use super::words::retry_waits_in_words;
use super::{Design, Examination};
use partitura_engine::apps::application::{ApplicationConfig, CommitStrategy, Emit, FailurePolicy, Operation};
use partitura_engine::apps::systems::ServiceWrites;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::setup::GroupSetup;
use partitura_engine::wire::Acks;
use partitura_lesson::challenge::{ChallengeDatabase, DatabaseNeed};
use partitura_words::{capitalised, counted, listed, time_exact};

impl Examination {
    /// The key, the copies, the way of a record, what a crash repeats, and what a failing record does. Only a design
    /// that has passed without an objection has them.
    #[must_use]
    pub fn sentences(&self) -> Option<[String; 5]> {
        self.is_good().then(|| self.design.sentences())
    }
}

impl Design {
    /// Those of [`Examination::sentences`], for a design that is known to be good.
    #[must_use]
    pub fn sentences(&self) -> [String; 5] {
        [Self::key, Self::copies, Self::work, Self::repeats, Self::failures].map(|say| say(self) + ".")
    }

    fn key(&self) -> String {
        let (topic, record, subject) = (
            &self.setup.topics[self.source()],
            &self.challenge.record,
            &self.challenge.subject,
        );
        let (name, producer) = (&topic.name, &topic.producer);
        let count = topic.partitions;
        let partitions = format!("the {count} partitions of the topic {name}");
        let is_hashed = producer
            .partitioners
            .iter()
            .all(|class| class.by_key().hash().is_some());
        let ignores_keys = !is_hashed || producer.partitioner_ignore_keys;
        let is_served = !self.setup.systems.service_topic.is_empty();
        let key = if is_served {
            &KeyRule::Subject
        } else {
            &topic.workload.key
        };
        match key {
            _ if count == 1 => {
                format!("The topic {name} has one partition, which keeps the {record}s in the order of their arrival")
            }
            KeyRule::None => format!(
                "The topic {name} has {count} partitions and no key, so the {record}s spread, and have no order"
            ),
            _ if ignores_keys && self.has_own_producers(self.source()) => {
                format!("The producers ignore the key, so the {record}s spread over {partitions}, and have no order")
            }
            KeyRule::Subject => {
                format!("The key is the {subject}, so the {record}s of one {subject} stay in one of {partitions}")
            }
            KeyRule::Salt { shards, only } => {
                let salted = match only.is_empty() {
                    true => format!("each {subject}"),
                    false => listed(only.iter().map(ToString::to_string)),
                };
                format!("A salt gives {salted} {shards} keys, which spread over {partitions}, without an order")
            }
            KeyRule::Compound { part, .. } => {
                format!("The key is the {subject} with the {part}, so only that pair stays in one of {partitions}")
            }
        }
    }

    /// A design is as safe as its weakest topic.
    pub(super) fn copies(&self) -> String {
        let index = self.weakest_topic();
        let topic = &self.setup.topics[index];
        let (name, brokers) = (&topic.name, counted(self.setup.brokers.into(), "broker"));
        let copies = match topic.replication_factor {
            1 => "one copy".to_owned(),
            copies => format!("{copies} copies"),
        };
        let counts = match (self.acks(index), self.least_copies(index)) {
            (Acks::All, 1) => "acks=all a write counts when all copies in sync have it, even if that is one".to_owned(),
            (Acks::All, least) => format!("acks=all a write counts when all copies in sync have it, at least {least}"),
            (Acks::Leader, _) => "acks=1 a write counts when the leader has it".to_owned(),
            (Acks::None, _) => "acks=0 a write counts as soon as it is sent".to_owned(),
        };
        format!("The cluster has {brokers}, the topic {name} has {copies}, and with {counts}")
    }

    /// What the service and each group on the way to a database do.
    pub(super) fn work(&self) -> String {
        let groups = self.on_all_ways(Self::groups_to).into_iter();
        let groups = listed(groups.map(|group| work_of(&self.setup.groups[group])));
        let service = match self.setup.systems.service_writes {
            _ if self.setup.systems.service_topic.is_empty() => return capitalised(&groups),
            ServiceWrites::Outbox => "writes row and event in one transaction, and Connect copies the event to Kafka",
            ServiceWrites::DatabaseFirst => "writes its row, and then the event",
            ServiceWrites::KafkaFirst => "writes the event, and then its row",
            ServiceWrites::KafkaOnly => "writes only the event",
        };
        format!("The service {service}; {groups}")
    }

    fn repeats(&self) -> String {
        let effect = |database: &ChallengeDatabase| {
            let group = &self.setup.groups[self.writer_of(database)?];
            let gets_counts = self.gets_counts(database);
            let things = if gets_counts { "count" } else { &self.challenge.record };
            let is_early = group.application.commit == CommitStrategy::BeforeProcessing && !group.consumer.auto_commit;
            let effect = if is_early && !group.application.has_output() {
                format!("the commit comes before the work, so some {things}s can be missing in")
            } else if gets_counts && database.needs == DatabaseNeed::Counts {
                "some counts come again, and each only replaces its row in".to_owned()
            } else if group.downstream.dedup {
                format!("some {things}s come again, and are recognised and ignored by")
            } else {
                format!("some {things}s are written twice to")
            };
            Some((effect, database.name.clone()))
        };
        let effects = together(self.challenge.databases.iter().filter_map(effect));
        let effects: Vec<String> = effects.map(|(effect, names)| format!("{effect} {names}")).collect();
        format!("When a consumer crashes, {}", effects.join("; "))
    }

    pub(super) fn failures(&self) -> String {
        let groups = self.on_all_ways(Self::groups_to).into_iter();
        let groups = groups.map(|group| &self.setup.groups[group]);
        let ways = together(groups.map(|group| (on_failure(&group.application), group.name().to_owned())));
        let ways: Vec<String> = ways.map(|(way, names)| format!("in {names} {way}")).collect();
        format!("A record that fails {}", ways.join("; one that fails "))
    }
}

/// Takes pairs of a statement and a name, and lists the names of each statement.
fn together(pairs: impl Iterator<Item = (String, String)>) -> impl Iterator<Item = (String, String)> {
    let mut all: Vec<(String, Vec<String>)> = Vec::new();
    for (statement, name) in pairs {
        match all.iter_mut().find(|(other, _)| *other == statement) {
            Some((_, names)) => names.push(name),
            None => all.push((statement, vec![name])),
        }
    }
    all.into_iter().map(|(statement, names)| (statement, listed(names)))
}

fn work_of(group: &GroupSetup) -> String {
    let (application, stream) = (&group.application, &group.application.stream);
    let work = match stream.operation {
        _ if !group.downstream.name.is_empty() => format!("writes {}", group.downstream.name),
        Operation::Count if stream.window_us > 0 => {
            let (size, grace) = (time_exact(stream.window_us), time_exact(stream.grace_us));
            match stream.emit {
                Emit::Updates => format!("counts in windows of {size} that stay open for {grace} more"),
                _ => format!("counts in windows of {size}, and writes each count {grace} after their end"),
            }
        }
        Operation::Count => "counts by key".to_owned(),
        Operation::Merge => "adds up the partial counts".to_owned(),
        Operation::Repartition => "gives each record its subject as key".to_owned(),
        Operation::None | Operation::Map | Operation::Join => "passes the records on".to_owned(),
    };
    let how = if application.has_transactions() {
        " in transactions"
    } else {
        ""
    };
    let consumers = counted(group.consumers.into(), "consumer");
    format!("the group {} with {consumers} {work}{how}", group.name())
}

fn on_failure(application: &ApplicationConfig) -> String {
    let (stream, waits) = (&application.stream, retry_waits_in_words(application));
    let has_letters = stream.is_kafka_streams() && !stream.dead_letter_topic.is_empty();
    let end = match application.has_dead_letters() || has_letters {
        true => "becomes a dead letter",
        false => "is skipped",
    };
    let usual = match application.policy {
        FailurePolicy::Stop if stream.is_kafka_streams() => "ends that step".to_owned(),
        FailurePolicy::Stop => "is tried again until it succeeds, while its partition waits".to_owned(),
        FailurePolicy::Skip => end.to_owned(),
        FailurePolicy::SpringDefault => "is tried ten times, and is then skipped".to_owned(),
        FailurePolicy::InPlace | FailurePolicy::SeekBack => {
            format!("is tried again after {waits} while its consumer waits, and then {end}")
        }
        FailurePolicy::RetryTopics => {
            let others = match application.keep_order {
                true => "the later ones of its key follow it",
                false => "the others continue",
            };
            let topics = counted(application.tiers().into(), "retry topic");
            format!("is tried again after {waits} from {topics} while {others}, and then {end}")
        }
    };
    match application.retries_poison {
        true => usual,
        false => format!("{usual}, but a broken one {end} at once"),
    }
}
