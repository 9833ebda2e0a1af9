//! The errors that have ended processes. Processes that a user has killed or stopped are not included.

use crate::base::{ErrorCode, Micros, NodeId, Offset, PartitionId};

/// Why a process has ended by itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FatalError {
    /// A broker's only log directory is full.
    DiskFull,
    /// The Kafka version of a broker or a controller does not support the finalized feature levels.
    VersionTooOld,
    /// A task of Connect or MirrorMaker cannot write a record.
    TaskFailed,
    /// The record at this partition and offset has crashed the application, or has made Kafka Streams shut down.
    Record(PartitionId, Offset),
    /// A topic has permanently rejected an output record, or a retry record or dead letter in a transaction. The text
    /// is the name of the exception.
    ResultRefused(&'static str),
    /// The group has no valid offset for the partition, and `auto.offset.reset` is `none`.
    NoOffset(PartitionId),
    /// The group's coordinator has rejected the consumer with a non-retriable error, or a broker has rejected its user,
    /// so `poll()` throws.
    Refused(ErrorCode),
    /// The topics of a stream application have different numbers of partitions.
    NotCopartitioned,
}

/// The occurrences of one kind of fatal error in one process.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FatalErrors {
    /// The node that had the error.
    pub node: NodeId,
    /// The first error of this kind.
    pub error: FatalError,
    /// The time of the first error of this kind.
    pub first_us: Micros,
    /// How often this kind of error has ended the process.
    pub times: u64,
}

/// Counts a fatal error in `all`, which has one entry for each node and kind of error, in the order of first
/// occurrence.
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
