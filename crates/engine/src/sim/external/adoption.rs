//! The topics and groups of real clients join the setup while there is room, so that the page can show them.
//!
//! **Invariant:** this gives them sums and nothing else. No simulated client starts, and no broker learns of it.

use crate::base::{KeyId, TopicId};
use crate::server::coordinator::is_internal_topic;
use crate::setup::{Limits, Setup};
use crate::sim::World;
use crate::sim::accounts::audit::Audit;
use crate::sim::apps::source::Source;
use std::sync::Arc;

impl World {
    /// Whether the setup's only topic just holds the place for the first one of a real client.
    #[must_use]
    pub fn awaits_first_topic(&self) -> bool {
        let setup = &self.setup;
        let is_unused = |topic: &crate::setup::TopicSetup| topic.is_created_by_client && topic.producers == 0;
        setup.serves_clients
            && matches!((&setup.topics[..], &setup.groups[..]), ([topic], [_]) if is_unused(topic))
            && self.trace.accounts.id(0).is_none()
            && self.nodes.consumers.is_empty()
            && self.nodes.share_consumers.is_empty()
    }

    /// Makes a place in the setup for a topic that the controller has just created.
    pub(in crate::sim) fn adopt_real_topic(&mut self, id: TopicId, name: &str) {
        let image = self.image();
        let replicas = image.partitions_of(id).next().map_or(1, |(_, own)| own.replicas.len());
        let partitions = u16::try_from(image.partitions_of(id).count().max(1)).unwrap_or(u16::MAX);
        let topic = match self.setup.find_topic(name) {
            _ if partitions > Limits::MAX_PARTITIONS || is_internal_topic(name) => return,
            _ if self.awaits_first_topic() => self.replace_placeholder(name),
            Some(topic) if self.setup.topics[topic].is_created_by_client => {
                self.trace.accounts.restart_topic(topic);
                self.audits[topic] = Audit::default();
                topic
            }
            None if self.setup.has_room_for_topic(partitions) && !self.is_of_scenario(name) => self.add_topic(name),
            _ => return,
        };
        let setup = Arc::make_mut(&mut self.setup);
        setup.topics[topic].partitions = partitions;
        setup.topics[topic].replication_factor = u8::try_from(replicas).unwrap_or(u8::MAX);
    }

    /// Retry topics and those of the systems around Kafka are drawn with their owners.
    fn is_of_scenario(&self, name: &str) -> bool {
        self.topics_wanted().iter().any(|topic| *topic.name == *name)
    }

    fn replace_placeholder(&mut self, name: &str) -> usize {
        let setup = Arc::make_mut(&mut self.setup);
        name.clone_into(&mut setup.topics[0].name);
        let stand_in = setup.spare_group_name(name);
        let group = &mut setup.groups[0];
        (group.consumer.group, group.consumer.topics) = (stand_in.into(), vec![name.into()]);
        group.is_stand_in = true;
        self.start_group(0);
        0
    }

    fn add_topic(&mut self, name: &str) -> usize {
        let setup = Arc::make_mut(&mut self.setup);
        let (topic, group) = (setup.topics.len(), setup.groups.len());
        let own = setup.topics.add(name);
        (own.producers, own.is_created_by_client) = (0, true);
        own.share_groups.clear();
        setup.add_real_group(&setup.spare_group_name(name), topic);
        setup.groups[group].is_stand_in = true;
        let source = Source::new(&setup.topics[topic], Arc::make_mut(&mut self.dictionary));
        self.sources.push(source);
        self.audits.push(Audit::default());
        self.trace.accounts.add_topic(0);
        self.open_group();
        self.start_group(group);
        topic
    }

    /// Adopts a group for each topic that its real members have partitions of.
    pub(super) fn adopt_assigned_group(&mut self, key: KeyId) {
        let Some((_, group)) = self.group_named(self.dictionary.key_text(key)) else {
            return;
        };
        let mut topics: Vec<TopicId> = Vec::new();
        if group.members().any(|(node, ..)| node.is_external()) {
            let ids = (0..self.setup.topics.len()).filter_map(|topic| self.trace.accounts.id(topic));
            topics.extend(ids.filter(|id| group.is_subscribed_to(*id)));
        }
        topics.into_iter().for_each(|id| self.adopt_real_group(key, id));
    }

    /// Makes a group a reader of a topic, if the topic is drawn. A group with simulated consumers stays as it is.
    pub(super) fn adopt_real_group(&mut self, key: KeyId, id: TopicId) {
        let Some(topic) = self.trace.accounts.topic_with(id) else {
            return;
        };
        let name = self.dictionary.key_text(key).clone();
        match self.setup.find_group(&name) {
            Some(group) if self.trace.accounts.reads(topic, group).is_some() => {
                self.take_up_stand_in(group);
            }
            Some(group) if self.consumers_of(&name).next().is_none() => {
                let setup = Arc::make_mut(&mut self.setup);
                let topics = setup.topics_of(group).into_iter().chain([topic]);
                setup.groups[group].consumer.topics =
                    topics.map(|own| setup.topics[own].name.as_str().into()).collect();
                self.trace.accounts.subscribe_later(topic, group);
            }
            None if self.setup.groups.len() < Limits::MAX_GROUPS && !self.setup.has_group_called(&name) => {
                Arc::make_mut(&mut self.setup).add_real_group(&name, topic);
                self.open_group();
                self.start_group(self.setup.groups.len() - 1);
            }
            _ => {}
        }
    }
}

impl Setup {
    fn has_room_for_topic(&self, partitions: u16) -> bool {
        let all: u16 = self.topics.iter().map(|topic| topic.partitions).sum();
        self.topics.len() < Limits::MAX_TOPICS
            && self.groups.len() < Limits::MAX_GROUPS
            && all + partitions <= Limits::MAX_PARTITIONS
    }

    /// The scenario's application would bring consumers of its own, for retries and dead letters.
    fn add_real_group(&mut self, name: &str, topic: usize) {
        let group = self.groups.len();
        self.add_group_on(name, topic);
        let own = &mut self.groups[group];
        (own.application, own.downstream) = Default::default();
    }
}

#[cfg(test)]
mod tests;
