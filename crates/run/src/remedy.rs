//! The catalogue of remedies for a slow or uneven pipeline, each with its trade-off.
//!
//! The page, the advisor and the judge of designs find a cause in different ways. They all take from here what a
//! remedy costs and which settings make it, so they cannot disagree.

use partitura_engine::apps::workload::KeyRule;
use partitura_engine::setup::Setting;
use partitura_format::table;

/// The keys that a salt or a second field makes of one key. A hash spreads that many about evenly.
pub const SALT_BUCKETS: usize = 256;

/// A setting with its new value.
pub type SettingChange = (&'static Setting, String);

table! {
    /// A kind of remedy. Its row is its trade-off.
    pub enum RemedyKind: &'static str {
        /// More consumers, up to one for each partition.
        MoreConsumers = "More processes, and one rebalance. Each key keeps its order.",
        /// More consumers than partitions. People try it in vain.
        IdleConsumers = "Each partition has a consumer already, so the new ones are idle.",
        /// Consumers for a group that has none.
        StartConsumers = "They continue at the committed offsets, and must work off the lag. Records that retention has \
                          deleted since are lost to the group.",
        /// A pool of worker threads in each consumer.
        Workers = "The consumer needs more code. A key keeps its order, but a partition does not. Commit only up to \
                   the first unfinished record: with enable.auto.commit=true, a crash loses records.",
        /// More partitions, with consumers for them.
        MorePartitions = "It cannot be undone. Keys move, so new records can overtake older ones. The backlog stays \
                          in its old partition.",
        /// A second field in the key.
        CompoundKey = "The producers must add a second field with many values to the key, such as a user. Only records \
                       with the same two fields keep their order. The backlog stays in its old partition.",
        /// A random suffix for the key.
        Salt = "A salted key loses its order, and its totals must be merged from several partitions. So the producers \
                should salt only the hot key. The backlog stays in its old partition.",
        /// One call to the database for many records.
        BatchProcessing = "The consumer must write many records to its database in one call. The run assumes \
                           that nine tenths of the work is the fixed cost of that call. If one record fails, its whole \
                           batch fails.",
        /// Less processing time for each record.
        FasterWork = "You must find what is slow, for example with a profiler.",
        /// The repair of one member that is slower than the others.
        RepairMember = "You must find what is different: its machine, or the records of its partitions. A restart \
                        costs a rebalance.",
        /// A dead letter queue for a record that blocks its partition.
        DeadLetterQueue = "The consumer needs more code. Later records overtake the dead letter, and a person must \
                           look at it.",
        /// Retry topics instead of retries in place.
        RetryTopics = "Each retry topic needs partitions and consumers. Later records overtake one that has failed.",
        /// More brokers, with partitions on them.
        MoreBrokers = "Each broker costs money, and helps only after partitions have moved to it.",
        /// An election of the preferred leaders.
        PreferredElection = "No data moves. The clients of each partition that moves need a moment to find its new \
                             leader.",
        /// A reassignment that only changes the order of the replicas, and then a preferred election.
        ReorderReplicas = "No data moves, because each partition keeps its brokers. Its clients must find its new \
                           leader.",
    }
}

impl RemedyKind {
    /// What the remedy costs, in sentences.
    #[must_use]
    pub fn trade_off(self) -> &'static str {
        self.row()
    }
}

/// The key rule that salts each of `keys` keys.
#[must_use]
pub fn salt(keys: usize) -> SettingChange {
    (Setting::KEY, format!("salt:{}", buckets_for(keys)))
}

/// The key rule that adds a second field to each of `keys` keys.
#[must_use]
pub fn compound_key(keys: usize) -> SettingChange {
    (Setting::KEY, format!("compound:field:{}", buckets_for(keys)))
}

/// Returns [`SALT_BUCKETS`], or fewer if a run could not hold that many keys.
fn buckets_for(keys: usize) -> usize {
    (KeyRule::MAX_KEYS as usize / keys.max(1)).clamp(2, SALT_BUCKETS)
}
