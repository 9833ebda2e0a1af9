//! Decodes a message with bounded memory and work, whatever lengths the input claims.

use bytes::{Buf, Bytes, TryGetError};
use integer_encoding::VarInt;
use kafka_protocol::protocol::Decodable;
use kafka_protocol::protocol::buf::ByteBuf;
use std::ops::Range;

/// The maximum number of fields in a message. A fetch of all partitions of the largest cluster has a third of that.
const MAX_READS: u32 = 100_000;
/// The cap on the lengths that the decoder sees. A list of that length would exceed the field limit anyway.
const LONGEST: u32 = 1 << 17;

/// Decodes one message from the front of `bytes`, through a `Guard` that keeps a false length from causing a huge
/// allocation. A flexible version has its lengths as varints (KIP-482).
///
/// # Errors
/// If the bytes are malformed or have too many fields.
pub(crate) fn decode<M: Decodable>(bytes: &mut Bytes, version: i16, is_flexible: bool) -> Result<M, String> {
    let mut guard = Guard {
        bytes: bytes.clone(),
        is_flexible,
        reads_left: MAX_READS,
        varint: Vec::new(),
        held_back: 0,
    };
    let guarded = M::decode(&mut guard, version).map_err(|error| match guard.reads_left {
        0 => format!("it has more than {MAX_READS} fields"),
        _ => format!("{error:#}"),
    })?;
    if is_flexible {
        *bytes = guard.bytes;
        return Ok(guarded);
    }
    // In a non-flexible version a length looks like any other integer, so the guard may have capped a value. The
    // lengths are now known to be safe, so decode again without it.
    M::decode(bytes, version).map_err(|error| format!("{error:#}"))
}

/// A buffer that caps every length the decoder reads at [`LONGEST`]. If a capped length is that of a byte string, the
/// decoder still gets all the bytes.
struct Guard {
    bytes: Bytes,
    is_flexible: bool,
    reads_left: u32,
    /// The remaining bytes of the varint that the decoder is reading, in reverse order.
    varint: Vec<u8>,
    /// The amount by which the last number was reduced when it was capped.
    held_back: usize,
}

impl Guard {
    fn shorten(&mut self, number: u32) -> u32 {
        self.held_back = number.saturating_sub(LONGEST) as usize;
        number.min(LONGEST)
    }

    fn lacks(&self, requested: usize) -> TryGetError {
        let available = self.remaining();
        TryGetError { requested, available }
    }
}

impl Buf for Guard {
    fn remaining(&self) -> usize {
        if self.reads_left == 0 { 0 } else { self.bytes.len() }
    }

    fn chunk(&self) -> &[u8] {
        &self.bytes[..self.remaining()]
    }

    fn advance(&mut self, count: usize) {
        self.reads_left = self.reads_left.saturating_sub(1);
        self.held_back = 0;
        self.bytes.advance(count);
    }

    fn try_get_i32(&mut self) -> Result<i32, TryGetError> {
        let number = i32::from_be_bytes(*self.chunk().first_chunk().ok_or_else(|| self.lacks(4))?);
        self.advance(4);
        Ok(match u32::try_from(number) {
            Ok(number) if !self.is_flexible => self.shorten(number).cast_signed(),
            _ => number,
        })
    }

    /// The decoder reads a varint byte by byte. So a long one is capped as a whole, and then handed out from `varint`.
    fn try_get_u8(&mut self) -> Result<u8, TryGetError> {
        if self.varint.is_empty() {
            let first = *self.chunk().first().ok_or_else(|| self.lacks(1))?;
            if !self.is_flexible || first < 0x80 {
                self.advance(1);
                return Ok(first);
            }
            let (number, length) = u32::decode_var(self.chunk()).ok_or_else(|| self.lacks(5))?;
            self.advance(length);
            self.varint = self.shorten(number).encode_var_vec();
            self.varint.reverse();
        }
        self.varint.pop().ok_or_else(|| self.lacks(1))
    }
}

impl ByteBuf for Guard {
    fn peek_bytes(&mut self, range: Range<usize>) -> Bytes {
        self.bytes.slice(range)
    }

    fn get_bytes(&mut self, size: usize) -> Bytes {
        let bytes = self.bytes.slice(..size);
        self.advance(size);
        bytes
    }

    fn try_get_bytes(&mut self, size: usize) -> Result<Bytes, kafka_protocol::protocol::buf::NotEnoughBytesError> {
        let size = size.saturating_add(self.held_back);
        self.try_peek_bytes(0..size)?;
        Ok(self.get_bytes(size))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kafka_protocol::messages::produce_request::{PartitionProduceData, TopicProduceData};
    use kafka_protocol::messages::{DeleteGroupsRequest, ProduceRequest};
    use kafka_protocol::protocol::Encodable;

    fn encoded(message: &impl Encodable, version: i16) -> Bytes {
        let mut bytes = Vec::new();
        message.encode(&mut bytes, version).unwrap();
        bytes.into()
    }

    #[test]
    fn large_numbers_and_long_bytes_come_through() {
        let partition = PartitionProduceData::default().with_records(Some(vec![7; 300_000].into()));
        let topic = TopicProduceData::default().with_partition_data(vec![partition.clone(), partition]);
        let request = ProduceRequest::default()
            .with_timeout_ms(900_000)
            .with_topic_data(vec![topic]);
        for (version, is_flexible) in [(8, false), (9, true)] {
            let mut bytes = encoded(&request, version);
            assert_eq!(decode(&mut bytes, version, is_flexible), Ok(request.clone()));
            assert!(bytes.is_empty());
        }
    }

    #[test]
    fn a_very_long_list_is_refused() {
        let request = DeleteGroupsRequest::default().with_groups_names(vec![Default::default(); 140_000]);
        for (version, is_flexible) in [(1, false), (2, true)] {
            let refused = decode::<DeleteGroupsRequest>(&mut encoded(&request, version), version, is_flexible);
            assert_eq!(refused, Err("it has more than 100000 fields".to_owned()));
        }
    }
}
