//! The resources of a broker that limit its capacity.

use crate::inputs::SizingInputs;
use crate::load::ClusterLoad;
use crate::numbers::speed;
use partitura_format::{bytes_rounded, four_digits_rounded};

/// A read costs a quarter of the CPU of a write, says [Google](super::SizingSource::GOOGLE).
pub(crate) const READS_PER_WRITE: f64 = 4.0;

/// A limit of one broker.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BrokerResource {
    /// The CPU, whose use grows with the bytes read and written.
    Cpu,
    /// The records per second that a broker accepts as a leader. Small records reach this limit before any byte limit.
    Records,
    /// The outgoing network bandwidth. With at least one consumer group, at least as much goes out as comes in.
    Network,
    /// The bytes per second that a broker appends, as leader and as follower.
    DiskSpeed,
    /// The bytes that a broker can store.
    DiskSpace,
    /// The number of partition replicas that a broker can host.
    Partitions,
}

impl BrokerResource {
    /// All resources, in display order.
    pub const ALL: [Self; 6] = [
        Self::Cpu,
        Self::Records,
        Self::Network,
        Self::DiskSpeed,
        Self::DiskSpace,
        Self::Partitions,
    ];

    /// The limit's name inside a sentence.
    pub fn name(self) -> &'static str {
        match self {
            Self::Cpu => "CPU",
            Self::Records => "record limit",
            Self::Network => "network",
            Self::DiskSpeed => "disk speed",
            Self::DiskSpace => "disk space",
            Self::Partitions => "partition limit",
        }
    }

    /// Returns the fractional number of brokers that `load` requires for this resource.
    pub fn need(self, inputs: &SizingInputs, load: &ClusterLoad) -> f64 {
        match self {
            Self::Cpu => {
                (load.network_in + load.network_out / READS_PER_WRITE) / (inputs.vcpus * inputs.vcpu_mb_per_s * 1e6)
            }
            Self::Records => load.peak_rate / inputs.broker_rate,
            Self::Network => load.network_out / (inputs.network_mb_per_s * 1e6),
            Self::DiskSpeed => load.network_in / (inputs.disk_mb_per_s * 1e6),
            Self::DiskSpace => load.disk / (inputs.disk_tb * 1e12),
            Self::Partitions => load.min_partitions(inputs) * inputs.copies / inputs.partition_limit,
        }
    }

    /// The formula of [`BrokerResource::need`] in words, and with its numbers.
    pub(crate) fn formula(self, inputs: &SizingInputs, load: &ClusterLoad) -> (&'static str, String) {
        let incoming = speed(load.network_in);
        let outgoing = speed(load.network_out);
        match self {
            Self::Cpu => (
                "(network in + network out ÷ 4) ÷ (vCPUs × speed of a vCPU)",
                format!(
                    "({incoming} + {outgoing} ÷ {READS_PER_WRITE}) ÷ ({} × {} MB/s)",
                    four_digits_rounded(inputs.vcpus),
                    four_digits_rounded(inputs.vcpu_mb_per_s)
                ),
            ),
            Self::Records => (
                "records per second at peak ÷ record limit",
                format!(
                    "{}/s ÷ {}/s",
                    four_digits_rounded(load.peak_rate),
                    four_digits_rounded(inputs.broker_rate)
                ),
            ),
            Self::Network => (
                "network out ÷ network of a broker",
                format!("{outgoing} ÷ {} MB/s", four_digits_rounded(inputs.network_mb_per_s)),
            ),
            Self::DiskSpeed => (
                "network in ÷ disk speed",
                format!("{incoming} ÷ {} MB/s", four_digits_rounded(inputs.disk_mb_per_s)),
            ),
            Self::DiskSpace => (
                "disk ÷ disk of a broker",
                format!(
                    "{} ÷ {} TB",
                    bytes_rounded(load.disk),
                    four_digits_rounded(inputs.disk_tb)
                ),
            ),
            Self::Partitions => (
                "partitions needed × replicas ÷ partition limit",
                format!(
                    "{} × {} ÷ {}",
                    four_digits_rounded(load.min_partitions(inputs)),
                    inputs.copies,
                    four_digits_rounded(inputs.partition_limit)
                ),
            ),
        }
    }
}
