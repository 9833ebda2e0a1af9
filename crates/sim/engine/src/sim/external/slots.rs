//! Reuses the setup's slots of deleted topics and of empty groups for new ones, because a test suite can create
//! hundreds. The internal topics of frameworks give up their slots to topics of applications.
//!
//! **Invariant:** each topic keeps a group, and nothing that the scenario or a simulated client uses is moved.

use crate::base::{GroupIndex, TopicIndex};
use crate::setup::Limits;
use crate::sim::World;
use crate::sim::accounting::ledger::Audit;
use std::sync::Arc;

/// The slots in the setup that the topics and groups of real clients occupy.
#[derive(Debug, Clone, Default)]
pub(super) struct Adopted {
    /// The index of each topic, with that of the placeholder group that was added for it. That group stays with the
    /// topic.
    pub(super) topics: Vec<(TopicIndex, GroupIndex)>,
    /// The indexes of the groups that were not added with a topic, the oldest first.
    pub(super) groups: Vec<GroupIndex>,
}

impl World {
    /// Gives the setup's slot of a deleted topic to a new topic, and returns its index. `None` if no such slot can be
    /// reused.
    pub(super) fn take_over_deleted_topic(&mut self, name: &str) -> Option<TopicIndex> {
        let mut adopted = self.externals.adopted.topics.iter().copied();
        let is_deleted = |topic: TopicIndex| self.image().topic(&self.setup.topics[topic].name).is_none();
        let slot = adopted.find(|(topic, _)| is_deleted(*topic) && self.is_movable(*topic))?;
        Some(self.take_over(slot, name))
    }

    /// Gives the setup's slot of a framework's internal topic to an application's topic, and returns its index. `None`
    /// if no such slot can be reused.
    pub(super) fn take_over_framework_topic(&mut self, name: &str) -> Option<TopicIndex> {
        let mut adopted = self.externals.adopted.topics.iter().copied();
        let yields = |topic| self.framework_of(name).is_none() && self.on_topic(topic).framework().is_some();
        let slot = adopted.rfind(|(topic, _)| yields(*topic) && self.is_movable(*topic))?;
        Some(self.take_over(slot, name))
    }

    /// Gives the slot `topic` to the new topic `name`, with fresh statistics. `stand_in` is the slot's placeholder
    /// group, which exists because each topic needs a group.
    fn take_over(&mut self, (topic, stand_in): (TopicIndex, GroupIndex), name: &str) -> TopicIndex {
        let groups: Vec<GroupIndex> = self.trace.statistics.groups_reading(topic).collect();
        let old = std::mem::replace(&mut Arc::make_mut(&mut self.setup).topics[topic].name, name.to_owned());
        self.trace.statistics.restart_topic(topic);
        self.audits[topic] = Audit::default();
        for group in groups {
            let topics = &mut Arc::make_mut(&mut self.setup).groups[group].consumer.topics;
            topics.retain(|subscribed| **subscribed != *old);
            // Each group needs a topic, too, so one that has no other becomes a placeholder on the new topic.
            if topics.is_empty() || group == stand_in {
                self.put_stand_in(group, topic);
            } else {
                self.trace.statistics.unsubscribe(topic, group);
            }
        }
        topic
    }

    fn is_movable(&self, topic: TopicIndex) -> bool {
        let own = &self.setup.topics[topic];
        own.producers == 0
            && own.share_groups.is_empty()
            && (self.trace.statistics.groups_reading(topic)).all(|group| self.is_only_real(group))
    }

    fn is_only_real(&self, group: GroupIndex) -> bool {
        self.consumers_of(self.setup.groups[group].name()).next().is_none()
    }

    pub(super) fn has_members(&self, group: &str) -> bool {
        self.group_named(group)
            .is_some_and(|(_, own)| own.members().next().is_some())
    }

    /// Returns the index in the setup for a new group: that of a leftover placeholder group, or else the next free one.
    /// If the setup is full and `may_replace`, returns that of the oldest group without members.
    pub(super) fn slot_for_group(&self, may_replace: bool) -> Option<GroupIndex> {
        let groups = &self.setup.groups;
        let movable = || (self.externals.adopted.groups.iter().copied()).filter(|group| self.is_only_real(*group));
        let next = (groups.len() < Limits::MAX_GROUPS).then_some(GroupIndex(groups.len()));
        let empty = || movable().find(|group| may_replace && !self.has_members(groups[*group].name()));
        movable()
            .find(|group| groups[*group].is_stand_in)
            .or(next)
            .or_else(empty)
    }

    pub(super) fn put_stand_in(&mut self, group: GroupIndex, topic: TopicIndex) {
        let name = self.setup.spare_group_name(&self.setup.topics[topic].name);
        self.put_group(group, &name, topic);
        Arc::make_mut(&mut self.setup).groups[group].is_stand_in = true;
    }

    /// Puts a group that reads one topic at that index, instead of the group that was there.
    pub(super) fn put_group(&mut self, group: GroupIndex, name: &str, topic: TopicIndex) {
        let setup = Arc::make_mut(&mut self.setup);
        // An index just past the end adds a slot.
        if group.0 == setup.groups.len() {
            setup.add_group_on(name, topic);
            // Reset the application, because the scenario's would bring consumers for retries and dead letters.
            let group_setup = &mut setup.groups[group];
            group_setup.application = Default::default();
            group_setup.downstream = Default::default();
            self.open_group();
        } else {
            // Reuse the slot, and forget what its former group has read.
            let topics = vec![setup.topics[topic].name.as_str().into()];
            let group_setup = &mut setup.groups[group];
            group_setup.consumer.group = name.into();
            group_setup.consumer.topics = topics;
            group_setup.is_stand_in = false;
            setup
                .topic_indexes()
                .for_each(|old| self.trace.statistics.unsubscribe(old, group));
            self.trace.statistics.subscribe_later(topic, group);
            self.externals.fetched_to.retain(|(reader, ..), _| *reader != group);
        }
        self.start_group(group);
    }
}
