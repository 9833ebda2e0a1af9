//! The catalogue of remedies for a slow or uneven pipeline, each with its trade-off.
//!
//! The page and the judge of designs find a cause in different ways. Both take from here what a
//! remedy costs and which settings make it, so they cannot disagree.

use partitura_engine::apps::workload::KeyRule;
use partitura_engine::setup::Setting;
use partitura_format::table;

/// The keys that a salt makes of one key. A hash spreads that many about evenly.
const SALT_BUCKETS: usize = 256;

/// A setting with its new value.
pub(crate) type SettingChange = (&'static Setting, String);

table! {
    /// A kind of remedy. Its row is its trade-off.
    pub enum RemedyKind: &'static str {
        /// More consumers, up to one for each partition.
        MoreConsumers = "More processes, and one rebalance. Each key keeps its order.",
        /// A pool of worker threads in each consumer.
        Workers = "The consumer needs more code. A key keeps its order, but a partition does not. Commit only up to \
                   the first unfinished record: with enable.auto.commit=true, a crash loses records.",
        /// More partitions, with consumers for them.
        MorePartitions = "It cannot be undone. Keys move, so new records can overtake older ones. The backlog stays \
                          in its old partition.",
        /// A random suffix for the key.
        Salt = "A salted key loses its order, and its totals must be merged from several partitions. So the producers \
                should salt only the hot key. The backlog stays in its old partition.",
        /// Less processing time for each record.
        FasterWork = "You must find what is slow, for example with a profiler.",
        /// Retry topics instead of retries in place.
        RetryTopics = "Each retry topic needs partitions and consumers. Later records overtake one that has failed.",
        /// More brokers, with partitions on them.
        MoreBrokers = "Each broker costs money, and helps only after partitions have moved to it.",
    }
}

impl RemedyKind {
    /// What the remedy costs, in sentences.
    #[must_use]
    pub fn trade_off(self) -> &'static str {
        self.row()
    }
}

/// The key rule that salts each of `keys` keys. It has fewer than [`SALT_BUCKETS`] if a run could not hold that many.
#[must_use]
pub fn salt(keys: usize) -> SettingChange {
    let buckets = (KeyRule::MAX_KEYS as usize / keys.max(1)).clamp(2, SALT_BUCKETS);
    (Setting::KEY, format!("salt:{buckets}"))
}
