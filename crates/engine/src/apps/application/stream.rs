//! Settings and figures of stream processing: applications with a state, as Kafka Streams builds them.

use crate::base::{Micros, config, named};

named! {
    /// What an application does with its records.
    #[derive(Debug, Clone, Copy, PartialEq, Eq)]
    pub enum Operation {
        /// It has no state.
        None = "none",
        /// It writes each record to `output.topic`, with its subject as key.
        Repartition = "repartition",
        /// It counts the records of each subject.
        Count = "count",
        /// It looks up the subject of each record in a table.
        Join = "join",
    }
}

named! {
    /// Where an application gets its state from, when it takes over a partition.
    #[derive(Debug, Clone, Copy, PartialEq, Eq)]
    pub enum Restore {
        /// It reads its input again, up to the committed offset.
        Replay = "replay",
        /// It reads `output.topic`, where it has written each change.
        Changelog = "changelog",
        /// It begins with nothing.
        None = "none",
    }
}

config! {
    /// An application that processes a stream.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct StreamConfig as stream_settings {
        /// What the application does. repartition: it writes each record to output.topic with its subject as key.
        /// count: it counts the records of each subject, and writes each new count to output.topic if it has one.
        /// join: it looks up each record in the table of join.table.
        #[setting(1750, "stream.operation", Streams, Choice(&["none", "repartition", "count", "join"]), inherited(false))]
        pub operation: Operation = Operation::None,
        /// How a consumer gets the state of a partition that it takes over. replay: it reads its input again from the
        /// start. changelog: it reads output.topic, which is short if it is compacted. none: the state is lost.
        #[setting(1755, "state.restore", Streams, Choice(&["replay", "changelog", "none"]))]
        pub restore: Restore = Restore::Replay,
        /// How long a consumer needs to restore one record. It processes no new ones meanwhile.
        #[setting(1760, "restore.ms", Streams, millis(0, 10_000))]
        pub restore_us: Micros = 100,
        /// With count: the length of each window, by the time of the event. 0 is for one count without an end.
        #[setting(1765, "window.size.ms", Streams, millis(0, 24 * HOUR_MS))]
        pub window_us: Micros = 0,
        /// How long a window accepts late records after its end. Longer loses fewer, but the result is final later.
        #[setting(1770, "window.grace.ms", Streams, millis(0, 24 * HOUR_MS))]
        pub grace_us: Micros = 0,
        /// Percentage of the application's input whose event has happened late.ms before it was sent, as on a phone
        /// that was offline.
        #[setting(1775, "late.percent", Streams, number(0, 100), inherited(false))]
        pub late_percent: u8 = 0,
        /// How late these records are.
        #[setting(1780, "late.ms", Streams, millis(0, 24 * HOUR_MS))]
        pub late_us: Micros = 30_000_000,
        /// With join: which topic of group.topics is the table. A consumer knows only the rows of its own partitions.
        #[setting(1785, "join.table", Streams, OPTIONAL_NAME, inherited(false))]
        pub table: String = String::new(),
        /// With join: whether the application refuses topics with different numbers of partitions, as Kafka Streams
        /// does. A join that is written by hand misses rows instead.
        #[setting(1790, "join.check.partitions", Streams, Switch)]
        pub checks_partitions: bool = true,
    }
}

impl StreamConfig {
    /// Whether the application has a state.
    #[inline]
    pub fn is_stateful(&self) -> bool {
        matches!(self.operation, Operation::Count | Operation::Join)
    }
}

/// Sums over all consumers of such an application.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct StreamFigures {
    /// Records that came after their window had closed (`dropped-records-total`).
    pub late: u64,
    /// Records whose row was in the table.
    pub joined: u64,
    /// Records whose row was not.
    pub unjoined: u64,
    /// The records that the last restore has read.
    pub restored: u64,
    /// How long it took.
    pub restore_us: Micros,
    /// Whether a consumer has refused topics with different numbers of partitions.
    pub is_refused: bool,
}
