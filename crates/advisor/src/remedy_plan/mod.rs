//! Remedies. A remedy is a list of steps in a safe order. The commands for the user and the simulated run are both made
//! from these steps, so they cannot differ.

mod planner;
mod play;

pub(crate) use planner::Planner;

use crate::cluster::{Cluster, KafkaVersion, NodeNumber, Settings};
use crate::partition_list::PartitionList;
use crate::phrases::{self, count};
use crate::state::{ClusterState, TopicState};
use partitura_engine::setup::Setting;
use partitura_format::for_count;
use std::collections::BTreeMap;
use std::fmt::Display;
use std::mem::discriminant;
use tiny_sort::stable::sort_by_key;

/// The part of the cluster, or the client, that a setting belongs to.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum Subject {
    /// The topic at this index in [`ClusterState::topics`].
    Topic(usize),
    Brokers,
    /// The quorum of controllers.
    Controllers,
    /// The client at this index in [`Cluster::clients`].
    Client(usize),
    /// The producers that use librdkafka. None of their settings are known.
    Librdkafka,
}

/// The goal of a remedy: a replica count, new settings, or both.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Change {
    /// The minimum number of replicas that each partition needs.
    pub min_replicas: Option<usize>,
    /// The settings to change, as pairs of Kafka's name and the new value.
    pub settings: Vec<(&'static str, String)>,
}

/// A remedy: the steps that make a [`Change`] safely, and the partitions that the change puts at risk.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct RemedyPlan {
    /// The steps, in the order in which to take them.
    pub steps: Vec<Step>,
    /// The partitions whose writes would stop if the change were made now, without [`Step::Repair`].
    pub would_stop: PartitionList,
    /// The offline partitions that would stay without a leader, even once their brokers are back, if the change were
    /// made now.
    pub would_stay_offline: PartitionList,
    /// The partitions whose writes stop while one of their brokers restarts. Empty if the remedy needs no broker
    /// restart.
    pub stopped_by_restart: PartitionList,
}

/// One step of a remedy. Topics are identified by their index in [`ClusterState::topics`].
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum Step {
    /// Starts the brokers that are down, and waits until all replicas are in sync.
    Repair {
        /// The topic to wait for; `None` for all.
        topic: Option<usize>,
    },
    /// Starts new brokers with these ids.
    AddBrokers(Vec<NodeNumber>),
    /// Gives the quorum three voters.
    AddControllers,
    /// Sets this `min.insync.replicas` as the cluster-wide default, so that the controllers know it.
    SetClusterMinIsr(String),
    /// Adds replicas to the partitions of a topic.
    AddReplicas {
        /// The index of the topic.
        topic: usize,
        /// The minimum number of replicas of each partition afterwards.
        replica_count: usize,
        /// Whether the topic exists, and so needs a reassignment. Otherwise only the file that declares it changes.
        is_reassignment: bool,
        /// The partitions that get new replicas, sorted by partition index.
        moves: Vec<Move>,
    },
    /// Changes a setting.
    Set {
        subject: Subject,
        /// Kafka's name for the setting.
        name: &'static str,
        value: String,
        /// Whether a running cluster applies the setting at once. Otherwise it takes effect at the next start.
        is_dynamic: bool,
    },
    /// Makes librdkafka hash keys as Java does.
    HashLikeJava,
}

/// New replicas for one partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Move {
    /// The partition's number.
    pub index: u32,
    /// The partition's replicas now.
    pub before: Vec<NodeNumber>,
    /// The partition's replicas after the move: the present ones, and then the new ones.
    pub after: Vec<NodeNumber>,
}

impl Subject {
    /// The subject's name in a sentence.
    pub fn label(self, cluster: &Cluster, state: &ClusterState) -> String {
        match self {
            Subject::Topic(index) => state.topics[index].name.as_str().to_owned(),
            Subject::Brokers => "the brokers".to_owned(),
            Subject::Controllers => "the controllers".to_owned(),
            Subject::Client(index) => cluster
                .clients
                .iter()
                .nth(index)
                .map(phrases::client)
                .unwrap_or_default(),
            Subject::Librdkafka => "the producers with librdkafka".to_owned(),
        }
    }
}

impl Change {
    pub(crate) fn with(self, setting: &Setting, value: impl Display) -> Self {
        self.with_if(true, setting, value)
    }

    pub(crate) fn with_if(mut self, is_needed: bool, setting: &Setting, value: impl Display) -> Self {
        self.settings
            .extend(is_needed.then(|| (setting.name, value.to_string())));
        self
    }

    pub(crate) fn value(&self, setting: &Setting) -> Option<&str> {
        self.settings
            .iter()
            .find(|(set, _)| *set == setting.name)
            .map(|(_, value)| value.as_str())
    }

    pub(crate) fn sets(&self, setting: &Setting) -> bool {
        self.value(setting).is_some()
    }

    pub(crate) fn applied_to(&self, settings: &Settings) -> Settings {
        let mut changed = settings.clone();
        for (name, value) in &self.settings {
            changed.choose(name, value.clone());
        }
        changed
    }
}

impl RemedyPlan {
    /// Lists the net changes that the remedy makes, such as `3 replicas` and `min.insync.replicas=2`.
    pub fn changes(&self) -> Vec<String> {
        let is_set_again = |index: usize, name: &str| {
            self.steps[index + 1..]
                .iter()
                .any(|later| matches!(later, Step::Set { name: again, .. } if *again == name))
        };
        let describe = |(index, step): (usize, &Step)| match step {
            Step::AddReplicas { replica_count, .. } => Some(phrases::replica_count(*replica_count)),
            Step::Set { name, value, .. } if !is_set_again(index, name) => Some(format!("{name}={value}")),
            Step::AddControllers => Some("3 controllers".to_owned()),
            Step::SetClusterMinIsr(minimum) => Some(format!("min.insync.replicas={minimum} for the cluster")),
            Step::HashLikeJava => Some("partitioner=murmur2_random".to_owned()),
            Step::Set { .. } | Step::Repair { .. } | Step::AddBrokers(_) => None,
        };
        let mut steps: Vec<(usize, &Step)> = self.steps.iter().enumerate().collect();
        sort_by_key(&mut steps, |(_, step)| !matches!(step, Step::AddReplicas { .. }));
        steps.into_iter().filter_map(describe).collect()
    }

    /// Whether both remedies have the same kinds of steps in the same order.
    pub(crate) fn is_like(&self, other: &Self) -> bool {
        self.steps
            .iter()
            .map(discriminant)
            .eq(other.steps.iter().map(discriminant))
    }

    /// Returns the replicas of partition `index` after the remedy, or an empty slice if they do not change.
    pub(crate) fn replicas_after(&self, index: u32) -> &[NodeNumber] {
        let after = self.steps.iter().find_map(|step| match step {
            Step::AddReplicas { moves, .. } => {
                Some(&moves[moves.binary_search_by_key(&index, |one| one.index).ok()?].after)
            }
            _ => None,
        });
        after.map_or(&[], Vec::as_slice)
    }
}

/// Returns the warnings that the user must read before applying these remedies.
pub(crate) fn cautions(remedies: &[&RemedyPlan], state: &ClusterState) -> Vec<String> {
    let mut cautions = Vec::new();
    let added = remedies
        .iter()
        .flat_map(|remedy| &remedy.steps)
        .filter_map(|step| match step {
            Step::AddBrokers(ids) => Some(ids.len()),
            _ => None,
        });
    if let Some(added) = added.max() {
        let known = state.brokers.ids.len();
        let needed = if (known, added) == (2, 1) {
            "a third broker".to_owned()
        } else {
            count(known + added, "broker")
        };
        cautions.push(format!("The fix needs {needed}. The paste shows only {known}."));
    }
    // The remedies of several clients can list the same partitions, so the lists are merged.
    let together = |list: fn(&RemedyPlan) -> &PartitionList| {
        let topics: BTreeMap<_, _> = remedies
            .iter()
            .flat_map(|remedy| list(remedy).topics.iter().cloned())
            .collect();
        let list = PartitionList {
            topics: topics.into_iter().collect(),
        };
        let (named, is_cut) = list.lines(3);
        let more = if is_cut && list.topics.len() > 3 { "; …" } else { "" };
        (!list.is_empty()).then(|| (list.len(), format!("{}{more}", named.join("; "))))
    };
    if let Some((partitions, named)) = together(|remedy| &remedy.would_stop) {
        let is_above = |topic: &TopicState| topic.min_isr_or_default() > topic.fewest_replicas();
        let is_never_enough = state.version == Some(KafkaVersion::Before37) && state.topics.iter().any(is_above);
        cautions.push(format!(
            "Do not change the setting now. {} {} too few replicas in sync, and would refuse writes with acks=all at \
             once ({named}). {} first{}.",
            count(partitions, "partition"),
            for_count(partitions, "has", "have"),
            match state.brokers.down.as_slice() {
                [] => "Let the replicas catch up".to_owned(),
                down => format!("Start {}, and let the replicas catch up", phrases::brokers(down)),
            },
            if is_never_enough {
                ", and fix the topics whose minimum is above their replication factor"
            } else {
                ""
            },
        ));
    }
    if let Some((partitions, named)) = together(|remedy| &remedy.would_stay_offline) {
        cautions.push(format!(
            "Do not change the minimum while a partition is offline. The controller would forget which replicas may \
             lead, and {} would stay offline until an unclean election ({named}).",
            count(partitions, "partition"),
        ));
    }
    if let Some((partitions, named)) = together(|remedy| &remedy.stopped_by_restart) {
        cautions.push(format!(
            "The brokers must restart for this. That stops writes in {}, because each replica is needed there \
             ({named}). Fix these topics first.",
            count(partitions, "partition"),
        ));
    }
    cautions
}
