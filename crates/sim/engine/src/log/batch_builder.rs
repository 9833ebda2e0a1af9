//! Builds a batch, record by record (`MemoryRecordsBuilder`).

use super::batch::Extras;
use super::records::Records;
use super::size::{
    NO_HEADER_BYTES, RECORD_BATCH_OVERHEAD, estimate_upper_bound, has_capacity_for, is_full, record_bytes, write_limit,
};
use super::{
    Batch, BatchSequence, Codec, CompressionEstimate, Content, CoordinatorRecord, DeadLetterHeaders, Record,
    RetryHeaders, Timestamp,
};
use crate::base::{Dictionary, KeyId, Micros, NodeId};
use std::rc::Rc;

/// How a producer writes its batches.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct BatchFormat {
    /// `compression.type`.
    pub codec: Codec,
    /// The kind of data in the values, which decides how well they compress.
    pub content: Content,
    /// The producer's estimate of the compression ratio.
    pub estimate: CompressionEstimate,
    /// Whether the batches belong to transactions.
    pub is_transactional: bool,
}

/// An open batch that still accepts records.
#[derive(Debug, Clone)]
pub struct BatchBuilder {
    base_timestamp_us: Micros,
    max_timestamp_us: Micros,
    records: Vec<Record>,
    extras: Option<Box<Extras>>,
    format: BatchFormat,
    /// The uncompressed size of the batch so far.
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
            extras: None,
            format: BatchFormat::default(),
            size_bytes: RECORD_BATCH_OVERHEAD,
            batch_size,
            write_limit: batch_size,
        }
    }

    /// Reserves space for that many records, which avoids moving the list while it grows.
    #[must_use]
    pub(crate) fn with_capacity_for(mut self, records: usize) -> Self {
        self.records.reserve_exact(records);
        self
    }

    /// Sets the format, before the first record.
    #[must_use]
    pub fn with_format(mut self, format: BatchFormat) -> Self {
        self.format = format;
        self
    }

    /// Returns the number of bytes that the record adds to the batch.
    #[inline(always)]
    fn record_size(&self, record: &Record, header_bytes: u32, delta_us: i64, dictionary: &Dictionary) -> u32 {
        record_bytes(
            self.count(),
            delta_us / 1000,
            record.key.map(|key| dictionary.key_bytes(key)),
            Some(record.value_bytes),
            header_bytes,
        )
    }

    /// Adds a record with the timestamp `now` if it fits; the first one always does
    /// (`MemoryRecordsBuilder.hasRoomFor`). Returns whether it was added.
    #[inline(always)]
    pub fn try_add(&mut self, record: Record, now: Micros, dictionary: &Dictionary) -> bool {
        // An earlier record may have a timestamp of its own. The batch then lists one for each record.
        if self.extras.is_some() {
            return self.try_add_with(record, (None, None), now, dictionary);
        }
        self.try_add_sized(record, NO_HEADER_BYTES, now, dictionary)
    }

    /// Like [`BatchBuilder::try_add`], with headers or with a timestamp of the application's choice. Either all records
    /// of a batch have headers or none.
    pub fn try_add_with(
        &mut self,
        record: Record,
        (headers, timestamp): (Option<RetryHeaders>, Option<Timestamp>),
        now: Micros,
        dictionary: &Dictionary,
    ) -> bool {
        let extras = self.extras.get_or_insert_default();
        let has_headers = !extras.headers.is_empty();
        if !self.records.is_empty() && has_headers != headers.is_some() {
            return false;
        }

        let has_timestamps = timestamp.is_some() || !extras.timestamps.is_empty();
        let timestamp = timestamp.unwrap_or(now.cast_signed());
        let base = self.base_timestamp_us.cast_signed();
        // A record's size depends on how far its timestamp is from that of the first record. That is the first in the
        // list, or else this record's if the batch is empty, or else the time of the first `send()`.
        let first = extras.timestamps.first().copied();
        let first = first.unwrap_or(if self.records.is_empty() { timestamp } else { base });
        let header_bytes = headers.map_or(NO_HEADER_BYTES, |headers| headers.bytes);
        let size = self.record_size(&record, header_bytes, timestamp - first, dictionary);
        if !self.try_push(record, (size, header_bytes), now, dictionary) {
            return false;
        }

        let extras = self.extras.get_or_insert_default();
        extras.headers.extend(headers);
        if has_timestamps {
            // The list has one timestamp per record, so earlier records without their own get the time of `send()`.
            let earlier = &self.records[extras.timestamps.len()..self.records.len() - 1];
            let sent = earlier.iter().map(|record| base + i64::from(record.timestamp_delta_us));
            extras.timestamps.extend(sent.chain([timestamp]));
        }
        true
    }

    /// Like [`BatchBuilder::try_add`], for a batch of dead letters that is built all at once.
    pub(crate) fn try_add_dead_letter(
        &mut self,
        record: Record,
        headers: &DeadLetterHeaders,
        dictionary: &Dictionary,
    ) -> bool {
        let fits = self.try_add_sized(record, headers.bytes(), self.base_timestamp_us, dictionary);
        if fits {
            self.extras
                .get_or_insert_default()
                .dead_letter_headers
                .push(headers.clone());
        }
        fits
    }

    /// Like [`BatchBuilder::try_add_with`], but takes only the size of the headers and does not store them. Inlined,
    /// because its caller runs once per record.
    #[inline(always)]
    fn try_add_sized(&mut self, record: Record, header_bytes: u32, now: Micros, dictionary: &Dictionary) -> bool {
        let delta_us = (now - self.base_timestamp_us).cast_signed();
        let size = self.record_size(&record, header_bytes, delta_us, dictionary);
        self.try_push(record, (size, header_bytes), now, dictionary)
    }

    /// Appends a record of `size` bytes, and returns whether it fits. The first record always does, and sets the
    /// batch's size limit.
    #[inline(always)]
    fn try_push(
        &mut self,
        mut record: Record,
        (size, header_bytes): (u32, u32),
        now: Micros,
        dictionary: &Dictionary,
    ) -> bool {
        debug_assert!(now >= self.max_timestamp_us, "records are added in the order of time");
        if self.records.is_empty() {
            self.open_for(record.key, record.value_bytes, header_bytes, dictionary);
        } else if !has_capacity_for(self.write_limit, self.size_bytes, self.count(), size) {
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
        if self.format.codec != Codec::None {
            // The next record counts with its full size, and those before it with their estimated size.
            self.write_limit = bound.saturating_add(self.format.estimate.plain_bytes_in(self.write_limit - bound));
        }
    }

    /// Sets the contents of a coordinator's records, one per record.
    #[must_use]
    pub(crate) fn with_coordinator_records(mut self, mut records: Vec<CoordinatorRecord>) -> Self {
        records.shrink_to_fit();
        self.extras.get_or_insert_default().coordinator_records = records;
        self
    }

    /// Number of records so far.
    pub fn count(&self) -> u32 {
        u32::try_from(self.records.len()).unwrap_or(u32::MAX)
    }

    /// Size so far without compression, in bytes.
    pub fn size_bytes(&self) -> u32 {
        self.size_bytes
    }

    /// Size so far as it would be sent, in bytes.
    pub(crate) fn compressed_bytes(&self) -> u32 {
        self.format
            .codec
            .bytes_of_records(self.format.content, self.size_bytes, self.records.len())
    }

    /// Whether the batch is full, so that not even a small record fits.
    pub fn is_full(&self) -> bool {
        is_full(self.write_limit, self.size_bytes, self.count())
    }

    /// Closes the batch.
    #[must_use]
    pub fn build(self, producer: NodeId, ordinal: u32, sequence: Option<BatchSequence>) -> Rc<Batch> {
        Rc::new(Batch {
            ordinal,
            // Copies the records, because shrinking the list in place would fragment the heap.
            records: Records::Plain(self.records.as_slice().into()),
            size_bytes: self.compressed_bytes(),
            plain_bytes: self.size_bytes,
            codec: self.format.codec,
            content: self.format.content,
            is_transactional: self.format.is_transactional,
            extras: self.extras,
            ..Batch::empty(producer, sequence, self.base_timestamp_us)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::SECOND;

    #[test]
    fn a_record_without_a_timestamp_behind_an_old_one_has_the_time_of_its_send() {
        let dictionary = Dictionary::default();
        let record = Record {
            key: None,
            ..Batch::sample(0, 1).records()[0]
        };
        let now = 60 * SECOND;
        let mut builder = BatchBuilder::new(now, u32::MAX);
        assert!(builder.try_add_with(record, (None, Some(0)), now, &dictionary));
        assert!(builder.try_add(record, now, &dictionary));

        let batch = builder.build(NodeId::Producer(1), 0, None);
        assert_eq!(batch.max_timestamp(), now.cast_signed());
    }
}
