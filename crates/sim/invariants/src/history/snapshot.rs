//! States of replicas, to find out what a step has changed.

use partitura_engine::base::{BrokerId, BrokerSet, LeaderEpoch, Offset, PartitionId};
use partitura_engine::server::broker::Replica;

/// The state of a replica at one moment, to see what a step has changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ReplicaSnapshot {
    /// Whether the replica leads.
    pub(crate) leads: bool,
    /// The leader epoch that the replica knows.
    pub(crate) epoch: LeaderEpoch,
    /// The partition epoch that the replica knows.
    pub(crate) partition_epoch: u32,
    pub(crate) high_watermark: Offset,
    /// The log start offset.
    pub(crate) start: Offset,
    /// The local log start offset: the first offset on the broker's own disk.
    pub(crate) local_start: Offset,
    /// How often retention or compaction has changed the log.
    pub(crate) rewrites: u32,
    /// The log end offset.
    pub(crate) end: Offset,
    /// On a leader: the committed ISR that it knows.
    pub(crate) isr: BrokerSet,
    /// On a leader: the replicas that count for the high watermark, including a proposed ISR expansion.
    pub(crate) maximal: BrokerSet,
}

impl ReplicaSnapshot {
    pub(crate) fn from_replica(replica: &Replica) -> Self {
        Self {
            leads: replica.is_leader(),
            epoch: replica.leader_epoch,
            partition_epoch: replica.partition_epoch(),
            high_watermark: replica.high_watermark,
            start: replica.log.start(),
            local_start: replica.log.local_start(),
            rewrites: replica.log.rewrites(),
            end: replica.log.end(),
            isr: replica.isr().into_iter().flatten().copied().collect(),
            maximal: replica.maximal_isr().unwrap_or_default(),
        }
    }
}

/// A replica that a step has changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct ChangedReplica {
    /// The broker that hosts the replica.
    pub(crate) broker: BrokerId,
    pub(crate) partition: PartitionId,
    /// The state before the step; `None` when the replica is new or its process was restarted.
    pub(crate) before: Option<ReplicaSnapshot>,
    /// The state after the step.
    pub(crate) now: ReplicaSnapshot,
}

impl ChangedReplica {
    /// Whether the replica leads in an epoch in which it did not lead before.
    pub(crate) fn became_leader(&self) -> bool {
        self.now.leads
            && self
                .before
                .is_none_or(|before| !before.leads || before.epoch != self.now.epoch)
    }
}
