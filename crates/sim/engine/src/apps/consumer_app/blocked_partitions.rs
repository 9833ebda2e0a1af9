//! Partitions that a failing record blocks, while the application keeps polling (Spring's `FailedRecordTracker`).

use crate::base::{Offset, PartitionId};
use crate::log::FailureWhy;

/// The records that block a partition. There is at most one for each partition. Entries outlast a rebalance.
#[derive(Debug, Clone, Default)]
pub(super) struct BlockedPartitions {
    records: Vec<BlockingRecord>,
}

#[derive(Debug, Clone, Copy)]
struct BlockingRecord {
    partition: PartitionId,
    offset: Offset,
    attempts: u32,
    /// The cause of the last failure.
    why: FailureWhy,
}

impl BlockedPartitions {
    /// Returns the number of failed attempts at a record and the last failure, or `None` if the record does not block
    /// its partition.
    pub(super) fn attempts(&self, partition: PartitionId, offset: Offset) -> Option<(u32, FailureWhy)> {
        let mut records = self.records.iter();
        let record = records.find(|record| record.partition == partition && record.offset == offset)?;
        Some((record.attempts, record.why))
    }

    /// The blocking records that cannot be deserialized, each as its partition and its offset.
    pub(super) fn unreadable(&self) -> impl Iterator<Item = (PartitionId, Offset)> {
        let unreadable = self
            .records
            .iter()
            .filter(|record| record.why == FailureWhy::Unreadable);
        unreadable.map(|record| (record.partition, record.offset))
    }

    /// Notes that the record at `offset` blocks the partition, after that many failed `attempts`.
    pub(super) fn failed(&mut self, partition: PartitionId, offset: Offset, attempts: u32, why: FailureWhy) {
        self.passed(partition);
        self.records.push(BlockingRecord {
            partition,
            offset,
            attempts,
            why,
        });
    }

    /// Forgets the record that blocked the partition, because it was processed or given up.
    pub(super) fn passed(&mut self, partition: PartitionId) {
        self.records.retain(|record| record.partition != partition);
    }
}
