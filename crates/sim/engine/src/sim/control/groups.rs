//! The consumer groups, and their sizes.
//!
//! **Invariant:** every group's name is in the dictionary before the group has a consumer, because its coordinator
//! writes it.

use crate::apps::application::{ConsumerRole, Downstream};
use crate::apps::consumer_app::ConsumerApp;
use crate::base::{EventId, GroupIndex, KeyId, NodeId, Random, TopicIndex};
use crate::client::consumer::Consumer;
use crate::client::producer::Producer;
use crate::command::ProcessFault;
use crate::server::broker::Broker;
use crate::server::coordinator::Group;
use crate::setup::Limits;
use crate::sim::apps::applications::new_application;
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::{Command, Focus, World};
use std::sync::Arc;

impl Focus<'_> {
    /// The number of consumers that the group should have. One that has crashed still counts.
    #[must_use]
    pub fn desired_consumers(&self) -> u8 {
        u8::try_from(self.world().members[self.group].len()).unwrap_or(u8::MAX)
    }
}

impl World {
    /// Sets up the statistics and the downstream service of the setup's next group.
    pub(crate) fn open_group(&mut self) {
        let setup = self.setup.clone();
        let group = GroupIndex(self.members.len());
        let own = &setup.groups[group];
        self.members.push(Vec::new());
        let traffic_seed = setup.traffic_seed(&format!("group {} failures", group.0));
        self.downstreams.push(Downstream::new(&own.downstream, traffic_seed));
        self.set_poison(group, &own.downstream.poison);
        for topic in setup.topics_of(group) {
            self.trace
                .statistics
                .subscribe(topic, group, own.order_repair.then_some(own.order_timeout_us));
            self.count_partials(topic);
        }
    }

    /// Starts the consumers of a group, then those of its retry topics and of its dead-letter topic.
    pub(crate) fn start_group(&mut self, group: GroupIndex) {
        let setup = self.setup.clone();
        let own = &setup.groups[group];
        if let Some(key) = self.intern_key(own.name()) {
            self.trace.groups.add_group(key);
        }
        for role in [ConsumerRole::Main].into_iter().chain(own.side_roles()) {
            for _ in 0..own.consumers_for(role) {
                self.add_consumer(group, role, 0);
            }
        }
    }

    /// Returns the index of a group, and first creates it as a reader of `topic` if it does not exist. Fails with the
    /// reason if the run has its maximum of groups, or the name is in other use.
    pub(crate) fn find_or_create_group(&mut self, name: &str, topic: TopicIndex) -> Result<GroupIndex, &'static str> {
        if let Some(group) = self.setup.find_group(name) {
            return Ok(group);
        }
        let group = GroupIndex(self.setup.groups.len());
        if group.0 >= Limits::MAX_GROUPS {
            return Err("the run has as many groups as it can have");
        }
        if self.setup.has_group_called(name) {
            return Err("that is a share group, or it reads retries or dead letters");
        }
        Arc::make_mut(&mut self.setup).add_group_on(name, topic);
        // Set up the group's statistics and its downstream service, and then start its consumers.
        self.open_group();
        self.start_group(group);
        Ok(group)
    }

    /// Starts the next consumer, and a producer in its process (its relay) if its application sends records to other
    /// topics. Returns `None` if the consumer numbers are used up.
    pub(super) fn add_consumer(&mut self, group: GroupIndex, role: ConsumerRole, cause: EventId) -> Option<()> {
        let number = u8::try_from(self.nodes.consumers.len() + 1).ok()?;
        let app = new_application(&self.setup, group, role, number);
        let key = self.intern_key(app.consumer().group())?;
        // A group that existed only because each topic needs one becomes a normal group with its first consumer.
        self.promote_placeholder_group(group);
        self.trace.groups.add_consumer(key);
        self.trace.statistics.add_consumer(group);
        if role == ConsumerRole::Main {
            self.members[group].push(number);
        }

        let node = NodeId::Consumer(number);
        let random = Random::named(self.setup.seed, &node.to_string());
        self.nodes.consumers.push((app, random));
        self.give_client_rack(group, number);
        let relay = self.relay_of(number);
        let mut residents = vec![node];
        if relay.is_some() {
            residents.push(NodeId::Relay(number));
        }
        self.nodes.relays.push(relay);

        // In a secured cluster, the consumer starts only once its user and its ACLs exist.
        let ready_us = self.grant_acls(&|setup| setup.permissions_of_group(group), cause);
        let at = self.setup.groups[group].consumers_start_us.max(ready_us);
        for &node in &residents {
            self.queue.push(at, QueuedEvent::Start { node, cause });
        }
        self.processes.add_consumer(residents);
        Some(())
    }

    /// Turns a placeholder group, which exists only because each topic needs a group, into a normal one. Keyframes
    /// share the setup, so it is cloned only if the flag changes.
    pub(in crate::sim) fn promote_placeholder_group(&mut self, group: GroupIndex) {
        if self.setup.groups[group].is_stand_in {
            Arc::make_mut(&mut self.setup).groups[group].is_stand_in = false;
        }
    }

    /// Resizes a group to `count` consumers: starts new ones, or closes the last ones. A consumer that starts after
    /// another has closed gets a new number, as a new process would. Numbers end at 255; after that, no more consumers
    /// start. A consumer that has crashed or was stopped still counts, because it may be restarted.
    pub(crate) fn resize(&mut self, group: GroupIndex, count: u8, command: &Command, cause: EventId) {
        let count = usize::from(count);
        let in_other_groups = self.wanted_consumers() - self.members[group].len();
        if count > self.members[group].len() && in_other_groups + count > Limits::MAX_CONSUMERS.into() {
            return self.had_no_effect(command, "all groups together can have 64 consumers");
        }
        while self.members[group].len() > count
            && let Some(&number) = self.members[group].last()
        {
            // If the group is compared with other message brokers, the consumer's counterparts there end, too.
            self.fault_counterparts(number, crate::apps::command::ConsumerFault::Retire, cause);
            self.members[group].pop();
            self.retired.push(number);
            self.fault(NodeId::Consumer(number), ProcessFault::Stop, cause);
        }
        while self.members[group].len() < count && self.add_consumer(group, ConsumerRole::Main, cause).is_some() {}
    }

    /// Number of consumers that should run, in all groups together. Those of retries and dead letters do not count.
    #[must_use]
    pub fn wanted_consumers(&self) -> usize {
        self.members.iter().map(Vec::len).sum()
    }

    /// Adds a restarted consumer back to its group, if it was closed because the group was made smaller.
    pub(crate) fn back_in_group(&mut self, node: NodeId) {
        let number = node.number();
        let retired = self.retired.iter().position(|retired| *retired == number);
        let (NodeId::Consumer(_), Some(index)) = (node, retired) else {
            return;
        };
        self.retired.remove(index);
        // `members` does not list the consumers of retry and dead-letter topics.
        if self
            .consumer_app(number)
            .is_some_and(|app| app.role() != ConsumerRole::Main)
        {
            return;
        }
        let Some(group) = self.application_of(node) else { return };
        let members = &mut self.members[group];
        if let Err(index) = members.binary_search(&number) {
            members.insert(index, number);
        }
    }

    /// Returns whether the consumer should run.
    pub(crate) fn is_wanted(&self, consumer: u8) -> bool {
        !self.retired.contains(&consumer)
    }

    /// The consumer with that number, from 1.
    #[must_use]
    pub fn consumer(&self, number: u8) -> Option<&Consumer> {
        self.consumer_app(number).map(ConsumerApp::consumer)
    }

    /// The application around the consumer with that number.
    #[must_use]
    pub fn consumer_app(&self, number: u8) -> Option<&ConsumerApp> {
        let index = usize::from(number).checked_sub(1)?;
        self.nodes.consumers.get(index).map(|(app, _)| app)
    }

    /// The producer in a consumer's process, which writes its retry records, dead letters or output records. `None` if
    /// it has none.
    #[must_use]
    pub fn producer_of_consumer(&self, number: u8) -> Option<&Producer> {
        let index = usize::from(number).checked_sub(1)?;
        self.nodes.relays.get(index)?.as_ref().map(|(producer, _)| producer)
    }

    /// The consumers of a group with their numbers, running or not.
    pub fn consumers_of<'a>(&'a self, group: &'a str) -> impl Iterator<Item = (u8, &'a Consumer)> {
        self.consumer_apps_of(group)
            .map(|(number, app)| (number, app.consumer()))
    }

    /// The applications of a group's consumers with their numbers, running or not.
    pub fn consumer_apps_of<'a>(&'a self, group: &'a str) -> impl Iterator<Item = (u8, &'a ConsumerApp)> {
        let numbered = self.nodes.consumers.iter().zip(1..=u8::MAX);
        let all = numbered.map(|((app, _), number)| (number, app));
        all.filter(move |(_, app)| **app.consumer().group() == *group)
    }

    /// The dictionary id of a group's name.
    #[must_use]
    pub fn group_key(&self, name: &str) -> Option<KeyId> {
        self.dictionary.find_key(name)
    }

    /// Returns a group's coordinator and the group's state there. `None` if no live broker coordinates such a group.
    pub fn group_named(&self, name: &str) -> Option<(&Broker, &Group)> {
        let brokers = self.nodes.brokers.iter().map(|(broker, _)| broker);
        let mut brokers = brokers.filter(|broker| self.is_alive(broker.id().into()));
        brokers.find_map(|broker| {
            let group = broker.coordinator().group(name)?;
            broker.coordinates(name).then_some((broker, group))
        })
    }
}
