//! The commands that the world passes to nodes.

use crate::apps::application::CallName;
use crate::apps::workload::{Interval, KeySampler, Keying};
use crate::base::{BrokerId, KeyId, Micros, NodeId, Offset, PartitionId, TopicId, ValueId};
use crate::local_call::ProducerCall;
use crate::server::share::ShareCall;
use crate::wire::{AdminRequest, Login, NewTopic, SeekTo};
use std::sync::Arc;

/// What happens to a consumer of Kafka, and so to the consumer in the same place of each other broker.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConsumerFault {
    /// The consumer's process starts.
    Start,
    /// The consumer's process ends.
    Crash,
    /// The consumer's process ends for good. A later consumer in its place is another one.
    Retire,
    /// The consumer's process is frozen, or continues.
    Freeze(bool),
    /// The consumer's application hangs, or continues.
    Stall(bool),
    /// The consumer needs this time for each record; `None` restores the setting.
    Slow(Option<Micros>),
    /// The consumer wants to read everything again.
    Rewind,
}

/// A command of the user or the scenario for a node.
#[derive(Debug, Clone)]
pub enum NodeCommand {
    /// Producer: change the subjects and the rate of the workload; `None` stops it.
    SetSource(Option<(Arc<KeySampler>, Interval)>),
    /// Producer: change the rule for keys.
    SetKeying(Keying),
    /// Producer: change the send limits, in records per second and subject.
    SetLimits(Arc<[(KeyId, u32)]>),
    /// Producer: also send each record to these other brokers. With `true`, only to them.
    SetDestinations(Arc<[NodeId]>, bool),
    /// Service: the process dies after the first write of its next request.
    CrashBetween,
    /// Service: its settings have changed.
    Wake,
    /// Other broker: this happens to its consumer in that place.
    Alike(u8, ConsumerFault),
    /// Producer: send one record now.
    Send {
        /// The key; `None` for a record without one.
        key: Option<KeyId>,
        /// The record's subject.
        subject: KeyId,
        /// The value's text.
        value: Option<ValueId>,
        /// The partition; `None` if the partitioner chooses.
        partition: Option<u16>,
    },
    /// Producer: stop sending.
    Stop,
    /// Consumer: close and leave the group.
    Close,
    /// Share consumer with a manual application: make this call.
    Lead(ShareCall),
    /// Consumer of dead letters: send the one at this partition and offset back to the topic, or all.
    Redrive(Option<(u16, Offset)>),
    /// Worker and Pulsar's broker: the process is killed.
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
    /// Consumer that is driven from outside: make this call.
    Call(ConsumerCall),
    /// Producer with transactions: make this call.
    Transaction(ProducerCall),
    /// Producer with transactions: close, and open a producer with this `transactional.id`.
    SetTransactionalId(Arc<str>),
    /// Producer: sign in with this login from now on.
    SetLogin(Arc<Login>),
    /// Consumer: the process dies when this call returns the next time.
    CrashAfter(CallName),
    /// Broker as leader: abort the transaction that begins at this offset.
    AbortTransaction(PartitionId, Offset),
    /// Broker as leader: move the log start offset of a partition.
    DeleteRecords(PartitionId, Offset),
    /// Broker as that follower or as its leader: the follower stops copying the partition, and leaves the ISR.
    FallBehind(PartitionId, BrokerId),
    /// Broker: copy the partitions of [`NodeCommand::FallBehind`] again.
    CatchUp,
    /// Controller: an administrator's request. Ignored by controllers that are not active.
    Admin(AdminRequest),
    /// Controller: create a topic once enough brokers are active, like an administrator who waits for the cluster.
    CreateTopic(Box<NewTopic>),
}

/// A method of a consumer that is driven from outside.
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
    /// `commitSync()`, of these offsets or of the positions.
    Commit(Option<Vec<(PartitionId, Offset)>>),
    /// One attempt of `committed()`.
    Committed,
    /// The caller stops waiting for the current call.
    Return,
}
