//! Batches: Kafka stores, sends and replicates records only in batches.

use super::size::{
    NO_HEADER_BYTES, RECORD_BATCH_OVERHEAD, estimate_upper_bound, has_room_for, is_full, record_bytes, write_limit,
};
use super::{GroupRecord, RetryHeaders};
use crate::base::{
    Dictionary, KeyId, LeaderEpoch, Micros, NodeId, Offset, ProducerEpoch, ProducerId, Sequence, ValueId,
};
use std::rc::Rc;

/// An immutable batch of records. The replicas of a partition, the retries of a producer and the clones of
/// a world share one.
#[derive(Debug, Clone)]
pub struct Batch {
    /// The producer, or the broker for a coordinator's records.
    pub producer: NodeId,
    /// Number of records that the producer sent to this partition before this batch. It identifies the records,
    /// whatever happens to them. Not part of Kafka's format.
    pub ordinal: u32,
    /// Sequence number of an idempotent producer.
    pub sequence: Option<BatchSequence>,
    /// Timestamp of the first record.
    pub base_timestamp_us: Micros,
    /// Timestamp of the last record.
    pub max_timestamp_us: Micros,
    records: Box<[Record]>,
    group_records: Box<[GroupRecord]>,
    headers: Box<[RetryHeaders]>,
    size_bytes: u32,
}

/// The producer id and sequence number of a batch (KIP-98).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct BatchSequence {
    /// The producer id.
    pub producer_id: ProducerId,
    /// The producer epoch.
    pub epoch: ProducerEpoch,
    /// Sequence number of the first record.
    pub base: Sequence,
}

impl Batch {
    /// The records, in order.
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// The contents of a group coordinator's records, one per record; empty for other producers.
    pub fn group_records(&self) -> &[GroupRecord] {
        &self.group_records
    }

    /// The headers, one per record, if an application wrote any; otherwise empty.
    pub fn headers(&self) -> &[RetryHeaders] {
        &self.headers
    }

    /// Number of records.
    pub fn len(&self) -> u32 {
        u32::try_from(self.records.len()).unwrap_or(u32::MAX)
    }

    /// Always `false`: a batch has at least one record. Clippy wants it beside `len`.
    pub fn is_empty(&self) -> bool {
        self.records.is_empty()
    }

    /// A copy with another sequence number, for an idempotent producer that has bumped
    /// its epoch (`MemoryRecordsBuilder.reopenAndRewriteProducerState`).
    pub fn renumbered(&self, sequence: Option<BatchSequence>) -> Rc<Batch> {
        let same = self.clone();
        Rc::new(Batch { sequence, ..same })
    }

    /// Uncompressed size in Kafka's message format v2.
    pub fn size_bytes(&self) -> u32 {
        self.size_bytes
    }
}

/// An open batch that still accepts records.
#[derive(Debug, Clone)]
pub struct BatchBuilder {
    base_timestamp_us: Micros,
    max_timestamp_us: Micros,
    records: Vec<Record>,
    group_records: Box<[GroupRecord]>,
    headers: Vec<RetryHeaders>,
    size_bytes: u32,
    batch_size: u32,
    write_limit: u32,
}

impl BatchBuilder {
    /// An empty batch that accepts up to `batch_size` bytes. `now` becomes its base timestamp.
    pub fn new(now: Micros, batch_size: u32) -> Self {
        Self {
            base_timestamp_us: now,
            max_timestamp_us: now,
            records: Vec::new(),
            group_records: Box::default(),
            headers: Vec::new(),
            size_bytes: RECORD_BATCH_OVERHEAD,
            batch_size,
            write_limit: batch_size,
        }
    }

    /// Reserves space for that many records, which avoids moving the list while it grows.
    #[must_use]
    pub fn with_room_for(mut self, records: usize) -> Self {
        self.records.reserve_exact(records);
        self
    }

    /// By how many bytes the record makes the batch larger.
    #[inline(always)]
    fn record_size(&self, record: &Record, header_bytes: u32, now: Micros, dictionary: &Dictionary) -> u32 {
        record_bytes(
            self.count(),
            i64::try_from((now - self.base_timestamp_us) / 1000).unwrap_or(i64::MAX),
            record.key.map(|key| dictionary.key_bytes(key)),
            Some(record.value_bytes),
            header_bytes,
        )
    }

    /// Adds a record with the timestamp `now` if it fits; the first one always does
    /// (`MemoryRecordsBuilder.hasRoomFor`). Returns whether it was added.
    pub fn try_add(&mut self, record: Record, now: Micros, dictionary: &Dictionary) -> bool {
        self.try_add_sized(record, NO_HEADER_BYTES, now, dictionary)
    }

    /// Like [`BatchBuilder::try_add`], with headers. Either all records of a batch have headers or none.
    pub fn try_add_with(
        &mut self,
        record: Record,
        headers: RetryHeaders,
        now: Micros,
        dictionary: &Dictionary,
    ) -> bool {
        let added = self.try_add_sized(record, headers.bytes, now, dictionary);
        if added {
            self.headers.push(headers);
        }
        added
    }

    /// The same with the size of the headers. Inlined, for the caller that runs once per record.
    #[inline(always)]
    pub(crate) fn try_add_sized(
        &mut self,
        mut record: Record,
        header_bytes: u32,
        now: Micros,
        dictionary: &Dictionary,
    ) -> bool {
        let size = self.record_size(&record, header_bytes, now, dictionary);
        if self.records.is_empty() {
            self.open_for(record.key, record.value_bytes, header_bytes, dictionary);
        } else if !has_room_for(self.write_limit, self.size_bytes, self.count(), size) {
            return false;
        }
        record.timestamp_delta_us = u32::try_from(now - self.base_timestamp_us).unwrap_or(u32::MAX);
        self.size_bytes = self.size_bytes.saturating_add(size);
        self.max_timestamp_us = now;
        self.records.push(record);
        true
    }

    /// Sets the size limit, which depends on the first record.
    #[cold]
    fn open_for(&mut self, key: Option<KeyId>, value_bytes: u32, header_bytes: u32, dictionary: &Dictionary) {
        let bound = estimate_upper_bound(
            key.map(|key| dictionary.key_bytes(key)),
            Some(value_bytes),
            header_bytes,
        );
        self.write_limit = write_limit(self.batch_size, bound);
    }

    /// Sets the contents of a group coordinator's records, one per record.
    #[must_use]
    pub fn with_group_records(mut self, group_records: Box<[GroupRecord]>) -> Self {
        self.group_records = group_records;
        self
    }

    /// Number of records so far.
    pub fn count(&self) -> u32 {
        u32::try_from(self.records.len()).unwrap_or(u32::MAX)
    }

    /// Size so far, in bytes.
    pub fn size_bytes(&self) -> u32 {
        self.size_bytes
    }

    /// Whether the batch is full, so that not even a small record fits.
    pub fn is_full(&self) -> bool {
        is_full(self.write_limit, self.size_bytes, self.count())
    }

    /// Closes the batch.
    #[must_use]
    pub fn build(self, producer: NodeId, ordinal: u32, sequence: Option<BatchSequence>) -> Rc<Batch> {
        Rc::new(Batch {
            producer,
            ordinal,
            sequence,
            base_timestamp_us: self.base_timestamp_us,
            max_timestamp_us: self.max_timestamp_us,
            // A copy: shrinking the list in place would leave many small holes in the heap.
            records: self.records.as_slice().into(),
            group_records: self.group_records,
            headers: self.headers.into(),
            size_bytes: self.size_bytes,
        })
    }
}

/// A batch in a log. The leader sets offset and epoch, and followers copy them.
#[derive(Debug, Clone)]
pub struct LogEntry {
    /// Offset of the first record.
    pub base_offset: Offset,
    /// The epoch of the leader that appended it.
    pub leader_epoch: LeaderEpoch,
    /// The batch.
    pub batch: Rc<Batch>,
}

impl LogEntry {
    /// The offset after its last record.
    pub fn end_offset(&self) -> Offset {
        self.base_offset + u64::from(self.batch.len())
    }
}

/// A record in a batch: 24 bytes, whatever the size of its value is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Record {
    /// The key, which selects the partition.
    pub key: Option<KeyId>,
    /// The topic of the record's content, with or without a key. Readers use it to detect lost order.
    pub subject: KeyId,
    /// 1-based sequence number within its subject, across producers.
    pub sequence: u32,
    /// The value's text, if the scenario or the user gave one.
    pub value: Option<ValueId>,
    /// Size of the value.
    pub value_bytes: u32,
    /// Time of `send()`, relative to the batch's base timestamp.
    pub timestamp_delta_us: u32,
}

#[cfg(test)]
impl Batch {
    /// A batch of producer 1 whose records are 100 bytes long and have the same key.
    pub(crate) fn sample(ordinal: u32, records: u32) -> Rc<Self> {
        let mut dictionary = Dictionary::default();
        let key = dictionary.key("k").unwrap();
        let mut builder = BatchBuilder::new(0, u32::MAX);
        for sequence in 1..=records {
            let record = Record {
                key: Some(key),
                subject: key,
                sequence,
                value: None,
                value_bytes: 100,
                timestamp_delta_us: 0,
            };
            assert!(builder.try_add(record, 0, &dictionary));
        }
        builder.build(NodeId::Producer(1), ordinal, None)
    }
}
