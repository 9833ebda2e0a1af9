//! The conditions that a test can wait for.

use super::Gateway;
use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::server::broker::Replica;
use partitura_engine::server::coordinator::Group;
use partitura_engine::sim::World;
use partitura_engine::trace::GroupStateName;
use serde::Deserialize;

/// A state of the cluster. In JSON, the field `for` has its name, such as `group-stable`.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(tag = "for", rename_all = "kebab-case", deny_unknown_fields)]
#[allow(missing_docs)] // Plain data.
pub enum Condition {
    /// The group is stable: it has members, and each has its assignment.
    GroupStable {
        /// The group's `group.id`.
        group: String,
        /// The exact number of members to wait for. `None` accepts any number.
        members: Option<usize>,
    },
    /// The group's committed offsets cover all records. Transaction markers and aborted records do not count as lag.
    NoLag {
        /// The group's `group.id`.
        group: String,
        /// The topic to check. `None` checks every partition that is assigned to the group or has a committed offset.
        topic: Option<String>,
    },
    /// A broker other than `from` leads the partition, and every running, unfenced broker knows it.
    LeaderChanged {
        topic: String,
        /// The partition index; 0 if the JSON omits it.
        #[serde(default)]
        partition: u16,
        /// The id of the previous leader.
        from: u32,
    },
    /// All pending faults have fired: the injected errors are used up, a response that was to be dropped is dropped,
    /// and the script, if any, has begun.
    FaultHit {},
}

impl Gateway {
    /// Checks whether a condition holds now.
    ///
    /// # Errors
    /// If it does not hold. The message describes the actual state.
    pub fn check(&self, condition: &Condition) -> Result<(), String> {
        let world = &self.world;
        match condition {
            Condition::GroupStable { group, members } => {
                let own = find_group(group, world)?;
                let state = own.state();
                let count = own.members().count();
                let is_stable = state == GroupStateName::Stable && members.is_none_or(|wanted| wanted == count);
                holds(is_stable, || {
                    format!("the group {group} is {}, with {count} members", state.name())
                })
            }
            Condition::NoLag { group, topic } => no_lag(find_group(group, world)?, topic.as_deref(), world),
            Condition::LeaderChanged { topic, partition, from } => {
                let id = partitions_of(topic, world)?
                    .into_iter()
                    .find(|id| id.index == *partition);
                let id = id.ok_or_else(|| format!("the topic {topic} has no partition {partition}"))?;
                leader(id, world)?;
                let new = world.metadata().leader(id);
                let mut running = world.brokers().filter(|own| world.running_broker(own.id()).is_some());
                // A fenced broker may be cut off, and never learn of the new leader.
                let is_fenced = |id| world.metadata().brokers.get(&id).is_none_or(|state| state.fenced);
                let is_known = running.all(|own| own.image().leader(id) == new || is_fenced(own.id()));
                let is_other = new.is_some_and(|new| world.setup().broker_ids.of(new) != *from);
                holds(is_other && is_known, || {
                    format!("broker {from} still leads {topic}-{partition}")
                })
            }
            Condition::FaultHit {} => {
                if let Some(order) = self.errors.waiting().first() {
                    return Err(format!("{} has yet to get {}", order.request, order.error));
                }
                holds(!world.waits_to_lose_answer(), || "no answer is lost yet".to_owned())?;
                let has_begun = world.setup().commands.is_empty() || crate::verdict::actions_played(world) > 0;
                holds(has_begun, || "the script has not begun".to_owned())
            }
        }
    }
}

fn holds(is_true: bool, instead: impl FnOnce() -> String) -> Result<(), String> {
    is_true.then_some(()).ok_or_else(instead)
}

fn find_group<'w>(name: &str, world: &'w World) -> Result<&'w Group, String> {
    let mut running = world.brokers().filter(|own| world.running_broker(own.id()).is_some());
    let coordinator = running.find(|broker| broker.coordinates(name));
    let group = coordinator.and_then(|broker| broker.coordinator().group(name));
    group.ok_or_else(|| format!("no running coordinator has a group {name}"))
}

fn partitions_of(topic: &str, world: &World) -> Result<Vec<PartitionId>, String> {
    let (id, _) = (world.metadata().topic(topic)).ok_or_else(|| format!("there is no topic {topic}"))?;
    Ok(world.metadata().partitions_of(id).map(|(id, _)| id).collect())
}

fn name(partition: PartitionId, world: &World) -> String {
    format!("{}-{}", world.names().topic(partition.topic), partition.index)
}

fn leader(partition: PartitionId, world: &World) -> Result<&Replica, String> {
    let broker = (world.metadata().leader(partition)).and_then(|id| world.running_broker(id));
    let replica = broker.and_then(|broker| broker.replica(partition));
    let leader = replica.filter(|replica| replica.is_leader());
    leader.ok_or_else(|| format!("{} has no leader that runs", name(partition, world)))
}

fn no_lag(group: &Group, topic: Option<&str>, world: &World) -> Result<(), String> {
    let own = || {
        let assigned = group.members().flat_map(|(.., partitions)| partitions.to_vec());
        let all = assigned.chain(group.offsets().map(|(partition, _)| partition));
        Ok(all.filter(|id| !world.metadata().is_deleted(id.topic)).collect())
    };
    let partitions: Vec<PartitionId> = topic.map_or_else(own, |topic| partitions_of(topic, world))?;
    holds(!partitions.is_empty(), || {
        format!("the group {} has no partition yet", group.id())
    })?;
    partitions.into_iter().try_for_each(|partition| {
        let log = leader(partition, world)?.log();
        let committed = group.committed(partition);
        let from: Offset = committed.unwrap_or(0).max(log.start());
        let mut unread = log.entries_from(from);
        let is_read = from >= log.end() || unread.all(|entry| entry.batch.is_control() || log.is_aborted(entry));
        holds(is_read, || {
            let name = name(partition, world);
            let end = log.end();
            format!(
                "the group {} is at offset {from} of {name}, which ends at {end}",
                group.id()
            )
        })
    })
}
