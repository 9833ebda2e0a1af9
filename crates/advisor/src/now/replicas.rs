//! Counts each broker's replicas by state, for the picture in the report section *Now*.

use crate::cluster::NodeNumber;
use crate::state::{ClusterState, TopicOrigin};

/// One broker, with the number of its replicas in each state.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BrokerReplicas {
    /// The broker's id.
    pub id: NodeNumber,
    /// Whether the broker is known to be down.
    pub is_down: bool,
    /// Whether the broker's process is also a controller (combined mode).
    pub is_controller: bool,
    counts: [usize; 5],
}

impl BrokerReplicas {
    /// The labels of the states that a replica can be in, the worst first.
    pub const KINDS: [&str; 5] = [
        "offline",
        "leading, refuses writes",
        "out of sync",
        "leading",
        "in sync",
    ];

    /// Returns the replica counts of every broker. Empty if no pasted text shows an ISR.
    pub fn all(state: &ClusterState) -> Vec<Self> {
        let brokers = &state.brokers;
        let broker = |&id: &NodeNumber| Self {
            id,
            is_down: brokers.knows_down && brokers.is_down(id),
            is_controller: brokers
                .quorum
                .as_ref()
                .is_some_and(|quorum| quorum.combined.contains(&id)),
            counts: [0; 5],
        };
        let mut all: Vec<Self> = brokers.ids.iter().map(broker).collect();
        for topic in state
            .topics
            .iter()
            .filter(|topic| topic.origin == TopicOrigin::Described && topic.knows_isr)
        {
            for partition in &topic.partitions {
                for replica in &partition.replicas {
                    let kind = match partition.leader {
                        None => 0,
                        Some(leader)
                            if leader == *replica
                                && partition.isr.len() < topic.required_isr(partition, state.version) =>
                        {
                            1
                        }
                        Some(leader) if leader == *replica => 3,
                        Some(_) if partition.isr.contains(replica) => 4,
                        Some(_) => 2,
                    };
                    if let Ok(index) = brokers.ids.binary_search(replica) {
                        all[index].counts[kind] += 1;
                    }
                }
            }
        }
        if all.iter().all(|broker| broker.total() == 0) {
            Vec::new()
        } else {
            all
        }
    }

    /// Returns each state in [`BrokerReplicas::KINDS`] with the number of the broker's replicas in it.
    pub fn kinds(&self) -> [(&'static str, usize); 5] {
        std::array::from_fn(|kind| (Self::KINDS[kind], self.counts[kind]))
    }

    /// The total number of replicas on the broker.
    pub fn total(&self) -> usize {
        self.counts.iter().sum()
    }
}
