//! The control of a step: a slider, a choice, a button or a field for a key, with which the reader changes the run.

mod effect;
mod read;

pub use effect::{ControlChange, ControlEffect};

use crate::{Checkpoint, Metric, Speed, Text};
use partitura_engine::base::Micros;
use partitura_engine::sim::World;

/// The one thing that a reader can operate in a step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Control {
    /// The control's label, such as `Share of ad-1`. That of a button stands on the button.
    pub name: String,
    /// One line that says what to try.
    pub hint: Option<Text>,
    /// How it is operated, and what that does.
    pub kind: ControlKind,
    /// How fast the run plays after each use.
    pub speed: Speed,
    /// How long the run plays after each use, in virtual time.
    pub run_us: Micros,
    /// A moment of the step's clip. Each use then plays the clip again from there, with only its own change. `None`
    /// makes the change at the moment of the use.
    pub from_us: Option<Micros>,
    /// The number to watch after a use, in place of that of the step.
    pub metric: Option<Metric>,
    /// What the page says after a use: the one that holds.
    pub outcomes: Vec<Outcome>,
    /// How long a change needs to show its outcome, in virtual time.
    pub after_us: Micros,
}

/// The kinds of controls.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ControlKind {
    /// A slider with these stops, at least two.
    Slider(Vec<ControlValue>),
    /// A row of buttons, of which one is chosen.
    Choice(Vec<ControlValue>),
    /// A button that does this with each press.
    Button(Vec<ControlEffect>),
    /// A text field with this key in it at first. It sends records with the key that the reader types.
    Key(String),
}

/// A stop of a slider, or an option of a choice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControlValue {
    /// What the page calls it: `60 %`.
    pub words: String,
    /// What it does to the run, in this order.
    pub effects: Vec<ControlEffect>,
}

/// A short sentence about the run after a use of the control.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Outcome {
    /// The sentence: `The pile grows.`
    pub text: Text,
    /// The outcome is true while all of these hold. With `since`, they count from the last use.
    pub when: Vec<Checkpoint>,
}

/// The values at a use of the control, from which its metric and its outcomes count.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControlCounts {
    /// The value of the control's metric, if it has one.
    pub metric: Option<u64>,
    /// For each outcome, those of its checkpoints.
    outcomes: Vec<Vec<u64>>,
}

impl Control {
    /// The stops of a slider or the options of a choice; none for other kinds.
    #[must_use]
    pub fn values(&self) -> &[ControlValue] {
        match &self.kind {
            ControlKind::Slider(values) | ControlKind::Choice(values) => values,
            ControlKind::Button(_) | ControlKind::Key(_) => &[],
        }
    }

    /// The current values of all that its metric and its outcomes look at.
    #[must_use]
    pub fn counts(&self, world: &World) -> ControlCounts {
        let of_outcome = |outcome: &Outcome| outcome.when.iter().map(|when| when.observe(world)).collect();
        ControlCounts {
            metric: self.metric.as_ref().map(|metric| metric.observe.observe(world)),
            outcomes: self.outcomes.iter().map(of_outcome).collect(),
        }
    }

    /// The outcomes that hold now. `before` has the [`counts`](Self::counts) at the last use.
    #[must_use]
    pub fn true_outcomes(&self, before: &ControlCounts, world: &World) -> Vec<&Outcome> {
        let holds = |(when, before): (&Checkpoint, &u64)| {
            let start = when.since.map_or(0, |_| *before);
            when.holds(when.observe(world).saturating_sub(start))
        };
        let all = self.outcomes.iter().zip(&before.outcomes);
        let holding = all.filter(|(outcome, before)| outcome.when.iter().zip(*before).all(holds));
        holding.map(|(outcome, _)| outcome).collect()
    }
}

#[cfg(test)]
mod tests;
