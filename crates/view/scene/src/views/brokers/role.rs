//! The role of a replica in its partition.

use crate::process::ProcessStatus;
use partitura_draw::Ink;
use partitura_engine::observe::{BrokerView, ClusterView, PartitionView, ReplicaView};

partitura_format::table! {
    /// The state of a replica, with its label in the picture, the label's colour, and its description for use in a
    /// sentence.
    pub(super) enum Role: (&'static str, Ink, &'static str) {
        Leader = ("leader", Ink::Text, "leader"),
        /// The controller has elected the replica, which has yet to learn that.
        Elected = ("new leader", Ink::Text, "leader, but it does not know that yet"),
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
    /// Returns the role of `replica`, from its own view, the controller's view, and the state of its `broker`.
    pub(super) fn of(
        replica: &ReplicaView,
        partition: &PartitionView,
        broker: &BrokerView,
        view: &ClusterView,
    ) -> Self {
        let status = ProcessStatus::from_broker(broker, view);
        let is_elected = partition.leader == Some(broker.id);
        let can_serve = status.runs() && broker.unfenced && !broker.is_starting;

        if is_elected && !can_serve {
            // The controller names this broker as the leader, but it is not running, is fenced, or is still starting.
            Self::Absent
        } else if status.is_gone() {
            Self::Offline
        } else if replica.is_leader && is_elected {
            Self::Leader
        } else if is_elected {
            Self::Elected
        } else if replica.is_leader {
            // The replica still acts as the leader, because it has not learnt of the new election yet.
            Self::Deposed
        } else if !broker.unfenced {
            Self::Fenced
        } else if replica.in_sync {
            Self::InSync
        } else if partition.elr.contains(&broker.id) {
            Self::Eligible
        } else {
            Self::OutOfSync
        }
    }

    /// Whether the controller considers the replica the leader.
    pub(super) fn has_crown(self) -> bool {
        matches!(self, Self::Leader | Self::Elected | Self::Absent)
    }
}
