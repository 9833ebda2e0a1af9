//! The interface between a node and the world.
//!
//! Brokers, controllers, producers and consumers are state machines. They get an [`Input`] and a [`Ctx`], and have no
//! other access to the world. So failures result from missing messages and are never staged.

mod alarm;
mod app_ctx;
#[cfg(test)]
mod bench;
mod bug;
mod ctx;

pub use alarm::Alarm;
pub use app_ctx::AppCtx;
#[cfg(test)]
pub(crate) use bench::Bench;
pub use bug::Bug;
pub use ctx::{Ctx, Outbox, ReplyTo};

pub use crate::wire::NewTopic;

use crate::apps::application::{CallName, Handover, ProducerCall};
use crate::apps::workload::{Interval, KeySampler, Keying};
use crate::base::{KeyId, Micros, NodeId, Offset, PartitionId, TopicId, ValueId};
use crate::server::share::ShareCall;
use crate::wire::{AdminRequest, Message, SeekTo};
use std::sync::Arc;

/// An input for a node.
#[derive(Debug, Clone)]
pub enum Input {
    /// The process starts.
    Start,
    /// A message arrived.
    Message {
        /// The sender.
        from: NodeId,
        /// The message.
        message: Message,
    },
    /// A timer has expired. Timers cannot be cancelled, so the node must check whether it still matters.
    Timer(Timer),
    /// A command of the user or the scenario.
    Command(NodeCommand),
    /// A call between a consumer's application and the producer in its process.
    Handover(Handover),
}

/// The timers that nodes set.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum Timer {
    /// Producer: send the next record of the workload. The number identifies the schedule, so that
    /// old timers are ignored.
    Arrival(u32),
    /// Producer: a send limit allows the next record.
    SourceLimit,
    /// Producer: send the next listed record of the scenario.
    Listed,
    /// Producer: `linger.ms` or a retry backoff may be over.
    Sender,
    /// Any client: `request.timeout.ms` may be over.
    RequestTimeout,
    /// Producer: `delivery.timeout.ms` may be over.
    Delivery,
    /// Any client: request metadata.
    Metadata,
    /// Producer: `max.block.ms` may be over for a blocked `send()`.
    MaxBlock(u32),
    /// Consumer: the application has processed a record.
    Processed(u32),
    /// Consumer: an automatic commit may be due.
    AutoCommit,
    /// Consumer and administrator: the timeout of a call, such as `commitSync()`, may be over.
    CallTimeout,
    /// Consumer: send a heartbeat to the group coordinator.
    GroupHeartbeat(u32),
    /// Consumer and administrator: repeat a request that the coordinator refused.
    GroupRetry,
    /// Consumer: fetch again after an error.
    FetchRetry,
    /// Broker: the timeout of a parked produce may be over.
    ParkedProduce,
    /// Broker: the `max_wait` of a parked fetch may be over.
    ParkedFetch,
    /// Broker as follower: fetch again after an error from the broker with this id.
    Fetcher(u8),
    /// Broker: heartbeat to the controller.
    BrokerHeartbeat,
    /// Broker: check for lagging followers, every half of `replica.lag.time.max.ms`.
    IsrCheck,
    /// Broker: a request to a controller may have timed out, or a retry is due.
    ControllerLink,
    /// Broker as follower: the fetch from the broker with this id may have timed out.
    FetcherTimeout(u8),
    /// Broker: repeat ISR proposals.
    AlterPartition,
    /// Broker: the slow disk has finished a write.
    Disk,
    /// Broker: a throttle time may be over.
    Throttle,
    /// Broker: write the high watermarks to disk.
    HighWatermarkCheckpoint,
    /// Controller: the wait of a parked metadata fetch may be over.
    ParkedMetadataFetch,
    /// Controller: a timeout of the quorum may be over.
    Quorum,
    /// Controller: a broker's session may have expired.
    BrokerSession,
    /// Controller: look for partitions with another leader than the preferred one.
    LeaderRebalance,
    /// Controller: look for leaderless partitions that allow an unclean election.
    UncleanElection,
    /// Controller: create topics that the administrator wants.
    AdminRetry,
    /// Any client: connect to a broker again.
    Reconnect,
    /// Producer: request a producer id again.
    ProducerId,
    /// Coordinator: the join phase of a group may have timed out.
    JoinPhase {
        /// The group's number at this coordinator.
        group: u32,
        /// The number of the join phase.
        round: u32,
    },
    /// Coordinator: the sync phase of a group may have timed out.
    SyncPhase {
        /// The group's number at this coordinator.
        group: u32,
        /// The generation of the sync phase.
        generation: u32,
    },
    /// Coordinator: a member's session may have expired.
    Session {
        /// The group's number at this coordinator.
        group: u32,
        /// The member's number in the group.
        member: u32,
    },
    /// Coordinator: a member of a consumer group may have taken too long to revoke partitions (KIP-848).
    Revocation {
        /// The group's number at this coordinator.
        group: u32,
        /// The member's number in the group.
        member: u32,
    },
    /// Work queue: the visibility timeout of a message may be over.
    Visibility,
    /// Broker: the `max_wait` of a parked share fetch may be over.
    ParkedShareFetch,
    /// Broker: locks of share groups' records may have expired.
    ShareLocks,
    /// Coordinator: sessions of share group members may have expired.
    ShareSession,
    /// Broker: delete old segments.
    LogRetention,
    /// Broker: compact logs.
    LogCleaner,
    /// Coordinator: delete old committed offsets.
    OffsetsRetention,
    /// Transaction coordinator: abort transactions that have timed out.
    TransactionTimeouts,
    /// Transaction coordinator: forget ids that were not used for long.
    TransactionalIdExpiration,
    /// Transaction coordinator: write again what could not be written.
    TransactionRetry,
    /// Broker: repeat requests to other brokers about transactions.
    Peers,
    /// Any application: replace a producer that has failed for good.
    Reopen,
    /// Any process with a reader that has no group: a backoff or a timeout may be over.
    Reader,
    /// System: take the next request, or make the next one.
    Request,
    /// Service: the registry may have taken too long.
    Registry,
    /// Connect and MirrorMaker: store the position.
    Flush,
}

/// What happens to a consumer of Kafka, and so to the consumer in the same place of each other broker.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ConsumerFault {
    /// Its process starts.
    Start,
    /// Its process ends.
    Crash,
    /// It needs this time for each record; `None` restores the setting.
    Slow(Option<Micros>),
    /// It wants to read everything again.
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
    /// Broker and controller: shut down cleanly (SIGTERM). The node calls [`Ctx::exit`] when it is done.
    ShutDown,
    /// Broker: limit the disk to that many bytes per second; `None` means no limit.
    SetDisk(Option<u64>),
    /// Consumer that is driven from outside: make this call.
    Call(ConsumerCall),
    /// Producer with transactions: make this call.
    Transaction(ProducerCall),
    /// Consumer: the process dies when this call returns the next time.
    CrashAfter(CallName),
    /// Broker as leader: abort the transaction that begins at this offset.
    AbortTransaction(PartitionId, Offset),
    /// Broker as leader: move the log start offset of a partition.
    DeleteRecords(PartitionId, Offset),
    /// Broker as that follower or as its leader: the follower stops copying the partition, and leaves the ISR.
    FallBehind(PartitionId, crate::base::BrokerId),
    /// Controller: an administrator's request. Ignored by controllers that are not active.
    Admin(AdminRequest),
    /// Controller: create a topic once enough brokers are active, like an administrator who waits for the cluster.
    CreateTopic(NewTopic),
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
