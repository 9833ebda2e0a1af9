//! What a view remembers from one drawing to the next, so that a fluctuation in the run does not shake the picture.
//!
//! **Invariant:** the state changes only while the run moves. So a paused run is drawn as it was while it played.

use partitura_draw::{TagPositions, id_of};
use std::collections::BTreeMap;
use std::hash::Hash;

/// The values that one picture keeps. A *part* is any value that identifies something in all drawings.
#[derive(Debug, Clone, Default)]
pub struct ViewState {
    /// The values by part and name, each with whether the current drawing has used it.
    values: BTreeMap<(u64, &'static str), (f64, bool)>,
    /// The time on the screen for which the run has moved since the drawing before, in milliseconds. `None` after a jump.
    pub(super) step_ms: Option<f64>,
    /// The sum of all steps.
    played_ms: f64,
    /// Where the labels of the last drawing were.
    pub(super) tags: TagPositions,
}

impl ViewState {
    /// Continues with a drawing for which the run has moved for `ms` milliseconds on the screen. After a jump, a new state
    /// takes the place of this one.
    pub(super) fn advance(&mut self, ms: f64) {
        self.step_ms = Some(ms);
        self.played_ms += ms;
    }

    /// Ends a drawing, and drops the values that it did not use.
    pub(super) fn end(&mut self) {
        self.values.retain(|_, (_, is_used)| std::mem::take(is_used));
    }

    /// Returns a value of `part`, which is `first` if the last drawing did not have it.
    pub(super) fn value(&mut self, part: u64, name: &'static str, first: f64) -> &mut f64 {
        let (value, is_used) = self.values.entry((part, name)).or_insert((first, true));
        *is_used = true;
        value
    }

    /// Whether the current drawing has used a value already.
    pub(super) fn has_used(&self, part: u64, name: &'static str) -> bool {
        self.values.get(&(part, name)).is_some_and(|(_, is_used)| *is_used)
    }

    /// Returns the `value` that the first of the drawings with `part` has had.
    pub(crate) fn first(&mut self, part: impl Hash, value: f64) -> f64 {
        *self.value(id_of(part), "first", value)
    }

    /// Returns the highest `value` that `part` has had since the last jump.
    pub(crate) fn highest(&mut self, part: impl Hash, value: f64) -> f64 {
        let highest = self.value(id_of(part), "highest", value);
        *highest = highest.max(value);
        *highest
    }

    /// Returns the `value` that `part` has had at the start of this half second on the screen.
    pub(super) fn sample(&mut self, part: impl Hash, value: f64) -> f64 {
        const EVERY_MS: f64 = 500.0;
        self.first((part, (self.played_ms / EVERY_MS) as u64), value)
    }

    /// Returns the milliseconds on the screen since a drawing has had another `value` for `part`; infinity if none has.
    pub(crate) fn ms_since_change(&mut self, part: impl Hash, value: f64) -> f64 {
        let part = id_of(part);
        let has_changed = std::mem::replace(self.value(part, "last", value), value) != value;
        let played_ms = self.played_ms;
        let changed_ms = self.value(part, "changed", f64::NEG_INFINITY);
        if has_changed {
            *changed_ms = played_ms;
        }
        played_ms - *changed_ms
    }

    /// Returns whether a condition of `part` holds, or has held within the last `ms` milliseconds on the screen.
    pub(crate) fn has_held(&mut self, part: impl Hash, holds: bool, ms: f64) -> bool {
        let played_ms = self.played_ms;
        let held_ms = self.value(id_of(part), "held", f64::NEG_INFINITY);
        if holds {
            *held_ms = played_ms;
        }
        played_ms < *held_ms + ms
    }

    /// Applies hysteresis to a measurement: returns the value kept for `part`, unless `value` differs from it by more
    /// than 7 % and by more than `min_change`. A change to or from 0 always passes.
    pub(crate) fn settle(&mut self, part: impl Hash, value: f64, min_change: f64) -> f64 {
        let kept = self.value(id_of(part), "settled", value);
        if value == 0.0 || *kept == 0.0 || (*kept - value).abs() > min_change.max(0.07 * value) {
            *kept = value;
        }
        *kept
    }
}
