//! Brokers and controllers, as a text describes them.

use super::{Notation, Role, Settings};
use std::collections::BTreeMap;

/// The `node.id` of a broker or a controller.
pub type NodeNumber = u32;

/// What is known about all brokers.
#[derive(Debug, Clone, PartialEq)]
pub struct Brokers {
    /// The brokers that a text names.
    pub named: BTreeMap<NodeNumber, Broker>,
    /// The number of brokers, if a text describes the whole cluster. A single `server.properties` does not.
    pub count: Option<u32>,
    /// Whether a file, such as a compose file, declares the cluster. Such a cluster may not exist yet.
    pub is_declared: bool,
    /// The brokers' settings. Where the brokers of one file differ, this has the riskiest value. A later text replaces
    /// it.
    pub settings: Settings,
    /// The brokers' version, if a text shows it.
    pub version: Option<KafkaVersion>,
    /// Whether a `min.insync.replicas` above 1 is set only in the brokers' own files. `false` if a text shows it in a
    /// controller's file or as the cluster default, and `None` if no text shows it.
    pub is_min_isr_only_on_brokers: Option<bool>,
    /// Strimzi's node pools, by name. Their brokers add up to `count`, even if the pools come from several texts.
    pub node_pools: BTreeMap<String, NodePool>,
}

/// A `KafkaNodePool` of Strimzi.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NodePool {
    /// The number of nodes in the pool.
    pub replicas: u32,
    /// Whether the pool's nodes have the broker role.
    pub is_broker: bool,
    /// Whether the pool's nodes have the controller role.
    pub is_controller: bool,
}

/// What is known about one broker.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Broker {
    /// The broker's `broker.rack`.
    pub rack: Option<String>,
    /// Whether the broker is running. `None` unless a text lists the live brokers, as `kcat -L` does.
    pub is_up: Option<bool>,
}

/// The voters of a KRaft quorum.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Controllers {
    /// The number of voters.
    pub count: u32,
    /// The voters' ids, if they are known. A controller with the id of a broker shares that broker's process.
    pub ids: Vec<NodeNumber>,
    /// The number of voters that share a process with a broker. Used when `ids` is empty.
    pub combined: u32,
}

/// The brokers' Kafka version, in only as much detail as the advisor needs. Since 3.7, a leader caps
/// `min.insync.replicas` at the number of replicas (KIP-966).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum KafkaVersion {
    /// Before 3.7.
    Before37,
    /// 3.7 or later.
    Since37,
}

impl Default for Brokers {
    fn default() -> Self {
        Self {
            named: BTreeMap::new(),
            count: None,
            is_declared: false,
            settings: Settings::new(Role::Broker, Notation::default()),
            version: None,
            is_min_isr_only_on_brokers: None,
            node_pools: BTreeMap::new(),
        }
    }
}

impl Brokers {
    /// Records that a `min.insync.replicas` above 1 was found, either in a broker's own file or where the controllers
    /// read it.
    pub(crate) fn record_min_isr_source(&mut self, is_only_for_brokers: bool) {
        self.is_min_isr_only_on_brokers = Some(is_only_for_brokers && self.is_min_isr_only_on_brokers != Some(false));
    }

    pub(super) fn merge(&mut self, later: Self) {
        for (id, broker) in later.named {
            let known = self.named.entry(id).or_default();
            known.rack = broker.rack.or(known.rack.take());
            known.is_up = broker.is_up.or(known.is_up);
        }
        self.count = later.count.or(self.count);
        self.is_declared |= later.is_declared;
        self.settings.merge(later.settings);
        self.version = later.version.or(self.version);
        later
            .is_min_isr_only_on_brokers
            .into_iter()
            .for_each(|is_alone| self.record_min_isr_source(is_alone));
        self.node_pools.extend(later.node_pools);
    }
}
