//! Settings of an application: when it commits, and how it handles records that it cannot process.

use super::{ConsumerRole, StreamOperation};
use crate::base::{Micros, Offset, config};
use crate::log::FailureWhy;
use partitura_format::table;

/// When the application calls `commitSync`, if `enable.auto.commit` is off.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum CommitStrategy {
    /// After all records of a poll. After a crash, uncommitted records are read again.
    #[default]
    EachPoll,
    /// After each record. At most one record is read again, but each costs a request and a response.
    EachRecord,
    /// Before the records of a poll are processed. After a crash, unprocessed records are lost.
    BeforeProcessing,
}

/// How the application handles a record that it cannot process.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum FailurePolicy {
    /// The application retries forever, and repeats the last delay once the others are used up. The record blocks its
    /// partition.
    #[default]
    Stop,
    /// The application skips the record.
    Skip,
    /// The application retries after each delay, without polling in between.
    InPlace,
    /// The application sends the record to a retry topic and continues with the next one.
    RetryTopics,
    /// The application waits, seeks back to the record and polls again, for each delay (Spring's `DefaultErrorHandler`
    /// with a `BackOff`).
    SeekBack,
    /// Spring for Apache Kafka with nothing configured: it seeks back without a wait, and skips the record after
    /// [`ApplicationConfig::SPRING_ATTEMPTS`].
    SpringDefault,
}

impl FailurePolicy {
    /// Whether the application seeks back and polls again after each failure, and so reads the rest of the poll's
    /// records again.
    #[must_use]
    pub fn seeks_back(self) -> bool {
        matches!(self, Self::SeekBack | Self::SpringDefault)
    }

    /// Whether the application waits in its thread, so that a failing record holds up all of its partitions.
    #[must_use]
    pub fn blocks_consumer(self) -> bool {
        self == Self::InPlace || self.seeks_back()
    }
}

/// `worker.order`: which records a consumer's worker threads must process in order.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WorkerOrder {
    /// Records with the same key are processed in order. Records without a key have no order.
    Key,
    /// Records of the same partition are processed in order.
    Partition,
    /// No order is kept: a free worker takes the next record.
    None,
}

/// `processing.guarantee`: how an application keeps its results consistent with its committed offsets.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Guarantee {
    /// The application commits its offsets after its results are stored.
    AtLeastOnce,
    /// Results and offsets are in one transaction (KIP-447).
    ExactlyOnce,
    /// The application writes each result to its database once, and publishes it from there.
    Outbox,
}

table! {
    /// A call in the application's poll loop after which a user can kill the process.
    #[derive(Hash)]
    pub enum CallName {
        /// `poll()` has returned records.
        Poll = "poll",
        /// The application's transaction has begun.
        Begin = "begin",
        /// The application's results are stored.
        Send = "send",
        /// The application's offsets are a part of the transaction.
        SendOffsets = "send-offsets",
        /// The application's transaction is committed.
        Commit = "commit",
        /// The application has processed a record, which has had its effect, and has committed nothing since.
        Process = "process",
    }
}

config! {
    /// The settings of a consumer's application, as opposed to those of Kafka's consumer.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct ApplicationConfig as application_settings {
        /// How long the application works on each record. If records come faster, the lag grows.
        #[setting(
            760, processing.ms, Consumers, millis(0, HOUR_MS),
            label("processing time (ms)"), section(ConsumerGroup, 3), section(Membership, 2)
        )]
        pub processing_us: Micros = 0,
        /// Records that take longer than processing.ms: key:ad-1:5000 makes each record about ad-1 take 5 s, and
        /// percent:2:5000 does so for 2 % of all records. The records behind a slow one wait, even if no partition is hot.
        #[setting(765, slow.records, Consumers, form::<Option<SlowRecords>>(), inherited(false), label("slow records"))]
        pub slow_records: Option<super::SlowRecords> = None,
        /// The fixed time of each call to the database or service, beside processing.ms for each of its records. A
        /// batch pays it only once.
        #[setting(761, processing.call.ms, Consumers, millis(0, HOUR_MS), label("fixed time per call (ms)"))]
        pub call_us: Micros = 0,
        /// Batch processing: the largest number of records in one call. They come from one poll and one partition. If
        /// one of them fails, all fail, and the error handling applies to all. Consumers of retry topics use no batches.
        #[setting(
            763, processing.batch.size, Consumers, number(1, 10_000),
            label("records per call"), share_groups(false)
        )]
        pub batch_size: u32 = 1,
        /// How many threads of each consumer process records. With more than 1, the consumer only polls and hands the
        /// records to its workers. It commits up to the first unfinished record, so a crash causes more duplicates.
        /// With enable.auto.commit, a crash loses all that the workers had.
        #[setting(
            762, workers, Consumers, number(1, 64),
            label("workers"), section(ConsumerGroup, 4), share_groups(false)
        )]
        pub workers: u8 = 1,
        /// With workers: which records stay in order. key: a slow partition gets faster, but one hot key does not.
        /// partition: it helps only a consumer with several partitions. none: the fastest, and records overtake.
        #[setting(764, worker.order, Consumers, Choice(&["key", "partition", "none"]), label("ordering among workers"))]
        pub worker_order: WorkerOrder = WorkerOrder::Key,
        /// When the application commits: after all records of a poll, so a crash duplicates some; after each record, so
        /// a crash duplicates at most one, but each record costs a request; or before processing, so a crash loses
        /// some.
        #[setting(
            900, commit, Consumers, Choice(&["each-poll", "each-record", "before-processing"]),
            label("commit"), section(ConsumerGroup, 5), section(Commits, 1), share_groups(false)
        )]
        pub commit: CommitStrategy = CommitStrategy::EachPoll,
        /// Which offset the application commits: the one after its last record, or the consumer's position. They differ
        /// after a transaction, whose marker takes an offset: then the first leaves a lag of 1.
        #[setting(885, committed.offset, Consumers, Choice(&["last-record", "position"]), label("offset to commit"))]
        pub commits_position: bool = false,
        /// The topics to which the application writes a result for each record, with commas between. Empty for none.
        /// With exactly_once_v2, one transaction has the results in all of them, and the retries and dead letters.
        /// Other applications and the topic's producers may write there, too.
        // Read it with `output_topics`.
        #[setting(
            1700, output.topic, Transactions, TOPIC_NAMES,
            inherited(false), label("output topic"), section(Transactions, 5), share_groups(false)
        )]
        pub output_topic: String = String::new(),
        /// How results and offsets stay together. at_least_once: it commits after the results are stored, so a crash
        /// duplicates some. exactly_once_v2: both are in one transaction. outbox: results go to a table of its database
        /// first, and are published from there, at least once.
        #[setting(
            1710, processing.guarantee, Transactions, Choice(&["at_least_once", "exactly_once_v2", "outbox"]),
            section(Transactions, 6)
        )]
        pub guarantee: Guarantee = Guarantee::AtLeastOnce,
        /// Whether a restarted application keeps its transactional.id. With the same id it aborts its old transaction
        /// at once. With a new one, readers wait until that has timed out.
        #[setting(
            1720, restart.transactional.id, Transactions, Choice(&["same", "new"]),
            label("transactional id after a restart")
        )]
        pub has_new_id_at_restart: bool = false,
        /// The stream processing settings: which state the application keeps, and how it uses that state.
        pub stream: super::StreamConfig = super::StreamConfig::default(),
        /// With schema.registry: the schema that the application was built with. It fails at a record that lacks one of
        /// its fields. A change during a run deploys a new version of the application.
        #[setting(
            1835, consumer.schema, Systems,
            Choice(&["first", "optional-field", "required-field", "without-field", "other-type"]),
            live(schema => Command::DeployConsumers(schema)), label("schema of the consumer")
        )]
        pub schema: crate::wire::Schema = crate::wire::Schema::First,
        /// Whether the application closes its consumer when poll() throws. If not, the consumer still sends heartbeats,
        /// and its partitions are not read until max.poll.interval.ms is over.
        #[setting(890, close.on.exception, Consumers, Switch, label("close on an exception"))]
        pub closes_on_exception: bool = true,
        /// What the application does with its polled records when it gets SIGTERM. finish-poll: it processes them,
        /// commits what is done and no more, and closes its consumer; a record that fails or hangs is left to the next
        /// owner. drop-poll: it closes at once, so with enable.auto.commit they are committed and never processed.
        #[setting(
            892, on.shutdown, Consumers, Choice(&["drop-poll", "finish-poll"]),
            label("polled records at a stop")
        )]
        pub finishes_poll: bool = true,
        /// What an application does with a record that fails. stop: it tries again forever, and the partition waits.
        /// skip: the record is skipped, and lost. in-place: it tries again after each delay, while later records wait
        /// and max.poll.interval.ms runs. retry-topics: the record goes to a retry topic for each delay, and later
        /// records overtake it. seek-back: like in-place, but it polls between the attempts, as Spring's
        /// DefaultErrorHandler does. spring-default: Spring with nothing configured, which makes 10 attempts without a
        /// delay, and then skips the record. Kafka Streams does not try again with stop: it ends.
        #[setting(
            940, failure.policy, Consumers,
            Choice(&["stop", "skip", "in-place", "retry-topics", "seek-back", "spring-default"]),
            inherited(false), label("error handling"), section(ProcessingFailures, 4), share_groups(false)
        )]
        pub policy: FailurePolicy = FailurePolicy::Stop,
        /// What a failure affects. record: only the failed record. poll: with skip, the rest of its partition in that
        /// poll is skipped, too, as in Micronaut. With seek-back and spring-default, each attempt repeats the good
        /// records of that poll, as in Camel with breakOnFirstError.
        #[setting(
            945, failure.scope, Consumers, Choice(&["record", "poll"]),
            inherited(false), label("scope of a failure"), share_groups(false)
        )]
        pub fails_whole_poll: bool = false,
        /// The waits before the second attempt, the third, and so on: 1000,5000,30000. exponential:1000:3:4 means four
        /// waits from 1 000 ms on, each three times the one before. With retry-topics, each wait has its own topic.
        /// More waits survive a longer outage, but keep a hopeless record longer.
        #[setting(
            950, retry.delays.ms, Consumers, form::<RetryDelays>(),
            label("retry backoff (ms)"), section(ProcessingFailures, 5), share_groups(false)
        )]
        pub delays: RetryDelays = RetryDelays::default(),
        /// Whether a poison pill is retried like any other. off: the application tells it from an outage by its
        /// exception, and gives it up at once, as with Spring's addNotRetryableExceptions. With stop it then becomes a
        /// dead letter, and only an outage is waited out.
        #[setting(
            955, retry.poison, Consumers, Choice(&["off", "on"]),
            inherited(false), label("retry poison pills"), share_groups(false)
        )]
        pub retries_poison: bool = true,
        /// How much longer or shorter each wait is, at random. So records that failed together do not come back
        /// together.
        #[setting(
            960, retry.jitter.percent, Consumers, number(0, 100),
            label("backoff jitter (%)"), share_groups(false)
        )]
        pub jitter_percent: u8 = 0,
        /// With in-place, seek-back and retry-topics: whether a record goes to the dead-letter topic after its last
        /// attempt, where people can look at it and send it back. If not, it is skipped.
        #[setting(
            970, dead.letters, Consumers, Choice(&["off", "on"]),
            label("dead-letter queue"), share_groups(false)
        )]
        pub dead_letters: bool = true,
        /// When the offset of a failed record is committed: after its retry topic or the DLQ has acknowledged it, or
        /// without waiting for that. Then the record is lost if the write fails.
        #[setting(
            972, retry.commit, Consumers, Choice(&["after-ack", "before-ack"]),
            inherited(false), label("commit of a failed record"), share_groups(false)
        )]
        pub commits_before_ack: bool = false,
        /// With retry-topics: whether later records of a key follow the one that is retried, so that they stay in
        /// order. Consumers then have to look up each key, and one failure delays the whole key.
        #[setting(
            980, retry.keep.order, Consumers, Choice(&["off", "on"]),
            label("ordered retries"), share_groups(false)
        )]
        pub keep_order: bool = false,
        /// With retry-topics: auto.offset.reset of the groups that read them. With latest, a consumer that restarts
        /// before its first commit skips the records that wait.
        #[setting(
            986, retry.auto.offset.reset, Consumers, Choice(&["earliest", "latest"]),
            inherited(false), label("auto.offset.reset of retry groups"), share_groups(false)
        )]
        pub retries_start_at_latest: bool = false,
        /// With retry-topics: how a consumer waits until a record is due. pause: it pauses the partition, and keeps
        /// polling. sleep: its thread sleeps, and max.poll.interval.ms runs.
        #[setting(
            988, retry.wait, Consumers, Choice(&["pause", "sleep"]),
            inherited(false), label("wait in a retry topic"), share_groups(false)
        )]
        pub sleeps_until_due: bool = false,
        /// With retry-topics: number of consumers of each retry topic.
        #[setting(
            990, retry.consumers, Consumers, number(1, 3),
            label("consumers per retry topic"), share_groups(false)
        )]
        pub retry_consumers: u8 = 1,
        /// With retry-topics: whether groups share the retry topics that are named after their topic, as with Spring's
        /// default names. Then a record that fails in one group comes again in the others.
        #[setting(
            992, retry.topics.shared, Consumers, Choice(&["off", "on"]),
            label("shared retry topics"), share_groups(false)
        )]
        pub shares_retry_topics: bool = false,
        /// With retry-topics: where dead letters are sent back to. In the topic, every group gets them again. In its
        /// first retry topic, only this group does.
        #[setting(
            993, redrive.to, Consumers, Choice(&["topic", "retry-topic"]),
            label("redrive target"), share_groups(false)
        )]
        pub redrives_to_retry_topic: bool = false,
        /// The settings of the producer and the topics for retry records and dead letters.
        pub copies: super::RetryRecordConfig = super::RetryRecordConfig::default(),
    }
}

impl ApplicationConfig {
    /// One record's share of the fixed time of a call, if the batch is as full as `max.poll.records` allows.
    pub(crate) fn call_us_per_record(&self, max_poll_records: u32) -> Micros {
        self.call_us
            .div_ceil(self.batch_size.min(max_poll_records).max(1).into())
    }

    /// The maximum number of retry topics.
    pub(crate) const MAX_TIERS: u8 = 6;

    /// The number of attempts that Spring's default error handler makes at a record (`SeekUtils.DEFAULT_MAX_FAILURES`).
    pub(crate) const SPRING_ATTEMPTS: u32 = 10;

    /// Returns the backoff after `attempts` failed attempts (1 or more), or `None` if no attempt is left.
    pub fn delay_after(&self, attempts: u32) -> Option<Micros> {
        match self.policy {
            FailurePolicy::SpringDefault if attempts < Self::SPRING_ATTEMPTS => Some(0),
            FailurePolicy::SpringDefault => None,
            _ => self.delays.after(attempts),
        }
    }

    /// Whether each retry of a failed record also reprocesses the good records of the same poll.
    pub(crate) fn repeats_poll(&self) -> bool {
        self.fails_whole_poll && self.policy.seeks_back()
    }

    /// Whether a record that fails for this reason gets no further attempt (Spring's `ExceptionClassifier`).
    pub(crate) fn is_fatal(&self, why: FailureWhy) -> bool {
        match why {
            FailureWhy::Poison => !self.retries_poison,
            FailureWhy::Unreadable => !self.retries_poison || self.policy.seeks_back(),
            FailureWhy::Transient | FailureWhy::Outage | FailureWhy::Follows => false,
        }
    }

    /// Returns the backlog that batch processing can have while it keeps up with `per_s` records a second, or 0 without
    /// batches. Records pile up during each call, and only that fills the batches.
    #[must_use]
    pub fn usual_batch_backlog(&self, per_s: u64) -> u64 {
        // A record waits for up to three polls: the one in progress, the one that is prefetched, and its own. Each
        // takes two or three calls, because its last batch is rarely full.
        const CALLS: u64 = 8;
        if self.batch_size > 1 {
            per_s * CALLS * self.call_us / 1_000_000
        } else {
            0
        }
    }

    /// Number of retry topics.
    pub fn tiers(&self) -> u8 {
        match self.policy {
            FailurePolicy::RetryTopics => self.delays.count().min(Self::MAX_TIERS),
            _ => 0,
        }
    }

    /// Returns the role of the consumers that receive redriven dead letters: those of the first retry topic, or of the
    /// main topic.
    #[must_use]
    pub fn redrives_to(&self) -> ConsumerRole {
        if self.redrives_to_retry_topic && self.tiers() > 0 {
            ConsumerRole::Retry(1)
        } else {
            ConsumerRole::Main
        }
    }

    /// Whether the simulation can revoke a partition while the application is processing records. An application with
    /// output topics or state must finish its poll first.
    pub(crate) fn survives_rebalance_in_work(&self) -> bool {
        !self.has_output() && self.stream.operation == StreamOperation::None
    }

    /// Whether the application uses a dead-letter topic.
    pub fn has_dead_letters(&self) -> bool {
        match self.policy {
            FailurePolicy::Stop => !self.retries_poison,
            FailurePolicy::InPlace | FailurePolicy::SeekBack | FailurePolicy::RetryTopics => self.dead_letters,
            FailurePolicy::Skip | FailurePolicy::SpringDefault => false,
        }
    }

    /// Whether the application writes to retry topics or a dead-letter topic, which needs a producer in each consumer's
    /// process.
    pub fn forwards_records(&self) -> bool {
        self.tiers() > 0 || self.has_dead_letters()
    }

    /// The topics of `output.topic`, in their order. The first one is the changelog, if the application has one.
    pub fn output_topics(&self) -> impl Iterator<Item = &str> {
        self.output_topic.split(',').filter(|name| !name.is_empty())
    }

    /// Whether `output.topic` names a topic.
    #[inline]
    pub fn has_output(&self) -> bool {
        !self.output_topic.is_empty()
    }

    /// Whether `output.topic` names this topic.
    pub fn has_output_to(&self, topic: &str) -> bool {
        self.output_topics().any(|name| name == topic)
    }

    /// Whether the application writes its results, its retries and its dead letters in transactions.
    pub fn has_transactions(&self) -> bool {
        self.has_output() && self.guarantee == Guarantee::ExactlyOnce
    }

    /// The topics of `output.topic`, and then the dead-letter topic of Kafka Streams, if the application has one.
    pub fn written_topics(&self) -> impl Iterator<Item = &str> {
        self.output_topics().chain(self.stream_dlq())
    }

    /// The dead-letter topic of Kafka Streams, if the application has one.
    pub fn stream_dlq(&self) -> Option<&str> {
        let name = self.stream.dead_letter_topic.as_str();
        (self.stream.is_kafka_streams() && !name.is_empty()).then_some(name)
    }

    /// The calls that the application makes for each poll, in their order.
    pub fn calls(&self) -> &'static [CallName] {
        use CallName::{Begin, Commit, Poll, Process, Send, SendOffsets};
        if !self.has_output() {
            return &[Poll, Process];
        }
        match self.guarantee {
            Guarantee::ExactlyOnce => &[Poll, Begin, Process, Send, SendOffsets, Commit],
            Guarantee::AtLeastOnce | Guarantee::Outbox => &[Poll, Process, Send],
        }
    }
}

/// The backoff between the attempts at a failed record: the delays before attempts 2, 3 and so on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum RetryDelays {
    /// A list of delays.
    Listed(Vec<Micros>),
    /// Each delay is `factor` times the one before.
    Exponential {
        /// The first delay.
        first_us: Micros,
        /// Multiplier of each further delay.
        factor: u32,
        /// Number of delays.
        count: u8,
    },
}

impl Default for RetryDelays {
    fn default() -> Self {
        RetryDelays::Listed(vec![1_000_000, 5_000_000, 30_000_000])
    }
}

impl RetryDelays {
    /// The cap on a delay (one hour).
    pub const LONGEST_US: Micros = 3_600_000_000;

    /// The maximum number of delays.
    pub const MAX: u8 = 30;

    /// Number of delays.
    pub fn count(&self) -> u8 {
        match self {
            RetryDelays::Listed(listed) => u8::try_from(listed.len()).unwrap_or(u8::MAX),
            RetryDelays::Exponential { count, .. } => *count,
        }
    }

    /// Returns the delay after `attempts` failed attempts (1 or more), or `None` if the delays are used up.
    pub fn after(&self, attempts: u32) -> Option<Micros> {
        let index = attempts.checked_sub(1)?;
        match self {
            RetryDelays::Listed(listed) => listed.get(index as usize).copied(),
            RetryDelays::Exponential {
                first_us,
                factor,
                count,
            } => {
                if index >= u32::from(*count) {
                    return None;
                }
                let times = u64::from(*factor).saturating_pow(index);
                Some(first_us.saturating_mul(times).min(Self::LONGEST_US))
            }
        }
    }

    /// Like [`RetryDelays::after`], but repeats the last delay forever.
    pub(crate) fn delay_repeating_last(&self, attempts: u32) -> Micros {
        let last = u32::from(self.count());
        self.after(attempts.clamp(1, last.max(1))).unwrap_or(1_000_000)
    }
}

/// A rule that marks records as poison pills, whose processing always fails.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Poison {
    /// The records that the rule selects.
    pub what: PoisonTarget,
    /// Whether a selected record kills the process instead of only failing.
    pub crash: bool,
}

/// The records that a poison pill rule selects.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum PoisonTarget {
    /// All records about this subject, whether or not they have a key.
    Key(String),
    /// The one record at this partition and offset.
    Offset {
        /// The partition's number.
        partition: u16,
        offset: Offset,
    },
}

impl Poison {
    /// The maximum number of poison pill rules.
    pub const MAX: usize = 100;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn exponential_delays_grow_by_their_factor_and_end() {
        let delays = RetryDelays::Exponential {
            first_us: 1_000,
            factor: 3,
            count: 4,
        };
        let waits: Vec<Option<Micros>> = (0..6).map(|attempts| delays.after(attempts)).collect();
        assert_eq!(waits, [None, Some(1_000), Some(3_000), Some(9_000), Some(27_000), None]);
        assert_eq!(delays.delay_repeating_last(99), 27_000);
    }

    #[test]
    fn no_delay_is_longer_than_an_hour() {
        let delays = RetryDelays::Exponential {
            first_us: 3_000_000,
            factor: 1_000,
            count: 9,
        };
        assert_eq!(delays.after(9), Some(RetryDelays::LONGEST_US));
    }
}
