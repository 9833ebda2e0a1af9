//! A broker's settings, by Kafka's names and with Kafka's defaults (`ReplicationConfigs`, `ServerConfigs`).

use crate::base::{Micros, config};
use crate::log::{MaxMillis, MaxRecords};
use crate::server::coordinator::GroupCoordinatorConfig;
use crate::wire::{Authorizer, KafkaVersion, MetadataImage, ShareConfig, SuperUsers};

config! {
    /// A broker's settings.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct BrokerConfig as broker_settings {
        /// How many in-sync replicas a write with acks=all needs. More is safer, but writes are refused sooner. Set
        /// for all topics, it also holds for __consumer_offsets. A change during a run is for one topic only.
        // A topic can have its own.
        #[setting(
            60, min.insync.replicas, Topic, number(1, Limits::MAX_BROKERS as u64),
            live(n => Command::MinInsyncReplicas(n)),
            then(|setup| setup.controller.min_insync_replicas = setup.broker.min_insync_replicas),
            per_topic(min_insync_replicas), section(Cluster, 4)
        )]
        pub min_insync_replicas: u8 = 1,
        /// Largest batch that a broker accepts, in bytes. Larger batches need more memory on brokers and consumers.
        #[setting(70, message.max.bytes, Cluster, number(1_000, 100_000_000))]
        pub message_max_bytes: u32 = 1_048_588,
        /// Number of partitions of a topic that is created on first use, or without --partitions.
        #[setting(72, num.partitions, Cluster, number(1, Limits::MAX_PARTITIONS as u64))]
        pub num_partitions: u16 = 1,
        /// Number of replicas of a topic that is created on first use, or without --replication-factor. With 1, such a
        /// topic is offline when its broker fails.
        #[setting(74, default.replication.factor, Cluster, number(1, Limits::MAX_BROKERS as u64))]
        pub default_replication_factor: u8 = 1,
        /// Whether a console client or a real one creates a topic that does not exist. Then a typing error makes a new
        /// topic.
        #[setting(76, auto.create.topics.enable, Cluster, Switch)]
        pub auto_create_topics: bool = true,
        /// How long a leader holds a follower's empty fetch. Longer saves requests, but an idle follower learns the
        /// high watermark later.
        #[setting(80, replica.fetch.wait.max.ms, Cluster, millis(0, HOUR_MS), section(Zones, 4))]
        pub replica_fetch_wait_max_us: Micros = 500_000,
        /// How many bytes a follower's fetch waits for. More saves requests, but slows down acks=all.
        #[setting(90, replica.fetch.min.bytes, Cluster, number(1, INT))]
        pub replica_fetch_min_bytes: u32 = 1,
        /// How many bytes of each partition a follower asks for at a time.
        #[setting(100, replica.fetch.max.bytes, Cluster, number(1, INT))]
        pub replica_fetch_max_bytes: u32 = 1_048_576,
        /// Largest answer to a follower's fetch, over all partitions, in bytes.
        #[setting(110, replica.fetch.response.max.bytes, Cluster, number(1, INT))]
        pub replica_fetch_response_max_bytes: u32 = 10_485_760,
        /// How long a follower waits after a failed fetch.
        #[setting(120, replica.fetch.backoff.ms, Cluster, millis(0, HOUR_MS))]
        pub replica_fetch_backoff_us: Micros = 1_000_000,
        /// Whether a leader sends a consumer to an in-sync follower in the rack that its client.rack names. That saves
        /// traffic between zones, but records arrive later. With none, all consumers read from the leaders.
        // KIP-392.
        #[setting(
            127, replica.selector.class, Cluster, Choice(&["none", "RackAwareReplicaSelector"]),
            section(Zones, 2)
        )]
        pub is_rack_aware: bool = false,
        /// How long a follower may lag before it leaves the ISR. Until then, writes with acks=all wait for it. After
        /// that, one replica fewer is safe.
        #[setting(330, replica.lag.time.max.ms, Cluster, millis(1, HOUR_MS), section(BrokerFailures, 3))]
        pub replica_lag_time_max_us: Micros = 30_000_000,
        /// How long a follower waits for its leader's answer before it reconnects. Shorter finds a frozen leader
        /// sooner, but repeats fetches of a slow one.
        #[setting(340, replica.socket.timeout.ms, Cluster, millis(1, HOUR_MS))]
        pub replica_socket_timeout_us: Micros = 30_000_000,
        /// How often the broker writes its high watermarks to disk (`replica.high.watermark.checkpoint.interval.ms`).
        pub high_watermark_checkpoint_interval_us: Micros = 5_000_000,
        /// How long the broker keeps the state of an idle producer id (`producer.id.expiration.ms`).
        pub producer_id_expiration_us: Micros = 86_400_000_000,
        /// How often a broker sends a heartbeat to the controller. broker.session.timeout.ms counts from the last one,
        /// so with a longer interval one lost heartbeat matters more.
        #[setting(130, broker.heartbeat.interval.ms, Cluster, millis(1, HOUR_MS))]
        pub heartbeat_interval_us: Micros = 2_000_000,
        /// `broker.session.timeout.ms`, which also bounds how long a request to the controller may take.
        pub session_timeout_us: Micros = 9_000_000,
        /// Whether a broker hands over its partitions before it stops. If not, a stop causes the same gap as a crash.
        #[setting(290, controlled.shutdown.enable, Cluster, Switch)]
        pub controlled_shutdown: bool = true,
        /// How long a restarted or added broker takes before it contacts the controller: the JVM starts, and loads
        /// Kafka. With large logs to recover, a real one can take minutes.
        #[setting(294, broker.startup.ms, Cluster, millis(0, HOUR_MS), label("broker startup time (ms)"))]
        pub startup_us: Micros = 3_000_000,
        /// How late a leader acts on the news that another broker leads. Until then it acknowledges records with
        /// acks=1, and they are lost. An idle machine needs no time. A busy one lost the records of 100 to 200 ms.
        #[setting(
            298, broker.resign.delay.ms, Cluster, millis(0, 5_000),
            label("delay until a deposed leader resigns (ms)")
        )]
        pub resign_delay_us: Micros = 0,
        /// How many records a broker can append per second, as leader and as follower; 0 for no limit. The rest waits
        /// in one queue, with everything else on that broker.
        #[setting(
            380, broker.records.per.second, Cluster, number(0, 1_000_000_000_000),
            label("broker capacity (records/s)"), section(Capacity, 1)
        )]
        pub records_per_s: u64 = 0,
        /// How many bytes a broker can append per second, as leader and as follower; 0 for no limit. Every replica
        /// counts, so a higher replication.factor needs more.
        #[setting(
            390, broker.bytes.per.second, Cluster, number(0, 1_000_000_000_000),
            label("broker capacity (bytes/s)"), section(Capacity, 2)
        )]
        pub bytes_per_s: u64 = 0,
        /// How long a disk needs for a flush (fsync). Only writes that flush.messages flushes wait for it. The default
        /// is an assumption: disks differ a hundredfold.
        #[setting(
            386, disk.flush.ms, Cluster, millis(0, 10_000),
            label("duration of an fsync (ms)"), section(Flushing, 2)
        )]
        pub disk_flush_us: Micros = 2_000,
        /// How long Linux leaves a changed file in the page cache, in hundredths of a second. Then it writes the file
        /// to the disk. A power cut loses what is younger.
        #[setting(396, vm.dirty_expire_centisecs, Cluster, number(0, 360_000), section(Flushing, 3))]
        pub dirty_expire_cs: u32 = 3_000,
        /// How often Linux looks for dirty files to write back, in hundredths of a second.
        #[setting(406, vm.dirty_writeback_centisecs, Cluster, number(1, 360_000))]
        pub dirty_writeback_cs: u32 = 500,
        /// The size of each broker's only disk; 0 for no limit. A broker whose disk is full ends at its next write.
        #[setting(
            1930, disk.bytes, Systems, number(0, 1_000_000_000_000_000),
            live(n => Command::DiskSize(n)), label("disk size (bytes)"), section(Operations, 3)
        )]
        pub disk_bytes: u64 = 0,
        /// Whether clients must use TLS, a certificate and a password, and need ACLs. With TLS a broker needs 1.3 times
        /// the processor time to take in records, so its capacity is that much lower.
        #[setting(1920, security.protocol, Systems, Choice(&["PLAINTEXT", "SASL_SSL"]), section(Operations, 4))]
        pub is_secured: bool = false,
        /// Whether each user may use a topic or a group that no ACL is about. The first ACL for it then locks out all
        /// other users.
        #[setting(2260, allow.everyone.if.no.acl.found, Systems, Switch)]
        pub allows_everyone: bool = false,
        /// The users that may do everything, whatever the ACLs say. Brokers and your own actions need no entry.
        #[setting(2262, super.users, Systems, form::<SuperUsers>())]
        pub super_users: SuperUsers = SuperUsers::default(),
        /// After how long a client must show its password again; 0 for never. With 0, a new password or a deleted user
        /// stops no client that is connected.
        #[setting(2265, connections.max.reauth.ms, Systems, millis(0, HOUR_MS))]
        pub max_reauth_us: Micros = 0,
        /// How many bytes per second the producers with one client.id may send to each broker, the default quota; 0 for
        /// none. Above it nothing is refused: the broker makes them wait, and records pile up at the source.
        #[setting(
            400, producer_byte_rate, Producers, number(0, 1_000_000_000_000),
            live(n => Command::ClientQuota(QuotaType::Produce, n)), section(Capacity, 6), section(Quotas, 2)
        )]
        pub producer_byte_rate: u64 = 0,
        /// How many bytes per second the consumers with one client.id may fetch from each broker, the default quota; 0
        /// for none. Above it, fetches come back empty, and the lag grows.
        #[setting(
            410, consumer_byte_rate, Consumers, number(0, 1_000_000_000_000),
            live(n => Command::ClientQuota(QuotaType::Fetch, n)), section(Capacity, 7), section(Quotas, 4),
            share_groups(false)
        )]
        pub consumer_byte_rate: u64 = 0,
        /// Number of samples that measure a client's rate. More allow a longer burst, but remember it longer.
        #[setting(420, quota.window.num, Cluster, number(1, 1_000))]
        pub quota_window_num: u32 = 11,
        /// Length of each sample of a client's rate. Longer ones allow a larger burst, but remember it longer.
        #[setting(430, quota.window.size.seconds, Cluster, number(1, 3_600))]
        pub quota_window_size_s: u32 = 1,
        /// How often a broker looks for segments to delete. Records stay up to this much longer than retention.ms says.
        #[setting(1470, log.retention.check.interval.ms, Log, millis(100, HOUR_MS), section(Retention, 5))]
        pub log_retention_check_interval_us: Micros = 300_000_000,
        /// How long after its start a broker first looks for segments to delete.
        #[setting(1480, log.initial.task.delay.ms, Log, millis(0, HOUR_MS))]
        pub log_initial_task_delay_us: Micros = 30_000_000,
        /// flush.messages of all topics that have none, also of Kafka's own; -1 for never. By default Kafka relies on
        /// the replicas on other machines, and leaves the disk to the operating system.
        #[setting(1466, log.flush.interval.messages, Log, form::<MaxRecords>())]
        pub log_flush_messages: MaxRecords = MaxRecords(None),
        /// flush.ms of all topics that have none; -1 for the value of log.flush.scheduler.interval.ms.
        #[setting(1476, log.flush.interval.ms, Log, form::<MaxMillis>())]
        pub log_flush_interval: MaxMillis = MaxMillis(None),
        /// How often a broker looks for logs whose flush.ms is over; -1 for never. It first looks after
        /// log.initial.task.delay.ms.
        #[setting(1486, log.flush.scheduler.interval.ms, Log, form::<MaxMillis>())]
        pub log_flush_scheduler_interval: MaxMillis = MaxMillis(None),
        /// How long the cleaner sleeps when no log is dirty enough.
        #[setting(1490, log.cleaner.backoff.ms, Log, millis(100, HOUR_MS))]
        pub log_cleaner_backoff_us: Micros = 15_000_000,
        /// The Kafka version that the broker runs. The world sets it.
        pub version: KafkaVersion = KafkaVersion::V4_4,
        /// Whether the brokers have a remote store, such as S3. Only then can a topic have remote.storage.enable.
        #[setting(
            2100, remote.log.storage.system.enable, Log, Switch,
            then(|setup| setup.controller.has_remote_store = setup.broker.has_remote_store)
        )]
        pub has_remote_store: bool = false,
        /// How often a leader copies closed segments to the remote store, and deletes expired ones there.
        #[setting(2145, remote.log.manager.task.interval.ms, Log, millis(100, HOUR_MS))]
        pub remote_task_interval_us: Micros = 30_000_000,
        /// How long a broker waits for a read from the remote store. It throws a slower one away, so a consumer of old
        /// records gets nothing, and no error.
        #[setting(2150, remote.fetch.max.wait.ms, Log, millis(1, HOUR_MS))]
        pub remote_fetch_max_wait_us: Micros = 500_000,
        /// How long the remote store needs for a read. The default is an assumption.
        #[setting(
            2155, remote.store.read.ms, Log, millis(1, HOUR_MS),
            live(us => Command::SlowStore(us)), label("read latency of the remote store (ms)")
        )]
        pub remote_read_us: Micros = 50_000,
        /// Whether an empty follower copies only what is not in the remote store yet. It is in sync sooner, but has
        /// fewer records on its disk.
        // KIP-1023.
        #[setting(2160, follower.fetch.last.tiered.offset.enable, Log, Switch)]
        pub follows_from_last_tiered: bool = false,
        /// The group coordinator's settings.
        pub groups: GroupCoordinatorConfig = GroupCoordinatorConfig::default(),
        /// The settings of share groups.
        pub sharing: ShareConfig = ShareConfig::default(),
    }
}

impl BrokerConfig {
    /// Returns an authorizer that uses these settings and the ACLs of `image`.
    pub(crate) fn authorizer<'a>(&'a self, image: &'a MetadataImage) -> Authorizer<'a> {
        Authorizer {
            acls: &image.acls,
            super_users: &self.super_users.0,
            allows_everyone: self.allows_everyone,
        }
    }
}
