//! Topics that are created or deleted during a run. A new topic is added to the setup if the setup's limits allow, so
//! that the page can show it.

use crate::apps::command::AppCommand;
use crate::apps::workload::Workload;
use crate::base::{ErrorCode, EventId, GroupIndex, NodeId, TopicIndex};
use crate::command::Fields;
use crate::log::LogConfig;
use crate::server::coordinator::is_internal_topic;
use crate::setup::{Limits, Setup};
use crate::sim::World;
use crate::sim::accounting::ledger::Audit;
use crate::sim::apps::source::Source;
use crate::sim::start::producers_of;
use crate::wire::{AdminRequest, ConfigEntry, NewTopic, check_configs, check_topic_name};
use std::sync::Arc;

/// The fields of `create-topic` that are not topic configs.
const LAYOUT: [&str; 3] = ["partitions", "replication.factor", "replicas"];

/// The configs among the fields of `create-topic`.
pub(super) fn configs_in(topic: &str, fields: &Fields) -> Vec<ConfigEntry> {
    let mut configs = fields.config_entries(&format!("topics/{topic}"));
    configs.retain(|entry| !LAYOUT.contains(&&*entry.name));
    configs
}

impl Setup {
    /// Adds a topic with one producer that sends nothing yet. Returns its index, or `None` if the topic exists, is
    /// internal, or would exceed a limit of the setup.
    fn add_silent_topic(&mut self, name: &str, partitions: u16) -> Option<TopicIndex> {
        let existing_partitions: u16 = self.topics.iter().map(|topic| topic.partitions).sum();
        let has_capacity = self.topics.len() < Limits::MAX_TOPICS
            && self.groups.len() < Limits::MAX_GROUPS
            && self.producer_count() < Limits::MAX_ALL_PRODUCERS
            && existing_partitions + partitions <= Limits::MAX_PARTITIONS;
        if !has_capacity || is_internal_topic(name) || self.find_topic(name).is_some() {
            return None;
        }

        let workload = Workload {
            // A few keys of the first topic, so that the producer has something to send once it gets a rate.
            keys: self.topics[0].workload.keys.iter().take(12).cloned().collect(),
            ..Workload::default()
        };
        // The topic starts with the settings that all topics share, but it should have Kafka's defaults and no traffic.
        let topic = self.topics.add(name);
        topic.partitions = partitions;
        topic.producers = 1;
        topic.producers_start_us = 0;
        topic.workload = workload;
        topic.log = LogConfig::default();
        topic.producer = Default::default();
        topic.workload.rate = Default::default();
        topic.share_groups.clear();
        let index = TopicIndex(self.topics.len() - 1);
        // Each topic needs a group, so it gets one without consumers.
        self.add_group_on(&self.spare_group_name(name), index);
        self.groups.last_mut()?.is_stand_in = true;
        Some(index)
    }
}

impl World {
    /// Builds the request that creates a topic from the `fields` of an admin call, or returns the error that Kafka
    /// gives.
    pub(crate) fn new_topic(&self, name: &str, fields: &Fields) -> Result<AdminRequest, ErrorCode> {
        check_topic_name(name).map_err(|_| ErrorCode::InvalidRequest)?;
        // Kafka creates no topic whose configs are wrong (`ReplicationControlManager.createTopics`).
        check_configs(&configs_in(name, fields))?;
        let tiers = LogConfig::default().check_tiers_with(&mut fields.iter(), self.setup.broker.has_remote_store);
        tiers.map_err(|_| ErrorCode::InvalidConfig)?;
        // -1 asks for the broker's default.
        let is_no_number =
            |field: &str| fields.get(field).is_some_and(|text| text != "-1") && fields.number(field).is_none();
        if is_no_number("partitions") || is_no_number("replication.factor") {
            return Err(ErrorCode::InvalidRequest);
        }

        // A manual assignment, if there is one, decides both the partition count and the replication factor.
        let replicas = self.assignment(fields)?;
        let defaults = &self.setup.broker;
        let partitions = match replicas.len() {
            0 => fields.number("partitions").unwrap_or(defaults.num_partitions.into()),
            listed => listed as u64,
        };
        let replication_factor = replicas.first().map(|first| first.len() as u64);
        let replication_factor = replication_factor.or(fields.number("replication.factor"));
        Ok(AdminRequest::CreateTopic(Box::new(NewTopic {
            name: name.into(),
            // Fails if growing from 0 to that many partitions exceeds the simulation's limits.
            partitions: self.with_spare_capacity(0, partitions)?,
            replication_factor: replication_factor.map_or(defaults.default_replication_factor, |replication_factor| {
                replication_factor.min(u8::MAX.into()) as u8
            }),
            replicas,
            ..NewTopic::default()
        })))
    }

    pub(crate) fn more_partitions(&self, name: &str, fields: &Fields) -> Result<AdminRequest, ErrorCode> {
        let before = self.image().topic(name).map_or(0, |(_, state)| state.partitions);
        let count = self.with_spare_capacity(before, fields.number("partitions").unwrap_or(0))?;
        let drawn = self.setup.find_topic(name);
        if drawn.is_some_and(|topic| !self.has_capacity_for(topic, count)) {
            return Err(ErrorCode::PolicyViolation);
        }
        Ok(AdminRequest::CreatePartitions {
            topic: name.into(),
            count,
            replicas: self.assignment(fields)?,
        })
    }

    /// Checks that a topic can grow from `before` to `partitions` partitions, and returns the new count. Fails with
    /// `POLICY_VIOLATION` above the simulation's limits.
    fn with_spare_capacity(&self, before: u16, partitions: u64) -> Result<u16, ErrorCode> {
        let others = (self.image().partitions.len() - usize::from(before)) as u64;
        let has_capacity =
            partitions <= Limits::MAX_PARTITIONS.into() && others + partitions <= Limits::MAX_ALL_PARTITIONS;
        if !has_capacity {
            return Err(ErrorCode::PolicyViolation);
        }
        Ok(partitions as u16)
    }

    /// Sets up the statistics and the producers of a newly created topic. If a topic of that name existed before, they
    /// are reset.
    pub(crate) fn adopt_topic(&mut self, new: &NewTopic, cause: EventId) {
        let Some(id) = self.image().topic(&new.name).map(|(id, _)| id) else {
            return;
        };
        if self.setup.is_side_topic(&new.name) {
            // A retry topic or a DLQ is not listed in the setup. The group's clients find it by its name.
            return;
        }

        let known = self.setup.find_topic(&new.name);
        let setup = Arc::make_mut(&mut self.setup);
        let Some(topic) = known.or_else(|| setup.add_silent_topic(&new.name, new.partitions)) else {
            return;
        };
        let own = &mut setup.topics[topic];
        own.partitions = new.partitions;
        own.replication_factor = new.replication_factor;

        let setup = self.setup.clone();
        let producers = producers_of(&self.setup, topic);
        let source = Source::new(&setup.topics[topic], Arc::make_mut(&mut self.dictionary));
        if known.is_some() {
            let old = std::mem::replace(&mut self.sources[topic], source);
            // The new records must not reuse the sequence numbers of the old topic.
            self.sources[topic].continue_from(old);
            self.audits[topic] = Audit::default();
            self.trace.statistics.restart_topic(topic);
            for (number, (producer, _)) in setup.producers_of(topic).zip(producers) {
                let index = usize::from(number) - 1;
                // The client is replaced, but its random stream is kept.
                let (client, _random) = &mut self.nodes.producers[index];
                *client = producer;
                self.nodes.producer_apps[index] = self.nodes.producer_apps[index].successor();
            }
        } else {
            self.sources.push(source);
            self.audits.push(Audit::default());
            for producer in producers {
                self.nodes.producers.push(producer);
                self.processes.add_producer();
            }
            (self.nodes.producer_apps).resize_with(self.nodes.producers.len(), Default::default);
            // `add_silent_topic` has given the topic one producer, and has added a group for it as the last one.
            self.trace.statistics.add_topic(1);
            self.open_group();
            self.start_group(GroupIndex(setup.groups.len() - 1));
        }

        self.trace.statistics.set_id(topic, id);
        self.configure_producers(topic);
        self.start_producers(topic, cause);
    }

    /// Stops the producers of a deleted topic. Kafka's producers would create it again with
    /// `auto.create.topics.enable`.
    pub(crate) fn retire_topic(&mut self, name: &Arc<str>, cause: EventId) {
        for (controller, _) in &mut self.nodes.controllers {
            controller.forget_wanted(name);
        }
        let Some(topic) = self.setup.find_topic(name) else {
            return;
        };
        for number in self.setup.producers_of(topic) {
            self.send_app_command(NodeId::Producer(number), AppCommand::Stop, cause);
        }
    }
}
