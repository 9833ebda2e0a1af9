//! Settings and metrics of stream processing: stateful applications, as built with Kafka Streams.

use super::Guarantee;
use crate::base::{Micros, config};
use crate::log::MaxMillis;
use partitura_format::table;

table! {
    /// The stream processing operation that an application applies to its records.
    pub enum StreamOperation {
        /// The application does no stream processing.
        None = "none",
        /// The application writes each record to `output.topic`, with its subject as key.
        Repartition = "repartition",
        /// The application counts the records of each subject.
        Count = "count",
        /// The application looks up the subject of each record in a table.
        Join = "join",
        /// The application writes each record to `output.topic`, with the same key.
        Map = "map",
        /// The application adds up the counts of the keys of each subject.
        Merge = "merge",
    }
}

table! {
    /// When the count of a window goes to `output.topic`.
    pub enum Emit {
        /// The count is emitted each time it is flushed from the cache.
        Updates = "updates",
        /// A buffer behind the cache holds the count until its window has closed (`KTableSuppressProcessorSupplier`).
        Suppress = "suppress",
        /// The count is read from the store when the window has closed (`EmitStrategy.onWindowClose`).
        OnWindowClose = "onWindowClose",
    }
}

table! {
    /// Where an application gets its state from, when it takes over a partition.
    pub enum Restore {
        /// The application reads its input again, up to the committed offset.
        Replay = "replay",
        /// The application reads `output.topic`, where it has written each change.
        Changelog = "changelog",
        /// The application reads an internal topic with each change of its store, as Kafka Streams does.
        Internal = "internal",
        /// The application restores nothing, and starts with an empty state.
        None = "none",
    }
}

config! {
    /// The settings of a stream processing application.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct StreamConfig as stream_settings {
        /// What the application does. repartition: it writes each record to output.topic with its subject as key.
        /// count: it counts the records of each key, and writes new counts to output.topic if it has one. join: it
        /// looks up each record in the table of join.table, and writes those that have a row. map: it writes each
        /// record to output.topic, with its key. merge: the second step of a count with salted or compound keys. It
        /// adds up the latest counts of ad-1#0, ad-1#1 and so on to the total of ad-1, in the windows of that count.
        #[setting(
            1750, stream.operation, Streams, Choice(&["none", "repartition", "count", "join", "map", "merge"]),
            inherited(false), label("stream operation"), section(Streams, 1)
        )]
        pub operation: StreamOperation = StreamOperation::None,
        /// With stream.operation: whether the application is built with Kafka Streams. That has a cache, commits at
        /// intervals, drops records without a key, and joins by partition and timestamp. An application by hand commits
        /// after each poll, and joins with all rows that its consumer has.
        #[setting(1751, kafka.streams, Streams, Switch, label("built with Kafka Streams"))]
        pub uses_library: bool = true,
        /// How a consumer gets the state of a partition that it takes over. replay: it reads its input again from the
        /// start. changelog: it reads the first output.topic, which is short if it is compacted. internal: it reads
        /// GROUP-store-changelog, an internal topic that it creates and writes as Kafka Streams does. none: the state
        /// is lost. The changelog of a merge is its input.
        #[setting(
            1755, state.restore, Streams, Choice(&["replay", "changelog", "internal", "none"]),
            label("state restoration"), section(Streams, 2)
        )]
        pub restore: Restore = Restore::Replay,
        /// How long a consumer needs to restore one record. It processes no new ones meanwhile.
        #[setting(1760, restore.ms, Streams, millis(0, 10_000), label("restore time per record (ms)"))]
        pub restore_us: Micros = 100,
        /// With count: the length of each window, by the timestamps of records. 0 is for one count without an end.
        #[setting(
            1765, window.size.ms, Streams, millis(0, 24 * HOUR_MS),
            label("window size (ms)"), section(Streams, 3)
        )]
        pub window_us: Micros = 0,
        /// How long a window accepts late records after its end. Longer loses fewer, but the result is final later.
        #[setting(
            1770, window.grace.ms, Streams, millis(0, 24 * HOUR_MS),
            label("grace period (ms)"), section(Streams, 4)
        )]
        pub grace_us: Micros = 0,
        /// With Kafka Streams: when the count of a window goes to output.topic. updates: each time that it leaves the
        /// cache. suppress and onWindowClose: when a later record has closed the window.
        #[setting(
            1771, window.emit, Streams, Choice(&["updates", "suppress", "onWindowClose"]),
            label("emit strategy")
        )]
        pub emit: Emit = Emit::Updates,
        /// With join: which topic of group.topics is the table. A consumer knows only the rows of its own partitions.
        #[setting(1785, join.table, Streams, OPTIONAL_NAME, inherited(false), label("table of the join"))]
        pub table: String = String::new(),
        /// With Kafka Streams: whether the application has a repartition topic somewhere else. Only then, or with
        /// group.protocol=streams, does it refuse a join of topics with different numbers of partitions.
        #[setting(1791, topology.has.repartition, Streams, Switch, label("topology with a repartition topic"))]
        pub has_repartition: bool = false,
        /// With Kafka Streams: time between two commits. If not set: 30000, or 100 with exactly_once_v2. Longer
        /// writes fewer counts, but results come later, and more records are read again after a crash.
        #[setting(1761, commit.interval.ms, Streams, optional_millis(0, HOUR_MS))]
        pub commit_interval_us: Option<Micros> = None,
        /// With Kafka Streams: memory for counts that are not written yet. They leave it at a commit, or when it is
        /// full. With 0, each new count is written at once.
        #[setting(1781, statestore.cache.max.bytes, Streams, number(0, 1 << 40))]
        pub cache_bytes: u64 = 10 << 20,
        /// With Kafka Streams and several topics: how long a task waits for a topic that has no new record, because one
        /// with an older timestamp may come. With 0 it waits only for records that the broker has, and with -1 never.
        #[setting(1801, max.task.idle.ms, Streams, form::<MaxMillis>())]
        pub max_idle: MaxMillis = MaxMillis(Some(0)),
        /// With Kafka Streams and the classic protocol: whether close() leaves the group, as with CloseOptions and
        /// LEAVE_GROUP. If not, its partitions are not read until session.timeout.ms is over.
        #[setting(1811, leave.group.on.close, Streams, Switch, label("leave the group on close"))]
        pub leaves_on_close: bool = false,
        /// With Kafka Streams and an output.topic: the topic for the input that Streams was working on when it
        /// failed (KIP-1034). Empty for none.
        /// The application still ends at such a record, unless failure.policy is skip.
        #[setting(1821, errors.dead.letter.queue.topic.name, Streams, OPTIONAL_NAME)]
        pub dead_letter_topic: String = String::new(),
    }
}

impl StreamConfig {
    const COMMIT_INTERVAL_US: Micros = 30_000_000;
    const EXACTLY_ONCE_COMMIT_INTERVAL_US: Micros = 100_000;

    /// Whether the application is stateful: it counts, merges counts or joins.
    #[inline]
    pub fn is_stateful(&self) -> bool {
        self.has_counts() || self.operation == StreamOperation::Join
    }

    /// Whether the application's state and results are counts. Such a result carries its count as its sequence number.
    #[inline]
    pub fn has_counts(&self) -> bool {
        matches!(self.operation, StreamOperation::Count | StreamOperation::Merge)
    }

    /// Whether the application follows the rules of Kafka Streams.
    #[inline]
    pub fn is_kafka_streams(&self) -> bool {
        self.operation != StreamOperation::None && self.uses_library
    }

    /// `commit.interval.ms`, whose default depends on the guarantee (`StreamsConfig`).
    pub fn commit_interval(&self, guarantee: Guarantee) -> Micros {
        match (self.commit_interval_us, guarantee) {
            (Some(interval_us), _) => interval_us,
            (None, Guarantee::ExactlyOnce) => Self::EXACTLY_ONCE_COMMIT_INTERVAL_US,
            (None, _) => Self::COMMIT_INTERVAL_US,
        }
    }
}

/// The reason why a stream application has rejected its topics: a mismatch of partition counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum StreamRefusal {
    /// The topics of the join have different numbers of partitions.
    Join,
    /// The changelog and the input topic have different numbers of partitions.
    Changelog,
    /// The repartition topic does not have the number of partitions that Kafka Streams would give it now.
    Repartition,
}

impl StreamRefusal {
    /// Returns the name of the exception that Kafka Streams throws. With the streams protocol the coordinator checks
    /// the topics, and reports every partition mismatch with one status (`StreamThread.handleStreamsRebalanceData`).
    #[must_use]
    pub fn exception(self, has_classic_protocol: bool) -> &'static str {
        match self {
            Self::Changelog | Self::Repartition if has_classic_protocol => "StreamsException",
            _ => "TopologyException",
        }
    }
}

/// A topic between two steps of Kafka Streams, whose number of partitions Kafka Streams has chosen.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RepartitionTopic {
    /// The topic's name.
    pub name: String,
    /// The topics that determine the partition count: the repartition topic must have as many partitions as the largest
    /// of them.
    pub follows: Vec<String>,
}

/// The metrics of a stream processing application, summed over all its consumers.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct StreamMetrics {
    /// Records that came after their window had closed.
    pub late: u64,
    /// Records without a key or a value that Kafka Streams has dropped. With `late`, they are `dropped-records-total`.
    pub incomplete: u64,
    /// The number of records for which the join found a row in the table.
    pub joined: u64,
    /// The number of records for which the join found no row in the table.
    pub unjoined: u64,
    /// The number of records that the last state restore read.
    pub restored: u64,
    /// The duration of the last state restore.
    pub restore_us: Micros,
    /// Set if a consumer has refused topics with different numbers of partitions.
    pub refusal: Option<StreamRefusal>,
}
