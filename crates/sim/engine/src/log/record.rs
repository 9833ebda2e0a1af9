//! A record as the simulation stores it: ids and sizes instead of bytes.

use crate::base::{KeyId, RecordId, ValueId};

/// A record's timestamp, in µs from the start of the run. A producer can set any time, also one before the start.
pub type Timestamp = i64;

/// A record in a batch: 24 bytes, whatever the size of its value is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Record {
    /// The key, which selects the partition.
    pub key: Option<KeyId>,
    /// The entity that the record is about, set even if the record has no key. Consumers use it with `sequence` to
    /// detect reordering.
    pub subject: KeyId,
    /// 1-based sequence number within its subject, across producers.
    pub sequence: u32,
    /// The value's text, if the scenario or the user gave one.
    pub value: Option<ValueId>,
    /// Size of the value.
    pub value_bytes: u32,
    /// Time of `send()`, relative to the batch's base timestamp.
    pub timestamp_delta_us: u32,
}

impl Record {
    /// Returns a record with this identity, a null key and a null value.
    pub(crate) fn empty((subject, sequence): RecordId) -> Self {
        Self {
            key: None,
            subject,
            sequence,
            value: Some(ValueId::NULL),
            value_bytes: 0,
            timestamp_delta_us: 0,
        }
    }

    /// The record's identity, which stays the same in a retry topic or the DLQ.
    #[must_use]
    pub fn id(&self) -> RecordId {
        (self.subject, self.sequence)
    }

    /// Returns the record's fields as numbers, for delta encoding.
    #[inline]
    pub(super) fn to_row(self) -> [u64; 6] {
        let subject = self.subject.index() as u64;
        [
            subject,
            // The key is usually the subject, and then this field never changes.
            self.key.map_or(0, |key| (key.index() as u64 ^ subject) + 1),
            self.sequence.into(),
            self.value.map_or(0, |value| value.index() as u64 + 1),
            self.value_bytes.into(),
            self.timestamp_delta_us.into(),
        ]
    }

    /// The inverse of [`Record::to_row`].
    #[inline]
    pub(super) fn from_row([subject, key, sequence, value, value_bytes, timestamp_delta_us]: [u64; 6]) -> Self {
        Self {
            key: key
                .checked_sub(1)
                .and_then(|key| KeyId::from_index((key ^ subject) as u32)),
            subject: KeyId::from_index(subject as u32).unwrap_or(KeyId::FIRST),
            sequence: sequence as u32,
            value: value.checked_sub(1).and_then(|index| ValueId::from_index(index as u32)),
            value_bytes: value_bytes as u32,
            timestamp_delta_us: timestamp_delta_us as u32,
        }
    }

    /// Whether the value is null. In a compacted topic such a record deletes its key.
    pub fn is_tombstone(&self) -> bool {
        self.value.is_some_and(ValueId::is_null)
    }
}
