//! A worker of the queue, a consumer of the group, or a member of a share group.

use crate::palette::RecordMark;
use crate::process::ProcessStatus;
use partitura_engine::base::NodeId;

/// The maximum number of workers in one section of the view.
pub const MAX_WORKERS: usize = 12;

/// A worker of the work queue, a consumer of the group, or a member of a share group.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct WorkerSummary {
    pub node: NodeId,
    /// The state of the worker's process and of its work.
    pub status: ProcessStatus,
    /// A short text about the worker's records or partitions.
    pub note: String,
    /// The current message and its delivery count, if known.
    pub current: Option<(RecordMark, u32)>,
}

/// Returns the number of workers that are not down, and the total number.
#[must_use]
pub fn running(workers: &[WorkerSummary]) -> (usize, usize) {
    let up = workers.iter().filter(|worker| !worker.status.is_gone());
    (up.count(), workers.len())
}
