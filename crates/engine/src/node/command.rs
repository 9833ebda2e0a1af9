//! The commands that the world passes to nodes.

use crate::apps::application::{CallName, RedriveRequest};
use crate::apps::workload::{Interval, KeyGenerator, KeySampler};
use crate::base::{BrokerId, KeyId, Micros, NodeId, Offset, PartitionId, TopicId, ValueId};
use crate::local_call::ProducerCall;
use crate::server::share::ShareCall;
use crate::wire::{AdminRequest, Login, NewTopic, SeekTo};
use std::sync::Arc;

/// A fault or lifecycle change of a Kafka consumer, which is repeated on the consumer with the same index in each other
/// message broker (RabbitMQ, SQS, Pulsar).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConsumerFault {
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

/// A command of the user or the scenario for a node.
#[derive(Debug, Clone)]
pub enum NodeCommand {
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
    /// Service: continue with its changed settings. Connect: start the task again.
    Wake,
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
    /// Consumer: close and leave the group.
    Close,
    /// Share consumer that is driven by hand: make this API call.
    ShareConsumerCall(ShareCall),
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
    /// Broker and controller: shut down cleanly (SIGTERM). The node calls [`Ctx::exit`](super::Ctx::exit) when it is
    /// done.
    ShutDown,
    /// Broker: limit the disk to that many bytes per second; `None` means no limit.
    SetDisk(Option<u64>),
    /// Consumer that is driven from outside: make this `KafkaConsumer` call.
    Call(ConsumerCall),
    /// Transactional producer: make this API call.
    Transaction(ProducerCall),
    /// Transactional producer: close, and reopen with this `transactional.id`.
    SetTransactionalId(Arc<str>),
    /// Producer: authenticate with these credentials from now on.
    SetLogin(Arc<Login>),
    /// Consumer: crash right after this call next returns.
    CrashAfter(CallName),
    /// Broker as leader: abort the transaction that begins at this offset.
    AbortTransaction(PartitionId, Offset),
    /// Broker as leader: move the log start offset of a partition.
    DeleteRecords(PartitionId, Offset),
    /// Broker (the given follower, or its leader): the follower stops replicating the partition and leaves the ISR.
    FallBehind(PartitionId, BrokerId),
    /// Broker: resume replicating the partitions that [`NodeCommand::FallBehind`] has stopped.
    CatchUp,
    /// Controller: an administrator's request. Ignored by controllers that are not active.
    Admin(AdminRequest),
    /// Controller: create a topic once enough brokers are active, like an administrator who waits for the cluster.
    CreateTopic(Box<NewTopic>),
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
