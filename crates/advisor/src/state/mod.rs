//! The cluster state on which all of the advisor's analysis is based. Gaps in the pasted texts are filled in once,
//! here, and marked as assumptions.

mod brokers;
mod placement;
mod shape;
mod topic;

pub use brokers::{BrokerStates, Quorum};
pub(crate) use shape::{PartitionShape, ReplicaSet};
pub use topic::{PartitionNow, TopicOrigin, TopicState};

use crate::cluster::{Cluster, KafkaVersion};
use tiny_sort::stable::sort_by_key;

/// The topic in which Kafka keeps the committed offsets of all groups.
pub const OFFSETS_TOPIC: &str = "__consumer_offsets";

/// The brokers and topics of a pasted cluster, with every replica assigned to a broker.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClusterState {
    /// The brokers and controllers.
    pub brokers: BrokerStates,
    /// The topics, sorted by name, with internal topics last.
    pub topics: Vec<TopicState>,
    /// The version of the brokers, if a text shows it.
    pub version: Option<KafkaVersion>,
}

impl ClusterState {
    /// Builds the state from the pasted cluster. Topics that are only declared get their replicas assigned by Kafka's
    /// own algorithm.
    pub fn from_cluster(cluster: &Cluster) -> Self {
        let brokers = BrokerStates::from_cluster(cluster);
        let mut topics = placement::topics(cluster, &brokers);
        sort_by_key(&mut topics, |topic| topic.name.starts_with("__"));
        Self {
            brokers,
            topics,
            version: cluster.brokers.version,
        }
    }

    /// Returns three healthy brokers with a well-configured topic of three partitions. Client and broker settings are
    /// tested on it, so that no fault of a topic hides their harm.
    pub(crate) fn example() -> Self {
        let partition = |index: u32| PartitionNow::healthy(index, (0..3).map(|turn| (index + turn) % 3 + 1).collect());
        let topic = TopicState {
            name: "example".to_owned(),
            origin: TopicOrigin::StandIn,
            partitions: (0..3).map(partition).collect(),
            partition_count: Some(3),
            replication_factor: Some(3),
            min_isr: Some(2),
            is_unclean: false,
            retention_ms: None,
            retention_bytes: None,
            knows_isr: false,
        };
        Self {
            brokers: BrokerStates::made_up(3),
            topics: vec![topic],
            version: None,
        }
    }

    /// The topic with this name.
    pub fn topic(&self, name: &str) -> Option<&TopicState> {
        self.topics.iter().find(|topic| topic.name == name)
    }

    /// Returns the topics whose replication factor is known. Only these are analysed and simulated.
    pub fn placed_topics(&self) -> impl Iterator<Item = &TopicState> {
        self.topics.iter().filter(|topic| topic.replication_factor.is_some())
    }
}
