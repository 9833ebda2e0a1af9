//! The journal of a server, in a file.

use partitura_lesson::journal::{JournalEntry, JournalHeader};
use std::fs::File;
use std::io::{self, Read, Seek, SeekFrom, Write};

/// The buffer size at which entries are flushed to the file.
const BUFFER_BYTES: usize = 64 << 10;

/// The journal of a server in a file, with buffered appends. The live page reads the bytes back.
#[derive(Debug)]
pub(crate) struct JournalFile {
    file: File,
    written: u64,
    buffer: Vec<u8>,
    /// The reason why recording has stopped, or `None` while it continues.
    ended: Option<String>,
}

impl JournalFile {
    pub(super) fn new(file: File, header: &JournalHeader) -> Self {
        Self {
            file,
            written: 0,
            buffer: header.to_bytes(),
            ended: None,
        }
    }

    /// Returns another handle to the file, so that the journal of the next run can reuse it.
    pub(super) fn file(&self) -> io::Result<File> {
        self.file.try_clone()
    }

    pub(crate) fn bytes(&self) -> u64 {
        self.written + self.buffer.len() as u64
    }

    pub(crate) fn ended(&self) -> Option<&str> {
        self.ended.as_deref()
    }

    /// Stops recording. The entries so far can still be replayed.
    pub(super) fn end(&mut self, why: String) {
        self.flush();
        self.ended.get_or_insert(why);
    }

    pub(super) fn append(&mut self, entry: &JournalEntry) {
        if self.ended.is_none() {
            entry.write(&mut self.buffer);
        }
        if self.buffer.len() >= BUFFER_BYTES {
            self.flush();
        }
    }

    /// Appends the buffer to the file. A write error ends the recording, and is kept as the reason.
    pub(crate) fn flush(&mut self) {
        if self.buffer.is_empty() {
            return;
        }
        let buffer = std::mem::take(&mut self.buffer);
        if self.written == 0 {
            // Truncate only at the first write, so that a server that fails to start leaves the file intact. A device
            // cannot be truncated, and need not be.
            _ = self.file.set_len(0);
        }
        let end = self.file.seek(SeekFrom::Start(self.written));
        match end.and_then(|_| self.file.write_all(&buffer)) {
            Ok(()) => self.written += buffer.len() as u64,
            Err(error) => {
                self.ended
                    .get_or_insert(format!("the journal cannot be written: {error}"));
            }
        }
    }

    /// Reads at most `max_bytes` of the journal, starting at the byte position `from`.
    pub(crate) fn read(&mut self, from: u64, max_bytes: u64) -> io::Result<Vec<u8>> {
        self.flush();
        let from = from.min(self.written);
        let mut bytes = Vec::new();
        self.file.seek(SeekFrom::Start(from))?;
        (&self.file)
            .take(max_bytes.min(self.written - from))
            .read_to_end(&mut bytes)?;
        Ok(bytes)
    }
}
