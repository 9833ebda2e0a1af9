//! Replicas that a person has placed by hand.

use super::{BrokerId, BrokerIds};

/// The ids of the brokers of each partition, the preferred leader first (`kafka-topics --replica-assignment`). Empty if
/// the controller places them.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ReplicaAssignment(pub Vec<Vec<u32>>);

impl ReplicaAssignment {
    /// The replicas of a topic with that many partitions and copies. `None` if this does not fit it, or its brokers.
    #[must_use]
    pub fn replicas(&self, partitions: u16, copies: u8, ids: &BrokerIds, brokers: u8) -> Option<Vec<Vec<BrokerId>>> {
        let fits = self.0.len() == usize::from(partitions) && self.0.iter().all(|own| own.len() == usize::from(copies));
        let places = |own: &Vec<u32>| own.iter().map(|id| ids.find(*id, brokers).ok()).collect();
        fits.then(|| self.0.iter().map(places).collect())?
    }
}
