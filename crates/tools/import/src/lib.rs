//! *Import a cluster*: reads the output of `kafka-topics --describe`. The crate has no I/O and no browser code.
//!
//! [`Cluster::read`] parses the text. A [`Report`] says which partitions are offline or under-replicated now, and what
//! stops if each broker fails. [`Cluster::link_to`] opens a topic in the simulator.
//!
//! **Invariant:** a report has only what follows from the text, and it lists its assumptions. Elections come from the
//! engine's controller.

mod cluster;
mod describe;
mod failure;
mod partition_list;
mod report;
mod simulation;
mod statement;

pub use cluster::{Cluster, Partition, Topic};
pub use describe::{COMMAND, MAX_BYTES, Refusal};
pub use failure::BrokerFailure;
pub use partition_list::PartitionList;
pub use report::{Report, TopicSummary};
pub use statement::{Severity, Statement};
