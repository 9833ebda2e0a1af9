//! The errors that have ended processes. A process that a person has killed or stopped is not among them.

use crate::base::{ErrorCode, Micros, NodeId, Offset, PartitionId};

/// Why a process has ended by itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FatalError {
    /// A broker has no room in its only log directory.
    DiskFull,
    /// The version of a broker or a controller does not know the finalized levels.
    VersionTooOld,
    /// A task of Connect or MirrorMaker cannot write a record.
    TaskFailed,
    /// The record at this place has crashed the application, or has made Kafka Streams shut down.
    Record(PartitionId, Offset),
    /// A topic refuses a result for good, or a retry or a dead letter in a transaction.
    /// The text is the name of the exception.
    ResultRefused(&'static str),
    /// The group has no valid offset for the partition, and `auto.offset.reset` is `none`.
    NoOffset(PartitionId),
    /// The group's coordinator has refused the consumer for good, or a broker has refused its user. So `poll()` throws.
    Refused(ErrorCode),
    /// The topics of a stream application have different numbers of partitions.
    NotCopartitioned,
}

/// The times that one kind of error has ended one process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FatalErrors {
    /// The node that had the error.
    pub node: NodeId,
    /// The first of these errors.
    pub error: FatalError,
    /// The time of the first one.
    pub first_us: Micros,
    /// How often it has ended the process.
    pub times: u64,
}

/// Counts an error. The list has one entry for each node and kind of error, in the order of their first times.
pub(super) fn add(all: &mut Vec<FatalErrors>, node: NodeId, error: FatalError, now: Micros) {
    let kind = std::mem::discriminant::<FatalError>;
    match all
        .iter_mut()
        .find(|one| one.node == node && kind(&one.error) == kind(&error))
    {
        Some(known) => known.times += 1,
        None => all.push(FatalErrors {
            node,
            error,
            first_us: now,
            times: 1,
        }),
    }
}
