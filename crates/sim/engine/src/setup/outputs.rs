//! Who writes a topic, and what an application needs to know about the topics that it writes.

use super::Setup;
use crate::apps::application::{Emit, RepartitionTopic, Restore, StreamConfig, StreamOperation};
use crate::apps::workload::Rate;
use crate::base::{GroupIndex, TopicIndex};
use crate::command::Command;
use crate::log::{CleanupPolicy, LogConfig};

impl Setup {
    /// The indexes of the groups that have the topic in their `output.topic`, ascending.
    pub fn writers_of(&self, topic: TopicIndex) -> impl Iterator<Item = GroupIndex> {
        let name = &self.topics[topic].name;
        self.group_indexes()
            .filter(move |group| self.groups[*group].application.has_output_to(name))
    }

    /// The indexes of the topics in a group's `output.topic`, in their order.
    pub fn outputs_of(&self, group: GroupIndex) -> impl Iterator<Item = TopicIndex> {
        let names = self.groups[group].application.output_topics();
        names.filter_map(|name| self.find_topic(name))
    }

    /// Whether the topic's producers send records at any time of the run.
    #[must_use]
    pub fn has_own_records(&self, topic: TopicIndex) -> bool {
        let own = &self.topics[topic];
        let sends = |(_, command): (_, &Command)| matches!(command, Command::Rate(1..) | Command::Send { .. });
        let has_workload =
            own.workload.rate != Rate::default() || own.workload.had_rate || !own.workload.listed.is_empty();
        own.producers > 0 && (has_workload || self.commands_for(topic).any(sends))
    }

    /// Whether a group with the stream operation `merge` reads the topic.
    #[must_use]
    pub fn is_merged(&self, topic: TopicIndex) -> bool {
        let mut readers = self.groups_of(topic);
        readers.any(|group| self.groups[group].application.stream.operation == StreamOperation::Merge)
    }

    /// Returns the name that distinguishes a group's results from the other records of the topic `output`: `billing`,
    /// or `orders/billing` if the group forwards the records of several topics. `None` if its results are the only
    /// records there.
    ///
    /// A record is identified by its subject and its sequence number, and each topic numbers its records independently.
    /// So the name becomes a part of the subject ([`Dictionary::via`](crate::base::Dictionary::via)).
    #[must_use]
    pub fn source_name(&self, group: GroupIndex, input: TopicIndex, output: TopicIndex) -> Option<String> {
        let name = self.groups[group].name();
        let stream = &self.groups[group].application.stream;
        // One topic of a join is its table, whose records are not forwarded.
        let tables = usize::from(stream.operation == StreamOperation::Join);
        let forwarded_topics = self.topics_of(group).len() - tables;
        if !stream.has_counts() && forwarded_topics > 1 {
            return Some(format!("{}/{name}", self.topics[input].name));
        }
        let has_others = self.has_own_records(output) || self.writers_of(output).any(|other| other != group);
        has_others.then(|| name.to_owned())
    }

    /// Returns the repartition topics that a Kafka Streams group writes or reads.
    pub(crate) fn repartitions_of(&self, group: GroupIndex) -> Vec<RepartitionTopic> {
        if !self.groups[group].application.stream.is_kafka_streams() {
            return Vec::new();
        }
        let topics = self.topics_of(group).into_iter().chain(self.outputs_of(group));
        topics.filter_map(|topic| self.repartition(topic)).collect()
    }

    /// Returns `topic` as a repartition topic. Kafka Streams gives it the partition count of its input
    /// (`RepartitionTopics`), or of the table before a join (`CopartitionedTopicsEnforcer`). `None` for other topics,
    /// and if it starts with a different count: the user has chosen that count, so it stays valid.
    fn repartition(&self, topic: TopicIndex) -> Option<RepartitionTopic> {
        let stream = |group: GroupIndex| &self.groups[group].application.stream;
        let mut writers = self.writers_of(topic).filter(|group| stream(*group).is_kafka_streams());
        let writer = writers.find(|group| stream(*group).operation == StreamOperation::Repartition)?;
        let reader = self.groups_of(topic).find(|group| stream(*group).is_kafka_streams())?;
        let is_join = stream(reader).operation == StreamOperation::Join;
        let inputs = self.topics_of(if is_join { reader } else { writer });
        // The repartition topic takes its partition count from these topics.
        let followed = || {
            inputs
                .iter()
                .filter(|input| **input != topic)
                .map(|input| &self.topics[*input])
        };
        let own = &self.topics[topic];
        if followed().map(|input| input.partitions).max() != Some(own.partitions) {
            return None;
        }
        Some(RepartitionTopic {
            name: own.name.clone(),
            follows: followed().map(|input| input.name.clone()).collect(),
        })
    }

    /// Returns the name of the internal changelog topic of a group that counts with `state.restore=internal`, or `None`
    /// for other groups. Kafka Streams names it after the application and its store.
    #[must_use]
    pub fn internal_changelog(&self, group: GroupIndex) -> Option<String> {
        let own = &self.groups[group];
        let stream = &own.application.stream;
        let has_one = stream.operation == StreamOperation::Count && stream.restore == Restore::Internal;
        has_one.then(|| format!("{}-store-changelog", own.name()))
    }

    /// The settings of the log of a group's [internal changelog](Self::internal_changelog).
    #[must_use]
    pub fn internal_changelog_config(&self, group: GroupIndex) -> LogConfig {
        let mut log = LogConfig::default();
        // The changelog key does not include the window here, so compaction would delete the counts of open windows.
        if self.groups[group].application.stream.window_us == 0 {
            log.cleanup = CleanupPolicy::COMPACT;
        }
        log
    }

    /// The name of the changelog that a group restores its counts from: an internal topic, or its first output.
    #[must_use]
    pub fn changelog_of(&self, group: GroupIndex) -> Option<String> {
        let application = &self.groups[group].application;
        match (application.stream.operation, application.stream.restore) {
            (StreamOperation::Count, Restore::Changelog) => application.output_topics().next().map(str::to_owned),
            _ => self.internal_changelog(group),
        }
    }

    /// Returns the effective stream settings of a group. A merge uses the window size of the count that it reads, and
    /// emits each new total. Its input topic holds every change of its state, so it serves as the changelog, as with
    /// `topology.optimization=reuse.ktable.source.topics`.
    #[must_use]
    pub fn stream_of(&self, group: GroupIndex) -> StreamConfig {
        let mut stream = self.groups[group].application.stream.clone();
        if stream.operation == StreamOperation::Merge {
            let count = self.writers_of(self.topics_of(group)[0]).next();
            stream.window_us = count.map_or(0, |count| self.groups[count].application.stream.window_us);
            stream.emit = Emit::Updates;
            if stream.restore != Restore::None {
                stream.restore = Restore::Replay;
            }
        }
        stream
    }
}
