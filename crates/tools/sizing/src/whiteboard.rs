//! The sizing calculation with rounded numbers, for mental arithmetic at a whiteboard.

use crate::inputs::SizingInputs;
use crate::load::{ClusterLoad, DAY_S, PartitionNeed};
use crate::numbers::{speed, whole};
use crate::resource::BrokerResource;
use crate::size::ClusterSize;
use partitura_format::{bytes_rounded, counted, dollars_rounded, four_digits_rounded, grouped, round_to_digits};
use serde::Serialize;

const ROUGH_DAY_S: f64 = 100_000.0;

/// One step of the rough sizing calculation, as presented at a whiteboard.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct WhiteboardStep {
    /// The calculation to write on the whiteboard.
    pub write: String,
    /// The sentences to say while writing.
    pub say: String,
}

impl WhiteboardStep {
    /// How to use the steps.
    pub const ADVICE: &str = "Write each line, and say the sentence below it. \
        The numbers are rounded, so they can differ from the exact ones above.";
}

/// Rounds to one significant digit if that is within 5 %, else to two. The errors multiply, so 3 650 days must not
/// become 4 000.
fn rough(value: f64) -> f64 {
    let short = round_to_digits(value, 1);
    if (short - value).abs() <= value / 20.0 {
        short
    } else {
        round_to_digits(value, 2)
    }
}

impl ClusterSize {
    /// Recalculates the size from rounded inputs, with two significant digits in each result and a day of 100 000
    /// seconds.
    pub(crate) fn rough(&self) -> Self {
        let exact = self.inputs;
        let inputs = SizingInputs {
            rate: rough(exact.rate),
            record_bytes: rough(exact.record_bytes),
            retention_days: rough(exact.retention_days),
            processing_ms: rough(exact.processing_ms),
            ..exact
        };
        Self::from_load(
            inputs,
            ClusterLoad::with_rounding(&inputs, ROUGH_DAY_S, |value| round_to_digits(value, 2)),
        )
    }

    /// Returns the rough sizing calculation as steps to write and say in an interview or a meeting.
    pub fn whiteboard(&self) -> Vec<WhiteboardStep> {
        let rough = self.rough();
        let steps = rough.load_steps().into_iter().chain(rough.count_steps(self));
        steps.map(|(write, say)| WhiteboardStep { write, say }).collect()
    }

    /// Returns the steps for throughput and storage, each as what to write and what to say.
    fn load_steps(&self) -> [(String, String); 5] {
        let inputs = &self.inputs;
        let load = &self.load;
        let writes = speed(load.writes);
        let peak = speed(load.peak_writes);
        let replicas = inputs.copies;
        let daily = bytes_rounded(load.daily);
        let stored = bytes_rounded(load.stored);
        let day = four_digits_rounded(ROUGH_DAY_S);
        let compressed = match inputs.compression {
            ..=1.0 => String::new(),
            ratio => format!(" ÷ {}", four_digits_rounded(ratio)),
        };
        [
            (
                format!(
                    "{}/s × {}{compressed} ≈ {writes}",
                    four_digits_rounded(inputs.rate),
                    bytes_rounded(inputs.record_bytes)
                ),
                format!("The average throughput is about {writes}."),
            ),
            (
                format!("{writes} × {} ≈ {peak}", four_digits_rounded(load.headroom)),
                format!("I plan for a peak throughput of {peak}."),
            ),
            (
                format!(
                    "× {replicas} ≈ {} in; × {} ≈ {} out",
                    speed(load.network_in),
                    four_digits_rounded(replicas - 1.0 + inputs.groups),
                    speed(load.network_out)
                ),
                "Each replica comes in once. Each follower and each group reads it all.".to_owned(),
            ),
            (
                format!("{writes} × {day} s ≈ {daily}"),
                format!(
                    "Disks fill with the average. I take {day} seconds for a day, {:.0} % too many. \
                     So it brings {daily}.",
                    (ROUGH_DAY_S / DAY_S - 1.0) * 100.0
                ),
            ),
            (
                format!(
                    "{daily} × {} × {replicas} ≈ {stored}; ÷ {} ≈ {}",
                    four_digits_rounded(inputs.retention_days),
                    four_digits_rounded(1.0 - inputs.free_disk_percent / 100.0),
                    bytes_rounded(load.disk)
                ),
                format!(
                    "I multiply by the retention and the replication factor, and keep {} % free. The disks cost {} a \
                     month.",
                    four_digits_rounded(inputs.free_disk_percent),
                    dollars_rounded(load.cost)
                ),
            ),
        ]
    }

    /// Returns a sentence on why this rough calculation has another number of brokers than the `exact` one. It is empty
    /// if they agree.
    fn difference_from(&self, exact: &Self) -> String {
        if self.brokers == exact.brokers {
            return String::new();
        }
        let is_higher = self.brokers > exact.brokers;
        let why = match self.bottleneck {
            // The rough day has 100 000 seconds, which overestimates only the stored bytes.
            BrokerResource::DiskSpace if is_higher => "I took a longer day, and rounded",
            _ => "I rounded",
        };
        let side = if is_higher { "more" } else { "fewer" };
        format!(
            " That is {side} than the exact {}, because {why}.",
            grouped(exact.brokers)
        )
    }

    /// Returns the steps for brokers, consumers and partitions, each as what to write and what to say. `self` is the
    /// rough calculation, which is compared with the `exact` one.
    fn count_steps(&self, exact: &Self) -> [(String, String); 3] {
        let inputs = &self.inputs;
        let load = &self.load;
        let short = |value| four_digits_rounded(round_to_digits(value, 3));
        // `formula` returns the formula in words, and with its numbers filled in.
        let line = |need: PartitionNeed| {
            let (_, numbers) = need.formula(inputs, load);
            format!("{numbers} ≈ {}", short(self.partitions_for(need)))
        };
        let count = |need, thing| counted(whole(self.partitions_for(need)) as u64, thing);
        // The consumers are limited either by the time to process records or by their read speed. The larger need
        // counts.
        let (of_consumers, subject) = if self.partitions_for(PartitionNeed::Work) >= load.min_consumers(inputs) {
            (PartitionNeed::Work, "The work needs")
        } else {
            (PartitionNeed::Reads, "The reads need")
        };
        let (_, bottleneck_numbers) = self.bottleneck.formula(inputs, load);
        [
            (
                format!(
                    "{bottleneck_numbers} ≈ {} → {}",
                    short(self.brokers_for(self.bottleneck)),
                    counted(self.brokers, "broker")
                ),
                self.short_verdict() + &self.difference_from(exact),
            ),
            (
                line(of_consumers),
                format!(
                    "{subject} at least {}, and each needs a partition.",
                    count(of_consumers, "consumer")
                ),
            ),
            (
                line(PartitionNeed::Writes),
                format!(
                    "The writes need {}. I take the larger number, and give each broker the same share: {}.",
                    count(PartitionNeed::Writes, "partition"),
                    grouped(self.partitions)
                ),
            ),
        ]
    }
}
