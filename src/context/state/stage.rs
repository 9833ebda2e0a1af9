//! The stage and the workbench. The stage has the picture with its controls, and a headline. The workbench adds the views,
//! the settings and the timeline.

use super::PageState;
use crate::store;
use partitura_lesson::is_free_mode;
use partitura_run::controls::stage::StageLink;
use partitura_run::plan::stored_tabs::StoredTabs;
use partitura_run::playback::Mode;
use partitura_store::Preferences;

impl PageState {
    /// Whether the run can be shown on the stage.
    pub fn has_stage(&self) -> bool {
        let has_buttons = match self.playback.mode() {
            Mode::Lesson | Mode::Stage => true,
            Mode::Workbench => self.is_free_mode() || self.playback.step().is_some(),
            Mode::Editor(_) | Mode::Live(_) => false,
        };
        has_buttons && !self.playback.is_comparing()
    }

    /// Whether the page has the buttons that cause and cure troubles.
    pub fn has_presets(&self) -> bool {
        let is_file = self.origin.as_ref().is_some_and(|origin| origin.file.is_some());
        let fits_run = match self.playback.mode() {
            Mode::Stage => true,
            // A task that was set in the free mode has them, too.
            Mode::Workbench => is_free_mode(&self.playback.run().scenario().id) && !is_file,
            Mode::Lesson | Mode::Editor(_) | Mode::Live(_) => false,
        };
        fits_run && !self.layout.is_at_start
    }

    /// Leaves the lesson for the stage, or for the workbench if the user has chosen that.
    pub fn try_it_yourself(&mut self) {
        self.set_stage(!store::read::<Preferences>().has_workbench);
    }

    /// Opens the stage if the link describes it. Any other link to the free mode opens there, too, unless it names a view
    /// that the stage would not show.
    pub(super) fn choose_stage(&mut self, link: Option<StageLink>) {
        if let Some(link) = link.filter(|_| self.has_stage()) {
            self.playback.open_stage(link);
            self.layout.is_presenting |= link.is_presented;
        } else if self.is_free_mode() && self.layout.view == self.playback.stage_view() {
            self.set_stage(!store::read::<Preferences>().has_workbench);
        }
    }

    /// Switches between the stage and the workbench. The browser remembers the choice.
    pub fn toggle_workbench(&mut self) {
        self.execute_deferred();
        let opens = self.playback.mode().is_stage();
        store::change(|preferences: &mut Preferences| preferences.has_workbench = opens);
        self.set_stage(!opens);
    }

    /// Shows or hides a lesson's views, its timeline and its rarer buttons. The browser remembers the choice.
    pub fn toggle_lesson_tools(&mut self) {
        self.layout.has_lesson_tools ^= true;
        store::change(|preferences: &mut Preferences| preferences.has_lesson_tools = self.layout.has_lesson_tools);
    }

    fn set_stage(&mut self, is_stage: bool) {
        if is_stage && self.has_stage() {
            self.playback.enter_stage();
        } else {
            self.playback.enter_workbench();
        }
        self.follow_tab();
    }

    /// Keeps what the user has done on the stage's tabs in the browser.
    pub(in crate::context) fn store_tabs(&self) {
        if self.playback.has_own_tab() && self.is_touched && !self.layout.is_embedded {
            store::change(|tabs: &mut StoredTabs| self.playback.store_tabs(tabs));
        }
    }

    /// Opens the view of the open tab, if the run is on the stage.
    pub(super) fn follow_tab(&mut self) {
        if self.playback.mode().is_stage() {
            self.layout.view = self.playback.stage_view();
        }
    }
}
