//! Adds the topics and groups of real clients to the setup while its limits allow, so that the page can show them.
//!
//! **Invariant:** registering a topic or a group only allocates its metrics. No simulated client starts, and no broker
//! learns of it.

use crate::base::{GroupIndex, KeyId, TopicId, TopicIndex};
use crate::server::coordinator::is_internal_topic;
use crate::setup::Limits;
use crate::sim::World;
use crate::sim::accounting::ledger::Audit;
use crate::sim::apps::source::Source;
use std::sync::Arc;

impl World {
    /// Whether the setup's only topic is still a placeholder for the first topic that a real client creates.
    #[must_use]
    pub fn awaits_first_topic(&self) -> bool {
        let setup = &self.setup;
        let is_unused = |topic: &crate::setup::TopicSetup| topic.is_created_by_client && topic.producers == 0;
        setup.serves_clients
            && matches!((&setup.topics[..], &setup.groups[..]), ([topic], [_]) if is_unused(topic))
            && self.trace.statistics.id(TopicIndex::FIRST).is_none()
            && self.nodes.consumers.is_empty()
            && self.nodes.share_consumers.is_empty()
    }

    /// Adds a topic that the controller has just created to the setup, if the limits allow, so that pictures show it.
    pub(in crate::sim) fn adopt_real_topic(&mut self, id: TopicId, name: &str) {
        let image = self.image();
        let replicas = image
            .partitions_of(id)
            .next()
            .map_or(1, |(_, first)| first.replicas.len());
        let partitions = u16::try_from(image.partitions_of(id).count().max(1)).unwrap_or(u16::MAX);
        if partitions > Limits::MAX_PARTITIONS || is_internal_topic(name) {
            return;
        }

        let topic = match self.setup.find_topic(name) {
            // A setup needs a topic, so a run that waits for real clients starts with a placeholder.
            _ if self.awaits_first_topic() => self.replace_placeholder(name),
            // A client has created the topic again, so its counts start afresh.
            Some(topic) if self.setup.topics[topic].is_created_by_client => {
                self.trace.statistics.restart_topic(topic);
                self.audits[topic] = Audit::default();
                topic
            }
            // A topic that the scenario itself creates, such as a retry topic, is drawn with its owner instead.
            None if self.has_capacity_to_draw(name, partitions) && !self.is_of_scenario(name) => {
                // Use the slot of a deleted topic, or else a new one, or else that of a framework's internal topic.
                let slot = self.take_over_deleted_topic(name).or_else(|| self.add_topic(name));
                match slot.or_else(|| self.take_over_framework_topic(name)) {
                    Some(topic) => topic,
                    None => return,
                }
            }
            _ => return,
        };
        let setup = Arc::make_mut(&mut self.setup);
        setup.topics[topic].partitions = partitions;
        setup.topics[topic].replication_factor = u8::try_from(replicas).unwrap_or(u8::MAX);
    }

    /// The number of topics of real clients that are not drawn, because they exceed the limits of the picture.
    #[must_use]
    pub fn undrawn_topics(&self) -> usize {
        let topics = self.image().topics.iter();
        let unlisted = topics.filter(|(id, topic)| !self.is_listed(**id) && !is_internal_topic(&topic.name));
        unlisted.filter(|(_, topic)| !self.is_of_scenario(&topic.name)).count()
    }

    /// Whether a new topic fits within the picture's limit of partitions. The partitions of frameworks' topics are
    /// collapsed, so they do not count against an application's topic.
    fn has_capacity_to_draw(&self, name: &str, partitions: u16) -> bool {
        let counts_all = self.framework_of(name).is_some();
        let others = self.topics().filter(|topic| counts_all || topic.framework().is_none());
        let others: u16 = others.map(|topic| topic.partition_count()).sum();
        others.saturating_add(partitions) <= Limits::MAX_PARTITIONS
    }

    /// Whether the scenario itself creates the topic. Its retry topics and those of the systems around Kafka are drawn
    /// with their owners.
    fn is_of_scenario(&self, name: &str) -> bool {
        self.topics_wanted().iter().any(|topic| *topic.name == *name)
    }

    /// Renames the setup's only topic, a placeholder, after the first real topic, and gives it a placeholder group.
    fn replace_placeholder(&mut self, name: &str) -> TopicIndex {
        let setup = Arc::make_mut(&mut self.setup);
        name.clone_into(&mut setup.topics[0].name);
        let stand_in = setup.spare_group_name(name);
        let group = &mut setup.groups[0];
        group.consumer.group = stand_in.into();
        group.consumer.topics = vec![name.into()];
        group.is_stand_in = true;
        self.start_group(GroupIndex::FIRST);
        // Once this topic is deleted, a later one may take over both slots.
        self.externals
            .adopted
            .topics
            .push((TopicIndex::FIRST, GroupIndex::FIRST));
        TopicIndex::FIRST
    }

    /// Adds a real client's topic to the setup, without simulated clients. Returns `None` if a limit is reached.
    fn add_topic(&mut self, name: &str) -> Option<TopicIndex> {
        let topic = TopicIndex(self.setup.topics.len());
        if topic.0 >= Limits::MAX_TOPICS {
            return None;
        }
        // Each topic needs a group, so it gets a placeholder. That may replace a group without members.
        let may_replace = true;
        let group = self.slot_for_group(may_replace)?;

        let setup = Arc::make_mut(&mut self.setup);
        let topic_setup = setup.topics.add(name);
        topic_setup.producers = 0;
        topic_setup.is_created_by_client = true;
        topic_setup.share_groups.clear();
        let source = Source::new(&setup.topics[topic], Arc::make_mut(&mut self.dictionary));
        self.sources.push(source);
        self.audits.push(Audit::default());
        // The topic has no simulated producers to count.
        self.trace.statistics.add_topic(0);
        self.put_stand_in(group, topic);
        // The placeholder stays with its topic, so its slot is no longer among those that a new group may take.
        self.externals.adopted.groups.retain(|other| *other != group);
        self.externals.adopted.topics.push((topic, group));
        Some(topic)
    }

    /// Adds a group with real members to the setup, as a reader of each drawn topic that it subscribes to.
    pub(super) fn adopt_assigned_group(&mut self, key: KeyId) {
        let Some((_, group)) = self.group_named(self.dictionary.key_text(key)) else {
            return;
        };
        let mut topics: Vec<TopicId> = Vec::new();
        if group.members().any(|(node, ..)| node.is_external()) {
            let ids = self
                .setup
                .topic_indexes()
                .filter_map(|topic| self.trace.statistics.id(topic));
            topics.extend(ids.filter(|id| group.is_subscribed_to(*id)));
        }
        topics.into_iter().for_each(|id| self.adopt_real_group(key, id));
    }

    /// Makes a group a reader of a topic, if the topic is drawn. A group with simulated consumers stays as it is.
    pub(super) fn adopt_real_group(&mut self, key: KeyId, id: TopicId) {
        let Some(topic) = self.trace.statistics.topic_with(id) else {
            return;
        };
        let name = self.dictionary.key_text(key).clone();
        match self.setup.find_group(&name) {
            // The group reads the topic already, but perhaps only as its placeholder.
            Some(group) if self.trace.statistics.reads(topic, group).is_some() => {
                self.promote_placeholder_group(group);
            }
            // The group is known from other topics, and has no simulated consumers.
            Some(group) if self.consumers_of(&name).next().is_none() => {
                let setup = Arc::make_mut(&mut self.setup);
                let topics = setup.topics_of(group).into_iter().chain([topic]);
                setup.groups[group].consumer.topics =
                    topics.map(|index| setup.topics[index].name.as_str().into()).collect();
                self.trace.statistics.subscribe_later(topic, group);
            }
            // The group is new, and no share group has its name. In a full setup, it replaces a group without members,
            // but only if it has members itself.
            None if !self.setup.has_group_called(&name) => {
                if let Some(group) = self.slot_for_group(self.has_members(&name)) {
                    self.put_group(group, &name, topic);
                    let groups = &mut self.externals.adopted.groups;
                    // The list has the oldest group first, so a reused slot moves to its end.
                    groups.retain(|other| *other != group);
                    groups.push(group);
                }
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests;
