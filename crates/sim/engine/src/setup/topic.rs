//! A topic of the setup, with the producers that write to it.

use super::List;
use crate::apps::workload::Workload;
use crate::base::{BrokerId, Micros, PerTopic, ReplicaAssignment, config};
use crate::client::producer::ProducerConfig;
use crate::log::LogConfig;
use crate::server::share::{AcknowledgementMode, ShareGroupSetup};
use crate::wire::AcquireMode;

config! {
    /// A topic to create, with its producers and its share groups.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct TopicSetup as topic_settings {
        /// Name of the topic.
        #[setting(30, topic, Topic, Name, inherited(false))]
        pub name: String = String::new(),
        /// Number of partitions. Order holds within a partition, and at most this many consumers of a group have work.
        /// With another number, most keys move.
        #[setting(40, partitions, Topic, number(1, Limits::MAX_PARTITIONS as u64), section(Cluster, 2))]
        pub partitions: u16 = 4,
        /// Number of replicas of each partition. Each replica needs disk space and network traffic.
        #[setting(50, replication.factor, Topic, number(1, Limits::MAX_BROKERS as u64), section(Cluster, 3))]
        pub replication_factor: u8 = 3,
        /// The brokers of each partition, as for kafka-topics --replica-assignment. The first one leads. Without it, or
        /// with other partitions or replicas, the controller places them.
        #[setting(55, replica.assignment, Topic, form::<ReplicaAssignment>(), inherited(false))]
        pub assignment: ReplicaAssignment = ReplicaAssignment::default(),
        /// Number of producers. Each key belongs to one of them, which sends all its records. With 0, only applications
        /// write the topic.
        #[setting(
            600, producers, Producers, number(0, Limits::MAX_PRODUCERS as u64),
            label("producers"), section(Producers, 1)
        )]
        pub producers: u8 = 2,
        /// Who creates the topic. With client, the run starts without it, and the first topic of a real client takes
        /// its place in the picture. That is for partitura serve.
        #[setting(
            1995, created.by, Topic, Choice(&["scenario", "client"]),
            inherited(false), label("creator of the topic")
        )]
        pub is_created_by_client: bool = false,
        /// Whether the topic was deleted. Only a design, which describes a run at some moment, has such topics.
        pub is_deleted: bool = false,
        /// The log settings of the topic's partitions.
        pub log: LogConfig = LogConfig::default(),
        /// The producers' settings.
        pub producer: ProducerConfig = ProducerConfig::default(),
        /// Producers with settings of their own, by their number among those of the topic.
        pub own_producers: Vec<(u8, ProducerConfig)> = Vec::new(),
        /// The records that the producers send.
        pub workload: Workload = Workload::default(),
        /// When the producers start.
        #[setting(480, start.producers.ms, Workload, millis(0, HOUR_MS), label("start of the producers (ms)"))]
        pub producers_start_us: Micros = 0,
        /// Share groups, Kafka's own queue: name and consumers, as workers:3. Each record of a partition goes to one of
        /// the consumers. There is no order, and there can be more consumers than partitions.
        #[setting(1100, share.groups, Group, form::<Vec<ShareGroupSetup>>(), inherited(false), label("share groups"))]
        pub share_groups: Vec<ShareGroupSetup> = Vec::new(),
        /// How a share consumer acknowledges records. implicit: the next poll() does it for all of the last one.
        /// explicit: the application does it for each, and can also release or reject one.
        #[setting(1110, share.acknowledgement.mode, Consumers, Choice(&["implicit", "explicit"]))]
        pub acknowledgement_mode: AcknowledgementMode = AcknowledgementMode::Implicit,
        /// Whether a share consumer gets whole batches, or at most max.poll.records. With batch_optimized, one consumer
        /// can get all of a large batch, and the others nothing.
        #[setting(1150, share.acquire.mode, Consumers, Choice(&["batch_optimized", "record_limit"]))]
        pub acquire_mode: AcquireMode = AcquireMode::default(),
        /// The topic's own `min.insync.replicas`; `None` for that of the cluster.
        pub min_insync_replicas: Option<u8> = None,
        /// The topic's own `unclean.leader.election.enable`; `None` for that of the cluster.
        pub unclean_leader_election: Option<bool> = None,
        /// The names of the settings that were set for this topic, and so are not inherited. Sorted.
        pub overrides: Vec<&'static str> = Vec::new(),
    }
}

impl PerTopic for TopicSetup {}

impl List<TopicSetup> {
    /// Adds a topic with the settings that all topics share.
    pub fn add(&mut self, name: &str) -> &mut TopicSetup {
        let mut topic = self.defaults.clone();
        name.clone_into(&mut topic.name);
        self.push_mut(topic)
    }
}

impl TopicSetup {
    /// Returns the replicas of each partition from `replica.assignment`. `None` if that does not fit the topic and the
    /// brokers.
    pub(crate) fn placed_replicas(&self, setup: &super::Setup) -> Option<Vec<Vec<BrokerId>>> {
        self.assignment.replicas(
            self.partitions,
            self.replication_factor,
            &setup.broker_ids,
            setup.brokers,
        )
    }
}
