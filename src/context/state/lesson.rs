//! How a lesson drives the page: each step opens the view and the tab that it points at. In the workbench, the user
//! chooses them.

use super::PageState;
use crate::context::{Pane, PanelTab};
use partitura_engine::base::KeyEncoding;
use partitura_lesson::ControlKind;
use partitura_run::Side;
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::Intent;
use partitura_run::derived::projections::reading::ProcessedRecords;
use partitura_scene::marks::Highlights;
use partitura_scene::shown::ShownRun;
use partitura_scene::target::Target;
use std::rc::Rc;

impl PageState {
    /// Leaves a lesson for the workbench, where everything can be changed. Does nothing on the start page.
    pub fn leave_lesson(&mut self) {
        if self.playback.is_lesson() && !self.layout.is_at_start {
            self.playback.enter_workbench();
        }
    }

    /// Undoes all changes, and continues the lesson at the open step.
    pub fn back_to_lesson(&mut self) {
        self.playback.enter_lesson();
        self.execute(Intent::BackToLesson);
        // The stage has played in real time.
        if let Some(speed) = self.playback.step().and_then(|step| step.speed) {
            self.execute(Intent::Speed(speed));
        }
        self.layout.is_view_led = true;
        self.follow_to_view();
    }

    /// Chooses lesson mode if the lesson runs as written. Runs without steps, changed runs and links to a point in time
    /// open in the workbench.
    pub(super) fn choose_mode(&mut self, is_moment: bool, names_view: bool) {
        if self.proof.is_unchanged() {
            self.show_proof(is_moment, names_view);
        }
        let is_unchanged = !self.playback.is_comparing() && !self.playback.has_left_lesson();
        let is_lesson = !is_moment && self.playback.step().is_some() && is_unchanged;
        if is_lesson && self.layout.is_view_led {
            self.playback.enter_lesson();
        } else {
            self.playback.enter_workbench();
        }
    }

    /// Lays out the page for a run that proves a practice answer. A link to a step plays it without asking for a guess.
    /// A link to a point in time (`is_moment`) hides the lesson's text, which is about another moment, and opens the
    /// panel with the metrics. The panel stays folded in a comparison, or if the link chooses a view (`names_view`).
    fn show_proof(&mut self, is_moment: bool, names_view: bool) {
        if is_moment {
            self.layout.is_text_folded = true;
            self.layout.is_panel_folded = self.playback.is_comparing() || names_view;
            self.layout.tab = PanelTab::Result;
            if self.playback.is_comparing() {
                self.layout.pane = Pane::Right;
            }
        } else {
            self.playback.execute(Intent::Answer(GivenAnswer::Pass));
            self.playback.execute(Intent::PlayClip);
            // These were not the user's changes, so they cannot be undone.
            self.playback.forget_versions();
            self.follow_step();
            self.follow_to_view();
        }
    }

    fn pointed(&self) -> Rc<Highlights> {
        self.shown(Side::Left, &ShownRun::default()).pointed
    }

    /// Opens the tab that the open step points at, and narrows *Read* to the key that it points at.
    pub(super) fn follow_step(&mut self) {
        self.follow_key();
        let pointed = self.pointed();
        let layout = &mut self.layout;
        // `page` means that the step points at the tab *Read*.
        if pointed.page {
            let key = pointed.targets.iter().find_map(|target| match target {
                Target::Key(key) => Some(*key),
                _ => None,
            });
            // Processed records are kept only for the first few keys, so *Read* cannot be narrowed to another one.
            let key = key.filter(|key| key.index() < ProcessedRecords::SUBJECTS);
            // The counter makes a repeated request for the same key count as a new one.
            let (_, requests) = layout.read_key;
            layout.tab = PanelTab::Read;
            layout.read_key = (key, requests + 1);
        } else if pointed.ledger {
            layout.tab = PanelTab::Result;
        } else if !pointed.settings.is_empty() {
            layout.tab = PanelTab::Settings;
        }
    }

    /// Fills the key field if the open step has a control for a key. Otherwise clears the key that the previous step
    /// has set.
    fn follow_key(&mut self) {
        // While the step waits for an answer, its key is not filled in.
        let step = if self.playback.is_asking() {
            None
        } else {
            self.playback.step()
        };
        let key = match step.and_then(|step| step.control.as_ref()).map(|control| &control.kind) {
            Some(ControlKind::Key(key)) => Some((key.clone(), KeyEncoding::Text)),
            _ => None,
        };
        let was_from_step = std::mem::replace(&mut self.layout.is_key_from_step, key.is_some());
        if was_from_step || key.is_some() {
            self.layout.key = key;
        }
    }

    /// Opens the view of the open step. If the step names none, a view that the person has chosen stays.
    pub(super) fn follow_to_view(&mut self) {
        let names_view = self.playback.step().is_some_and(|step| step.view.is_some());
        if (names_view || self.layout.is_view_led) && !self.playback.has_left_lesson() {
            self.layout.view = self.playback.step_view();
            self.layout.is_view_led = true;
        }
    }
}
