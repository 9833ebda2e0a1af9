//! The replicas of the metadata log, as DescribeQuorum shows them (KIP-595).

use crate::base::{BrokerId, Micros};
use crate::sim::World;

/// A node with a replica of the metadata log.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct QuorumReplica {
    /// The node's `node.id`.
    pub id: u32,
    /// The replica's log end offset; -1 before its first fetch from this leader.
    pub log_end: i64,
    /// The time of the replica's last fetch; `None` before its first fetch from this leader.
    pub fetched_us: Option<Micros>,
    /// The replica's role: `Leader`, `Follower` or `Observer`.
    pub status: &'static str,
}

impl World {
    /// Lists the replicas of the metadata log: the leader, then the followers, then the observing brokers. `None`
    /// without a leader.
    #[must_use]
    pub fn quorum_replicas(&self) -> Option<Vec<QuorumReplica>> {
        let leader = self.quorum_leader()?;
        let setup = self.setup();
        let mut replicas = vec![QuorumReplica {
            id: setup.controller_id(leader.number()),
            log_end: leader.log_end().cast_signed(),
            fetched_us: Some(self.now()),
            status: "Leader",
        }];
        for follower in leader.followers() {
            replicas.push(QuorumReplica {
                id: setup.controller_id(follower.voter),
                log_end: follower.log_end.map_or(-1, u64::cast_signed),
                fetched_us: follower.log_end.map(|_| follower.last_fetch_us),
                status: "Follower",
            });
        }

        // A broker that shares its process with a controller is listed already, as a voter.
        let first_observer = if setup.combined { setup.controllers + 1 } else { 1 };
        let observers = (first_observer..=setup.brokers).map(BrokerId);
        for broker in observers.filter_map(|broker| self.running_broker(broker)) {
            replicas.push(QuorumReplica {
                id: setup.broker_ids.of(broker.id()),
                log_end: broker.image().offset.cast_signed(),
                fetched_us: Some(self.now()),
                status: "Observer",
            });
        }
        Some(replicas)
    }
}
