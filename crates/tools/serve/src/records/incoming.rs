//! Checks the batch of a real client, and reads what the engine needs of it (`ProduceRequest.validateRecords`,
//! `LogValidator`).

use super::codec::{UnpackError, unpack};
use super::header::{BatchHeader, HeaderError};
use super::record::RecordBytes;
use crate::ServeLimits;
use kafka_protocol::ResponseError;
use partitura_engine::log::{BatchSequence, ExternalBatch, ExternalRecord, PayloadId};

/// The headers that differ between attempts to send the same record, and so are ignored when records are compared:
/// those of W3C Trace Context and Zipkin, and the id that Debezium generates at each start.
const HEADERS_OF_ATTEMPT: [&[u8]; 4] = [b"traceparent", b"tracestate", b"b3", b"__debezium.context.runId"];

/// The error with which the gateway rejects a batch before it reaches the broker.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct BatchRefusal {
    pub(crate) error: ResponseError,
    pub(crate) message: String,
}

impl BatchRefusal {
    pub(crate) fn new(error: ResponseError, message: &str) -> Self {
        let message = message.to_owned();
        Self { error, message }
    }

    fn invalid(message: &str) -> Self {
        Self::new(ResponseError::InvalidRecord, message)
    }

    fn too_large() -> Self {
        let megabytes = ServeLimits::UNPACKED_BYTES >> 20;
        let records = ServeLimits::RECORDS_OF_REQUEST;
        let message = format!("A request to Partitura can have {records} records, and {megabytes} MB when unpacked.");
        Self::new(ResponseError::MessageTooLarge, &message)
    }
}

/// The remaining budget of decompressed bytes and records for the batches of one Produce request.
#[derive(Debug)]
pub(crate) struct DecompressionBudget {
    bytes: usize,
    records: usize,
}

impl Default for DecompressionBudget {
    fn default() -> Self {
        Self {
            bytes: ServeLimits::UNPACKED_BYTES,
            records: ServeLimits::RECORDS_OF_REQUEST,
        }
    }
}

impl DecompressionBudget {
    /// Validates and decodes one batch, and charges it to the budget. The payload is not stored yet.
    pub(crate) fn read(&mut self, batch: &[u8]) -> Result<ExternalBatch, BatchRefusal> {
        let header = BatchHeader::read(batch).map_err(|error| match error {
            _ if batch.is_empty() => BatchRefusal::invalid("A partition of a write needs a record batch."),
            HeaderError::Corrupt => BatchRefusal::new(
                ResponseError::CorruptMessage,
                "The length or the checksum of the batch is wrong.",
            ),
            HeaderError::OldFormat => BatchRefusal::invalid("A write needs message format 2."),
            HeaderError::SeveralBatches => BatchRefusal::invalid("A write can have one batch for each partition."),
        });
        let (header, packed) = header?;
        if header.base_offset != 0 {
            return Err(BatchRefusal::invalid("The base offset of a new batch must be 0."));
        }
        if header.has(BatchHeader::CONTROL) {
            return Err(BatchRefusal::invalid(
                "Clients are not allowed to write control records.",
            ));
        }
        if header.has(BatchHeader::LOG_APPEND_TIME) {
            let message = "A producer must not set the timestamp type to LogAppendTime.";
            return Err(BatchRefusal::new(ResponseError::InvalidTimestamp, message));
        }
        let codec = header
            .codec()
            .ok_or_else(|| BatchRefusal::invalid("The compression type is unknown."))?;
        let sequence = sequence_of(&header)?;
        // A batch that fails to decompress may have used the whole budget, so it leaves none for later batches.
        let budget = std::mem::take(&mut self.bytes);
        let plain = unpack(codec, packed, budget).map_err(|error| match error {
            UnpackError::Damaged => BatchRefusal::invalid(&format!("The records are no valid {}.", codec.name())),
            UnpackError::TooLarge => BatchRefusal::too_large(),
        })?;
        self.bytes = budget - plain.len();
        Ok(ExternalBatch {
            // A placeholder, until the caller stores the bytes.
            payload: PayloadId(0),
            sequence,
            is_transactional: header.has(BatchHeader::TRANSACTIONAL),
            codec,
            size_bytes: batch.len() as u32,
            plain_bytes: (BatchHeader::BYTES + plain.len()) as u32,
            base_timestamp_ms: header.base_timestamp_ms,
            records: self.records(&header, &plain)?,
        })
    }

    /// Decodes the records in the decompressed bytes `plain`, and charges their number to the budget.
    fn records(&mut self, header: &BatchHeader, mut plain: &[u8]) -> Result<Vec<ExternalRecord>, BatchRefusal> {
        if header.records < 1 || header.last_offset_delta != header.records - 1 {
            return Err(BatchRefusal::invalid(
                "The batch has no records, or its last offset does not fit their number.",
            ));
        }
        let count = header.records as usize;
        self.records = self.records.checked_sub(count).ok_or_else(BatchRefusal::too_large)?;
        // The count comes from the client, so the size of the data limits the allocation.
        let mut records = Vec::with_capacity(count.min(plain.len()));
        for index in 0..count {
            let record = RecordBytes::take(&mut plain).filter(|record| record.offset_delta == index as i64);
            let record =
                record.ok_or_else(|| BatchRefusal::invalid(&format!("Record {index} of the batch is damaged.")))?;
            let bare = ExternalRecord::new(record.key, record.value, record.timestamp_delta_ms);
            // Leave out the headers that differ between attempts to send the same record, such as trace ids.
            let headers = record.headers().filter(|(name, _)| !HEADERS_OF_ATTEMPT.contains(name));
            records.push(headers.fold(bare, |external, (name, value)| external.with_header(name, value)));
        }
        if !plain.is_empty() {
            return Err(BatchRefusal::invalid("The batch has bytes after its last record."));
        }
        Ok(records)
    }
}

fn sequence_of(header: &BatchHeader) -> Result<Option<BatchSequence>, BatchRefusal> {
    if header.producer_id < 0 && !header.has(BatchHeader::TRANSACTIONAL) {
        return Ok(None);
    }
    let sequence = || {
        Some(BatchSequence {
            producer_id: header.producer_id.try_into().ok()?,
            epoch: header.producer_epoch.try_into().ok()?,
            base: header.base_sequence.try_into().ok()?,
        })
    };
    let invalid = || BatchRefusal::invalid("The producer id, its epoch or the sequence number is negative.");
    sequence().map(Some).ok_or_else(invalid)
}
