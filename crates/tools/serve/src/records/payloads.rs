//! The batches of real clients, in a temporary file. The system deletes it when the process ends.

use super::codec::unpack;
use super::header::BatchHeader;
use super::record::RecordBytes;
use crate::ServeLimits;
use base64::Engine as _;
use partitura_engine::log::PayloadId;
use serde::Serialize;
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};

/// An append-only temporary file with the record batches of real clients. The id of a batch is its byte position.
#[derive(Debug)]
pub(crate) struct Payloads {
    file: File,
    bytes: u64,
}

impl Payloads {
    pub(crate) fn new() -> io::Result<Self> {
        let file = tempfile::tempfile()?;
        Ok(Self { file, bytes: 0 })
    }

    pub(crate) fn bytes(&self) -> u64 {
        self.bytes
    }

    pub(crate) fn store(&mut self, batch: &[u8]) -> io::Result<PayloadId> {
        let id = PayloadId(self.bytes);
        self.file.seek(SeekFrom::Start(self.bytes))?;
        self.file.write_all(batch)?;
        self.bytes += batch.len() as u64;
        Ok(id)
    }

    pub(super) fn load(&mut self, id: PayloadId) -> io::Result<Vec<u8>> {
        let mut batch = vec![0; BatchHeader::LOG_OVERHEAD];
        self.file.seek(SeekFrom::Start(id.0.min(self.bytes)))?;
        self.file.read_exact(&mut batch)?;
        let length = u32::from_be_bytes([batch[8], batch[9], batch[10], batch[11]]) as usize;
        batch.resize(batch.len() + length.min(ServeLimits::REQUEST_BYTES), 0);
        self.file.read_exact(&mut batch[BatchHeader::LOG_OVERHEAD..])?;
        Ok(batch)
    }

    /// Calls `read` with the record at `index` in a stored batch. Returns `None` if there is no such batch or record.
    pub(super) fn with_record<T>(
        &mut self,
        id: PayloadId,
        index: u32,
        read: impl FnOnce(&BatchHeader, RecordBytes) -> T,
    ) -> Option<T> {
        let batch = self.load(id).ok()?;
        let (header, packed) = BatchHeader::read(&batch).ok()?;
        let plain = unpack(header.codec()?, packed, ServeLimits::UNPACKED_BYTES).ok()?;
        let record = RecordBytes::all(&plain).nth(index as usize)?;
        Some(read(&header, record))
    }

    /// Returns the record at `index` in a stored batch, for the live page. `None` if there is no such batch or record.
    pub(crate) fn record(&mut self, id: PayloadId, index: u32) -> Option<StoredRecord> {
        let header_of = |(name, value): (&[u8], Option<&[u8]>)| StoredHeader {
            name: Excerpt::new(name),
            value: value.map(Excerpt::new),
        };
        self.with_record(id, index, |header, record| StoredRecord {
            timestamp_ms: header.base_timestamp_ms.saturating_add(record.timestamp_delta_ms),
            key: record.key.map(Excerpt::new),
            value: record.value.map(Excerpt::new),
            headers: record
                .headers()
                .take(StoredRecord::MAX_HEADERS)
                .map(header_of)
                .collect(),
        })
    }
}

/// A record as its producer has sent it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct StoredRecord {
    timestamp_ms: i64,
    key: Option<Excerpt>,
    value: Option<Excerpt>,
    headers: Vec<StoredHeader>,
}

impl StoredRecord {
    const MAX_HEADERS: usize = 100;
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
struct StoredHeader {
    name: Excerpt,
    value: Option<Excerpt>,
}

/// The first bytes of a key, value or header: as text if it is UTF-8, otherwise in Base64.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
struct Excerpt {
    /// The full length before truncation.
    bytes: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    base64: Option<String>,
}

impl Excerpt {
    const MAX_BYTES: usize = 16_384;

    fn new(bytes: &[u8]) -> Self {
        let text = str::from_utf8(bytes).ok();
        let start = &bytes[..bytes.len().min(Self::MAX_BYTES)];
        Self {
            bytes: bytes.len(),
            text: text.map(|text| text[..text.floor_char_boundary(Self::MAX_BYTES)].to_owned()),
            base64: text
                .is_none()
                .then(|| base64::engine::general_purpose::STANDARD.encode(start)),
        }
    }
}
