//! A worker of the queue, a consumer of the group, or a member of a share group.

use crate::palette::RecordMark;
use crate::process::ProcessStatus;
use partitura_engine::base::NodeId;

/// Maximum number of workers in a band.
pub const HANDS: usize = 12;

/// One worker, consumer or member.
#[derive(Debug, Clone, PartialEq)]
pub struct Hand {
    /// The id of its node.
    pub node: NodeId,
    /// The state of its process and its work.
    pub status: ProcessStatus,
    /// A short text about its records or partitions.
    pub note: String,
    /// The current message and its delivery count, if known.
    pub has: Option<(RecordMark, u32)>,
}

/// Number of processes that are not down, and total number.
#[must_use]
pub fn running(hands: &[Hand]) -> (usize, usize) {
    let up = hands.iter().filter(|hand| !hand.status.is_gone());
    (up.count(), hands.len())
}
