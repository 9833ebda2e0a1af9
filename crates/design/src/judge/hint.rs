//! The hint for each cause that a verdict can name.
//!
//! **Invariant:** each word in backticks is a setting that a design may choose. `tests/challenges.rs` applies each hint.

use serde::{Deserialize, Serialize};

/// Why a run has a flaw.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cause {
    /// It, without a capital or a full stop.
    pub words: String,
    /// `None` if no choice of a design is known to help, as with the time that a failover takes.
    pub hint: Option<Hint>,
}

impl Cause {
    pub(super) fn without_hint(words: String) -> Self {
        Self { words, hint: None }
    }
}

macro_rules! hints {
    ($($name:ident, $lesson:literal, $text:literal;)*) => {
        /// What helps, without the values.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        pub enum Hint {
            $(#[doc = concat!("See the lesson `", $lesson, "`.")] $name,)*
        }

        /// Each hint with the id of its lesson and its text, in the order of the variants.
        pub const HINTS: &[(Hint, &str, &str)] = &[$((Hint::$name, $lesson, $text)),*];
    };
}

impl Hint {
    /// The id of the built-in lesson that explains it.
    #[must_use]
    pub fn lesson(self) -> &'static str {
        HINTS[self as usize].1
    }

    /// One paragraph, with the marks of a lesson's text.
    #[must_use]
    pub fn text(self) -> &'static str {
        HINTS[self as usize].2
    }

    pub(super) fn because(self, words: impl Into<String>) -> Cause {
        Cause {
            words: words.into(),
            hint: Some(self),
        }
    }
}

hints! {
    Connect, "world-cup",
        "Some `consumers` must read the topic (`group.topics`), and write the database (`sink.name`).";
    ReadRecords, "fan-out",
        "A count cannot give the records back. Let these consumers read the first topic (`group.topics`).";
    AddCount, "clicks-per-minute",
        "Put a stream step in between that counts in [windows](window) (`stream.operation`). Let it wait for late \
         records (`window.grace.ms`), and write only final counts (`window.emit`).";
    CountByKey, "clicks-per-minute",
        "A stream step counts by [key]. Give the records one (`key`).";
    Merge, "celebrity-ad",
        "Each [key] has its own count. Let a second step merge them (`stream.operation`), and write often \
         (`commit.interval.ms`).";
    Outbox, "dual-write",
        "No transaction spans a database and Kafka. Write only to the database, with an [outbox] \
         (`service.writes`).";
    MoreCopies, "broker-dies",
        "A copy dies with its disk. Give the topic more (`replication.factor`), and let a write need two \
         (`min.insync.replicas`).";
    HigherMinimum, "last-replica",
        "A write waits for all copies [in sync](ISR), and that can be one. Let it need two (`min.insync.replicas`).";
    SpareCopy, "last-replica",
        "Have more `brokers` and copies (`replication.factor`) than a write needs (`min.insync.replicas`).";
    AcksAll, "what-acks-buys",
        "Let a write count only when all copies [in sync](ISR) have it (`acks`).";
    PatientProducers, "broker-dies",
        "A new [leader] takes some seconds. Let the producers try for longer (`retries`, `delivery.timeout.ms`).";
    SilentBroker, "network-cut",
        "Let the producers give up on a silent broker sooner (`request.timeout.ms`).";
    Idempotence, "said-twice",
        "With [idempotence], the broker stores each batch once, and in order (`enable.idempotence`).";
    NoCompaction, "user-profiles",
        "[Compaction] is for the latest state of a key. Keep all records instead (`cleanup.policy`).";
    LongerRetention, "retention",
        "[Retention] does not wait for consumers. Keep the records for days (`retention.ms`, `retention.bytes`).";
    FromEarliest, "rewind-the-group",
        "Let a group without a [commit] begin at the earliest record (`auto.offset.reset`).";
    CommitAfter, "before-or-after",
        "[Commit] after the work (`commit`).";
    WaitOut, "retry-topics",
        "These records are not broken. Try them for longer (`retry.delays.ms`), or for ever (`failure.policy`). A \
         broken record can still become a [dead letter](dead-letter queue) at once (`retry.poison`).";
    OwnAttempts, "retries-in-order",
        "If the order does not matter, give each record all its attempts (`retry.keep.order`). If it does, try \
         again in place (`failure.policy`).";
    ShorterWaits, "retry-topics",
        "A record sits out its whole wait, also if the database is back. Take shorter waits, and more of them \
         (`retry.delays.ms`).";
    TellPoison, "poison-record",
        "A broken record fails again after each wait. Make it a [dead letter](dead-letter queue) at once, and wait \
         only for an outage (`retry.poison`).";
    DeadLetters, "poison-record",
        "Do not skip (`failure.policy`, `dead.letters`). Make a broken record a [dead letter](dead-letter queue) at \
         once (`retry.poison`).";
    StepDeadLetters, "poison-record",
        "Let the step go on after a record that fails (`failure.policy`), and keep it as a [dead \
         letter](dead-letter queue) (`errors.dead.letter.queue.topic.name`).";
    PlainWriter, "order-pipeline",
        "Kafka Streams does not wait out an outage. Let the step write a topic, and let plain `consumers` write the \
         database.";
    OwnGroup, "fan-out",
        "One database must not wait for another. Let its [consumer group] read the first topic (`group.topics`).";
    OneWay, "fan-out",
        "Leave only one way from the first topic to the database (`group.topics`). A crash still repeats some \
         records (`sink.dedup`).";
    Restore, "rebuild-state",
        "A step must rebuild its counts when it takes over a partition (`state.restore`).";
    LongerGrace, "clicks-per-minute",
        "A closed [window] takes no more records. Give it a longer [grace period] (`window.grace.ms`).";
    ShorterGrace, "clicks-per-minute",
        "Wait only as long as records come late (`window.grace.ms`). A count then leaves with the next commit \
         (`commit.interval.ms`).";
    FinalCounts, "clicks-per-minute",
        "Write a count only when its [window] closes (`window.emit`). That needs Kafka Streams (`kafka.streams`).";
    Suppress, "clicks-per-minute",
        "Hold the counts back with suppress (`window.emit`), or keep the cache (`statestore.cache.max.bytes`).";
    CommitOften, "clicks-per-minute",
        "The results of a step show with its next [commit]. Let each step commit more often (`commit.interval.ms`).";
    Dedup, "effectively-once",
        "Kafka delivers [at least once]. Let the database recognise a repeat (`sink.dedup`).";
    Transactions, "topic-to-topic",
        "Write to the count in [transactions](transaction) (`processing.guarantee`), and leave out aborted records \
         (`isolation.level`).";
    OneKey, "where-does-my-key-go",
        "Only one [partition] has an order. Give all that needs an order one `key`, and let that choose the \
         partition (`partitioner.class`, `partitioner.ignore.keys`).";
    KeepOrder, "retries-in-order",
        "Let later records follow the one that failed (`retry.keep.order`), or try again in place \
         (`failure.policy`).";
    ShorterSession, "consumer-dies",
        "Shorten the [session timeout] (`session.timeout.ms`). A [static member] needs no wait at all \
         (`group.instance.id`).";
    ShorterNewSession, "consumer-dies",
        "With the new protocol, the brokers have the [session timeout]. Shorten it there \
         (`group.consumer.session.timeout.ms`).";
    SmallerPolls, "slow-not-dead",
        "Take fewer records in one [poll] (`max.poll.records`), or allow it more time (`max.poll.interval.ms`).";
    FetchAtOnce, "compression",
        "Let the broker answer as soon as it has a record (`fetch.min.bytes`).";
    SendAtOnce, "compression",
        "Let a [batch] wait for only a few milliseconds (`linger.ms`).";
    SplitKey, "celebrity-ad",
        "One [key] has one consumer, however many there are. Give it a [salt], or a larger one (`key`).";
    LessWork, "celebrity-ad",
        "This [key] needs its order, so it has one consumer. Only less work helps: must the database look for \
         repeats (`sink.dedup`)?";
    MorePartitions, "one-owner",
        "Each [partition] has one consumer. Try more `partitions`, with more `consumers`. Look at which keys share \
         one.";
    MoreConsumers, "one-owner",
        "Add `consumers`. Each needs a [partition] of its own (`partitions`).";
    WiderInput, "order-pipeline",
        "Give the topic before that group more `partitions`, too.";
    Unstick, "no-key-at-all",
        "Small records without a key [stick](sticky partitioner) to one partition. A `key` with a [salt] spreads \
         them.";
    CommitPerPoll, "before-or-after",
        "Each [commit] is a request. Make one for all records of a [poll] (`commit`).";
    MoreBrokers, "how-big",
        "Each copy of each record is work for a [broker]. Add `brokers`, or pass the records through fewer topics.";
    Cheaper, "how-big",
        "Look for what has little to do: `brokers`, `consumers` and `partitions`. Each wait of a [retry topic] has \
         its own, too (`retry.delays.ms`, `retry.consumers`).";
}
