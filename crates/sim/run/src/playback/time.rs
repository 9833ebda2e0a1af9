//! Seeking: to a given time, or one event back or forward, and the idle-time work that speeds it up.

use super::{IntentOutcome, Playback, Seek};
use crate::derived::history::History;
use crate::time::span;
use crate::{Run, Side, Sides};
use partitura_engine::base::Micros;
use partitura_engine::sim::Selection;
use std::rc::Rc;

/// The furthest time that the user has reached, with the timeline up to there. Excludes what only a scout has played,
/// which would give answers away.
pub(crate) struct SeenTimeline {
    /// The furthest virtual time that the user has reached.
    pub until_us: Micros,
    pub(super) histories: Sides<History>,
    /// The topic and the group that the histories are about.
    selection: Selection,
}

impl Playback {
    /// Starts a seek to `to` from the nearest keyframe. The following frames play the rest of the way.
    pub fn go_to(&mut self, to: Micros, play: bool) {
        let to = to.min(self.run().horizon_us());
        if to < self.now() {
            self.seen = Some(self.seen_so_far());
        }
        self.jump_to_keyframe(to);
        self.player.set_playing(false);
        self.seek = Some(Seek {
            from: self.now(),
            to,
            play,
        });
    }

    /// Jumps to the nearest keyframe before `to`, without recording how far the user had got.
    pub(super) fn jump_to_keyframe(&mut self, to: Micros) {
        // The views watch `jumps` and `run_number` to know when what they have drawn is stale.
        self.jumps += 1;
        if to != self.now() {
            self.reset_lookahead();
        }
        if to < self.now() {
            self.run_number += 1;
        }
        self.runs.iter_mut().for_each(|(_, run)| run.jump_to_keyframe(to));

        // Two runs have their keyframes at different moments, so the later one goes back to the earlier.
        let earliest = self.runs.iter().map(|(_, run)| run.now()).min();
        for (_, run) in self.runs.iter_mut() {
            if let Some(earliest) = earliest
                && earliest < run.now()
            {
                run.jump_to_keyframe(earliest);
                // `|| true` sets no time budget, so the run arrives within this call.
                run.advance_to(earliest, || true);
            }
        }
    }

    /// The number of jumps in time so far. When it changes, whatever was shown in flight is stale.
    pub fn jumps(&self) -> u64 {
        self.jumps
    }

    /// Advances the current seek a bounded distance at once. Otherwise the page would show the keyframe for one frame.
    pub(super) fn arrive_soon(&mut self) {
        /// The number of slices played at once: about 50,000 inputs, or a few frames' time. Later frames play the rest.
        const SLICES: u32 = 200;
        let mut slices = 0..SLICES;
        if let Some(seek) = self.seek
            && self.advance_to(seek.to, || slices.next().is_some())
            && self.later.is_none()
        {
            self.arrive(seek);
        }
    }

    /// Ends a seek that has reached its target.
    pub(super) fn arrive(&mut self, seek: Seek) {
        self.seek = None;
        self.player.set_playing(seek.play);
        self.begin_clip();
    }

    /// Pauses at a time that the user has chosen. In a lesson, opens the step at that time, but stops at the first
    /// unanswered question.
    pub(super) fn scrub(&mut self, mut to: Micros) {
        // Going back to before the open step reverts what was changed with its control, such as a slider.
        if self.step().is_some_and(|step| to < step.at_us) && self.is_lesson() {
            self.leave_control();
        }
        if self.plays_as_written() {
            let target_step = self.run().step_at(to);
            // Going forward, stop at the first step whose question the user has not responded to.
            let step = (self.step.min(target_step)..target_step)
                .find(|step| !self.is_revealed(*step))
                .unwrap_or(target_step);
            if step != self.step {
                self.enter_step(step);
            }
            match self.step() {
                Some(step) if self.is_asking() => to = to.min(step.at_us),
                _ => self.count_clip_until(to),
            }
        }
        self.jump(to);
    }

    /// Visits the start and the end of the open step's clip on the way to `to`, if needed. The step's metric counts
    /// from the start, and the solution of its question is computed from both ends.
    pub(super) fn count_clip_until(&mut self, to: Micros) {
        let Some(step) = self.step().filter(|step| step.at_us <= to) else {
            return;
        };
        let at = step.at_us;
        let until = step.until_us();
        let needs_solution = to >= until && self.guess().is_some_and(|guess| guess.solution.is_none());
        // Seeks without playing on afterwards, and without a time budget.
        let visit = |playback: &mut Self, moment| {
            playback.go_to(moment, false);
            playback.advance_to(moment, || true);
        };
        // `counted` is the metric's value at the start of the clip, once that has been visited.
        if needs_solution || (step.metric.is_some() && self.counted.is_none()) {
            visit(self, at);
            self.begin_clip();
        }
        if needs_solution {
            visit(self, until);
            self.end_clip();
        }
    }

    /// Pauses at a moment.
    pub(super) fn jump(&mut self, to: Micros) {
        self.pause_at = None;
        self.later = None;
        self.go_to(to, false);
        self.arrive_soon();
    }

    /// Steps back to the time of the events before the newest ones.
    pub(super) fn step_back(&mut self) -> IntentOutcome {
        let last_before = |limit: Micros| {
            let last_in = |run: &Run| {
                run.world()
                    .trace()
                    .since(0)
                    .rfind(|event| event.at < limit)
                    .map(|e| e.at)
            };
            self.runs.iter().filter_map(|(_, run)| last_in(run)).max()
        };
        let Some(newest) = last_before(Micros::MAX).filter(|newest| *newest > 0) else {
            return IntentOutcome::Said("This is the start of the run.".to_owned());
        };
        // Just after a jump, the trace may have only the events of one moment. Then go back by one microsecond.
        self.scrub(last_before(newest).unwrap_or(newest - 1));
        IntentOutcome::Done
    }

    /// The moment that the run is at, or is going to.
    pub fn moment(&self) -> Micros {
        match self.seek {
            // The target of a search is only the time at which it gives up.
            Some(seek) if self.search.is_none() => seek.to,
            _ => self.now(),
        }
    }

    /// The furthest moment that the person has reached.
    pub fn furthest(&self) -> Micros {
        self.seen.as_ref().map_or(0, |seen| seen.until_us).max(self.now())
    }

    /// Returns the timeline data of a side, up to the furthest time reached, or only up to now while a question is
    /// open. `None` if that side has no run.
    pub fn history(&self, side: Side) -> Option<&History> {
        if let Some(seen) = &self.seen
            && seen.until_us > self.now()
            && seen.selection == *self.run().selection()
            && !(self.is_lesson() && self.is_asking())
        {
            return seen.histories.get(side);
        }
        Some(&self.runs.get(side)?.projections().history)
    }

    /// Returns the timeline up to the furthest time reached: the kept one, unless the run has passed it.
    pub(super) fn seen_so_far(&self) -> Rc<SeenTimeline> {
        let further = self.seen.clone().filter(|seen| seen.until_us >= self.now());
        further.unwrap_or_else(|| {
            Rc::new(SeenTimeline {
                until_us: self.now(),
                histories: self.runs.map(|run| run.projections().history.clone()),
                selection: self.run().selection().clone(),
            })
        })
    }

    /// The last moment that the run is known to reach: the end of the scenario, or the last action of the person.
    fn planned(&self) -> Micros {
        if let Some(feed) = self.run().feed() {
            return feed.horizon_us();
        }
        let actions = self.run().plan().actions.iter().map(|action| action.at_us);
        actions.fold(self.run().scenario().until_us, Micros::max)
    }

    /// Length of the timeline.
    pub fn span(&self) -> Micros {
        let branches = self.branches.iter().map(|branch| branch.seen.until_us);
        span::span(branches.fold(self.furthest(), Micros::max), self.planned())
    }

    /// Converts a position from 0 to 1 on the timeline to a time. Seeking to that time never makes the timeline grow.
    pub(super) fn moment_at(&self, position: f64) -> Micros {
        span::moment_at(position, self.span(), self.planned())
    }

    /// Disables playing ahead in the background, for a picture that has no timeline.
    pub fn without_scouts(mut self) -> Self {
        self.scouts = false;
        self
    }

    pub(super) fn keep_keyframes(&mut self) {
        let span = self.span();
        let runs = self.runs.iter().count();
        self.runs.iter_mut().for_each(|(_, run)| run.keep_keyframes(span, runs));
    }

    /// Whether the run is on its way to a moment, and has not reached it.
    pub fn is_seeking(&self) -> bool {
        self.seek.is_some_and(|seek| self.now() < seek.to)
    }

    /// Whether [`Playback::frame`] has background work to do while the run is paused.
    pub fn has_spare_work(&self) -> bool {
        let has_work = |run: &Run| run.lacks_events() || (self.scouts && run.has_to_scout(self.span()));
        self.outlook.is_some()
            || self.lacks_forecast()
            || self.later.is_some()
            || self.runs.iter().any(|(_, run)| has_work(run))
    }

    /// Uses the rest of a frame to speed up later seeks. Scouts, the copies of a run that play ahead to create
    /// keyframes, run only during a pause: a playing run leaves keyframes itself, and its frames have no time to spare
    /// on a slow machine. Returns whether a run has just recovered the events that a jump skipped.
    pub(super) fn prepare(&mut self, wall_us: u64, may_go_on: &mut dyn FnMut() -> bool) -> bool {
        /// The wall-clock time that scouts wait after the last intent, because another change would discard their work.
        const CALM_US: u64 = 500_000;
        /// The maximum number of slices that scouts play in one frame.
        const SLICES: u32 = 128;
        // `touched_us` is the time of the first frame after the last intent.
        let is_calm = wall_us >= *self.touched_us.get_or_insert(wall_us) + CALM_US;
        let may_scout = self.scouts && is_calm && !self.is_playing();
        let span = self.span();
        let mut slices = 0..SLICES;
        let mut has_recovered = false;
        self.keep_keyframes();
        for (_, run) in self.runs.iter_mut() {
            while run.lacks_events() && may_go_on() {
                run.replay_skipped_events();
                has_recovered |= !run.lacks_events();
            }
            while may_scout && slices.next().is_some() && may_go_on() && run.scout(span) {}
        }
        has_recovered
    }
}
