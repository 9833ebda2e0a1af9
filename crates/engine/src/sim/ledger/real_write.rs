//! A batch of a real client, for as long as its records are compared with others.

use crate::base::{NodeId, PartitionId, ProducerEpoch, ProducerId, TopicId};
use crate::log::Batch;
use std::rc::Rc;

/// A batch by its partition and its digest. The retries of an idempotent producer are the same write.
pub(super) type WriteId = (PartitionId, u64);
/// A record by its topic, its client and its fingerprint.
pub(super) type Content = (TopicId, NodeId, u64);

/// A batch with the fingerprints of its records. A log does not keep them: they would be most of a server's memory.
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

    /// The write's records, each with its place.
    pub(super) fn contents(&self) -> impl Iterator<Item = (u32, Content)> {
        let content = |fingerprint: &u64| (self.partition.topic, self.batch.producer, *fingerprint);
        (0..).zip(self.fingerprints.iter().map(content))
    }

    /// The write's producer, if that is idempotent.
    pub(super) fn producer(&self) -> Option<(ProducerId, ProducerEpoch)> {
        self.batch.sequence.map(|own| (own.producer_id, own.epoch))
    }
}

pub(super) fn write_id(partition: PartitionId, batch: &Batch) -> WriteId {
    (partition, batch.payload().map_or(0, |payload| payload.digest))
}
