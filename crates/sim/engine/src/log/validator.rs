//! Checks a producer's batch against the settings of its topic (`LogValidator`).

use super::size::{NO_HEADER_BYTES, record_bytes};
use super::{Batch, Codec, LogConfig};
use crate::base::{Dictionary, ErrorCode, Micros};
use std::rc::Rc;

impl LogConfig {
    /// Validates the record at `index`. Returns `INVALID_RECORD` if it has no key in a compacted topic,
    /// `INVALID_TIMESTAMP` if its timestamp is out of range, and `None` if it is valid. One invalid record rejects the
    /// whole batch (KIP-467).
    pub fn refuses(&self, batch: &Batch, index: usize, now: Micros) -> Option<ErrorCode> {
        if self.cleanup.compact && batch.records()[index].key.is_none() {
            return Some(ErrorCode::InvalidRecord);
        }
        let ahead_us = batch.timestamp_at(index) - now.cast_signed();
        let limit = if ahead_us > 0 {
            self.timestamp_after_max
        } else {
            self.timestamp_before_max
        };
        let is_out_of_range = !self.log_append_time && limit.0.is_some_and(|limit| ahead_us.unsigned_abs() > limit);
        is_out_of_range.then_some(ErrorCode::InvalidTimestamp)
    }

    /// Whether a compressed batch has a record above `max.decompressed.message.bytes`. Then the whole batch is refused
    /// with `INVALID_RECORD`, and the response names no record.
    #[inline]
    pub(crate) fn has_oversized_record(&self, batch: &Batch, dictionary: &Dictionary) -> bool {
        let limit = self.max_decompressed_bytes;
        let is_oversized = |(index, record): (usize, &super::Record)| {
            let key_bytes = record.key.map(|key| dictionary.key_bytes(key));
            let header_bytes = batch.headers().get(index).map_or(NO_HEADER_BYTES, |own| own.bytes);
            record_bytes(0, 0, key_bytes, Some(record.value_bytes), header_bytes) > limit
        };
        batch.plain_bytes() > limit
            && batch.codec() != Codec::None
            && batch.records().iter().enumerate().any(is_oversized)
    }

    /// Validates a batch and returns it as the leader stores it, with the topic's compression and timestamp type.
    /// `message_max_bytes` is the broker's limit.
    ///
    /// # Errors
    /// `MESSAGE_TOO_LARGE` if the batch is too large as received or as stored, `RECORD_LIST_TOO_LARGE` if it is larger
    /// than a segment, and the errors of [`LogConfig::refuses`].
    #[inline]
    pub fn admit(&self, mut batch: Rc<Batch>, message_max_bytes: u32, now: Micros) -> Result<Rc<Batch>, ErrorCode> {
        let max_bytes = self.max_message_bytes.0.unwrap_or(message_max_bytes.into());
        if u64::from(batch.size_bytes()) > max_bytes {
            return Err(ErrorCode::MessageTooLarge);
        }
        // Check each record only if one can be invalid: compaction requires a key, and a timestamp can be out of range
        // only if the application has set it, or if its age is limited.
        if self.cleanup.compact || batch.has_own_timestamps() || self.timestamp_before_max.0.is_some() {
            let errors = (0..batch.len() as usize).filter_map(|index| self.refuses(&batch, index, now));
            // `INVALID_TIMESTAMP` has the lower code, and wins as in Kafka.
            if let Some(error) = errors.min() {
                return Err(error);
            }
        }
        if let Some(codec) = self.compression.filter(|codec| *codec != batch.codec()) {
            batch = batch.recompressed(codec);
        }
        if self.log_append_time {
            batch = batch.appended_at(now.cast_signed());
        }
        // Another codec can have made the batch larger.
        if u64::from(batch.size_bytes()) > max_bytes {
            Err(ErrorCode::MessageTooLarge)
        } else if batch.size_bytes() > self.segment_size() {
            Err(ErrorCode::RecordListTooLarge)
        } else {
            Ok(batch)
        }
    }
}
