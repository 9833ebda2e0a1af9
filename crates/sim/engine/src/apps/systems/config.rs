//! Settings of the systems around Kafka.

use super::OtherBrokersConfig;
use crate::base::{Micros, RestartOrder, ServiceWrites, System, config};
use crate::wire::{Compatibility, IsolationLevel, Schema};
use partitura_format::table;

table! {
    /// The direction in which MirrorMaker replicates between the regions east and west.
    pub enum MirrorDirection {
        /// MirrorMaker replicates from east to west.
        OneWay = "one-way",
        /// MirrorMaker replicates in both directions.
        BothWays = "both-ways",
    }
}

config! {
    /// The systems around Kafka. By default there are none.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct SystemsConfig as systems_settings {
        /// The topic of a service that takes requests, and writes an event for each. Empty for no service.
        #[setting(1800, service.topic, Systems, OPTIONAL_NAME, label("topic of the service"), section(Service, 1))]
        pub service_topic: String = String::new(),
        /// Requests per second to the service. They are about the keys of its topic.
        #[setting(
            1805, service.rate, Systems, number(0, 1_000),
            live(n => Command::ServiceRate(n)), label("requests to the service (per s)")
        )]
        pub service_rate: u32 = 2,
        /// Where the service writes. With two writes, a crash between them leaves the database and Kafka different.
        /// With outbox it writes only to its database, and Kafka Connect copies each event from the database's log.
        /// A change during a run holds for later requests, and starts the systems that they need.
        #[setting(
            1810, service.writes, Systems, Choice(&["database-first", "kafka-first", "outbox", "kafka-only"]),
            live(writes => Command::ServiceWrites(writes)), label("dual write or outbox"), section(Service, 2)
        )]
        pub service_writes: ServiceWrites = ServiceWrites::DatabaseFirst,
        /// The earlier values of `service.writes`, set only in the setup of a running world. The systems that they
        /// needed keep running.
        pub earlier_writes: Vec<ServiceWrites> = Vec::new(),
        /// How often Kafka Connect and MirrorMaker store their position. After a crash they copy the records since
        /// then again.
        #[setting(1815, offset.flush.interval.ms, Systems, millis(100, HOUR_MS))]
        pub offset_flush_interval_us: Micros = 60_000_000,
        /// Whether the service deletes each outbox row in the transaction that inserts it. Until Debezium has stored
        /// its first position, each start reads the table and skips the log. It repeats rows that are kept, and never
        /// sends those that are deleted.
        #[setting(1813, outbox.rows, Systems, Choice(&["kept", "deleted"]), label("outbox rows"))]
        pub deletes_outbox_rows: bool = false,
        /// Whether Kafka Connect has one worker or several. With several, another worker takes the task of one that
        /// ends, but only after scheduled.rebalance.max.delay.ms. Actions are for the worker with the task.
        #[setting(1812, connect.workers, Systems, Choice(&["one", "several"]), label("Connect workers"))]
        pub has_other_workers: bool = false,
        /// How long the other workers of Kafka Connect wait for one that has gone, also after a clean stop. Its task
        /// stands still for that time.
        #[setting(1822, scheduled.rebalance.max.delay.ms, Systems, millis(0, HOUR_MS))]
        pub rebalance_delay_us: Micros = 300_000_000,
        /// Whether the service registers its schema in a schema registry. Its records then have only the schema's id.
        #[setting(
            1820, schema.registry, Systems, Choice(&["off", "on"]),
            label("schema registry"), section(Service, 3)
        )]
        pub has_registry: bool = false,
        /// What the registry requires of a new schema. BACKWARD: it can read the old records. FORWARD: the old schema
        /// can read its records. FULL: both.
        #[setting(
            1825, schema.compatibility.level, Systems, Choice(&["BACKWARD", "FORWARD", "FULL", "NONE"]),
            section(Service, 4)
        )]
        pub compatibility: Compatibility = Compatibility::Backward,
        /// The service's schema: the first one, or that with one change. A change during a run deploys a new version
        /// of the service.
        #[setting(
            1830, service.schema, Systems,
            Choice(&["first", "optional-field", "required-field", "without-field", "other-type"]),
            live(schema => Command::Deploy(schema)), label("schema of the service"), section(Service, 5)
        )]
        pub schema: Schema = Schema::First,
        /// Whether a monitoring reads Kafka's metrics every second, and fires alerts.
        #[setting(1900, alerts, Systems, Choice(&["off", "on"]), label("alerts"), section(Operations, 1))]
        pub has_alerts: bool = false,
        /// With alerts: the lag of a group in one partition at which committed-lag-max fires.
        #[setting(1905, alert.lag.records, Systems, number(1, 1_000_000_000), label("lag alert threshold"))]
        pub alert_lag: u64 = 1_000,
        /// When a rolling restart or an upgrade stops the next broker: when all replicas are in sync again, as soon as
        /// the last process has started, or together with all others. Only the first keeps all partitions writable.
        #[setting(
            1910, restart.order, Systems, Choice(&["wait-for-isr", "no-wait", "all-at-once"]),
            live(order => Command::RestartOrder(order)), label("pace of a rolling restart"), section(Operations, 2)
        )]
        pub restart_order: RestartOrder = RestartOrder::WaitForIsr,
        /// How long each broker is down in a rolling restart or an upgrade.
        #[setting(1915, restart.down.ms, Systems, millis(0, HOUR_MS), label("downtime per broker (ms)"))]
        pub restart_down_us: Micros = 4_000_000,
        /// The settings of the second region and of MirrorMaker.
        pub regions: RegionsConfig = RegionsConfig::default(),
        /// The models of other message brokers.
        pub others: OtherBrokersConfig = OtherBrokersConfig::default(),
    }
}

config! {
    /// A second cluster in another region, and MirrorMaker 2 between both (KIP-382).
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct RegionsConfig as regions_settings {
        /// The topic that MirrorMaker copies to a second cluster. This cluster is then the region east. The region west
        /// has the same settings. There the remote topic of orders is east.orders. Empty for one region. All actions
        /// are for east, except region, failover, and those for the only MirrorMaker.
        #[setting(1850, mirror.topic, Systems, OPTIONAL_NAME, label("mirrored topic"), section(Regions, 1))]
        pub topic: String = String::new(),
        /// Whether east also copies the topic of west, as west.orders. Without that there is no way back after a
        /// failover.
        #[setting(
            1855, mirror.direction, Systems, Choice(&["one-way", "both-ways"]),
            label("mirroring direction"), section(Regions, 2)
        )]
        pub direction: MirrorDirection = MirrorDirection::OneWay,
        /// How long a message takes from one region to the other.
        #[setting(
            1860, mirror.latency.ms, Systems, millis(10, 1_000),
            label("latency between regions (ms)"), section(Regions, 3)
        )]
        pub latency_us: Micros = 80_000,
        /// How MirrorMaker reads in east. With read_uncommitted it copies aborted records, too. They are plain records
        /// in west, so even a read_committed consumer gets them there.
        #[setting(
            1852, east.consumer.isolation.level, Systems, Choice(&["read_uncommitted", "read_committed"]),
            section(Regions, 5)
        )]
        pub east_isolation: IsolationLevel = IsolationLevel::ReadUncommitted,
        /// How MirrorMaker reads in west, with mirror.direction=both-ways.
        #[setting(1862, west.consumer.isolation.level, Systems, Choice(&["read_uncommitted", "read_committed"]))]
        pub west_isolation: IsolationLevel = IsolationLevel::ReadUncommitted,
        /// Whether MirrorMaker translates the offsets of the topic's group, and commits them in the other region.
        /// Without them, consumers there start by auto.offset.reset.
        #[setting(1865, sync.group.offsets.enabled, Systems, Switch, section(Regions, 4))]
        pub syncs_group_offsets: bool = false,
        /// How often MirrorMaker commits the last translated offsets. They are as old as both intervals together, at
        /// most. A failover repeats the records of that time.
        #[setting(1870, sync.group.offsets.interval.seconds, Systems, number(1, 3_600))]
        pub sync_interval_s: u32 = 60,
        /// How often MirrorMaker translates the group's offsets.
        #[setting(1872, emit.checkpoints.interval.seconds, Systems, number(1, 3_600))]
        pub checkpoint_interval_s: u32 = 60,
        /// How often MirrorMaker looks for a new group. It translates no offsets until it has found the group. A group
        /// with consumers from the start of the run counts as known.
        #[setting(1882, refresh.groups.interval.seconds, Systems, number(1, 3_600))]
        pub refresh_groups_interval_s: u32 = 600,
        /// How often MirrorMaker looks for new partitions, and for a remote topic that is missing. It does not copy
        /// their records until then.
        #[setting(1892, refresh.topics.interval.seconds, Systems, number(1, 3_600))]
        pub refresh_topics_interval_s: u32 = 600,
        /// How often MirrorMaker gives the remote topic the settings of its source, besides at its start. It removes
        /// settings that only the remote topic has.
        #[setting(1902, sync.topic.configs.interval.seconds, Systems, number(1, 3_600))]
        pub sync_configs_interval_s: u32 = 600,
        /// After how many records MirrorMaker notes which offsets of both regions belong together. A translated offset
        /// can be that many records too early. A group with lag can also repeat about as much as its lag.
        #[setting(1875, offset.lag.max, Systems, number(0, 1_000_000))]
        pub offset_lag_max: u64 = 100,
        /// Records per second that the producers in west send from the start, when both regions are active.
        #[setting(1880, west.rate, Systems, number(0, 100_000), label("records in west (per s)"))]
        pub west_rate: u32 = 0,
        /// Consumers of the topic's group in west at the start.
        #[setting(1885, west.consumers, Systems, number(0, 12), label("consumers in west"))]
        pub west_consumers: u8 = 0,
        /// Whether this is the setup of the region west, which the world derives from that of east.
        pub is_west: bool = false,
        /// Whether the group has consumers in east from the start. Set only in the setup of west.
        pub has_group_in_east: bool = false,
    }
}

impl RegionsConfig {
    /// Returns the name of this region's remote topic, which mirrors the other region's topic
    /// (`DefaultReplicationPolicy`).
    pub fn remote_topic(&self) -> String {
        format!("{}.{}", if self.is_west { "east" } else { "west" }, self.topic)
    }

    /// Whether `topic` is the mirrored topic or this region's remote topic.
    pub fn concerns(&self, topic: &str) -> bool {
        !self.topic.is_empty() && (topic == self.topic || topic == self.remote_topic())
    }

    /// Whether `topic` is this region's remote topic, which MirrorMaker writes.
    pub fn is_remote_topic(&self, topic: &str) -> bool {
        !self.topic.is_empty() && topic == self.remote_topic()
    }

    /// The name of this region.
    pub fn region(&self) -> &'static str {
        if self.is_west { "west" } else { "east" }
    }

    /// The isolation level with which this region's MirrorMaker reads from the other region.
    pub fn isolation(&self) -> IsolationLevel {
        if self.is_west {
            self.east_isolation
        } else {
            self.west_isolation
        }
    }
}

impl SystemsConfig {
    /// Whether the run has this system.
    pub fn has(&self, system: System) -> bool {
        let has_service = !self.service_topic.is_empty();
        let regions = &self.regions;
        match system {
            System::Service => has_service,
            System::Database | System::Connect => {
                // `service.writes` says where the service writes, and can change during a run. A system keeps running
                // once any of its values has needed it.
                let mut all = self.earlier_writes.iter().chain([&self.service_writes]);
                has_service && all.any(|writes| writes.systems().contains(&system))
            }
            System::Registry => self.has_registry,
            System::Mirror => {
                // MirrorMaker runs in the region that it writes to: west, or both if it mirrors both ways.
                !regions.topic.is_empty() && (regions.is_west || regions.direction == MirrorDirection::BothWays)
            }
            // The link connects two regions, which exist if a topic is mirrored.
            System::Link => !regions.topic.is_empty(),
            System::RabbitMq => self.others.has_rabbitmq,
            System::Sqs => self.others.sqs.is_some(),
            System::Pulsar => self.others.pulsar.is_some(),
            // None of these settings turns them on.
            System::Monitor | System::Operator | System::Console => false,
        }
    }
}
