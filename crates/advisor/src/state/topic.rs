//! A topic with a leader and an ISR for each partition.

use super::BrokerStates;
use crate::cluster::{KafkaVersion, Leader, NodeNumber, Partition};
use partitura_engine::wire::effective_min_isr;
use std::borrow::Cow;

/// A topic of a pasted cluster, with its partitions and the settings that the advisor checks.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct TopicState {
    pub name: String,
    /// The source of the topic's replica assignment.
    pub origin: TopicOrigin,
    /// The topic's partitions by their index, at least one. A filtered output gives only some.
    pub partitions: Vec<PartitionNow>,
    /// The total number of partitions, if known.
    pub partition_count: Option<u32>,
    /// The topic's replication factor, if known. Individual partitions can have a different number of replicas.
    pub replication_factor: Option<u32>,
    /// The topic's `min.insync.replicas`, own or inherited, if that is known.
    pub min_isr: Option<u32>,
    /// Whether the topic has `unclean.leader.election.enable=true`.
    pub is_unclean: bool,
    /// The topic's `retention.ms`, if that is known and deletes records.
    pub retention_ms: Option<u64>,
    /// The topic's `retention.bytes`, if that is known and deletes records.
    pub retention_bytes: Option<u64>,
    /// Whether the paste shows the ISRs. Otherwise the replicas on running brokers are assumed to be in sync.
    pub knows_isr: bool,
}

/// The source of a topic's replica assignment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TopicOrigin {
    /// The assignment comes from a tool's output.
    Described,
    /// A file names the topic, and the assignment is generated.
    Declared,
    /// The paste names no topic, so this placeholder represents any topic created with the brokers' defaults.
    StandIn,
}

/// A partition at the moment of the paste.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PartitionNow {
    /// The partition's number.
    pub index: u32,
    /// The partition's leader. `None` if it is offline.
    pub leader: Option<NodeNumber>,
    /// The partition's replicas in the order of the assignment, with those that a reassignment adds.
    pub replicas: Vec<NodeNumber>,
    /// The in-sync replicas. For an offline partition, older brokers keep the last member.
    pub isr: Vec<NodeNumber>,
    /// The eligible leader replicas, which may become leader although they are not in the ISR (KIP-966).
    pub elr: Vec<NodeNumber>,
    /// The replicas that a reassignment adds.
    pub adding: Vec<NodeNumber>,
    /// The replicas that a reassignment removes.
    pub removing: Vec<NodeNumber>,
    /// Whether a reassignment is under way.
    pub is_moving: bool,
}

impl TopicState {
    /// The topic's `min.insync.replicas`, or else Kafka's default.
    pub fn min_isr_or_default(&self) -> usize {
        self.min_isr.unwrap_or(1) as usize
    }

    /// Returns how many replicas of `partition` must be in sync for a write with `acks=all`.
    pub fn required_isr(&self, partition: &PartitionNow, version: Option<KafkaVersion>) -> usize {
        match version {
            Some(KafkaVersion::Before37) => self.min_isr_or_default(),
            _ => effective_min_isr(self.min_isr_or_default(), partition.replicas.len()),
        }
    }

    /// Whether all partitions of the topic are known.
    pub fn is_whole(&self) -> bool {
        let highest = self.partitions.last().map_or(0, |last| last.index as usize);
        self.partitions.len() >= self.partition_count.map_or(highest + 1, |count| count as usize)
    }

    /// Returns the lowest replica count among the topic's partitions.
    pub fn fewest_replicas(&self) -> usize {
        self.partitions
            .iter()
            .map(PartitionNow::replica_count)
            .min()
            .unwrap_or(0)
    }

    /// Returns the topic as it will be once its reassignments complete. Rules and remedies apply to that state.
    pub(crate) fn after_reassignment(&self, brokers: &BrokerStates) -> Cow<'_, Self> {
        let mut topic = Cow::Borrowed(self);
        for (index, partition) in self.partitions.iter().enumerate() {
            if let Some(settled) = partition.after_reassignment(brokers) {
                topic.to_mut().partitions[index] = settled;
            }
        }
        topic
    }
}

impl PartitionNow {
    pub(super) fn healthy(index: u32, replicas: Vec<NodeNumber>) -> Self {
        Self {
            index,
            leader: replicas.first().copied(),
            isr: replicas.clone(),
            replicas,
            elr: Vec::new(),
            adding: Vec::new(),
            removing: Vec::new(),
            is_moving: false,
        }
    }

    /// Converts a pasted partition, assuming the best for missing data: each replica on a running broker is in sync,
    /// and the first of them leads.
    pub(super) fn from_partition(partition: &Partition, is_down: impl Fn(NodeNumber) -> bool) -> Self {
        let replicas = partition.replicas.iter().copied();
        let leads = |replica: NodeNumber| partition.leader == Leader::Broker(replica);
        let is_well =
            |replica: &NodeNumber| leads(*replica) || !(is_down(*replica) || partition.adding.contains(replica));
        let isr = partition
            .isr
            .clone()
            .unwrap_or_else(|| replicas.clone().filter(is_well).collect());
        Self {
            index: partition.index,
            leader: match partition.leader {
                Leader::Broker(leader) => Some(leader),
                Leader::None => None,
                Leader::Unknown => replicas.clone().find(|replica| isr.contains(replica)),
            },
            replicas: partition.replicas.clone(),
            isr,
            elr: partition.elr.clone(),
            adding: partition.adding.clone(),
            removing: partition.removing.clone(),
            is_moving: !partition.adding.is_empty() || !partition.removing.is_empty(),
        }
    }

    /// Returns the partition as it will be after its reassignment. `None` if there is no reassignment, or no replica
    /// could lead afterwards.
    fn after_reassignment(&self, brokers: &BrokerStates) -> Option<Self> {
        let leader = self.leader.filter(|_| self.is_moving)?;
        let mut replicas = self.replicas.clone();
        let mut elr = self.elr.clone();
        replicas.retain(|id| !self.removing.contains(id));
        let is_in_sync = |id: &NodeNumber| self.isr.contains(id) || (self.adding.contains(id) && !brokers.is_down(*id));
        let isr: Vec<NodeNumber> = replicas.iter().copied().filter(is_in_sync).collect();
        elr.retain(|id| replicas.contains(id) && !isr.contains(id));
        Some(Self {
            leader: Some(if isr.contains(&leader) { leader } else { *isr.first()? }),
            isr,
            elr,
            ..Self::healthy(self.index, replicas)
        })
    }

    /// Returns the number of replicas, without those that a reassignment is still adding.
    pub fn replica_count(&self) -> usize {
        self.replicas.len().saturating_sub(self.adding.len())
    }

    /// Whether the partition has a leader and all its replicas are in sync.
    pub fn is_healthy(&self) -> bool {
        self.leader.is_some() && self.isr.len() >= self.replicas.len()
    }
}
