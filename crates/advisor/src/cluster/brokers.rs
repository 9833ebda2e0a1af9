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
    /// How many there are, if a text describes the whole cluster. One `server.properties` does not.
    pub count: Option<u32>,
    /// Whether a file declares the cluster, as a compose file does. It may not exist yet.
    pub is_declared: bool,
    /// The brokers' settings. Where the brokers of one file differ, this has the riskiest value. A later text replaces
    /// it.
    pub settings: Settings,
    /// The brokers' version, if a text shows it.
    pub version: Option<KafkaVersion>,
    /// Whether a `min.insync.replicas` above 1 is only in their own files. `false` if a text shows it in the file of a
    /// controller, or as the default of the cluster.
    pub keep_minimum_alone: Option<bool>,
    /// Strimzi's node pools, by name. They add up to `count`, also from several texts.
    pub node_pools: BTreeMap<String, NodePool>,
}

/// A `KafkaNodePool` of Strimzi.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NodePool {
    /// The number of its nodes.
    pub replicas: u32,
    /// Whether they are brokers.
    pub is_broker: bool,
    /// Whether they are controllers.
    pub is_controller: bool,
}

/// What is known about one broker.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Broker {
    /// The broker's `broker.rack`.
    pub rack: Option<String>,
    /// Whether it runs, if a text lists the brokers that run, as `kcat -L` does.
    pub is_up: Option<bool>,
}

/// The voters of a KRaft quorum.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Controllers {
    /// How many there are.
    pub count: u32,
    /// The voters' ids, if they are known. A controller with the id of a broker shares that broker's process.
    pub ids: Vec<NodeNumber>,
    /// Without `ids`: how many of them share the process of a broker.
    pub combined: u32,
}

/// The version of the brokers, as far as an answer depends on it. Since 3.7 a leader takes `min.insync.replicas` as at
/// most the number of replicas (KIP-966).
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
            keep_minimum_alone: None,
            node_pools: BTreeMap::new(),
        }
    }
}

impl Brokers {
    /// Notes a place that has a `min.insync.replicas` above 1: the file of a broker, or one that the controllers read.
    pub(crate) fn note_minimum(&mut self, is_only_for_brokers: bool) {
        self.keep_minimum_alone = Some(is_only_for_brokers && self.keep_minimum_alone != Some(false));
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
            .keep_minimum_alone
            .into_iter()
            .for_each(|is_alone| self.note_minimum(is_alone));
        self.node_pools.extend(later.node_pools);
    }
}
