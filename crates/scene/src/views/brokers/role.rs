//! The role of a replica in its partition.

use crate::process::ProcessStatus;
use partitura_draw::Ink;
use partitura_engine::observe::{BrokerView, ClusterView, PartitionView, ReplicaView};

partitura_format::table! {
    /// The state of a replica, with its label in the picture, the label's colour, and its description for use in a
    /// sentence.
    pub(super) enum Role: (&'static str, Ink, &'static str) {
        Leader = ("leader", Ink::Text, "leader"),
        /// The controller considers the replica the leader, but its broker is down, paused, fenced or still starting.
        Absent = ("leader", Ink::Bad, "leader, but it does not answer"),
        /// The replica acts as the leader, but the controller has elected another one.
        Deposed = ("old leader", Ink::Bad, "old leader, does not know the new one yet"),
        InSync = ("follower", Ink::Soft, "follower, in sync"),
        /// The replica is outside the ISR, but eligible to lead (ELR, KIP-966).
        Eligible = ("eligible", Ink::Warn, "follower, out of sync, eligible to lead (ELR)"),
        OutOfSync = ("out of sync", Ink::Warn, "follower, out of sync"),
        /// The replica's broker runs, but is fenced.
        Fenced = ("out of sync", Ink::Warn, "fenced"),
        /// The replica's broker does not run.
        Offline = ("offline", Ink::Soft, "offline"),
    }
}

impl Role {
    pub(super) fn of(
        replica: &ReplicaView,
        partition: &PartitionView,
        broker: &BrokerView,
        view: &ClusterView,
    ) -> Self {
        let status = ProcessStatus::from_broker(broker, view);
        let is_chosen = partition.leader == Some(broker.id);
        match replica.is_leader {
            _ if is_chosen && (!status.runs() || !broker.unfenced || broker.is_starting) => Self::Absent,
            _ if status.is_gone() => Self::Offline,
            true if is_chosen => Self::Leader,
            // The replica still acts as the leader, because it has not learnt of the new election yet.
            true => Self::Deposed,
            false if !broker.unfenced => Self::Fenced,
            false if replica.in_sync => Self::InSync,
            false if partition.elr.contains(&broker.id) => Self::Eligible,
            false => Self::OutOfSync,
        }
    }

    /// Whether the controller considers the replica the leader.
    pub(super) fn has_crown(self) -> bool {
        matches!(self, Self::Leader | Self::Absent)
    }
}
