//! The topics and groups between the source and one database, at one moment of a run.

use super::Design;
use partitura_engine::observe::Metric;
use partitura_engine::sim::{Focus, World};
use partitura_engine::trace::OutcomeCounts;
use partitura_lesson::challenge::{BROKEN_KEY, ChallengeDatabase, ViolationKind};

/// The path of records from the source to one database. Its topics and groups are in the order in which a record passes
/// through them.
pub(super) struct DeliveryPath<'a> {
    pub(super) design: &'a Design,
    pub(super) database: &'a ChallengeDatabase,
    pub(super) topics: Vec<Focus<'a>>,
    /// One entry for each group and each topic that the group reads on this path.
    pub(super) groups: Vec<Focus<'a>>,
}

impl<'a> DeliveryPath<'a> {
    /// Collects the topics on the way to `database`, and each group on that way once for each of these topics that it
    /// reads.
    pub(super) fn new(design: &'a Design, database: &'a ChallengeDatabase, world: &'a World) -> Self {
        let topics = design.topics_to(database);
        let mut groups = Vec::new();
        for group in design.groups_to(database) {
            let inputs = design.setup.topics_of(group).into_iter();
            let inputs = inputs.filter(|topic| topics.contains(topic));
            groups.extend(inputs.map(|topic| world.on(topic, group)));
        }
        Self {
            design,
            database,
            topics: topics.iter().map(|topic| world.on_topic(*topic)).collect(),
            groups,
        }
    }

    /// Returns the topics that the groups on this path write to. Each can block its group, even if it leads to no
    /// database.
    pub(super) fn outputs(&self) -> impl Iterator<Item = Focus<'a>> {
        self.groups.iter().flat_map(|group| {
            let world = group.world();
            let names = group.group().application.output_topics();
            names.filter_map(move |name| Some(world.on_topic(world.setup().find_topic(name)?)))
        })
    }

    /// Sums the delivery outcomes of the topics and groups on this path. A poison pill belongs in the dead-letter
    /// topic, so it is not counted.
    pub(super) fn outcomes(&self) -> OutcomeCounts {
        let mut groups = self.groups.clone();
        groups.dedup_by_key(|focus| focus.group);
        let of_groups = groups.into_iter().map(|group| OutcomeCounts {
            dead_letters: (group.retries().dead).saturating_sub(has_broken_record(group.world()).into()),
            processed_twice: group.sink().repeated + group.sink().ignored,
            ..OutcomeCounts::default()
        });
        let of_topics = self.topics.iter().map(|topic| topic.ledger().outcomes);
        of_topics.chain(of_groups).sum()
    }

    /// Like [`Self::outcomes`], but only for the records that no group has processed. A lost record may have been read
    /// before it was lost, and a refused one may be stored all the same.
    pub(super) fn outcomes_of_missing(&self) -> OutcomeCounts {
        let all = self.outcomes();
        let stored: u64 = self.topics.iter().map(Focus::refused_but_stored).sum();
        let balances = self.groups.iter().filter_map(|group| group.balance());
        OutcomeCounts {
            refused: all.refused.saturating_sub(stored),
            lost: all.lost.min(balances.map(|balance| balance.lost).sum()),
            dead_letters: all.dead_letters,
            ..OutcomeCounts::default()
        }
    }

    /// Whether a requirement says that records must reach this database in order.
    pub(super) fn needs_order(&self) -> bool {
        let challenge = &self.design.challenge;
        let index = challenge.databases.iter().position(|one| one == self.database);
        index.is_some_and(|index| {
            challenge
                .laxest_limits(index, false)
                .contains_key(&ViolationKind::OutOfOrder)
        })
    }

    /// Whether `group` writes to a database other than the one at the end of this path.
    pub(super) fn writes_other_database(&self, group: Focus) -> bool {
        !["", &self.database.name].contains(&group.group().downstream.name.as_str())
    }

    /// The challenge's name for its records, in the plural: `clicks`.
    pub(super) fn records(&self) -> String {
        format!("{}s", self.design.challenge.record)
    }
}

/// Reads a metric for the whole run, rather than for one partition or key.
pub(super) fn read(focus: Focus, metric: &Metric) -> u64 {
    metric.read(focus, None, None)
}

/// Whether the run has had a poison pill.
pub(super) fn has_broken_record(world: &World) -> bool {
    world.dictionary().find_key(BROKEN_KEY).is_some()
}

/// Returns the number of members that the coordinator knows, and the number of the group's consumers that are running.
/// A restarted consumer counts as two members until its old session expires.
pub(super) fn members_and_consumers(focus: Focus) -> (u64, u64) {
    let view = focus.view();
    let is_own = |group: &str| *group == *view.group.id;
    let consumers = view.consumers.iter();
    let running = consumers.filter(|one| is_own(&one.group) && focus.is_running(one.node));
    (view.group.members.into(), running.count() as u64)
}

/// Names the group for use in a sentence: `the group “writers”`. A bare name makes a poor subject, because it is often a
/// plural.
pub(super) fn the_group(focus: Focus) -> String {
    format!("the group “{}”", focus.group().name())
}

/// Names the topic for use in a sentence: `the topic “clicks”`.
pub(super) fn the_topic(focus: Focus) -> String {
    format!("the topic “{}”", focus.topic().name)
}
