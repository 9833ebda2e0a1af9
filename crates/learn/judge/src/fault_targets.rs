//! Chooses the nodes that a fault scenario targets. It picks the worst case, so that no design passes by luck.

use super::Design;
use super::deliveries::Deliveries;
use super::examination::fault_scenarios;
use super::retry_backoff::retry_waits;
use partitura_engine::apps::application::{CallName, FailurePolicy};
use partitura_engine::base::{GroupIndex, Micros, NodeId, Offset, TopicIndex};
use partitura_engine::observe::PartitionView;
use partitura_engine::setup::Commit;
use partitura_engine::setup::{GroupSetup, Scope, Setting};
use partitura_engine::sim::{Command, World};
use partitura_lesson::challenge::{BROKEN_KEY, FaultAction, FaultRole, FaultScenario, FaultStep};

/// The maximum extension of a stall. A longer one would keep the candidate waiting, and such rare commits get an
/// objection anyway.
const MAX_STALL_US: Micros = 120_000_000;
/// The time that an extended outage adds to cover the last attempt at a record.
const LAST_ATTEMPT_US: Micros = 1_000_000;
/// The step by which the search for the next record simulates ahead.
const LOOK_AHEAD_US: Micros = 250_000;
const MAX_LOOK_AHEAD_US: Micros = 30_000_000;

/// The brokers and consumers that a fault scenario targets. They are chosen once, when it begins.
pub(super) struct FaultTargets {
    /// The brokers of the targeted partition, its leader first.
    brokers: Vec<NodeId>,
    /// The targeted consumer of each group, by group index.
    consumers: Vec<Option<NodeId>>,
}

impl FaultTargets {
    pub(super) fn new(design: &Design, world: &World, deliveries: &Deliveries) -> Self {
        let groups = design.setup.group_indexes();
        Self {
            brokers: busiest_partition(world, design.weakest_topic()).map_or_default(brokers_of),
            consumers: groups.map(|group| busiest_consumer(world, deliveries, group)).collect(),
        }
    }

    /// Translates a step of a fault scenario into the commands for this design.
    pub(super) fn commands_of(&self, step: &FaultStep, design: &Design, world: &World) -> Result<Vec<Command>, String> {
        let setup = &design.setup;
        let databases = &design.challenge.databases;
        let brokers = &self.brokers;
        // A step that names a database concerns only the group that writes it. Otherwise a setting goes to the writers
        // of all databases, and an action to all groups.
        let chosen = step.database.map_or(&databases[..], |index| &databases[index..=index]);
        let database_writers = chosen.iter().filter_map(|database| design.writer_of(database));
        let groups: Vec<GroupIndex> = match step.database {
            Some(_) => database_writers.clone().collect(),
            None => setup.group_indexes().collect(),
        };
        match &step.action {
            FaultAction::Set(setting, value) => {
                let command = setting.command(value)?;
                Ok(match setting.scope() {
                    Scope::Group => database_writers
                        .map(|group| setup.addressed(command.clone(), group.0))
                        .collect(),
                    Scope::Topic => vec![setup.addressed(command, design.source().0)],
                    Scope::Run => vec![command],
                })
            }
            FaultAction::BrokenRecord => {
                let source = design.source();
                let (partition, next) = next_record(world, source);
                // The key matches no record. It tells the judge that this run has a poison pill.
                let poison = Setting::POISON.command(&format!("key:{BROKEN_KEY},offset:{partition}:{next}"))?;
                let readers = setup
                    .group_indexes()
                    .filter(|group| setup.topics_of(*group).contains(&source));
                Ok(readers.map(|group| setup.addressed(poison.clone(), group.0)).collect())
            }
            FaultAction::Do(action) => {
                // An action on a consumer is done once for each group. Any other is done once.
                let consumers: Vec<Option<NodeId>> = match FaultRole::Consumer.is_in(action) {
                    true => groups.iter().map(|group| self.consumers[group.0]).collect(),
                    false => vec![None],
                };
                let commands = consumers.into_iter().map(|consumer| {
                    // `brokers` are the replicas of the targeted partition, the leader first.
                    FaultRole::fill(action, |role| match role {
                        FaultRole::Leader => brokers.iter().take(1).copied().collect(),
                        FaultRole::Follower => brokers.iter().skip(1).take(1).copied().collect(),
                        FaultRole::Followers => brokers.iter().skip(1).copied().collect(),
                        FaultRole::Consumer => consumer.into_iter().collect(),
                    })
                });
                // An action is skipped if one of its roles has no node, as when a partition has no follower.
                let commands = commands.filter_map(Result::transpose);
                commands.map(|command| Ok(inside_commit(command?, world))).collect()
            }
        }
    }

    /// Returns by how much the fault of a step is extended, so that no design escapes it by lucky timing.
    ///
    /// A consumer's stall must span an auto-commit, and a database's outage must outlast the retries of its writer.
    pub(super) fn extension_us(step: &FaultStep, fault_scenario: &FaultScenario, design: &Design) -> Micros {
        // A step about one database concerns only the group that writes to it. Any other step concerns all groups.
        let writer = (step.database).map(|index| design.writer_of(&design.challenge.databases[index]));
        let groups = design.setup.indexed_groups();
        let groups = groups.filter(|(index, _)| writer.is_none_or(|writer| writer == Some(*index)));
        let groups = groups.map(|(_, group)| group);
        let extension_us = match &step.action {
            FaultAction::Do(action) if action.starts_with("stall:") => groups.filter_map(longer_stall_us).max(),
            FaultAction::Set(setting, value) if *setting == Setting::DOWNSTREAM && value == "down" => {
                let is_this_scenario = |index: &usize| design.challenge.fault_scenarios[*index].id == fault_scenario.id;
                // Extend only the outages of requirements: a follow-up question is about an outage of an exact length.
                let required_scenarios = fault_scenarios(design, true);
                if !required_scenarios.iter().any(is_this_scenario) {
                    return 0;
                }
                // The outage ends with the next step for the same database, or else with the fault scenario.
                let is_end = |end: &&FaultStep| end.at_us > step.at_us && end.database == step.database;
                let end_us = fault_scenario
                    .steps
                    .iter()
                    .find(is_end)
                    .map_or(fault_scenario.lasts_us, |end| end.at_us);
                groups
                    .filter_map(|group| longer_outage_us(group, end_us - step.at_us))
                    .max()
            }
            _ => None,
        };
        extension_us.unwrap_or(0)
    }
}

/// Returns how much to extend a stall so that it spans an auto-commit. `None` without auto-commit or without several
/// workers, because only with workers does a consumer poll, and so commit, while its records hang.
fn longer_stall_us(group: &GroupSetup) -> Option<Micros> {
    let commits_meanwhile = group.application.workers > 1 && group.commit() == Commit::Auto;
    commits_meanwhile.then(|| group.consumer.auto_commit_interval_us.min(MAX_STALL_US))
}

/// Returns how much to extend an outage so that the database's writer runs out of retries, because no real outage ends
/// just in time. `None` unless the writer can give up and an extension of at most half is enough.
fn longer_outage_us(group: &GroupSetup, outage_us: Micros) -> Option<Micros> {
    let gives_up = !group.downstream.name.is_empty() && group.application.policy != FailurePolicy::Stop;
    let spare_us = retry_waits(&group.application)
        .iter()
        .sum::<Micros>()
        .checked_sub(outage_us)?;
    (gives_up && 2 * spare_us < outage_us).then(|| (spare_us + LAST_ATTEMPT_US).min(outage_us / 2))
}

/// On even seeds, turns a crash after a record into a crash inside the commit, if the application writes a topic.
///
/// Such an application has two worst moments to crash. After a record, it holds back the most results. Inside its
/// commit, it has written them all, and will repeat them.
fn inside_commit(command: Command, world: &World) -> Command {
    let has_output = |consumer| {
        let group = world.application_of(NodeId::Consumer(consumer));
        group.is_some_and(|group| world.setup().groups[group].application.has_output())
    };
    match command {
        Command::CrashAfter {
            consumer,
            call: CallName::Process,
        } if has_output(consumer) && world.setup().seed.is_multiple_of(2) => Command::CrashAfter {
            consumer,
            // The application has stored its results, but has not committed its offsets yet.
            call: CallName::Send,
        },
        command => command,
    }
}

/// Returns the partition and offset of an upcoming record, in the partition that is about to get the most records.
///
/// This simulates ahead on a clone of the world. Past traffic would mislead, because a producer of keyless records may
/// just have switched partitions.
fn next_record(world: &World, topic: TopicIndex) -> (u16, Offset) {
    let ends = |world: &World| {
        let topic = world.on_topic(topic);
        let end = |index| topic.leader_of(index).map_or(Offset::ZERO, |leader| leader.log().end());
        Vec::from_iter((0..topic.partition_count()).map(end))
    };
    let current_ends = ends(world);
    let mut ahead = world.clone();
    while ends(&ahead) == current_ends && ahead.now() < world.now() + MAX_LOOK_AHEAD_US {
        ahead.run_until(ahead.now() + LOOK_AHEAD_US);
    }

    let partitions = (0..).zip(current_ends).zip(ends(&ahead));
    let busiest = partitions.max_by_key(|((_, end), later_end)| later_end.since(*end));
    busiest.map_or((0, Offset::ZERO), |((partition, end), _)| (partition, end))
}

/// The partition of a topic with the most records.
fn busiest_partition(world: &World, topic: TopicIndex) -> Option<PartitionView> {
    let topic = world.on_topic(topic);
    let records = |row: &PartitionView| {
        topic
            .leader_of(row.index)
            .map_or(Offset::ZERO, |leader| leader.log().end())
    };
    topic.view().partitions.into_iter().max_by_key(records)
}

/// Returns the brokers that hold a replica of the partition, the leader first.
fn brokers_of(PartitionView { leader, replicas, .. }: PartitionView) -> Vec<NodeId> {
    let followers = replicas.into_iter().filter(|id| Some(*id) != leader);
    leader.into_iter().chain(followers).map(NodeId::from).collect()
}

/// The running consumer of a group that has processed the most, and has a partition.
fn busiest_consumer(world: &World, deliveries: &Deliveries, group: GroupIndex) -> Option<NodeId> {
    let focus = world.on(world.setup().topics_of(group)[0], group);
    let running = focus
        .own_apps()
        .filter(|(number, _)| focus.is_alive(NodeId::Consumer(*number)));
    let busiest = running.max_by_key(|(number, app)| {
        let processed = deliveries.processed.get(usize::from(*number)).copied();
        (app.consumer().owned().len() > 0, processed.unwrap_or(0))
    });
    busiest.map(|(number, _)| NodeId::Consumer(number))
}
