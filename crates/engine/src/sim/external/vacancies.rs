//! Deleted topics and groups without members give their places in the setup to new ones. A test suite can make hundreds.
//! The topics of frameworks give theirs to those of applications.
//!
//! **Invariant:** each topic keeps a group, and nothing that the scenario or a simulated client uses is moved.

use crate::setup::Limits;
use crate::sim::World;
use crate::sim::ledger::Audit;
use std::sync::Arc;

/// The places in the setup that real clients have filled.
#[derive(Debug, Clone, Default)]
pub(super) struct Adopted {
    /// The index of each topic, and that of the group that came with it as a stand-in. That group stays with it.
    pub(super) topics: Vec<(usize, usize)>,
    /// The indexes of the other groups, the oldest first.
    pub(super) groups: Vec<usize>,
}

impl World {
    /// Gives the place of a deleted topic to a new one, and returns its index.
    pub(super) fn take_over_deleted_topic(&mut self, name: &str) -> Option<usize> {
        let mut adopted = self.externals.adopted.topics.iter().copied();
        let is_deleted = |topic: usize| self.image().topic(&self.setup.topics[topic].name).is_none();
        let place = adopted.find(|(topic, _)| is_deleted(*topic) && self.is_movable(*topic))?;
        Some(self.take_over(place, name))
    }

    /// Gives the place of a framework's topic to one of an application, and returns its index.
    pub(super) fn take_over_framework_topic(&mut self, name: &str) -> Option<usize> {
        let mut adopted = self.externals.adopted.topics.iter().copied();
        let yields = |topic| self.framework_of(name).is_none() && self.on_topic(topic).framework().is_some();
        let place = adopted.rfind(|(topic, _)| yields(*topic) && self.is_movable(*topic))?;
        Some(self.take_over(place, name))
    }

    fn take_over(&mut self, (topic, stand_in): (usize, usize), name: &str) -> usize {
        let groups: Vec<usize> = self.trace.statistics.groups_reading(topic).collect();
        let old = std::mem::replace(&mut Arc::make_mut(&mut self.setup).topics[topic].name, name.to_owned());
        self.trace.statistics.restart_topic(topic);
        self.audits[topic] = Audit::default();
        for group in groups {
            let topics = &mut Arc::make_mut(&mut self.setup).groups[group].consumer.topics;
            topics.retain(|own| **own != *old);
            if topics.is_empty() || group == stand_in {
                self.put_stand_in(group, topic);
            } else {
                self.trace.statistics.unsubscribe(topic, group);
            }
        }
        topic
    }

    fn is_movable(&self, topic: usize) -> bool {
        let own = &self.setup.topics[topic];
        own.producers == 0
            && own.share_groups.is_empty()
            && (self.trace.statistics.groups_reading(topic)).all(|group| self.is_only_real(group))
    }

    fn is_only_real(&self, group: usize) -> bool {
        self.consumers_of(self.setup.groups[group].name()).next().is_none()
    }

    pub(super) fn has_members(&self, group: &str) -> bool {
        self.group_named(group)
            .is_some_and(|(_, own)| own.members().next().is_some())
    }

    /// The index for another group: that of a stand-in that is left over, or else the next one. If the setup is full
    /// and `may_replace`, it is that of the oldest group without members.
    pub(super) fn place_for_group(&self, may_replace: bool) -> Option<usize> {
        let groups = &self.setup.groups;
        let movable = || (self.externals.adopted.groups.iter().copied()).filter(|group| self.is_only_real(*group));
        let next = Some(groups.len()).filter(|next| *next < Limits::MAX_GROUPS);
        let empty = || movable().find(|group| may_replace && !self.has_members(groups[*group].name()));
        movable()
            .find(|group| groups[*group].is_stand_in)
            .or(next)
            .or_else(empty)
    }

    pub(super) fn put_stand_in(&mut self, group: usize, topic: usize) {
        let name = self.setup.spare_group_name(&self.setup.topics[topic].name);
        self.put_group(group, &name, topic);
        Arc::make_mut(&mut self.setup).groups[group].is_stand_in = true;
    }

    /// Puts a group that reads one topic at that index, instead of the group that was there.
    pub(super) fn put_group(&mut self, group: usize, name: &str, topic: usize) {
        let setup = Arc::make_mut(&mut self.setup);
        if group == setup.groups.len() {
            setup.add_group_on(name, topic);
            // The scenario's application would bring consumers of its own, for retries and dead letters.
            let own = &mut setup.groups[group];
            (own.application, own.downstream) = Default::default();
            self.open_group();
        } else {
            let topics = vec![setup.topics[topic].name.as_str().into()];
            let own = &mut setup.groups[group];
            (own.consumer.group, own.consumer.topics, own.is_stand_in) = (name.into(), topics, false);
            (0..setup.topics.len()).for_each(|old| self.trace.statistics.unsubscribe(old, group));
            self.trace.statistics.subscribe_later(topic, group);
            self.externals.fetched_to.retain(|(own, ..), _| *own != group);
        }
        self.start_group(group);
    }
}
