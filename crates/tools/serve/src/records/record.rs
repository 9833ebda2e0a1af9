//! One record inside a batch (`DefaultRecord`).

use integer_encoding::VarInt;

/// The name and the value of a header.
pub(super) type Header<'a> = (&'a [u8], Option<&'a [u8]>);

/// A parsed record whose fields are slices of its batch's bytes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct RecordBytes<'a> {
    /// The whole encoded record, including its length prefix.
    pub(super) whole: &'a [u8],
    pub(super) timestamp_delta_ms: i64,
    pub(super) offset_delta: i64,
    pub(super) key: Option<&'a [u8]>,
    pub(super) value: Option<&'a [u8]>,
    /// The encoded headers, without the count that precedes them.
    headers: &'a [u8],
}

impl<'a> RecordBytes<'a> {
    /// Parses the first record and advances `bytes` past it. `None` if they do not begin with a valid record.
    pub(super) fn take(bytes: &mut &'a [u8]) -> Option<Self> {
        let all = *bytes;
        // The two `?` refuse a truncated record and a null one. Its first byte, the attributes, is unused.
        let mut fields = take_bytes(bytes)??.get(1..)?;
        let record = Self {
            whole: &all[..all.len() - bytes.len()],
            timestamp_delta_ms: take_number(&mut fields)?,
            offset_delta: take_number(&mut fields)?,
            key: take_bytes(&mut fields)?,
            value: take_bytes(&mut fields)?,
            headers: &[],
        };
        // The headers are only validated here, and kept as bytes.
        let count = u32::try_from(take_number(&mut fields)?).ok()?;
        let headers = fields;
        for _ in 0..count {
            take_header(&mut fields)?;
        }
        fields.is_empty().then_some(Self { headers, ..record })
    }

    /// Iterates over the records of a batch that was already validated.
    pub(super) fn all(mut bytes: &'a [u8]) -> impl Iterator<Item = Self> {
        std::iter::from_fn(move || Self::take(&mut bytes))
    }

    /// The record's headers, in order. A name can repeat.
    pub(super) fn headers(&self) -> impl Iterator<Item = Header<'a>> {
        let mut bytes = self.headers;
        std::iter::from_fn(move || take_header(&mut bytes))
    }
}

fn take_number(bytes: &mut &[u8]) -> Option<i64> {
    let (number, length) = i64::decode_var(bytes)?;
    *bytes = &bytes[length..];
    Some(number)
}

/// Reads a varint length and that many bytes. Returns `Some(None)` for a negative length, which means null, and `None`
/// for truncated input.
fn take_bytes<'a>(bytes: &mut &'a [u8]) -> Option<Option<&'a [u8]>> {
    match usize::try_from(take_number(bytes)?) {
        Ok(length) => bytes.split_off(..length).map(Some),
        Err(_) => Some(None),
    }
}

fn take_header<'a>(bytes: &mut &'a [u8]) -> Option<Header<'a>> {
    Some((take_bytes(bytes)??, take_bytes(bytes)?))
}

/// Encodes a record and appends it to `out`.
pub(super) fn write_record(
    (offset_delta, timestamp_delta_ms): (u32, i64),
    (key, value): (Option<&[u8]>, Option<&[u8]>),
    headers: &[Header],
    out: &mut Vec<u8>,
) {
    let mut fields = vec![0]; // The attributes, which are unused.
    fields.extend(timestamp_delta_ms.encode_var_vec());
    fields.extend(i64::from(offset_delta).encode_var_vec());
    put_bytes(key, &mut fields);
    put_bytes(value, &mut fields);
    fields.extend((headers.len() as i64).encode_var_vec());
    for (name, value) in headers {
        put_bytes(Some(name), &mut fields);
        put_bytes(*value, &mut fields);
    }
    // Like a key or a value, the whole record is prefixed with its length.
    put_bytes(Some(&fields), out);
}

fn put_bytes(bytes: Option<&[u8]>, out: &mut Vec<u8>) {
    out.extend(bytes.map_or(-1, |bytes| bytes.len() as i64).encode_var_vec());
    out.extend_from_slice(bytes.unwrap_or_default());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_record_is_read_as_it_was_written_with_repeated_headers() {
        let headers: [Header; 3] = [(b"trace", Some(b"1")), (b"trace", Some(b"")), (b"none", None)];
        let mut bytes = Vec::new();
        write_record((7, -300), (Some(b"key"), None), &headers, &mut bytes);
        let record = RecordBytes::take(&mut &bytes[..]).unwrap();
        assert_eq!((record.offset_delta, record.timestamp_delta_ms), (7, -300));
        assert_eq!((record.key, record.value), (Some(&b"key"[..]), None));
        assert_eq!(record.headers().collect::<Vec<_>>(), headers);
        assert_eq!(record.whole, bytes);
        assert!((0..bytes.len()).all(|length| RecordBytes::take(&mut &bytes[..length]).is_none()));
    }
}
