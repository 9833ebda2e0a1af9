//! The remote store of tiered storage: copies of closed segments, outside all brokers (KIP-405).
//!
//! It stands for Kafka's `RemoteStorageManager` and for its list of segments in `__remote_log_metadata`. The list is
//! always up to date, and never fails.

use super::{LeaderEpochs, LogEntry, Segment};
use crate::base::{LeaderEpoch, Micros, Offset, PartitionId, ShortMap};
use partitura_format::table;
use std::rc::Rc;

table! {
    /// What a broker asks of the store.
    #[derive(Hash)]
    pub enum StoreCall {
        /// Stores a segment.
        Write = "write",
        /// Returns records of a segment, or its leader epochs and producers.
        Read = "read",
        /// Deletes a segment.
        Delete = "delete",
    }
}

/// A copy of a closed segment.
#[derive(Debug)]
pub struct RemoteSegment {
    /// The segment as its leader had it.
    pub segment: Segment,
    /// The offset after it.
    pub end: Offset,
    /// The segment's batches.
    pub entries: Vec<LogEntry>,
    /// The leader epochs of that leader's log.
    pub(super) epochs: LeaderEpochs,
}

impl RemoteSegment {
    /// The offset up to which a log with these epochs and this end has the same batches. `None` if it shares none,
    /// as after an unclean election (`RemoteLogManager.isRemoteSegmentWithinLeaderEpochs`).
    pub(super) fn shared_end(&self, epochs: &LeaderEpochs, log_end: Offset) -> Option<Offset> {
        let is_shared = |entry: &LogEntry| {
            let end = epochs.end_offset_for(entry.leader_epoch, log_end);
            end.is_some_and(|end| end.epoch == entry.leader_epoch && entry.end_offset() <= end.end_offset)
        };
        match self.entries.iter().rposition(is_shared) {
            Some(index) if index + 1 < self.entries.len() => Some(self.entries[index].end_offset()),
            None if !self.entries.is_empty() => None,
            // Compaction may have left a gap at the end, or no batch at all.
            _ => Some(self.end.min(log_end)),
        }
    }

    /// Whether it has that offset from a leader of that epoch.
    pub(crate) fn has(&self, offset: Offset, epoch: Option<LeaderEpoch>) -> bool {
        (self.segment.base..self.end).contains(&offset) && self.epoch_at(offset) == epoch
    }

    /// The segment's leader may have forgotten the epochs before its log start offset, so the batch itself counts
    /// first.
    pub(super) fn epoch_at(&self, offset: Offset) -> Option<LeaderEpoch> {
        let index = self.entries.partition_point(|entry| entry.end_offset() <= offset);
        let entry = self.entries.get(index).filter(|entry| entry.base_offset <= offset);
        entry.map(|entry| entry.leader_epoch).or(self.epochs.at(offset))
    }
}

/// The store. Its size is bounded as that of the logs.
#[derive(Debug, Clone, Default)]
pub struct RemoteStore {
    /// Ascending by base offset. Segments of different leaders can overlap.
    segments: ShortMap<PartitionId, Vec<Rc<RemoteSegment>>>,
    /// The end of the segment that was deleted last.
    deleted_ends: ShortMap<PartitionId, Offset>,
    /// Whether it refuses each of [`StoreCall::ALL`].
    refuses: [bool; 3],
    read_us: Micros,
}

impl RemoteStore {
    pub(crate) fn new(read_us: Micros) -> Self {
        Self {
            read_us,
            ..Self::default()
        }
    }

    /// The segments of a partition, ascending by base offset.
    pub fn segments(&self, partition: PartitionId) -> &[Rc<RemoteSegment>] {
        self.segments.get(&partition).map_or(&[], Vec::as_slice)
    }

    /// Size of the segments of a partition.
    pub fn bytes(&self, partition: PartitionId) -> u64 {
        let all = self.segments(partition).iter();
        all.map(|remote| u64::from(remote.segment.bytes)).sum()
    }

    /// The offset after the segment of a partition that was deleted last; `None` if none was.
    pub fn deleted_end(&self, partition: PartitionId) -> Option<Offset> {
        self.deleted_ends.get(&partition).copied()
    }

    /// Whether such calls fail.
    pub fn refuses(&self, call: StoreCall) -> bool {
        self.refuses[call as usize]
    }

    /// Whether any call fails.
    pub fn has_fault(&self) -> bool {
        self.refuses.contains(&true)
    }

    /// Lets such calls fail from now on; `None` for all.
    pub(crate) fn refuse(&mut self, call: Option<StoreCall>) {
        match call {
            Some(call) => self.refuses[call as usize] = true,
            None => self.refuses = [true; 3],
        }
    }

    pub(crate) fn recover(&mut self) {
        self.refuses = [false; 3];
    }

    /// How long a read takes.
    pub fn read_us(&self) -> Micros {
        self.read_us
    }

    pub(crate) fn set_read_time(&mut self, read_us: Micros) {
        self.read_us = read_us;
    }

    /// The segment with the record at an offset that a leader of that epoch wrote
    /// (`RemoteLogMetadataManager.remoteLogSegmentMetadata`).
    pub(crate) fn find(
        &self,
        partition: PartitionId,
        offset: Offset,
        epoch: Option<LeaderEpoch>,
    ) -> Option<Rc<RemoteSegment>> {
        let mut all = self.segments(partition).iter();
        all.rfind(|remote| remote.has(offset, epoch)).cloned()
    }

    pub(crate) fn add(&mut self, partition: PartitionId, remote: RemoteSegment) {
        let all = self.segments.or_default(partition);
        let index = all.partition_point(|other| other.segment.base <= remote.segment.base);
        all.insert(index, Rc::new(remote));
    }

    pub(crate) fn remove(&mut self, partition: PartitionId, remote: &Rc<RemoteSegment>) {
        let all = self.segments.or_default(partition);
        all.retain(|other| !Rc::ptr_eq(other, remote));
        self.deleted_ends.insert(partition, remote.end);
    }
}
