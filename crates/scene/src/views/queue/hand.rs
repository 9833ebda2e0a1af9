//! A worker of the queue, a consumer of the group, or a member of a share group.

use crate::palette::RecordMark;
use crate::process::ProcessStatus;
use partitura_engine::base::NodeId;

/// The maximum number of workers in one section of the view.
pub const HANDS: usize = 12;

/// A worker of the work queue, a consumer of the group, or a member of a share group.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct Hand {
    pub node: NodeId,
    /// The state of the worker's process and of its work.
    pub status: ProcessStatus,
    /// A short text about the worker's records or partitions.
    pub note: String,
    /// The current message and its delivery count, if known.
    pub has: Option<(RecordMark, u32)>,
}

/// Returns the number of workers that are not down, and the total number.
#[must_use]
pub fn running(hands: &[Hand]) -> (usize, usize) {
    let up = hands.iter().filter(|hand| !hand.status.is_gone());
    (up.count(), hands.len())
}
