//! The commands that the world passes to applications.

use crate::apps::application::{CallName, RedriveRequest};
use crate::apps::workload::{Interval, KeyGenerator, KeySampler};
use crate::base::{KeyId, Micros, NodeId, Offset, PartitionId, TopicId, ValueId};
use crate::wire::SeekTo;
use std::sync::Arc;

/// A command of the user or the scenario for an application, or for a system around Kafka.
#[derive(Debug, Clone)]
pub(crate) enum AppCommand {
    /// Producer: change the subjects and the rate of the workload; `None` stops it.
    SetSource(Option<(Arc<KeySampler>, Interval)>),
    /// Producer: change the rule for keys.
    SetKeying(KeyGenerator),
    /// Producer: change the send limits, in records per second and subject.
    SetLimits(Arc<[(KeyId, u32)]>),
    /// Producer: also send each record to these other message brokers. With `true`, send only to them.
    SetDestinations(Arc<[NodeId]>, bool),
    /// Service: the process dies after the first write of its next request.
    CrashBetweenWrites,
    /// Other message broker: apply the fault to the consumer with this index.
    ApplyConsumerFault(u8, ConsumerFault),
    /// Producer: send one record now.
    Send {
        /// The key; `None` for a record without one.
        key: Option<KeyId>,
        /// The entity that the record is about, with or without a key.
        subject: KeyId,
        /// The id of the value's text, if one was given.
        value: Option<ValueId>,
        /// The partition; `None` if the partitioner chooses.
        partition: Option<u16>,
    },
    /// Producer: stop sending.
    Stop,
    /// Makes the consumer of a DLQ send these dead letters back.
    Redrive(Vec<RedriveRequest>),
    /// Worker or Pulsar broker: kill the process.
    Crash,
    /// Consumer: the application hangs, or continues.
    Stall(bool),
    /// Consumer: change the processing time per record; `None` restores the setting.
    Slow(Option<Micros>),
    /// Consumer: its application calls `seek()` before its next `poll()`. The topic matters only if it reads several.
    Seek(SeekTo, Option<TopicId>),
    /// Consumer that is driven from outside: make this `KafkaConsumer` call.
    Call(ConsumerCall),
    /// Consumer: its calls get the sink's lock earlier than planned, because another consumer has died.
    LockMovedUp,
    /// Consumer: crash right after this call next returns.
    CrashAfter(CallName),
}

/// A fault or lifecycle change of a Kafka consumer, which is repeated on the consumer with the same index in each other
/// message broker (RabbitMQ, SQS, Pulsar).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ConsumerFault {
    /// The consumer's process starts.
    Start,
    /// The consumer's process ends.
    Crash,
    /// The consumer's process ends for good. A later consumer with the same index is a new one.
    Retire,
    /// The consumer's process is frozen, or continues.
    Freeze(bool),
    /// The consumer's application hangs, or continues.
    Stall(bool),
    /// Sets the consumer's processing time per record; `None` restores the configured one.
    Slow(Option<Micros>),
    /// The consumer seeks to the beginning, to read everything again.
    Rewind,
}

/// An API call on a consumer that is driven from outside, not by a simulated application.
#[derive(Debug, Clone)]
pub enum ConsumerCall {
    /// `subscribe()`.
    Subscribe(Vec<Arc<str>>),
    /// `assign()`: the names of the topics, and their partitions.
    Assign(Vec<Arc<str>>, Vec<PartitionId>),
    /// `seek()` in a topic.
    Seek(SeekTo, TopicId),
    /// `poll()`, until there are records.
    Poll,
    /// `position()`: works as `poll()` does, but takes no records.
    Position,
    /// `commitSync()` with these offsets, or with the current positions if `None`.
    Commit(Option<Vec<(PartitionId, Offset)>>),
    /// One attempt of `committed()`.
    Committed,
    /// The caller stops waiting for the current call.
    Return,
}
