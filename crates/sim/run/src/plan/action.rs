//! An action of the user, and where it came from.

use crate::controls::preset::Preset;
use partitura_engine::base::Micros;
use partitura_engine::sim::Command;

/// An action of the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Action {
    /// The action's virtual time. It comes after all else in that microsecond.
    pub at_us: Micros,
    /// The command, which names its topic or group unless that is the first one.
    pub command: Command,
    /// Where the action came from. This decides what the page shows, and never changes the run.
    pub origin: ActionOrigin,
}

/// The part of the page that an action came from.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ActionOrigin {
    /// A button of the stage.
    Button(Preset),
    /// An answer to a lesson's question.
    Answer {
        /// The index of the question's step.
        step: usize,
        /// The index of the answer.
        choice: usize,
    },
    /// The control of a lesson's step.
    Control,
    /// The menu entry *Crash at the worst moment*, which has several commands.
    WorstMoment,
    /// The button *Replay*, which stops a group, resets its offsets, and starts it.
    Replay,
    /// The same press as the action before it, which has several commands.
    Continued,
    /// Any other menu entry, a control of the stage, a setting or the console. Also an action in a link that names no origin.
    Menu,
}

impl Action {
    /// Creates an action that comes from a [menu](ActionOrigin::Menu).
    pub fn new(at_us: Micros, command: Command) -> Self {
        Self {
            at_us,
            command,
            origin: ActionOrigin::Menu,
        }
    }
}

impl ActionOrigin {
    /// The origin's name in a link: `salt`, `step-2-answer-1` or `control`. `None` for a menu, which is the default.
    pub(crate) fn link_name(self) -> Option<String> {
        match self {
            Self::Button(preset) => Some(preset.id().to_owned()),
            Self::Answer { step, choice } => Some(format!("step-{}-answer-{}", step + 1, choice + 1)),
            Self::Control => Some("control".to_owned()),
            Self::WorstMoment => Some("worst-moment".to_owned()),
            Self::Replay => Some("replay".to_owned()),
            Self::Continued => Some("and".to_owned()),
            Self::Menu => None,
        }
    }

    /// Parses a [`Self::link_name`].
    pub(crate) fn from_link_name(name: &str) -> Result<Self, String> {
        let buttons = Preset::ALL.map(Self::Button);
        let mut named = buttons
            .into_iter()
            .chain([Self::Control, Self::WorstMoment, Self::Replay, Self::Continued]);
        if let Some(origin) = named.find(|origin| origin.link_name().as_deref() == Some(name)) {
            return Ok(origin);
        }
        Self::answer(name)
            .ok_or_else(|| "after the time, expected the origin of the action, such as salt or control".to_owned())
    }

    fn answer(name: &str) -> Option<Self> {
        let (step, choice) = name.strip_prefix("step-")?.split_once("-answer-")?;
        let index = |number: &str| number.parse::<usize>().ok()?.checked_sub(1);
        Some(Self::Answer {
            step: index(step)?,
            choice: index(choice)?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::plan::link::Link;

    #[test]
    fn a_link_keeps_each_origin() {
        let others = [
            ActionOrigin::Answer { step: 1, choice: 0 },
            ActionOrigin::Control,
            ActionOrigin::WorstMoment,
            ActionOrigin::Replay,
            ActionOrigin::Continued,
            ActionOrigin::Menu,
        ];
        for origin in Preset::ALL.map(ActionOrigin::Button).into_iter().chain(others) {
            let (mut link, _) = Link::parse("v1;scenario=empty-cluster;@6=rate:5");
            link.actions[0].origin = origin;
            assert_eq!(Link::parse(&link.to_fragment().unwrap()), (link, vec![]));
        }
    }

    #[test]
    fn an_unknown_origin_is_reported() {
        for name in ["", "pepper", "step-0-answer-1", "step-1"] {
            let (link, problems) = Link::parse(&format!("v1;scenario=empty-cluster;@6:{name}=rate:5"));
            assert_eq!((link.actions.len(), problems.len()), (0, 1), "{name}");
        }
    }
}
