//! How far a group has got: what it has committed, what it will read next, and what it has processed.

use crate::apps::application::Sink;
use crate::base::{NodeId, Offset, PartitionId};
use crate::client::consumer::OwnedPartition;
use crate::log::Log;
use crate::server::coordinator::Group;
use crate::sim::{AuthoritativeReplica, Focus, World};

/// The part of a partition's log that consumers can get.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ReadableLog<'w> {
    pub(crate) replica: AuthoritativeReplica,
    pub(crate) log: &'w Log,
    /// The high watermark.
    pub(crate) end: Offset,
    /// Whether the partition has a leader that runs.
    pub(crate) has_leader: bool,
}

impl World {
    /// Returns the partition's log and its high watermark, or `None` if no broker has a replica. Without a leader that
    /// runs, the highest one among the replicas counts, because committed records do not disappear.
    pub(crate) fn readable(&self, id: PartitionId) -> Option<ReadableLog<'_>> {
        let state = self.image().partitions.get(&id)?;
        let (replica, log) = self.authoritative_replica(id, state)?;
        let has_leader = state.leader.is_some_and(|leader| self.is_alive(leader.into()));
        let leader = [replica.broker];
        let brokers = if has_leader && replica.leads {
            &leader
        } else {
            &state.replicas[..]
        };
        let replicas = brokers.iter().filter_map(|broker| self.broker(*broker)?.replica(id));
        let end = replicas.map(|replica| replica.high_watermark).max()?.min(log.end());
        Some(ReadableLog {
            replica,
            log,
            end,
            has_leader,
        })
    }
}

impl<'w> Focus<'w> {
    /// Returns the group's committed offset from its coordinator. While the group has no coordinator, returns the
    /// highest one that its consumers know.
    pub(crate) fn committed_by(&self, name: &str, group: Option<&Group>, id: PartitionId) -> Option<Offset> {
        if let Some(group) = group {
            return group.committed(id);
        }
        if self.has_coordinator(name) {
            return None;
        }
        let owned = self.consumers_of(name).filter_map(|(_, consumer)| {
            let mut owned = consumer.owned();
            owned.find(|owned| owned.partition == id)?.committed
        });
        owned.max().or_else(|| Some(self.last_commit(name, id)?.offset))
    }

    /// The next offset that a group would read, also after a crash.
    pub(crate) fn next_to_read(self, group: &str, id: PartitionId, log_start: Offset) -> Offset {
        let reset_to = self.downstreams[self.group].handled.reset_to(id);
        let coordinator = self.group_named(group).map(|(_, group)| group);
        // An offset before the log start is out of range, so the reset position applies until the next commit.
        let in_range = |offset: Offset| {
            if offset < log_start {
                offset.max(reset_to)
            } else {
                offset
            }
        };
        let resumes = self.committed_by(group, coordinator, id).map_or(reset_to, in_range);
        // Records that the owner has fetched are not lost yet.
        let owner = self.owner_with_position(group, id);
        owner.map_or(resumes, |(_, owned)| in_range(owned.processed).min(resumes))
    }

    /// Returns the owner's number and its state for the partition, if the owner has a position. If two consumers claim the partition,
    /// the one with the later generation wins.
    pub(crate) fn owner_with_position(self, group: &str, id: PartitionId) -> Option<(u8, OwnedPartition)> {
        let owners = self.consumers_of(group).filter_map(|(number, consumer)| {
            let owned = consumer.owned().nth(consumer.slot(id)?)?;
            self.is_alive(NodeId::Consumer(number))
                .then(|| (consumer.generation(), number, owned))
        });
        let (_, number, owned) = owners.max_by_key(|(generation, ..)| *generation)?;
        (owned.has_position && !self.is_superseded(group, number, &owned)).then_some((number, owned))
    }

    /// Whether a consumer only believes that it has a partition: it is out of the group, and another has committed past it.
    pub(crate) fn is_superseded(self, group: &str, number: u8, owned: &OwnedPartition) -> bool {
        self.group_named(group).is_some_and(|(_, group)| {
            owned.has_position
                && group.committed(owned.partition) > owned.committed.max(Some(owned.processed))
                // A consumer with `assign()` was never a member.
                && self.consumer(number).is_some_and(|consumer| consumer.generation().is_some())
                && group.members().all(|(node, ..)| node != NodeId::Consumer(number))
        })
    }

    /// Whether the group has received the record at this offset, or has passed the offset because it held no record to
    /// deliver.
    #[must_use]
    pub fn has_handled(&self, partition: PartitionId, offset: Offset) -> bool {
        self.downstreams[self.group].handled.has(partition, offset)
    }

    /// Returns the sink that tracks which of the topic's records the group has processed. `None` if the group does not
    /// read the topic.
    pub(crate) fn applied(self) -> Option<&'w Sink> {
        let index = self
            .setup
            .topics_of(self.group)
            .iter()
            .position(|topic| *topic == self.topic)?;
        self.world().downstreams[self.group].sink(index)
    }
}
