//! Recognizes a record that a real client has stored before.
//!
//! It has the key, the value and the timestamp of an earlier record of its topic. Some clients, such as kafkajs, give
//! each attempt a new timestamp. So equal key and value are enough if the client never learned that the earlier record
//! is stored. Equal records of one transaction are no repeat: its producer cannot store a retry twice.

use crate::base::{Offset, PartitionId, ProducerEpoch, ProducerId, TopicId};
use crate::log::{Batch, LogEntry, Timestamp};
use std::collections::BTreeMap;

/// A record by its topic, the hash of its key and value, and its timestamp.
type Content = (u64, TopicId, Timestamp);

/// The batch that has a record.
#[derive(Debug, Clone, Copy, Default)]
struct Place {
    partition: u16,
    base_offset: Offset,
    /// The producer, if it is idempotent.
    producer: Option<(ProducerId, ProducerEpoch)>,
    is_transactional: bool,
}

impl Place {
    /// Whether an equal record there comes from another write.
    fn is_apart_from(self, other: Self) -> bool {
        (self.partition, self.base_offset) != (other.partition, other.base_offset)
            && !(self.is_transactional && self.has_producer_of(other))
    }

    /// The broker recognizes the retries of an idempotent producer, as long as its epoch stays.
    fn has_producer_of(self, other: Self) -> bool {
        self.producer.is_some() && self.producer == other.producer
    }
}

/// The records that a new one is compared with.
#[derive(Debug, Clone, Default)]
pub(in crate::sim) struct RecentRecords {
    /// The last committed records.
    stored: Generations<Place>,
    /// The last records whose write has failed, or has had no response for long. Each has its place once it is known
    /// to be stored, so a retry is recognized however many other records have come since.
    unconfirmed: Generations<Option<Place>>,
}

/// A map that forgets its older half when it is full.
#[derive(Debug, Clone, Default)]
struct Generations<V>([BTreeMap<Content, V>; 2]);

impl<V> Generations<V> {
    /// At least this many entries are kept.
    const KEPT: usize = 50_000;

    fn insert(&mut self, content: Content, value: V) {
        if self.0[0].len() >= Self::KEPT {
            self.0[1] = std::mem::take(&mut self.0[0]);
        }
        self.0[0].insert(content, value);
    }

    fn get(&self, content: &Content) -> Option<&V> {
        self.0.iter().find_map(|map| map.get(content))
    }
}

impl RecentRecords {
    /// Notes a batch whose client has not learned whether it is stored.
    pub(in crate::sim) fn unconfirmed(&mut self, topic: TopicId, batch: &Batch) {
        for (_, content) in contents(topic, batch) {
            let known = self.unconfirmed.get(&content).copied().flatten();
            let place = known.or(self.stored.get(&content).copied());
            self.unconfirmed.insert(content, place);
        }
    }

    /// Notes that a client has learned where its batch is stored, also if an earlier answer was lost.
    pub(in crate::sim) fn confirm(&mut self, partition: PartitionId, base_offset: Offset, batch: &Batch) {
        let is_here = |there: Place| (there.partition, there.base_offset) == (partition.index, base_offset);
        for map in self.unconfirmed.0.iter_mut().filter(|map| !map.is_empty()) {
            for (_, last @ (fingerprint, topic, _)) in contents(partition.topic, batch) {
                let mut alike = map.range((fingerprint, topic, Timestamp::MIN)..=last).rev().take(100);
                if let Some((&content, _)) = alike.find(|(_, there)| there.is_some_and(is_here)) {
                    map.remove(&content);
                }
            }
        }
    }

    /// Notes a committed batch. Returns the offsets of the records in it that an earlier batch has.
    pub(in crate::sim) fn store(&mut self, partition: PartitionId, entry: &LogEntry) -> Vec<Offset> {
        let here = Place {
            partition: partition.index,
            base_offset: entry.base_offset,
            producer: entry.batch.sequence.map(|own| (own.producer_id, own.epoch)),
            is_transactional: entry.batch.transaction().is_some(),
        };
        let mut again = Vec::new();
        for (place, content) in contents(partition.topic, &entry.batch) {
            let is_equal = self.stored.get(&content).is_some_and(|there| there.is_apart_from(here));
            if self.take_unconfirmed(content, here) || is_equal {
                again.push(entry.offset_at(place));
            }
            if !is_equal {
                self.stored.insert(content, here);
            }
            if self.unconfirmed.get(&content).is_some() {
                self.unconfirmed.insert(content, Some(here));
            }
        }
        again
    }

    /// Whether the topic has key and value of each of the batch's records, with the same timestamp or a later one.
    pub(in crate::sim) fn has_retry_of(&self, topic: TopicId, batch: &Batch) -> bool {
        contents(topic, batch).all(|(_, first @ (fingerprint, ..))| {
            let later = || first..=(fingerprint, topic, Timestamp::MAX);
            self.stored.0.iter().any(|map| map.range(later()).next().is_some())
        })
    }

    /// Removes an unconfirmed record with that key and value that is stored in another batch, if there is one.
    fn take_unconfirmed(&mut self, (fingerprint, topic, _): Content, here: Place) -> bool {
        self.unconfirmed.0.iter_mut().filter(|map| !map.is_empty()).any(|map| {
            let alike = map.range((fingerprint, topic, Timestamp::MIN)..=(fingerprint, topic, Timestamp::MAX));
            // An application that writes the same key and value all the time must not make this slow.
            let is_first_try = |there: Place| there.is_apart_from(here) && !there.has_producer_of(here);
            let stored = alike.rev().take(100).find(|(_, there)| there.is_some_and(is_first_try));
            let first = stored.map(|(content, _)| *content);
            first.is_some_and(|content| map.remove(&content).is_some())
        })
    }

    /// Forgets the records of a partition from an offset on, because its new leader does not have them.
    pub(in crate::sim) fn truncate(&mut self, partition: PartitionId, to: Offset) {
        let is_gone = |content: &Content, there: Place| {
            content.1.partition_at(there.partition) == partition && there.base_offset >= to
        };
        for map in &mut self.stored.0 {
            map.retain(|content, there| !is_gone(content, *there));
        }
        for (content, there) in self.unconfirmed.0.iter_mut().flatten() {
            there.take_if(|there| is_gone(content, *there));
        }
    }
}

/// The records of a real batch, each with its place.
fn contents(topic: TopicId, batch: &Batch) -> impl Iterator<Item = (usize, Content)> {
    (0..batch.records().len()).filter_map(move |place| {
        let fingerprint = *batch.payload()?.fingerprints.get(batch.offset_delta(place) as usize)?;
        Some((place, (fingerprint, topic, batch.create_time_at(place))))
    })
}
