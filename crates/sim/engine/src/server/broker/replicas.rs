//! The replicas of a broker, with the fetch sessions of their followers.
//!
//! **Invariant:** a partition is idle in a session (fetches skip it) only while its replica is unchanged. Each method
//! that returns a mutable replica first makes the partition active again, so callers can ignore the sessions.

use super::fetch_session::FetchSession;
use super::replica::{Replica, ReplicaRole};
use crate::base::{BrokerId, PartitionId, PartitionMap, ShortMap};
use crate::log::Pack;
use crate::node::{Ctx, ReplyTo};
use crate::wire::{FetchPartition, FetchRequest};

/// The replicas by partition, and the fetch sessions by follower.
#[derive(Debug, Clone, Default)]
pub(super) struct Replicas {
    by_partition: PartitionMap<Replica>,
    sessions: ShortMap<BrokerId, FetchSession>,
}

impl Replicas {
    #[inline]
    pub(super) fn get(&self, partition: PartitionId) -> Option<&Replica> {
        self.by_partition.get(partition)
    }

    /// Returns the replicas, ascending by partition.
    pub(super) fn iter(&self) -> impl Iterator<Item = (PartitionId, &Replica)> {
        self.by_partition.iter()
    }

    pub(super) fn get_mut(&mut self, partition: PartitionId) -> Option<&mut Replica> {
        let replica = self.by_partition.get_mut(partition)?;
        Some(activated(replica, &mut self.sessions))
    }

    /// Returns the partition's replica, which is created if there is none.
    pub(super) fn or_default(&mut self, partition: PartitionId) -> &mut Replica {
        activated(self.by_partition.or_default(partition), &mut self.sessions)
    }

    pub(super) fn values_mut(&mut self) -> impl Iterator<Item = &mut Replica> {
        let replicas = self.by_partition.values_mut();
        replicas.map(|replica| activated(replica, &mut self.sessions))
    }

    /// Shares the memory of each log with its leader, if that is among `others`. No replica changes, so the sessions
    /// stay as they are.
    pub(super) fn deduplicate(&mut self, others: &Self) {
        for (partition, leader) in others.iter().filter(|(_, replica)| replica.is_leader()) {
            if let Some(replica) = self.by_partition.get_mut(partition) {
                replica.log.deduplicate(&leader.log);
            }
        }
    }

    pub(super) fn pack(&mut self, which: Pack) {
        self.by_partition
            .values_mut()
            .for_each(|replica| replica.log.pack(which));
    }

    pub(super) fn remove(&mut self, partition: PartitionId) -> Option<Replica> {
        // This makes the partition active, so that the next fetch of each session reports that it is gone.
        self.get_mut(partition)?;
        self.by_partition.remove(partition)
    }

    /// Resets each replica to what is on the disk, and ends all sessions.
    pub(super) fn restart(&mut self) {
        for replica in self.by_partition.values_mut() {
            *replica = replica.restarted();
        }
        self.sessions.clear();
    }

    /// Continues the session of a follower's fetch, or begins a new one. A consumer's fetch has no session.
    pub(super) fn begin_fetch(&mut self, to: ReplyTo, request: &FetchRequest, ctx: &Ctx) {
        let Some(follower) = request.replica else { return };
        if let Some(session) = self.sessions.get_mut(&follower.broker) {
            if session.resume(to, request, ctx) {
                return;
            }
            // The last fetch of the old session still has to be recorded for its idle partitions.
            for replica in self.by_partition.values_mut() {
                activated(replica, &mut self.sessions);
            }
        }
        let session = FetchSession::new(follower, to, request, ctx);
        self.sessions.insert(follower.broker, session);
    }

    /// Returns the partitions that a fetch has to read, each with its index in the request: the active partitions of
    /// the fetch session, or all if there is no session.
    #[inline]
    pub(super) fn active<'r>(
        &self,
        to: ReplyTo,
        request: &'r FetchRequest,
    ) -> impl Iterator<Item = (usize, &'r FetchPartition)> {
        let active = self.active_indexes(to, request);
        let count = active.map_or(request.partitions.len(), <[usize]>::len);
        let indexes = (0..count).map(move |position| active.map_or(position, |active| active[position]));
        indexes.map(|index| (index, &request.partitions[index]))
    }

    /// Returns the entry for a partition in a fetch request, or `None` if the partition is idle in the fetch session or
    /// not in the request.
    pub(super) fn find_active<'r>(
        &self,
        to: ReplyTo,
        request: &'r FetchRequest,
        partition: PartitionId,
    ) -> Option<&'r FetchPartition> {
        let is_partition = |wanted: &&FetchPartition| wanted.partition == partition;
        // The session lists the indexes of its partitions that are not idle. Without a session, all count as active.
        match self.active_indexes(to, request) {
            Some(active) => active
                .iter()
                .map(|index| &request.partitions[*index])
                .find(is_partition),
            None => request.partitions.iter().find(is_partition),
        }
    }

    #[inline]
    fn active_indexes(&self, to: ReplyTo, request: &FetchRequest) -> Option<&[usize]> {
        self.sessions.get(&request.replica?.broker)?.active_in(to)
    }

    /// Returns a replica so that a follower's fetch can be recorded in it. The partition stays idle in the fetch
    /// sessions of other followers, so the caller must not change anything that they can read.
    pub(super) fn fetched_mut(&mut self, partition: PartitionId) -> Option<&mut Replica> {
        self.by_partition.get_mut(partition)
    }

    /// Marks a partition as idle in a follower's fetch session, so that its fetches skip the partition. `index` is the
    /// partition's index in the follower's requests. The follower must be in the ISR, and must have the whole log and
    /// its high watermark.
    pub(super) fn deactivate(&mut self, partition: PartitionId, follower: BrokerId, index: usize) {
        let replica = self.by_partition.get_mut(partition);
        if let Some(known) = replica.and_then(|replica| replica.follower_mut(follower))
            && let Some(session) = self.sessions.get_mut(&follower)
        {
            known.idle_index = Some(index);
            session.deactivate(index);
        }
    }
}

/// Makes the replica's partition active in each session in which it is idle, and records the skipped fetches.
fn activated<'r>(replica: &'r mut Replica, sessions: &mut ShortMap<BrokerId, FetchSession>) -> &'r mut Replica {
    let log_end = replica.log.end();
    if let ReplicaRole::Leader(leading) = &mut replica.role {
        for follower in &mut leading.followers {
            if let Some(index) = follower.idle_index.take()
                && let Some(session) = sessions.get_mut(&follower.broker)
            {
                follower.fetched_while_idle(log_end, session.last_fetch);
                session.activate(index);
            }
        }
    }
    replica
}

#[cfg(test)]
impl std::ops::Index<&PartitionId> for Replicas {
    type Output = Replica;

    fn index(&self, partition: &PartitionId) -> &Replica {
        self.get(*partition).expect("the broker has a replica of the partition")
    }
}
