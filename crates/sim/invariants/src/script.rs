//! Tracks which of Kafka's guarantees the settings and actions of a storm weaken.
//!
//! Every waiver starts here. This module reads the setup and its list of actions, and nothing that a node reports.
//!
//! For a new fault or action that lets Kafka break a guarantee:
//!
//! 1. Record it in [`Script::note`].
//! 2. Give it a [`Waiver`](crate::Waiver), unless one fits.
//! 3. Use it where the history tracks what it harms. Lost records are in `history/promise.rs`, removed records in
//!    `history/removal.rs`, forgotten sequence numbers in `history/numbering.rs`, and transactions in
//!    `history/transactions.rs`. The invariants get their waivers from there, and pass them to
//!    `CheckContext::count_unless_waived`.

use partitura_engine::apps::systems::{CONNECT_OFFSETS_TOPIC, SCHEMAS_TOPIC};
use partitura_engine::base::{BrokerId, BrokerSet, Micros, NodeId, Offset};
use partitura_engine::command::{AdminCall, Fields, ProcessFault, RackFault};
use partitura_engine::log::{CleanupPolicy, LogConfig};
use partitura_engine::server::coordinator::is_internal_topic;
use partitura_engine::setup::{Scope, Setting, Setup};
use partitura_engine::sim::{Command, World};
use partitura_engine::wire::Feature;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

/// The settings of a storm, and its actions up to now.
#[derive(Debug, Clone)]
pub(super) struct Script {
    /// The actions that are still to come, the next one last.
    coming: Vec<(Micros, Command)>,
    topics: BTreeMap<String, TopicScript>,
    /// The settings and actions for the compacted internal topics of Kafka, Connect and the schema registry.
    compacted: TopicScript,
    /// The settings and actions for any topic that is neither internal nor listed in the setup.
    plain: TopicScript,
    lost_disks: BrokerSet,
    /// The brokers whose machines have lost power.
    power_cuts: BrokerSet,
    /// The groups whose positions or offsets an action has moved.
    moved: BTreeSet<String>,
    /// The groups in which an action has stopped, crashed or paused a consumer.
    interrupted: BTreeSet<String>,
    /// The groups in which an action has crashed, paused or hung a consumer, so that it could not finish its poll.
    cut_short: BTreeSet<String>,
    /// The groups and topics whose clients an action has stopped cleanly, scaled or redeployed.
    stopped: BTreeSet<String>,
}

/// The settings and actions of a storm that weaken the guarantees of one topic. A request can be delayed or lost, so a
/// later action never restores a guarantee.
#[derive(Debug, Clone)]
pub(super) struct TopicScript {
    /// Whether `unclean.leader.election.enable` was ever on.
    pub(super) enables_unclean: bool,
    /// Whether an administrator has asked for an unclean election.
    pub(super) asks_unclean: bool,
    /// Whether an administrator has set `min.insync.replicas`.
    pub(super) sets_minimum: bool,
    /// Whether an administrator has asked to delete the topic.
    pub(super) is_deleted: bool,
    /// The topic's log config, with the shortest retention and all cleanup policies that it has had so far.
    pub(super) log: LogConfig,
    /// The calls of `delete-records`: time, partition and offset.
    pub(super) deletions: Vec<(Micros, u16, Offset)>,
}

impl TopicScript {
    fn new(log: LogConfig, enables_unclean: bool) -> Self {
        Self {
            enables_unclean,
            asks_unclean: false,
            sets_minimum: false,
            is_deleted: false,
            log,
            deletions: Vec::new(),
        }
    }
}

/// Returns the range of levels that a feature can have in a run. Nodes learn of a change at different times, so the
/// whole run gets the weaker guarantee.
pub(super) fn levels_of(feature: Feature, setup: &Setup) -> RangeInclusive<u8> {
    let requested = setup.commands.iter().filter_map(|(_, command)| match command {
        Command::Finalize(version) => Some(feature.level_at(version.metadata_level())).filter(|level| *level > 0),
        Command::EligibleLeaderReplicas(on) if feature == Feature::EligibleLeaders => Some((*on).into()),
        Command::Admin {
            call: AdminCall::UpdateFeatures,
            value,
            ..
        } => value.number(feature.name())?.try_into().ok(),
        _ => None,
    });
    let at_start = setup.formatted().of(feature);
    requested.clone().fold(at_start, u8::min)..=requested.fold(at_start, u8::max)
}

impl Script {
    /// Collects the initial settings of every topic that the storm can have, and queues its actions.
    pub(super) fn new(setup: &Setup) -> Self {
        let unclean = setup.controller.unclean_leader_election;
        let mut topics = BTreeMap::new();
        for topic in &setup.topics {
            let script = TopicScript::new(topic.log.clone(), topic.unclean_leader_election.unwrap_or(unclean));
            topics.insert(topic.name.clone(), script);
        }

        // Retry topics and DLQs inherit `unclean.leader.election.enable` from their group's first input topic, and an
        // internal changelog from the input with the most partitions. A redeployment can add retry topics or a DLQ, so
        // look at the setup after each one, too.
        let setups = setup.deployments().setups;
        for index in setup.group_indexes() {
            if let Some(name) = setup.internal_changelog(index) {
                let inputs = setup.topics_of(index).into_iter().map(|topic| &setup.topics[topic]);
                let widest = inputs.max_by_key(|input| input.partitions);
                let enables_unclean = widest.and_then(|it| it.unclean_leader_election).unwrap_or(unclean);
                topics.insert(
                    name,
                    TopicScript::new(setup.internal_changelog_config(index), enables_unclean),
                );
            }
            for role in setups.iter().flat_map(|own| own.groups[index].side_roles()) {
                let input = &setup.topics[setup.topics_of(index)[0]];
                let script = TopicScript::new(LogConfig::default(), input.unclean_leader_election.unwrap_or(unclean));
                topics.entry(setup.topic_for(index, role)).or_insert(script);
            }
        }
        if let Some((name, input)) = setup.share_dead_letter_topic() {
            let enables_unclean = setup.topics[input].unclean_leader_election.unwrap_or(unclean);
            topics.insert(name.to_owned(), TopicScript::new(LogConfig::default(), enables_unclean));
        }

        let compacted = LogConfig {
            cleanup: CleanupPolicy::COMPACT,
            ..LogConfig::default()
        };
        let mut coming = setup.commands.clone();
        coming.sort_by_key(|(at, _)| *at);
        // The next action comes last, so that it can be popped.
        coming.reverse();
        // `compacted` stands for the internal topics, and `plain` for any other topic that is not in `topics`.
        Self {
            coming,
            topics,
            compacted: TopicScript::new(compacted, unclean),
            plain: TopicScript::new(LogConfig::default(), unclean),
            lost_disks: BrokerSet::default(),
            power_cuts: BrokerSet::default(),
            moved: BTreeSet::new(),
            interrupted: BTreeSet::new(),
            cut_short: BTreeSet::new(),
            stopped: BTreeSet::new(),
        }
    }

    pub(super) fn topic(&self, name: &str) -> &TopicScript {
        let is_compacted = is_internal_topic(name) || [SCHEMAS_TOPIC, CONNECT_OFFSETS_TOPIC].contains(&name);
        let unlisted = if is_compacted { &self.compacted } else { &self.plain };
        self.topics.get(name).unwrap_or(unlisted)
    }

    /// Whether an administrator has asked to delete any topic.
    pub(super) fn deletes_topics(&self) -> bool {
        self.topics.values().any(|topic| topic.is_deleted)
    }

    /// Whether an action has destroyed data on the broker's disk.
    pub(super) fn has_lost_disk(&self, broker: BrokerId) -> bool {
        self.lost_disks.contains(broker)
    }

    /// Whether an action has cut the broker's power, and the topic does not flush each record.
    pub(super) fn may_lose_unflushed(&self, broker: BrokerId, topic: &str, setup: &Setup) -> bool {
        let flush_messages = self
            .topic(topic)
            .log
            .flush_messages
            .0
            .or(setup.broker.log_flush_messages.0);
        self.power_cuts.contains(broker) && flush_messages != Some(1)
    }

    /// Whether an action has moved the positions or the offsets of the group.
    pub(super) fn has_moved(&self, group: &str) -> bool {
        self.moved.contains(group)
    }

    /// Whether an action has stopped, crashed or paused a consumer of the group, so that the group may read records
    /// again.
    pub(super) fn has_interrupted(&self, group: &str) -> bool {
        self.interrupted.contains(group)
    }

    /// Whether an action has crashed, paused or hung a consumer of the group.
    pub(super) fn has_cut_short(&self, group: &str) -> bool {
        self.cut_short.contains(group)
    }

    /// Whether an action has cleanly stopped, scaled or redeployed the consumers of the group, or the producers of the
    /// topic.
    pub(super) fn has_stopped_clients(&self, group: &str, topic: &str) -> bool {
        self.stopped.contains(group) || self.stopped.contains(topic)
    }

    /// Records all actions that are scheduled up to and including the time `until`.
    pub(super) fn advance(&mut self, until: Micros, world: &World) {
        while let Some((at, command)) = self.coming.pop_if(|(at, _)| *at <= until) {
            self.note(at, &command, world);
            self.note_stop(&command, world);
        }
    }

    /// Records an action that ends or holds up clients: as `stopped` if they end cleanly, and as `cut_short` if a
    /// consumer cannot finish its poll. The result only serves `?`, which ignores an action with an unknown target.
    fn note_stop(&mut self, command: &Command, world: &World) -> Option<()> {
        let setup = world.setup();
        let (name, action) = command.split();
        // An application's group ids are its own, and those of the groups that read its retry topics and its DLQ.
        let group_ids_of = |node| Some(setup.groups[world.application_of(node)?].ids());
        let addressed_ids = || Some(setup.groups[setup.addressee(Scope::Group, name)?].ids());
        match action {
            Command::RedeployProducers(_) => {
                let topic = setup.addressee(Scope::Topic, name)?;
                self.stopped.insert(setup.topics[topic].name.clone());
            }
            Command::RedeployConsumers(_) | Command::Consumers(_) => {
                self.stopped.extend(addressed_ids()?);
                // An interrupted group may read records again.
                self.interrupted.extend(addressed_ids()?);
            }
            Command::Process { node, fault } => match fault {
                ProcessFault::Stop => self.stopped.extend(group_ids_of(*node)?),
                ProcessFault::Crash | ProcessFault::Pause => self.cut_short.extend(group_ids_of(*node)?),
                _ => {}
            },
            Command::Stall { consumer, .. } | Command::CrashAfter { consumer, .. } => {
                self.cut_short.extend(group_ids_of(NodeId::Consumer(*consumer))?);
            }
            Command::Poison(rules) if rules.iter().any(|rule| rule.crash) => self.cut_short.extend(addressed_ids()?),
            _ => {}
        }
        Some(())
    }

    /// Records an admin call that lets a topic remove records. Only these calls can name a retry topic or a DLQ.
    /// `resource` is `topics/orders` for a config, and `orders-0` for a deletion. The result only serves `?`.
    fn note_removal(&mut self, at: Micros, call: AdminCall, resource: &str, fields: &Fields) -> Option<()> {
        match call {
            AdminCall::AlterConfigs => {
                let retention = &mut self.topics.get_mut(resource.strip_prefix("topics/")?)?.log.retention.0;
                let asked_us = fields.number(Setting::RETENTION_MS)? * 1_000;
                // Keep the shortest retention that the topic has ever had.
                *retention = Some(retention.map_or(asked_us, |before| before.min(asked_us)));
            }
            AdminCall::DeleteRecords => {
                let (topic, partition) = resource.rsplit_once('-')?;
                let deletion = (at, partition.parse().ok()?, Offset(fields.number("offset")?));
                self.topics.get_mut(topic)?.deletions.push(deletion);
            }
            _ => {}
        }
        Some(())
    }

    /// Records which guarantees an action weakens from now on. No later action restores one, because its request may be
    /// lost: a topic keeps its shortest retention, and every cleanup policy that it has had.
    fn note(&mut self, at: Micros, command: &Command, world: &World) {
        let setup = world.setup();
        // Find the name of the topic that the action is for, if any.
        let (name, command) = command.split();
        let name = match command {
            Command::Admin { call, resource, value } => {
                self.note_removal(at, *call, &resource.0, value);
                Some(&resource.0)
            }
            _ => setup
                .addressee(Scope::Topic, name)
                .map(|topic| &setup.topics[topic].name),
        };
        match (command, name.and_then(|name| self.topics.get_mut(name))) {
            (Command::Process { node, fault }, _) if *fault == ProcessFault::LoseDisk => {
                self.lost_disks = self.lost_disks.iter().chain([BrokerId(node.number())]).collect();
            }
            (Command::Process { node, fault }, _) if *fault == ProcessFault::PowerCut => {
                // A combined controller shares its machine with the broker of its number.
                let hits_broker = setup.combined || matches!(node, NodeId::Broker(_));
                if hits_broker {
                    self.power_cuts = self.power_cuts.iter().chain([BrokerId(node.number())]).collect();
                }
            }
            (Command::Rack { rack, fault }, _) if *fault == RackFault::PowerCut => {
                let brokers = (1..=setup.brokers).map(BrokerId);
                let in_rack = brokers.filter(|broker| setup.rack_of(*broker) == Some(rack));
                self.power_cuts = self.power_cuts.iter().chain(in_rack).collect();
            }
            (Command::Process { node, fault }, _) if !matches!(fault, ProcessFault::Start | ProcessFault::Resume) => {
                self.interrupted.extend(world.group_of(*node).map(ToString::to_string));
            }
            (Command::Seek { consumer, .. }, _) => {
                let group = world.group_of(NodeId::Consumer(*consumer));
                self.moved.extend(group.map(ToString::to_string));
            }
            (Command::ResetOffsets { group, .. } | Command::DeleteGroup { group }, _) => {
                self.moved.insert(group.clone());
            }
            (Command::Admin { call, resource, .. }, _)
                if *call == AdminCall::ElectLeaders && resource.0 == "unclean" =>
            {
                // This election names no topic. `compacted` and `plain` stand for those that are not in `topics`.
                let all = self.topics.values_mut().chain([&mut self.compacted, &mut self.plain]);
                all.for_each(|topic| topic.asks_unclean = true);
            }
            (Command::Unclean(true), Some(topic)) => topic.enables_unclean = true,
            (Command::ElectLeaders { unclean: true }, Some(topic)) => topic.asks_unclean = true,
            (Command::MinInsyncReplicas(_), Some(topic)) => topic.sets_minimum = true,
            (Command::Retention(time), Some(topic)) => {
                // `None` is an unlimited retention.
                topic.log.retention.0 = topic.log.retention.0.into_iter().chain(time.0).min();
            }
            (Command::CleanupPolicy(policy), Some(topic)) => {
                topic.log.cleanup.compact |= policy.compact;
                topic.log.cleanup.delete |= policy.delete;
            }
            (Command::DeleteRecords { partition, offset }, Some(topic)) => {
                topic.deletions.push((at, *partition, *offset));
            }
            (Command::Admin { call, .. }, Some(topic)) if *call == AdminCall::DeleteTopic => topic.is_deleted = true,
            _ => {}
        }
    }
}
