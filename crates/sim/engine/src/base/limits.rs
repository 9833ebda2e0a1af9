//! The size limits of a run.

use super::config;

config! {
    /// The limits on everything that can grow in a run, and what happens when they are reached.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct Limits as limits_settings {
        /// Number of records after which the producers stop. It limits how large a run can grow.
        // At the limit the trace says so: `Fact::RecordLimitReached`. Retries after a timeout can still append
        // duplicates.
        #[setting(210, records.max, Run, number(0, 10_000_000), label("record limit"))]
        pub records: u64 = 5_000_000,
        /// The number of events that the trace keeps. Beyond it the oldest are deleted, but the digest and the counters
        /// still cover all events.
        pub trace_events: usize = 100_000,
    }
}

impl Limits {
    /// The maximum number of controllers in a run.
    pub const MAX_CONTROLLERS: u8 = 5;
    /// The maximum number of brokers in a run.
    pub const MAX_BROKERS: u8 = 12;
    /// The maximum number of topics. Retry topics, dead-letter topics and Kafka's internal topics do not count.
    pub const MAX_TOPICS: usize = 12;
    /// The maximum number of partitions over all topics. Retry topics, dead-letter topics and Kafka's internal topics
    /// do not count.
    pub const MAX_PARTITIONS: u16 = 128;
    /// The total number of partitions in a cluster beyond which the console creates no more.
    pub(crate) const MAX_ALL_PARTITIONS: u64 = 600;
    /// The total number of partitions in a cluster beyond which real clients can create no more. The picture shows
    /// fewer.
    pub(crate) const MAX_CLUSTER_PARTITIONS: usize = 4_000;
    /// The maximum number of topics that real clients can create in a run, including deleted ones. Topic ids must fit
    /// into 16 bits.
    pub(crate) const MAX_TOPICS_EVER: u16 = 60_000;
    /// The maximum number of consumer groups. The groups of retry topics and dead-letter topics do not count.
    pub const MAX_GROUPS: usize = 24;
    /// The maximum number of consumers over all groups. The groups of retry topics and dead-letter topics do not count.
    pub const MAX_CONSUMERS: u8 = 64;
    /// The maximum number of producers per topic.
    pub(crate) const MAX_PRODUCERS: u8 = 12;
    /// The maximum number of producers over all topics.
    pub const MAX_ALL_PRODUCERS: u8 = 24;
    /// The maximum number of consumers over all share groups.
    pub(crate) const MAX_SHARE_CONSUMERS: u8 = 16;
    /// The highest rate, in records a second over all producers.
    pub const MAX_RATE: u32 = 1_000_000;
    /// The maximum size of a record's value, in bytes.
    pub const MAX_VALUE_BYTES: u32 = 30_000_000;
}
