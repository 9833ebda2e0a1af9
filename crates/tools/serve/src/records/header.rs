//! The header of a record batch (`DefaultRecordBatch`).

use bytes::{Buf, BufMut};
use partitura_engine::log::Codec;

/// The fields of a header, without length, magic byte and checksum.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct BatchHeader {
    pub(super) base_offset: i64,
    pub(super) leader_epoch: i32,
    pub(super) attributes: u16,
    pub(super) last_offset_delta: i32,
    pub(super) base_timestamp_ms: i64,
    pub(super) max_timestamp_ms: i64,
    /// The producer id, or -1 without idempotence, as are `producer_epoch` and `base_sequence`.
    pub(super) producer_id: i64,
    pub(super) producer_epoch: i16,
    pub(super) base_sequence: i32,
    pub(super) records: i32,
}

/// Why some bytes are not exactly one valid record batch.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum HeaderError {
    /// The length or the checksum is wrong.
    Corrupt,
    /// The batch has an older message format.
    OldFormat,
    /// More bytes follow the first batch.
    SeveralBatches,
}

impl BatchHeader {
    pub(super) const BYTES: usize = 61;
    /// The size in bytes of the base offset and length fields, which the batch length does not count
    /// (`Records.LOG_OVERHEAD`).
    pub(super) const LOG_OVERHEAD: usize = 12;
    const MAGIC_AT: usize = 16;
    /// The byte position of the attributes in a batch. The checksum covers everything from there on.
    const ATTRIBUTES_AT: usize = 21;

    pub(super) const CODEC: u16 = 0x07;
    pub(super) const LOG_APPEND_TIME: u16 = 0x08;
    pub(super) const TRANSACTIONAL: u16 = 0x10;
    pub(super) const CONTROL: u16 = 0x20;

    /// Checks a batch, and returns its header and the bytes of its records.
    pub(super) fn read(batch: &[u8]) -> Result<(Self, &[u8]), HeaderError> {
        // The magic byte is the version of the message format, and is at the same position in all of them.
        if batch.get(Self::MAGIC_AT).is_some_and(|magic| *magic < 2) {
            return Err(HeaderError::OldFormat);
        }
        let (mut fields, records) = batch.split_at_checked(Self::BYTES).ok_or(HeaderError::Corrupt)?;
        let base_offset = fields.get_i64();
        let length = fields.get_u32() as usize;
        let leader_epoch = fields.get_i32();
        let magic = fields.get_u8();
        let checksum = fields.get_u32();

        // The length does not count the base offset and the length field itself, which are the `LOG_OVERHEAD`.
        let actual_length = batch.len() - Self::LOG_OVERHEAD;
        let min_length = Self::BYTES - Self::LOG_OVERHEAD;
        // The length is plausible, but the batch ends before the bytes do.
        if (min_length..actual_length).contains(&length) {
            return Err(HeaderError::SeveralBatches);
        }
        if length != actual_length || magic != 2 || checksum != crc32c::crc32c(&batch[Self::ATTRIBUTES_AT..]) {
            return Err(HeaderError::Corrupt);
        }
        let header = Self {
            base_offset,
            leader_epoch,
            attributes: fields.get_u16(),
            last_offset_delta: fields.get_i32(),
            base_timestamp_ms: fields.get_i64(),
            max_timestamp_ms: fields.get_i64(),
            producer_id: fields.get_i64(),
            producer_epoch: fields.get_i16(),
            base_sequence: fields.get_i32(),
            records: fields.get_i32(),
        };
        Ok((header, records))
    }

    /// Appends a batch with this header and these bytes of records.
    pub(super) fn write(&self, records: &[u8], out: &mut Vec<u8>) {
        let start = out.len();
        out.put_i64(self.base_offset);
        out.put_u32((Self::BYTES - Self::LOG_OVERHEAD + records.len()) as u32);
        out.put_i32(self.leader_epoch);
        out.put_u8(2); // The magic byte.
        out.put_u32(0); // The checksum, which is filled in below.
        out.put_u16(self.attributes);
        out.put_i32(self.last_offset_delta);
        out.put_i64(self.base_timestamp_ms);
        out.put_i64(self.max_timestamp_ms);
        out.put_i64(self.producer_id);
        out.put_i16(self.producer_epoch);
        out.put_i32(self.base_sequence);
        out.put_i32(self.records);
        out.put_slice(records);
        // The checksum lies between the magic byte and the attributes, and covers everything after it.
        let (before, covered) = out[start..].split_at_mut(Self::ATTRIBUTES_AT);
        before[Self::MAGIC_AT + 1..].copy_from_slice(&crc32c::crc32c(covered).to_be_bytes());
    }

    /// The batch's compression; `None` for a number that Kafka does not know.
    pub(super) fn codec(&self) -> Option<Codec> {
        Codec::ALL.get(usize::from(self.attributes & Self::CODEC)).copied()
    }

    pub(super) fn has(&self, attribute: u16) -> bool {
        self.attributes & attribute != 0
    }
}
