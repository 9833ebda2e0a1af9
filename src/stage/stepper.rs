//! The two buttons of a stepper. Quick presses are one change of the run, so each waits a moment for the next.

use crate::components::button::button;
use crate::context::{PageState, RunContext};
use gloo::timers::callback::Timeout;
use partitura_scene::stage::{Control, Step};
use yew::prelude::*;

/// The time for which a press waits, in milliseconds.
const QUICK_MS: u32 = 500;

/// The values that a stepper can reach, and the one that waits.
pub(super) struct Steps {
    /// In ascending order, with `None` for the value of the run.
    all: Vec<Option<Step>>,
    shown: usize,
}

impl Steps {
    pub(super) fn new(less: Vec<Step>, more: Vec<Step>, page: &PageState) -> Self {
        let current = less.len();
        let all = Vec::from_iter(
            less.into_iter()
                .rev()
                .map(Some)
                .chain([None])
                .chain(more.into_iter().map(Some)),
        );
        let waits = |step: &Option<Step>| {
            step.as_ref()
                .is_some_and(|(_, intent)| page.deferred.as_ref() == Some(intent))
        };
        let shown = all.iter().position(waits).unwrap_or(current);
        Self { all, shown }
    }

    /// The text of the value that waits.
    pub(super) fn waiting(&self) -> Option<String> {
        Some(self.all[self.shown].as_ref()?.0.clone())
    }

    /// Renders the button that moves `by` steps. `word` is `less` or `more`.
    pub(super) fn button(&self, context: &RunContext, control: &Control, word: &str, by: isize) -> Html {
        let next = self.shown.checked_add_signed(by).and_then(|index| self.all.get(index));
        let intent = next.cloned().flatten().map(|(_, intent)| intent);
        let is_further_press = self.waiting().is_some();
        let press = context.on_change(move |page, _| {
            if !is_further_press {
                page.execute_deferred();
            }
            page.deferred.clone_from(&intent);
        });
        let button =
            button("quiet square", format!("{}-{word}", control.id)).label(format!("{}: {word}", control.label));
        button
            .unavailable(next.is_none())
            .on(press)
            .text(if by < 0 { "−" } else { "+" })
    }
}

/// Executes the last press of a stepper once no other follows.
#[hook]
pub(super) fn use_last_press(context: &RunContext) {
    let deferred = context.read().deferred.clone();
    let context = context.clone();
    use_effect_with(deferred, move |deferred| {
        let timer = deferred
            .as_ref()
            .map(|_| Timeout::new(QUICK_MS, move || context.change(PageState::execute_deferred)));
        move || drop(timer)
    });
}
