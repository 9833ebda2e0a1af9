//! One press of the user, which can have several commands.

use super::open_gesture::Before;
use crate::controls::stage::KeyLoad;
use crate::derived::milestone::{CrashMoment, Gesture};
use crate::{Action, ActionOrigin};
use partitura_engine::apps::workload::KeyRule;
use partitura_engine::base::Micros;
use partitura_engine::command::CommandFact;
use partitura_engine::sim::Command;

/// A command, with its form in the trace.
pub(crate) type TracedCommand = (Command, CommandFact);

/// The user's last press, with the state before its first command.
#[derive(Debug, Clone)]
pub(crate) struct Press {
    pub(crate) at_us: Micros,
    pub(crate) origin: ActionOrigin,
    /// The commands that were executed so far.
    pub(crate) commands: Vec<TracedCommand>,
    /// Whether each of them has set a value that the run had already.
    pub(crate) changes_no_value: bool,
    pub(crate) has_milestone: bool,
    /// The gesture that was open before, with its time and its commands.
    pub(crate) earlier: Option<(Micros, Gesture, Vec<TracedCommand>)>,
    pub(crate) before: Before,
    pub(crate) load: Option<KeyLoad>,
    pub(crate) rule: KeyRule,
    /// Whether records waited in front of `send()`.
    pub(crate) has_backlog: bool,
    pub(crate) partitions: u16,
    pub(crate) consumers: u8,
    pub(crate) crash_moment: Option<CrashMoment>,
    /// A consumer that was down, and that a redeployment starts.
    pub(crate) revived: Option<u8>,
}

impl Press {
    /// Whether `action` is a further command of this press.
    pub(crate) fn has(&self, action: &Action) -> bool {
        let is_same_origin = match action.origin {
            ActionOrigin::Button(_) | ActionOrigin::WorstMoment | ActionOrigin::Replay => self.origin == action.origin,
            origin => origin == ActionOrigin::Continued,
        };
        is_same_origin && self.at_us == action.at_us
    }
}
