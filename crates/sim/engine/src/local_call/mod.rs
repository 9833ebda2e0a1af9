//! Calls between an application and the producer in its own process, without a network.

mod call;

pub use call::{Exception, ProducerCall, ThrownException};

use crate::base::{KeyId, Offset, PartitionId};
use crate::log::{Record, RetryHeaders, Timestamp};
use std::sync::Arc;

/// The topic to which a relay (a producer in a consumer's process) sends a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Destination {
    /// The original topic, for a record that is redriven.
    Main,
    /// The retry topic with this number, from 1.
    Tier(u8),
    /// The dead-letter topic.
    DeadLetters,
    /// An output topic, by its index among the relay's output topics.
    Output(u8),
}

/// How a relay (a producer in a consumer's process) chooses the partition of a record.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Partitioning {
    /// The partition with this index, usually that of the source partition. So the records of a key stay together, as
    /// with Spring Kafka's `DeadLetterPublishingRecoverer`.
    Index(u16),
    /// Chooses the partition by the hash of the record's key, as Kafka's producer does.
    ByKey,
    /// Chooses the partition by the hash of this key instead of the record's own, as a `StreamPartitioner` can.
    ByHashOf(KeyId),
    /// One of the main topic's partitions that have a leader, chosen by this random number.
    Available(u32),
}

/// A record that a consumer's application forwards through its producer. The record's `subject` and `sequence` identify
/// it.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct RelayedRecord {
    /// The id by which the application matches this `send()` with its callback.
    pub ticket: u32,
    /// The target topic.
    pub to: Destination,
    /// How the target partition is chosen.
    pub partition: Partitioning,
    pub record: Record,
    /// The headers that the application adds.
    pub headers: Option<RetryHeaders>,
    /// The timestamp, if the application sets one.
    pub timestamp: Option<Timestamp>,
    /// The name of the record's source, if the topic has several. On the way to the relay, the name becomes part of the
    /// record's `subject` ([`Dictionary::via`](crate::base::Dictionary::via)).
    pub source: Option<Arc<str>>,
}

/// An in-process call between a consumer's application and its producer (the relay), or the result of one.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum LocalCall {
    /// Asks the relay to send this record.
    Send(Box<RelayedRecord>),
    /// The relay reports the result of a `send()`, like its callback.
    Sent {
        /// The id of the `send()` that this result belongs to.
        ticket: u32,
        /// The partition and offset at which the record was stored, or the exception.
        stored: Result<(PartitionId, Offset), Exception>,
    },
    /// The relay reports that `send()` itself has thrown.
    Refused {
        /// The id of the `send()` that has thrown.
        ticket: u32,
        thrown: ThrownException,
    },
    /// Asks the relay to make this producer call.
    Call(ProducerCall),
    /// A producer reports that a call has returned or thrown.
    Returned(ProducerCall, Result<(), ThrownException>),
}
