//! The records of a batch. A real client's records stay packed until they are read.
//!
//! A server keeps millions of such records and reads few, because a consumer gets the producer's original bytes.

use super::Record;
use super::delta::DeltaCodec;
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

/// Delta-encoded records. A record takes up to about 8 bytes instead of 24.
#[derive(Debug)]
pub(super) struct Packed {
    len: usize,
    bytes: Box<[u8]>,
    unpacked: OnceCell<Box<[Record]>>,
}

impl Records {
    pub(super) fn pack(records: &[Record]) -> Self {
        let mut bytes = Vec::with_capacity(8 * records.len());
        let mut codec = DeltaCodec::new();
        for record in records {
            codec.write(record.to_row(), &mut bytes);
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

impl PartialEq for Records {
    fn eq(&self, other: &Self) -> bool {
        self.peek() == other.peek()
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
        let mut codec = DeltaCodec::new();
        let mut unread = &*self.bytes;
        (0..self.len)
            .map(|_| Record::from_row(codec.read(&mut unread)))
            .collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{KeyId, ValueId};
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn packed_records_come_back(all in prop::collection::vec((0..u32::MAX, any::<([bool; 2], [u32; 5])>()), 0..5)) {
            let records = Vec::from_iter(all.into_iter().map(|(index, ([has_key, is_null], numbers))| Record {
                key: KeyId::from_index(numbers[3]).filter(|_| has_key),
                subject: KeyId::from_index(index).unwrap(),
                sequence: numbers[0],
                value: is_null.then_some(ValueId::NULL).or(ValueId::from_index(numbers[4]).filter(|_| has_key)),
                value_bytes: numbers[1],
                timestamp_delta_us: numbers[2],
            }));
            let packed = Records::pack(&records);
            prop_assert_eq!((packed.len(), &*packed.peek(), &*packed), (records.len(), &*records, &*records));
        }
    }
}
