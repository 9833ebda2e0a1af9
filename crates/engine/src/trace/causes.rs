//! The latest events that an alert can lead back to.

use super::{CommandFact, Event, Fact};
use crate::base::{EventId, NodeId};

/// The latest event of each kind. They are kept apart, because a keyframe has only the last few events.
#[derive(Debug, Clone, Copy, Default)]
pub struct Causes {
    /// An ISR has changed.
    pub isr_changed: EventId,
    /// A partition has lost its leader.
    pub leader_lost: EventId,
    /// Something has made consumers slower, or given them more to do.
    pub slowdown: EventId,
    /// A rate was set.
    pub rate: EventId,
}

impl Causes {
    #[inline(never)]
    pub(super) fn add(&mut self, event: &Event) {
        match event.fact {
            Fact::IsrChanged { .. } => self.isr_changed = event.id,
            Fact::LeaderLost { .. } => self.leader_lost = event.id,
            Fact::Commanded(CommandFact::Rate(1..)) => (self.rate, self.slowdown) = (event.id, event.id),
            Fact::ProcessCrashed | Fact::ProcessStopped | Fact::ProcessPaused
                if matches!(event.node, NodeId::Consumer(_)) =>
            {
                self.slowdown = event.id;
            }
            Fact::Commanded(
                CommandFact::Slow {
                    processing_us: Some(_), ..
                }
                | CommandFact::Stall { stalled: true, .. }
                | CommandFact::Downstream { down: true }
                | CommandFact::Poison(1..)
                | CommandFact::FailurePercent(1..),
            ) => self.slowdown = event.id,
            _ => {}
        }
    }
}
