//! The conditions that a test can wait for.

use super::Gateway;
use partitura_engine::base::{Offset, PartitionId};
use partitura_engine::server::broker::{Broker, Replica};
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

/// A [`Condition`] does not hold. The message describes the actual state.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{0}")]
pub struct ConditionNotMet(String);

impl Gateway {
    /// Checks whether a condition holds now.
    ///
    /// # Errors
    /// Returns the actual state if it does not.
    pub fn check(&self, condition: &Condition) -> Result<(), ConditionNotMet> {
        let world = &self.world;
        let result = match condition {
            Condition::GroupStable { group, members } => group_stable(group, *members, world),
            Condition::NoLag { group, topic } => no_lag(group, topic.as_deref(), world),
            Condition::LeaderChanged { topic, partition, from } => leader_changed(topic, *partition, *from, world),
            Condition::FaultHit {} => self.fault_hit(),
        };
        result.map_err(ConditionNotMet)
    }

    fn fault_hit(&self) -> Result<(), String> {
        let world = &self.world;
        if let Some(injection) = self.errors.waiting().first() {
            return Err(format!("{} has yet to get {}", injection.request, injection.error));
        }
        holds(!world.waits_to_lose_answer(), || "no answer is lost yet".to_owned())?;
        let has_begun = world.setup().commands.is_empty() || crate::verdict::actions_played(world) > 0;
        holds(has_begun, || "the script has not begun".to_owned())
    }
}

/// Fails with the description from `instead` unless `is_true`.
fn holds(is_true: bool, instead: impl FnOnce() -> String) -> Result<(), String> {
    if is_true { Ok(()) } else { Err(instead()) }
}

fn running_brokers(world: &World) -> impl Iterator<Item = &Broker> {
    world
        .brokers()
        .filter(|broker| world.running_broker(broker.id()).is_some())
}

fn group_stable(name: &str, members: Option<usize>, world: &World) -> Result<(), String> {
    let group = find_group(name, world)?;
    let state = group.state();
    let count = group.members().count();
    let is_stable = state == GroupStateName::Stable && members.is_none_or(|wanted| wanted == count);
    holds(is_stable, || {
        format!("the group {name} is {}, with {count} members", state.name())
    })
}

/// Checks that a broker other than the one with the id `from` leads the partition, and that every running, unfenced
/// broker knows it. The error says what is still missing.
fn leader_changed(topic: &str, index: u16, from: u32, world: &World) -> Result<(), String> {
    let partition = partitions_of(topic, world)?.into_iter().find(|id| id.index == index);
    let partition = partition.ok_or_else(|| format!("the topic {topic} has no partition {index}"))?;
    // This fails while the partition has no leader.
    leader(partition, world)?;
    let new = world.metadata().leader(partition);

    // A fenced broker may be cut off, and never learn of the new leader.
    let is_fenced = |id| world.metadata().brokers.get(&id).is_none_or(|state| state.fenced);
    let is_known =
        running_brokers(world).all(|broker| broker.image().leader(partition) == new || is_fenced(broker.id()));
    let is_other = new.is_some_and(|new| world.setup().broker_ids.of(new) != from);
    holds(is_other && is_known, || {
        format!("broker {from} still leads {topic}-{index}")
    })
}

fn find_group<'w>(name: &str, world: &'w World) -> Result<&'w Group, String> {
    let coordinator = running_brokers(world).find(|broker| broker.coordinates(name));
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

/// Checks that the group has committed past every readable record of `topic`. Without a topic, it checks all partitions
/// that the group is assigned or has committed. The error says what is still missing.
fn no_lag(group: &str, topic: Option<&str>, world: &World) -> Result<(), String> {
    let group = find_group(group, world)?;
    let consumed = || {
        let assigned = group.members().flat_map(|(.., partitions)| partitions.to_vec());
        let all = assigned.chain(group.offsets().map(|(partition, _)| partition));
        Ok(all.filter(|id| !world.metadata().is_deleted(id.topic)).collect())
    };
    let partitions: Vec<PartitionId> = topic.map_or_else(consumed, |topic| partitions_of(topic, world))?;
    holds(!partitions.is_empty(), || {
        format!("the group {} has no partition yet", group.id())
    })?;
    partitions.into_iter().try_for_each(|partition| {
        let log = leader(partition, world)?.log();
        let committed = group.committed(partition);
        // Without a commit, the whole log counts as unread.
        let from: Offset = committed.unwrap_or(Offset::ZERO).max(log.start());
        let mut unread = log.entries_from(from);
        // Transaction markers and aborted records need not be read.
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
