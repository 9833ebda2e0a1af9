//! The report section *What was read*: the brokers, topics and settings that were found in the pasted texts.

use super::Report;
use crate::cluster::{ClientLibrary, Settings, ValueOrigin};
use crate::phrases::{self, and_list, count};
use crate::state::{TopicOrigin, TopicState};
use partitura_format::{capitalised, joined};

/// The settings of the brokers, or of one client.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SettingList {
    /// The owner of the settings, as a heading: `The brokers`, `The producer payments`.
    pub owner: String,
    /// The settings, by name.
    pub settings: Vec<KnownSetting>,
}

/// A setting that was read from the pasted texts, for display.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct KnownSetting {
    /// The name of the setting in Kafka.
    pub name: &'static str,
    pub value: String,
    /// The origin of the value, such as a framework's key or a default. `None` if it comes from a line with the same
    /// name.
    pub source: Option<String>,
}

impl Report {
    /// Describes the brokers and the controllers, in sentences for the user.
    pub fn about_brokers(&self) -> Vec<String> {
        let brokers = &self.state.brokers;
        let mut sentences = Vec::new();
        match brokers.count {
            Some(number) if brokers.knows_ids => sentences.push(format!(
                "{}: {}.",
                count(number as usize, "broker"),
                and_list(&brokers.ids)
            )),
            Some(number) => sentences.push(format!("{}, with made-up ids.", count(number as usize, "broker"))),
            None if self.state.placed_topics().next().is_some() => {
                sentences.push(format!(
                    "The brokers are not known, so the answers have {}.",
                    brokers.ids.len()
                ));
            }
            None => {}
        }
        if let Some(quorum) = &brokers.quorum {
            let location = match quorum.combined.as_slice() {
                [] => "apart from the brokers".to_owned(),
                combined => format!("in {}", phrases::brokers(combined)),
            };
            sentences.push(format!("{}, {location}.", count(quorum.size as usize, "controller")));
        }
        if brokers.has_other_declared {
            sentences.push(
                "A file declares other brokers than the topics are on. The answers follow the topics.".to_owned(),
            );
        }
        if let Some(profile) = self.cluster.clients.profile() {
            sentences.push(format!(
                "The settings of the clients are those of the profile {profile}."
            ));
        }
        sentences
    }

    /// A sentence about each topic.
    pub fn about_topics(&self) -> impl ExactSizeIterator<Item = String> {
        self.state.topics.iter().map(about_topic)
    }

    /// Returns a notice that names the topics whose replica assignment was generated, not pasted. `None` if there are
    /// none.
    pub fn about_placement(&self) -> Option<String> {
        let made_up = self
            .state
            .placed_topics()
            .filter(|topic| topic.origin != TopicOrigin::Described);
        let made_up = and_list(made_up.map(|topic| &topic.name));
        let stand_in = self
            .state
            .topics
            .iter()
            .any(|topic| topic.origin == TopicOrigin::StandIn);
        let stand_in = if stand_in {
            "The files name no topic, so new-topic stands for any that will be created. "
        } else {
            ""
        };
        (!made_up.is_empty()).then(|| {
            format!(
                "{stand_in}The placement of {made_up} is made up, by Kafka's own rule. A describe gives the real one."
            )
        })
    }

    /// The settings of the brokers and of each client.
    pub fn setting_lists(&self) -> Vec<SettingList> {
        let mut lists = vec![list("The brokers".to_owned(), &self.cluster.brokers.settings)];
        for client in self.cluster.clients.iter() {
            let library = if client.library == ClientLibrary::Librdkafka {
                " (librdkafka)"
            } else {
                ""
            };
            let mut list = list(
                format!("{}{library}", capitalised(&phrases::client(client))),
                &client.settings,
            );
            let of_listener = [
                (
                    "listener.concurrency",
                    client.concurrency.map(|threads| threads.to_string()),
                ),
                (
                    "listener.ack-mode",
                    client.commits_each_record.then(|| "record".to_owned()),
                ),
            ];
            let known = |(name, value): (_, Option<String>)| {
                Some(KnownSetting {
                    name,
                    value: value?,
                    source: None,
                })
            };
            list.settings.extend(of_listener.into_iter().filter_map(known));
            lists.push(list);
        }
        lists.retain(|list| !list.settings.is_empty());
        lists
    }
}

fn list(owner: String, settings: &Settings) -> SettingList {
    let settings = settings.iter().map(|(name, kept)| KnownSetting {
        name,
        value: kept.value.clone(),
        source: match kept.origin {
            ValueOrigin::Placeholder => Some(format!("the default of the placeholder in {}", kept.key)),
            ValueOrigin::Default => Some("a default that differs from Kafka's own".to_owned()),
            _ => (kept.key != name).then(|| kept.key.clone()),
        },
    });
    SettingList {
        owner,
        settings: settings.collect(),
    }
}

/// Describes a topic, such as `orders: 4 partitions, replication factor 3, min.insync.replicas=2.`, and names the
/// partitions with a different number of replicas.
pub(super) fn about_topic(topic: &TopicState) -> String {
    let partitions = match (topic.partition_count, topic.origin) {
        (Some(all), _) if !topic.is_whole() => Some(format!(
            "{} of {}",
            topic.partitions.len(),
            count(all as usize, "partition")
        )),
        (None, TopicOrigin::Described) if !topic.is_whole() => {
            Some(format!("{} of its partitions", topic.partitions.len()))
        }
        (None, TopicOrigin::Declared | TopicOrigin::StandIn) => None,
        _ => Some(count(topic.partitions.len(), "partition")),
    };
    let facts = [
        partitions,
        topic
            .replication_factor
            .map(|factor| format!("replication factor {factor}")),
        Some(topic.min_isr.map_or_else(
            || "min.insync.replicas not known".to_owned(),
            |minimum| format!("min.insync.replicas={minimum}"),
        )),
        topic
            .is_unclean
            .then(|| "unclean.leader.election.enable=true".to_owned()),
    ];
    let others = topic
        .partitions
        .iter()
        .filter(|partition| Some(partition.replica_count() as u32) != topic.replication_factor);
    let others = others.filter(|_| topic.origin == TopicOrigin::Described);
    let others = and_list(others.map(|partition| {
        format!(
            "partition {} has {}",
            partition.index,
            phrases::replica_count(partition.replica_count())
        )
    }));
    let others = if others.is_empty() {
        others
    } else {
        format!(" But {others}.")
    };
    format!("{}: {}.{others}", topic.name, joined(facts.into_iter().flatten(), ", "))
}
