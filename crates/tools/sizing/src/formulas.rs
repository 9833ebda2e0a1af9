//! The exact formulas, each with its numbers.

use crate::load::{DAY_S, MIN_HEADROOM, PartitionNeed};
use crate::numbers::speed;
use crate::resource::BrokerResource;
use crate::size::ClusterSize;
use partitura_format::{bytes_rounded, dollars_rounded, four_digits_rounded, grouped};
use serde::Serialize;

/// One step of the calculation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct SizingFormula {
    /// The name of the calculated quantity, such as `Peak writes`.
    pub name: String,
    /// The result, with its unit.
    pub value: String,
    /// The formula in words.
    pub words: String,
    /// The formula with its numbers.
    pub numbers: String,
}

fn formula(name: impl Into<String>, value: String, expression: impl Into<String>, numbers: String) -> SizingFormula {
    SizingFormula {
        name: name.into(),
        value,
        words: expression.into(),
        numbers,
    }
}

impl ClusterSize {
    /// A note for the user on the limits of the formulas.
    pub const CAVEAT: &str = "The formulas assume an even load. A hot key breaks that. \
        The record size should include key and headers. The cost is for disks only, without machines and traffic.";

    /// Returns all steps of the calculation. Each uses only the inputs and the steps before it.
    pub fn formulas(&self) -> Vec<SizingFormula> {
        let inputs = &self.inputs;
        let load = &self.load;
        let for_partitions = PartitionNeed::ALL.map(|need| {
            let (expression, numbers) = need.formula(inputs, load);
            formula(
                format!("Partitions for {}", need.name()),
                four_digits_rounded(self.partitions_for(need)),
                expression,
                numbers,
            )
        });
        let for_brokers = BrokerResource::ALL.map(|resource| {
            let (expression, numbers) = resource.formula(inputs, load);
            formula(
                format!("Brokers for {}", resource.name()),
                four_digits_rounded(self.brokers_for(resource)),
                expression,
                numbers,
            )
        });
        let steps = self
            .load_formulas()
            .into_iter()
            .chain(for_partitions)
            .chain(for_brokers);
        steps
            .chain(self.count_formulas())
            .chain(self.tiered_formulas())
            .collect()
    }

    /// Returns the steps that calculate the throughput, the storage and its cost. Each has a name, a result, the
    /// formula in words, and the formula with its numbers.
    fn load_formulas(&self) -> [SizingFormula; 8] {
        let inputs = &self.inputs;
        let load = &self.load;
        let writes = speed(load.writes);
        let peak = speed(load.peak_writes);
        let replicas = inputs.copies;
        [
            formula(
                "Writes",
                writes.clone(),
                "records per second × size ÷ compression",
                format!(
                    "{}/s × {} ÷ {}",
                    four_digits_rounded(inputs.rate),
                    bytes_rounded(inputs.record_bytes),
                    four_digits_rounded(inputs.compression)
                ),
            ),
            formula(
                "Room",
                four_digits_rounded(load.headroom),
                format!("peak ÷ average; at least {MIN_HEADROOM}, to catch up after a pause"),
                format!("max({}, {MIN_HEADROOM})", four_digits_rounded(inputs.peak)),
            ),
            formula(
                "Peak writes",
                peak.clone(),
                "writes × room",
                format!("{writes} × {}", four_digits_rounded(load.headroom)),
            ),
            formula(
                "Network in",
                speed(load.network_in),
                "peak writes × replicas",
                format!("{peak} × {replicas}"),
            ),
            formula(
                "Network out",
                speed(load.network_out),
                "peak writes × (replicas − 1 + groups)",
                format!("{peak} × ({replicas} − 1 + {})", four_digits_rounded(inputs.groups)),
            ),
            formula(
                "Stored",
                bytes_rounded(load.stored),
                "writes × retention × replicas",
                format!(
                    "{writes} × {} × {} s × {replicas}",
                    four_digits_rounded(inputs.retention_days),
                    four_digits_rounded(DAY_S)
                ),
            ),
            formula(
                "Disk",
                bytes_rounded(load.disk),
                "stored ÷ (1 − free space)",
                format!(
                    "{} ÷ (1 − {} %)",
                    bytes_rounded(load.stored),
                    four_digits_rounded(inputs.free_disk_percent)
                ),
            ),
            formula(
                "Cost of retention",
                format!("{} a month", dollars_rounded(load.cost)),
                "disk × price",
                format!(
                    "{} GB × ${}",
                    four_digits_rounded(load.disk / 1e9),
                    four_digits_rounded(inputs.price_per_gb)
                ),
            ),
        ]
    }

    /// Returns the steps that calculate the local and the remote storage with tiered storage.
    fn tiered_formulas(&self) -> [SizingFormula; 2] {
        let inputs = &self.inputs;
        let load = &self.load;
        let bytes_of = |days: f64| {
            let days = four_digits_rounded(days);
            let day = four_digits_rounded(DAY_S);
            format!("{} × {days} × {day} s", speed(load.writes))
        };
        [
            formula(
                "Disk with tiered storage",
                bytes_rounded(load.tiered_disk),
                "writes × days on disk × replicas ÷ (1 − free space)",
                format!(
                    "{} × {} ÷ (1 − {} %)",
                    bytes_of(inputs.local_days.min(inputs.retention_days)),
                    inputs.copies,
                    four_digits_rounded(inputs.free_disk_percent)
                ),
            ),
            formula(
                "Remote store",
                bytes_rounded(load.remote),
                "writes × retention, in one replica",
                bytes_of(inputs.retention_days),
            ),
        ]
    }

    /// Returns the steps that round the needs up to whole numbers of brokers, partitions and consumers.
    fn count_formulas(&self) -> [SizingFormula; 4] {
        let brokers = grouped(self.brokers);
        let partitions = grouped(self.partitions);
        let spare = if self.spare_brokers > 0 {
            ", + 1 that is down"
        } else {
            ""
        };
        let needed = four_digits_rounded(self.load.min_partitions(&self.inputs));
        [
            formula(
                "Brokers",
                brokers.clone(),
                format!("the largest need, rounded up{spare}; at least the replicas"),
                format!(
                    "max({} + {}, {})",
                    grouped(self.working_brokers),
                    self.spare_brokers,
                    self.inputs.copies
                ),
            ),
            formula(
                "Disk per broker",
                bytes_rounded(self.load.disk / self.brokers as f64),
                "disk ÷ brokers",
                format!("{} ÷ {brokers}", bytes_rounded(self.load.disk)),
            ),
            formula(
                "Partitions",
                partitions.clone(),
                "the largest need, rounded up to a multiple of the brokers",
                format!("{needed} → {} × {brokers}", grouped(self.partitions / self.brokers)),
            ),
            formula(
                "Consumers per group",
                grouped(self.consumers),
                "partitions ÷ whole partitions that one can handle",
                format!("{partitions} ÷ {}, rounded up", grouped(self.partitions_per_consumer)),
            ),
        ]
    }
}
