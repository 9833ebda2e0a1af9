//! The driver's output: what the real clients have seen. A `record` is an index into the plan's `sends`.

use partitura_engine::base::Micros;
use serde::Deserialize;
use std::collections::BTreeMap;

/// The events of a real run. Each list is in the order of time.
#[derive(Debug, Default, Deserialize)]
pub(crate) struct History {
    pub(crate) kafka_version: String,
    pub(crate) sent: Vec<Sent>,
    pub(crate) completions: Vec<Completion>,
    pub(crate) deliveries: Vec<Delivery>,
    pub(crate) samples: Vec<Sample>,
    /// The admin calls that failed, each with its exception.
    pub(crate) refused_requests: Vec<String>,
    /// The partitions of each topic after the run. A topic with an offline partition is missing.
    pub(crate) logs: BTreeMap<String, Vec<Log>>,
}

/// The return of a `send()`.
#[derive(Debug, Deserialize)]
pub(crate) struct Sent {
    pub(crate) record: usize,
    pub(crate) at_us: Micros,
}

/// The callback of a `send()`. An unknown partition or offset is -1.
#[derive(Debug, Deserialize)]
pub(crate) struct Completion {
    pub(crate) record: usize,
    pub(crate) at_us: Micros,
    pub(crate) partition: i32,
    pub(crate) offset: i64,
    pub(crate) error: Option<String>,
}

/// Something that a group's application did with a record.
#[derive(Debug, Deserialize)]
pub(crate) struct Delivery {
    pub(crate) record: usize,
    pub(crate) at_us: Micros,
    pub(crate) group: usize,
    pub(crate) outcome: Outcome,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub(crate) enum Outcome {
    Processed,
    Failed,
    Skipped,
    DeadLettered,
    Redriven,
}

/// The state of the cluster and its groups at one time.
#[derive(Debug, Deserialize)]
pub(crate) struct Sample {
    pub(crate) at_us: Micros,
    /// The partitions of each topic. Empty if no broker answered in time.
    pub(crate) topics: BTreeMap<String, Vec<PartitionState>>,
    pub(crate) owners: Vec<Ownership>,
}

#[derive(Debug, Deserialize)]
pub(crate) struct PartitionState {
    /// The leader's number in the simulation, or 0 for none.
    pub(crate) leader: u64,
    pub(crate) in_sync: u64,
}

/// A partition that a running consumer believes it owns.
#[derive(Debug, Deserialize)]
pub(crate) struct Ownership {
    pub(crate) group: usize,
    pub(crate) consumer: u64,
    pub(crate) topic: String,
    pub(crate) partition: u16,
}

/// The readable records of a partition.
#[derive(Debug, Deserialize)]
pub(crate) struct Log {
    pub(crate) start_offset: i64,
    pub(crate) records: Vec<usize>,
}
