//! What a test can wait for.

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
pub enum Condition {
    /// The group has members, and each has its partitions.
    GroupStable {
        /// The group's `group.id`.
        group: String,
        /// The exact number of its members, if that matters.
        members: Option<usize>,
    },
    /// The group has committed all records. Markers and aborted records do not count.
    NoLag {
        /// The group's `group.id`.
        group: String,
        /// Without one, all partitions count that the group has, or has an offset of.
        topic: Option<String>,
    },
    /// Another broker leads the partition, and each broker that runs knows that.
    LeaderChanged {
        /// The topic's name.
        topic: String,
        /// The partition's number; 0 if the JSON has none.
        #[serde(default)]
        partition: u16,
        /// The id of the broker that has led it.
        from: u32,
    },
    /// Requests have got all injected errors, an answer that was to be lost is lost, and a script has begun.
    FaultHit {},
}

impl Gateway {
    /// Checks a condition now.
    ///
    /// # Errors
    /// What is the case instead.
    pub fn check(&self, condition: &Condition) -> Result<(), String> {
        let world = &self.world;
        match condition {
            Condition::GroupStable { group, members } => {
                let own = find_group(group, world)?;
                let (state, count) = (own.state(), own.members().count());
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
                // A broker that is cut off may never learn it.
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
        let (log, committed) = (leader(partition, world)?.log(), group.committed(partition));
        let from: Offset = committed.unwrap_or(0).max(log.start());
        let mut unread = log.entries_from(from);
        let is_read = from >= log.end() || unread.all(|entry| entry.batch.is_control() || log.is_aborted(entry));
        holds(is_read, || {
            let (name, end) = (name(partition, world), log.end());
            format!(
                "the group {} is at offset {from} of {name}, which ends at {end}",
                group.id()
            )
        })
    })
}
