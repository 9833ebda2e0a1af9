//! Calls between an application and the producer in its own process, without a network.

mod call;

pub use call::{Exception, ProducerCall, Thrown};

use crate::base::{KeyId, Offset, PartitionId};
use crate::log::{Record, RetryHeaders, Timestamp};
use std::sync::Arc;

/// The topic that a relay sends a record to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Destination {
    /// The original topic: a redrive.
    Main,
    /// The retry topic with this number, from 1.
    Tier(u8),
    /// The dead-letter topic.
    DeadLetters,
    /// A topic for results, by its place among those of the relay.
    Output(u8),
}

/// How a relay chooses the partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Partitioning {
    /// By its number, usually that of the source partition. So the records of a key stay together, as with Spring
    /// Kafka's `DeadLetterPublishingRecoverer`.
    Index(u16),
    /// By the hash of the key, as Kafka's producer does.
    ByKey,
    /// By the hash of another key than the record has, as a `StreamPartitioner` can.
    ByHashOf(KeyId),
    /// One of the partitions of the first topic that have a leader, chosen by this random number.
    Available(u32),
}

/// A record that the application sends on. Subject and sequence are its identity.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RelayedRecord {
    /// Identifies this `send()` for the application.
    pub ticket: u32,
    /// The target topic.
    pub to: Destination,
    /// The target partition.
    pub partition: Partitioning,
    /// The record.
    pub record: Record,
    /// The headers that the application adds.
    pub headers: Option<RetryHeaders>,
    /// The timestamp, if the application sets one.
    pub timestamp: Option<Timestamp>,
    /// The name of its source, if the topic has several. On the way to the relay it becomes a part of the subject
    /// ([`Dictionary::via`](crate::base::Dictionary::via)).
    pub source: Option<Arc<str>>,
}

/// A call between a consumer and its relay: `send()` and its callback.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum LocalCall {
    /// To the relay: send this record.
    Send(Box<RelayedRecord>),
    /// From the relay: the result of a `send()`.
    Sent {
        /// Identifies the `send()`.
        ticket: u32,
        /// Partition and offset, or the error.
        stored: Result<(PartitionId, Offset), Exception>,
    },
    /// From the relay: `send()` itself has thrown.
    Refused {
        /// Identifies the `send()`.
        ticket: u32,
        /// The exception.
        thrown: Thrown,
    },
    /// To the relay: make this call.
    Call(ProducerCall),
    /// From a producer: a call has returned, or has thrown.
    Returned(ProducerCall, Result<(), Thrown>),
}
