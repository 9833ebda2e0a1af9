//! The headers that a broker gives the dead letters of a share group (KIP-1191).

use super::PayloadId;
use super::size::header_bytes;
use crate::base::{GroupId, Offset, PartitionId};
use std::sync::Arc;

/// The headers of a share group's dead letter. They replace those of the original record.
#[derive(Debug, Clone, PartialEq)]
pub struct DeadLetterHeaders {
    /// The topic of the original record.
    pub topic: Arc<str>,
    /// The partition of the original record.
    pub partition: PartitionId,
    /// The offset of the original record.
    pub offset: Offset,
    /// The share group that gave up on the record.
    pub group: GroupId,
    /// How often the record was delivered.
    pub delivery_count: u16,
    /// Why the share group gave up on the record.
    pub why: DeadLetterReason,
    /// Where the key and the value are, if they were copied from a real client's record. Not a header.
    pub copied_from: Option<PayloadRecord>,
}

/// The location of a real client's record, whose bytes are stored outside the engine.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct PayloadRecord {
    /// The record's batch.
    pub payload: PayloadId,
    /// The record's offset within that batch.
    pub offset_delta: u32,
}

/// Why a share group gives up on a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DeadLetterReason {
    /// A member rejected the record.
    Rejected,
    /// The record reached the delivery count limit.
    TooManyDeliveries,
}

impl DeadLetterReason {
    /// The text of the header `__dlq.errors.message`.
    pub fn message(self) -> &'static str {
        match self {
            DeadLetterReason::Rejected => "Offset rejected by client.",
            DeadLetterReason::TooManyDeliveries => "Offset delivery count exceeded the threshold.",
        }
    }
}

impl DeadLetterHeaders {
    /// Returns the name and the value of each header, in Kafka's order.
    pub fn entries(&self) -> [(&'static str, String); 6] {
        [
            ("__dlq.errors.topic", self.topic.to_string()),
            ("__dlq.errors.partition", self.partition.index.to_string()),
            ("__dlq.errors.offset", self.offset.to_string()),
            ("__dlq.errors.group", self.group.as_ref().to_owned()),
            ("__dlq.errors.delivery.count", self.delivery_count.to_string()),
            ("__dlq.errors.message", self.why.message().to_owned()),
        ]
    }

    /// Returns the size of the headers in message format v2.
    pub(crate) fn bytes(&self) -> u32 {
        header_bytes(
            &self
                .entries()
                .map(|(name, value)| (name.len() as u32, Some(value.len() as u32))),
        )
    }
}
