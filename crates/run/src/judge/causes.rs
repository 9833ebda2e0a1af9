//! Why records were lost, repeated or reordered. The figures at the end of the run say where it happened, and the
//! settings of that place give the words.

use super::Design;
use super::arrivals::Arrivals;
use super::examiner::Playing;
use crate::format::{delay, grouped};
use partitura_engine::apps::application::{CommitStrategy, Emit, FailurePolicy};
use partitura_engine::apps::systems::ServiceWrites;
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::observe::Measure;
use partitura_engine::sim::{Focus, World};
use partitura_engine::wire::{Acks, IsolationLevel};
use partitura_lesson::challenge::{ChallengeDatabase, DatabaseNeed, Flaw};

/// A measure of the whole run.
pub(super) fn read(focus: Focus, name: &str) -> u64 {
    let measure = Measure::named(name).expect("invariant measure-exists: the judge names only those of the table");
    measure.read(focus, None, None)
}

/// The way from the source to one database, at one moment.
pub(super) struct Way<'a> {
    pub(super) design: &'a Design,
    pub(super) database: &'a ChallengeDatabase,
    pub(super) topics: Vec<Focus<'a>>,
    /// Each group, with each topic that it reads on this way.
    pub(super) groups: Vec<Focus<'a>>,
}

impl<'a> Way<'a> {
    pub(super) fn new(design: &'a Design, database: &'a ChallengeDatabase, world: &'a World) -> Self {
        let topics = design.topics_to(database);
        let mut groups = Vec::new();
        for group in design.groups_to(database) {
            let inputs = design.setup.topics_of(group).into_iter();
            groups.extend(
                inputs
                    .filter(|topic| topics.contains(topic))
                    .map(|topic| world.on(topic, group)),
            );
        }
        Self {
            design,
            database,
            topics: topics.iter().map(|topic| world.on_topic(*topic)).collect(),
            groups,
        }
    }

    pub(super) fn records(&self) -> String {
        format!("{}s", self.design.challenge.record)
    }

    /// The first topic or group at which a measure is above 0.
    pub(super) fn first_with(places: &[Focus<'a>], measure: &str) -> Option<Focus<'a>> {
        places.iter().copied().find(|focus| read(*focus, measure) > 0)
    }
}

/// The cause of a flaw, without a capital or a full stop. `None` if records only wait.
pub(super) fn of(
    flaw: Flaw,
    design: &Design,
    database: &ChallengeDatabase,
    (end, arrivals): (&Playing, &Arrivals),
) -> Option<String> {
    let way = Way::new(design, database, &end.world);
    match flaw {
        Flaw::Lost => (way.wrong_shape(arrivals))
            .or_else(|| way.lost_in_kafka())
            .or_else(|| way.groups.iter().find_map(|group| way.lost_by(*group))),
        Flaw::Invented => Some("the service has written the event, and has died before it wrote the row".to_owned()),
        Flaw::Twice => Some(way.repeated()),
        Flaw::OutOfOrder => Some(way.reordered()),
        Flaw::Discarded => {
            let (_, group) = end.tally.discarded.first()?;
            let group = design.setup.groups[*group].name();
            Some(format!("{group} skips a record that fails, and keeps no dead letter"))
        }
        Flaw::Late => None,
    }
}

impl Way<'_> {
    /// The parts cannot give the database what it needs.
    fn wrong_shape(&self, arrivals: &Arrivals) -> Option<String> {
        let (name, challenge) = (&self.database.name, &self.design.challenge);
        let (needs, gets_counts) = (
            self.database.needs.words(challenge),
            self.design.gets_counts(self.database),
        );
        let source = self.topics.first().map(|source| &source.topic().workload.key);
        let is_keyless = |group: &Focus| group.stream().incomplete > 0;
        match self.database.needs {
            _ if self.design.writer_of(self.database).is_none() => Some(format!("no consumers write {name}")),
            _ if self.groups.is_empty() => Some(format!(
                "no {} reaches the topic that {name} is written from",
                challenge.record
            )),
            DatabaseNeed::Records if gets_counts => Some(format!("{name} gets counts, and it needs {needs}")),
            DatabaseNeed::FinalCounts(_) if !gets_counts => Some(format!("nothing counts, and {name} needs {needs}")),
            _ if self.groups.iter().any(is_keyless) => Some(format!("a count drops {} without a key", self.records())),
            _ if arrivals.has_other_rows && source.is_some_and(KeyRule::spreads) => Some(format!(
                "the counts are by salted key, and no step merges them for each {}",
                challenge.subject
            )),
            _ => None,
        }
    }

    fn lost_in_kafka(&self) -> Option<String> {
        let source = *self.topics.first()?;
        let is_direct = source.service().is_some() && source.connect().is_none();
        if is_direct && read(source, "only_in_database") > read(source, "lost") && read(source, "offline") == 0 {
            return Some("the service has written the row, and the event has never followed".to_owned());
        }
        if let Some(topic) = Self::first_with(&self.topics, "offline") {
            let name = &topic.topic().name;
            return Some(match topic.topic().replication_factor {
                1 => format!("{name} has one copy, and its broker is gone"),
                _ => format!("a partition of {name} has no leader, because its last copies in sync are gone"),
            });
        }
        if let Some(topic) = Self::first_with(&self.topics, "lost") {
            let (name, setup) = (&topic.topic().name, topic.topic());
            return Some(match setup.producer.acks {
                _ if setup.replication_factor == 1 => format!("{name} has one copy, and its disk is gone"),
                Acks::All => format!("{name} took writes with too few copies in sync, and then lost those"),
                Acks::Leader => "with acks=1, the leader had acknowledged what its followers did not have".to_owned(),
                Acks::None => "with acks=0, the producers do not learn that a write has failed".to_owned(),
            });
        }
        if let Some(topic) = Self::first_with(&self.topics, "under_min_isr") {
            let name = &topic.topic().name;
            return Some(format!(
                "{name} takes no writes, because it has fewer copies than min.insync.replicas"
            ));
        }
        let refused = Self::first_with(&self.topics, "refused")?;
        let is_compacted = refused.topic().log.cleanup.compact && refused.topic().workload.key == KeyRule::None;
        Some(match is_compacted {
            true => format!(
                "{} is compacted, and refuses records without a key",
                refused.topic().name
            ),
            false => format!(
                "the producers have given up on {} writes",
                grouped(read(refused, "refused"))
            ),
        })
    }

    fn lost_by(&self, focus: Focus) -> Option<String> {
        let (group, application) = (focus.group().name(), &focus.group().application);
        let broken = u64::from(
            focus
                .dictionary()
                .find_key(partitura_lesson::challenge::BROKEN_KEY)
                .is_some(),
        );
        let has_ended =
            |errors: &&partitura_engine::trace::FatalErrors| focus.application_of(errors.node) == Some(focus.group);
        if focus.fatal_errors().iter().any(|errors| has_ended(&errors)) {
            Some(format!("{group} has ended at a record that it cannot process"))
        } else if read(focus, "late_records") > 0 {
            let late = delay(self.design.setup.topics[self.design.source()].workload.late_us);
            let grace = delay(application.stream.grace_us);
            Some(format!(
                "some come {late} late, and the windows of {group} wait only {grace}"
            ))
        } else if read(focus, "skipped") > broken {
            Some(format!("{group} skips a record that fails"))
        } else if read(focus, "dead_letters") > broken {
            let waits = (1..=application.delays.count()).filter_map(|attempt| application.delay_after(attempt.into()));
            let waits = delay(waits.sum());
            Some(format!(
                "{group} gives up after {waits} of retries, and they end as dead letters"
            ))
        } else if read(focus, "deleted_unread") + read(focus, "skipped_by_reset") > 0 {
            Some(format!(
                "{group} starts behind them, or they are deleted before it reads them"
            ))
        } else if read(focus, "lost_by_group") > 0 {
            Some(match application.commit {
                CommitStrategy::BeforeProcessing => format!("{group} commits before the work, and has crashed in it"),
                _ => format!("{group} has committed past records that it had not processed"),
            })
        } else if application.stream.has_counts() && read(focus, "miscounted") > 0 {
            Some(format!("{group} has lost its counts"))
        } else {
            None
        }
    }

    fn repeated(&self) -> String {
        let (name, setup) = (&self.database.name, &self.design.setup);
        let harm = match self.database.needs {
            _ if self.design.gets_counts(self.database) && self.design.challenge.window_us() == 0 => {
                "and the count cannot tell".to_owned()
            }
            _ => format!("and {name} does not recognise them"),
        };
        let mut counts = self
            .groups
            .iter()
            .filter(|group| group.group().application.stream.has_counts());
        let is_final = matches!(self.database.needs, DatabaseNeed::FinalCounts(_));
        let last_count = counts.next_back().filter(|_| is_final);
        if let Some(step) = last_count.filter(|step| setup.stream_of(step.group).emit == Emit::Updates) {
            return format!(
                "{} writes the count of a window whenever it changes",
                step.group().name()
            );
        }
        let reads_aborted = |group: &&Focus| {
            let is_blind = group.group().consumer.isolation == IsolationLevel::ReadUncommitted;
            is_blind && read(**group, "transactions_aborted") > 0 && setup.writers_of(group.topic).next().is_some()
        };
        let has_copies = self
            .topics
            .first()
            .is_some_and(|source| read(*source, "events_repeated") > 0);
        if has_copies && setup.systems.service_writes == ServiceWrites::Outbox {
            format!("Connect copies events again after a crash, {harm}")
        } else if self
            .topics
            .first()
            .is_some_and(|source| read(*source, "duplicated") > 0)
        {
            format!("producers without idempotence have sent them again, {harm}")
        } else if let Some(group) = self.groups.iter().rfind(reads_aborted) {
            format!(
                "{} reads the records of an aborted transaction, {harm}",
                group.group().name()
            )
        } else if let Some(group) = Self::first_with(&self.groups, "redelivered") {
            format!("{} reads again what it had not committed, {harm}", group.group().name())
        } else {
            format!("they come on several ways, {harm}")
        }
    }

    fn reordered(&self) -> String {
        let (subject, records) = (&self.design.challenge.subject, self.records());
        let overtakes = |group: &&Focus| {
            let application = &group.group().application;
            application.policy == FailurePolicy::RetryTopics
                && !application.keep_order
                && read(**group, "failed_attempts") > 0
        };
        let source = self.topics.first();
        if source.is_some_and(|source| read(*source, "keys_spread") > 0) {
            format!("the key is not the {subject} alone, so the {records} of one {subject} are in several partitions")
        } else if let Some(group) = self.groups.iter().find(overtakes) {
            format!(
                "later {records} overtake one that waits in a retry topic of {}",
                group.group().name()
            )
        } else if source.is_some_and(|source| !source.topic().producer.is_idempotent() && read(*source, "retried") > 0)
        {
            "without idempotence, a batch that is sent again comes after the next one".to_owned()
        } else {
            format!("the {records} of one {subject} take different ways")
        }
    }
}
