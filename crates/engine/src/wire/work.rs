//! Messages of the work queue and of the systems around Kafka. Not a protocol of Kafka or any other product.

use super::Schema;
use crate::base::{KeyId, Micros};

/// A record in the work queue.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WorkItem {
    /// The record's subject.
    pub subject: KeyId,
    /// Sequence number within the subject, from 1.
    pub sequence: u32,
    /// Time of `send()`.
    pub sent_us: Micros,
    /// Size of the value.
    pub value_bytes: u32,
}

/// Identifies a delivery. Workers acknowledge it.
pub(crate) type Receipt = u64;

/// A message to or from the work queue, or one of the systems.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkMessage {
    /// Producer: store this record.
    Put(WorkItem),
    /// Worker: request one message.
    Receive {
        /// Number of the worker's process. Deliveries for an earlier one are ignored.
        incarnation: u32,
    },
    /// Queue: deliver a message. It stays hidden from other workers until its visibility timeout.
    Delivered {
        /// Number of the worker's process that requested it.
        incarnation: u32,
        /// Identifies the delivery.
        receipt: Receipt,
        /// Number of deliveries of this message.
        receives: u32,
        /// The record.
        item: WorkItem,
    },
    /// Worker: the message is processed and can be deleted.
    Acknowledge {
        /// The acknowledged delivery.
        receipt: Receipt,
        /// Number of deliveries of this message.
        receives: u32,
        /// The record.
        item: WorkItem,
    },
    /// Service: commit a transaction with this row.
    Insert(WorkItem),
    /// Service: commit a transaction with this row, and with its event in the outbox table.
    InsertWithEvent(WorkItem),
    /// Database: the transaction is committed.
    Inserted(WorkItem),
    /// Connect: send the entries of the log.
    ReadLog {
        /// The first one that it does not have.
        next: u32,
        /// It will never ask for one before this.
        confirmed: u32,
    },
    /// Connect: take a snapshot of an outbox table whose rows are deleted.
    TakeSnapshot,
    /// Database: the table is empty, and the log continues at this log sequence number.
    SnapshotTaken(u32),
    /// Database: an entry of its log.
    LogEntry {
        /// The log sequence number, from 0.
        lsn: u32,
        /// The event in the outbox.
        item: WorkItem,
    },
    /// Serializer: register this schema.
    Register(Schema),
    /// Deserializer: send the schema with this id.
    FindSchema(u8),
    /// Registry: the answer to both.
    Registered {
        /// The schema.
        schema: Schema,
        /// Its id; `None` if it is refused.
        id: Option<u8>,
    },
}

impl WorkMessage {
    /// Bytes on the wire, without the frame.
    pub(super) fn wire_bytes(&self) -> u32 {
        match self {
            WorkMessage::Put(item)
            | WorkMessage::Delivered { item, .. }
            | WorkMessage::Insert(item)
            | WorkMessage::InsertWithEvent(item)
            | WorkMessage::LogEntry { item, .. } => 40 + item.value_bytes,
            _ => 20,
        }
    }
}
