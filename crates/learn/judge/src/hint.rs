//! The hint for each cause that a verdict can name.
//!
//! **Invariant:** each word in backticks is a real Kafka setting that a design may choose. For a simulator-only
//! setting, a hint names the design pattern in its text, and lists the setting separately. `tests/challenges.rs`
//! applies each hint.

use partitura_engine::setup::Setting;
use partitura_run::derived::remedy::RemedyKind;
use serde::{Deserialize, Serialize};

/// The cause of a violation in a run, with a hint on how to fix it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cause {
    /// The cause as a clause, for use inside a sentence.
    pub words: String,
    /// The hint on how to fix the cause. `None` if no design choice is known to help, as with the time that a failover
    /// takes.
    pub hint: Option<Hint>,
}

impl Cause {
    pub(super) fn without_hint(clause: String) -> Self {
        Self {
            words: clause,
            hint: None,
        }
    }
}

macro_rules! hints {
    ($($name:ident, $lesson:literal, [$($setting:ident),*], $text:literal;)*) => {
        /// Advice on how to fix a design, without giving the values of the settings.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        pub enum Hint {
            $(#[doc = concat!("See the lesson `", $lesson, "`.")] $name,)*
        }

        /// Each hint with the id of its lesson and its text, in the order of the variants.
        pub const HINTS: &[(Hint, &str, &str)] = &[$((Hint::$name, $lesson, $text)),*];

        impl Hint {
            /// Returns the simulator-only settings that the hint's text describes without naming them.
            #[must_use]
            pub fn simulator_settings(self) -> Vec<&'static Setting> {
                match self {
                    $(Self::$name => vec![$(Setting::$setting),*],)*
                }
            }
        }
    };
}

impl Hint {
    /// Returns the id of the built-in lesson that explains the hint.
    #[must_use]
    pub fn lesson(self) -> &'static str {
        HINTS[self as usize].1
    }

    /// Returns the hint's text: one paragraph, in the markup of lessons.
    #[must_use]
    pub fn text(self) -> &'static str {
        HINTS[self as usize].2
    }

    /// The entry of the catalogue of remedies that the hint advises, if it is about throughput.
    pub(super) fn remedy(self) -> Option<RemedyKind> {
        match self {
            Self::SplitKey => Some(RemedyKind::Salt),
            Self::MorePartitions => Some(RemedyKind::MorePartitions),
            Self::MoreConsumers => Some(RemedyKind::MoreConsumers),
            Self::MoreBrokers => Some(RemedyKind::MoreBrokers),
            _ => None,
        }
    }

    pub(super) fn because(self, clause: impl Into<String>) -> Cause {
        Cause {
            words: clause.into(),
            hint: Some(self),
        }
    }
}

hints! {
    Connect, "world-cup", [CONSUMERS, GROUP_TOPICS, SINK_NAME],
        "A [consumer group] must read the topic and write to the database.";
    ReadRecords, "fan-out", [GROUP_TOPICS],
        "A count cannot give the records back. Let this [consumer group] read the first topic.";
    AddCount, "clicks-per-minute", [STREAM_OPERATION, WINDOW_GRACE_MS, WINDOW_EMIT],
        "Put a stream step in between that counts in [windows](window). Give it a [grace period] for late records, \
         and let it emit only final counts.";
    CountByKey, "clicks-per-minute", [KEY],
        "A stream step counts by [key], so give the records one.";
    Merge, "salting", [STREAM_OPERATION],
        "Each salted [key] has its own partial count. Let a second step merge them, and commit often \
         (`commit.interval.ms`).";
    Outbox, "dual-write", [SERVICE_WRITES],
        "This is a dual write: no transaction spans a database and Kafka. Write only to the database, with an \
         [outbox].";
    MoreReplicas, "broker-dies", [],
        "A [replica] dies with its disk. Raise the `replication.factor`, and let a write need two replicas \
         (`min.insync.replicas`).";
    HigherMinimum, "last-replica", [],
        "A write waits for all [in-sync replicas](ISR), and that can be the leader alone. Require two \
         (`min.insync.replicas`).";
    SpareReplica, "last-replica", [BROKERS],
        "For [availability], have more brokers and replicas (`replication.factor`) than a write needs \
         (`min.insync.replicas`).";
    AcksAll, "what-acks-buys", [],
        "Let the leader acknowledge a write only when all [in-sync replicas](ISR) have it (`acks`).";
    PatientProducers, "broker-dies", [],
        "A [failover] takes some seconds. Let the producers retry for longer (`retries`, `delivery.timeout.ms`).";
    SilentBroker, "network-cut", [],
        "Let the producers give up on a silent broker sooner (`request.timeout.ms`).";
    Idempotence, "said-twice", [],
        "With [idempotence], the broker stores each batch once, and in order (`enable.idempotence`).";
    NoCompaction, "user-profiles", [],
        "[Compaction] keeps only the latest record of a key. Keep all records instead (`cleanup.policy`).";
    LongerRetention, "retention", [],
        "[Retention] does not wait for consumers. Keep the records for days (`retention.ms`, `retention.bytes`).";
    FromEarliest, "rewind-the-group", [],
        "Let a group without a [committed offset](commit) begin at the earliest record (`auto.offset.reset`).";
    CommitAfter, "before-or-after", [COMMIT],
        "[Commit] the offset after processing. That makes delivery [at-least-once].";
    CommitFinished, "many-workers", [],
        "The timer knows nothing of the workers. Switch it off (`enable.auto.commit`), and [commit] only up to the \
         first unfinished record.";
    WaitOut, "retry-topics", [RETRY_DELAYS_MS, FAILURE_POLICY, RETRY_POISON],
        "These failures are transient. Retry with a longer [backoff], or for ever. A [poison pill] can still go to \
         the [DLQ] at once.";
    ShorterWaits, "retry-topics", [RETRY_DELAYS_MS],
        "A record waits for its whole [backoff], even if the database is back. Take shorter waits, and more of them.";
    TellPoison, "poison-record", [RETRY_POISON],
        "A [poison pill] fails again after each wait. Send it to the [DLQ] at once, and retry only transient \
         failures.";
    DeadLetters, "poison-record", [FAILURE_POLICY, DEAD_LETTERS, RETRY_POISON],
        "Do not skip a record that fails. Send a [poison pill] to the [DLQ] at once.";
    StepDeadLetters, "poison-record", [FAILURE_POLICY],
        "Let the step continue after a record that fails, and send that record to a [DLQ] \
         (`errors.dead.letter.queue.topic.name`).";
    PlainWriter, "order-pipeline", [CONSUMERS],
        "Kafka Streams does not wait for the end of an outage. Let the step write a topic, and let a plain [consumer \
         group] write to the database.";
    OwnGroup, "fan-out", [GROUP_TOPICS],
        "One database must not wait for another. Let its [consumer group] read the first topic.";
    OneWay, "fan-out", [GROUP_TOPICS, SINK_DEDUP],
        "Leave only one path from the first topic to the database. A crash still causes duplicates, so use an \
         [idempotent consumer].";
    Restore, "rebuild-state", [STATE_RESTORE],
        "A step must restore its [state store] when it takes over a partition.";
    LongerGrace, "clicks-per-minute", [WINDOW_GRACE_MS],
        "A closed [window] takes no more records. Give it a longer [grace period].";
    ShorterGrace, "clicks-per-minute", [WINDOW_GRACE_MS],
        "Make the [grace period] only as long as records come late. A count then leaves with the next commit \
         (`commit.interval.ms`).";
    FinalCounts, "clicks-per-minute", [WINDOW_EMIT, KAFKA_STREAMS],
        "Emit a count only when its [window] closes. That needs Kafka Streams.";
    Suppress, "clicks-per-minute", [WINDOW_EMIT],
        "Suppress the counts until their [window] closes, or keep the cache (`statestore.cache.max.bytes`).";
    CommitOften, "clicks-per-minute", [],
        "The results of a step appear with its next [commit]. Let each step commit more often \
         (`commit.interval.ms`).";
    Dedup, "effectively-once", [SINK_DEDUP],
        "Delivery is [at-least-once], so a crash causes duplicates. Use an [idempotent consumer] for the database.";
    Transactions, "topic-to-topic", [],
        "Write to the counting step in [transactions](transaction) (`processing.guarantee`), and let it skip aborted \
         records (`isolation.level`).";
    ExactCount, "rebuild-state", [],
        "Write the changelog and the offsets in one [transaction] (`processing.guarantee`), and let the readers skip \
         aborted records (`isolation.level`).";
    OneKey, "keys-and-partitions", [KEY],
        "Kafka guarantees [ordering] only within a partition. Give the records that need it the same key, and let \
         the key choose the partition (`partitioner.class`, `partitioner.ignore.keys`).";
    KeepOrder, "retries-in-order", [RETRY_KEEP_ORDER, FAILURE_POLICY],
        "Retry topics break the [ordering]. Let later records of a key follow the one that failed, or retry in \
         place.";
    OrderedWorkers, "many-workers", [WORKER_ORDER],
        "The [key] keeps the ordering only as far as the consumer. Give all records of one key to the same worker.";
    ShorterSession, "consumer-dies", [],
        "Shorten the [session timeout] (`session.timeout.ms`). A [static member] needs no wait at all \
         (`group.instance.id`).";
    ShorterNewSession, "consumer-dies", [],
        "With the new protocol, the brokers have the [session timeout]. Shorten it there \
         (`group.consumer.session.timeout.ms`).";
    SmallerPolls, "slow-not-dead", [],
        "Take fewer records in one [poll] (`max.poll.records`), or allow it more time (`max.poll.interval.ms`).";
    FetchAtOnce, "compression", [],
        "For lower [latency], let the broker answer as soon as it has a record (`fetch.min.bytes`).";
    SendAtOnce, "compression", [],
        "Let a [batch] wait for only a few milliseconds (`linger.ms`).";
    SplitKey, "salting", [KEY],
        "A [hot key] has one consumer, however many there are. Give it a [salt], or a larger one.";
    LessWork, "hot-partition", [SINK_DEDUP],
        "This [hot key] needs its ordering, so it has one consumer. Only less work per record helps. Does this \
         database need an idempotent consumer?";
    MorePartitions, "one-owner", [CONSUMERS],
        "The partitions limit a group's [parallelism]. Try more `partitions` with more consumers, and look at which \
         keys share a partition.";
    MoreConsumers, "one-owner", [CONSUMERS],
        "Add consumers. Each needs a [partition] of its own (`partitions`).";
    WiderInput, "order-pipeline", [],
        "Give the topic before that group more `partitions`, too.";
    Unstick, "no-key-at-all", [KEY],
        "Small records without a key [stick](sticky partitioner) to one partition. A key with a [salt] spreads them.";
    CommitPerPoll, "before-or-after", [COMMIT],
        "Each [commit] is a request. Commit once for all records of a [poll].";
    MoreBrokers, "how-big", [BROKERS],
        "Each [replica] of each record is work for a broker. Add brokers, or pass the records through fewer topics.";
    Cheaper, "how-big", [BROKERS, CONSUMERS, WORKERS, RETRY_DELAYS_MS, RETRY_CONSUMERS],
        "Look for low [utilization] among the brokers, the consumers, their workers and the `partitions`. Each \
         [retry topic] has partitions and consumers of its own, too.";
}
