//! Sizes of records and batches in bytes (message format v2, uncompressed).
//!
//! Kafka's limits are in bytes. The sizes are exact although no byte is written, so that batches fill, fetches end and
//! segments roll as in Kafka.

/// Size of a batch header, and of an empty batch (`DefaultRecordBatch.RECORD_BATCH_OVERHEAD`).
pub const RECORD_BATCH_OVERHEAD: u32 = 61;

/// The `header_bytes` of a record without headers: their count takes one byte.
pub const NO_HEADER_BYTES: u32 = 1;

/// The maximum bytes of a record besides key, value and headers: length 5, timestamp 10, offset 5, attributes 1
/// (`DefaultRecord.MAX_RECORD_OVERHEAD`).
const MAX_RECORD_OVERHEAD: u32 = 21;

/// Size of a record with its length prefix (`DefaultRecord.sizeInBytes`).
///
/// A length of `None` stands for null. `offset_delta` and `timestamp_delta_ms` are relative to the first record of the
/// batch; the timestamp delta may be negative. `header_bytes` is [`NO_HEADER_BYTES`] or comes from [`header_bytes`].
#[inline(always)]
pub fn record_bytes(
    offset_delta: u32,
    timestamp_delta_ms: i64,
    key_len: Option<u32>,
    value_len: Option<u32>,
    header_bytes: u32,
) -> u32 {
    let body = body_bytes(offset_delta, timestamp_delta_ms, key_len, value_len, header_bytes);
    narrow(varint_bytes(body << 1) + body)
}

/// Size of a batch's first record without its length prefix, as franz-go counts a record before it is in a batch.
pub(crate) fn first_body_bytes(key_len: Option<u32>, value_len: u32) -> u32 {
    narrow(body_bytes(0, 0, key_len, Some(value_len), NO_HEADER_BYTES))
}

/// Size of a record in message format v2, without its length prefix. A length of `None` is a null key or value.
#[inline(always)]
fn body_bytes(
    offset_delta: u32,
    timestamp_delta_ms: i64,
    key_len: Option<u32>,
    value_len: Option<u32>,
    header_bytes: u32,
) -> u64 {
    let attribute_bytes = 1;
    attribute_bytes
        + varint_bytes(zig_zag(timestamp_delta_ms))
        + varint_bytes(zig_zag(i64::from(offset_delta)))
        + nullable_bytes(key_len)
        + nullable_bytes(value_len)
        + u64::from(header_bytes)
}

/// Size of a record's headers with their count. Each is given by the UTF-8 lengths of its name and of
/// its value, if any.
pub fn header_bytes(headers: &[(u32, Option<u32>)]) -> u32 {
    let each: u64 = headers
        .iter()
        .map(|&(name_len, value_len)| nullable_bytes(Some(name_len)) + nullable_bytes(value_len))
        .sum();
    narrow(varint_bytes((headers.len() as u64) << 1) + each)
}

/// Size of a batch with records of these sizes, which come from [`record_bytes`].
pub fn batch_bytes(record_bytes: impl IntoIterator<Item = u32>) -> u32 {
    record_bytes
        .into_iter()
        .fold(RECORD_BATCH_OVERHEAD, u32::saturating_add)
}

/// The largest size of a batch with only this record, for any timestamp
/// (`AbstractRecords.estimateSizeInBytesUpperBound` of v2).
///
/// The producer checks it against `max.request.size`. A batch opened for the record has a [`write_limit`] of
/// at least this size.
#[inline]
pub fn estimate_upper_bound(key_len: Option<u32>, value_len: Option<u32>, header_bytes: u32) -> u32 {
    let overhead = u64::from(RECORD_BATCH_OVERHEAD + MAX_RECORD_OVERHEAD);
    narrow(overhead + nullable_bytes(key_len) + nullable_bytes(value_len) + u64::from(header_bytes))
}

/// The size limit of a batch opened for a record with this upper bound: `batch.size`, or the upper bound if that is
/// larger (`RecordAccumulator.append` allocates a buffer of this size).
///
/// The upper bound is larger than the record, so up to 17 bytes stay free after a large record. A small
/// one may use them.
pub(crate) fn write_limit(batch_size: u32, first_record_upper_bound: u32) -> u32 {
    batch_size.max(first_record_upper_bound)
}

/// Whether an open, uncompressed batch accepts another record (`MemoryRecordsBuilder.hasRoomFor`).
///
/// `next_record_bytes` is the record's exact size in this batch. The first record always fits.
#[inline]
pub fn has_capacity_for(write_limit: u32, batch_bytes: u32, records: u32, next_record_bytes: u32) -> bool {
    records == 0
        || batch_bytes
            .checked_add(next_record_bytes)
            .is_some_and(|after| after <= write_limit)
}

/// Whether an open, uncompressed batch is full, and can be sent without waiting for
/// `linger.ms` (`MemoryRecordsBuilder.isFull`).
///
/// A batch that has refused a record need not be full. It can be sent because another batch is queued behind it.
#[inline]
pub fn is_full(write_limit: u32, batch_bytes: u32, records: u32) -> bool {
    records > 0 && batch_bytes >= write_limit
}

/// The size of a nullable field with its length prefix. Null is encoded as a length of −1 without content.
#[inline]
fn nullable_bytes(len: Option<u32>) -> u64 {
    len.map_or(1, |len| varint_bytes(zig_zag(i64::from(len))) + u64::from(len))
}

/// Maps small numbers of either sign to small positive ones.
#[inline]
fn zig_zag(n: i64) -> u64 {
    (n << 1 ^ n >> 63).cast_unsigned()
}

/// Size of a variable-length integer with seven bits per byte.
#[inline]
fn varint_bytes(n: u64) -> u64 {
    // The fast path: nearly all values fit into one or two bytes.
    if n < 1 << 7 {
        return 1;
    } else if n < 1 << 14 {
        return 2;
    }
    let bits = u64::BITS - (n | 1).leading_zeros();
    // bits / 7, rounded up, without a division; exact for 1 to 64 bits.
    u64::from((9 * bits + 64) / 64)
}

/// Converts a size to `u32`, saturating. Kafka's sizes are Java ints, so a larger value cannot come from Kafka, and
/// exceeds every limit here too.
#[inline]
fn narrow(bytes: u64) -> u32 {
    u32::try_from(bytes).unwrap_or(u32::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_null_takes_as_much_as_an_empty_value() {
        assert_eq!(record_bytes(0, 0, None, None, NO_HEADER_BYTES), 7);
        assert_eq!(record_bytes(0, 0, Some(0), Some(0), header_bytes(&[])), 7);
    }

    #[test]
    fn a_varint_grows_at_64_because_of_the_sign() {
        let size = |timestamp_delta| record_bytes(0, timestamp_delta, None, None, NO_HEADER_BYTES);
        assert_eq!((size(63), size(64), size(-64), size(-65)), (7, 8, 7, 8));
        assert_eq!(size(i64::MIN), 16);
    }

    #[test]
    fn a_small_record_may_follow_an_oversized_one() {
        let key = Some(10);
        let value = Some(583);
        let limit = write_limit(500, estimate_upper_bound(key, value, NO_HEADER_BYTES));
        let first = batch_bytes([record_bytes(0, 0, key, value, NO_HEADER_BYTES)]);
        assert_eq!((limit, first), (679, 663));
        assert!(!is_full(limit, first, 1));
        assert!(has_capacity_for(limit, first, 1, 16));
        assert!(!has_capacity_for(limit, first, 1, 17));
    }

    #[test]
    fn the_first_record_always_fits() {
        assert!(has_capacity_for(100, RECORD_BATCH_OVERHEAD, 0, 5_000));
    }
}
