//! The headers that an application adds to a failed record when it forwards it to a retry or dead-letter topic.

use super::size::header_bytes;
use crate::base::{Micros, Offset, PartitionId};
use partitura_format::table;

table! {
    /// Why a processing attempt failed.
    #[derive(PartialOrd, Ord, Hash)]
    pub enum FailureWhy {
        /// The record is invalid, so no attempt can succeed.
        Poison = "PoisonRecord",
        /// A random failure; the next attempt may succeed.
        Transient = "TransientFailure",
        /// The downstream service that the application calls is down.
        Outage = "DownstreamUnavailable",
        /// The record itself has not failed, but follows an earlier record with the same key that did
        /// (`retry.keep.order`).
        Follows = "FollowsItsKey",
        /// The application's schema cannot read the record.
        Unreadable = "SerializationException",
    }
}

/// The headers of a retry record or a dead letter. A batch stores them beside its records, and only if an application
/// wrote them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct RetryHeaders {
    /// The number of processing attempts so far.
    pub attempt: u32,
    /// The partition that the record came from originally.
    pub original_partition: PartitionId,
    /// The record's offset in its original partition.
    pub original_offset: Offset,
    /// When the record was first sent.
    pub sent_us: Micros,
    /// Why the last attempt failed.
    pub error: FailureWhy,
    /// When the first attempt failed.
    pub first_failed_us: Micros,
    /// Earliest time of the next attempt.
    pub due_us: Micros,
    /// How often the record was sent back from the dead-letter topic.
    pub redrives: u32,
    /// Size of these headers in the record ([`RetryHeaders::sized`]).
    pub bytes: u32,
}

impl RetryHeaders {
    /// Returns the headers that are assumed for a record without any, such as one from the console producer.
    pub(crate) fn untried(partition: PartitionId, offset: Offset, sent_us: Micros) -> Self {
        Self {
            attempt: 0,
            original_partition: partition,
            original_offset: offset,
            sent_us,
            error: FailureWhy::Transient,
            first_failed_us: sent_us,
            due_us: sent_us,
            redrives: 0,
            bytes: 0,
        }
    }

    /// Returns the headers with `bytes` set to their size in message format v2. Numbers take four or eight bytes.
    #[must_use]
    pub(crate) fn sized(mut self, original_topic: &str) -> Self {
        let text = |text: &str| u32::try_from(text.len()).unwrap_or(u32::MAX);
        let header = |name: &str, bytes: u32| (text(name), Some(bytes));
        self.bytes = header_bytes(&[
            header("retry-attempt", 4),
            header("retry-original-topic", text(original_topic)),
            header("retry-original-partition", 4),
            header("retry-original-offset", 8),
            header("retry-original-timestamp", 8),
            header("retry-error", text(self.error.name())),
            header("retry-first-failed", 8),
            header("retry-due", 8),
            header("retry-redrives", 4),
        ]);
        self
    }
}
