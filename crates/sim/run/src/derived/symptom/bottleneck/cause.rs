//! The kinds of bottlenecks, and what helps against each.

/// Why records pile up.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BottleneckCause {
    /// A broker gets more than it can store.
    Brokers,
    /// The partition has no leader, so it cannot be read.
    NoLeader,
    /// The partition has no owner, or its owner does not run.
    NoConsumer,
    /// The consumer is still restoring its state.
    Restore,
    /// One record fails again and again.
    Blocked,
    /// A retry record or a dead letter cannot be written.
    RetryWrite,
    /// The consumer waits for retries, and later records wait with it.
    Retries,
    /// The consumers wait for each other at a lock in their database.
    Lock,
    /// One key alone has more traffic than a consumer can process.
    HotKey,
    /// One partition alone has more traffic than a consumer can process.
    TooFewPartitions,
    /// A consumer could process each of its partitions, but not all of them.
    TooFewConsumers,
    /// The consumer loses time between records, for example on commits or fetches.
    Slow,
    /// The backlog is from earlier, and shrinks.
    CatchingUp,
}

impl BottleneckCause {
    /// Returns advice on what helps against this cause and what does not, in full sentences.
    pub fn advice(self) -> &'static str {
        match self {
            Self::Brokers => "Add brokers, or store fewer replicas. More consumers cannot help.",
            Self::NoLeader => "Start a broker that has a replica. With more replicas, another one takes over.",
            Self::NoConsumer => "Start a consumer. A shorter session.timeout.ms replaces a dead one sooner.",
            Self::Restore => "A compacted changelog makes a restore shorter.",
            Self::Blocked => "Move the record aside, to a retry topic or a DLQ. More consumers cannot help.",
            Self::RetryWrite => "Check that the retry topic or DLQ exists, has a leader, and accepts the record.",
            Self::Retries => "With retry topics, later records do not wait for one that fails.",
            Self::Lock => "Write several records in one call. More consumers, or a salt, cannot help.",
            Self::HotKey => "Salt the key, or make the work faster. More partitions, consumers or workers cannot help.",
            Self::TooFewPartitions => {
                "Add workers behind the consumer, or partitions. More consumers alone cannot help."
            }
            Self::TooFewConsumers => "Add consumers, up to one for each partition.",
            Self::Slow => "Look at what the consumer does between records: commits, fetches, quotas and rebalances.",
            Self::CatchingUp => "More spare capacity ends a backlog sooner.",
        }
    }
}
