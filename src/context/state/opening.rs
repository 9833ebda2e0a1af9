//! Puts another run on the screen: that of a link, of a file, or of the start page.

use super::{ChangeCounts, PageState};
use crate::browser::{is_narrower, is_reloaded, prefers_reduced_motion};
use crate::context::address::{self, OpenedLink};
use crate::context::proof::ProofState;
use crate::context::{PageLayout, Pane, PanelTab, Problems, SitePage};
use crate::store;
use partitura_exam::ClassPage;
use partitura_lesson::ViewId;
use partitura_lesson::practice::PathId;
use partitura_run::Side;
use partitura_run::controls::guess::Guess;
use partitura_run::plan::link::{LinkedPage, Origin};
use partitura_run::playback::Playback;
use partitura_store::Preferences;
use std::rc::Rc;

/// Below this window width, the text and the panel do not both fit beside the picture.
const TWO_PANELS_PX: f64 = 1100.0;

impl PageState {
    /// Builds the page state from the URL. Also returns the problems with its link, if any.
    pub(in crate::context) fn from_address() -> (Self, Option<Problems>) {
        let is_at_start = address::is_start();
        let opened = if is_at_start {
            OpenedLink::default()
        } else {
            let is_first = true;
            address::open(is_first)
        };
        let is_embedded = address::is_embedded();
        let preferences: Preferences = store::read();
        let mut page = Self {
            // Without a run from the link, the page gets the run of the start page.
            playback: opened.playback.unwrap_or_else(address::live),
            origin: opened.link_state.origin.clone(),
            layout: PageLayout {
                is_at_start,
                site_page: address::site_page(),
                is_embedded,
                is_presenting: is_embedded || preferences.is_presenting,
                has_lesson_tools: preferences.has_lesson_tools,
                is_panel_folded: is_narrower(TWO_PANELS_PX),
                ..PageLayout::default()
            },
            proof: ProofState::restore(),
            counts: ChangeCounts::default(),
            is_touched: false,
            is_dragged: false,
            deferred: None,
            saved_place: Default::default(),
            message: None,
        };
        page.arrange_for_run();
        let is_summary = opened.link_state.is_summary;
        page.go_to(opened.link_state);
        page.restore_place(is_summary);
        // The reader continues an answered step, so the address must follow its clip.
        page.is_touched = is_reloaded() && page.playback.guess().is_some_and(Guess::is_given_by_user);
        (page, opened.problems)
    }

    /// Shows the run that a link has opened. If `playback` is `None`, the previous run stays, and its link is restored
    /// to the address bar.
    pub(in crate::context) fn open_link(&mut self, playback: Option<Playback>, mut link_state: LinkedPage) {
        self.layout.is_at_start = false;
        let is_new = playback.is_some();
        let is_summary = link_state.is_summary;
        self.is_touched = !is_new;
        match playback {
            Some(playback) => self.replace(playback, link_state.origin.clone()),
            None => link_state.view_id = link_state.view_id.or(Some(self.layout.view)),
        }
        self.go_to(link_state);
        if is_new {
            self.restore_place(is_summary);
        }
    }

    /// Shows the run of a file or of a draft. This closes the editor.
    pub fn open_own(&mut self, playback: Playback, origin: Rc<Origin>) {
        // Loading a design file for the open challenge keeps the link back to the page that opened the challenge.
        let is_same_challenge = self.is_challenge() && origin.scenario == *self.playback.run().scenario();
        let path = if is_same_challenge { self.layout.path } else { None };
        self.replace(playback, Some(origin));
        self.layout.is_at_start = false;
        self.is_touched = true;
        self.go_to(LinkedPage {
            path,
            ..LinkedPage::default()
        });
        self.take_place_as_saved();
    }

    /// Shows the run of a file that the user has chosen, with their guesses if it is a lesson.
    pub(in crate::context) fn open_file(&mut self, playback: Playback, origin: Rc<Origin>) {
        self.open_own(playback, origin);
        let is_summary = false;
        self.restore_place(is_summary);
    }

    /// Shows the run of a server, in the view that is open.
    pub fn open_live(&mut self, playback: Playback) {
        self.replace(playback, None);
        self.go_to(LinkedPage {
            view_id: Some(self.layout.view),
            ..LinkedPage::default()
        });
        self.layout.tab = PanelTab::Result;
        self.layout.is_panel_folded = is_narrower(TWO_PANELS_PX);
    }

    /// Closes the run, and shows the start page.
    pub(in crate::context) fn open_start(&mut self) {
        self.replace(address::run_at_start(), None);
        self.layout.is_at_start = true;
        self.layout.path = None;
        self.layout.site_page = address::site_page();
        self.follow_class();
        self.is_touched = false;
    }

    /// Shows the editor beside the run, or closes it.
    pub fn set_editing(&mut self, is_editing: bool) {
        if is_editing {
            self.layout.is_at_start = false;
            // A slide has no space for the editor.
            self.set_presenting(false);
            // An author builds the cluster in the settings, which the run of the start page has collapsed.
            self.layout.is_panel_folded &= self.playback.mode().is_editor() || is_narrower(TWO_PANELS_PX);
            self.playback.enter_editor();
        } else {
            self.playback.leave_editor();
        }
        self.layout.is_text_folded = !self.has_text();
    }

    /// Starts or ends *Present*. The browser remembers it for the next visit.
    pub fn set_presenting(&mut self, is_presenting: bool) {
        if self.layout.is_embedded || self.layout.is_at_start || self.layout.is_presenting == is_presenting {
            return;
        }
        self.layout.is_presenting = is_presenting;
        store::change(|preferences: &mut Preferences| preferences.is_presenting = is_presenting);
        if is_presenting {
            self.playback.forget_restored_guesses();
            self.take_place_as_saved();
        }
    }

    /// Puts another run on the screen, and clears what referred to the old one.
    fn replace(&mut self, playback: Playback, origin: Option<Rc<Origin>>) {
        // If the old run had folded the panel to make room for the design board, restore the default.
        if self.closes_panel() {
            self.layout.is_panel_folded = is_narrower(TWO_PANELS_PX);
        }
        // The new playback continues the run counter, so that the views notice the change.
        self.playback = playback.after(&self.playback);
        self.origin = origin;
        self.deferred = None;
        self.layout.real_records.clear();
        // Check whether the page still shows the run that proves a practice answer.
        self.proof.follow_address();
        self.counts.intents += 1;
        // Clear the selections that refer to the old run's partitions and keys.
        self.reset_for_new_focus();
        self.layout.key = None;
        self.layout.menu = None;
        self.layout.side = Side::default();
        self.layout.pane = Pane::default();
        self.arrange_for_run();
    }

    /// Whether the run opens with the panel collapsed, because the design board needs the space and offers the choices
    /// that matter.
    fn closes_panel(&self) -> bool {
        self.is_challenge() || self.is_free_mode()
    }

    fn arrange_for_run(&mut self) {
        self.set_editing(false);
        self.make_space();
        self.follow_step();
        self.layout.is_panel_folded |= self.closes_panel();
        if self.is_challenge() {
            self.playback.open_challenge(!prefers_reduced_motion());
        }
    }

    /// Applies the part of a link that is about the page: its view, its selections and its mode.
    fn go_to(&mut self, link_state: LinkedPage) {
        // The view to which the lesson leads: for the point in time that the link names, or else for its step.
        let led_view = match link_state.is_moment {
            true => self.playback.moment_view(),
            false => self.playback.step_view(),
        };
        let default_view = match link_state.stage {
            _ if self.is_challenge() => ViewId::System,
            Some(stage) => stage.tab.view(),
            None => led_view,
        };
        let view = link_state.view_id.unwrap_or(default_view);

        let layout = &mut self.layout;
        layout.view = view;
        layout.is_view_led = view == led_view;
        layout.record = link_state.record;
        layout.path = link_state.path;
        if matches!(view, ViewId::Keys | ViewId::Flow) && !link_state.key.is_empty() {
            layout.key = Some((link_state.key, link_state.encoding));
        }

        // Choose between the lesson, the workbench with all tools, and the plain stage. The ready-made class also turns
        // presentation mode on.
        self.choose_mode(link_state.is_moment, link_state.view_id.is_some());
        self.choose_stage(link_state.stage);
        self.follow_class();
    }

    /// Forces presentation mode during the ready-made class, and restores the user's own choice afterwards.
    fn follow_class(&mut self) {
        let layout = &mut self.layout;
        let is_slide = matches!(layout.site_page(), Some(SitePage::Class(ClassPage::Slide(_))));
        let is_class = is_slide || layout.path == Some(PathId::Class);
        let was_class = std::mem::replace(&mut layout.is_class, is_class);
        if was_class || is_class {
            layout.is_presenting = is_class || layout.is_embedded || store::read::<Preferences>().is_presenting;
        }
    }
}
