//! Partitions that a failing record blocks, while the application keeps polling (Spring's `FailedRecordTracker`).

use crate::base::{Offset, PartitionId};
use crate::log::FailureWhy;

/// The records that block a partition, each with its offset, number of failed attempts and last failure. There is at
/// most one for each partition. Entries outlast a rebalance.
#[derive(Debug, Clone, Default)]
pub(super) struct BlockedPartitions {
    at: Vec<(PartitionId, Offset, u32, FailureWhy)>,
}

impl BlockedPartitions {
    /// Returns the number of failed attempts at a record and the last failure, or `None` if the record does not block
    /// its partition.
    pub(super) fn attempts(&self, partition: PartitionId, offset: Offset) -> Option<(u32, FailureWhy)> {
        let found = self.at.iter().find(|(p, o, ..)| (*p, *o) == (partition, offset));
        found.map(|(.., attempts, why)| (*attempts, *why))
    }

    /// The blocking records that cannot be deserialized, each as its partition and its offset.
    pub(super) fn unreadable(&self) -> impl Iterator<Item = (PartitionId, Offset)> {
        let unreadable = self.at.iter().filter(|(.., why)| *why == FailureWhy::Unreadable);
        unreadable.map(|(partition, offset, ..)| (*partition, *offset))
    }

    pub(super) fn failed(&mut self, partition: PartitionId, offset: Offset, attempts: u32, why: FailureWhy) {
        self.passed(partition);
        self.at.push((partition, offset, attempts, why));
    }

    /// Forgets the record that blocked the partition, because it was processed or given up.
    pub(super) fn passed(&mut self, partition: PartitionId) {
        self.at.retain(|(p, ..)| *p != partition);
    }
}
