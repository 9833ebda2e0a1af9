//! Settings of share groups on the broker, which are part of the metadata.

use super::{IsolationLevel, OffsetSpec};
use crate::base::{Micros, config};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

config! {
    /// Settings of share groups, on the broker's side.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct ShareConfig as share_settings {
        /// How long a share consumer has a record before others may get it. If the work takes longer, it is done twice.
        /// By default a broker allows 15 000 to 60 000. That limit can be raised to an hour.
        #[setting(1130, group.share.record.lock.duration.ms, Group, millis(1, HOUR_MS))]
        pub record_lock_duration_us: Micros = 30_000_000,
        /// How often a share group delivers a record before it gives up. With more attempts, a record that always fails
        /// takes more time from the others.
        #[setting(1140, group.share.delivery.count.limit, Group, number(2, 10))]
        pub delivery_count_limit: u16 = 5,
        /// `group.share.partition.max.record.locks`: how many records of a partition a group may have acquired.
        pub max_record_locks: u32 = 2_000,
        /// Where a share group starts to read a partition. latest, Kafka's default, skips records from before its first
        /// fetch. by_duration starts that long before it.
        #[setting(1120, share.auto.offset.reset, Group, form::<OffsetSpec>())]
        pub auto_offset_reset: OffsetSpec = OffsetSpec::Latest,
        /// Whether a share group gets the records of open and aborted transactions. With read_committed the leader
        /// leaves them out, and an open transaction holds up all later records.
        #[setting(1124, share.isolation.level, Group, Choice(&["read_uncommitted", "read_committed"]))]
        pub isolation: IsolationLevel = IsolationLevel::ReadUncommitted,
        /// `group.share.session.timeout.ms`.
        pub session_timeout_us: Micros = 45_000_000,
        /// `group.share.heartbeat.interval.ms`.
        pub heartbeat_interval_us: Micros = 5_000_000,
        /// `group.share.assignment.interval.ms`: shortest time between two assignments.
        pub assignment_interval_us: Micros = 1_000_000,
        /// Topic for records that a share group gives up, as dlq.orders (KIP-1191). Empty: they only stay in the topic.
        /// If the name does not begin with dlq., they are lost, and only the broker's log says so.
        #[setting(1160, errors.deadletterqueue.topic.name, Group, OPTIONAL_NAME)]
        pub dead_letter_topic: Arc<str> = Arc::from(""),
        /// `errors.deadletterqueue.copy.record.enable`: whether dead letters have keys and values.
        pub copies_dead_letters: bool = false,
    }
}

/// `share.acquire.mode`: whether `max.poll.records` may split batches (KIP-1206).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize)]
pub enum AcquireMode {
    /// A batch is acquired as a whole.
    #[default]
    BatchOptimized,
    /// No more than `max.poll.records` records are acquired.
    RecordLimit,
}
