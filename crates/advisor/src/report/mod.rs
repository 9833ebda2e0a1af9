//! The advisor's findings that need no simulation. The web page and the command line both show them.

mod inputs;
mod known;
mod unchecked;

pub use inputs::{Choices, Receipt};
pub use known::{KnownSetting, SettingList};

use crate::client_check::refusal;
use crate::cluster::{Client, Cluster, Role};
use crate::failure::FailureTable;
use crate::load::{DEFAULT_INTERVAL_SECONDS, GroupLoad};
use crate::now::Now;
use crate::phrases::{self, count, rounded};
use crate::risk::Risk;
use crate::state::{ClusterState, TopicState};
use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

/// The findings about the pasted texts of a [`Session`](crate::Session) that need no simulation.
pub struct Report {
    /// The cluster as the pasted texts describe it.
    pub cluster: Arc<Cluster>,
    /// The user's choices, such as the topic and group to analyse.
    pub choices: Choices,
    /// The parse result of each pasted text.
    pub receipts: Vec<Receipt>,
    /// The state of brokers and partitions on which the analysis is based, derived from `cluster`.
    pub state: ClusterState,
    /// The problems that the cluster has right now.
    pub now: Now,
    /// The load of each consumer group on each of its topics.
    pub groups: Vec<GroupLoad>,
    /// The impact of losing each broker or zone.
    pub table: FailureTable,
    /// The risks that the advisor's rules have found.
    pub risks: Vec<Risk>,
}

impl Report {
    pub(crate) fn new(cluster: Arc<Cluster>, choices: Choices, receipts: Vec<Receipt>) -> Self {
        let state = ClusterState::from_cluster(&cluster);
        let groups = GroupLoad::all(&cluster, seconds(&cluster, &choices));
        Self {
            now: Now::new(&cluster, &state, &groups),
            table: FailureTable::from_state(&state),
            risks: Risk::all(&cluster, &state, choices.has_two_hashes),
            cluster,
            choices,
            receipts,
            state,
            groups,
        }
    }

    /// Whether at least one pasted text was accepted.
    pub fn has_answers(&self) -> bool {
        self.receipts.iter().any(|receipt| receipt.refusal.is_none())
    }

    /// The seconds between two pasted readings of a group's offsets: as chosen by the user, else from the paste, else
    /// `DEFAULT_INTERVAL_SECONDS`.
    pub fn seconds(&self) -> u32 {
        seconds(&self.cluster, &self.choices)
    }

    /// Returns an explanation of the metrics for each entry of [`Report::groups`]. A sentence about a whole group
    /// appears only in its first entry.
    pub fn about_groups(&self) -> Vec<String> {
        let mut said = HashSet::new();
        let about = |load: &GroupLoad| {
            let mut sentences = load.sentences();
            if let Some(about_state) = load.about_state()
                && !said.insert((load.group.clone(), about_state))
            {
                sentences.retain(|sentence| sentence != about_state);
            }
            sentences.extend(
                load.rates
                    .is_some()
                    .then(|| format!("That is with {} s between the readings.", self.seconds())),
            );
            sentences.join(" ")
        };
        self.groups.iter().map(about).collect()
    }

    /// Returns the topic to analyse: the chosen one, else one that a group reads, else the first. `None` if no topic's
    /// replica assignment is known.
    pub fn topic(&self) -> Option<&TopicState> {
        let named = |name: &str| self.state.placed_topics().find(|topic| topic.name == name);
        let of_chosen = self
            .groups
            .iter()
            .filter(|load| Some(&load.group) == self.choices.group.as_ref());
        let of_group = || of_chosen.chain(&self.groups).find_map(|load| named(&load.topic));
        self.choices
            .topic
            .as_deref()
            .and_then(named)
            .or_else(of_group)
            .or_else(|| self.state.placed_topics().next())
    }

    /// Returns the group whose load is simulated on `topic`: the chosen group if it reads the topic, else the first
    /// that does.
    pub fn group_of(&self, topic: &str) -> Option<&GroupLoad> {
        let mut readers = self.groups.iter().filter(|load| load.topic == topic);
        readers
            .clone()
            .find(|load| Some(&load.group) == self.choices.group.as_ref())
            .or_else(|| readers.next())
    }

    /// Returns the group whose load is simulated on [`Report::topic`].
    pub fn group(&self) -> Option<&GroupLoad> {
        self.group_of(&self.topic()?.name)
    }

    /// Returns the assumptions of the simulations of `topic`, as sentences for the user.
    pub fn about_runs(&self, topic: &TopicState) -> Vec<String> {
        let mut sentences = vec![known::about_topic(topic)];
        let load = self.group_of(&topic.name);
        let rates = load.and_then(|load| load.rates.as_ref());
        if let Some(load) = load {
            let consumers = if load.reads() {
                "its members and its lag"
            } else {
                "its lag, and no consumers"
            };
            sentences.push(format!(
                "The runs follow the group {}: they have {consumers}.",
                load.label()
            ));
        }
        if rates.is_none() {
            let more = if load.is_some() {
                " Paste the group again after a minute to get its rates."
            } else {
                ""
            };
            sentences.push(format!(
                "The rate is not known, so the runs have 100 records per second.{more}"
            ));
        }
        let clients = [Role::Producer, Role::Consumer]
            .into_iter()
            .filter_map(|role| self.client(role));
        let clients = phrases::and_list(clients.map(phrases::client));
        sentences.extend((!clients.is_empty()).then(|| format!("They have the settings of {clients}.")));

        // No tool prints the size of a record, or which client writes a topic, so quotas are not simulated.
        let mut by_leader: BTreeMap<_, f64> = BTreeMap::new();
        for partition in &topic.partitions {
            *by_leader.entry(partition.leader).or_default() += rates
                .and_then(|rates| rates.written.get(&partition.index))
                .unwrap_or(&0.0);
        }
        let busiest = by_leader.into_values().fold(0.0, f64::max);
        for quota in &self.cluster.quotas {
            let who = if quota.is_default { "each" } else { "one" };
            let does = if quota.role == Role::Producer { "write" } else { "read" };
            let bytes = quota.bytes_per_second as f64;
            let mut sentence = format!(
                "A quota lets {who} client {does} {} bytes per second at each broker.",
                rounded(bytes)
            );
            if busiest > 0.0 {
                let size = count((bytes / busiest).round() as usize, "byte");
                sentence +=
                    &format!(" If it has all of this topic, the busiest broker throttles it from {size} a record.");
            }
            sentences.push(sentence);
        }
        sentences
    }

    /// Returns the pasted client whose settings the simulations use for `role`: the first producer, whose settings are
    /// adjusted if invalid, or the first consumer whose settings let it start.
    pub(crate) fn client(&self, role: Role) -> Option<&Client> {
        self.cluster
            .clients
            .iter()
            .find(|client| client.settings.role == role && (role == Role::Producer || refusal(client).is_none()))
    }
}

fn seconds(cluster: &Cluster, choices: &Choices) -> u32 {
    choices
        .seconds
        .or(cluster.seconds_between_readings)
        .unwrap_or(DEFAULT_INTERVAL_SECONDS)
}
