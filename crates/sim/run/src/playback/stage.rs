//! The stage: its tabs, its controls, and its steps from one milestone to the next.

use super::{IntentOutcome, Playback};
use crate::controls::preset::READY_US;
use crate::controls::stage::{Effect, Fix, KeyChange, KeyLoad, MilestoneStop, StageChange, StageLink, StageTab};
use crate::{ActionOrigin, Plan, Sides};
use partitura_engine::base::{Micros, SECOND};
use partitura_engine::sim::Selection;
use partitura_lesson::ViewId;

/// What the user has chosen on the stage.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct StageState {
    /// `None` until the user has chosen one, or has pressed a button of one.
    pub(super) tab: Option<StageTab>,
    /// The index of the chosen key among the named ones. `None` until the user has chosen or changed one.
    pub(super) key: Option<usize>,
    /// The moment from which the open table compares the fixes.
    pub(super) fixes_us: Option<Micros>,
    /// Whether a link has opened the stage, and the run has yet to arrive at its moment.
    pub(super) is_linked: bool,
    /// The milestone that the last step has led to.
    stop: Option<MilestoneStop>,
}

impl Playback {
    /// The open tab of the stage. Until the user chooses one, it is the one that fits the run best.
    pub fn stage_tab(&self) -> StageTab {
        let mut newest_first = self.run().plan().actions.iter().rev();
        let of_button = newest_first.find_map(|action| match action.origin {
            ActionOrigin::Button(preset) if action.at_us <= self.moment() => Some(preset.tab()),
            _ => None,
        });
        if let Some(tab) = self.stage.tab.or(of_button) {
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
            self.pause_at = None;
            self.set_playing(true);
        }
        outcome
    }

    fn start_again(&mut self, plan: Plan, change: &StageChange) -> IntentOutcome {
        self.load(&Sides::alone(plan));
        self.show(&Selection::default());
        self.stage.fixes_us = None;
        self.go_to(READY_US, true);
        self.arrive_soon();
        let text = match change {
            StageChange::StartAgain(_) => "This is a new run, with your names. Undo brings the old one back.",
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

    /// The milestone at which the stage has stopped, until the run goes on or is changed.
    pub fn reached_milestone(&self) -> Option<MilestoneStop> {
        let stop = self.stage.stop.filter(|stop| stop.at_us == self.now())?;
        let has_acted = self
            .run()
            .plan()
            .actions
            .iter()
            .any(|action| action.at_us == stop.at_us);
        (self.mode.is_stage() && !has_acted).then_some(stop)
    }

    /// Plays to the next milestone, and stops there. A press on the way there arrives at once.
    pub(super) fn next_milestone(&mut self) -> IntentOutcome {
        /// Longer than the longest backoff of the stage, and than Kafka's default session of a broker.
        const HORIZON_US: Micros = 40 * SECOND;
        self.reach_moment();
        if let Some(stop) = self
            .stage
            .stop
            .filter(|stop| self.pause_at == Some(stop.at_us) && self.is_playing())
        {
            self.stop_at(stop);
            return IntentOutcome::Done;
        }
        let now = self.now();
        let Some(stop) = self.stops_within(HORIZON_US).into_iter().find(|stop| stop.at_us > now) else {
            let first = match self.stage_tab() {
                StageTab::Keys => "Salt a key",
                StageTab::Failover => "Send a record or crash the leader",
                StageTab::Retries => "Send a record",
            };
            return IntentOutcome::Said(format!("Nothing is under way. {first}, and step through what follows."));
        };
        self.stage.stop = Some(stop);
        self.pause_at = Some(stop.at_us);
        self.set_playing(true);
        IntentOutcome::Done
    }

    /// Goes back to the milestone before this moment, or to the last action if that is later.
    pub(super) fn previous_milestone(&mut self) -> IntentOutcome {
        self.reach_moment();
        let now = self.now();
        // A hold comes before its event, so the run does not know the milestones of this very moment yet.
        let stop = self.stops_within(1).into_iter().rfind(|stop| stop.at_us < now);
        let action_us = self
            .run()
            .plan()
            .actions
            .iter()
            .map(|action| action.at_us)
            .rfind(|at_us| *at_us < now);
        match (stop, action_us) {
            (Some(stop), _) if Some(stop.at_us) >= action_us => self.stop_at(stop),
            (_, Some(at_us)) => self.jump(at_us),
            (_, None) => return IntentOutcome::Said("There is no milestone before this moment.".to_owned()),
        }
        IntentOutcome::Done
    }

    fn stop_at(&mut self, stop: MilestoneStop) {
        self.stage.stop = Some(stop);
        self.jump(stop.at_us);
    }

    /// Plays a clone of the run until it has a stop after this moment, or for about `horizon_us`. Returns all its stops.
    fn stops_within(&mut self, horizon_us: Micros) -> Vec<MilestoneStop> {
        const STRIDE_US: Micros = 100_000;
        /// Ends the search in a run with very many records after a few frames' time.
        const MAX_SLICES: u32 = 2_000;
        let (tab, now) = (self.stage_tab(), self.now());
        let mut ahead = self.runs.left.fork();
        let mut slices = 0..MAX_SLICES;
        loop {
            let has_arrived = ahead.advance_to(ahead.now() + STRIDE_US, || slices.next().is_some());
            let stops = MilestoneStop::all(&ahead, tab);
            if !has_arrived || ahead.now() > now + horizon_us || stops.iter().any(|stop| stop.at_us > now) {
                return stops;
            }
        }
    }
}
