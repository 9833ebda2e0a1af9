//! The records of a batch. A real client's records stay packed until they are read.
//!
//! A server keeps millions of such records and reads few, because a consumer gets the producer's original bytes.

use super::Record;
use crate::base::{KeyId, ValueId};
use std::borrow::Cow;
use std::cell::OnceCell;
use std::ops::Deref;
use std::rc::Rc;

/// A list of records, plain or packed. Dereferencing a packed list unpacks it and caches the result.
#[derive(Debug, Clone)]
pub(super) enum Records {
    Plain(Box<[Record]>),
    Packed(Rc<Packed>),
}

/// Delta-encoded records: each field is a varint of its XOR with the same field of the previous record. A record takes
/// 4 to 8 bytes instead of 24.
#[derive(Debug)]
pub(super) struct Packed {
    len: usize,
    bytes: Box<[u8]>,
    unpacked: OnceCell<Box<[Record]>>,
}

impl Records {
    /// Packs a real client's records. Assumes that a record's key, if any, equals its `subject`, and that its value has
    /// no text.
    pub(super) fn pack(records: &[Record]) -> Self {
        let mut bytes = Vec::with_capacity(8 * records.len());
        let mut before = [0; 4];
        for record in records {
            let fields = [
                (record.subject.index() as u64) << 2
                    | u64::from(record.key.is_some()) << 1
                    | u64::from(record.is_tombstone()),
                record.sequence.into(),
                record.value_bytes.into(),
                record.timestamp_delta_us.into(),
            ];
            for (field, before) in fields.iter().zip(before) {
                let mut bits = field ^ before;
                while bits >= 0x80 {
                    bytes.push(bits as u8 | 0x80);
                    bits >>= 7;
                }
                bytes.push(bits as u8);
            }
            before = fields;
        }
        Self::Packed(Rc::new(Packed {
            len: records.len(),
            bytes: bytes.as_slice().into(),
            unpacked: OnceCell::new(),
        }))
    }

    #[inline]
    pub(super) fn len(&self) -> usize {
        match self {
            Self::Plain(records) => records.len(),
            Self::Packed(packed) => packed.len,
        }
    }

    /// Returns the records without caching them, so that packed ones stay packed.
    pub(super) fn peek(&self) -> Cow<'_, [Record]> {
        match self {
            Self::Plain(records) => Cow::Borrowed(records),
            Self::Packed(packed) => Cow::Owned(packed.unpack()),
        }
    }
}

impl Deref for Records {
    type Target = [Record];

    #[inline]
    fn deref(&self) -> &[Record] {
        match self {
            Self::Plain(records) => records,
            Self::Packed(packed) => packed.unpacked(),
        }
    }
}

impl Packed {
    #[cold]
    #[inline(never)]
    fn unpacked(&self) -> &[Record] {
        self.unpacked.get_or_init(|| self.unpack().into())
    }

    fn unpack(&self) -> Vec<Record> {
        let mut bytes = self.bytes.iter();
        let mut fields = [0_u64; 4];
        let next = |_| {
            for field in &mut fields {
                for (byte, index) in bytes.by_ref().zip(0..) {
                    *field ^= u64::from(byte & 0x7f) << (7 * index);
                    if *byte < 0x80 {
                        break;
                    }
                }
            }
            let subject = KeyId::from_index((fields[0] >> 2) as u32).unwrap_or(KeyId::FIRST);
            Record {
                key: (fields[0] & 2 != 0).then_some(subject),
                subject,
                sequence: fields[1] as u32,
                value: (fields[0] & 1 != 0).then_some(ValueId::NULL),
                value_bytes: fields[2] as u32,
                timestamp_delta_us: fields[3] as u32,
            }
        };
        (0..self.len).map(next).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn packed_records_come_back(all in prop::collection::vec((0..u32::MAX, any::<([bool; 2], [u32; 3])>()), 0..5)) {
            let records = Vec::from_iter(all.into_iter().map(|(index, ([has_key, is_null], numbers))| Record {
                key: KeyId::from_index(index).filter(|_| has_key),
                subject: KeyId::from_index(index).unwrap(),
                sequence: numbers[0],
                value: is_null.then_some(ValueId::NULL),
                value_bytes: numbers[1],
                timestamp_delta_us: numbers[2],
            }));
            let packed = Records::pack(&records);
            prop_assert_eq!((packed.len(), &*packed.peek(), &*packed), (records.len(), &*records, &*records));
        }
    }
}
