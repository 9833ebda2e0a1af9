//! The stage: its tabs and its controls.

use super::{IntentOutcome, Playback};
use crate::controls::preset::READY_US;
use crate::controls::stage::{Effect, Fix, KeyChange, KeyLoad, StageChange, StageLink, StageTab};
use crate::time::stops::MilestoneStop;
use crate::{ActionOrigin, Plan, Sides};
use partitura_engine::base::Micros;
use partitura_engine::sim::Selection;
use partitura_lesson::ViewId;

/// What the user has chosen on the stage.
#[derive(Debug, Clone, Default)]
pub(super) struct StageState {
    /// `None` until the user has chosen one, or has pressed a button of one.
    pub(super) tab: Option<StageTab>,
    /// The index of the chosen key among the named ones. `None` until the user has chosen or changed one.
    pub(super) key: Option<usize>,
    /// The moment from which the open table compares the fixes.
    pub(super) fixes_us: Option<Micros>,
    /// Whether a link has opened the stage, and the run has yet to arrive at its moment.
    pub(super) is_linked: bool,
    /// The moment of the last press of a consumer's *Crash* that has waited for the worst moment.
    pub(super) crash_pressed_us: Option<Micros>,
    /// The milestone that the last step has led to.
    pub(super) stop: Option<MilestoneStop>,
}

impl Playback {
    /// The open tab of the stage. Until the user chooses one, it is the one that fits the run best.
    pub fn stage_tab(&self) -> StageTab {
        let mut newest_first = self.run().plan().actions.iter().rev();
        let of_button = newest_first.find_map(|action| match action.origin {
            ActionOrigin::Button(preset) if action.at_us <= self.moment() => Some(preset.tab()),
            _ => None,
        });
        if let Some(tab) = self
            .stage
            .tab
            .or(StageTab::of_scenario(&self.run().scenario().id))
            .or(of_button)
        {
            return tab;
        }
        let group = self.run().focus().group();
        let view = self.step().map(|_| self.step_view());
        if matches!(view, Some(ViewId::Brokers | ViewId::Controllers | ViewId::Disks)) {
            StageTab::Failover
        } else if group.application.forwards_records() || !group.downstream.poison.is_empty() {
            StageTab::Retries
        } else {
            StageTab::Keys
        }
    }

    /// The view of the stage's open tab.
    pub fn stage_view(&self) -> ViewId {
        self.stage_tab().view()
    }

    /// The index of the key that the controls for one key are about: the chosen one, or else the busiest. After an undo,
    /// it can be past the last named key.
    pub fn stage_key(&self) -> usize {
        let busiest = || {
            let keys = KeyLoad::new(self.run().focus())?.named;
            let highest = keys.iter().map(|key| key.rate).max()?;
            keys.iter().position(|key| key.rate == highest)
        };
        match self.stage.key {
            Some(index) => index,
            None if self.mode.is_stage() => busiest().unwrap_or(0),
            None => 0,
        }
    }

    /// What a link says about the stage; `None` in any other mode.
    pub(super) fn stage_link(&self) -> Option<StageLink> {
        self.mode.is_stage().then(|| StageLink {
            tab: self.stage_tab(),
            fixes_us: self.stage.fixes_us,
            is_presented: false,
        })
    }

    /// Enters the stage as `link` describes it.
    pub fn open_stage(&mut self, link: StageLink) {
        if link.tab != self.stage_tab() {
            self.become_guest();
        }
        self.stage.tab = Some(link.tab);
        self.stage.fixes_us = link.fixes_us;
        self.stage.is_linked = true;
        self.enter_stage();
        self.renew_holds();
    }

    /// Makes a change of a control. The run plays on, so that the change shows, unless a record is sent to be stepped through.
    pub(super) fn adjust(&mut self, change: &StageChange) -> IntentOutcome {
        self.reach_moment();
        // The change could make another tab fit better.
        self.stage.tab = Some(self.stage_tab());
        let outcome = match change.effect(self.run()) {
            Err(problem) => return IntentOutcome::Refused(problem),
            Ok(Effect::NewRun(plan)) => return self.start_again(*plan, change),
            Ok(Effect::Live(commands)) => self.act(&commands, ActionOrigin::Menu),
        };
        match change {
            StageChange::Key(_, KeyChange::Remove) => self.stage.key = None,
            StageChange::Key(index, _) => self.stage.key = Some(*index),
            StageChange::AddKey(_) => {
                self.stage.key = KeyLoad::new(self.run().focus()).map(|load| load.named.len() - 1);
            }
            _ => {}
        }
        if !matches!(change, StageChange::Send(_)) {
            self.play_on();
        }
        outcome
    }

    /// Plays without a pause ahead, so that what the user has done shows.
    pub(super) fn play_on(&mut self) {
        self.pause_at = None;
        self.set_playing(true);
    }

    fn start_again(&mut self, plan: Plan, change: &StageChange) -> IntentOutcome {
        self.load(&Sides::alone(plan));
        self.show(&Selection::default());
        self.stage.fixes_us = None;
        self.go_to(READY_US, true);
        self.arrive_soon();
        let text = match change {
            StageChange::StartAgain => "This is a new run, with your names. Undo brings the old one back.",
            _ => "Kafka cannot change that while it runs, so this is a new run. Undo brings the old one back.",
        };
        IntentOutcome::Said(text.to_owned())
    }

    /// The moment from which the open table compares the fixes.
    pub fn fixes_us(&self) -> Option<Micros> {
        self.stage.fixes_us
    }

    /// Returns the run from which the open table compares the fixes, and the moment at which each is applied.
    pub fn before_fixes(&self) -> Option<(Plan, Micros)> {
        let from_us = self.stage.fixes_us?;
        let mut plan = self.run().plan().clone();
        plan.actions.retain(|action| action.at_us <= from_us);
        // The fix comes a moment later, so that it is not part of this run itself.
        Some((plan, from_us + 1))
    }

    /// Goes back to the moment of the table, and plays on with `fix` in place of all that was done since. It stops where
    /// the table has measured the fix.
    pub(super) fn play_fix(&mut self, fix: Fix) -> IntentOutcome {
        let Some((plan, at_us)) = self.before_fixes() else {
            return IntentOutcome::Done;
        };
        self.load(&Sides::alone(plan));
        self.go_to(at_us, true);
        self.advance_to(at_us, || true);
        self.arrive_soon();
        let outcome = match fix.change(self.run()) {
            Ok(Some(change)) => self.adjust(&change),
            Ok(None) => IntentOutcome::Done,
            Err(problem) => return IntentOutcome::Refused(problem),
        };
        if let Err(problem) = self.runs.left.hold_script_now() {
            return IntentOutcome::Refused(problem);
        }
        self.pause_at = Some(at_us + Fix::PLAYED_US);
        outcome
    }
}
