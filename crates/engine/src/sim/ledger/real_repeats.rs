//! Recognizes a record of a real client that is equal to an earlier one of its topic.
//!
//! That is only a suspicion: a process may have sent it again after a restart, or may have meant both. Equal records
//! of one batch or of one transaction are meant.

use super::real_retries::Retries;
use super::real_write::{RealWrite, WriteId, write_id};
use crate::base::{Offset, PartitionId, TopicId};
use crate::log::{Batch, LogEntry, Timestamp};
use crate::trace::Repeat;
use crate::wire::Acks;
use std::collections::{BTreeMap, HashMap};
use std::hash::{BuildHasherDefault, Hasher};
use std::rc::Rc;
use xxhash_rust::xxh3::xxh3_64_with_seed;

/// A record is compared with at least this many before it.
const KEPT: usize = 50_000;
/// A write may never be committed. So it is forgotten after this many later records, or up to twice as many.
const AWAITED: usize = 1_000_000;

/// The first of some equal records.
#[derive(Debug, Clone, Copy)]
struct First {
    partition: PartitionId,
    /// The base offset of its batch. No partition gets four billion records.
    offset: u32,
    /// Stands for its transaction, or else for its batch.
    write: u64,
    timestamp: Timestamp,
    /// The largest timestamp of all of them.
    latest: Timestamp,
}

/// The records that a new one is compared with.
#[derive(Debug, Clone, Default)]
pub(in crate::sim) struct RecentRecords {
    pub(in crate::sim) retries: Retries,
    /// The fingerprints of the writes that are not committed yet, the newer half first.
    uncommitted: [BTreeMap<WriteId, Rc<[u64]>>; 2],
    /// Number of the records that have come into the newer half.
    sent: usize,
    /// The last committed records, the newer half first. The key is a hash of fingerprint and topic. A record with
    /// another timestamp than the first has a second entry, whose key is a hash of that timestamp, too.
    ///
    /// Each record comes through here, and a B-tree took half of a server's time. Nothing depends on the order.
    committed: [HashMap<u64, First, BuildHasherDefault<KeyAsHash>>; 2],
}

impl RecentRecords {
    /// Notes a batch that a client has sent.
    pub(in crate::sim) fn sent(&mut self, real: &RealWrite, acks: Acks) {
        if self.sent >= AWAITED {
            (self.uncommitted[1], self.sent) = (std::mem::take(&mut self.uncommitted[0]), 0);
        }
        self.sent += real.fingerprints.len();
        self.uncommitted[0]
            .entry(real.id())
            .or_insert(real.fingerprints.clone());
        if acks != Acks::None {
            self.retries.sent(real);
        }
    }

    /// Notes a committed batch. Calls `found` for each record in it that repeats another.
    pub(super) fn commit(&mut self, partition: PartitionId, entry: &LogEntry, mut found: impl FnMut(Offset, Repeat)) {
        let retried = self.retries.commit(partition, entry);
        retried.iter().for_each(|offset| found(*offset, Repeat::Retry));
        let id = write_id(partition, &entry.batch);
        let Some(fingerprints) = self.uncommitted.iter_mut().find_map(|map| map.remove(&id)) else {
            return;
        };
        let write = match entry.batch.sequence.filter(|_| entry.batch.transaction().is_some()) {
            Some(own) => hash(own.producer_id, own.epoch.into()),
            None => hash(entry.base_offset, !u64::from(partition.index)),
        };
        for (index, (key, timestamp)) in contents(partition.topic, &entry.batch, &fingerprints).enumerate() {
            let own = First {
                partition,
                offset: entry.base_offset as u32,
                write,
                timestamp,
                latest: timestamp,
            };
            let (offset, equal) = (entry.offset_at(index), self.compare(key, own));
            if let Some(repeat) = equal.filter(|_| !retried.contains(&offset)) {
                found(offset, repeat);
            }
        }
    }

    fn compare(&mut self, key: u64, own: First) -> Option<Repeat> {
        let first = self.add(key, own);
        let twin = match first.timestamp == own.timestamp {
            true => first,
            false => self.add(hash(key, own.timestamp.cast_unsigned()), own),
        };
        if twin.write != own.write {
            return Some(Repeat::SameTimestamp);
        }
        (first.write != own.write).then_some(Repeat::NewTimestamp)
    }

    /// Returns the first record with that key, which may be this one.
    fn add(&mut self, key: u64, own: First) -> First {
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
            map.retain(|_, first| first.partition != partition || u64::from(first.offset) < to);
        }
    }
}

/// The key and the timestamp of each record of a real batch.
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

/// For keys that are hashes already.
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
