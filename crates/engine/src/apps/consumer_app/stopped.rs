//! Partitions that a failing record blocks, with `failure.policy=stop`.

use crate::base::{Offset, PartitionId};

/// For each blocked partition: the offset of the failing record, and the number of failed attempts. At most one entry
/// for each partition.
#[derive(Debug, Clone, Default)]
pub(super) struct Stopped {
    at: Vec<(PartitionId, Offset, u32)>,
}

impl Stopped {
    pub(super) fn attempts(&self, partition: PartitionId, offset: Offset) -> u32 {
        let here = |(p, o, _): &&(PartitionId, Offset, u32)| (*p, *o) == (partition, offset);
        self.at.iter().find(here).map_or(0, |(.., attempts)| *attempts)
    }

    pub(super) fn failed(&mut self, partition: PartitionId, offset: Offset, attempts: u32) {
        self.passed(partition);
        self.at.push((partition, offset, attempts));
    }

    /// Unblocks the partition, because its record was processed.
    pub(super) fn passed(&mut self, partition: PartitionId) {
        self.at.retain(|(p, ..)| *p != partition);
    }
}
