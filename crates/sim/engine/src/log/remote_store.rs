//! The remote store of tiered storage, which holds closed segments outside all brokers (KIP-405).
//!
//! The store models both Kafka's `RemoteStorageManager` and the list of segments in `__remote_log_metadata`. That list
//! is always up to date, and never fails.

use super::{LeaderEpochs, LogEntry, Segment};
use crate::base::{LeaderEpoch, Micros, Offset, PartitionId, ShortMap};
use partitura_format::table;
use std::rc::Rc;

table! {
    /// A kind of call that a broker makes to the remote store.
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

/// A closed segment that was copied to the remote store.
#[derive(Debug)]
pub struct RemoteSegment {
    /// The segment's metadata, as it was on the leader that uploaded it.
    pub segment: Segment,
    /// The offset after the segment.
    pub end: Offset,
    /// The segment's batches.
    pub entries: Vec<LogEntry>,
    /// The leader epochs of the log that the segment was copied from.
    pub(super) epochs: LeaderEpochs,
}

impl RemoteSegment {
    /// Returns the offset up to which this segment matches a log with these leader epochs and this log end offset.
    /// `None` if they share no batch, as after an unclean election
    /// (`RemoteLogManager.isRemoteSegmentWithinLeaderEpochs`).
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

    /// Whether the segment contains `offset`, written in the leader epoch `epoch`.
    pub(crate) fn has(&self, offset: Offset, epoch: Option<LeaderEpoch>) -> bool {
        (self.segment.base..self.end).contains(&offset) && self.epoch_at(offset) == epoch
    }

    /// Returns the leader epoch at `offset`. Prefers the batch's own epoch, because the uploading leader may have
    /// dropped the epochs before its log start offset.
    pub(super) fn epoch_at(&self, offset: Offset) -> Option<LeaderEpoch> {
        let index = self.entries.partition_point(|entry| entry.end_offset() <= offset);
        let entry = self.entries.get(index).filter(|entry| entry.base_offset <= offset);
        entry.map(|entry| entry.leader_epoch).or(self.epochs.at(offset))
    }
}

/// The remote store of tiered storage: the remote segments of all partitions. Its size has the same bound as the logs.
#[derive(Debug, Clone, Default)]
pub struct RemoteStore {
    /// The remote segments of each partition, ascending by base offset. Segments of different leaders can overlap.
    segments: ShortMap<PartitionId, Vec<Rc<RemoteSegment>>>,
    /// For each partition, the end offset of the remote segment that was deleted last.
    deleted_ends: ShortMap<PartitionId, Offset>,
    /// For each of [`StoreCall::ALL`], whether calls of that kind fail.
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

    /// The end offset of the partition's most recently deleted remote segment. `None` if none was deleted.
    pub fn deleted_end(&self, partition: PartitionId) -> Option<Offset> {
        self.deleted_ends.get(&partition).copied()
    }

    /// Whether calls of this kind to the remote store fail.
    pub fn refuses(&self, call: StoreCall) -> bool {
        self.refuses[call as usize]
    }

    /// Whether any kind of call to the remote store fails.
    pub fn has_fault(&self) -> bool {
        self.refuses.contains(&true)
    }

    /// Makes calls of this kind fail from now on, or all calls if `call` is `None`.
    pub(crate) fn refuse(&mut self, call: Option<StoreCall>) {
        match call {
            Some(call) => self.refuses[call as usize] = true,
            None => self.refuses = [true; 3],
        }
    }

    pub(crate) fn recover(&mut self) {
        self.refuses = [false; 3];
    }

    /// The latency of a read from the remote store.
    pub fn read_us(&self) -> Micros {
        self.read_us
    }

    pub(crate) fn set_read_time(&mut self, read_us: Micros) {
        self.read_us = read_us;
    }

    /// Finds the remote segment that contains `offset`, written in the leader epoch `epoch`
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
