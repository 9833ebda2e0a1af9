//! Finds brokers, replicas and partitions in the world.

use super::event_loop::processes::Process;
use super::{Focus, World};
use crate::apps::application::ConsumerRole;
use crate::base::{BrokerId, NodeId, PartitionId, TopicId};
use crate::server::broker::{Broker, Replica};

impl World {
    /// Returns whether a node's process is running or paused.
    #[must_use]
    pub fn is_alive(&self, node: NodeId) -> bool {
        self.processes.is_there(node)
    }

    /// Returns whether a node's process exists. In a shutdown, it outlasts a broker whose controller is still running.
    #[must_use]
    pub fn is_up(&self, node: NodeId) -> bool {
        self.processes.of(node).is_some_and(Process::is_up)
    }

    pub(crate) fn broker(&self, id: BrokerId) -> Option<&Broker> {
        self.nodes
            .brokers
            .get(usize::from(id.0).checked_sub(1)?)
            .map(|(broker, _)| broker)
    }

    /// Returns one replica of a partition: the leader's, or without a leader the one with the longest log.
    #[must_use]
    pub fn leader_or_longest_replica(&self, partition: PartitionId) -> Option<&Replica> {
        let replicas = self.brokers().filter_map(|broker| broker.replica(partition));
        self.leader_replica(partition)
            .or_else(|| replicas.max_by_key(|replica| replica.log().end()))
    }

    /// The leader's replica, with the leader from the authoritative metadata.
    pub(crate) fn leader_replica(&self, partition: PartitionId) -> Option<&Replica> {
        let leader = self.image().leader(partition)?;
        self.broker(leader)?.replica(partition)
    }
}

impl<'w> Focus<'w> {
    /// Number of partitions of the topic.
    #[must_use]
    pub fn partition_count(&self) -> u16 {
        let partitions = self.topic_id().map(|topic| self.image().partitions_of(topic).count());
        partitions.map_or(0, |count| u16::try_from(count).unwrap_or(u16::MAX))
    }

    pub(crate) fn partitions_for(&self, role: ConsumerRole) -> impl Iterator<Item = PartitionId> + use<> {
        let name = self.topic_for(role);
        let (topic, partitions) = self
            .image()
            .topic(&name)
            .map_or((TopicId(0), 0), |(topic, state)| (topic, state.partitions));
        (0..partitions).map(move |index| topic.partition_at(index))
    }

    /// Returns [the leader or the longest replica](Self::leader_or_longest) of each partition that has a replica.
    pub fn leaders_or_longest(self) -> impl Iterator<Item = &'w Replica> {
        self.indexed_leaders_or_longest().map(|(_, replica)| replica)
    }

    /// Returns the [same replicas](Self::leaders_or_longest) with the indexes of their partitions. Those have gaps
    /// where no broker has a replica, such as after the loss of a disk.
    pub fn indexed_leaders_or_longest(self) -> impl Iterator<Item = (u16, &'w Replica)> {
        (0..self.partition_count()).filter_map(move |index| Some((index, self.leader_or_longest(index)?)))
    }

    /// Like [`World::leader_or_longest_replica`], for the partition `index` of this topic.
    #[must_use]
    pub fn leader_or_longest(self, index: u16) -> Option<&'w Replica> {
        self.world()
            .leader_or_longest_replica(self.topic_id()?.partition_at(index))
    }
}
