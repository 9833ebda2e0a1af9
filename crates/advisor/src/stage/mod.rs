//! Recreates one topic of a pasted cluster in the simulator. The first seconds of the run bring it into the pasted
//! state.

mod clients;
mod present;
mod traffic;

pub(crate) use clients::{set_all, set_producer};
pub(crate) use present::{can_be_reached, leader_first};
pub(crate) use traffic::{Traffic, keys_for, millionths};

use crate::cluster::NodeNumber;
use crate::state::{ClusterState, PartitionNow, Quorum, TopicState};
use partitura_engine::setup::{Limits, Setting};
use partitura_format::joined;
use partitura_run::Plan;
use partitura_run::trial::Script;
use std::collections::BTreeSet;
use tiny_sort::stable::sort_by_key;

/// The simulated time from which the run is in the pasted state.
pub(crate) const READY_MS: u64 = 12_000;
/// The simulated time at which the consumers start. The producers start a second later.
const CLIENTS_MS: u64 = 5_000;
/// The number of actions reserved for the scenario under test, out of the limit for a run.
const SPARE_ACTIONS: usize = 80;

/// A pasted topic, or some of its partitions, recreated in the simulator with its brokers.
#[derive(Debug, Clone)]
pub(crate) struct Stage {
    /// The name of the topic in the run.
    pub(crate) topic: String,
    /// The simulated partitions. The index in this list is the partition number in the run.
    pub(crate) partitions: Vec<PartitionNow>,
    /// The brokers of the run, ascending.
    pub(crate) brokers: Vec<NodeNumber>,
    /// The brokers of the run that are down.
    pub(crate) down: Vec<NodeNumber>,
    /// The script up to [`READY_MS`], with light traffic and clients that have Kafka's defaults.
    pub(crate) script: Script,
    /// The brokers that are also controllers in the real cluster, but whose controller is a separate process in the
    /// run, in controller order.
    beside_controllers: Vec<NodeNumber>,
}

/// The partitions and controllers that a `Stage` should include.
pub(crate) struct StageSelection<'c> {
    /// The partitions, the most important first, each with any extra brokers that it needs.
    pub(crate) partitions: Vec<(&'c PartitionNow, &'c [NodeNumber])>,
    /// The controller quorum. With `None`, the run has a single controller that no fault affects.
    pub(crate) quorum: Option<&'c Quorum>,
}

impl Stage {
    /// Recreates `topic` with as many partitions of `cast` as fit into a run.
    ///
    /// # Errors
    /// A message for the user if no partition fits, or there are too many controllers.
    pub(crate) fn new(state: &ClusterState, topic: &TopicState, cast: &StageSelection) -> Result<Self, String> {
        let mut partitions = Vec::new();
        let mut brokers = BTreeSet::new();
        let mut actions = SPARE_ACTIONS;
        let max_brokers = usize::from(Limits::MAX_BROKERS);
        for (partition, more) in &cast.partitions {
            let with_it: BTreeSet<NodeNumber> = brokers
                .iter()
                .chain(&partition.replicas)
                .chain(*more)
                .copied()
                .collect();
            let needs = 1 + present::out_of_sync(partition).count();
            let fits = with_it.len() <= max_brokers && actions + needs <= Plan::MAX_ACTIONS;
            if fits && partitions.len() < Limits::MAX_PARTITIONS.into() && can_be_reached(state, topic, partition) {
                (brokers, actions) = (with_it, actions + needs);
                partitions.push((*partition).clone());
            }
        }
        if partitions.is_empty() {
            return Err(format!(
                "No partition of {} can be played: each has more than {max_brokers} replicas, or is offline although \
                 its brokers run.",
                topic.name.as_str()
            ));
        }
        sort_by_key(&mut partitions, |partition| partition.index);
        let others: Vec<NodeNumber> = state
            .brokers
            .ids
            .iter()
            .copied()
            .filter(|id| !brokers.contains(id))
            .collect();
        if brokers.len() + others.len() <= max_brokers {
            brokers.extend(others);
        }
        let mut stage = Self {
            topic: playable_name(&topic.name),
            down: brokers
                .iter()
                .copied()
                .filter(|id| state.brokers.is_down(*id))
                .collect(),
            brokers: brokers.into_iter().collect(),
            partitions,
            script: Script::default(),
            beside_controllers: Vec::new(),
        };
        stage.set_cluster(cast.quorum)?;
        stage.set_topic(topic);
        stage.reach_present(state, topic);
        Ok(stage)
    }

    fn set_cluster(&mut self, quorum: Option<&Quorum>) -> Result<(), String> {
        let size = quorum.map_or(1, |quorum| quorum.size);
        if size > Limits::MAX_CONTROLLERS.into() {
            return Err(format!(
                "The simulator plays at most {} controllers.",
                Limits::MAX_CONTROLLERS
            ));
        }
        let combined = quorum.map_or(&[][..], |quorum| &quorum.combined);
        // In the simulator, either the first brokers are all the controllers, or none is.
        let silent = quorum.map_or(&[][..], |quorum| &quorum.silent);
        let is_combined = combined.len() == size as usize && self.brokers.starts_with(combined) && silent.is_empty();
        if !is_combined {
            self.beside_controllers = combined.iter().copied().filter(|id| !silent.contains(id)).collect();
        }
        let script = &mut self.script;
        script.seed = 1;
        for controller in (1..=size).rev().take(silent.len()) {
            script.act(CLIENTS_MS + 1_000, format!("stop:ctrl{controller}"));
        }
        script.set(Setting::BROKERS, self.brokers.len());
        script.set(Setting::BROKER_IDS, joined(&self.brokers, ","));
        script.set(Setting::CONTROLLERS, size);
        script.set(
            Setting::PROCESS_ROLES,
            if is_combined { "broker,controller" } else { "controller" },
        );
        script.set(Setting::OFFSETS_TOPIC_NUM_PARTITIONS, 1);
        script.set(Setting::OFFSETS_TOPIC_REPLICATION_FACTOR, self.brokers.len().min(3));
        script.set(Setting::MIN_INSYNC_REPLICAS, 1);
        Ok(())
    }

    fn set_topic(&mut self, topic: &TopicState) {
        let name = &self.topic;
        let script = &mut self.script;
        script.set(Setting::TOPIC, name);
        script.set(Setting::PARTITIONS, self.partitions.len());
        script.set(Setting::MIN_INSYNC_REPLICAS.of(name), playable_minimum(topic));
        script.set(Setting::UNCLEAN_LEADER_ELECTION_ENABLE.of(name), topic.is_unclean);
        script.set(Setting::CONSUMERS, self.partitions.len().min(2));
        start_clients(script);
        script.set(Setting::RATE, 30);
        script.set(Setting::OWN_KEYS, keys_for(self.partitions.len()).join(","));
        let replicas: Vec<Vec<NodeNumber>> = self.partitions.iter().map(present::leader_first).collect();
        assign_replicas(script, &replicas);
    }

    /// Adds an action, such as `crash`, for the processes of these brokers.
    pub(crate) fn act_on(&self, script: &mut Script, at_ms: u64, action: &str, brokers: &[NodeNumber]) {
        for broker in brokers {
            if self.brokers.contains(broker) {
                script.act(at_ms, format!("{action}:b{broker}"));
            }
            if let Some(index) = self.beside_controllers.iter().position(|id| id == broker) {
                script.act(at_ms, format!("{action}:ctrl{}", index + 1));
            }
        }
    }

    /// Returns the action that sets a config of the topic, as `kafka-configs --alter` does.
    pub(crate) fn alter(&self, name: &str, value: impl std::fmt::Display) -> String {
        format!("alter-configs:topics/{}:{name}={value}", self.topic)
    }
}

/// Returns the name of a topic in a run. A leading `__` becomes `x_`, because the simulated cluster has its own
/// internal topics.
pub(crate) fn playable_name(topic: &str) -> String {
    topic
        .strip_prefix("__")
        .map_or_else(|| topic.to_owned(), |name| format!("x_{name}"))
}

/// Sets when the consumers and the producers start.
pub(crate) fn start_clients(script: &mut Script) {
    script.set(Setting::START_CONSUMERS_MS, CLIENTS_MS);
    script.set(Setting::START_PRODUCERS_MS, CLIENTS_MS + 1_000);
}

/// Sets the replica assignment of a run. `replicas` lists the brokers of each partition, leader first.
pub(crate) fn assign_replicas(script: &mut Script, replicas: &[Vec<NodeNumber>]) {
    // Kafka creates no topic whose partitions differ in replica count, so the extra replicas are added by a
    // reassignment.
    let fewest = replicas.iter().map(Vec::len).min().unwrap_or(1);
    script.set(Setting::REPLICATION_FACTOR, fewest);
    script.set(
        Setting::REPLICA_ASSIGNMENT,
        joined(replicas.iter().map(|own| joined(&own[..fewest], ":")), ","),
    );
    for (number, own) in replicas.iter().enumerate().filter(|(_, own)| own.len() > fewest) {
        script.act(CLIENTS_MS - 500, format!("reassign:{number}:{}", joined(own, ",")));
    }
}

/// Returns the topic's `min.insync.replicas`, capped at the simulator's broker limit. No partition has more replicas,
/// so a higher value would change nothing.
fn playable_minimum(topic: &TopicState) -> usize {
    topic.min_isr_or_default().clamp(1, Limits::MAX_BROKERS.into())
}
