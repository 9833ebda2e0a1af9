//! The bounds of a run.

use super::config;

config! {
    /// Bounds of everything that can grow in a run, and what happens there.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct Limits as limits_settings {
        /// Number of records after which the producers stop. It limits how large a run can grow.
        // At the limit the trace says so: `Fact::RecordLimitReached`. Retries after a timeout can still append
        // duplicates.
        #[setting(210, records.max, Run, number(0, 10_000_000))]
        pub records: u64 = 5_000_000,
        /// Number of events that the trace keeps. Beyond it the oldest are deleted; digest and counters cover all.
        pub trace_events: usize = 100_000,
    }
}

impl Limits {
    /// The most controllers of a run.
    pub const MAX_CONTROLLERS: u8 = 5;
    /// The most brokers of a run.
    pub const MAX_BROKERS: u8 = 12;
    /// The most topics. Retry topics, dead-letter topics and Kafka's own topics do not count.
    pub const MAX_TOPICS: usize = 12;
    /// The most partitions of these topics together.
    pub const MAX_PARTITIONS: u16 = 128;
    /// The most partitions of a cluster, beyond which the console creates no more.
    pub(crate) const MAX_ALL_PARTITIONS: u64 = 600;
    /// The most partitions of a cluster, beyond which real clients can create no more. The picture shows fewer.
    pub(crate) const MAX_CLUSTER_PARTITIONS: usize = 4_000;
    /// The most topics that real clients can create in a run, with the deleted ones. Their ids must fit into 16 bits.
    pub(crate) const MAX_TOPICS_EVER: u16 = 60_000;
    /// The most consumer groups. Those of retry topics and dead-letter topics do not count.
    pub const MAX_GROUPS: usize = 24;
    /// The most consumers of these groups together.
    pub const MAX_CONSUMERS: u8 = 64;
    /// The most producers of a topic.
    pub(crate) const MAX_PRODUCERS: u8 = 12;
    /// The most producers of all topics together.
    pub const MAX_ALL_PRODUCERS: u8 = 24;
    /// The most consumers of all share groups together.
    pub(crate) const MAX_SHARE_CONSUMERS: u8 = 16;
    /// The highest rate, in records a second over all producers.
    pub const MAX_RATE: u32 = 1_000_000;
    /// The largest value, in bytes.
    pub const MAX_VALUE_BYTES: u32 = 30_000_000;
}
