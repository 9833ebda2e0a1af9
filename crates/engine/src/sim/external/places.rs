//! Finds the bytes of a record that a picture shows.

use crate::base::{BrokerId, KeyId, Offset, PartitionId};
use crate::log::{Batch, PayloadId};
use crate::sim::World;

/// Where a real record is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RealRecordPlace {
    /// The record's partition.
    pub partition: PartitionId,
    /// The record's offset.
    pub offset: Offset,
    /// The bytes of its batch, and its place there.
    pub payload: (PayloadId, u32),
}

impl RealRecordPlace {
    /// `None` if no real client has written the batch.
    pub(super) fn new(partition: PartitionId, offset: Offset, batch: &Batch, index: usize) -> Option<Self> {
        Some(Self {
            partition,
            offset,
            payload: (batch.payload()?.id, batch.offset_delta(index)),
        })
    }
}

impl World {
    /// The real record at an offset of a broker's replica, if there is one.
    #[must_use]
    pub fn real_record_at(&self, partition: PartitionId, broker: BrokerId, offset: Offset) -> Option<RealRecordPlace> {
        let entry = self.replica_at(broker, partition)?.log().entries_from(offset).next()?;
        let (place, _) = entry.record_at(offset)?;
        RealRecordPlace::new(partition, offset, &entry.batch, place)
    }

    /// The real record with that subject and number in each topic that is drawn. Reads the leaders' logs.
    #[must_use]
    pub fn find_real_records(&self, subject: KeyId, sequence: u32) -> Vec<RealRecordPlace> {
        let in_log = |partition: PartitionId| {
            let (_, log) = self.authoritative_replica(partition, self.image().partitions.get(&partition)?)?;
            log.entries_backwards().find_map(|entry| {
                let records = entry.batch.peek_records();
                let index = records
                    .iter()
                    .position(|record| (record.subject, record.sequence) == (subject, sequence))?;
                RealRecordPlace::new(partition, entry.offset_at(index), &entry.batch, index)
            })
        };
        let topics = self.topics();
        topics
            .filter_map(|topic| topic.topic_partitions().find_map(|(id, _)| in_log(id)))
            .collect()
    }
}
