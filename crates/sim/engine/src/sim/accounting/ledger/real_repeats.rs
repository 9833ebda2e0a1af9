//! Detects possible duplicates: records of a real client that equal an earlier record of their topic.
//!
//! A match is only a suspicion: a process may have sent the record again after a restart, or may have meant to send
//! both. Equal records within one batch or one transaction count as intended.

use super::real_retries::RetryTracker;
use super::real_write::{RealWrite, WriteId, write_id};
use crate::base::{Micros, Offset, PartitionId, SECOND, TopicId};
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
/// A write has failed for good once its partition has committed another that was sent this much later.
const OVERTAKEN_US: Micros = 600 * SECOND;
/// The time between two searches for such writes.
const FORGET_EVERY_US: Micros = 60 * SECOND;

/// A write that is not committed yet.
#[derive(Debug, Clone)]
struct UncommittedWrite {
    sent_us: Micros,
    fingerprints: Rc<[u64]>,
}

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
    /// The writes that are not committed yet, in two generations, the newer first.
    uncommitted: [BTreeMap<WriteId, UncommittedWrite>; 2],
    /// When the last committed write of each partition was sent.
    last_committed_sent_us: BTreeMap<PartitionId, Micros>,
    /// When the failed writes were last forgotten.
    forgotten_us: Micros,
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
    pub(in crate::sim) fn sent(&mut self, real: &RealWrite, acks: Acks, now: Micros) {
        if now >= self.forgotten_us + FORGET_EVERY_US {
            self.forgotten_us = now;
            self.forget_failed_writes();
        }
        if self.sent >= AWAITED {
            self.uncommitted[1] = std::mem::take(&mut self.uncommitted[0]);
            self.sent = 0;
        }
        self.sent += real.fingerprints.len();
        let write = self.uncommitted[0].entry(real.id()).or_insert(UncommittedWrite {
            sent_us: now,
            fingerprints: real.fingerprints.clone(),
        });
        // An idempotent producer may send the same write again.
        write.sent_us = now;
        if acks != Acks::None {
            self.retries.sent(real);
        }
    }

    /// Frees the writes that have failed for good. A server would otherwise grow with each fault.
    fn forget_failed_writes(&mut self) {
        for generation in &mut self.uncommitted {
            generation.retain(|(partition, _), write| {
                let last_us = self.last_committed_sent_us.get(partition);
                last_us.is_none_or(|last_us| *last_us < write.sent_us + OVERTAKEN_US)
            });
        }
        let may_commit = |id: &WriteId| self.uncommitted.iter().any(|generation| generation.contains_key(id));
        self.retries.forget_settled_records(may_commit);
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
        let Some(UncommittedWrite { sent_us, fingerprints }) =
            self.uncommitted.iter_mut().find_map(|map| map.remove(&id))
        else {
            return;
        };
        self.last_committed_sent_us.insert(partition, sent_us);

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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{KeyId, NodeId};
    use crate::log::{BatchArrival, Codec, ExternalBatch, ExternalRecord, PayloadId, RecordIdentity};

    const MINUTE: Micros = 60 * SECOND;

    /// A real client, and what is remembered of its writes.
    #[derive(Default)]
    struct Client {
        recent: RecentRecords,
        now: Micros,
        writes: u64,
    }

    impl Client {
        fn send(&mut self, partition: u16, value: &str) -> RealWrite {
            self.writes += 1;
            let external = ExternalBatch {
                payload: PayloadId(self.writes),
                sequence: None,
                is_transactional: false,
                codec: Codec::None,
                size_bytes: 100,
                plain_bytes: 100,
                base_timestamp_ms: 0,
                records: vec![ExternalRecord::new(None, Some(value.as_bytes()), 0)],
            };
            let arrival = BatchArrival {
                client: NodeId::External(1),
                now: self.now,
                start_ms: 0,
                is_unacknowledged: false,
            };
            let identify = |_: Option<&_>| RecordIdentity {
                subject: KeyId::FIRST,
                sequence: 0,
                is_other_key: false,
            };
            let write = RealWrite {
                partition: TopicId(0).partition_at(partition),
                batch: external.to_batch(arrival, identify),
                fingerprints: external.fingerprints(),
            };
            self.recent.sent(&write, Acks::All, self.now);
            write
        }

        fn send_in_vain(&mut self, partition: u16, value: &str) -> RealWrite {
            let write = self.send(partition, value);
            self.recent.retries.doubt(&write);
            write
        }

        fn commit(&mut self, write: &RealWrite) -> Vec<DuplicateKind> {
            let entry = LogEntry {
                base_offset: Offset(write.id().1),
                leader_epoch: 0,
                batch: write.batch.clone(),
            };
            let mut found = Vec::new();
            self.recent.commit(write.partition, &entry, |_, kind| found.push(kind));
            found
        }

        fn store(&mut self, partition: u16, value: &str) -> Vec<DuplicateKind> {
            let write = self.send(partition, value);
            self.recent.retries.acknowledged(&write);
            self.commit(&write)
        }

        /// Writes to partition 0 for an hour. Each minute, one record is given up, and one needs a retry.
        fn work_for_an_hour(&mut self) {
            for _ in 0..60 {
                self.now += MINUTE;
                self.send_in_vain(0, &format!("given up at {}", self.now));
                let retried = format!("retried at {}", self.now);
                self.send_in_vain(0, &retried);
                assert_eq!(self.store(0, &retried), []);
            }
        }

        fn entries(&self) -> usize {
            self.recent.uncommitted.iter().map(BTreeMap::len).sum::<usize>() + self.recent.retries.entries()
        }
    }

    #[test]
    fn the_memory_of_failed_writes_levels_off() {
        let mut client = Client::default();
        client.work_for_an_hour();
        let entries = client.entries();
        client.work_for_an_hour();
        assert_eq!(client.entries(), entries);
    }

    #[test]
    fn a_stored_record_waits_for_its_retry_however_late_that_is() {
        let mut client = Client::default();
        let first = client.send_in_vain(0, "order");
        assert_eq!(client.commit(&first), []);
        client.work_for_an_hour();
        assert_eq!(client.store(0, "order"), [DuplicateKind::Retry]);
    }

    #[test]
    fn a_write_is_remembered_while_its_partition_commits_nothing() {
        let mut client = Client::default();
        assert_eq!(client.store(1, "earlier"), []);
        let first = client.send_in_vain(1, "order");
        assert_eq!(client.store(0, "order"), []);
        client.work_for_an_hour();
        assert_eq!(client.commit(&first), [DuplicateKind::Retry]);
    }
}
