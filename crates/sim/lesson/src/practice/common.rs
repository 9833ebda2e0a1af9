//! The questions that a candidate is most likely to hear.

/// The ids of the most common interview questions, in the order in which to learn them: opening questions come first.
/// Each level has eight or more. The selection is our own, not the result of a survey.
#[rustfmt::skip]
pub const COMMON: [&str; 37] = [
    "what-is-kafka", "why-fast", "exactly-once-in-kafka", "growing-lag", "scale-kafka", "tune-throughput",
    "hot-remedies",
    "partition", "order", "idle", "acks", "leader-dies", "at-least-once", "hot-key", "dlq", "queue-or-log", "rebalance",
    "isr", "how-long-kept", "exactly-once", "idempotence", "add-partitions", "salt", "retry-topic", "all-means-one",
    "two-timeouts", "outbox", "unclean", "kraft", "no-loss", "how-many", "eos-limits", "ordered-retry", "size-a-cluster",
    "split-brain", "grow-safely", "long-outage",
];

/// Returns a sort key that puts the common questions first.
pub(super) fn rank(id: &str) -> usize {
    COMMON.iter().position(|common| *common == id).unwrap_or(COMMON.len())
}
