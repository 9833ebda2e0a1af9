//! A manual replica assignment.

use super::{BrokerId, BrokerIds};

/// A manual replica assignment: the broker ids of each partition, with the preferred leader first
/// (`kafka-topics --replica-assignment`). Empty if the controller assigns the replicas.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ReplicaAssignment(pub Vec<Vec<u32>>);

impl ReplicaAssignment {
    /// Returns the replicas of each partition. `None` if the assignment does not match the partition count or the
    /// replication factor, or names an unknown broker.
    #[must_use]
    pub fn replicas(
        &self,
        partitions: u16,
        replication_factor: u8,
        ids: &BrokerIds,
        brokers: u8,
    ) -> Option<Vec<Vec<BrokerId>>> {
        let fits = self.0.len() == usize::from(partitions)
            && self.0.iter().all(|list| list.len() == usize::from(replication_factor));
        if !fits {
            return None;
        }
        // The lists have `node.id`s, which `ids` maps to the first `brokers` brokers of the simulation.
        let to_brokers = |list: &Vec<u32>| list.iter().map(|id| ids.find(*id, brokers).ok()).collect();
        self.0.iter().map(to_brokers).collect()
    }
}
