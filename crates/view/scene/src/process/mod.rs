//! The state of a process as labels and colours, shared by all views and menus.

pub mod history;
mod labels;
mod look;

use partitura_engine::base::{Micros, NodeId};
use partitura_engine::observe::{BrokerView, ClusterView, ConsumerView};
use partitura_engine::sim::{ProcessState, World};
use partitura_run::derived::symptom::is_cut_off;

/// The most important thing to report about a broker, a consumer or any other process. A process that is paused or
/// gone is always reported as that.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProcessStatus {
    /// The process runs, and there is nothing to report.
    Running,
    /// An application whose consumer owns no partition.
    Unassigned,
    /// A consumer that starts, or whose group rebalances, with the state of its membership.
    Joining(&'static str),
    /// A consumer that the user has slowed down to this time per record.
    Slow(Micros),
    /// A consumer whose application hangs: heartbeats, but no `poll()`.
    Stalled,
    /// A consumer that commits what it has processed, and leaves the group.
    Leaving,
    /// A broker whose process has yet to be unfenced for the first time.
    Starting,
    /// A process that is in a controlled shutdown.
    Stopping,
    /// A broker that a network cut separates from most other brokers.
    CutOff,
    /// A broker that runs, but that the controller has fenced.
    Fenced,
    /// The process is frozen, and does not notice that.
    Paused,
    /// A consumer that has left the group, and whose process has ended.
    Closed,
    /// The process has ended after a controlled shutdown.
    Stopped,
    /// The process was killed.
    Crashed,
    /// The process was killed, and its log directories are lost.
    DiskLost,
    /// The machine of the process has no power.
    PoweredOff,
    /// A broker that was taken out of the cluster.
    Removed,
}

impl From<ProcessState> for ProcessStatus {
    fn from(process: ProcessState) -> Self {
        match process {
            ProcessState::Running => Self::Running,
            ProcessState::ShuttingDown => Self::Stopping,
            ProcessState::Paused => Self::Paused,
            ProcessState::Stopped => Self::Stopped,
            ProcessState::Crashed => Self::Crashed,
            ProcessState::DiskLost => Self::DiskLost,
            ProcessState::PoweredOff => Self::PoweredOff,
            ProcessState::Removed => Self::Removed,
        }
    }
}

impl ProcessStatus {
    /// The state of a node's process. One that has never started counts as stopped.
    pub fn of(node: NodeId, world: &World) -> Self {
        // The producers of a topic have no faults of their own.
        let usual = if matches!(node, NodeId::Producer(_)) && world.is_alive(node) {
            Self::Running
        } else {
            Self::Stopped
        };
        world.process_of(node).map_or(usual, Self::from)
    }

    /// Returns a broker's status. A process that is paused or gone takes precedence over a network cut in `view`, and a
    /// cut over being fenced.
    pub fn from_broker(broker: &BrokerView, view: &ClusterView) -> Self {
        let status = Self::from(broker.process);
        if !status.runs() {
            status
        } else if is_cut_off(view, broker.id) {
            Self::CutOff
        } else if status == Self::Running && broker.is_starting {
            Self::Starting
        } else if !broker.unfenced {
            Self::Fenced
        } else {
            status
        }
    }

    /// Returns a consumer's status. The state of the process takes precedence over that of the application, and that
    /// over group membership.
    pub fn from_consumer(consumer: &ConsumerView) -> Self {
        match consumer.process {
            ProcessState::Crashed | ProcessState::DiskLost | ProcessState::PoweredOff => Self::Crashed,
            ProcessState::Stopped | ProcessState::Removed => Self::Closed,
            ProcessState::Paused => Self::Paused,
            ProcessState::ShuttingDown => Self::Leaving,
            ProcessState::Running if consumer.stalled => Self::Stalled,
            ProcessState::Running => match (consumer.state, consumer.slow_us) {
                ("closing" | "closed", _) => Self::Leaving,
                ("stable", None) => Self::Running,
                ("stable", Some(us)) => Self::Slow(us),
                (state, _) => Self::Joining(state),
            },
        }
    }

    /// Returns the status of a consumer that is shown as an application, ignoring the state of its group.
    pub fn from_application(consumer: &ConsumerView) -> Self {
        let status = Self::from(consumer.process);
        if !status.runs() {
            status
        } else if consumer.owned.is_empty() {
            Self::Unassigned
        } else {
            Self::Running
        }
    }

    /// Whether the process no longer exists. A paused process still exists.
    pub fn is_gone(self) -> bool {
        matches!(
            self,
            Self::Closed | Self::Stopped | Self::Crashed | Self::DiskLost | Self::PoweredOff | Self::Removed
        )
    }

    /// Whether the process is there, and is not paused.
    pub fn runs(self) -> bool {
        !self.is_gone() && self != Self::Paused
    }

    /// Why a process cannot be stopped cleanly, or given any other order; `None` if it runs.
    pub(crate) fn refusal(self) -> Option<&'static str> {
        match self {
            Self::Paused => Some("It is paused. Resume it first."),
            _ if self.is_gone() => Some("It is not running."),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests;
