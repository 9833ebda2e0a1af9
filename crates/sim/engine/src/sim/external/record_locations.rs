//! Locates the payload bytes of a real client's record that a picture shows.

use crate::base::{BrokerId, KeyId, Offset, PartitionId};
use crate::log::{Batch, PayloadId};
use crate::sim::World;

/// The location of a real client's record, in its partition and in the stored payloads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct RealRecordLocation {
    pub partition: PartitionId,
    pub offset: Offset,
    /// The id of the batch's payload bytes, and the record's offset delta in that batch.
    pub payload: (PayloadId, u32),
}

impl RealRecordLocation {
    /// Returns the location of the record at `index` in `batch`, or `None` if no real client wrote the batch.
    pub(super) fn new(partition: PartitionId, offset: Offset, batch: &Batch, index: usize) -> Option<Self> {
        Some(Self {
            partition,
            offset,
            payload: (batch.payload()?.id, batch.offset_delta(index)),
        })
    }
}

impl World {
    /// Locates the record at an offset of a broker's replica. `None` if there is no record, or if no real client wrote
    /// it.
    #[must_use]
    pub fn real_record_at(
        &self,
        partition: PartitionId,
        broker: BrokerId,
        offset: Offset,
    ) -> Option<RealRecordLocation> {
        let entry = self.replica_at(broker, partition)?.log().entries_from(offset).next()?;
        let (index, _) = entry.record_at(offset)?;
        RealRecordLocation::new(partition, offset, &entry.batch, index)
    }

    /// Locates the real client's record with that subject and sequence number in each topic of the setup. Scans the
    /// leaders' logs.
    #[must_use]
    pub fn find_real_records(&self, subject: KeyId, sequence: u32) -> Vec<RealRecordLocation> {
        let in_log = |partition: PartitionId| {
            let (_, log) = self.authoritative_replica(partition, self.image().partitions.get(&partition)?)?;
            log.entries_backwards().find_map(|entry| {
                let records = entry.batch.peek_records();
                let index = records
                    .iter()
                    .position(|record| (record.subject, record.sequence) == (subject, sequence))?;
                RealRecordLocation::new(partition, entry.offset_at(index), &entry.batch, index)
            })
        };
        let topics = self.topics();
        topics
            .filter_map(|topic| topic.topic_partitions().find_map(|(id, _)| in_log(id)))
            .collect()
    }
}
