//! The report section *Not checked*: what the pasted texts lack, and which output would supply it.

use super::Report;
use crate::cluster::{Client, Role};
use crate::phrases::and_list;
use crate::state::{OFFSETS_TOPIC, TopicOrigin, TopicState};
use partitura_engine::setup::Setting;

impl Report {
    /// Returns a sentence for each thing that the advisor could not check from the pasted texts.
    pub fn unchecked(&self) -> Vec<String> {
        let cluster = &self.cluster;
        let state = &self.state;
        let topics = |is_meant: fn(&TopicState) -> bool| {
            let named = state
                .topics
                .iter()
                .filter(|topic| topic.origin != TopicOrigin::StandIn && is_meant(topic));
            Some(and_list(named.map(|topic| &topic.name))).filter(|names| !names.is_empty())
        };
        let clients = |role| {
            cluster
                .clients
                .iter()
                .filter(move |client: &&Client| client.settings.role == role)
        };
        let is_described = state.topics.iter().any(|topic| topic.origin == TopicOrigin::Described);
        let knows_offsets = state.topic(OFFSETS_TOPIC).is_some() || cluster.brokers.is_declared;
        let without_reset =
            clients(Role::Consumer).any(|client| client.settings.get(Setting::AUTO_OFFSET_RESET).is_none());
        let say = |is_open: bool, sentence: &str| is_open.then(|| sentence.to_owned());
        let sentences = [
            say(
                !is_described,
                "Where the replicas are, and which are in sync. Paste kafka-topics --describe.",
            ),
            topics(|topic| topic.origin == TopicOrigin::Described && !topic.knows_isr).map(|names| {
                format!("Which replicas of {names} are in sync. All are taken to be. Paste kafka-topics --describe.")
            }),
            topics(|topic| {
                !topic.is_whole() || (topic.origin == TopicOrigin::Described && topic.partition_count.is_none())
            })
            .map(|names| {
                format!("Further partitions of {names}, which the paste may lack. Paste a describe without a filter.")
            }),
            topics(|topic| topic.replication_factor.is_none())
                .map(|names| format!("The number of replicas of {names}.")),
            topics(|topic| topic.min_isr.is_none()).map(|names| {
                format!("min.insync.replicas and unclean election of {names}. Paste kafka-topics --describe.")
            }),
            say(
                is_described && !knows_offsets,
                "The replicas of __consumer_offsets. Describe all topics, without --exclude-internal.",
            ),
            say(
                state.brokers.quorum.is_none() && !self.table.rows.is_empty(),
                "The controllers. They are taken to outlive each failure. With KRaft, paste kafka-metadata-quorum \
                 describe --replication.",
            ),
            say(
                is_described && state.brokers.quorum.is_some() && cluster.silent_controllers.is_none(),
                "Whether all controllers run. Paste kafka-metadata-quorum describe --replication.",
            ),
            say(
                self.table.rows.len() == state.brokers.ids.len() && state.brokers.ids.len() > 1,
                "The failure of a zone. Paste the broker.rack of each broker.",
            ),
            say(
                cluster.groups.is_empty() && is_described,
                "The lag of the groups. Paste kafka-consumer-groups --describe.",
            ),
            say(
                cluster.brokers.settings.is_empty() && !cluster.brokers.is_declared,
                "The settings of the brokers.",
            ),
            say(
                clients(Role::Producer).next().is_none(),
                "The settings of the producers, such as acks.",
            ),
            say(
                clients(Role::Consumer).next().is_none(),
                "The settings of the consumers, such as auto.offset.reset.",
            ),
            say(
                without_reset,
                "auto.offset.reset of a consumer that does not set it. The default is latest, which can skip records.",
            ),
            say(
                cluster.clients.iter().next().is_some(),
                "Settings that the code or the environment of a client changes.",
            ),
            say(
                !self.choices.has_two_hashes,
                "Whether clients with different hashes write one topic. No tool prints that.",
            ),
            say(
                true,
                "Disk space, the brokers' default retention, transactions and security.",
            ),
        ];
        sentences.into_iter().flatten().collect()
    }
}
