//! Tracks the send attempts of each record of a real client, to detect when two of them are stored.
//!
//! A record is in doubt once its client has got an error for it, or no response. The next record of that client with
//! the same fingerprint is its retry. Timestamps are ignored, because kafkajs gives each attempt a new one.

use super::real_write::{Content, RealWrite, WriteId, write_id};
use crate::base::{Offset, PartitionId, ProducerEpoch, ProducerId};
use crate::log::LogEntry;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

/// The id shared by a record whose outcome is in doubt and all its retries.
type RecordNumber = u64;

/// Tracks the writes that real clients may retry, and the retries that they have sent.
#[derive(Debug, Clone, Default)]
pub(in crate::sim) struct RetryTracker {
    /// The writes without an acknowledgement.
    open: Bounded<WriteId, OpenWrite>,
    /// The records that wait for their retry, each with its producer if that is idempotent.
    in_doubt: Bounded<(Content, RecordNumber), Option<(ProducerId, ProducerEpoch)>>,
    /// The record number of each send attempt, by its write and the record's index in that write.
    attempts: Bounded<(WriteId, u32), RecordNumber>,
    /// The partition and base offset of the batch with the first committed attempt of each record.
    stored: Bounded<RecordNumber, (PartitionId, Offset)>,
    last_number: RecordNumber,
}

#[derive(Debug, Clone, Copy, Default)]
struct OpenWrite {
    committed_at: Option<Offset>,
    is_in_doubt: bool,
}

impl RetryTracker {
    /// Records a batch that a client has sent and expects a response for, and matches its records to those that await a
    /// retry.
    pub(super) fn sent(&mut self, real: &RealWrite) {
        let id = real.id();
        // A known write was resent unchanged, so its records no longer await a retry.
        if let Some(write) = self.open.get_mut(&id) {
            if std::mem::take(&mut write.is_in_doubt) {
                self.end_doubt(real);
            }
            return;
        }
        self.open.insert(id, OpenWrite::default());

        let topic = real.partition.topic;
        let client = real.batch.producer;
        // `in_doubt` has the records that await a retry, keyed by `((topic, client, fingerprint), record number)`. Stop
        // if this client has none.
        let of_client = ((topic, client, 0), 0)..=((topic, client, u64::MAX), u64::MAX);
        if self.in_doubt.range(of_client).next().is_none() {
            return;
        }

        let producer = real.producer();
        for (index, content) in real.contents() {
            // An idempotent producer retries with the same sequence numbers, so other numbers in its epoch mean other
            // records. The limit of 100 is for a producer that writes the same value all the time.
            let mut alike = self.in_doubt.range((content, 0)..=(content, u64::MAX)).take(100);
            let first = alike.find(|(_, other)| producer.is_none() || **other != producer);
            let first = first.map(|(key, _)| *key);
            drop(alike);
            // This is another attempt to send the oldest such record, so it shares its number.
            if let Some(key @ (_, number)) = first {
                self.in_doubt.remove(&key);
                self.attempts.insert((id, index), number);
            }
        }
    }

    /// Marks the records of a batch as in doubt, because its client has got an error for it, or no response. A later
    /// record with the same content is then taken for a retry.
    pub(in crate::sim) fn doubt(&mut self, real: &RealWrite) {
        let id = real.id();
        let Some(write) = self.open.get_mut(&id).filter(|write| !write.is_in_doubt) else {
            return;
        };
        write.is_in_doubt = true;
        let committed_at = write.committed_at;
        for (index, content) in real.contents() {
            // All attempts to send one record share a number. A record gets it when it is first in doubt.
            let number = self.attempts.get(&(id, index)).copied().unwrap_or_else(|| {
                self.last_number += 1;
                self.attempts.insert((id, index), self.last_number);
                // If the batch was stored after all, a retry will be a duplicate.
                if let Some(offset) = committed_at {
                    self.stored.insert(self.last_number, (real.partition, offset));
                }
                self.last_number
            });
            self.in_doubt.insert((content, number), real.producer());
        }
    }

    /// Records an acknowledgement. The batch's records are then no longer in doubt, but only for an idempotent
    /// producer. Any other may have timed out before a late response, and may still send them again.
    pub(in crate::sim) fn acknowledged(&mut self, real: &RealWrite) {
        let id = real.id();
        if self.open.remove(&id).is_some_and(|write| write.is_in_doubt) && real.producer().is_some() {
            self.end_doubt(real);
        }
    }

    /// Clears the doubt about a write that an idempotent producer has resent unchanged or had acknowledged. An equal
    /// record that came in between was then not a retry of it.
    fn end_doubt(&mut self, real: &RealWrite) {
        let id = real.id();
        for (index, content) in real.contents() {
            if let Some(&number) = self.attempts.get(&(id, index))
                && self.in_doubt.remove(&(content, number)).is_none()
            {
                self.attempts.remove(&(id, index));
            }
        }
    }

    /// Notes a committed batch. Returns the offsets of its records that another attempt has stored, too.
    pub(super) fn commit(&mut self, partition: PartitionId, entry: &LogEntry) -> BTreeSet<Offset> {
        let id = write_id(partition, &entry.batch);
        let mut again = BTreeSet::new();
        if let Some(write) = self.open.get_mut(&id) {
            write.committed_at = Some(entry.base_offset);
        }
        for ((_, index), number) in self.attempts.range((id, 0)..=(id, u32::MAX)) {
            match self.stored.get(number) {
                Some(_) => _ = again.insert(entry.base_offset + u64::from(*index)),
                None => self.stored.insert(*number, (partition, entry.base_offset)),
            }
        }
        again
    }

    /// Forgets each record that cannot become a duplicate any more. One can while it has an attempt under way, or is stored
    /// and waits for a retry. `may_commit` tells whether a write may still be committed.
    pub(super) fn forget_settled_records(&mut self, may_commit: impl Fn(&WriteId) -> bool) {
        let awaits_response = |id: &WriteId| self.open.get(id).is_some_and(|write| !write.is_in_doubt);
        let under_way = self
            .attempts
            .iter()
            .filter(|((id, _), _)| may_commit(id) || awaits_response(id));
        let in_doubt = self.in_doubt.iter().map(|((_, number), _)| number);
        let unsettled: BTreeSet<RecordNumber> = under_way
            .map(|(_, number)| number)
            .chain(in_doubt.filter(|number| self.stored.get(number).is_some()))
            .copied()
            .collect();

        self.in_doubt.retain(|(_, number), _| unsettled.contains(number));
        self.attempts.retain(|_, number| unsettled.contains(number));
        self.stored.retain(|number, _| unsettled.contains(number));
        let has_attempts = |id: WriteId| self.attempts.range((id, 0)..=(id, u32::MAX)).next().is_some();
        self.open.retain(|id, write| !write.is_in_doubt || has_attempts(*id));
    }

    #[cfg(test)]
    pub(super) fn entries(&self) -> usize {
        self.open.iter().count()
            + self.in_doubt.iter().count()
            + self.attempts.iter().count()
            + self.stored.iter().count()
    }

    /// Forgets the records of a partition from an offset on, because its new leader does not have them.
    pub(super) fn truncate(&mut self, partition: PartitionId, to: Offset) {
        self.stored
            .retain(|_, (there, offset)| *there != partition || *offset < to);
        for ((there, _), write) in self.open.0.iter_mut().flatten() {
            write
                .committed_at
                .take_if(|offset| *there == partition && *offset >= to);
        }
    }
}

/// A map that forgets its older half when it is full.
#[derive(Debug, Clone)]
struct Bounded<K, V>([BTreeMap<K, V>; 2]);

impl<K, V> Default for Bounded<K, V> {
    fn default() -> Self {
        Self(Default::default())
    }
}

impl<K: Ord + Copy, V> Bounded<K, V> {
    /// At least this many entries are kept.
    const KEPT: usize = 100_000;

    /// Inserts an entry whose key must not be in the map yet.
    fn insert(&mut self, key: K, value: V) {
        if self.0[1].len() >= Self::KEPT {
            self.0[0] = std::mem::take(&mut self.0[1]);
        }
        self.0[1].insert(key, value);
    }

    fn get(&self, key: &K) -> Option<&V> {
        self.0.iter().find_map(|map| map.get(key))
    }

    fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        self.0.iter_mut().find_map(|map| map.get_mut(key))
    }

    fn remove(&mut self, key: &K) -> Option<V> {
        self.0.iter_mut().find_map(|map| map.remove(key))
    }

    fn retain(&mut self, keep: impl Fn(&K, &V) -> bool) {
        for map in &mut self.0 {
            map.retain(|key, value| keep(key, value));
        }
    }

    fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.0.iter().flatten()
    }

    /// Returns the entries in a range of keys, those of the older half first.
    fn range(&self, keys: RangeInclusive<K>) -> impl Iterator<Item = (&K, &V)> {
        self.0.iter().flat_map(move |map| map.range(keys.clone()))
    }
}
