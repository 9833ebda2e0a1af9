//! A worker of the queue, a consumer of the group, or a member of a share group.

use crate::palette::RecordMark;
use partitura_engine::base::NodeId;
use partitura_engine::sim::ProcessState;
use partitura_engine::trace::ProcessFault;

/// Maximum number of workers in a band.
pub const HANDS: usize = 12;

/// One worker, consumer or member.
#[derive(Debug, Clone, PartialEq)]
pub struct Hand {
    /// The id of its node.
    pub node: NodeId,
    /// The state of its process and its work.
    pub stands: Stands,
    /// A short text about its records or partitions.
    pub note: String,
    /// The current message and its delivery count, if known.
    pub has: Option<(RecordMark, u32)>,
}

/// The state of a worker, consumer or member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Stands {
    /// Processing a record.
    Busy,
    /// Waiting for a record.
    Idle,
    /// The process is paused. It does not notice that itself.
    Paused,
    /// The process does not run.
    Down,
}

impl Stands {
    /// The state that follows from the process state and from whether it has work.
    #[must_use]
    pub fn of(process: ProcessState, busy: bool) -> Self {
        match process {
            ProcessState::Running | ProcessState::ShuttingDown if busy => Stands::Busy,
            ProcessState::Running | ProcessState::ShuttingDown => Stands::Idle,
            ProcessState::Paused => Stands::Paused,
            ProcessState::Stopped | ProcessState::Crashed | ProcessState::DiskLost => Stands::Down,
        }
    }

    /// The state in one word, which is also its CSS class.
    #[must_use]
    pub fn word(self) -> &'static str {
        match self {
            Stands::Busy => "works",
            Stands::Idle => "waits",
            Stands::Paused => "paused",
            Stands::Down => "down",
        }
    }
}

impl Hand {
    /// The fault for a click: starts or resumes a process that does not run, and kills one that does.
    #[must_use]
    pub fn fault(&self) -> ProcessFault {
        match self.stands {
            Stands::Down => ProcessFault::Start,
            Stands::Paused => ProcessFault::Resume,
            Stands::Busy | Stands::Idle => ProcessFault::Crash,
        }
    }
}

/// Number of processes that are not down, and total number.
#[must_use]
pub fn running(hands: &[Hand]) -> (usize, usize) {
    let up = hands.iter().filter(|hand| hand.stands != Stands::Down);
    (up.count(), hands.len())
}
