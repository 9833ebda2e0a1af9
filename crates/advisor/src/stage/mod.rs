//! One topic of a cluster as a run of the simulator. The first seconds of the run bring it into the state of the paste.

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

/// From this millisecond on, the run is in the state of the paste.
pub(crate) const READY_MS: u64 = 12_000;
/// The consumers start then, and the producers a second later.
const CLIENTS_MS: u64 = 5_000;
/// Actions that are left for what a run is about.
const SPARE_ACTIONS: usize = 80;

/// A topic, or a part of it, with its brokers.
#[derive(Debug, Clone)]
pub(crate) struct Stage {
    /// The name of the topic in the run.
    pub(crate) topic: String,
    /// The partitions that are played. The place of each is its number in the run.
    pub(crate) partitions: Vec<PartitionNow>,
    /// The brokers of the run, ascending.
    pub(crate) brokers: Vec<NodeNumber>,
    /// The brokers of the run that are down.
    pub(crate) down: Vec<NodeNumber>,
    /// The run up to [`READY_MS`], with a few records and with clients that have Kafka's defaults.
    pub(crate) script: Script,
    /// The brokers whose controller is a process of its own in the run, in the order of the controllers.
    beside_controllers: Vec<NodeNumber>,
}

/// What a run must have.
pub(crate) struct Cast<'c> {
    /// The partitions, the most important first, each with further brokers that it needs.
    pub(crate) partitions: Vec<(&'c PartitionNow, &'c [NodeNumber])>,
    /// The controllers. Without them the run has one, which nothing harms.
    pub(crate) quorum: Option<&'c Quorum>,
}

impl Stage {
    /// Takes as many of the partitions as a run can have.
    ///
    /// # Errors
    /// A sentence if it can have none.
    pub(crate) fn new(state: &ClusterState, topic: &TopicState, cast: &Cast) -> Result<Self, String> {
        let (mut partitions, mut brokers, mut actions) = (Vec::new(), BTreeSet::new(), SPARE_ACTIONS);
        let most_brokers = usize::from(Limits::MAX_BROKERS);
        for (partition, more) in &cast.partitions {
            let with_it: BTreeSet<NodeNumber> = brokers
                .iter()
                .chain(&partition.replicas)
                .chain(*more)
                .copied()
                .collect();
            let needs = 1 + present::out_of_sync(partition).count();
            let fits = with_it.len() <= most_brokers && actions + needs <= Plan::MAX_ACTIONS;
            if fits && partitions.len() < Limits::MAX_PARTITIONS.into() && can_be_reached(state, topic, partition) {
                (brokers, actions) = (with_it, actions + needs);
                partitions.push((*partition).clone());
            }
        }
        if partitions.is_empty() {
            return Err(format!(
                "No partition of {} can be played: each has more than {most_brokers} replicas, or is offline although \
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
        if brokers.len() + others.len() <= most_brokers {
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
        let (name, script) = (&self.topic, &mut self.script);
        script.set(Setting::TOPIC, name);
        script.set(Setting::PARTITIONS, self.partitions.len());
        script.set(Setting::MIN_INSYNC_REPLICAS.of(name), playable_minimum(topic));
        script.set(Setting::UNCLEAN_LEADER_ELECTION_ENABLE.of(name), topic.is_unclean);
        script.set(Setting::CONSUMERS, self.partitions.len().min(2));
        start_clients(script);
        script.set(Setting::RATE, 30);
        script.set(Setting::OWN_KEYS, keys_for(self.partitions.len()).join(","));
        let replicas: Vec<Vec<NodeNumber>> = self.partitions.iter().map(present::leader_first).collect();
        place(script, &replicas);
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

    /// The action that `kafka-configs --alter` is for the topic.
    pub(crate) fn alter(&self, name: &str, value: impl std::fmt::Display) -> String {
        format!("alter-configs:topics/{}:{name}={value}", self.topic)
    }
}

/// The name of a topic in a run. The simulated cluster has internal topics of its own.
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

/// Puts the partitions of a run on these brokers, with the first of each as its leader.
pub(crate) fn place(script: &mut Script, replicas: &[Vec<NodeNumber>]) {
    // Kafka creates no topic with unequal numbers of copies. So the others come by a reassignment.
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

/// No partition of a run has more copies than this, so a higher minimum would change nothing.
fn playable_minimum(topic: &TopicState) -> usize {
    topic.minimum().clamp(1, Limits::MAX_BROKERS.into())
}
