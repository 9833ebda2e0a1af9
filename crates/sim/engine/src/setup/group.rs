//! A consumer group of the setup, with its application.

use super::{List, Setup};
use crate::apps::application::{ApplicationConfig, ConsumerRole, DownstreamConfig};
use crate::base::{GroupIndex, Micros, PerGroup, TopicIndex, config};
use crate::client::consumer::ConsumerConfig;

config! {
    /// A consumer group, with the application that its consumers run.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct GroupSetup as group_settings {
        /// Number of consumers. With more consumers than partitions, some have no work.
        #[setting(
            750, consumers, Consumers, number(0, Limits::MAX_CONSUMERS as u64),
            live(n => Command::Consumers(n)), inherited(false), label("consumers"), section(ConsumerGroup, 1),
            section(Membership, 1)
        )]
        pub consumers: u8 = 3,
        /// The consumers' settings.
        pub consumer: ConsumerConfig = ConsumerConfig::default(),
        /// The settings of the application that the consumers run.
        pub application: ApplicationConfig = ApplicationConfig::default(),
        /// When the group's consumers start.
        #[setting(490, start.consumers.ms, Consumers, millis(0, HOUR_MS), label("start of the consumers (ms)"))]
        pub consumers_start_us: Micros = 0,
        /// The service that the consumers' applications call, and their sink.
        pub downstream: DownstreamConfig = DownstreamConfig::default(),
        /// Whether a step after the consumers puts records back in order. It holds a record until all earlier ones
        /// about the same subject are there. That needs memory, and takes as long as the slowest partition.
        #[setting(
            580, order.repair, Consumers, Choice(&["off", "on"]),
            inherited(false), label("resequencer"), section(ConsumerGroup, 8), section(Commits, 5)
        )]
        pub order_repair: bool = false,
        /// With order.repair: how long it waits for a missing record. Otherwise a lost one would hold up all later ones
        /// forever. It does not wait for records that could not be sent.
        #[setting(590, order.timeout.ms, Consumers, millis(1, HOUR_MS), label("resequencer timeout (ms)"))]
        pub order_timeout_us: Micros = 30_000_000,
        /// Whether the group is a placeholder, which exists only because each topic needs a group. A real group on the
        /// same topic replaces it.
        pub is_stand_in: bool = false,
        /// The names of the settings that were set for this group, and so are not inherited. Sorted.
        pub overrides: Vec<&'static str> = Vec::new(),
    }
}

impl GroupSetup {
    /// The time that one thread of a busy consumer needs per record, with the record's share of its call.
    #[must_use]
    pub fn record_us(&self) -> Micros {
        self.application.processing_us + self.application.call_us_per_record(self.consumer.max_poll_records)
    }

    /// `group.id`.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.consumer.group
    }

    /// Returns the application's retry and dead-letter roles. Each has a topic and a consumer group of its own.
    pub fn side_roles(&self) -> Vec<ConsumerRole> {
        let application = &self.application;
        let mut roles: Vec<ConsumerRole> = (1..=application.tiers()).map(ConsumerRole::Retry).collect();
        if application.has_dead_letters() {
            roles.push(ConsumerRole::DeadLetter);
        }
        roles
    }

    /// The `group.id` of the group, and then those of the groups that read its retries and dead letters.
    #[must_use]
    pub fn ids(&self) -> Vec<String> {
        let roles = [ConsumerRole::Main].into_iter().chain(self.side_roles());
        roles.map(|role| self.name_for(role)).collect()
    }

    /// Returns whether the name is that of the group, or of a group that reads its retries or dead letters.
    pub(crate) fn is_called(&self, name: &str) -> bool {
        self.name() == name || self.side_roles().into_iter().any(|role| self.name_for(role) == name)
    }

    /// Whether other groups may also read this role's topic.
    pub(crate) fn shares_topic_for(&self, role: ConsumerRole) -> bool {
        self.application.shares_retry_topics && matches!(role, ConsumerRole::Retry(_))
    }

    /// Number of consumers with that role at the start.
    pub fn consumers_for(&self, role: ConsumerRole) -> u8 {
        match role {
            ConsumerRole::Main => self.consumers,
            ConsumerRole::Retry(_) => self.application.retry_consumers,
            ConsumerRole::DeadLetter => 1,
        }
    }

    /// The `group.id` of the consumers with that role: `billing`, `billing-retry-1`, `billing-dlq`.
    #[must_use]
    pub fn name_for(&self, role: ConsumerRole) -> String {
        with_suffix(self.name(), role)
    }
}

impl PerGroup for GroupSetup {}

impl List<GroupSetup> {
    /// Adds a group with the settings that all groups share. It reads the first topic.
    pub fn add(&mut self, name: &str, consumers: u8) -> &mut GroupSetup {
        let mut group = self.defaults.clone();
        group.consumer.group = name.into();
        group.consumers = consumers;
        self.push_mut(group)
    }
}

impl Setup {
    /// Adds a group without consumers that reads one topic.
    pub(crate) fn add_group_on(&mut self, name: &str, topic: TopicIndex) {
        self.groups.add(name, 0).consumer.topics = vec![self.topics[topic].name.as_str().into()];
        self.share_client_settings_with(GroupIndex(self.groups.len() - 1));
    }

    /// Returns the topics that no group reads, each with a name for a new group. A run gives each of them a group
    /// without consumers, so that the user can start some.
    pub(crate) fn missing_groups(&self) -> Vec<(TopicIndex, String)> {
        let unread = self
            .topic_indexes()
            .filter(|topic| self.groups_of(*topic).next().is_none());
        unread
            .map(|topic| (topic, self.spare_group_name(&self.topics[topic].name)))
            .collect()
    }

    /// Returns whether a group of any kind has that name. All kinds share one namespace (KIP-932).
    #[must_use]
    pub fn has_group_called(&self, name: &str) -> bool {
        self.groups.iter().any(|group| group.is_called(name))
            || self.share_groups().any(|(_, group)| group.name == name)
    }

    /// Returns an unused name for a group that reads `topic`, such as `payments-readers`.
    #[must_use]
    pub fn spare_group_name(&self, topic: &str) -> String {
        let mut name = format!("{topic}-readers");
        let mut number = 1;
        while self.has_group_called(&name) {
            number += 1;
            name = format!("{topic}-readers-{number}");
        }
        name
    }

    /// Whether a group has no consumers, and is only there because each topic needs a group.
    #[must_use]
    pub fn is_spare_group(&self, group: GroupIndex) -> bool {
        let own = &self.groups[group];
        let topic = &self.topics[self.topics_of(group)[0]];
        own.consumers == 0 && own.name().starts_with(&format!("{}-readers", topic.name))
    }

    /// Whether all topics of a group are deleted, so that a design does not need it.
    #[must_use]
    pub fn reads_only_deleted_topics(&self, group: GroupIndex) -> bool {
        self.topics_of(group)
            .into_iter()
            .all(|topic| self.topics[topic].is_deleted)
    }

    /// Whether this is the name of a group's retry topic or DLQ.
    pub(crate) fn is_side_topic(&self, name: &str) -> bool {
        let mut groups = self.indexed_groups();
        groups.any(|(index, group)| {
            group
                .side_roles()
                .into_iter()
                .any(|role| self.topic_for(index, role) == name)
        })
    }

    /// Returns the retry topic or DLQ that the group with this id reads, if it reads one.
    pub(crate) fn side_topic_of(&self, group_id: &str) -> Option<String> {
        self.indexed_groups().find_map(|(index, group)| {
            let role = group
                .side_roles()
                .into_iter()
                .find(|role| group.name_for(*role) == group_id)?;
            Some(self.topic_for(index, role))
        })
    }

    /// The topic that a group's consumers with that role read: `orders`, `orders-retry-1`, `orders-dlq`. Groups must
    /// not read each other's failed records, so later groups on a topic add their name: `orders-billing-dlq`. With
    /// `retry.topics.shared` they do not.
    #[must_use]
    pub fn topic_for(&self, group: GroupIndex, role: ConsumerRole) -> String {
        let topic = self.topics_of(group)[0];
        let name = &self.topics[topic].name;
        if role == ConsumerRole::Main
            || self.groups[group].shares_topic_for(role)
            || self.groups_of(topic).next() == Some(group)
        {
            return with_suffix(name, role);
        }
        with_suffix(&format!("{name}-{}", self.groups[group].name()), role)
    }
}

fn with_suffix(name: &str, role: ConsumerRole) -> String {
    match role {
        ConsumerRole::Main => name.to_owned(),
        ConsumerRole::Retry(tier) => format!("{name}-retry-{tier}"),
        ConsumerRole::DeadLetter => format!("{name}-dlq"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn auto_commit_overrides_a_commit_before_processing() {
        let mut group = GroupSetup::default();
        group.application.commit = crate::apps::application::CommitStrategy::BeforeProcessing;
        group.consumer.auto_commit = false;
        assert!(group.commits_before_processing());
        group.consumer.auto_commit = true;
        assert!(!group.commits_before_processing());
    }
}
