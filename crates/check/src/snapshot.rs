//! States of replicas, to find out what a step has changed.

use partitura_engine::base::{BrokerId, BrokerSet, LeaderEpoch, Offset, PartitionId};
use partitura_engine::server::broker::Replica;

/// The state of a replica at one moment, to see what a step has changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Snapshot {
    /// Whether the replica leads.
    pub(super) leads: bool,
    /// The leader epoch that the replica knows.
    pub(super) epoch: LeaderEpoch,
    pub(super) high_watermark: Offset,
    /// The log end offset.
    pub(super) end: Offset,
    /// On a leader: the committed ISR that it knows.
    pub(super) isr: BrokerSet,
    /// On a leader: the replicas that count for the high watermark, including a proposed ISR expansion.
    pub(super) maximal: BrokerSet,
}

impl Snapshot {
    pub(super) fn from_replica(replica: &Replica) -> Self {
        Self {
            leads: replica.is_leader(),
            epoch: replica.leader_epoch,
            high_watermark: replica.high_watermark,
            end: replica.log.end(),
            isr: replica.isr().into_iter().flatten().copied().collect(),
            maximal: replica.maximal_isr().unwrap_or_default(),
        }
    }
}

/// A replica that a step has changed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Change {
    /// The broker that hosts the replica.
    pub(super) broker: BrokerId,
    pub(super) partition: PartitionId,
    /// The state before the step; `None` when the replica is new or its process was restarted.
    pub(super) before: Option<Snapshot>,
    /// The state after the step.
    pub(super) now: Snapshot,
}

impl Change {
    /// Whether the replica leads again without having learned of an epoch in between, in which another replica led.
    pub(super) fn missed_a_leader(&self) -> bool {
        let led_in = self.before.filter(|before| before.leads).map(|before| before.epoch);
        self.now.leads && led_in.is_some_and(|epoch| self.now.epoch > epoch + 1)
    }

    /// Whether the replica leads in an epoch in which it did not lead before.
    pub(super) fn became_leader(&self) -> bool {
        self.now.leads
            && self
                .before
                .is_none_or(|before| !before.leads || before.epoch != self.now.epoch)
    }
}
