//! The batches of real clients. Their bytes stay outside of the engine, which gets keys, sizes and timestamps.

use super::batch::Extras;
use super::records::Records;
use super::{Batch, BatchSequence, Codec, Record, Timestamp};
use crate::base::murmur2::murmur2;
use crate::base::{KeyId, Micros, NodeId, ValueId};
use serde::{Deserialize, Serialize};
use std::fmt::Write as _;
use std::rc::Rc;
use xxhash_rust::xxh3::{xxh3_64, xxh3_64_with_seed, xxh3_128};

/// An opaque handle to the bytes of a real client's batch, which are stored outside the engine.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct PayloadId(pub u64);

/// A batch of a real client, without its values and headers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct ExternalBatch {
    /// The handle to the batch's bytes.
    pub payload: PayloadId,
    /// The producer id, epoch and first sequence number. `None` if the producer is not idempotent.
    pub sequence: Option<BatchSequence>,
    /// Whether the batch belongs to a transaction.
    pub is_transactional: bool,
    pub codec: Codec,
    /// The batch's size as it was sent, in bytes.
    pub size_bytes: u32,
    /// The batch's size without compression.
    pub plain_bytes: u32,
    /// The base for the records' timestamp deltas, in ms since 1970.
    pub base_timestamp_ms: i64,
    /// The records, in order. There is at least one.
    pub records: Vec<ExternalRecord>,
}

/// A record of an [`ExternalBatch`].
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExternalRecord {
    key: Option<ExternalKey>,
    /// The size of the value, or `None` for a tombstone.
    value_bytes: Option<u32>,
    timestamp_delta_ms: i64,
    /// A hash of key, value and headers.
    fingerprint: u64,
}

impl ExternalRecord {
    /// A record with this key and this value, either of which can be null.
    pub fn new(key: Option<&[u8]>, value: Option<&[u8]>, timestamp_delta_ms: i64) -> Self {
        let of_key = key.map_or(0, xxh3_64);
        Self {
            key: key.map(ExternalKey::new),
            value_bytes: value.map(length),
            timestamp_delta_ms,
            fingerprint: value.map_or(!of_key, |value| xxh3_64_with_seed(value, of_key)),
        }
    }

    /// Returns this record with one more header. Only its fingerprint changes.
    #[must_use]
    pub fn with_header(self, name: &[u8], value: Option<&[u8]>) -> Self {
        let of_name = xxh3_64_with_seed(name, self.fingerprint);
        let fingerprint = value.map_or(!of_name, |value| xxh3_64_with_seed(value, of_name));
        Self { fingerprint, ..self }
    }
}

/// The key of a real client's record.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ExternalKey {
    /// A printable form of the key. Different keys have different texts.
    pub(crate) text: Box<str>,
    pub(crate) bytes: u32,
    pub(crate) murmur2: i32,
}

impl ExternalKey {
    /// The longest key that is shown in full. A longer key is shown as its start, its end and its hash, because keys
    /// with a schema differ only at the end.
    const LONGEST_BYTES: usize = 100;

    /// Converts the bytes of a key. A key that is not plain text is shown in hexadecimal, with the prefix `0x`.
    fn new(key: &[u8]) -> Self {
        // Text that begins with `0x` could equal the hexadecimal form of another key.
        let is_plain = |text: &&str| !text.starts_with("0x") && !text.contains(char::is_control);
        let plain = str::from_utf8(key).ok().filter(is_plain);
        // The bytes in this range, as text or in hexadecimal.
        let part = |from: usize, to: usize| match plain {
            Some(text) => text[text.floor_char_boundary(from)..text.floor_char_boundary(to)].to_owned(),
            None => {
                let start = if from == 0 { "0x" } else { "" };
                key[from..to].iter().fold(start.to_owned(), |mut text, byte| {
                    _ = write!(text, "{byte:02x}");
                    text
                })
            }
        };
        let end = key.len();
        let half = Self::LONGEST_BYTES / 2;
        // A long key keeps its start and its end. The hash of the whole key keeps different keys apart.
        let text = if end > Self::LONGEST_BYTES {
            format!("{}…{}…{:032x}", part(0, half), part(end - half, end), xxh3_128(key))
        } else {
            part(0, end)
        };
        Self {
            text: text.into(),
            bytes: length(key),
            murmur2: murmur2(key),
        }
    }
}

fn length(bytes: &[u8]) -> u32 {
    u32::try_from(bytes.len()).unwrap_or(u32::MAX)
}

/// The data that a [`Batch`] keeps of a real client's batch. The records are listed in their order before compaction.
#[derive(Debug, PartialEq)]
pub struct Payload {
    /// The handle to the batch's bytes.
    pub id: PayloadId,
    /// A hash that identifies the batch. The retries of an idempotent producer have the same digest.
    pub(crate) digest: u64,
    /// Whether the batch was sent with `acks=0`.
    pub(crate) is_unacknowledged: bool,
    /// For each record, the hash of its key if the dictionary had no capacity for that key, and otherwise 0. Empty if
    /// all keys are in the dictionary. Kafka's cleaner also knows keys only by a hash (`SkimpyOffsetMap`). With five
    /// million keys, the 64 bits collide in fewer than one in a million runs.
    other_keys: Box<[u64]>,
}

impl Payload {
    /// The hash of a record's key, if the dictionary does not have that key.
    pub(super) fn other_key(&self, offset_delta: u32) -> Option<u64> {
        let hash = self.other_keys.get(offset_delta as usize);
        hash.copied().filter(|hash| *hash != 0)
    }
}

/// The subject and sequence number by which the simulation identifies a real client's record.
pub(crate) struct RecordIdentity {
    /// The record's key, or a placeholder if it has no key or the dictionary lacks that key.
    pub(crate) subject: KeyId,
    pub(crate) sequence: u32,
    pub(crate) is_other_key: bool,
}

/// The circumstances in which a real client's batch arrived: the client, the time, and whether it used `acks=0`.
#[derive(Clone, Copy)]
pub(crate) struct BatchArrival {
    pub(crate) client: NodeId,
    pub(crate) now: Micros,
    /// The start of the run, in ms since 1970.
    pub(crate) start_ms: i64,
    pub(crate) is_unacknowledged: bool,
}

impl ExternalBatch {
    /// Converts the real client's batch to the `Batch` that brokers store. `identify` gives each record its subject and
    /// sequence number.
    pub(crate) fn to_batch(
        &self,
        arrival: BatchArrival,
        mut identify: impl FnMut(Option<&ExternalKey>) -> RecordIdentity,
    ) -> Rc<Batch> {
        let timestamps = self.timestamps(arrival);
        // If all timestamps could be `send()` times of this run, they are stored as deltas, like those of a simulated
        // batch. Otherwise `sent_us` is `None`, and they are kept in a separate list.
        let sent_us = times_of_sending(&timestamps, arrival.now);
        let (first_us, last_us) = sent_us.unwrap_or((arrival.now, arrival.now));

        let mut records = Vec::with_capacity(self.records.len());
        let mut other_keys = Vec::new();
        for (record, timestamp) in self.records.iter().zip(&timestamps) {
            let identity = identify(record.key.as_ref());
            // The table of known keys had no room for this one, so its subject is a placeholder. Compaction tells such
            // keys apart by their hashes, which `other_keys` has by record index. It stays empty if there are none.
            if identity.is_other_key
                && let Some(key) = &record.key
            {
                other_keys.resize(self.records.len(), 0);
                other_keys[records.len()] = xxh3_64(key.text.as_bytes());
            }
            let timestamp_delta_us = if sent_us.is_some() {
                (timestamp.cast_unsigned() - first_us) as u32
            } else {
                0
            };
            records.push(Record {
                key: record.key.as_ref().map(|_| identity.subject),
                subject: identity.subject,
                sequence: identity.sequence,
                // The engine knows only the size of a value, and whether it is null.
                value: record.value_bytes.is_none().then_some(ValueId::NULL),
                value_bytes: record.value_bytes.unwrap_or(0),
                timestamp_delta_us,
            });
        }

        // The engine does not store the client's bytes, only an id for them and a digest.
        let payload = Payload {
            id: self.payload,
            digest: self.digest(),
            is_unacknowledged: arrival.is_unacknowledged,
            other_keys: other_keys.into(),
        };
        let mut extras = Box::<Extras>::default();
        extras.last_sent_us = Some(last_us);
        extras.payload = Some(Rc::new(payload));
        if sent_us.is_none() {
            extras.timestamps = timestamps;
        }
        Rc::new(Batch {
            records: Records::pack(&records),
            size_bytes: self.size_bytes,
            plain_bytes: self.plain_bytes,
            codec: self.codec,
            is_transactional: self.is_transactional,
            extras: Some(extras),
            ..Batch::empty(arrival.client, self.sequence, first_us)
        })
    }

    /// A hash of each record's key, value and headers.
    pub(crate) fn fingerprints(&self) -> Rc<[u64]> {
        self.records.iter().map(|record| record.fingerprint).collect()
    }

    /// Returns a hash that identifies the batch. A broker recognises a retry only by its producer id, epoch and
    /// sequence numbers, so only these are hashed: the timestamps of a retry may be new.
    fn digest(&self) -> u64 {
        let Some(sequence) = self.sequence else {
            return self.payload.0;
        };
        let numbers = [
            sequence.producer_id,
            sequence.epoch.into(),
            sequence.base.into(),
            self.records.len() as u64,
        ];
        xxh3_64(numbers.map(u64::to_le_bytes).as_flattened())
    }

    /// Returns the timestamp of each record. A record without one gets the time of arrival, where Kafka would use the
    /// time of the segment file.
    fn timestamps(&self, arrival: BatchArrival) -> Vec<Timestamp> {
        const NO_TIMESTAMP: i64 = -1;
        let timestamp = |record: &ExternalRecord| {
            let millis = self.base_timestamp_ms.saturating_add(record.timestamp_delta_ms);
            if millis == NO_TIMESTAMP {
                arrival.now.cast_signed()
            } else {
                super::calendar::timestamp_since(arrival.start_ms, millis)
            }
        };
        self.records.iter().map(timestamp).collect()
    }
}

/// Returns the earliest and the latest timestamp, if all could be `send()` times of this run. In that usual case, the
/// batch needs no separate list of timestamps.
fn times_of_sending(timestamps: &[Timestamp], now: Micros) -> Option<(Micros, Micros)> {
    let first = Micros::try_from(*timestamps.iter().min()?).ok()?;
    let last = timestamps.iter().max()?.cast_unsigned();
    (last <= now && last - first <= u32::MAX.into()).then_some((first, last))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(key: &[u8]) -> String {
        ExternalKey::new(key).text.into()
    }

    #[test]
    fn different_keys_have_different_texts() {
        assert_eq!([text(b"ad-1"), text(b""), text(&[0, 255])], ["ad-1", "", "0x00ff"]);
        assert_eq!(text(b"0x00ff"), "0x307830306666");
        let long = |last: &str| text(format!("{}{last}", "ü".repeat(80)).as_bytes());
        assert_ne!(long("a"), long("b"));
        assert!(long("a").len() < 140 && long("a").contains("üa…"));
    }

    #[test]
    fn a_fingerprint_tells_null_from_empty() {
        let parts: [Option<&[u8]>; 3] = [None, Some(b""), Some(b"a")];
        let all = parts.map(|key| parts.map(|value| ExternalRecord::new(key, value, 0).fingerprint));
        let distinct: std::collections::BTreeSet<&u64> = all.as_flattened().iter().collect();
        assert_eq!(distinct.len(), 9);
    }
}
