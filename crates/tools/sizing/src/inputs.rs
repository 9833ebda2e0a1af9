//! The inputs of the sizing calculator, as one table from which the dialog builds its fields and the command line its
//! options.

use crate::source::SizingSource;
use partitura_engine::base::Limits;
use partitura_format::four_digits_rounded;
use serde::Serialize;

/// A section of related inputs of the sizing calculator.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum InputSection {
    /// The workload, which can be filled in from a run.
    Load,
    /// Assumptions about the load and the disks.
    Margins,
    /// Assumptions about one broker.
    Broker,
    /// Assumptions about one partition and one consumer.
    Partition,
}

impl InputSection {
    /// The sections that a run cannot fill in.
    pub const ASSUMED: [Self; 3] = [Self::Margins, Self::Broker, Self::Partition];

    /// The section's heading.
    pub fn title(self) -> &'static str {
        match self {
            Self::Load => "Load",
            Self::Margins => "Headroom and cost",
            Self::Broker => "One broker",
            Self::Partition => "One partition, one consumer",
        }
    }

    /// The section's inputs, in the order of the table.
    pub fn inputs(self) -> impl Iterator<Item = &'static SizingInput> {
        SizingInput::ALL.iter().filter(move |input| input.section == self)
    }
}

/// The definition of one input of the sizing calculator: its label, range and default.
#[derive(Debug)]
#[allow(missing_docs)] // Plain data.
pub struct SizingInput {
    /// The name of the field in [`SizingInputs`] and in JSON. With hyphens, it is the command line option.
    pub name: &'static str,
    /// The label for display, with the unit.
    pub label: &'static str,
    pub section: InputSection,
    /// The smallest value.
    pub min: f64,
    /// The largest value.
    pub max: f64,
    /// Whether the input accepts only whole numbers.
    pub is_whole: bool,
    /// The input's value if none is given.
    pub default: f64,
    /// A note on where the default comes from, or a hint, or nothing. If there is a `source`, its name completes the
    /// sentence.
    pub origin: &'static str,
    /// The document that has the default.
    pub source: Option<SizingSource>,
    field: fn(&mut SizingInputs) -> &mut f64,
}

/// A row is `name: section, label, whole or decimal (min, max) = default, origin, source;`.
macro_rules! inputs {
    (@is_whole whole) => { true };
    (@is_whole decimal) => { false };
    (@source) => { None };
    (@source $source:ident) => { Some(SizingSource::$source) };
    ($($name:ident: $section:ident, $label:literal, $kind:ident($min:expr, $max:expr) = $default:expr,
        $origin:literal $(, $source:ident)?;)*) => {
        /// The values of all inputs of the sizing calculator. Each must be in the range of its [`SizingInput`].
        #[derive(Debug, Clone, Copy, PartialEq, Serialize)]
        pub struct SizingInputs {
            $(#[doc = $label] pub $name: f64,)*
        }

        impl Default for SizingInputs {
            fn default() -> Self {
                Self { $($name: $default,)* }
            }
        }

        impl SizingInput {
            /// All inputs of the sizing calculator.
            pub const ALL: &[Self] = &[$(Self {
                name: stringify!($name),
                label: $label,
                section: InputSection::$section,
                min: $min,
                max: $max,
                is_whole: inputs!(@is_whole $kind),
                default: $default,
                origin: $origin,
                source: inputs!(@source $($source)?),
                field: |inputs| &mut inputs.$name,
            },)*];
        }
    };
}

inputs! {
    rate: Load, "Records/s on average", whole(1.0, 1e9) = 1000.0, "";
    record_bytes: Load, "Record size, bytes", decimal(1.0, Limits::MAX_VALUE_BYTES as f64) = 1000.0, "";
    retention_days: Load, "Retention, days", decimal(0.0, 3650.0) = 7.0, "";
    copies: Load, "Replication factor", whole(1.0, Limits::MAX_BROKERS as f64) = 3.0, "";
    groups: Load, "Consumer groups", whole(1.0, 1000.0) = 1.0, "";
    processing_ms: Load, "Time per record, ms", decimal(0.0, 3.6e6) = 0.0, "";

    peak: Margins, "Peak ÷ average", decimal(1.0, 1000.0) = 2.0, "Assumes 50 % utilisation, like", GOOGLE;
    compression: Margins, "Compression ratio", decimal(1.0, 100.0) = 1.0, "1 is uncompressed; 4 is a quarter of the size.";
    free_disk_percent: Margins, "Free disk space, %", decimal(0.0, 90.0) = 40.0, "The first disk alert in", MSK_ALERTS;
    local_days: Margins, "Days on disk, if tiered", decimal(0.0, 3650.0) = 1.0, "A guess for local.retention.ms.";
    price_per_gb: Margins, "$ per GB-month", decimal(0.0, 10.0) = 0.08, "A gp3 volume on", EBS;

    vcpus: Broker, "vCPUs", whole(1.0, 1024.0) = 16.0, "A guess.";
    vcpu_mb_per_s: Broker, "MB/s per vCPU", decimal(0.1, 1e4) = 20.0, "An estimate from", GOOGLE;
    broker_rate: Broker, "Record limit, per s", whole(1000.0, 1e9) = 500_000.0, "A guess. Measure yours.";
    network_mb_per_s: Broker, "Network, MB/s", decimal(1.0, 1e6) = 1250.0, "A guess: 10 Gbit/s.";
    disk_mb_per_s: Broker, "Disk speed, MB/s", decimal(10.0, 1e6) = 250.0, "A guess. Measure yours.";
    disk_tb: Broker, "Disk space, TB", decimal(0.01, 1e4) = 8.0, "A guess.";
    partition_limit: Broker, "Partition limit", whole(100.0, 1e6) = 4000.0, "The limit for large brokers in", MSK_PARTITIONS;

    partition_mb_per_s: Partition, "MB/s per partition", decimal(0.1, 1e4) = 10.0, "“10s of MB/sec”, says", RAO;
    consumer_mb_per_s: Partition, "MB/s per consumer", decimal(0.1, 1e6) = 125.0, "A guess: 1 Gbit/s.";
}

impl SizingInput {
    /// Describes the accepted values, such as `a whole number from 1 to 12`.
    pub fn range(&self) -> String {
        let whole = if self.is_whole { "whole " } else { "" };
        format!(
            "a {whole}number from {} to {}",
            four_digits_rounded(self.min),
            four_digits_rounded(self.max)
        )
    }

    /// Reads a value such as `1500`, `0.5` or `2e6`.
    ///
    /// # Errors
    /// A sentence with the range, if the text is no number or is outside it.
    pub fn parse(&self, text: &str) -> Result<f64, String> {
        let fits = |value: &f64| (self.min..=self.max).contains(value) && (!self.is_whole || value.fract() == 0.0);
        // `-0` is in the range, and its sign must not reach the results.
        let value = text.trim().parse().ok().filter(fits).map(f64::abs);
        value.ok_or_else(|| format!("Enter {}.", self.range()))
    }

    /// Returns the value of this input in `inputs`.
    pub fn get(&self, inputs: &SizingInputs) -> f64 {
        *(self.field)(&mut { *inputs })
    }

    /// Sets this input in `inputs`, clamped to its range and rounded if it must be whole.
    pub fn set(&self, inputs: &mut SizingInputs, value: f64) {
        let value = if self.is_whole { value.round() } else { value };
        *(self.field)(inputs) = value.clamp(self.min, self.max);
    }
}
