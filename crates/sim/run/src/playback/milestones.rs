//! The stage's steps from one milestone to the next, and the milestone that its headline tells.

use super::{IntentOutcome, Playback};
use crate::Run;
use crate::controls::stage::{StageChange, StageTab};
use crate::derived::gestures::RESULT_WITHIN_US;
use crate::derived::milestone::{About, Finding, Milestone};
use crate::time::holds::HOLD_US;
use crate::time::stops::MilestoneStop;
use partitura_engine::base::{Micros, SECOND};
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;

/// How far *Next* looks if no result is awaited. It is longer than the longest backoff of the stage.
const HORIZON_US: Micros = 2 * RESULT_WITHIN_US;

impl Playback {
    /// The milestone that the picture shows just now: one at which the stage has stopped, or one with a hold.
    pub fn shown_milestone(&self, run: &Run) -> Option<Milestone> {
        let held = self.reached_milestone().map(|stop| stop.milestone.clone());
        let held = held.or_else(|| run.hold().map(|hold| hold.milestone))?;
        // The user may act during a pause in a hold. The holds of a salt follow their gesture.
        let newest = run.projections().milestones.all().next_back();
        let is_fresh = |one: &&Milestone| matches!(one.about, About::Gesture { .. }) && run.now() < one.at_us + HOLD_US;
        let gesture = newest
            .filter(is_fresh)
            .filter(|_| self.mode.is_stage() && self.reached_milestone().is_none());
        Some(gesture.cloned().unwrap_or(held))
    }

    /// The newest milestone of the run, or the announcement of a crash that waits for its moment.
    pub fn newest_milestone(&self) -> Option<Milestone> {
        /// What follows a gesture at once waits this long, so that the gesture can be read.
        const GESTURE_US: Micros = SECOND;
        // A step of a salt means nothing without its picture.
        let all = self.run().projections().milestones.all().rev();
        let mut newest_first = all.filter(|one| !matches!(one.about, About::Salt { .. }));
        let mut recent = newest_first
            .clone()
            .take_while(|one| self.now() < one.at_us + GESTURE_US);
        let of_press = recent.find(|one| matches!(one.about, About::Gesture { .. } | About::Result(_)));
        let newest = of_press.or(newest_first.next());
        let is_newer = |ahead: &Milestone| newest.is_none_or(|newest| newest.at_us <= ahead.at_us);
        self.crash_ahead().filter(is_newer).or_else(|| newest.cloned())
    }

    /// Returns a new run with the change that the run has just been unable to make, if that is its newest milestone.
    pub fn offer_after_refusal(&self) -> Option<StageChange> {
        let run = self.run();
        let About::Result(result) = &run.projections().milestones.all().next_back()?.about else {
            return None;
        };
        let Command::RedeployConsumers(fields) = run.world().last_not_done()?.command.split().1 else {
            return None;
        };
        let value = |(name, value): &(String, Option<String>)| Some((Setting::named(name).ok()?, value.clone()?));
        let change = StageChange::NewRun(fields.0.iter().map(value).collect::<Option<_>>()?);
        (matches!(result.finding, Finding::NotDone { .. }) && change.is_possible(run)).then_some(change)
    }

    /// The milestone at which the stage has stopped, until the run continues or is changed.
    pub fn reached_milestone(&self) -> Option<&MilestoneStop> {
        let stop = self.stage.stop.as_ref().filter(|stop| stop.at_us == self.now())?;
        let mut actions = self.run().plan().actions.iter();
        let has_acted = actions.any(|action| action.at_us == stop.at_us);
        (self.mode.is_stage() && !has_acted).then_some(stop)
    }

    /// Plays to the next milestone, and stops there. A press on the way there arrives at once.
    pub(super) fn next_milestone(&mut self) -> IntentOutcome {
        self.reach_moment();
        let is_on_the_way = |stop: &MilestoneStop| self.pause_at == Some(stop.at_us) && self.is_playing();
        if let Some(stop) = self.stage.stop.clone().filter(is_on_the_way) {
            self.stop_at(stop);
            return IntentOutcome::Done;
        }
        let now = self.now();
        let ahead = self.played_to_next_stop(HORIZON_US);
        let stop = MilestoneStop::all(&ahead).into_iter().find(|stop| stop.at_us > now);
        if stop.is_none() && !ahead.awaits_result() {
            let first = match self.stage_tab() {
                StageTab::Keys => "Turn a key up",
                StageTab::Consumers => "Crash a consumer",
                StageTab::Failover => "Send a record or crash the leader",
                StageTab::Retries => "Send a record",
            };
            return IntentOutcome::Said(format!("Nothing is under way. {first}, and step through what follows."));
        }
        // In a run with very many records the search can end early. The next press continues it.
        self.pause_at = Some(stop.as_ref().map_or(ahead.now(), |stop| stop.at_us));
        self.stage.stop = stop;
        self.set_playing(true);
        IntentOutcome::Done
    }

    /// Goes back to the milestone before this moment.
    pub(super) fn previous_milestone(&mut self) -> IntentOutcome {
        self.reach_moment();
        let now = self.now();
        // A hold comes before its event, so the run does not know the milestones of this very moment yet.
        let stops = MilestoneStop::all(&self.played_to_next_stop(0));
        match stops.into_iter().rfind(|stop| stop.at_us < now) {
            Some(stop) => self.stop_at(stop),
            None => return IntentOutcome::Said("There is no milestone before this moment.".to_owned()),
        }
        IntentOutcome::Done
    }

    fn stop_at(&mut self, stop: MilestoneStop) {
        let at_us = stop.at_us;
        self.stage.stop = Some(stop);
        self.jump(at_us);
    }

    /// Returns a clone of the run that is played until it has a stop after this moment, or for about `horizon_us`.
    fn played_to_next_stop(&mut self, horizon_us: Micros) -> Run {
        const STRIDE_US: Micros = SECOND / 4;
        /// Ends the search in a run with very many records after a few frames' time.
        const MAX_SLICES: u32 = 2_000;
        let now = self.now();
        let mut ahead = self.runs.left.fork();
        let mut slices = 0..MAX_SLICES;
        loop {
            let has_arrived = ahead.advance_to(ahead.now() + STRIDE_US, || slices.next().is_some());
            let has_stop = MilestoneStop::all(&ahead).last().is_some_and(|stop| stop.at_us > now);
            if !has_arrived || has_stop || ahead.now() > now + horizon_us {
                return ahead;
            }
        }
    }
}
