//! The delivery state of a single record in a share partition.

use crate::base::{Micros, Offset, RecordId};
use crate::trace::ShareStep;
use crate::wire::ShareMember;

/// The state of a record (`SharePartition.RecordState`).
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RecordState {
    /// Any member may acquire the record.
    Available,
    /// A member holds the record until its lock expires.
    Acquired,
    /// A member has accepted the record.
    Acknowledged,
    /// The group has given up on the record, and the leader is writing its dead letter (KIP-1191).
    Archiving,
    /// The record is not delivered again, after a rejection or too many deliveries.
    Archived,
}

/// The delivery state of a record between the start offset and the end offset of a share partition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SharedRecord {
    pub state: RecordState,
    /// The number of times the record has been acquired.
    pub delivery_count: u16,
    /// The member that holds the record, or held it last.
    pub member: ShareMember,
    /// When the lock expires, while the record is acquired.
    pub locked_until_us: Micros,
    /// The record's identity, because it can leave the log while it is acquired. `None` if it was never acquired.
    pub(crate) id: Option<RecordId>,
    /// First offset of the batch in which the record was first acquired (`InFlightBatch`).
    pub(super) batch: Offset,
    /// Whether the record was released, and that change has not been written yet.
    pub(super) is_in_transition: bool,
}

impl SharedRecord {
    /// Whether a fetch can acquire the record now.
    pub(super) fn is_acquirable(&self) -> bool {
        self.state == RecordState::Available && !self.is_in_transition
    }

    /// Whether the start offset can move past the record.
    pub(super) fn is_finished(&self) -> bool {
        matches!(self.state, RecordState::Acknowledged | RecordState::Archived)
    }
}

/// One change of state of some consecutive records.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Transition {
    /// The kind of state change.
    pub step: ShareStep,
    /// Offset of the first record.
    pub first: Offset,
    /// Number of records.
    pub records: u32,
    /// The highest delivery count among the records whose state changes.
    pub delivery_count: u16,
    /// The member that held the records.
    pub member: ShareMember,
    /// The identities of the records, if the group has given them up. The log may no longer have them.
    pub(crate) given_up: Vec<RecordId>,
}
