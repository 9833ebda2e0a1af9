//! The latest events that can be the cause of an alert.

use super::{Event, Fact};
use crate::base::{EventId, NodeId};
use crate::command::CommandFact;

/// The latest event of each kind that can cause an alert. They are stored separately, because a keyframe has only the
/// last few events.
#[derive(Debug, Clone, Copy, Default)]
pub struct Causes {
    /// The latest change of an ISR.
    pub isr_changed: EventId,
    /// The latest event in which a partition lost its leader.
    pub leader_lost: EventId,
    /// The latest event that made consumers slower, or gave them more work.
    pub slowdown: EventId,
    /// The latest command that set a produce rate above 0.
    pub rate: EventId,
}

impl Causes {
    /// Remembers `event` as the latest of its kind, so that an alert can name it as its cause. A `slowdown` is anything
    /// that can make consumers lag, including a new produce rate.
    #[inline(never)]
    pub(super) fn add(&mut self, event: &Event) {
        match event.fact {
            Fact::IsrChanged { .. } => self.isr_changed = event.id,
            Fact::LeaderLost { .. } => self.leader_lost = event.id,
            Fact::Commanded(CommandFact::Rate(1..)) => {
                self.rate = event.id;
                self.slowdown = event.id;
            }
            Fact::ProcessCrashed | Fact::ProcessStopped | Fact::ProcessPaused
                if matches!(event.node, NodeId::Consumer(_)) =>
            {
                self.slowdown = event.id;
            }
            Fact::Commanded(command) if command.slows_consumers() => self.slowdown = event.id,
            _ => {}
        }
    }
}
