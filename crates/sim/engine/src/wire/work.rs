//! Messages of the systems around Kafka. Not a protocol of Kafka or any other product.

use super::Schema;
use crate::base::{KeyId, Micros};

/// A record in a system other than Kafka.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WorkItem {
    /// The entity that the record is about. With `sequence`, it identifies the record.
    pub subject: KeyId,
    /// Sequence number within the subject, from 1.
    pub sequence: u32,
    /// Time of `send()`.
    pub sent_us: Micros,
    /// Size of the value.
    pub value_bytes: u32,
}

/// A message to or from a system around Kafka, such as a database or the schema registry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkMessage {
    /// From a producer: asks another broker to store this record.
    Put(WorkItem),
    /// From the service: asks the database to commit a transaction with this row.
    Insert(WorkItem),
    /// From the service: asks the database to commit a transaction with this row, and with its event in the outbox
    /// table.
    InsertWithEvent(WorkItem),
    /// From the database: the transaction with this row is committed.
    Inserted(WorkItem),
    /// From Kafka Connect: requests the entries of the database's log.
    ReadLog {
        /// The log sequence number of the first entry that Connect does not have.
        next: u32,
        /// The log sequence number below which Connect will never request an entry again.
        confirmed: u32,
    },
    /// From Kafka Connect: requests a snapshot of an outbox table whose rows are deleted.
    TakeSnapshot,
    /// From the database: the outbox table is empty, and the log continues at this log sequence number.
    SnapshotTaken(u32),
    /// From the database: an entry of its log.
    LogEntry {
        /// The log sequence number, from 0.
        lsn: u32,
        /// The event in the outbox.
        item: WorkItem,
    },
    /// From a serializer: asks the schema registry to register this schema.
    Register(Schema),
    /// From a deserializer: asks the schema registry for the schema with this id.
    FindSchema(u8),
    /// From the schema registry: the response to `Register` or `FindSchema`.
    Registered {
        schema: Schema,
        /// The schema's id, or `None` if the registry has rejected the schema.
        id: Option<u8>,
    },
}

impl WorkMessage {
    /// Bytes on the wire, without the frame.
    pub(super) fn wire_bytes(&self) -> u32 {
        match self {
            WorkMessage::Put(item)
            | WorkMessage::Insert(item)
            | WorkMessage::InsertWithEvent(item)
            | WorkMessage::LogEntry { item, .. } => 40 + item.value_bytes,
            _ => 20,
        }
    }
}
