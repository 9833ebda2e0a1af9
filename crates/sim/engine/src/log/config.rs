//! A topic's settings for its logs, by Kafka's names and with Kafka's defaults (`LogConfig`).

use super::{Codec, Signed};
use crate::base::{Micros, config};

const DAY_US: Micros = 86_400_000_000;

config! {
    /// The settings of a topic's logs.
    #[derive(Debug, Clone, PartialEq, Eq)]
    pub struct LogConfig as log_settings {
        /// What happens to old records. delete: they go after a time or at a size. compact: the last record of each key
        /// stays. With both, the last record goes too when it is old enough.
        #[setting(
            1300, cleanup.policy, Log, form::<CleanupPolicy>(),
            live(policy => Command::CleanupPolicy(policy)), section(Retention, 1)
        )]
        pub cleanup: CleanupPolicy = CleanupPolicy::DELETE,
        /// How long records stay at least; -1 for ever. Only whole segments are deleted, so most stay longer. It does
        /// not matter whether a consumer has read them.
        #[setting(
            1310, retention.ms, Log, form::<MaxMillis>(),
            live(time => Command::Retention(time)), section(Retention, 2)
        )]
        pub retention: MaxMillis = MaxMillis(Some(7 * DAY_US)),
        /// How many bytes of each partition stay at least; -1 for no limit. The oldest segment goes if the rest is
        /// still that large.
        #[setting(1320, retention.bytes, Log, form::<MaxBytes>(), section(Retention, 3))]
        pub retention_bytes: MaxBytes = MaxBytes(None),
        /// Whether the leader copies closed segments to the remote store (tiered storage). local.retention.ms then
        /// frees the disks, and retention.ms counts for both tiers. Old records are slower to read.
        #[setting(2110, remote.storage.enable, Log, Switch)]
        pub is_tiered: bool = false,
        /// With tiered storage: how long records stay on the brokers' disks; -2 for retention.ms. A segment goes only
        /// after it was copied.
        #[setting(2115, local.retention.ms, Log, form::<Signed<-2>>())]
        pub local_retention_ms: Signed<-2> = Signed(-2),
        /// With tiered storage: how many bytes of each partition stay on a disk at least; -2 for retention.bytes.
        #[setting(2120, local.retention.bytes, Log, form::<Signed<-2>>())]
        pub local_retention_bytes: Signed<-2> = Signed(-2),
        /// How old a closed segment is before it is copied; -1 for local.retention.ms. With 0 it is copied at once.
        #[setting(2125, remote.copy.lag.ms, Log, form::<Signed<-1>>())]
        pub copy_lag_ms: Signed<-1> = Signed(0),
        /// A segment that waits for remote.copy.lag.ms is copied when this many bytes follow it; -1 for
        /// local.retention.bytes.
        #[setting(2130, remote.copy.lag.bytes, Log, form::<Signed<-1>>())]
        pub copy_lag_bytes: Signed<-1> = Signed(-1),
        /// Whether the leader stops copying. What is in the store stays readable, and the disks keep all new records.
        #[setting(2135, remote.log.copy.disable, Log, Switch)]
        pub is_copy_disabled: bool = false,
        /// Whether remote.storage.enable may be turned off. That deletes the topic's records in the store.
        #[setting(2140, remote.log.delete.on.disable, Log, Switch)]
        pub deletes_on_disable: bool = false,
        /// How long the files of a deleted segment stay on the disk. They take their space until then.
        #[setting(1326, file.delete.delay.ms, Log, millis(0, YEARS_MS))]
        pub file_delete_delay_us: Micros = 60_000_000,
        /// Size of a segment, which is one file of the log. Smaller segments are deleted and compacted sooner, but need
        /// more open files.
        #[setting(1330, segment.bytes, Log, number(1_048_576, INT))]
        pub segment_bytes: u32 = 1 << 30,
        /// A smaller size of a segment than segment.bytes allows, for experiments; 0 for none.
        #[setting(1340, internal.segment.bytes, Log, number(0, INT))]
        pub internal_segment_bytes: u32 = 0,
        /// A new segment begins with the first record that is this much younger than the first of the last segment.
        /// Without a new record, no segment begins.
        #[setting(1350, segment.ms, Log, millis(1, YEARS_MS), section(Retention, 4))]
        pub segment_us: Micros = 7 * DAY_US,
        /// After how many records a replica is flushed to the disk (fsync); -1 for log.flush.interval.messages. With 1,
        /// a power cut loses no acknowledged record, but each write waits for the disks.
        #[setting(1346, flush.messages, Log, form::<MaxRecords>(), section(Flushing, 1))]
        pub flush_messages: MaxRecords = MaxRecords(None),
        /// After what time a replica is flushed to the disk; -1 for log.flush.interval.ms. A broker checks that only as
        /// often as log.flush.scheduler.interval.ms says, and by default never.
        #[setting(1356, flush.ms, Log, form::<MaxMillis>())]
        pub flush_interval: MaxMillis = MaxMillis(None),
        /// Size of each index of a segment. When an index is full, a new segment begins.
        #[setting(1360, segment.index.bytes, Log, number(24, INT))]
        pub index_bytes: u32 = 10 << 20,
        /// Bytes of records between two entries of an index. With fewer, a read finds its offset sooner, but the index
        /// is larger.
        #[setting(1370, index.interval.bytes, Log, number(0, INT))]
        pub index_interval_bytes: u32 = 4_096,
        /// The share of a log that must be uncompacted before the cleaner starts. Less keeps the log smaller, but
        /// rewrites it more often.
        #[setting(1380, min.cleanable.dirty.ratio, Log, form::<Ratio>(), section(Retention, 6))]
        pub min_dirty_ratio: Ratio = Ratio(500),
        /// How long a record stays at least, although its key has a newer one.
        #[setting(1390, min.compaction.lag.ms, Log, millis(0, YEARS_MS))]
        pub min_compaction_lag_us: Micros = 0,
        /// After this time the cleaner starts, however little is dirty; -1 for never. It still needs a new record,
        /// which ends the segment.
        #[setting(1400, max.compaction.lag.ms, Log, form::<MaxMillis>())]
        pub max_compaction_lag: MaxMillis = MaxMillis(None),
        /// How long a tombstone stays after the cleaner has first seen it. A reader that needs longer for the log can
        /// miss it, and keeps the deleted key.
        #[setting(1410, delete.retention.ms, Log, millis(0, YEARS_MS), section(Retention, 7))]
        pub delete_retention_us: Micros = DAY_US,
        /// The topic's compression.type. With producer, batches are stored as they come. With any other, the broker
        /// compresses them again, which takes its time.
        #[setting(
            1420, log.compression.type, Log, Choice(&["producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"]),
            label("compression.type of the topic")
        )]
        pub compression: Option<Codec> = None,
        /// Largest batch of this topic, as it is stored; -1 for the message.max.bytes of the brokers.
        #[setting(1430, max.message.bytes, Log, form::<MaxBytes>())]
        pub max_message_bytes: MaxBytes = MaxBytes(None),
        /// Largest record in a compressed batch, after decompression. It protects brokers and consumers from a small
        /// batch that needs much memory. Records that come uncompressed are not checked.
        #[setting(1434, max.decompressed.message.bytes, Log, number(1, INT - 8))]
        pub max_decompressed_bytes: u32 = 2_147_483_639,
        /// Who sets the timestamp of a record: the producer, or the leader when it appends. Retention goes by it.
        #[setting(1440, message.timestamp.type, Log, Choice(&["CreateTime", "LogAppendTime"]))]
        pub log_append_time: bool = false,
        /// How far a producer's timestamp may be behind the broker's clock; -1 for any time.
        #[setting(1450, message.timestamp.before.max.ms, Log, form::<MaxMillis>())]
        pub timestamp_before_max: MaxMillis = MaxMillis(None),
        /// How far a producer's timestamp may be ahead of the broker's clock; -1 for any time. One record from the
        /// future keeps its whole segment.
        #[setting(1460, message.timestamp.after.max.ms, Log, form::<MaxMillis>())]
        pub timestamp_after_max: MaxMillis = MaxMillis(Some(3_600_000_000)),
    }
}

/// A topic's `cleanup.policy`. With neither `compact` nor `delete`, a log keeps everything.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct CleanupPolicy {
    /// Whether only the last record of each key stays.
    pub compact: bool,
    /// Whether retention deletes old segments.
    pub delete: bool,
}

impl CleanupPolicy {
    /// `cleanup.policy=delete`: retention only.
    pub const DELETE: Self = Self {
        compact: false,
        delete: true,
    };
    /// `cleanup.policy=compact`: compaction only.
    pub const COMPACT: Self = Self {
        compact: true,
        delete: false,
    };

    /// The policy as a value of `cleanup.policy`, such as `compact,delete`.
    pub fn as_str(self) -> &'static str {
        match (self.compact, self.delete) {
            (true, true) => "compact,delete",
            (true, false) => "compact",
            (false, true) => "delete",
            (false, false) => "",
        }
    }
}

/// A time limit, held in µs but configured in milliseconds; `None` (-1) for no limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct MaxMillis(pub Option<Micros>);

/// A limit in bytes; `None` (-1) for no limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MaxBytes(pub Option<u64>);

/// A limit in records, at least 1; `None` (-1) for no limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MaxRecords(pub Option<u64>);

/// A ratio from 0 to 1, in thousandths.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Ratio(pub u16);

impl LogConfig {
    /// The size at which a segment rolls (`LogConfig.segmentSize`).
    pub(crate) fn segment_size(&self) -> u32 {
        match self.internal_segment_bytes {
            0 => self.segment_bytes,
            bytes => bytes,
        }
    }

    /// The age at which a segment rolls (`LogConfig.maxSegmentMs`).
    pub(crate) fn max_segment_us(&self) -> Micros {
        match self.max_compaction_lag.0 {
            // The cleaner skips the active segment, so that has to roll within `max.compaction.lag.ms`.
            Some(lag_us) if self.cleanup.compact && lag_us > 0 => lag_us.min(self.segment_us),
            _ => self.segment_us,
        }
    }

    /// Whether `min.compaction.lag.ms` exceeds `max.compaction.lag.ms` (`LogConfig.validateValues`).
    pub(crate) fn has_conflicting_lags(&self) -> bool {
        self.max_compaction_lag
            .0
            .is_some_and(|max| self.min_compaction_lag_us > max)
    }
}
