//! A batch of a real client, kept for as long as its records are checked for duplicates.

use crate::base::{NodeId, PartitionId, ProducerEpoch, ProducerId, TopicId};
use crate::log::Batch;
use std::rc::Rc;

/// Identifies a batch by its partition and its digest. The retries of an idempotent producer have the same id.
pub(super) type WriteId = (PartitionId, u64);
/// Identifies a record's content by its topic, its client and its fingerprint.
pub(super) type Content = (TopicId, NodeId, u64);

/// A real client's batch with the fingerprints of its records. A log does not keep those, because they would take most
/// of a server's memory.
#[derive(Debug, Clone)]
pub(in crate::sim) struct RealWrite {
    pub(in crate::sim) partition: PartitionId,
    pub(in crate::sim) batch: Rc<Batch>,
    pub(in crate::sim) fingerprints: Rc<[u64]>,
}

impl RealWrite {
    pub(super) fn id(&self) -> WriteId {
        write_id(self.partition, &self.batch)
    }

    /// The write's records, each with its index in the batch.
    pub(super) fn contents(&self) -> impl Iterator<Item = (u32, Content)> {
        let content = |fingerprint: &u64| (self.partition.topic, self.batch.producer, *fingerprint);
        (0..).zip(self.fingerprints.iter().map(content))
    }

    /// The producer id and epoch of the write; `None` if the producer is not idempotent.
    pub(super) fn producer(&self) -> Option<(ProducerId, ProducerEpoch)> {
        self.batch.sequence().map(|own| (own.producer_id, own.epoch))
    }
}

pub(super) fn write_id(partition: PartitionId, batch: &Batch) -> WriteId {
    (partition, batch.payload().map_or(0, |payload| payload.digest))
}
