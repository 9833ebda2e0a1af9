//! The model of a cluster as the pasted texts describe it. Anything that they do not state is `None` or missing, never
//! a guess.
//!
//! **Invariant:** the model holds no host name, no client id, and no values except those that [`Settings`] knows. So
//! nothing derived from it can leak a secret.

mod brokers;
mod client;
pub(crate) mod client_file;
mod group;
mod keys;
mod notation;
pub(crate) mod profile;
mod settings;
mod topic;

pub use brokers::{Broker, Brokers, Controllers, KafkaVersion, NodeNumber, NodePool};
pub use client::{Client, ClientLibrary, Clients};
pub use group::{Group, GroupState, OffsetTable, PartitionOffsets};
pub use keys::KeySummary;
pub use notation::{CodeBlock, Notation, Syntax};
pub use settings::{NotKept, Role, SettingValue, Settings, ValueOrigin};
pub use topic::{Leader, Partition, Topic};

use std::collections::{BTreeMap, BTreeSet};
use tiny_sort::stable::sort_by_key;

/// All that is known about one cluster and its clients.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Cluster {
    /// The topics, by name.
    pub topics: BTreeMap<String, Topic>,
    /// The names of the topics that are marked for deletion.
    pub deleted_topics: BTreeSet<String>,
    /// The brokers, as far as a text describes them directly. Other brokers are known only from the replica lists of
    /// topics.
    pub brokers: Brokers,
    /// The quorum of controllers, if a text names it.
    pub controllers: Option<Controllers>,
    /// The controllers that have stopped fetching from the quorum leader, if a text shows the time of their last fetch.
    pub silent_controllers: Option<Vec<NodeNumber>>,
    /// The consumer groups, by name.
    pub groups: BTreeMap<String, Group>,
    /// The seconds between two snapshots of a group's offsets, if a text gives them, as with `sleep 60`.
    pub seconds_between_readings: Option<u32>,
    /// The producers and consumers.
    pub clients: Clients,
    /// The smallest producer quota and the smallest consumer quota.
    pub quotas: Vec<Quota>,
    /// The summary of the most recently added file of keys.
    pub keys: Option<KeySummary>,
}

/// A byte-rate quota, which each broker enforces per client (KIP-13).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Quota {
    /// The kind of client that the quota limits: [`Role::Producer`] or [`Role::Consumer`].
    pub role: Role,
    pub bytes_per_second: u64,
    /// Whether this is the default quota for all clients, rather than one for a named client.
    pub is_default: bool,
}

impl Cluster {
    /// Merges in the cluster from a later text. Where both describe the same thing, `later` wins.
    pub fn merge(&mut self, mut later: Cluster) {
        // A broker that was down may have come back.
        if self.brokers.named.values().any(|broker| broker.is_up == Some(false)) {
            let partitions = later.topics.values().flat_map(|topic| &topic.partitions);
            for id in partitions.flat_map(Partition::running_replicas) {
                self.brokers
                    .named
                    .entry(id)
                    .and_modify(|broker| broker.is_up = broker.is_up.filter(|is_up| *is_up));
            }
        }
        self.deleted_topics
            .retain(|name| later.topics.get(name).is_none_or(|topic| !topic.has_all_settings));
        self.deleted_topics.append(&mut later.deleted_topics);
        for (name, topic) in later.topics {
            match self.topics.get_mut(&name) {
                Some(known) => known.merge(topic),
                None => _ = self.topics.insert(name, topic),
            }
        }
        let is_strimzi = later.brokers.settings.notation.syntax == Syntax::StrimziKafka;
        if self.brokers.is_declared && later.brokers.is_declared && later.brokers.count.is_some() && !is_strimzi {
            // A new declaration of the cluster replaces the nodes of an earlier one.
            self.brokers.named.retain(|_, broker| broker.is_up.is_some());
            self.controllers = None;
        }
        self.brokers.merge(later.brokers);
        self.controllers = later.controllers.or(self.controllers.take());
        if is_strimzi {
            self.count_node_pools();
        }
        for (name, group) in later.groups {
            match self.groups.get_mut(&name) {
                Some(known) => known.merge(group),
                None => _ = self.groups.insert(name, group),
            }
        }
        self.seconds_between_readings = later.seconds_between_readings.or(self.seconds_between_readings);
        self.silent_controllers = later.silent_controllers.or(self.silent_controllers.take());
        self.clients.merge(later.clients);
        later.quotas.into_iter().for_each(|quota| self.add_quota(quota));
        self.keys = later.keys.or(self.keys.take());
    }

    /// Counts the brokers and the controllers of the node pools, if there are any.
    pub(crate) fn count_node_pools(&mut self) {
        let pools = &self.brokers.node_pools;
        if pools.is_empty() {
            return;
        }
        let count =
            |has_role: fn(&&NodePool) -> bool| pools.values().filter(has_role).map(|pool| pool.replicas).sum::<u32>();
        let brokers = count(|pool| pool.is_broker);
        let controllers = count(|pool| pool.is_controller);
        let combined = count(|pool| pool.is_broker && pool.is_controller);
        self.brokers.count = (brokers > 0).then_some(brokers);
        self.controllers = (controllers > 0).then_some(Controllers {
            count: controllers,
            ids: Vec::new(),
            combined,
        });
    }

    /// Keeps a quota if it is the smallest of its role.
    pub fn add_quota(&mut self, quota: Quota) {
        self.quotas.push(quota);
        sort_by_key(&mut self.quotas, |quota| (quota.role, quota.bytes_per_second));
        self.quotas.dedup_by_key(|quota| quota.role);
    }
}
