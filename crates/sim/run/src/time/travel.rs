//! Seeking in time (time travel), and the idle-time work that makes it fast.
//!
//! A *scout* is a clone of the run that plays ahead in the background, and leaves keyframes. After a seek, another
//! clone replays the earlier events, because a keyframe does not contain them.

use crate::time::heap::weigh;
use crate::time::keyframes::{Keyframe, Keyframes};
use crate::time::landmark::Landmark;
use crate::{Projections, Run};
use partitura_engine::base::Micros;
use partitura_engine::sim::World;

/// The state that makes seeking in a run fast: its keyframes, and the clones of the run that play in the background.
#[derive(Default)]
pub(crate) struct SeekCache {
    pub(crate) keyframes: Keyframes,
    scout: Option<Box<Run>>,
    /// No keyframe is missing up to this moment.
    scouted_us: Micros,
    /// The clone that replays the events which a jump has skipped.
    recall: Option<Box<Run>>,
}

impl SeekCache {
    /// Drops the keyframes from `at_us` on, where a changed run diverges, and discards the background clones.
    pub(crate) fn forget_from(&mut self, at_us: Micros) {
        self.forget_keyframes_from(at_us);
        self.recall = None;
    }

    /// Frees the keyframes from `at_us` on, and the scout. A replay of earlier events continues.
    pub(crate) fn forget_keyframes_from(&mut self, at_us: Micros) {
        self.keyframes.forget_from(at_us);
        self.scout = None;
        self.scouted_us = 0;
    }
}

impl Run {
    /// Keeps keyframes for a timeline of length `span`. The memory budget is divided among `runs` runs.
    pub(crate) fn keep_keyframes(&mut self, span: Micros, runs: usize) {
        self.travel.keyframes.allow(Keyframes::MAX_BYTES / runs, span);
    }

    /// Keeps a keyframe of this moment, because the run is about to return to it.
    pub(crate) fn keep_this_moment(&mut self) {
        let keyframe = self.settled_keyframe();
        self.travel.keyframes.insert(keyframe);
    }

    /// The memory that the keyframes take, in bytes.
    pub fn keyframe_bytes(&self) -> usize {
        self.travel.keyframes.bytes()
    }

    /// Goes back to the start of the run. The actions will be replayed at their times.
    pub fn restart(&mut self) {
        self.resume(self.state_at(None));
    }

    /// Jumps to the last keyframe at or before `to`, unless playing on from the current time gets there sooner.
    pub(crate) fn jump_to_keyframe(&mut self, to: Micros) {
        let keyframe = self.travel.keyframes.split(to).0.last();
        if to < self.now() || keyframe.is_some_and(|keyframe| keyframe.at_us() > self.now()) {
            self.resume(self.state_at(keyframe));
        }
    }

    /// Returns the latest time that the keyframes show to be before the next occurrence of `landmark`, or the current
    /// time if none does.
    pub(crate) fn quiet_until(&self, landmark: Landmark) -> Micros {
        let later = self.travel.keyframes.split(self.now()).1.iter();
        let quiet = later.take_while(|keyframe| keyframe.projections.landmarks.last(landmark) <= Some(self.now()));
        quiet.last().map_or(self.now(), Keyframe::at_us)
    }

    /// Returns a clone of the run that continues from this moment.
    pub(crate) fn fork(&mut self) -> Self {
        let state = self.keyframe();
        self.clone_with(state)
    }

    /// Whether keyframes may be missing before that moment.
    pub(crate) fn has_to_scout(&self, until: Micros) -> bool {
        self.travel.scouted_us.max(self.now()) < until
    }

    /// Advances the scout by one slice towards `until`, to create keyframes. Returns whether there is more to play.
    pub(crate) fn scout(&mut self, until: Micros) -> bool {
        if !self.has_to_scout(until) {
            return false;
        }
        let last = self.travel.keyframes.all().last();
        // The run itself leaves keyframes, too. If it has passed the scout, a new scout starts from the last one.
        let is_ahead = |scout: &Run| last.is_none_or(|last| last.at_us() <= scout.now());
        let scout = self.travel.scout.take().filter(|scout| is_ahead(scout));
        let mut scout = scout.unwrap_or_else(|| Box::new(self.clone_with(self.state_at(last))));
        // The scout needs the lesson step, whose control decides whether replayed actions share a timeline marker.
        scout.step = self.step_at(scout.now());
        let has_arrived = scout.run_slice(until);
        if self.travel.keyframes.is_due(&scout.world) {
            self.travel.keyframes.push(scout.settled_keyframe());
        }
        if has_arrived {
            self.travel.scouted_us = until;
        } else {
            self.travel.scout = Some(scout);
        }
        !has_arrived
    }

    /// Whether the trace lacks earlier events because the run has jumped to a keyframe.
    pub(crate) fn lacks_events(&self) -> bool {
        self.world.trace().missing().is_some()
    }

    /// Replays one slice of the events that a jump has skipped. After the last slice, adds them all to the trace.
    pub(crate) fn replay_skipped_events(&mut self) {
        let Some(missing) = self.world.trace().missing() else {
            return;
        };
        // A clone replays from the last keyframe before the gap. It is kept in `recall` between the slices.
        let mut earlier = self.travel.recall.take().unwrap_or_else(|| {
            let mut keyframes = self.travel.keyframes.all().iter();
            let before = keyframes.rfind(|keyframe| keyframe.events() < missing.start);
            Box::new(self.clone_with(self.state_at(before)))
        });
        let has_caught_up = earlier.run_slice(self.now());
        if has_caught_up || earlier.world.trace().count() >= missing.end {
            self.world.recall_events(earlier.world);
        } else {
            self.travel.recall = Some(earlier);
        }
    }

    /// Handles everything that is due in this microsecond, and returns a keyframe of the result.
    pub(crate) fn settled_keyframe(&mut self) -> Keyframe {
        while !self.run_slice(self.now()) {}
        self.keyframe()
    }

    fn keyframe(&mut self) -> Keyframe {
        let ((world, projections), bytes) = weigh(|| (self.world.keyframe(), self.projections.clone()));
        Keyframe {
            world,
            done: self.done,
            projections,
            bytes,
        }
    }

    /// Returns a clone of `keyframe`, or the initial state of the run if it is `None`.
    fn state_at(&self, keyframe: Option<&Keyframe>) -> Keyframe {
        Keyframe {
            world: keyframe.map_or_else(|| World::new(&self.setup), |keyframe| keyframe.world.clone()),
            done: keyframe.map_or(0, |keyframe| keyframe.done),
            projections: keyframe.map_or_else(Projections::default, |keyframe| keyframe.projections.clone()),
            bytes: 0,
        }
    }

    fn resume(&mut self, state: Keyframe) {
        self.world = state.world;
        self.done = state.done;
        self.projections = state.projections;
        self.travel.recall = None;
    }

    /// Returns a run with the plan and selection of this one, at `state`. Its caches start empty.
    fn clone_with(&self, state: Keyframe) -> Self {
        Self {
            plan: self.plan.clone(),
            setup: self.setup.clone(),
            world: state.world,
            feed: self.feed.clone(),
            done: state.done,
            step: self.step,
            selection: self.selection.clone(),
            lesson_records: self.lesson_records.clone(),
            projections: state.projections,
            is_headless: self.is_headless,
            travel: SeekCache::default(),
            lookahead: Default::default(),
        }
    }
}
