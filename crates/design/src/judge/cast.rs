//! Who plays the roles of a trouble. It strikes where it hurts most, and so no design is spared by luck.

use super::Design;
use super::deliveries::Deliveries;
use partitura_engine::base::NodeId;
use partitura_engine::observe::PartitionView;
use partitura_engine::setup::{Scope, Setting};
use partitura_engine::sim::{Command, World};
use partitura_lesson::challenge::{BROKEN_KEY, TroubleAction, TroubleRole, TroubleStep};

/// The nodes of the roles. They are chosen once, when the trouble begins.
pub(super) struct Cast {
    /// The leader first.
    brokers: Vec<NodeId>,
    /// The partition of the source that gets a broken record. Its key could lead to one without other records.
    partition: Option<u16>,
    /// By group.
    consumers: Vec<Option<NodeId>>,
}

impl Cast {
    pub(super) fn new(design: &Design, world: &World, deliveries: &Deliveries) -> Self {
        let groups = 0..design.setup.groups.len();
        Self {
            brokers: busiest_partition(world, design.weakest_topic())
                .map(brokers_of)
                .unwrap_or_default(),
            partition: busiest_partition(world, design.source()).map(|row| row.index),
            consumers: groups.map(|group| busiest_consumer(world, deliveries, group)).collect(),
        }
    }

    /// The commands of a step for this design.
    pub(super) fn commands_of(
        &self,
        step: &TroubleStep,
        design: &Design,
        world: &World,
    ) -> Result<Vec<Command>, String> {
        let (setup, databases, brokers) = (&design.setup, &design.challenge.databases, &self.brokers);
        let chosen = step.database.map_or(&databases[..], |place| &databases[place..=place]);
        let writers = chosen.iter().filter_map(|database| design.writer_of(database));
        let groups: Vec<usize> = match step.database {
            Some(_) => writers.clone().collect(),
            None => (0..setup.groups.len()).collect(),
        };
        match &step.action {
            TroubleAction::Set(setting, value) => {
                let command = setting.command(value)?;
                Ok(match setting.scope() {
                    Scope::Group => writers.map(|group| setup.addressed(command.clone(), group)).collect(),
                    Scope::Topic => vec![setup.addressed(command, design.source())],
                    Scope::Run => vec![command],
                })
            }
            TroubleAction::BrokenRecord if !setup.systems.service_topic.is_empty() => {
                let (source, partition) = (design.source(), self.partition.unwrap_or(0));
                let next = world
                    .on_topic(source)
                    .leader_of(partition)
                    .map_or(0, |leader| leader.log().end());
                // The key matches no record. It tells the judge that this run has a broken one.
                let poison = Setting::POISON.command(&format!("key:{BROKEN_KEY},offset:{partition}:{next}"))?;
                let readers = (0..setup.groups.len()).filter(|group| setup.topics_of(*group).contains(&source));
                Ok(readers.map(|group| setup.addressed(poison.clone(), group)).collect())
            }
            TroubleAction::BrokenRecord => {
                let poison = Setting::POISON.command(&format!("key:{BROKEN_KEY}"))?;
                let send = Command::Send {
                    key: Some(BROKEN_KEY.to_owned()),
                    value: "?".to_owned(),
                    partition: self.partition,
                };
                // A group that is not meant must not take the record for one of the workload.
                let poisoned = (0..setup.groups.len()).map(|group| setup.addressed(poison.clone(), group));
                Ok(poisoned.chain([setup.addressed(send, design.source())]).collect())
            }
            TroubleAction::Do(action) => {
                let consumers: Vec<Option<NodeId>> = match TroubleRole::Consumer.is_in(action) {
                    true => groups.iter().map(|group| self.consumers[*group]).collect(),
                    false => vec![None],
                };
                let commands = consumers.into_iter().map(|consumer| {
                    TroubleRole::fill(action, |role| match role {
                        TroubleRole::Leader => brokers.iter().take(1).copied().collect(),
                        TroubleRole::Follower => brokers.iter().skip(1).take(1).copied().collect(),
                        TroubleRole::Followers => brokers.iter().skip(1).copied().collect(),
                        TroubleRole::Consumer => consumer.into_iter().collect(),
                    })
                });
                commands.filter_map(Result::transpose).collect()
            }
        }
    }
}

/// The partition of a topic with the most records.
fn busiest_partition(world: &World, topic: usize) -> Option<PartitionView> {
    let topic = world.on_topic(topic);
    let records = |row: &PartitionView| topic.leader_of(row.index).map_or(0, |leader| leader.log().end());
    topic.view().partitions.into_iter().max_by_key(records)
}

/// Its leader first.
fn brokers_of(PartitionView { leader, replicas, .. }: PartitionView) -> Vec<NodeId> {
    let followers = replicas.into_iter().filter(|id| Some(*id) != leader);
    leader.into_iter().chain(followers).map(NodeId::from).collect()
}

/// The running consumer of a group that has processed the most, and has a partition.
fn busiest_consumer(world: &World, deliveries: &Deliveries, group: usize) -> Option<NodeId> {
    let focus = world.on(world.setup().topics_of(group)[0], group);
    let running = focus
        .own_apps()
        .filter(|(number, _)| focus.is_there(NodeId::Consumer(*number)));
    let busiest = running.max_by_key(|(number, app)| {
        let processed = deliveries.processed.get(usize::from(*number)).copied();
        (app.consumer().owned().len() > 0, processed.unwrap_or(0))
    });
    busiest.map(|(number, _)| NodeId::Consumer(number))
}
