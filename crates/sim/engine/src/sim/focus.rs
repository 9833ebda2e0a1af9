//! A focus narrows a run to one topic and one group that reads it. Views and metrics are computed for a focus.

use super::World;
use crate::apps::application::ConsumerRole;
use crate::base::{GroupIndex, NodeId, PartitionId, System, TopicId, TopicIndex};
use crate::client::producer::partitioner_class::PartitionerClass;
use crate::command::CommandFact;
use crate::setup::{GroupSetup, Scope, Setup, TopicSetup};
use crate::trace::{Event, Fact, GroupHistory, Reads, TopicWrites};
use std::ops::Deref;

/// Selects a topic and a group by name. The topic defaults to the first one that the group reads, and the group to the
/// first one that reads the topic.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
#[allow(missing_docs)] // Plain data.
pub struct Selection {
    pub topic: Option<String>,
    /// The `group.id`. The id of a retry group selects the main group that it belongs to.
    pub group: Option<String>,
}

impl Selection {
    /// Returns the indexes of the selected topic and group. The group is `None` if no group reads the topic. Unknown
    /// names are ignored, and so is a group that does not read the topic.
    #[must_use]
    pub fn find(&self, setup: &Setup) -> (TopicIndex, Option<GroupIndex>) {
        let group = self
            .group
            .as_ref()
            .and_then(|name| setup.groups.iter().position(|group| group.is_called(name)))
            .map(GroupIndex);
        let topic = self.topic.as_ref().and_then(|name| setup.find_topic(name));
        let topic = topic
            .or(group.map(|group| setup.topics_of(group)[0]))
            .unwrap_or(TopicIndex::FIRST);
        let group = group.filter(|group| setup.topics_of(*group).contains(&topic));
        (topic, group.or_else(|| setup.groups_of(topic).next()))
    }
}

/// A world, one of its topics, and one group that reads that topic.
#[derive(Debug, Clone, Copy)]
pub struct Focus<'w> {
    world: &'w World,
    /// The topic's index in the setup.
    pub topic: TopicIndex,
    /// The group's index in the setup.
    pub group: GroupIndex,
}

impl World {
    /// The focus on the first topic and its first group.
    #[must_use]
    pub fn first(&self) -> Focus<'_> {
        self.on_topic(TopicIndex::FIRST)
    }

    /// The focus on a topic and a group.
    #[must_use]
    pub fn focus(&self, selection: &Selection) -> Focus<'_> {
        let (topic, group) = selection.find(&self.setup);
        self.on(topic, group.unwrap_or(GroupIndex::FIRST))
    }

    /// A focus on each topic, with its first group.
    pub fn topics(&self) -> impl Iterator<Item = Focus<'_>> {
        self.setup.topic_indexes().map(|topic| self.on_topic(topic))
    }

    /// Returns the focus on a topic and its first group, preferring one that is not a placeholder. Every topic of a
    /// running world has a group, though it may have no consumers.
    pub fn on_topic(&self, topic: TopicIndex) -> Focus<'_> {
        let reads = |group: &GroupIndex| self.trace.statistics.reads(topic, *group).is_some();
        let mut readers = self.setup.group_indexes().filter(reads);
        let first = readers.next().unwrap_or(GroupIndex::FIRST);
        let is_own = |group: &GroupIndex| !self.setup.groups[*group].is_stand_in;
        self.on(
            topic,
            std::iter::once(first).chain(readers).find(is_own).unwrap_or(first),
        )
    }

    /// The focus on the topic and the group with these indices in the setup.
    pub fn on(&self, topic: TopicIndex, group: GroupIndex) -> Focus<'_> {
        Focus {
            world: self,
            topic,
            group,
        }
    }

    /// The topic that a producer writes to, or that a share consumer or a worker reads.
    pub fn topic_of(&self, node: NodeId) -> Option<TopicIndex> {
        match node {
            NodeId::ShareConsumer(number) => {
                let groups = self.setup.share_groups();
                let mut members = groups.flat_map(|(topic, group)| std::iter::repeat_n(topic, group.consumers.into()));
                members.nth(usize::from(number).checked_sub(1)?)
            }
            NodeId::System(System::RabbitMq | System::Sqs | System::Pulsar) => {
                Some(self.setup.topic_of_other_brokers())
            }
            _ => self.trace.statistics.topic_of(node),
        }
    }

    /// Returns the index of the group whose application a node runs. Share consumers and queue workers run the
    /// application of their topic's first group, so that they can be compared with that group.
    #[inline]
    pub fn application_of(&self, node: NodeId) -> Option<GroupIndex> {
        match node {
            NodeId::ShareConsumer(_) | NodeId::System(_) => Some(self.on_topic(self.topic_of(node)?).group),
            _ => self.trace.statistics.group_of(node),
        }
    }
}

impl Deref for Focus<'_> {
    type Target = World;

    fn deref(&self) -> &World {
        self.world
    }
}

impl<'w> Focus<'w> {
    /// The world as a whole.
    #[must_use]
    pub fn world(self) -> &'w World {
        self.world
    }

    /// The settings of the topic and its producers at the start.
    #[must_use]
    pub fn topic(self) -> &'w TopicSetup {
        &self.world.setup.topics[self.topic]
    }

    /// The settings of the group and its application at the start.
    #[must_use]
    pub fn group(self) -> &'w GroupSetup {
        &self.world.setup.groups[self.group]
    }

    /// The name of the topic that the group's consumers with that role read.
    #[must_use]
    pub fn topic_for(self, role: ConsumerRole) -> String {
        match role {
            ConsumerRole::Main => self.topic().name.clone(),
            _ => self.setup.topic_for(self.group, role),
        }
    }

    /// The id of the topic, once it exists.
    #[must_use]
    pub fn topic_id(self) -> Option<TopicId> {
        self.trace.statistics.id(self.topic)
    }

    /// The statistics of the records that were written to the topic.
    #[must_use]
    pub fn writes(self) -> &'w TopicWrites {
        self.world.trace.statistics.writes(self.topic)
    }

    /// The statistics of the records that the group has read from the topic.
    #[must_use]
    pub fn reads(self) -> &'w Reads {
        let reads = self.world.trace.statistics.reads(self.topic, self.group);
        reads.expect("invariant the-group-of-a-focus-reads-its-topic")
    }

    /// The history of the group. `None` if the trace has none yet.
    #[must_use]
    pub fn history(self) -> Option<&'w GroupHistory> {
        self.world.trace.groups().of(self.group_key(self.group().name())?)
    }

    /// A focus on each group of the topic.
    pub fn groups(self) -> impl Iterator<Item = Self> {
        self.world
            .setup
            .groups_of(self.topic)
            .map(move |group| Self { group, ..self })
    }

    /// The partitioner of one of the topic's producers.
    #[must_use]
    pub fn partitioner_of(self, producer: u8) -> PartitionerClass {
        let before = self.setup.producers_of(self.topic).start - 1;
        self.topic().producer.partitioner_of(producer.saturating_sub(before))
    }

    /// Returns the name prefix that a command or setting needs to address this topic or group. `None` for the first
    /// topic or group, which needs no prefix.
    #[must_use]
    pub fn address(self, scope: Scope) -> Option<&'w str> {
        self.world.setup.address(scope, self.index(scope))
    }

    fn index(self, scope: Scope) -> usize {
        match scope {
            Scope::Run => 0,
            Scope::Topic => self.topic.0,
            Scope::Group => self.group.0,
        }
    }

    /// Returns whether a node is a part of the cluster, or a client of the topic.
    #[must_use]
    pub fn shows(self, node: NodeId) -> bool {
        match self.trace.statistics.group_of(node) {
            Some(group) => self.trace.statistics.reads(self.topic, group).is_some(),
            // A console consumer may belong to none of the setup's groups.
            None if matches!(node, NodeId::Consumer(_)) => false,
            None => self.topic_of(node).is_none_or(|topic| topic == self.topic),
        }
    }

    /// Returns whether a node belongs to an application that writes its results to the topic.
    fn gets_results_of(self, node: NodeId) -> bool {
        let group = self.trace.statistics.group_of(node);
        group.is_some_and(|group| {
            self.setup.groups[group]
                .application
                .written_topics()
                .any(|name| name == self.topic().name)
        })
    }

    /// Returns whether a partition belongs to another topic of the setup.
    pub(crate) fn is_foreign(self, partition: PartitionId) -> bool {
        self.trace
            .statistics
            .topic_with(partition.topic)
            .is_some_and(|topic| topic != self.topic)
    }

    /// Returns whether an event concerns the topic, one of its clients or groups, or the cluster as a whole.
    #[must_use]
    pub fn concerns(self, event: &Event) -> bool {
        if self.setup.topics.len() == 1 {
            return true;
        }
        let is_shown = |name: &str| self.groups().any(|shown| shown.group().is_called(name));
        match event.fact {
            // `For` only addresses a command to a topic or a group by name. It is the cause of the inner command, which
            // is judged by that name.
            Fact::Commanded(CommandFact::For { .. }) => false,
            Fact::Commanded(command) => {
                let name = match self.trace.get(event.cause).map(|cause| cause.fact) {
                    Some(Fact::Commanded(CommandFact::For { name, .. })) => {
                        name.map(|name| &**self.dictionary.key_text(name))
                    }
                    _ => None,
                };
                match command.scope() {
                    Scope::Run => true,
                    Scope::Topic => self.setup.addressed_topic(name) == Some(self.topic),
                    Scope::Group => is_shown(name.unwrap_or(self.setup.default_name(Scope::Group))),
                }
            }
            Fact::GroupState { group: Some(group), .. }
            | Fact::GroupEpochBumped { group: Some(group), .. }
            | Fact::GroupProtocolChosen { group: Some(group), .. }
            | Fact::TargetAssignmentComputed { group: Some(group), .. }
            | Fact::OffsetsReset { group, .. } => is_shown(self.dictionary.key_text(group)),
            Fact::TopicCreated { topic, .. }
            | Fact::TopicConfigured { topic }
            | Fact::PartitionsAdded { topic, .. } => !self.is_foreign(topic.partition_at(0)),
            Fact::Sent(sent) => self.shows(event.node) && self.shows(sent.to),
            fact => {
                // The node is shown or writes its results to the topic, and the event is not about another topic. An
                // important event (a milestone) must not be about a hidden client either.
                (self.shows(event.node) || self.gets_results_of(event.node))
                    && !fact.partition().is_some_and(|partition| self.is_foreign(partition))
                    && (!fact.is_milestone() || fact.client().is_none_or(|client| self.shows(client)))
            }
        }
    }

    /// Returns whether an event belongs to the group's work on the topic, including its retry topics.
    #[must_use]
    pub fn is_of_group(self, event: &Event) -> bool {
        self.trace.statistics.group_of(event.node) == Some(self.group) && self.concerns(event)
    }

    /// The topic's groups, and then the roles in which they read their retry topics and dead-letter topics.
    pub(crate) fn readers(self) -> impl Iterator<Item = (Self, ConsumerRole)> {
        let of_side_topics = |focus: Self| focus.group().side_roles().into_iter().map(move |role| (focus, role));
        let of_topic = self.groups().map(|focus| (focus, ConsumerRole::Main));
        of_topic.chain(self.groups().flat_map(of_side_topics))
    }
}
