//! One run for each tab of the stage. The playback of a tab that is not open waits as a whole, with its moment and its
//! undo.
//!
//! **Invariant:** only a tab's own run is stored. The run of a link or of a lesson is a guest on all tabs.

#[cfg(test)]
mod tests;

use super::Playback;
use crate::Run;
use crate::controls::preset::READY_US;
use crate::controls::stage::{StageTab, names_of};
use crate::derived::remedy::SettingChange;
use crate::plan::stored_tabs::{StoredTabs, TabRun};

/// The tabs around the run on the screen.
pub(super) struct Tabs {
    /// The tab that owns the run on the screen. `None` for a guest.
    owner: Option<StageTab>,
    /// What the browser had stored, and each tab as it was when it was left.
    stored: StoredTabs,
    /// The changed tabs that are not open.
    waiting: Vec<(StageTab, Playback)>,
    /// The tab that was left last. The browser may not have its latest moment yet.
    left: Option<StageTab>,
    /// The names that the open tab had when it was opened.
    first_names: Vec<SettingChange>,
    /// Whether a tab plays when it opens.
    may_play: bool,
}

impl Playback {
    /// Opens the stored run of `tab`, or else a new one.
    pub fn of_tab(tab: StageTab, stored: StoredTabs, may_play: bool) -> Self {
        Self::load_tab(tab, &stored, may_play).with_tabs(stored, may_play)
    }

    /// Gives the playback of a link the user's tabs. If its run is that of a tab, as after a reload, that tab owns it.
    #[must_use]
    pub fn with_tabs(mut self, stored: StoredTabs, may_play: bool) -> Self {
        let mut owner = None;
        if let Some(tab) = StageTab::of_scenario(&self.run().scenario().id) {
            let run = stored.run_of(tab);
            let plan = run
                .as_ref()
                .map_or_else(|| stored.unchanged_plan(tab), |run| run.plan.clone());
            if plan == *self.run().plan() {
                owner = Some(tab);
                self.restore_undo(run.map_or_default(|run| run.undo));
            }
        }
        self.tabs = Some(Box::new(Tabs {
            owner,
            stored,
            waiting: Vec::new(),
            left: None,
            first_names: Vec::new(),
            may_play,
        }));
        self
    }

    /// Whether the run is not the open tab's own, although the user has tabs to return to.
    pub fn is_guest(&self) -> bool {
        self.tabs.as_ref().is_some_and(|tabs| tabs.owner.is_none())
    }

    /// Takes the run away from its tab, because a link shows it on another.
    pub(super) fn become_guest(&mut self) {
        if let Some(tabs) = &mut self.tabs {
            tabs.owner = None;
        }
    }

    /// Whether a tab owns the run.
    pub fn has_own_tab(&self) -> bool {
        self.tabs.is_some() && !self.is_guest()
    }

    /// Writes what the user has done on the open tab into `stored`, and on the tab before it. Another window may have
    /// changed the others.
    pub fn store_tabs(&self, stored: &mut StoredTabs) {
        let Some(tabs) = &self.tabs else { return };
        if let Some((tab, playback)) = tabs.waiting.iter().find(|(tab, _)| Some(*tab) == tabs.left) {
            stored.set_run(*tab, &playback.tab_run());
            stored.take_names_of(&tabs.stored);
        }
        if let Some(tab) = tabs.owner.filter(|_| self.has_versions()) {
            stored.set_run(tab, &self.tab_run());
            let names = names_of(self.run());
            if self.seek.is_none() && !tabs.first_names.is_empty() && names != tabs.first_names {
                stored.set_names(names);
            }
        }
    }

    /// Notes the names of the open tab before the user's first change. The run must have arrived at its moment.
    pub(super) fn note_names(&mut self) {
        if let Some(tabs) = self
            .tabs
            .as_mut()
            .filter(|tabs| tabs.first_names.is_empty() && self.seek.is_none())
        {
            tabs.first_names = names_of(&self.runs.left);
        }
    }

    /// Shows `tab`: with its own run, unless the run on the screen is a guest.
    pub(super) fn open_tab(&mut self, tab: StageTab) {
        let owner = self.tabs.as_ref().and_then(|tabs| tabs.owner);
        match owner.filter(|owner| *owner != tab && self.mode.is_stage()) {
            Some(owner) => self.exchange(owner, tab),
            None => {
                self.stage.tab = Some(tab);
                self.pause_at = None;
                self.reset_lookahead();
            }
        }
    }

    fn exchange(&mut self, owner: StageTab, tab: StageTab) {
        let mut stored = self.tabs.as_ref().map_or_default(|tabs| tabs.stored.clone());
        self.store_tabs(&mut stored);
        let Some(mut tabs) = self.tabs.take() else { return };
        let next = match tabs.waiting.iter().position(|(other, _)| *other == tab) {
            Some(index) => tabs.waiting.swap_remove(index).1,
            None => Self::load_tab(tab, &stored, tabs.may_play),
        };

        let mut left = std::mem::replace(self, next);
        self.run_number = self.run_number.max(left.run_number) + 1;
        self.jumps = self.jumps.max(left.jumps) + 1;
        self.replacements = left.replacements + 1;
        self.scouts = left.scouts;
        // The time for which the tab was closed must not count as played.
        self.set_playing(self.is_playing());
        self.stage.is_linked = true;
        if left.has_versions() {
            left.drop_played_ahead();
            tabs.waiting.push((owner, left));
        }
        *tabs = Tabs {
            owner: Some(tab),
            stored,
            left: Some(owner),
            first_names: Vec::new(),
            ..*tabs
        };
        self.tabs = Some(tabs);
    }

    /// Frees the memory of the tabs that are not open. Each is played again from its plan when it opens.
    pub(super) fn drop_waiting_tabs(&mut self) {
        if let Some(tabs) = &mut self.tabs {
            tabs.waiting.clear();
        }
    }

    fn load_tab(tab: StageTab, stored: &StoredTabs, may_play: bool) -> Self {
        let TabRun { plan, at_us, undo } = stored.run_of(tab).unwrap_or_else(|| TabRun {
            plan: stored.unchanged_plan(tab),
            at_us: READY_US,
            undo: Vec::new(),
        });
        let mut playback = Self::empty(Run::open(plan).expect("invariant plan-was-checked"));
        playback.restore_undo(undo);
        playback.enter_stage();
        playback.go_to(at_us, may_play);
        playback.arrive_soon();
        playback
    }

    fn tab_run(&self) -> TabRun {
        TabRun {
            plan: self.run().plan().clone(),
            at_us: self.moment(),
            undo: self.earlier_runs(),
        }
    }
}
