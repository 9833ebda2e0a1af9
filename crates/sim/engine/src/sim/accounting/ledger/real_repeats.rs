//! Detects possible duplicates: records of a real client that equal an earlier record of their topic.
//!
//! A match is only a suspicion: a process may have sent the record again after a restart, or may have meant to send
//! both. Equal records within one batch or one transaction count as intended.

use super::real_retries::RetryTracker;
use super::real_write::{RealWrite, WriteId, write_id};
use crate::base::{Offset, PartitionId, TopicId};
use crate::log::{Batch, LogEntry, Timestamp};
use crate::trace::DuplicateKind;
use crate::wire::Acks;
use std::collections::{BTreeMap, HashMap};
use std::hash::{BuildHasherDefault, Hasher};
use std::rc::Rc;
use xxhash_rust::xxh3::xxh3_64_with_seed;

/// The minimum number of earlier records that a new record is compared with.
const KEPT: usize = 50_000;
/// The number of later records after which an uncommitted write may be forgotten, because it may never commit. It is
/// kept for at most twice as many.
const AWAITED: usize = 1_000_000;

/// The first occurrence among records with equal content.
#[derive(Debug, Clone, Copy)]
struct FirstOccurrence {
    partition: PartitionId,
    /// The base offset of the record's batch. It fits `u32`, because no partition gets four billion records.
    offset: u32,
    /// A hash that identifies the record's transaction, or else its batch.
    write: u64,
    timestamp: Timestamp,
    /// The largest timestamp among the equal records.
    latest: Timestamp,
}

/// The recent records of real clients, with which a new record is compared to detect duplicates.
#[derive(Debug, Clone, Default)]
pub(in crate::sim) struct RecentRecords {
    pub(in crate::sim) retries: RetryTracker,
    /// The record fingerprints of the writes that are not committed yet, in two generations, the newer first.
    uncommitted: [BTreeMap<WriteId, Rc<[u64]>>; 2],
    /// The number of records added to the newer generation of `uncommitted`.
    sent: usize,
    /// The recently committed records, in two generations, the newer first. The key is a hash of fingerprint and topic.
    /// A record whose timestamp differs from that of the first occurrence has a second entry, whose key also hashes
    /// that timestamp.
    ///
    /// These are hash maps because every record passes through them, and a B-tree took half of a server's time. Nothing
    /// depends on the order.
    committed: [HashMap<u64, FirstOccurrence, BuildHasherDefault<KeyAsHash>>; 2],
}

impl RecentRecords {
    /// Notes a batch that a client has sent.
    pub(in crate::sim) fn sent(&mut self, real: &RealWrite, acks: Acks) {
        if self.sent >= AWAITED {
            self.uncommitted[1] = std::mem::take(&mut self.uncommitted[0]);
            self.sent = 0;
        }
        self.sent += real.fingerprints.len();
        self.uncommitted[0]
            .entry(real.id())
            .or_insert(real.fingerprints.clone());
        if acks != Acks::None {
            self.retries.sent(real);
        }
    }

    /// Records a committed batch. Calls `found` for each record in it that duplicates an earlier one.
    pub(super) fn commit(
        &mut self,
        partition: PartitionId,
        entry: &LogEntry,
        mut found: impl FnMut(Offset, DuplicateKind),
    ) {
        let retried = self.retries.commit(partition, entry);
        retried.iter().for_each(|offset| found(*offset, DuplicateKind::Retry));
        let id = write_id(partition, &entry.batch);
        // Only the batches of real clients have fingerprints, which are hashes of their records' content. They are kept
        // from the send until now, in one of two generations.
        let Some(fingerprints) = self.uncommitted.iter_mut().find_map(|map| map.remove(&id)) else {
            return;
        };

        // Equal records within one write are intended. A write is a transaction, or else a batch. The `!` keeps a
        // batch's hash apart from that of a producer id and an epoch.
        let write = match entry.batch.sequence() {
            Some(own) if entry.batch.transaction().is_some() => hash(own.producer_id, own.epoch.into()),
            _ => hash(entry.base_offset.0, !u64::from(partition.index)),
        };
        for (index, (key, timestamp)) in contents(partition.topic, &entry.batch, &fingerprints).enumerate() {
            let own = FirstOccurrence {
                partition,
                offset: entry.base_offset.0 as u32,
                write,
                timestamp,
                latest: timestamp,
            };
            let offset = entry.offset_at(index);
            // A retry is reported above, but must be registered like any other record.
            if let Some(repeat) = self.compare(key, own)
                && !retried.contains(&offset)
            {
                found(offset, repeat);
            }
        }
    }

    /// Registers a record, and returns how it repeats a record of another write, if it does.
    fn compare(&mut self, key: u64, own: FirstOccurrence) -> Option<DuplicateKind> {
        let first = self.add(key, own);
        let twin = if first.timestamp == own.timestamp {
            first
        } else {
            self.add(hash(key, own.timestamp.cast_unsigned()), own)
        };
        if twin.write != own.write {
            return Some(DuplicateKind::SameTimestamp);
        }
        (first.write != own.write).then_some(DuplicateKind::NewTimestamp)
    }

    /// Registers a record under the hash `key`, and returns the first occurrence with that hash, which may be `own`.
    fn add(&mut self, key: u64, own: FirstOccurrence) -> FirstOccurrence {
        if self.committed[0].len() >= KEPT {
            self.committed.swap(0, 1);
            self.committed[0].clear();
        }
        let [newer, older] = &mut self.committed;
        let first = newer.entry(key).or_insert_with(|| *older.get(&key).unwrap_or(&own));
        first.latest = first.latest.max(own.timestamp);
        *first
    }

    /// Whether the topic has each of the batch's records, with the same timestamp or a later one.
    pub(in crate::sim) fn has_retry_of(&self, real: &RealWrite) -> bool {
        contents(real.partition.topic, &real.batch, &real.fingerprints).all(|(key, timestamp)| {
            let first = self.committed.iter().find_map(|map| map.get(&key));
            first.is_some_and(|first| first.latest >= timestamp)
        })
    }

    /// Forgets the records of a partition from an offset on, because its new leader does not have them.
    pub(super) fn truncate(&mut self, partition: PartitionId, to: Offset) {
        self.retries.truncate(partition, to);
        for map in &mut self.committed {
            map.retain(|_, first| first.partition != partition || to > u64::from(first.offset));
        }
    }
}

/// Returns a hash of topic and fingerprint, and the timestamp, for each record of a real client's batch.
fn contents(topic: TopicId, batch: &Batch, fingerprints: &[u64]) -> impl Iterator<Item = (u64, Timestamp)> {
    let of_topic = hash(topic.0.into(), 0);
    batch.create_times().enumerate().map_while(move |(index, timestamp)| {
        let fingerprint = fingerprints.get(batch.offset_delta(index) as usize)?;
        Some((fingerprint ^ of_topic, timestamp))
    })
}

fn hash(one: u64, other: u64) -> u64 {
    xxh3_64_with_seed([one, other].map(u64::to_le_bytes).as_flattened(), 0)
}

/// A pass-through hasher for keys that are hashes already.
#[derive(Default)]
struct KeyAsHash(u64);

impl Hasher for KeyAsHash {
    fn finish(&self) -> u64 {
        self.0
    }
    fn write(&mut self, bytes: &[u8]) {
        self.0 = xxh3_64_with_seed(bytes, self.0);
    }
    fn write_u64(&mut self, key: u64) {
        self.0 = key;
    }
}
