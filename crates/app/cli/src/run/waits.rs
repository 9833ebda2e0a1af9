//! The waiting times, rebalances and growing lag of a group, for the JSON report. `docs/reference/run.md` explains each
//! field.

use partitura_engine::base::Micros;
use partitura_engine::observe::{GroupWaits, Rates, WaitingPlace};
use partitura_format::round_to_digits;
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
    pub(super) in_per_s: Number,
    pub(super) out_per_s: Number,
}

impl From<GroupWaits> for Waits {
    /// Flattens the waits of a group for the report. The partition whose lag grows fastest comes first.
    fn from(mut waits: GroupWaits) -> Self {
        let growth = |(_, rates): &(u16, Rates)| rates.in_per_s - rates.out_per_s;
        waits.growing.sort_by(|a, b| growth(b).total_cmp(&growth(a)));
        let growing = |&(partition, rates): &(u16, Rates)| GrowingLag {
            partition,
            in_per_s: rate(rates.in_per_s),
            out_per_s: rate(rates.out_per_s),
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

/// Rounds a rate to a whole number, which is written without `.0`. One below 1 keeps two digits.
fn rate(per_s: f64) -> Number {
    match Number::from_f64(round_to_digits(per_s, 2)) {
        Some(fraction) if per_s > 0.0 && per_s < 1.0 => fraction,
        _ => (per_s.round() as u64).into(),
    }
}
