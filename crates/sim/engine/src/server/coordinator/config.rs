//! The group coordinator's settings, by Kafka's names and with Kafka's defaults (`GroupCoordinatorConfig`).

use super::TransactionConfig;
use crate::base::{Micros, ServerAssignor, config};
use crate::wire::FeatureLevels;

config! {
    /// The group coordinator's settings.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct GroupCoordinatorConfig as coordinator_settings {
        /// How long an empty group waits for more members before it assigns the partitions. Longer avoids
        /// rebalances, but delays the first record.
        #[setting(150, group.initial.rebalance.delay.ms, Group, millis(0, HOUR_MS))]
        pub initial_rebalance_delay_us: Micros = 3_000_000,
        /// Shortest session.timeout.ms that a member may ask for.
        #[setting(160, group.min.session.timeout.ms, Group, millis(1, HOUR_MS))]
        pub min_session_timeout_us: Micros = 6_000_000,
        /// Longest session.timeout.ms that a member may ask for.
        #[setting(170, group.max.session.timeout.ms, Group, millis(1, HOUR_MS))]
        pub max_session_timeout_us: Micros = 1_800_000_000,
        /// Largest number of members in a group. Others are refused.
        // Member ids that were handed out and are not used yet have the same limit. Others get GROUP_MAX_SIZE_REACHED.
        #[setting(180, group.max.size, Group, number(1, INT))]
        pub max_size: u32 = 2_147_483_647,
        /// With group.protocol=consumer: how long a member may miss heartbeats before it is removed. The broker decides
        /// this. Shorter finds a crash sooner, but a pause can look like one.
        #[setting(1190, group.consumer.session.timeout.ms, Group, millis(1, HOUR_MS))]
        pub consumer_session_timeout_us: Micros = 45_000_000,
        /// With group.protocol=consumer: how often a member sends a heartbeat. The broker decides this. Shorter moves
        /// partitions sooner, but needs more requests.
        #[setting(1200, group.consumer.heartbeat.interval.ms, Group, millis(1, HOUR_MS))]
        pub consumer_heartbeat_interval_us: Micros = 5_000_000,
        /// With group.protocol=consumer: shortest time between two assignments. Longer combines changes that come
        /// together, but new members wait.
        #[setting(1210, group.consumer.assignment.interval.ms, Group, millis(0, 15_000))]
        pub consumer_assignment_interval_us: Micros = 1_000_000,
        /// The first of `group.consumer.assignors`: used where no member asks for another.
        pub consumer_assignor: ServerAssignor = ServerAssignor::Uniform,
        /// Number of partitions of __consumer_offsets. Their leaders share the coordination of the groups.
        #[setting(190, offsets.topic.num.partitions, Group, number(1, 1_000))]
        pub offsets_topic_partitions: u16 = 50,
        /// Number of replicas of the committed offsets. With fewer brokers than this, Kafka cannot create
        /// __consumer_offsets, and no group reads a record. With one replica, the groups on that broker stop while it
        /// is down.
        #[setting(200, offsets.topic.replication.factor, Group, number(1, Limits::MAX_BROKERS as u64))]
        pub offsets_topic_replication_factor: u8 = 3,
        /// Size of a segment of __consumer_offsets. Only closed segments are compacted, and a new coordinator has to
        /// read the rest.
        #[setting(202, offsets.topic.segment.bytes, Group, number(10_000, INT))]
        pub offsets_topic_segment_bytes: u32 = 100 << 20,
        /// How long a group without members keeps its committed offsets. After that, auto.offset.reset decides again.
        /// With group.protocol=consumer, the time counts from the last commit, so a short stop can be enough.
        #[setting(204, offsets.retention.minutes, Group, number(1, INT))]
        pub offsets_retention_minutes: u32 = 10_080,
        /// How often a coordinator looks for committed offsets that have expired.
        #[setting(206, offsets.retention.check.interval.ms, Group, millis(100, HOUR_MS))]
        pub offsets_retention_check_interval_us: Micros = 600_000_000,
        /// The settings of the transaction coordinator, which shares its runtime.
        pub transactions: TransactionConfig = TransactionConfig::default(),
        /// The feature levels that the cluster was formatted with. Set by `World`.
        pub formatted: FeatureLevels = FeatureLevels::default(),
    }
}
