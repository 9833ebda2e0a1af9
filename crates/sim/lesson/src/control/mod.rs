//! The control of a step: a slider, a choice, a button or a field for a key, with which the reader changes the run.

mod effect;
mod read;

pub use effect::{ControlChange, ControlEffect};
pub(crate) use read::read_commands;

use crate::{Checkpoint, Speed, StepMetric, Text};
use partitura_engine::base::Micros;
use partitura_engine::sim::World;

/// An interactive control with which the reader changes the run. A step has at most one.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Control {
    /// The control's label, such as `Share of ad-1`. For a button, this is the text on the button.
    pub name: String,
    /// One line that says what to try.
    pub hint: Option<Text>,
    /// The kind of control, with its effects on the run.
    pub kind: ControlKind,
    /// How fast the run plays after each use.
    pub speed: Speed,
    /// How long the run plays after each use, in virtual time.
    pub run_us: Micros,
    /// The time in the step's clip from which each use replays the clip, with only that use's change. If `None`, the
    /// change is applied at the moment of use.
    pub from_us: Option<Micros>,
    /// The metric to show after a use, instead of the step's metric.
    pub metric: Option<StepMetric>,
    /// The possible results of a use. The page shows the one whose conditions hold.
    pub outcomes: Vec<ControlOutcome>,
    /// How long a change needs to show its outcome, in virtual time.
    pub after_us: Micros,
}

/// The kinds of controls.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ControlKind {
    /// A slider with at least two positions.
    Slider(Vec<ControlValue>),
    /// A row of buttons, of which one is chosen.
    Choice(Vec<ControlValue>),
    /// A button that applies these effects on each press.
    Button(Vec<ControlEffect>),
    /// A text field, initially holding this key, that sends records with the key that the reader types.
    Key(String),
}

/// A position of a slider, or an option of a choice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControlValue {
    /// The label shown on the page: `60 %`.
    pub label: String,
    /// The effects on the run, in the order they are applied.
    pub effects: Vec<ControlEffect>,
}

/// A short sentence about the run after a use of the control.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControlOutcome {
    /// The sentence: `The pile grows.`
    pub text: Text,
    /// The conditions that must all hold for the outcome to be true. Those with `since` count from the last use of the
    /// control.
    pub when: Vec<Checkpoint>,
}

/// The baseline values taken when a control is used, from which its metric and its outcomes count.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ControlCounts {
    /// The value of the control's metric, if it has one.
    pub metric: Option<u64>,
    /// The values of the checkpoints of each outcome.
    outcomes: Vec<Vec<u64>>,
}

impl Control {
    /// Returns the positions of a slider or the options of a choice. Empty for other kinds.
    #[must_use]
    pub fn values(&self) -> &[ControlValue] {
        match &self.kind {
            ControlKind::Slider(values) | ControlKind::Choice(values) => values,
            ControlKind::Button(_) | ControlKind::Key(_) => &[],
        }
    }

    /// Returns the current values of all metrics that the control's metric and outcomes depend on.
    #[must_use]
    pub fn counts(&self, world: &World) -> ControlCounts {
        let of_outcome = |outcome: &ControlOutcome| outcome.when.iter().map(|when| when.observe(world)).collect();
        ControlCounts {
            metric: self.metric.as_ref().map(|metric| metric.observe.observe(world)),
            outcomes: self.outcomes.iter().map(of_outcome).collect(),
        }
    }

    /// The outcomes that hold now. `before` has the [`counts`](Self::counts) at the last use.
    #[must_use]
    pub fn true_outcomes(&self, before: &ControlCounts, world: &World) -> Vec<&ControlOutcome> {
        let holds = |(when, before): (&Checkpoint, &u64)| {
            let start = if when.since.is_some() { *before } else { 0 };
            when.holds(when.observe(world).saturating_sub(start))
        };
        let all = self.outcomes.iter().zip(&before.outcomes);
        let holding = all.filter(|(outcome, before)| outcome.when.iter().zip(*before).all(holds));
        holding.map(|(outcome, _)| outcome).collect()
    }
}

#[cfg(test)]
mod tests;
