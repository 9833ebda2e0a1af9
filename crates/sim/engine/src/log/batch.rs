//! Batches: Kafka stores, sends and replicates records only in batches.

use super::records::Records;
use super::size::{NO_HEADER_BYTES, RECORD_BATCH_OVERHEAD, record_bytes};
use super::{
    BatchFormat, Codec, Content, CoordinatorRecord, DeadLetterHeaders, Marker, Payload, Record, RetryHeaders, Timestamp,
};
use crate::base::{Dictionary, Micros, NodeId, ProducerEpoch, ProducerId, Sequence};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::rc::Rc;

/// An immutable batch of records. The replicas of a partition, the retries of a producer and the clones of a `World`
/// share one instance.
///
/// Ordinary traffic has one or two records per batch, so the size of this struct decides the memory of a run.
#[derive(Debug, Clone, PartialEq)]
pub struct Batch {
    /// The producer, or the broker for a coordinator's records and a share group's dead letters.
    pub producer: NodeId,
    /// The number of records that the producer sent to this partition before this batch. Identifies the records,
    /// whatever happens to them. Not part of Kafka's format.
    pub ordinal: u32,
    // An `Option<BatchSequence>` would take ten bytes more.
    pub(super) has_sequence: bool,
    pub(super) producer_id: ProducerId,
    pub(super) producer_epoch: ProducerEpoch,
    pub(super) base_sequence: Sequence,
    /// The time of the first record's `send()`. Also that record's timestamp, unless the application has set one.
    pub base_timestamp_us: Micros,
    pub(super) records: Records,
    pub(super) size_bytes: u32,
    pub(super) plain_bytes: u32,
    pub(super) codec: Codec,
    pub(super) content: Content,
    pub(super) is_transactional: bool,
    pub(super) extras: Option<Box<Extras>>,
}

const _: () = assert!(size_of::<Batch>() <= 64, "a rarely used field belongs in `Extras`");

/// The rarely used fields of a batch, kept separately. Each list is empty or has one item per record.
#[derive(Debug, Clone, Default, PartialEq)]
pub(super) struct Extras {
    pub(super) coordinator_records: Vec<CoordinatorRecord>,
    pub(super) headers: Vec<RetryHeaders>,
    pub(super) dead_letter_headers: Vec<DeadLetterHeaders>,
    pub(super) timestamps: Vec<Timestamp>,
    /// The number of offsets, if it is not the number of records: for a marker, and after compaction.
    offsets: Option<u32>,
    /// When `send()` took the last record, if that record is packed or may be gone.
    pub(super) last_sent_us: Option<Micros>,
    /// Offsets relative to the batch, after compaction.
    offset_deltas: Vec<u32>,
    /// The largest timestamp, if it does not follow from the records: `LogAppendTime`, or all records are gone.
    timestamp: Option<Timestamp>,
    is_log_append_time: bool,
    is_control: bool,
    marker: Option<Marker>,
    delete_horizon: Option<Timestamp>,
    pub(super) payload: Option<Rc<Payload>>,
}

impl Extras {
    /// Whether all fields are empty, except `timestamps` and `coordinator_records`, which the compact form of a log can
    /// store.
    pub(super) fn has_only_packable_fields(&self) -> bool {
        // The pattern names each field, so a new one cannot be forgotten here.
        matches!(self, Self {
            coordinator_records: _,
            headers,
            dead_letter_headers,
            timestamps: _,
            offsets: None,
            last_sent_us: None,
            offset_deltas,
            timestamp: None,
            is_log_append_time: false,
            is_control: false,
            marker: None,
            delete_horizon: None,
            payload: None,
        } if headers.is_empty()
            && dead_letter_headers.is_empty()
            && offset_deltas.is_empty())
    }
}

/// The producer id and sequence number of a batch (KIP-98).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct BatchSequence {
    pub producer_id: ProducerId,
    pub epoch: ProducerEpoch,
    /// Sequence number of the first record.
    pub base: Sequence,
}

impl Batch {
    /// Creates an uncompressed batch without records.
    #[inline]
    pub(super) fn empty(producer: NodeId, sequence: Option<BatchSequence>, now: Micros) -> Self {
        let mut batch = Self {
            producer,
            ordinal: 0,
            has_sequence: false,
            producer_id: 0,
            producer_epoch: 0,
            base_sequence: 0,
            base_timestamp_us: now,
            records: Records::Plain(Box::default()),
            size_bytes: RECORD_BATCH_OVERHEAD,
            plain_bytes: RECORD_BATCH_OVERHEAD,
            codec: Codec::None,
            content: Content::default(),
            is_transactional: false,
            extras: None,
        };
        batch.set_sequence(sequence);
        batch
    }

    /// Creates the control batch with a transaction marker, as written by the broker `by`.
    pub fn of_marker(marker: Marker, by: NodeId, now: Micros) -> Rc<Self> {
        let sequence = BatchSequence {
            producer_id: marker.producer_id,
            epoch: marker.epoch,
            base: 0,
        };
        let extras = Extras {
            is_control: true,
            marker: Some(marker),
            // The marker takes one offset, although the batch lists no record.
            offsets: Some(1),
            ..Extras::default()
        };
        Rc::new(Self {
            size_bytes: Marker::BYTES,
            plain_bytes: Marker::BYTES,
            is_transactional: true,
            extras: Some(Box::new(extras)),
            ..Self::empty(by, Some(sequence), now)
        })
    }

    /// The producer id, epoch and first sequence number. `None` if the producer is not idempotent.
    #[inline]
    pub fn sequence(&self) -> Option<BatchSequence> {
        self.has_sequence.then_some(BatchSequence {
            producer_id: self.producer_id,
            epoch: self.producer_epoch,
            base: self.base_sequence,
        })
    }

    #[inline]
    fn set_sequence(&mut self, sequence: Option<BatchSequence>) {
        self.has_sequence = sequence.is_some();
        if let Some(sequence) = sequence {
            self.producer_id = sequence.producer_id;
            self.producer_epoch = sequence.epoch;
            self.base_sequence = sequence.base;
        }
    }

    /// The records, in order. A control batch has none, and neither has a batch that compaction has emptied.
    ///
    /// A real client's records are unpacked by this call, and take 24 bytes each from then on. To only count them, use
    /// [`Batch::len`].
    #[inline]
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// The records, in order. Unlike [`Batch::records`], this keeps no unpacked records in memory afterwards.
    pub(crate) fn peek_records(&self) -> Cow<'_, [Record]> {
        self.records.peek()
    }

    /// The records at these offsets, which are relative to the batch.
    #[must_use]
    pub(crate) fn records_at(&self, deltas: std::ops::Range<u32>) -> &[Record] {
        let index_of = |delta| self.index_of(delta).min(self.records.len());
        &self.records[index_of(deltas.start)..index_of(deltas.end)]
    }

    /// The contents of a coordinator's records, one per record; empty for other producers.
    pub fn coordinator_records(&self) -> &[CoordinatorRecord] {
        self.extras.as_ref().map_or(&[], |extras| &extras.coordinator_records)
    }

    /// The headers, one per record, if an application wrote any; otherwise empty.
    #[inline]
    pub fn headers(&self) -> &[RetryHeaders] {
        self.extras.as_ref().map_or(&[], |extras| &extras.headers)
    }

    /// The headers, one per record, if the batch holds dead letters of share groups; otherwise empty.
    pub fn dead_letter_headers(&self) -> &[DeadLetterHeaders] {
        self.extras.as_ref().map_or(&[], |extras| &extras.dead_letter_headers)
    }

    /// The reference to the batch's original bytes. `None` unless a real client has written the batch.
    #[inline]
    pub fn payload(&self) -> Option<&Payload> {
        self.extras.as_ref()?.payload.as_deref()
    }

    /// The time at which the broker appended the batch. `None` if the topic does not use `LogAppendTime`, or the batch
    /// is empty.
    pub fn log_append_time(&self) -> Option<Timestamp> {
        let is_log_append_time = self.extras.as_ref().is_some_and(|extras| extras.is_log_append_time);
        if !is_log_append_time || self.is_empty() {
            return None;
        }
        Some(self.max_timestamp())
    }

    /// Number of records.
    #[inline]
    pub fn len(&self) -> u32 {
        self.records.len() as u32
    }

    /// Whether the batch has no records.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The number of offsets that the batch spans: its record count before compaction, or 1 for a marker.
    #[inline]
    pub fn offsets(&self) -> u32 {
        let stored = self.extras.as_ref().and_then(|extras| extras.offsets);
        stored.unwrap_or_else(|| self.len())
    }

    /// Returns the offset of the record at `index`, relative to the batch. Differs from `index` only after compaction.
    #[inline]
    pub fn offset_delta(&self, index: usize) -> u32 {
        self.offset_deltas().get(index).map_or(index as u32, |delta| *delta)
    }

    #[inline]
    pub(super) fn index_of(&self, offset_delta: u32) -> usize {
        match self.offset_deltas() {
            [] => self.records.len().min(offset_delta as usize),
            deltas => deltas.partition_point(|delta| *delta < offset_delta),
        }
    }

    #[inline]
    fn offset_deltas(&self) -> &[u32] {
        self.extras.as_ref().map_or(&[], |extras| &extras.offset_deltas)
    }

    /// When `send()` took the record at that index.
    pub fn sent_us(&self, index: usize) -> Micros {
        self.base_timestamp_us + u64::from(self.records[index].timestamp_delta_us)
    }

    /// When `send()` took the last record, even if compaction has removed it since.
    #[inline]
    pub fn last_sent_us(&self) -> Micros {
        let stored = self.extras.as_ref().and_then(|extras| extras.last_sent_us);
        stored.unwrap_or_else(|| {
            let delta_us = self.records.last().map_or(0, |record| record.timestamp_delta_us);
            self.base_timestamp_us + u64::from(delta_us)
        })
    }

    /// The timestamp of the record at that index.
    pub fn timestamp_at(&self, index: usize) -> Timestamp {
        let appended = self.extras.as_ref().and_then(|extras| extras.timestamp);
        appended.unwrap_or_else(|| self.create_time_at(index))
    }

    /// The timestamp that the producer gave the record at that index, even if `LogAppendTime` has replaced it.
    pub fn create_time_at(&self, index: usize) -> Timestamp {
        let own = self.extras.as_ref().and_then(|extras| extras.timestamps.get(index));
        own.copied().unwrap_or_else(|| self.sent_us(index).cast_signed())
    }

    /// The timestamps that the producer gave the records, in order, even if `LogAppendTime` has replaced them.
    pub(crate) fn create_times(&self) -> impl Iterator<Item = Timestamp> {
        let own = self.extras.as_ref().map_or(&[][..], |extras| &extras.timestamps);
        let records = self.peek_records();
        (0..records.len()).map(move |index| {
            let sent_us = self.base_timestamp_us + u64::from(records[index].timestamp_delta_us);
            own.get(index).copied().unwrap_or(sent_us.cast_signed())
        })
    }

    /// The largest timestamp of the batch's records.
    #[inline]
    pub fn max_timestamp(&self) -> Timestamp {
        let own = |extras: &Extras| extras.timestamp.or(extras.timestamps.iter().max().copied());
        self.extras
            .as_deref()
            .and_then(own)
            .unwrap_or_else(|| self.last_sent_us().cast_signed())
    }

    /// Whether the application has set timestamps.
    pub(crate) fn has_own_timestamps(&self) -> bool {
        self.extras.as_ref().is_some_and(|extras| !extras.timestamps.is_empty())
    }

    /// The producer id, if the batch is a part of a transaction or ends one.
    #[inline]
    pub fn transaction(&self) -> Option<ProducerId> {
        if !self.is_transactional {
            return None;
        }
        self.sequence().map(|sequence| sequence.producer_id)
    }

    /// Whether this is a control batch. Consumers do not pass these to applications.
    #[inline]
    pub fn is_control(&self) -> bool {
        self.extras.as_ref().is_some_and(|extras| extras.is_control)
    }

    /// The marker of a control batch, until compaction removes it.
    pub fn marker(&self) -> Option<Marker> {
        self.extras.as_ref()?.marker
    }

    /// The time from which the cleaner may remove the batch's tombstones or marker (KIP-534). `None` until the cleaner
    /// sets it.
    pub fn delete_horizon(&self) -> Option<Timestamp> {
        self.extras.as_ref()?.delete_horizon
    }

    #[allow(missing_docs)] // A plain getter.
    pub fn codec(&self) -> Codec {
        self.codec
    }

    /// The batch's format, used for the parts when the batch is split. As in Kafka, the compression estimate is reset.
    pub fn format(&self) -> BatchFormat {
        BatchFormat {
            codec: self.codec,
            content: self.content,
            is_transactional: self.is_transactional,
            ..BatchFormat::default()
        }
    }

    /// Returns a clone of the batch, compressed with `codec`.
    pub(super) fn recompressed(&self, codec: Codec) -> Rc<Self> {
        let size_bytes = codec.bytes_of_records(self.content, self.plain_bytes, self.records.len());
        let same = self.clone();
        Rc::new(Self {
            size_bytes,
            codec,
            ..same
        })
    }

    /// Returns a clone of the batch whose records all have `now` as their `LogAppendTime`.
    pub(super) fn appended_at(&self, now: Timestamp) -> Rc<Self> {
        let mut batch = self.clone();
        let extras = batch.extras.get_or_insert_default();
        extras.timestamp = Some(now);
        extras.is_log_append_time = true;
        Rc::new(batch)
    }

    /// Returns the batch after compaction, with only the records at these indexes, and with its transaction marker only
    /// if `has_marker` (`MemoryRecords.buildRetainedRecordsInto`). Timestamps are stored relative to the delete
    /// horizon, so setting one can make the batch larger.
    pub(super) fn cleaned(
        &self,
        indexes: &[usize],
        has_marker: bool,
        delete_horizon: Option<Timestamp>,
        dictionary: &Dictionary,
    ) -> Rc<Self> {
        // The batch keeps its range of offsets. If no record is left, it also keeps its highest timestamp.
        let mut extras = Extras {
            offsets: Some(self.offsets()),
            last_sent_us: Some(self.last_sent_us()),
            timestamp: indexes.is_empty().then(|| self.max_timestamp()),
            is_control: self.is_control(),
            marker: if has_marker { self.marker() } else { None },
            delete_horizon,
            is_log_append_time: self.log_append_time().is_some(),
            payload: self.extras.as_ref().and_then(|extras| extras.payload.clone()),
            ..Extras::default()
        };

        let first_timestamp = indexes
            .first()
            .map_or(self.max_timestamp(), |first| self.timestamp_at(*first));
        let delta_ms = |timestamp: Timestamp| (timestamp - delete_horizon.unwrap_or(first_timestamp)) / 1000;
        let mut plain_bytes = RECORD_BATCH_OVERHEAD;
        if has_marker {
            // A marker is a record at offset delta 0, with a key of 4 bytes and a value of 6.
            plain_bytes += record_bytes(0, delta_ms(first_timestamp), Some(4), Some(6), NO_HEADER_BYTES);
        }

        // Copy what belongs to each kept record, and add up the new uncompressed size.
        for &index in indexes {
            let record = &self.records[index];
            let headers = self.headers().get(index);
            extras
                .coordinator_records
                .extend(self.coordinator_records().get(index).cloned());
            extras.headers.extend(headers);
            let dead_letter = self.dead_letter_headers().get(index);
            extras.dead_letter_headers.extend(dead_letter.cloned());
            let header_bytes = headers
                .map(|own| own.bytes)
                .or(dead_letter.map(DeadLetterHeaders::bytes));
            extras.timestamps.push(self.timestamp_at(index));
            extras.offset_deltas.push(self.offset_delta(index));
            plain_bytes += record_bytes(
                self.offset_delta(index),
                delta_ms(self.timestamp_at(index)),
                record.key.map(|key| dictionary.key_bytes(key)),
                Some(record.value_bytes),
                header_bytes.unwrap_or(NO_HEADER_BYTES),
            );
        }

        Rc::new(Self {
            records: Records::Plain(indexes.iter().map(|index| self.records[*index]).collect()),
            size_bytes: self.codec.bytes_of_records(self.content, plain_bytes, indexes.len()),
            plain_bytes,
            extras: Some(Box::new(extras)),
            ..*self
        })
    }

    /// Returns a clone of the batch with another sequence number, for an idempotent producer that has bumped its epoch
    /// (`MemoryRecordsBuilder.reopenAndRewriteProducerState`).
    pub(crate) fn renumbered(&self, sequence: Option<BatchSequence>) -> Rc<Batch> {
        let mut batch = self.clone();
        batch.set_sequence(sequence);
        Rc::new(batch)
    }

    /// Size in Kafka's message format v2, as it is sent and stored.
    #[inline]
    pub fn size_bytes(&self) -> u32 {
        self.size_bytes
    }

    /// The batch's uncompressed size.
    pub fn plain_bytes(&self) -> u32 {
        self.plain_bytes
    }
}

#[doc(hidden)]
impl Batch {
    /// For tests: a batch of producer 1 whose records are 100 bytes long and have the same key.
    pub fn sample(ordinal: u32, records: u32) -> Rc<Self> {
        let mut dictionary = Dictionary::default();
        let key = dictionary.key("k").unwrap();
        let (now, batch_size) = (0, u32::MAX);
        let mut builder = super::BatchBuilder::new(now, batch_size);
        for sequence in 1..=records {
            let record = Record {
                key: Some(key),
                subject: key,
                sequence,
                value: None,
                value_bytes: 100,
                timestamp_delta_us: 0,
            };
            assert!(builder.try_add(record, now, &dictionary));
        }
        builder.build(NodeId::Producer(1), ordinal, None)
    }
}
