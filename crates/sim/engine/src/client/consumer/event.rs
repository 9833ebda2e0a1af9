//! What a consumer reports to its application, besides records.

use super::{CommitResult, Consumer};
use crate::base::{LeaderEpoch, Offset, PartitionId};
use crate::wire::OffsetFetchResponse;
use std::ops::Range;

/// An event that a consumer reports to its application: the result of a call, or a position that moved without any
/// records.
#[derive(Debug, Clone)]
pub(crate) enum ConsumerEvent {
    /// The coordinator has answered `commitSync()`.
    CommitAnswered(CommitResult),
    /// The coordinator has sent the group's committed offsets.
    CommittedOffsets(OffsetFetchResponse),
    /// The position has skipped these offsets, which hold no record for the application.
    /// The leader epoch is that of the last batch that the consumer has looked at.
    Skipped(PartitionId, LeaderEpoch, Range<Offset>),
    /// `auto.offset.reset` has set the position.
    PositionReset(PartitionId, Offset),
}

impl Consumer {
    /// Takes the oldest event. New ones come from responses and from [`Consumer::poll_records`].
    pub(crate) fn next_event(&mut self) -> Option<ConsumerEvent> {
        self.events.pop_front()
    }
}
