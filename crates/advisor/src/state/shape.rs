//! A partition in the engine's terms, so that the engine's rules can judge it.

use super::PartitionNow;
use crate::cluster::NodeNumber;
use partitura_engine::base::BrokerId;
use partitura_engine::wire::PartitionState;
use std::sync::Arc;

/// A partition with each broker id replaced by its index in the replica list. A real cluster has more brokers than the
/// engine allows, and thousands of partitions share the same few shapes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct PartitionShape {
    replicas: u8,
    leader: Option<u8>,
    isr: ReplicaSet,
    elr: ReplicaSet,
    adding: ReplicaSet,
}

/// A subset of a partition's replicas, with one bit for each index in the replica list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ReplicaSet(u64);

/// The capacity of a `ReplicaSet`. Further replicas are ignored, but no real partition has that many.
const MAX_REPLICAS: usize = u64::BITS as usize;

impl ReplicaSet {
    /// Returns the set of the replicas of `partition` that are on `brokers`.
    pub(crate) fn new(partition: &PartitionNow, brokers: &[NodeNumber]) -> Self {
        let index = |broker| partition.replicas.iter().position(|replica| replica == broker);
        let indexes = brokers.iter().filter_map(index).filter(|index| *index < MAX_REPLICAS);
        Self(indexes.fold(0, |set, index| set | 1 << index))
    }

    pub(crate) fn contains(self, replica: BrokerId) -> bool {
        self.0 & (1 << replica.0) != 0
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = BrokerId> {
        (0..MAX_REPLICAS as u8)
            .map(BrokerId)
            .filter(move |replica| self.contains(*replica))
    }
}

impl PartitionShape {
    pub(crate) fn from_partition(partition: &PartitionNow) -> Self {
        let set = |members| ReplicaSet::new(partition, members);
        let mut replicas = partition.replicas.iter().take(MAX_REPLICAS);
        Self {
            replicas: replicas.len() as u8,
            leader: replicas
                .position(|id| Some(*id) == partition.leader)
                .map(|index| index as u8),
            isr: set(&partition.isr),
            elr: set(&partition.elr),
            adding: set(&partition.adding),
        }
    }

    /// Converts the shape to the partition state that a controller would hold. Each broker id is an index in the
    /// replica list.
    pub(crate) fn state(self) -> PartitionState {
        let list = |set: ReplicaSet| set.iter().collect::<Arc<[BrokerId]>>();
        let replicas = (0..self.replicas).map(BrokerId).collect();
        PartitionState {
            elr: list(self.elr),
            adding: list(self.adding),
            ..PartitionState::new(replicas, list(self.isr), self.leader.map(BrokerId))
        }
    }
}
