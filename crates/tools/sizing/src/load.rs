//! The traffic and the bytes that follow from the inputs, before any machine is counted.

use crate::inputs::SizingInputs;
use crate::numbers::{speed, whole};
use partitura_format::four_digits_rounded;

/// The minimum headroom factor over the average load. At 100 % utilization, a consumer or a broker never catches up
/// after a pause. The value is a guess.
pub(crate) const MIN_HEADROOM: f64 = 1.25;
/// The seconds of a day.
pub(crate) const DAY_S: f64 = 86_400.0;

/// The load on the whole cluster, in bytes and seconds. Disk space is sized for the average, and everything else for
/// the peak.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ClusterLoad {
    /// The headroom factor: the peak divided by the average, at least `MIN_HEADROOM`. This is the only safety margin on
    /// throughput.
    pub headroom: f64,
    /// Records per second at peak.
    pub peak_rate: f64,
    /// Bytes per second from the producers, on average and after compression.
    pub writes: f64,
    /// Bytes per second from the producers, at peak and after compression.
    pub peak_writes: f64,
    /// Bytes per second into all brokers at peak, from producers and leaders.
    pub network_in: f64,
    /// Bytes per second out of all brokers at peak, to followers and consumers.
    pub network_out: f64,
    /// The bytes written per day, before replication.
    pub daily: f64,
    /// The bytes retained, over all replicas.
    pub stored: f64,
    /// The size of all disks: the stored bytes and the free space.
    pub disk: f64,
    /// The size of all disks with tiered storage, which keeps only the local retention on them.
    pub tiered_disk: f64,
    /// The bytes in the remote store with tiered storage, which holds each closed segment once, even if it is still on
    /// local disk.
    pub remote: f64,
    /// The price of the disks without tiered storage, in dollars a month.
    pub cost: f64,
}

impl ClusterLoad {
    /// Calculates the load from the inputs, without rounding.
    pub fn new(inputs: &SizingInputs) -> Self {
        Self::with_rounding(inputs, DAY_S, |value| value)
    }

    /// Calculates the load for a day of `day_s` seconds, applying `round` to each intermediate result.
    pub(crate) fn with_rounding(inputs: &SizingInputs, day_s: f64, round: fn(f64) -> f64) -> Self {
        // `peak` is the ratio of the peak to the average load, and `copies` the replication factor.
        let headroom = inputs.peak.max(MIN_HEADROOM);
        let writes = round(inputs.rate * inputs.record_bytes / inputs.compression);
        let peak_writes = round(writes * headroom);
        let daily = round(writes * day_s);
        let stored = round(daily * inputs.retention_days * inputs.copies);
        let disk = round(stored * 100.0 / (100.0 - inputs.free_disk_percent));
        let local = round(daily * inputs.local_days.min(inputs.retention_days) * inputs.copies);
        Self {
            headroom,
            peak_rate: round(inputs.rate * headroom),
            writes,
            peak_writes,
            network_in: round(peak_writes * inputs.copies),
            // Each write goes out to the followers, and once to each consumer group.
            network_out: round(peak_writes * (inputs.copies - 1.0 + inputs.groups)),
            daily,
            stored,
            disk,
            tiered_disk: round(local * 100.0 / (100.0 - inputs.free_disk_percent)),
            remote: round(daily * inputs.retention_days),
            cost: round(disk / 1e9 * inputs.price_per_gb),
        }
    }

    /// The consumers that a group would need if it could share the load evenly, as a fraction.
    pub(crate) fn min_consumers(&self, inputs: &SizingInputs) -> f64 {
        let [work, reads] = [PartitionNeed::Work, PartitionNeed::Reads].map(|need| need.partitions(inputs, self));
        work.max(reads)
    }

    /// Returns the smallest whole number of partitions that satisfies every [`PartitionNeed`].
    pub(crate) fn min_partitions(&self, inputs: &SizingInputs) -> f64 {
        whole(
            self.min_consumers(inputs)
                .max(PartitionNeed::Writes.partitions(inputs, self)),
        )
    }
}

/// A factor that sets a minimum number of partitions. Consumer limits count too, because each consumer of a group needs
/// its own partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PartitionNeed {
    /// The time that consumers spend on each record.
    Work,
    /// The bytes per second that one consumer can receive.
    Reads,
    /// The bytes per second that one partition can take.
    Writes,
}

impl PartitionNeed {
    /// All factors, in display order.
    pub const ALL: [Self; 3] = [Self::Work, Self::Reads, Self::Writes];

    /// The reason's name inside a sentence.
    pub fn name(self) -> &'static str {
        match self {
            Self::Work => "work",
            Self::Reads => "reads",
            Self::Writes => "writes",
        }
    }

    /// Returns the fractional number of partitions that this factor requires at peak.
    pub fn partitions(self, inputs: &SizingInputs, load: &ClusterLoad) -> f64 {
        match self {
            Self::Work => load.peak_rate * inputs.processing_ms / 1000.0,
            Self::Reads => load.peak_writes / (inputs.consumer_mb_per_s * 1e6),
            Self::Writes => load.peak_writes / (inputs.partition_mb_per_s * 1e6),
        }
    }

    /// The formula of [`PartitionNeed::partitions`] in words, and with its numbers.
    pub(crate) fn formula(self, inputs: &SizingInputs, load: &ClusterLoad) -> (&'static str, String) {
        let over = |mb_per_s| format!("{} ÷ {} MB/s", speed(load.peak_writes), four_digits_rounded(mb_per_s));
        match self {
            Self::Work => (
                "records per second at peak × time per record",
                format!(
                    "{}/s × {} ms",
                    four_digits_rounded(load.peak_rate),
                    four_digits_rounded(inputs.processing_ms)
                ),
            ),
            Self::Reads => ("peak writes ÷ speed of a consumer", over(inputs.consumer_mb_per_s)),
            Self::Writes => ("peak writes ÷ speed of a partition", over(inputs.partition_mb_per_s)),
        }
    }
}
