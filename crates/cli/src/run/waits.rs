//! The waiting times, rebalances and growing lag of a group, for the JSON report. `docs/reference/run.md` explains each
//! field.

use partitura_engine::base::Micros;
use partitura_engine::observe::{Drain, GroupWaits, WaitingPlace};
use serde::Serialize;
use serde_json::Number;

/// A group's [`GroupWaits`], with the keys of the JSON report.
#[derive(Debug, Serialize)]
pub(super) struct Waits {
    pub(super) longest_us: Micros,
    pub(super) still_waits_in: Option<u16>,
    pub(super) in_producer: bool,
    pub(super) above_high_watermark: bool,
    pub(super) retry_topic: Option<String>,
    pub(super) unowned_us: Micros,
    pub(super) unowned_partition: Option<u16>,
    pub(super) rebalances: u64,
    /// The partitions whose lag grows, the fastest first.
    pub(super) growing: Vec<GrowingLag>,
}

/// A partition that gets more records than its group processes.
#[derive(Debug, Serialize)]
pub(super) struct GrowingLag {
    pub(super) partition: u16,
    pub(super) in_per_s: u32,
    /// A whole number, unless it is below 1.
    pub(super) out_per_s: Number,
}

impl From<GroupWaits> for Waits {
    /// Flattens the waits of a group for the report. The partition whose lag grows fastest comes first.
    fn from(mut waits: GroupWaits) -> Self {
        let growth = |drain: &Drain| f64::from(drain.in_per_s) - drain.out_per_s;
        waits.growing.sort_by(|a, b| growth(b).total_cmp(&growth(a)));
        let growing = |drain: &Drain| GrowingLag {
            partition: drain.partition,
            in_per_s: drain.in_per_s,
            // A whole number is written without `.0`.
            out_per_s: match Number::from_f64(drain.out_per_s) {
                Some(fraction) if drain.out_per_s.fract() > 0.0 => fraction,
                _ => (drain.out_per_s as u64).into(),
            },
        };
        // If the record with the longest wait is still waiting, these are its partition and where it waits.
        let (still_waits_in, place) = waits.still_waits.unzip();
        Self {
            longest_us: waits.longest_us,
            still_waits_in,
            in_producer: place == Some(WaitingPlace::Producer),
            above_high_watermark: place == Some(WaitingPlace::AboveHighWatermark),
            retry_topic: match place {
                Some(WaitingPlace::RetryTopic(topic)) => Some(topic),
                _ => None,
            },
            unowned_us: waits.unowned.map_or(0, |(_, unowned_us)| unowned_us),
            unowned_partition: waits.unowned.map(|(partition, _)| partition),
            rebalances: waits.rebalances,
            growing: waits.growing.iter().map(growing).collect(),
        }
    }
}
