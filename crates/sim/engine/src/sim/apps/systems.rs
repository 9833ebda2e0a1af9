//! The systems around Kafka in the world: their nodes, their topics, and the commands for them.

use super::operations::ScheduledTask;
use crate::apps::application::{Migration, MigrationSide, MigrationStep};
use crate::apps::command::AppCommand;
use crate::apps::command::ConsumerFault;
use crate::apps::systems::{
    CONNECT_OFFSETS_TOPIC, Connect, Database, Mirror, OtherBroker, Registry, SCHEMAS_TOPIC, Service, ServiceWrites,
    SystemClient, SystemNode,
};
use crate::apps::workload::TrafficStreams;
use crate::base::{EventId, GroupIndex, KeyId, NodeId, Random, System, TopicIndex};
use crate::client::producer::ProducerConfig;
use crate::command::ProcessFault;
use crate::log::{CleanupPolicy, LogConfig};
use crate::node::{NewTopic, NodeCommand};
use crate::sim::event_loop::queue::QueuedEvent;
use crate::sim::start::bootstrap;
use crate::sim::{Command, Focus, Node, ProcessState, World};
use crate::trace::Fact;
use crate::wire::{Credentials, Schema, SeekTo};
use std::sync::Arc;

/// Generates the method that returns one of the systems, if the run has it.
macro_rules! accessors {
    ($($(#[$doc:meta])* $name:ident: $kind:ident;)*) => {$(
        $(#[$doc])*
        #[must_use]
        pub fn $name(&self) -> Option<&$kind> {
            match self.system(System::$kind)? {
                SystemNode::$kind(node) => Some(node),
                _ => None,
            }
        }
    )*};
}

impl World {
    /// Creates and starts the systems of the setup.
    pub(crate) fn start_systems(&mut self) {
        let setup = self.setup.clone();
        for system in System::ALL.into_iter().filter(|system| setup.systems.has(*system)) {
            let id = self.add_system(system);
            // The service starts with the producers of its topic, and the other systems at once. Cause 0 means none.
            let topic = if system == System::Service {
                setup.find_topic(&setup.systems.service_topic)
            } else {
                None
            };
            let at = topic.map_or(0, |topic| setup.topics[topic].producers_start_us);
            self.queue.push(at, QueuedEvent::Start { node: id, cause: 0 });
        }

        // A migration from RabbitMQ to Kafka is tracked for the group that is compared with the other brokers.
        let others = &setup.systems.others;
        let group = self.beside_other_brokers().group;
        let migration = Migration::new(others.migration, others.switches_by_send_time);
        self.downstreams[group].migration = if others.migration == MigrationStep::Off {
            None
        } else {
            Some(Box::new(migration))
        };

        if setup.systems.has_alerts {
            self.queue.push(0, QueuedEvent::Task(ScheduledTask::Scrape));
        }
        // If a topic is mirrored, the other region is a world of its own.
        self.start_west();
        // The producers learn whether to write to Kafka, to the other brokers, or to both.
        let no_cause = 0;
        self.direct_producers(no_cause);
    }

    /// Creates the node of a system, which is not started yet.
    fn add_system(&mut self, system: System) -> NodeId {
        let node = self.new_system(system);
        let random = Random::named(self.setup.seed, system.name());
        self.nodes.systems.push((system, node, random));
        NodeId::System(system)
    }

    /// Creates the node that simulates a system around Kafka, such as Connect or RabbitMQ, from the setup.
    fn new_system(&mut self, system: System) -> SystemNode {
        let setup = self.setup.clone();
        let config = &setup.systems;
        let topic = setup.find_topic(&config.service_topic).unwrap_or(TopicIndex::FIRST);
        let service_topic = &setup.topics[topic];
        let user = setup.user_of_system(system);
        // A client that writes `topic` with the settings of `like`, without transactions, and as the system's user.
        let client = |topic: &str, like: &ProducerConfig| SystemClient {
            config: Arc::new(ProducerConfig {
                topic: topic.into(),
                transactional_id: "".into(),
                login: user.as_ref().and_then(|user| setup.login(user, Credentials::Valid)),
                ..like.clone()
            }),
            bootstrap: bootstrap(&setup),
        };
        // Connect's workers retry forever, and keep the order with one request in flight
        // (`Worker.baseProducerConfigs`).
        let forever_us = i32::MAX as u64 * 1_000;
        let connect_producer = ProducerConfig {
            enable_idempotence: false,
            max_in_flight: 1,
            delivery_timeout_us: Some(forever_us),
            max_block_us: forever_us,
            ..ProducerConfig::default()
        };
        match system {
            System::Service => {
                // With a registry, a record's value names its schema. There is one such value for each schema id.
                let schema_values = if config.has_registry {
                    (1..=Schema::ALL.len() as u8)
                        .filter_map(|id| Arc::make_mut(&mut self.dictionary).value(&Schema::value_with(id)))
                        .collect()
                } else {
                    Vec::new()
                };
                let keys_and_value_bytes = (self.on_topic(topic).keys().to_vec(), service_topic.workload.value_bytes);
                SystemNode::Service(Box::new(Service::new(
                    client(&service_topic.name, &service_topic.producer),
                    config,
                    keys_and_value_bytes,
                    TrafficStreams::new(self.setup.traffic_seed("service")),
                    schema_values,
                )))
            }
            // Interning fails only if the dictionary is full.
            System::Connect if let Some(name) = self.intern_key("outbox-connector") => {
                let connect = Connect::new(client(&service_topic.name, &connect_producer), name, config);
                SystemNode::Connect(Box::new(connect))
            }
            System::Registry => {
                let keys: Vec<KeyId> = Schema::ALL
                    .iter()
                    .filter_map(|schema| self.intern_key(schema.name()))
                    .collect();
                let client = client(SCHEMAS_TOPIC, &ProducerConfig::default());
                SystemNode::Registry(Box::new(Registry::new(client, config.compatibility, keys)))
            }
            System::Mirror if let Some(start) = self.mirror_start() => {
                let client = client(&config.regions.remote_topic(), &connect_producer);
                SystemNode::Mirror(Box::new(Mirror::new(client, config, start)))
            }
            System::Database => SystemNode::Database(Database::default()),
            System::RabbitMq | System::Sqs | System::Pulsar => {
                let processing_us = self.beside_other_brokers().group().application.processing_us;
                let model = OtherBroker::new(system, &config.others, processing_us, setup.seed);
                SystemNode::OtherBroker(Box::new(model))
            }
            // The link to the other region. It also stands in for a system that could not be set up above.
            _ => SystemNode::Link,
        }
    }

    /// The compacted topics that Connect and the registry create for themselves.
    pub(crate) fn topics_of_systems(&self) -> impl Iterator<Item = NewTopic> {
        let topics = [
            (System::Connect, CONNECT_OFFSETS_TOPIC),
            (System::Registry, SCHEMAS_TOPIC),
        ];
        let wanted = topics.into_iter().filter(|(system, _)| self.setup.systems.has(*system));
        wanted.map(|(_, name)| NewTopic {
            name: name.into(),
            partitions: 1,
            replicas: Vec::new(),
            // Both ask for three replicas by default. A smaller cluster must still be able to create the topic.
            replication_factor: self.setup.brokers.min(3),
            min_insync_replicas: None,
            unclean: None,
            log: LogConfig {
                cleanup: CleanupPolicy::COMPACT,
                ..LogConfig::default()
            },
            accepts_dead_letters: false,
            // The controller waits until this many brokers are active.
            when_brokers: self.cluster_brokers().count() as u8,
        })
    }

    pub(crate) fn system(&self, system: System) -> Option<&SystemNode> {
        self.nodes
            .systems
            .iter()
            .find(|(id, ..)| *id == system)
            .map(|(_, node, _)| node)
    }

    accessors! {
        /// The service that writes to `service.topic`; `None` without that setting.
        service: Service;
        /// The service's database.
        database: Database;
        /// The Kafka Connect worker, which exists with `service.writes=outbox`.
        connect: Connect;
        /// The schema registry.
        registry: Registry;
        /// The MirrorMaker that mirrors into this region.
        mirror: Mirror;
    }

    /// The model of a message broker other than Kafka (RabbitMQ, SQS or Pulsar); `None` if the run does not have
    /// `product`.
    #[must_use]
    pub fn other_broker(&self, product: System) -> Option<&OtherBroker> {
        match self.system(product)? {
            SystemNode::OtherBroker(node) => Some(node),
            _ => None,
        }
    }

    /// The topic and the group that are compared with other message brokers, such as RabbitMQ. Those get the topic's
    /// records, and their consumers get the group's faults.
    #[must_use]
    pub fn beside_other_brokers(&self) -> Focus<'_> {
        self.on_topic(self.setup.topic_of_other_brokers())
    }

    /// The state of a node's process; `None` for a node without one.
    #[must_use]
    pub fn process_of(&self, node: NodeId) -> Option<ProcessState> {
        self.processes.of(node).map(|process| process.state)
    }

    /// Executes a command for the service of `service.topic`: a new rate, a new schema, or a crash between its writes.
    pub(crate) fn order_service(&mut self, command: &Command, cause: EventId) {
        let node = NodeId::System(System::Service);
        let runs_with_database = self.database().is_some() && self.is_alive(node);
        if *command == Command::CrashBetween && !runs_with_database {
            return self.had_no_effect(command, "no service with a database runs");
        }
        // If there is a service, it is the first system.
        let Some((_, SystemNode::Service(service), _)) = self.nodes.systems.first_mut() else {
            return self.had_no_effect(command, "there is no service: set service.topic");
        };
        match *command {
            Command::ServiceRate(per_second) => service.set_rate(per_second),
            Command::Deploy(schema) => service.deploy(schema),
            _ => return self.send_app_command(node, AppCommand::CrashBetweenWrites, cause),
        }
        self.send_command(node, NodeCommand::Wake, cause);
    }

    /// Changes where the service writes, and starts the systems that it needs for the first time.
    pub(crate) fn set_service_writes(&mut self, writes: ServiceWrites, command: &Command, cause: EventId) {
        if writes == ServiceWrites::Outbox && self.setup.systems.has_registry {
            return self.had_no_effect(command, "Kafka Connect has no schemas here: turn schema.registry off");
        }
        // If there is a service, it is the first system.
        let Some((_, SystemNode::Service(service), _)) = self.nodes.systems.first_mut() else {
            return self.had_no_effect(command, "there is no service: set service.topic");
        };

        service.set_writes(writes, self.now);
        let config = &mut Arc::make_mut(&mut self.setup).systems;
        let before = std::mem::replace(&mut config.service_writes, writes);
        // The systems that the earlier value needed keep running, so the setup must still have them.
        config.earlier_writes.push(before);
        for &system in writes.systems() {
            if self.system(system).is_none() {
                self.processes.add_system(system, self.now);
                let node = self.add_system(system);
                let at = self.grant_acls(&|setup| setup.permissions_of_system(system), cause);
                self.queue.push(at, QueuedEvent::Start { node, cause });
            }
        }

        // Create the topics that the new systems need. Any controller may be the active one, so each is asked.
        let missing = self
            .topics_of_systems()
            .filter(|topic| !self.topic_names.contains(&topic.name));
        for topic in missing.collect::<Vec<_>>() {
            for controller in (1..=self.setup.controllers).map(NodeId::Controller) {
                self.send_command(controller, NodeCommand::CreateTopic(topic.clone().into()), cause);
            }
        }
    }

    /// Deploys another schema to the consumers of a group, including those that start later.
    pub(crate) fn deploy_consumers(&mut self, group: GroupIndex, schema: Schema) {
        for number in (1..=u8::MAX).take(self.nodes.consumers.len()) {
            if self.application_of(NodeId::Consumer(number)) == Some(group) {
                self.nodes.consumers[usize::from(number) - 1].0.deploy(schema);
            }
        }
    }

    /// Records that the Connect worker with the task has ended, and schedules the task's next start.
    pub(crate) fn lose_connect_worker(&mut self, is_clean: bool) {
        let now = self.now;
        if let Some((Node::System(SystemNode::Connect(connect)), _)) = self.nodes.get(NodeId::System(System::Connect))
            && let Some(at) = connect.lose_worker(is_clean, now)
        {
            self.queue
                .push(at, QueuedEvent::Task(ScheduledTask::ReassignConnectTask));
        }
    }

    /// Gives Connect's task to another worker, or to the old one if it is back.
    pub(crate) fn reassign_task(&mut self) {
        let node = NodeId::System(System::Connect);
        let ended = self.processes.resident(node).map_or(0, |worker| worker.died);
        let cause = self.trace.record(self.now, node, ended, Fact::TaskReassigned);
        if self.is_alive(node) {
            self.send_command(node, NodeCommand::Wake, cause);
        } else {
            self.fault(node, ProcessFault::Start, cause);
        }
    }

    /// Applies the fault of a Kafka consumer to its counterparts at the other message brokers, if its group is the one
    /// compared with them.
    pub(crate) fn fault_counterparts(&mut self, consumer: u8, fault: ConsumerFault, cause: EventId) {
        if self.nodes.systems.is_empty() {
            return;
        }
        let members = &self.members[self.beside_other_brokers().group];
        // A counterpart is the consumer at the same position in the other broker's group.
        let Some(index) = members.iter().position(|member| *member == consumer) else {
            return;
        };
        for product in System::OTHER_BROKERS {
            self.send_app_command(
                NodeId::System(product),
                AppCommand::ApplyConsumerFault(index as u8, fault),
                cause,
            );
        }
    }

    /// Freezes or resumes the counterparts of the consumer `node` at the other message brokers.
    pub(crate) fn freeze_counterparts(&mut self, node: NodeId, is_frozen: bool, cause: EventId) {
        if let NodeId::Consumer(consumer) = node {
            self.fault_counterparts(consumer, ConsumerFault::Freeze(is_frozen), cause);
        }
    }

    /// Repeats a command for a Kafka consumer on its counterparts at the other message brokers. Starts and freezes of
    /// processes are passed on where they happen.
    pub(crate) fn command_counterparts(&mut self, command: &Command, cause: EventId) {
        let (consumer, fault) = match *command {
            Command::Slow {
                consumer,
                processing_us,
            } => (consumer, ConsumerFault::Slow(processing_us)),
            Command::Stall { consumer, stalled } => (consumer, ConsumerFault::Stall(stalled)),
            Command::Seek {
                consumer,
                to: SeekTo::Earliest,
            } => (consumer, ConsumerFault::Rewind),
            Command::Process {
                node: NodeId::Consumer(consumer),
                fault: ProcessFault::Crash | ProcessFault::Stop,
            } => (consumer, ConsumerFault::Crash),
            _ => return,
        };
        self.fault_counterparts(consumer, fault, cause);
    }

    /// Takes the next step of the migration from RabbitMQ to Kafka.
    pub(crate) fn migrate(&mut self, step: MigrationStep, command: &Command, cause: EventId) {
        let group = self.beside_other_brokers().group;
        match &mut self.downstreams[group].migration {
            Some(migration) if step != MigrationStep::Off => migration.take(step, self.now),
            _ => {
                return self.had_no_effect(
                    command,
                    "a migration needs migration.step=queue from the start, and cannot end",
                );
            }
        }
        self.direct_producers(cause);
    }

    /// Sets whether the next steps of the migration divide the messages between RabbitMQ and Kafka by their send time.
    pub(crate) fn switch_migration_by(&mut self, by_send_time: bool, command: &Command) {
        let group = self.beside_other_brokers().group;
        match &mut self.downstreams[group].migration {
            Some(migration) => migration.switch_by(by_send_time),
            None => self.had_no_effect(command, "a migration needs migration.step=queue from the start"),
        }
    }

    /// Tells the producers of the compared topic where to write: to Kafka, the other message brokers and the work
    /// queue.
    fn direct_producers(&mut self, cause: EventId) {
        let Focus { topic, group, .. } = self.beside_other_brokers();
        // During a migration from RabbitMQ, its step decides which of the two sides are written.
        let step = self.downstreams[group]
            .migration
            .as_ref()
            .map(|migration| migration.step());
        let is_written = |product: &System| {
            let is_migrated_from =
                *product == System::RabbitMq && step.is_some_and(|step| !step.writes_to(MigrationSide::Queue));
            self.setup.systems.has(*product) && !is_migrated_from
        };
        let others: Vec<NodeId> = System::OTHER_BROKERS
            .into_iter()
            .filter(is_written)
            .map(NodeId::System)
            .collect();
        let skips_kafka = step.is_some_and(|step| !step.writes_to(MigrationSide::Kafka));
        for number in self.setup.producers_of(topic) {
            let command = AppCommand::SetDestinations(others.as_slice().into(), skips_kafka);
            self.send_app_command(NodeId::Producer(number), command, cause);
        }
    }
}
