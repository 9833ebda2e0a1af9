//! Executes the commands that address one topic, with its producers.

use crate::apps::application::ConsumerRole;
use crate::apps::command::AppCommand;
use crate::base::{ErrorCode, EventId, TopicIndex};
use crate::client::admin::GroupOperation;
use crate::sim::{Command, World};
use std::sync::Arc;

impl World {
    /// Carries out a command that the table of commands marks `for Topic`, and that needs no controller.
    pub(super) fn execute_for_topic(&mut self, command: &Command, topic: TopicIndex, cause: EventId) {
        // A command may name its topic, or leave it to the default.
        let (named_topic, action) = command.split();
        match action {
            Command::Rate(1..) | Command::Send { .. } if self.setup.topics[topic].producers == 0 => {
                self.had_no_effect(command, "the topic has no producers");
            }
            Command::Rate(per_second) => {
                if *per_second > 0 {
                    self.ensure_keys(topic, named_topic);
                }
                self.set_rate(topic, *per_second, cause);
            }
            Command::Distribution(_) | Command::Weights(_) => {
                // Write the new value into the setup, from which the producers' key samplers are then rebuilt.
                self.adopt_value_of(command);
                self.resample(topic, cause);
            }
            Command::Keys(keys) => self.set_keys(topic, keys, cause),
            Command::Key(rule) => self.set_key_rule(topic, rule, cause),
            Command::SendLimits(limits) => self.set_send_limits(topic, limits, cause),
            Command::Group { group, consumers } => {
                match self.find_or_create_group(group, topic) {
                    Ok(group) => self.resize(group, *consumers, command, cause),
                    Err(why) => self.had_no_effect(command, why),
                };
            }
            Command::ResetOffsets { group, to } => {
                let topics = self.topics_to_reset(group, named_topic.is_some(), topic);
                self.ask_coordinator(group, GroupOperation::Reset(topics, *to), command, cause);
            }
            Command::RedeployProducers(fields) => {
                self.redeploy_producers(topic, fields, cause)
                    .unwrap_or_else(|why| self.had_no_effect(command, why));
            }
            Command::Seek { consumer, to } => {
                // A named topic limits the seek to that topic. A consumer of retries ignores it, because the topic that
                // it reads has no name in the setup.
                let is_main = self
                    .consumer_app(*consumer)
                    .is_some_and(|app| app.role() == ConsumerRole::Main);
                let only_topic = if named_topic.is_some() && is_main {
                    self.trace.statistics.id(topic)
                } else {
                    None
                };
                self.order_consumer(*consumer, AppCommand::Seek(*to, only_topic), command, cause);
            }
            Command::Send { key, value, partition } => {
                if let Err(why) = self.send_by_hand(topic, key.as_deref(), value, *partition, cause) {
                    self.had_no_effect(command, why);
                }
            }
            Command::ReassignTopic(to) => {
                let name = self.setup.topics[topic].name.clone();
                self.reassign_topics(Some(&name), to, command, cause);
            }
            Command::FixCredentials => self.fix_credentials(topic, command, cause),
            Command::FallBehind { partition, broker } => {
                let id = self.trace.statistics.id(topic).map(|id| id.partition_at(*partition));
                if let Err(error) = self.fall_behind(id, *broker, cause) {
                    self.refused(command, error);
                }
            }
            Command::DeleteRecords { partition, offset } => {
                let id = self.trace.statistics.id(topic).map(|id| id.partition_at(*partition));
                if let Err(error) = id
                    .ok_or(ErrorCode::UnknownTopicOrPartition)
                    .and_then(|id| self.delete_records(id, *offset, cause))
                {
                    self.refused(command, error);
                }
            }
            // This command gets here only if it exceeds the limit. Otherwise it is a request to the controller.
            Command::AddPartitions(_) => self.had_no_effect(command, "all topics together can have 128 partitions"),
            _ => unreachable!("{action:?} is a command for a topic, and needs an arm here"),
        }
    }

    /// Returns the names of the topics on which a group's offsets are reset. Unless the command names `topic`, those
    /// are all that the group reads.
    fn topics_to_reset(&self, group: &str, is_topic_named: bool, topic: TopicIndex) -> Vec<Arc<str>> {
        // The group of a retry topic or a DLQ reads only that.
        if let Some(own) = self.setup.side_topic_of(group) {
            return vec![own.into()];
        }
        let topics = match self.setup.find_group(group) {
            Some(group) if !is_topic_named => self.setup.topics_of(group),
            _ => vec![topic],
        };
        let name_of = |topic: TopicIndex| self.setup.topics[topic].name.as_str().into();
        topics.into_iter().map(name_of).collect()
    }
}
