//! The setup of a run, and its text form: settings, actions, and their validation. The same setup gives the same
//! trace. Files, links, the page and the command line share one catalogue of [`Setting`]s.
//!
//! **Invariant:** no text can make the engine panic. A setup that [`validate()`] accepts can be played.

mod action;
mod address;
mod broker_names;
pub mod decimal;
mod effective;
mod group;
mod list;
mod loose_part;
mod network;
mod nodes;
mod outputs;
mod permissions;
mod retry_records;
mod setting;
mod suggest;
mod tool_fields;
mod topic;
mod validate;

pub use crate::base::{Limits, Scope};
pub use crate::command::ActionForm;
pub use action::{ParseActionError, parse_action, suggest_action, write_action};
pub use broker_names::{parse_action_for, write_action_for};
pub use effective::{Commit, EffectiveGroup};
pub use group::GroupSetup;
pub(crate) use group::group_settings;
pub(crate) use list::List;
pub use loose_part::{LoosePart, PartKind};
pub(crate) use network::{LinkConfig, NetworkConfig, link_settings};
pub use permissions::RequiredAcl;
pub(crate) use setting::DEFAULT_KEYS;
pub use setting::{
    ApplyError, Area, Deployments, KeyError, MAX_KEY_BYTES, MAX_KEYS, OF_CLASSIC_GROUPS, PanelSection, Redeployment,
    RedeploymentError, ScopedSetting, Setting, SettingError, SettingKind, apply_all, apply_default_keys, check_key,
    settings_without_effect,
};
pub use suggest::{did_you_mean, nearest, suggestion_suffix};
pub(crate) use tool_fields::checked_fields;
pub use tool_fields::{CONSUMER_PROPERTIES, PRODUCER_PROPERTIES};
pub use topic::TopicSetup;
pub(crate) use topic::topic_settings;
pub use validate::{
    LookupError, SetupProblem, all_groups, check_command, check_group, check_group_count, check_nodes, find_named,
    notes, notes_with_actions, problems, unknown_targets, validate,
};

use crate::apps::systems::SystemsConfig;
use crate::base::{BrokerId, BrokerIds, GroupIndex, Micros, Random, TopicIndex, config};
use crate::client::share_consumer::ShareConsumerConfig;
use crate::command::Command;
use crate::node::Bug;
use crate::server::broker::BrokerConfig;
use crate::server::controller::ControllerConfig;
use crate::server::share::ShareGroupSetup;
use crate::wire::{Feature, FeatureLevels, KafkaVersion, metadata_level};
use std::ops::Range;
use tiny_sort::stable::sort;

const RELEASES: [&str; 8] = ["3.7", "3.8", "3.9", "4.0", "4.1", "4.2", "4.3", "4.4"];

config! {
    /// The setup of a run: everything but the actions that the user takes while it plays.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct Setup as setup_settings {
        /// Seeds all randomness of the run.
        pub seed: u64 = 0,
        /// Number of brokers. More brokers share the load and survive more failures, but each is another machine to pay
        /// for.
        #[setting(
            10, brokers, Cluster, number(1, Limits::MAX_BROKERS as u64),
            then(|setup| setup.assign_racks(setup.rack_count())), label("brokers"), section(Cluster, 1)
        )]
        pub brokers: u8 = 3,
        /// The node.id of each broker, ascending, as in your own cluster. If the list is too short, the next
        /// numbers follow. Without a list, the ids are 1, 2, 3 and so on.
        #[setting(15, broker.ids, Cluster, form::<BrokerIds>(), label("broker ids"))]
        pub broker_ids: BrokerIds = BrokerIds::default(),
        /// Number of controllers (controller.quorum.voters). More than half of them must work: of 3 one may fail, of 5
        /// two. Of 2 none may fail, so 2 are worse than 1.
        #[setting(
            220, controllers, Cluster, number(1, Limits::MAX_CONTROLLERS as u64),
            label("controllers"), section(BrokerFailures, 4)
        )]
        pub controllers: u8 = 1,
        /// Whether a controller shares a process with the broker of its number. That saves machines, but a crash takes
        /// both.
        #[setting(
            230, process.roles, Cluster, Choice(&["broker,controller", "controller"]),
            via(|setup| u64::from(!setup.combined), |setup, n| setup.combined = n == 0), section(BrokerFailures, 5)
        )]
        pub combined: bool = false,
        /// The version of all brokers and controllers at the start. A cluster of an old version lacks the newer
        /// features until it is upgraded and finalized.
        #[setting(2200, kafka.version, Systems, Choice(&["3.9", "4.0", "4.4"]), label("Kafka version"))]
        pub version: KafkaVersion = KafkaVersion::V4_4,
        /// The release whose features are finalized at the start, at most that of kafka.version. With an older one, the
        /// nodes are upgraded, but can still go back.
        // The field is the place in `RELEASES`.
        #[setting(2205, release.version, Systems, Choice(&crate::setup::RELEASES), label("finalized release"))]
        pub release: u8 = 7,
        /// The controllers' settings.
        pub controller: ControllerConfig = ControllerConfig::default(),
        /// A bug to inject, for tests of the invariants.
        pub bug: Option<Bug> = None,
        /// Whether the run takes [shortcuts](crate::node::Shortcut). Only tests turn them off.
        pub takes_shortcuts: bool = true,
        /// Number of racks that the brokers are spread over; 0 for none. Replicas of a partition go to different racks,
        /// so a lost rack does not take them all.
        #[setting(
            20, racks, Cluster, number(0, Limits::MAX_BROKERS as u64),
            via(Setup::rack_count, Setup::assign_racks), label("racks"), section(Flushing, 4), section(Zones, 1)
        )]
        pub racks: Vec<String> = Vec::new(),
        /// More topics, by name. Each has producers of its own, and starts with the settings that all topics share.
        // The field has all topics, and at least one.
        #[setting(35, more.topics, Topic, form::<MoreTopics>(), label("more topics"))]
        pub topics: List<TopicSetup> = List::default(),
        /// More groups: name, consumers and, if it differs, milliseconds of work on each record. Each group reads all
        /// records for itself, and costs the brokers the same fetches again.
        // The field has all groups, and at least one.
        #[setting(
            1010, more.groups, Group, form::<Vec<MoreGroup>>(),
            then(Setup::copy_common_client_settings), label("more groups"), section(Membership, 12)
        )]
        pub groups: List<GroupSetup> = List::default(),
        /// Parts on the board that are not connected yet, and do nothing: the kind, the name, and what it will write.
        #[setting(1015, unconnected.parts, Group, form::<Vec<LoosePart>>(), label("unconnected parts"))]
        pub loose_parts: Vec<LoosePart> = Vec::new(),
        /// Share consumers with settings of their own, by their number.
        pub own_share_consumers: Vec<(u8, ShareConsumerConfig)> = Vec::new(),
        /// The systems around Kafka.
        pub systems: SystemsConfig = SystemsConfig::default(),
        /// The brokers' settings.
        pub broker: BrokerConfig = BrokerConfig::default(),
        /// Latencies and bandwidth.
        pub network: NetworkConfig = NetworkConfig::default(),
        /// The scenario's actions, with their times.
        pub commands: Vec<(Micros, Command)> = Vec::new(),
        /// From when the times of the script count. With first-write, they count from the first record of a real
        /// client, however long its program takes to start. That is for partitura serve.
        #[setting(1990, script.start, Run, Choice(&["run", "first-write"]), label("start of the script"))]
        pub script_waits_for_write: bool = false,
        /// Where the random numbers of the traffic come from. With own, the arrivals, the keys and the salts each have a
        /// stream of their own, and a transient failure depends only on its record and its attempt. Two runs then get
        /// the same traffic, whatever else differs. With shared, the clients draw from the same stream.
        #[setting(1992, traffic.random, Run, Choice(&["shared", "own"]), label("random streams of the traffic"))]
        pub has_own_traffic_streams: bool = false,
        /// Whether real clients can connect.
        pub serves_clients: bool = false,
        /// The wall-clock time at which the run starts, in ms since 1970. The timestamps of real clients depend on it.
        pub start_ms: i64 = crate::log::START_MS,
        /// The limits on how large the run can grow.
        pub limits: Limits = Limits::default(),
    }
}

impl Setup {
    /// Creates a setup with three brokers, one topic of four partitions with three replicas, two producers, three
    /// consumers, Kafka's defaults, and nothing to send.
    #[must_use]
    pub fn new(seed: u64, topic: &str) -> Self {
        let mut setup = Self {
            seed,
            ..Self::default()
        };
        setup.topics.clear();
        setup.topics.add(topic);
        setup
    }

    /// Returns the seed from which a part of the traffic derives its own random streams; `None` if it has none.
    pub(crate) fn traffic_seed(&self, part: &str) -> Option<u64> {
        self.has_own_traffic_streams
            .then(|| Random::named(self.seed, part).bits())
    }

    /// Returns the feature levels with which the cluster is formatted at the start.
    #[must_use]
    pub fn formatted(&self) -> FeatureLevels {
        let max_level = self.version.metadata_level();
        let wanted = RELEASES
            .get(usize::from(self.release))
            .and_then(|name| metadata_level(name));
        FeatureLevels::formatted(wanted.map_or(max_level, |level| level.min(max_level)))
            .at_most(
                Feature::EligibleLeaders,
                self.controller.eligible_leader_replicas.into(),
            )
            .at_most(Feature::Transaction, self.broker.groups.transactions.version)
    }

    /// Returns the `node.id` of a controller. A combined controller has the id of its broker; dedicated controllers get
    /// the ids after those of the brokers.
    #[must_use]
    pub fn controller_id(&self, number: u8) -> u32 {
        let node_number = if self.combined { number } else { self.brokers + number };
        self.broker_ids.of(crate::base::BrokerId(node_number))
    }

    /// The index of the topic with that name.
    #[must_use]
    pub fn find_topic(&self, name: &str) -> Option<TopicIndex> {
        self.topics.iter().position(|topic| topic.name == name).map(TopicIndex)
    }

    /// Whether `topic` has standalone producers. If a group's application writes to the topic, they count only if they
    /// send records.
    pub fn has_producers(&self, topic: TopicIndex) -> bool {
        let topic_setup = &self.topics[topic];
        let mut output_topics = self.groups.iter().flat_map(|group| group.application.written_topics());
        let is_silent = Setting::RATE.read_of(Some(topic.0), self) == "0"
            && topic_setup.workload.rate.bursts.is_empty()
            && topic_setup.workload.listed.is_empty();
        topic_setup.producers > 0
            && !topic_setup.is_deleted
            && !(is_silent && output_topics.any(|name| name == topic_setup.name))
    }

    /// The indexes of all topics.
    pub fn topic_indexes(&self) -> impl DoubleEndedIterator<Item = TopicIndex> + Clone + use<> {
        (0..self.topics.len()).map(TopicIndex)
    }

    /// The indexes of all groups.
    pub fn group_indexes(&self) -> impl DoubleEndedIterator<Item = GroupIndex> + Clone + use<> {
        (0..self.groups.len()).map(GroupIndex)
    }

    /// The topics, each with its index.
    pub fn indexed_topics(&self) -> impl Iterator<Item = (TopicIndex, &TopicSetup)> + Clone {
        self.topic_indexes().zip(&self.topics)
    }

    /// The groups, each with its index.
    pub fn indexed_groups(&self) -> impl Iterator<Item = (GroupIndex, &GroupSetup)> + Clone {
        self.group_indexes().zip(&self.groups)
    }

    /// The index of the group with that name.
    #[must_use]
    pub fn find_group(&self, name: &str) -> Option<GroupIndex> {
        self.groups
            .iter()
            .position(|group| group.name() == name)
            .map(GroupIndex)
    }

    /// Returns the names of all topics or all groups, depending on `scope`. `Scope::Run` has a single empty name.
    #[must_use]
    pub fn names(&self, scope: Scope) -> Vec<&str> {
        match scope {
            Scope::Run => vec![""],
            Scope::Topic => self.topics.iter().map(|topic| topic.name.as_str()).collect(),
            Scope::Group => self.groups.iter().map(GroupSetup::name).collect(),
        }
    }

    /// The indexes of the topics that a group reads, in the order of `group.topics`. Never empty.
    #[must_use]
    pub fn topics_of(&self, group: GroupIndex) -> Vec<TopicIndex> {
        let named = self.groups[group].consumer.topics.iter();
        let mut topics: Vec<TopicIndex> = named.filter_map(|name| self.find_topic(name)).collect();
        if topics.is_empty() {
            topics.push(TopicIndex::FIRST);
        }
        topics
    }

    /// Returns the indexes of the groups that read a topic, ascending. Placeholder groups are left out, except for the
    /// first if the topic has no other group.
    pub fn groups_of(&self, topic: TopicIndex) -> impl Iterator<Item = GroupIndex> {
        let all = move || {
            self.group_indexes()
                .filter(move |group| self.topics_of(*group).contains(&topic))
        };
        let is_stand_in = |group: &GroupIndex| self.groups[*group].is_stand_in;
        let is_needed =
            move |group: &GroupIndex| all().next() == Some(*group) && all().all(|other| is_stand_in(&other));
        all().filter(move |group| !is_stand_in(group) || is_needed(group))
    }

    /// Whether the run has that system at its start, or gets it by an action that changes `service.writes`.
    #[must_use]
    pub fn has_system(&self, system: crate::base::System) -> bool {
        let needs_it =
            |command: &Command| matches!(command, Command::ServiceWrites(writes) if writes.systems().contains(&system));
        self.systems.has(system) || self.commands.iter().any(|(_, command)| needs_it(command))
    }

    /// The numbers of a topic's producers. Producers are numbered from 1, topic after topic.
    #[must_use]
    pub fn producers_of(&self, topic: TopicIndex) -> Range<u8> {
        let before = self.topics[..topic.0].iter().map(|topic| topic.producers);
        let first = before.fold(1, u8::saturating_add);
        first..first.saturating_add(self.topics[topic].producers)
    }

    /// Number of producers of all topics.
    #[must_use]
    pub fn producer_count(&self) -> u8 {
        self.producers_of(TopicIndex(self.topics.len() - 1)).end - 1
    }

    /// The share groups, each with the index of its topic. Share consumers are numbered in this order, from 1.
    pub fn share_groups(&self) -> impl Iterator<Item = (TopicIndex, &ShareGroupSetup)> {
        let topics = self.indexed_topics();
        topics.flat_map(|(index, topic)| topic.share_groups.iter().map(move |group| (index, group)))
    }

    /// Number of consumers of all share groups.
    #[must_use]
    pub fn share_consumer_count(&self) -> u8 {
        self.share_groups()
            .map(|(_, group)| group.consumers)
            .fold(0, u8::saturating_add)
    }

    /// The index of the topic whose records the other brokers get.
    #[must_use]
    pub(crate) fn topic_of_other_brokers(&self) -> TopicIndex {
        self.find_topic(&self.systems.others.topic).unwrap_or(TopicIndex::FIRST)
    }

    /// Copies the timeouts and backoffs of the producers of each group's first topic to the group's consumers. Both
    /// kinds of client have these settings under the same names (`CommonClientConfigs`).
    pub fn copy_common_client_settings(&mut self) {
        for group in self.group_indexes() {
            self.share_client_settings_with(group);
        }
    }

    fn share_client_settings_with(&mut self, group: GroupIndex) {
        let producer = &self.topics[self.topics_of(group)[0]].producer;
        let consumer = &mut self.groups[group].consumer;
        consumer.request_timeout_us = producer.request_timeout_us;
        consumer.retry_backoff_us = producer.retry_backoff_us;
        consumer.retry_backoff_max_us = producer.longest_retry_backoff_us();
        consumer.reconnect_backoff_us = producer.reconnect_backoff_us;
        consumer.reconnect_backoff_max_us = producer.longest_reconnect_backoff_us();
        consumer.metadata_max_age_us = producer.metadata_max_age_us;
    }

    /// The rack of a broker, if brokers have racks.
    #[must_use]
    pub fn rack_of(&self, broker: BrokerId) -> Option<&str> {
        self.racks
            .get(usize::from(broker.0).checked_sub(1)?)
            .map(String::as_str)
    }

    /// The number of brokers, including those that the script adds later.
    #[must_use]
    pub fn max_brokers(&self) -> u8 {
        let added = self
            .commands
            .iter()
            .filter(|(_, command)| matches!(command, Command::AddBroker(_)));
        (usize::from(self.brokers) + added.count()).min(Limits::MAX_BROKERS.into()) as u8
    }

    /// The racks that have brokers, ascending.
    #[must_use]
    pub fn rack_names(&self) -> Vec<&str> {
        let mut names: Vec<&str> = self.racks.iter().map(String::as_str).collect();
        sort(&mut names);
        names.dedup();
        names
    }

    /// Number of racks that have brokers.
    pub(crate) fn rack_count(&self) -> u64 {
        self.rack_names().len() as u64
    }

    /// Whether this value of `client.rack` is empty, or stands for a rack with brokers.
    pub(crate) fn is_client_rack(&self, rack: &str) -> bool {
        let is_own = rack == crate::client::consumer::ConsumerConfig::OWN_RACK;
        rack.is_empty() || self.racks.iter().any(|name| is_own || name == rack)
    }

    /// Assigns the brokers round robin to this number of racks. With 0, brokers have no rack.
    pub(crate) fn assign_racks(&mut self, racks: u64) {
        let name = |broker: u8| char::from(b'a' + broker % racks as u8).to_string();
        self.racks = if racks == 0 {
            Vec::new()
        } else {
            (0..self.brokers).map(name).collect()
        };
    }
}
