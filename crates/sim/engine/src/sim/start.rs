//! Creates a world from its setup.

use super::accounting::availability::Availability;
use super::accounting::ledger::Audit;
use super::apps::operations::Operations;
use super::apps::source::Source;
use super::control::not_done::FailedCommandLog;
use super::event_loop::network::Network;
use super::event_loop::processes::Processes;
use super::event_loop::queue::{Queue, QueuedEvent};
use super::{Nodes, World};
use crate::apps::application::ConsumerRole;
use crate::apps::producer_app::ProducerApp;
use crate::apps::share_app::ShareApp;
use crate::base::{BrokerId, Dictionary, GroupIndex, Micros, NodeId, NodeSet, Random, TopicIndex};
use crate::client::admin::AdminClient;
use crate::client::consumer::ConsumerConfig;
use crate::client::producer::Producer;
use crate::client::share_consumer::{ShareConsumer, ShareConsumerConfig};
use crate::log::RemoteStore;
use crate::node::{Input, NodeCommand, Outbox, Shortcuts};
use crate::server::broker::Broker;
use crate::server::controller::Controller;
use crate::server::share::ShareStates;
use crate::setup::{Limits, Setup};
use crate::trace::Trace;
use crate::wire::{Credentials, KafkaVersion};
use std::sync::Arc;

impl World {
    /// A world at time 0, before the first event.
    ///
    /// # Panics
    /// If a value of the setup is out of bounds. `setup::validate` reports such values earlier, with an explanation.
    #[must_use]
    pub fn new(setup: &Setup) -> Self {
        Self::with_dictionary(setup, Dictionary::default())
    }

    /// Like [`World::new`], but with another seed for all except the controllers. The traffic and its timing differ,
    /// while the replicas are placed as before, so the script's faults still hit the same roles.
    #[must_use]
    pub fn with_traffic_seed(setup: &Setup, seed: u64) -> Self {
        let mut world = Self::new(&Setup { seed, ..setup.clone() });
        world.nodes.controllers = Self::new(setup).nodes.controllers;
        world
    }

    /// Creates a world with an existing dictionary, so that its keys have the same ids as in another world.
    pub(super) fn with_dictionary(setup: &Setup, mut dictionary: Dictionary) -> Self {
        assert_bounds(setup);
        let setup = &with_a_group_for_each_topic(setup);
        // The names of the first group and its retry and dead-letter groups enter the dictionary before any record key.
        // A key's index there decides which producer sends it, so shared links to runs depend on this order.
        for role in [ConsumerRole::Main].into_iter().chain(setup.groups[0].side_roles()) {
            dictionary.key(&setup.groups[0].name_for(role));
        }
        let sources = setup.topics.iter().map(|topic| Source::new(topic, &mut dictionary));
        let mut world = Self {
            settings_history: Default::default(),
            shortcuts: Shortcuts::new(setup.takes_shortcuts),
            now: 0,
            queue: Queue::default(),
            network: Network::new(setup),
            processes: Processes::new(setup),
            nodes: nodes(setup),
            sources: sources.collect(),
            share_states: ShareStates::default(),
            remote_store: RemoteStore::new(setup.broker.remote_read_us),
            downstreams: Vec::new(),
            not_done: FailedCommandLog::default(),
            outbox: Outbox::default(),
            trace: Trace::new(setup.limits.trace_events),
            topic_names: Vec::new(),
            members: Vec::new(),
            retired: Vec::new(),
            redeployments: Vec::new(),
            leaving: Vec::new(),
            script_held_us: None,
            next_log_shrink_us: 0,
            script_start_us: None,
            is_stopped: false,
            unread: Default::default(),
            audits: vec![Audit::default(); setup.topics.len()],
            progress_samples: Default::default(),
            touched: NodeSet::default(),
            availability: Availability::default(),
            last_image: None,
            disks: vec![None; setup.brokers.into()],
            last_heartbeat_us: vec![vec![None; setup.brokers.into()]; setup.controllers.into()],
            externals: Box::default(),
            operations: Box::new(Operations::at_start(setup)),
            dictionary: Arc::new(dictionary),
            setup: Arc::new(setup.clone()),
        };

        for topic in &setup.topics {
            world.trace.statistics.add_topic(topic.producers);
        }
        // The statistics keep more details for the topic that MirrorMaker replicates, and those that share groups read.
        world.trace.statistics.mirrored = setup.find_topic(&setup.systems.regions.topic);
        world.trace.statistics.shared = setup.share_groups().map(|(topic, _)| topic).collect();
        setup.groups.iter().for_each(|_| world.open_group());
        setup.topic_indexes().for_each(|topic| world.configure_producers(topic));
        world.start_nodes();
        world
    }

    /// Schedules the start of all nodes, and the script. The controllers and brokers start at time 0.
    fn start_nodes(&mut self) {
        let setup = self.setup.clone();
        let topics = self.topics_wanted();
        // 0 means that no earlier event is the cause.
        let cause = 0;
        for controller in 1..=setup.controllers {
            let node = NodeId::Controller(controller);
            // Any controller may win the first election, so each is told about the topics.
            for topic in &topics {
                let create = NodeCommand::CreateTopic(topic.clone().into());
                self.tell(node, Input::Command(create), cause);
            }
            self.queue.push(0, QueuedEvent::Start { node, cause });
        }
        for broker in 1..=setup.brokers {
            let node = NodeId::Broker(broker);
            self.queue.push(0, QueuedEvent::Start { node, cause });
        }

        for topic in setup.topic_indexes() {
            self.start_producers(topic, cause);
        }
        setup.group_indexes().for_each(|group| self.start_group(group));
        for node in (1..=setup.share_consumer_count()).map(NodeId::ShareConsumer) {
            let at = setup.groups[self.application_of(node).unwrap_or(GroupIndex::FIRST)].consumers_start_us;
            self.queue.push(at, QueuedEvent::Start { node, cause });
        }
        self.start_systems();
        if !setup.script_waits_for_write {
            self.schedule_script();
        }
    }

    /// The moment from which the times of the scenario's actions count; `None` while they wait for the first write of
    /// a real client.
    #[must_use]
    pub fn script_start_us(&self) -> Option<Micros> {
        self.script_start_us
    }

    /// The time up to which the scenario's script has been played: now, or when the rest of the script was cancelled.
    #[must_use]
    pub fn script_end_us(&self) -> Micros {
        self.script_held_us.unwrap_or(self.now)
    }

    /// Schedules the scenario's actions. Their times count from now.
    pub(super) fn schedule_script(&mut self) {
        self.script_start_us = Some(self.now);
        for (after_us, command) in self.setup.clone().commands.iter().cloned() {
            self.schedule(self.now + after_us, command);
        }
    }
}

pub(super) fn bootstrap(setup: &Setup) -> Arc<[BrokerId]> {
    (1..=setup.brokers).map(BrokerId).collect()
}

/// Creates the nodes that exist from the start, each with a random stream of its own. Consumers are added later.
fn nodes(setup: &Setup) -> Nodes {
    let random_of = |node: NodeId| Random::named(setup.seed, &node.to_string());
    let mut controller_config = setup.controller.clone();
    controller_config.version = setup.version;
    controller_config.formatted = setup.formatted();
    controller_config.sharing = setup.broker.sharing.clone();
    // In combined mode, a controller shares its process and its settings with a broker.
    if setup.combined {
        controller_config.own_min_insync_replicas = setup.broker.min_insync_replicas;
    }
    let controller_config = Arc::new(controller_config);
    // These are the initial users and ACLs of a secured cluster.
    let first_access: Arc<[_]> = setup.first_access().into();
    let controllers = (1..=setup.controllers).map(|number| {
        let mut random = random_of(NodeId::Controller(number));
        let controller = Controller::new(number, setup.controllers, controller_config.clone(), &mut random);
        (controller.with_first_access(first_access.clone()), random)
    });

    let brokers = (1..=setup.brokers).map(|number| new_broker(setup, BrokerId(number), setup.version));
    let producers: Vec<_> = setup
        .topic_indexes()
        .flat_map(|topic| producers_of(setup, topic))
        .collect();
    Nodes {
        admin: (AdminClient::new(bootstrap(setup)), random_of(NodeId::User)),
        controllers: controllers.collect(),
        brokers: brokers.collect(),
        producer_apps: vec![ProducerApp::default(); producers.len()],
        producers,
        consumers: Vec::new(),
        relays: Vec::new(),
        share_consumers: share_consumers(setup),
        systems: Vec::new(),
    }
}

/// A broker that has not started, with its random stream.
pub(super) fn new_broker(setup: &Setup, id: BrokerId, version: KafkaVersion) -> (Broker, Random) {
    let mut config = setup.broker.clone();
    config.version = version;
    config.groups.formatted = setup.formatted();
    let voters = (1..=setup.controllers).map(NodeId::Controller).collect();
    let broker = Broker::new(id, setup.rack_of(id).map(Arc::from), voters, Arc::new(config));
    let stream = Random::named(setup.seed, &NodeId::from(id).to_string());
    (broker.with_node_id(setup.broker_ids.of(id)), stream)
}

/// The producers of a topic, each with its random stream.
pub(super) fn producers_of(setup: &Setup, index: TopicIndex) -> Vec<(Producer, Random)> {
    let topic = &setup.topics[index];
    let mut producers = Vec::new();
    // `number` counts the producers of the whole run, and `ordinal` those of this topic. A producer may have settings
    // of its own.
    for (number, ordinal) in setup.producers_of(index).zip(1..) {
        let own = topic.own_producers.iter().find(|(of, _)| *of == ordinal);
        let mut config = own.map_or(&topic.producer, |(_, config)| config).clone();
        config.topic = topic.name.as_str().into();
        // A topic may list several partitioners, which its producers take in turn. Keep only this producer's.
        config.partitioners = vec![config.partitioner_of(ordinal)];
        if !config.transactional_id.is_empty() && config.numbers_transactional_id {
            config.transactional_id = format!("{}-{ordinal}", config.transactional_id).into();
        }
        if config.client_id.is_empty() {
            config.client_id = config.topic.clone();
        }
        config.login = setup.login(&setup.user_of_producer(index, &config), config.credentials);
        let producer = Producer::new(number, Arc::new(config), bootstrap(setup));
        producers.push((
            producer,
            Random::named(setup.seed, &NodeId::Producer(number).to_string()),
        ));
    }
    producers
}

fn with_a_group_for_each_topic(given: &Setup) -> Setup {
    let mut setup = given.clone();
    for (topic, name) in given.missing_groups() {
        setup.add_group_on(&name, topic);
        if let Some(group) = setup.groups.last_mut() {
            group.is_stand_in = given.serves_clients;
        }
    }
    setup
}

/// Panics if a count in the setup is out of bounds. `setup::validate` reports such values earlier, to the user.
fn assert_bounds(setup: &Setup) {
    let check = |holds: bool, setting: &str| assert!(holds, "invariant setup-is-valid: {setting}");
    check((1..=Limits::MAX_BROKERS).contains(&setup.brokers), "brokers");
    check(
        (1..=Limits::MAX_CONTROLLERS).contains(&setup.controllers),
        "controllers",
    );
    check(!setup.combined || setup.controllers <= setup.brokers, "process.roles");
    check(setup.producer_count() <= Limits::MAX_ALL_PRODUCERS, "producers");
    for topic in &setup.topics {
        check((1..=Limits::MAX_PARTITIONS).contains(&topic.partitions), "partitions");
        check(
            (1..=setup.brokers).contains(&topic.replication_factor),
            "replication.factor",
        );
    }
    for group in &setup.groups {
        check(group.consumers <= Limits::MAX_CONSUMERS, "consumers");
    }
}

/// The consumers of all share groups, group after group.
fn share_consumers(setup: &Setup) -> Vec<(ShareApp, Random)> {
    let mut consumers = Vec::new();
    for (topic, group) in setup.share_groups() {
        let of_topic = &setup.topics[topic];
        // The group's index among the share groups of its topic.
        let group_number = of_topic
            .share_groups
            .iter()
            .take_while(|other| other.name != group.name)
            .count();
        // A share group takes its consumer settings and its application from the topic's first consumer group.
        let template = &setup.groups[setup.groups_of(topic).next().unwrap_or(GroupIndex::FIRST)];
        let config = ShareConsumerConfig {
            consumer: ConsumerConfig {
                group: group.name.as_str().into(),
                ..template.consumer.clone()
            },
            acknowledgement_mode: of_topic.acknowledgement_mode,
            acquire_mode: of_topic.acquire_mode,
            is_driven_manually: false,
        };
        let application = Arc::new(template.application.clone());
        for _ in 0..group.consumers {
            let number = u8::try_from(consumers.len() + 1).unwrap_or(u8::MAX);
            let node = NodeId::ShareConsumer(number);
            let random = Random::named(setup.seed, &node.to_string());
            // A consumer may have settings of its own, which replace those of its group.
            let own = setup.own_share_consumers.iter().find(|(of, _)| *of == number);
            let mut config = own.map_or(&config, |(_, own)| own).clone();
            config.consumer.login = config.consumer.login.or(setup.login(&group.name, Credentials::Valid));
            config.consumer.topics = vec![of_topic.name.as_str().into()];
            let consumer = ShareConsumer::new(number, Arc::new(config), bootstrap(setup));
            consumers.push((ShareApp::new(consumer, application.clone(), group_number as u8), random));
        }
    }
    consumers
}
