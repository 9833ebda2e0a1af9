//! Checks that the run without a remedy reproduces the paste. If it does not, its remedies prove nothing.

use super::FirstAndLastReading;
use crate::diagnosis::partitions;
use crate::phrases::per_second;
use std::ops::Range;

/// How far a run may differ from the paste, in percent of the incoming records. Random noise is added to that.
pub(super) const TOLERANCE_PERCENT: f64 = 15.0;
/// The noise in a count of random arrivals that is tolerated, in standard deviations.
const NOISE_SIGMAS: f64 = 4.0;

/// What the two readings say about a simulated partition, in records per second.
pub(super) struct PastedPartition {
    pub(super) index: u32,
    pub(super) written: f64,
    pub(super) lag_growth: f64,
}

/// The rates that the run without a remedy must show.
pub(super) struct Baseline {
    /// In the order of the run's partitions.
    pub(super) partitions: Vec<PastedPartition>,
    /// The partitions of each member. Their lag is compared as a sum, because a member works on them in turns, and a
    /// reading catches it at any point of a turn.
    pub(super) members: Vec<Range<usize>>,
}

impl Baseline {
    /// Returns the first difference between the run and the paste, as a clause. `scale` converts a count over the run
    /// into real records per second.
    pub(super) fn mismatch(&self, [first, last]: FirstAndLastReading, scale: f64) -> Option<String> {
        let tolerance = |written: f64| {
            written * TOLERANCE_PERCENT / 100.0 + NOISE_SIGMAS * (written / scale).max(1.0).sqrt() * scale
        };
        let simulated = || first.partitions.iter().zip(&last.partitions);

        for (pasted, (first, last)) in self.partitions.iter().zip(simulated()) {
            let written = (last.high_watermark as f64 - first.high_watermark as f64) * scale;
            if (written - pasted.written).abs() > tolerance(pasted.written) {
                return Some(format!(
                    "partition {} gets {} records per second, but {} in the run",
                    pasted.index,
                    per_second(pasted.written),
                    per_second(written)
                ));
            }
        }

        for member in &self.members {
            let pasted = &self.partitions[member.clone()];
            // The run starts without a lag, so its lag cannot shrink.
            let expected = pasted
                .iter()
                .map(|partition| partition.lag_growth)
                .sum::<f64>()
                .max(0.0);
            let owned = simulated().take(member.end).skip(member.start);
            let records: f64 = owned
                .map(|(first, last)| last.unprocessed as f64 - first.unprocessed as f64)
                .sum();
            let growth = records.max(0.0) * scale;
            if (growth - expected).abs() > tolerance(pasted.iter().map(|partition| partition.written).sum()) {
                let indexes: Vec<u32> = pasted.iter().map(|partition| partition.index).collect();
                return Some(format!(
                    "the lag of {} grows by {} per second, but by {} in the run",
                    partitions(&indexes),
                    per_second(expected),
                    per_second(growth)
                ));
            }
        }
        None
    }
}
