//! The questions that a candidate is most likely to hear.

/// The common questions' ids, in the order in which to learn them: those that open an interview come first. Each level
/// has eight or more. The choice is ours, and no survey.
#[rustfmt::skip]
pub const COMMON: [&str; 37] = [
    "what-is-kafka", "why-fast", "exactly-once-in-kafka", "growing-lag", "scale-kafka", "tune-throughput",
    "hot-remedies",
    "partition", "order", "idle", "acks", "leader-dies", "at-least-once", "hot-key", "dlq", "queue-or-log", "rebalance",
    "isr", "how-long-kept", "exactly-once", "idempotence", "add-partitions", "salt", "retry-topic", "all-means-one",
    "two-timeouts", "outbox", "unclean", "kraft", "no-loss", "how-many", "eos-limits", "ordered-retry", "size-a-cluster",
    "split-brain", "grow-safely", "long-outage",
];

/// Sorts the common questions first.
pub(super) fn rank(id: &str) -> usize {
    COMMON.iter().position(|common| *common == id).unwrap_or(COMMON.len())
}
