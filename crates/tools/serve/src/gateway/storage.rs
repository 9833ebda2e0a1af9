//! Stores the writes of real clients, and rejects them at the server's resource limits.

use super::journal_file::JournalFile;
use crate::ServeLimits;
use crate::records::{BatchRefusal, Payloads};
use kafka_protocol::ResponseError;
use partitura_engine::log::PayloadId;

/// The files of a server, and its use of memory.
#[derive(Debug)]
pub(crate) struct Storage {
    pub(crate) payloads: Payloads,
    pub(crate) journal: JournalFile,
    pub(crate) limits: ServeLimits,
    pub(crate) memory_bytes: u64,
    pub(crate) refused_records: u64,
    /// The reason why the last write was rejected, or `None` if it was stored.
    pub(super) refusal: Option<String>,
}

impl Storage {
    /// Returns the error message for the first resource limit that is reached, or `None` if none is.
    pub(crate) fn reached_limit(&self) -> Option<String> {
        let limits = [
            ("memory", "--max-memory", self.memory_bytes, self.limits.memory_bytes),
            (
                "file of records",
                "--max-disk",
                self.payloads.bytes(),
                self.limits.payload_bytes,
            ),
            (
                "journal",
                "--max-journal",
                self.journal.bytes(),
                self.limits.journal_bytes,
            ),
        ];
        let (what, option, _, limit) = limits.into_iter().find(|(.., used, limit)| used >= limit)?;
        let megabytes = limit / 1_000_000;
        Some(format!(
            "Partitura refuses writes, because its {what} has reached {megabytes} MB. Start it again, or raise {option}."
        ))
    }

    /// Stores a batch and returns its id. Fails at a resource limit or on an I/O error, and then counts its `records`
    /// as rejected.
    pub(crate) fn store(&mut self, batch: &[u8], records: usize) -> Result<PayloadId, BatchRefusal> {
        let stored = match self.reached_limit() {
            Some(message) => Err(BatchRefusal::new(ResponseError::PolicyViolation, &message)),
            None => self.payloads.store(batch).map_err(|error| {
                let message = format!("Partitura refuses writes, because its file of records cannot grow: {error}.");
                BatchRefusal::new(ResponseError::KafkaStorageError, &message)
            }),
        };
        self.refusal = stored.as_ref().err().map(|refusal| refusal.message.clone());
        if stored.is_err() {
            self.refused_records += records as u64;
        }
        stored
    }
}
