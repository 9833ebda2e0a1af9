//! A cluster as `kafka-topics --describe` shows it. Brokers are identified by their `node.id`.

use partitura_engine::base::BrokerId;
use partitura_engine::wire::{PartitionState, effective_min_isr};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The described topics of a cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Cluster {
    /// The topics, sorted by name, with internal topics last. There is at least one.
    pub topics: Vec<Topic>,
}

/// A described topic.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Topic {
    /// The topic's name.
    pub name: String,
    /// The number of partitions. `None` if the topic's own line is missing, as in a filtered output.
    pub partition_count: Option<u32>,
    /// The topic's `min.insync.replicas`, if the output has it.
    pub min_isr: Option<u32>,
    /// Whether the output has `unclean.leader.election.enable=true`.
    pub is_unclean: bool,
    /// The described partitions, by their index. There is at least one.
    pub partitions: Vec<Partition>,
}

/// A described partition. Its leader, ISR and ELR are among its replicas.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Partition {
    /// The partition's number.
    pub index: u32,
    /// The partition's leader. `None` if it is offline.
    pub leader: Option<u32>,
    /// The replicas in the order of the assignment, with those that a reassignment adds.
    pub replicas: Vec<u32>,
    /// The in-sync replicas. For an offline partition, older brokers keep the last member.
    pub isr: Vec<u32>,
    /// The eligible leader replicas, which may become leader although they are not in the ISR (KIP-966).
    pub elr: Vec<u32>,
    /// The replicas that a reassignment adds.
    pub adding: Vec<u32>,
}

impl Cluster {
    pub(crate) fn partitions(&self) -> impl Iterator<Item = &Partition> {
        self.topics.iter().flat_map(|topic| &topic.partitions)
    }

    /// Returns the brokers that have a replica. The output names no others.
    pub(crate) fn brokers(&self) -> BTreeSet<u32> {
        let replicas = self.partitions().flat_map(|partition| &partition.replicas);
        replicas.copied().collect()
    }

    /// Returns the brokers that are assumed to be down, because none of their replicas is in sync.
    pub(crate) fn brokers_down(&self) -> BTreeSet<u32> {
        let mut down = BTreeSet::new();
        for partition in self.partitions() {
            // A replica that is being added is not in sync yet, which says nothing about its broker.
            down.extend(partition.replicas.iter().filter(|id| !partition.adding.contains(id)));
        }
        for partition in self.partitions().filter(|partition| partition.leader.is_some()) {
            partition.isr.iter().for_each(|id| _ = down.remove(id));
        }
        down
    }
}

impl Topic {
    /// Whether the output has all partitions of the topic.
    pub(crate) fn is_whole(&self) -> bool {
        self.partition_count == Some(self.partitions.len() as u32)
    }

    /// Returns whether a partition with a leader accepts writes with `acks=all`. `None` if that depends on a
    /// `min.insync.replicas` that the output lacks.
    pub(crate) fn accepts_writes(&self, state: &PartitionState) -> Option<bool> {
        let replicas = state.replicas.len();
        match self.min_isr {
            Some(min_isr) => Some(!state.is_under_min_isr(effective_min_isr(min_isr as usize, replicas))),
            None => (state.isr.len() == replicas).then_some(true),
        }
    }
}

impl Partition {
    /// The largest number of replicas, so that the index of each is a [`BrokerId`].
    pub(crate) const MAX_REPLICAS: usize = 64;

    /// Converts the partition to the state that the engine's controller would hold. A real cluster has more brokers
    /// than the engine allows, so each broker is replaced by its index in the replica list.
    pub(crate) fn state(&self) -> PartitionState {
        let list = |brokers: &[u32]| -> Arc<[BrokerId]> { brokers.iter().filter_map(|id| self.replica(*id)).collect() };
        let leader = self.leader.and_then(|id| self.replica(id));
        PartitionState {
            elr: list(&self.elr),
            adding: list(&self.adding),
            ..PartitionState::new(list(&self.replicas), list(&self.isr), leader)
        }
    }

    /// Returns the id that a broker has in [`Partition::state`], if it has a replica.
    pub(crate) fn replica(&self, broker: u32) -> Option<BrokerId> {
        let index = self.replicas.iter().position(|id| *id == broker)?;
        Some(BrokerId(index as u8))
    }

    /// Returns the broker behind an id of [`Partition::state`].
    pub(crate) fn broker(&self, replica: BrokerId) -> u32 {
        self.replicas[usize::from(replica.0)]
    }
}
