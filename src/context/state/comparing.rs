//! Starts and ends the comparison of two runs.

use super::PageState;
use crate::browser::is_narrower;
use crate::context::{Pane, PanelTab, RunContext, address};
use partitura_run::controls::intent::Intent;
use partitura_run::{Plan, Side};
use partitura_scene::panel::result::Trial;

/// Below this window width, the text or the panel is collapsed to make space for two pictures.
const WIDE_PX: f64 = 1700.0;

impl RunContext {
    /// Puts the same run beside this one, or ends the comparison and keeps the left run.
    pub fn toggle_comparison(&self) {
        let is_comparing = self.read().playback.is_comparing();
        if is_comparing {
            self.execute(Intent::Keep(Side::Left));
        } else {
            self.compare_with(None);
        }
    }

    /// Puts the run of a trial beside this one.
    pub fn compare(&self, trial: &Trial) {
        let plan = trial.plan(self.read().playback.run().plan());
        match plan {
            Ok(plan) => self.compare_with(Some(plan)),
            Err(problem) => self.say(problem),
        }
    }

    fn compare_with(&self, plan: Option<Plan>) {
        if !self.read().playback.is_comparing() {
            // The browser's Back button then leads to the single run.
            self.write_address();
            address::push_current();
        }
        self.change(|page| page.compare(plan));
    }
}

impl PageState {
    /// Starts a comparison. `plan` is the second run, which tries a suggested change (a trial). With `None`, the second
    /// run is a copy of this one.
    fn compare(&mut self, plan: Option<Plan>) {
        // This invalidates what was kept for the single run, such as the first result of a trial.
        self.counts.versions += 1;
        // The view *Keys* cannot show two runs.
        if !self.layout.view.is_of_the_run() {
            self.layout.view = self.layout.view.main_view();
        }
        let is_trial = plan.is_some();
        self.execute(Intent::Compare(plan.map(Box::new)));
        // A narrow window shows the new run.
        if is_trial && self.playback.is_comparing() {
            self.layout.pane = Pane::Right;
        }
        self.layout.tab = PanelTab::Settings;
        // Without a trial, both runs are the same until the user changes a setting.
        if !is_trial {
            self.layout.is_panel_folded = false;
        }
        // Two pictures need the space, unless the window is wide.
        self.layout.is_text_folded |= is_narrower(WIDE_PX);
    }

    /// Makes space for two runs that a link has opened. The text stays open.
    pub(super) fn make_space(&mut self) {
        if self.playback.is_comparing() && is_narrower(WIDE_PX) {
            let has_text = self.has_text();
            self.layout.is_panel_folded |= has_text;
            self.layout.is_text_folded |= !has_text;
        }
    }
}
