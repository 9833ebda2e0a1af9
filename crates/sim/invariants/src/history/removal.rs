//! Decides what retention, compaction and `delete-records` may remove from a partition. It uses the committed records,
//! the topic's settings and the storm's actions, and never a log's own start offset or cleaner progress.

use super::transactions::TransactionPart;
use partitura_engine::base::{GroupId, KeyId, MemberId, Micros, Offset, PartitionId};
use partitura_engine::log::{ConsumerGroupRecord, CoordinatorRecord, LogConfig, LogEntry, Record, Timestamp};
use std::collections::{BTreeMap, BTreeSet};

/// Tracks the keys, aborted batches, markers and tombstones of a partition, to decide which committed records may be
/// removed.
#[derive(Debug, Clone, Default)]
pub(crate) struct Removal {
    /// The last offset of each key, without records of open or aborted transactions.
    latest: BTreeMap<Key, Offset>,
    /// The base offsets of aborted batches.
    aborted: BTreeSet<Offset>,
    /// The base offsets of each transaction's batches, by the offset of the marker that ends the transaction.
    markers: BTreeMap<Offset, Vec<Offset>>,
    /// When each marker, and each batch with a tombstone, was committed. The cleaner cannot have seen it earlier.
    committed_us: BTreeMap<Offset, Micros>,
}

/// The key of a record, for compaction.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum Key {
    Text(KeyId),
    Offset(GroupId, PartitionId),
    /// The key of a whole group, transactional id or member. A record with this key also replaces the records of all
    /// its `Part` keys.
    Whole(GroupId, Option<MemberId>),
    /// The key of one kind of record of a consumer group, or of one of its members.
    Part(GroupId, Option<MemberId>, &'static str),
}

impl Key {
    /// Returns the compaction key of the record at `index` in the batch, or `None` if it has no key. In the internal
    /// topics, a `Whole` is a group, a member or a transactional id, and a `Part` is one kind of record about it.
    fn from_record(entry: &LogEntry, index: usize) -> Option<Self> {
        use CoordinatorRecord::{Consumer, GroupTombstone, Metadata, Offset, OffsetTombstone, Transaction};
        let Some(record) = entry.batch.coordinator_records().get(index) else {
            return entry.batch.records()[index].key.map(Self::Text);
        };
        Some(match record {
            Offset { group, partition, .. } | OffsetTombstone { group, partition } => {
                Self::Offset(group.clone(), *partition)
            }
            Metadata(metadata) => Self::Whole(metadata.group.clone(), None),
            GroupTombstone { group: id } | Transaction { id, .. } => Self::Whole(id.clone(), None),
            Consumer { group, record } => {
                let part = |member: Option<&MemberId>, kind| Self::Part(group.clone(), member.cloned(), kind);
                match record {
                    ConsumerGroupRecord::Epoch { .. } => part(None, "epoch"),
                    ConsumerGroupRecord::TargetEpoch { .. } => part(None, "target"),
                    ConsumerGroupRecord::Member { member, .. } => part(Some(member), "member"),
                    ConsumerGroupRecord::Target { member, .. } => part(Some(member), "target"),
                    ConsumerGroupRecord::Current { member, .. } => part(Some(member), "current"),
                    ConsumerGroupRecord::Removed { member } => Self::Whole(group.clone(), Some(member.clone())),
                }
            }
        })
    }
}

impl Removal {
    /// Records a batch that was committed at `now`. If the batch is a marker, `ended` is the part of the transaction
    /// that it ends.
    pub(super) fn note(&mut self, entry: &LogEntry, ended: Option<&TransactionPart>, now: Micros) {
        let batch = &entry.batch;
        // Markers and tombstones expire, and the cleaner cannot have seen them before they were committed.
        if batch.is_control() || batch.records().iter().any(Record::is_tombstone) {
            self.committed_us.insert(entry.base_offset, now);
        }
        // The keys of a transaction replace earlier records only once it commits.
        if batch.transaction().is_none() {
            self.note_keys(entry);
        }
        let Some((part, marker)) = ended.zip(batch.marker()) else {
            return;
        };
        let offsets = part.batches.iter().map(|entry| entry.base_offset);
        self.markers.insert(entry.base_offset, offsets.clone().collect());
        if marker.commit {
            part.batches.iter().for_each(|entry| self.note_keys(entry));
        } else {
            self.aborted.extend(offsets);
        }
    }

    fn note_keys(&mut self, entry: &LogEntry) {
        for (index, (offset, _)) in entry.records().enumerate() {
            if let Some(key) = Key::from_record(entry, index) {
                let latest = self.latest.entry(key).or_insert(Offset::ZERO);
                *latest = offset.max(*latest);
            }
        }
    }

    /// Whether the batch belongs to an aborted transaction.
    pub(crate) fn is_aborted(&self, entry: &LogEntry) -> bool {
        self.aborted.contains(&entry.base_offset)
    }

    /// The base offsets of the batches that this marker ends.
    pub(crate) fn ended_by(&self, marker: &LogEntry) -> &[Offset] {
        self.markers.get(&marker.base_offset).map_or(&[], Vec::as_slice)
    }

    /// Whether the cleaner may have removed the record at `index` in the batch (`Cleaner.shouldRetainRecord`). The
    /// record must be older than `min.compaction.lag.ms`, and be aborted, keyless, superseded or an expired tombstone.
    pub(crate) fn may_compact(&self, entry: &LogEntry, index: usize, log: &LogConfig, now: Micros) -> bool {
        let lag_us = log.min_compaction_lag_us;
        let is_young = lag_us > 0 && age(entry.batch.timestamp_at(index), now) < lag_us;
        if !log.cleanup.compact || is_young {
            return false;
        }
        let has_later_record = |key: &Key| self.latest.get(key).is_some_and(|at| *at > entry.offset_at(index));
        // A later record about a whole group or member, such as its tombstone, also replaces all its parts.
        let is_replaced = |key: Key| match &key {
            Key::Part(id, member, _) => {
                let wholes = [None, member.clone()].map(|member| Key::Whole(id.clone(), member));
                has_later_record(&key) || wholes.iter().any(has_later_record)
            }
            Key::Whole(id, Some(_)) => has_later_record(&key) || has_later_record(&Key::Whole(id.clone(), None)),
            _ => has_later_record(&key),
        };
        self.is_aborted(entry)
            || Key::from_record(entry, index).is_none_or(is_replaced)
            || entry.batch.records()[index].is_tombstone() && self.is_past_horizon(entry, log, now)
    }

    /// Whether `delete.retention.ms` may be over for this marker, or for the tombstones of this batch (KIP-534).
    pub(crate) fn is_past_horizon(&self, entry: &LogEntry, log: &LogConfig, now: Micros) -> bool {
        let committed_us = self.committed_us.get(&entry.base_offset);
        log.cleanup.compact && committed_us.is_some_and(|at| now - at >= log.delete_retention_us)
    }

    /// Whether retention may have deleted the batch (`UnifiedLog.deleteOldSegments`). `bytes_after` is the size of the
    /// log after the batch. A segment's age is that of its newest record that the cleaner has not removed.
    pub(super) fn may_delete(&self, entry: &LogEntry, bytes_after: u64, log: &LogConfig, now: Micros) -> bool {
        let batch = &entry.batch;
        let is_old = |timestamp| log.retention.0.is_some_and(|limit| age(timestamp, now) > limit);
        let is_gone = |index| is_old(batch.timestamp_at(index)) || self.may_compact(entry, index, log, now);
        let is_too_old = if batch.is_control() {
            is_old(batch.max_timestamp()) || self.is_past_horizon(entry, log, now)
        } else {
            (0..batch.records().len()).all(is_gone)
        };
        log.cleanup.delete && (is_too_old || log.retention_bytes.0.is_some_and(|limit| bytes_after >= limit))
    }
}

/// The age of a timestamp in µs; 0 for one in the future.
fn age(timestamp: Timestamp, now: Micros) -> Micros {
    now.saturating_add_signed(timestamp.saturating_neg())
}
