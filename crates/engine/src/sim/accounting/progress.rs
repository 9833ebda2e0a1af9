//! How far a group has got: what it has committed, what it will read next, and what it has processed.

use crate::apps::application::Sink;
use crate::base::{NodeId, Offset, PartitionId};
use crate::client::consumer::OwnedPartition;
use crate::server::broker::Replica;
use crate::server::coordinator::Group;
use crate::sim::Focus;

impl<'w> Focus<'w> {
    /// The partition's leader, if it has one that runs.
    pub(crate) fn running_leader(self, id: PartitionId) -> Option<&'w Replica> {
        let leader = self.image().leader(id)?;
        if !self.is_alive(leader.into()) {
            return None;
        }
        self.world().leader_replica(id)
    }

    /// The lag of a group, up to the leader's high watermark. 0 without a running leader.
    pub(crate) fn lag_of(&self, name: &str, group: Option<&Group>, id: PartitionId) -> u64 {
        let end = self
            .running_leader(id)
            .map_or(Offset::ZERO, |replica| replica.high_watermark);
        end.since(self.lag_start(name, id, self.committed_by(name, group, id)))
            .offsets()
    }

    /// Returns the offset from which the lag of the group `name` counts: its `committed` offset. A missing commit is not
    /// offset 0. The lag then counts from where `auto.offset.reset` has put the group, or else from the log start.
    #[must_use]
    pub fn lag_start(&self, name: &str, id: PartitionId, committed: Option<Offset>) -> Offset {
        if let Some(committed) = committed {
            return committed;
        }
        let state = self.image().partitions.get(&id);
        let replica = state.and_then(|state| self.authoritative_replica(id, state));
        let log_start = replica.map_or(Offset::ZERO, |(_, log)| log.start());
        match self.setup.find_group(name) {
            Some(group) => self.downstreams[group].handled.reset_to(id).max(log_start),
            None => log_start,
        }
    }

    /// Returns the group's committed offset from its coordinator. While the group has no coordinator, returns the
    /// highest one that its consumers know.
    pub(crate) fn committed_by(&self, name: &str, group: Option<&Group>, id: PartitionId) -> Option<Offset> {
        if let Some(group) = group {
            return group.committed(id);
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
        let resumes = match self.committed_by(group, coordinator, id) {
            // A committed offset before the log start is out of range, so the reset position applies until the next
            // commit.
            Some(committed) if committed < log_start => committed.max(reset_to),
            committed => committed.unwrap_or(reset_to),
        };
        // Records that the owner has fetched are not lost yet.
        let owner = self.owner_with_position(group, id);
        owner.map_or(resumes, |owned| owned.processed.min(resumes))
    }

    /// Returns the owner's state for the partition, if the owner has a position. If two consumers claim the partition,
    /// the one with the later generation wins.
    pub(crate) fn owner_with_position(self, group: &str, id: PartitionId) -> Option<OwnedPartition> {
        let running = self
            .consumers_of(group)
            .filter(|(number, _)| self.is_alive(NodeId::Consumer(*number)));
        let owners = running.filter_map(|(_, consumer)| {
            let mut owned = consumer.owned();
            Some((consumer.generation(), owned.find(|owned| owned.partition == id)?))
        });
        let latest = owners.max_by_key(|(generation, _)| *generation);
        latest.map(|(_, owned)| owned).filter(|owned| owned.has_position)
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
