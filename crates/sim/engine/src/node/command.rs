//! The commands that the world passes to Kafka's nodes.

use crate::base::{BrokerId, Offset, PartitionId};
use crate::local_call::ProducerCall;
use crate::server::share::ShareCall;
use crate::wire::{AdminRequest, Login, NewTopic};
use std::sync::Arc;

/// A command of the user or the scenario for a node.
#[derive(Debug, Clone)]
pub enum NodeCommand {
    /// Continue, because something outside the node has changed, such as its settings or its application.
    Wake,
    /// Consumer: close and leave the group.
    Close,
    /// Share consumer that is driven by hand: make this API call.
    ShareConsumerCall(ShareCall),
    /// Broker and controller: shut down cleanly (SIGTERM). The node calls [`Ctx::exit`](super::Ctx::exit) when it is
    /// done.
    ShutDown,
    /// Broker: limit the disk to that many bytes per second; `None` means no limit.
    SetDisk(Option<u64>),
    /// Transactional producer: make this API call.
    Transaction(ProducerCall),
    /// Transactional producer: close, and reopen with this `transactional.id`.
    SetTransactionalId(Arc<str>),
    /// Producer: authenticate with these credentials from now on.
    SetLogin(Arc<Login>),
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
