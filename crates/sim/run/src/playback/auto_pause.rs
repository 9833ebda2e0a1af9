//! Pauses a run before it fills the memory. A phone closes a large tab without warning.

use super::Playback;
use crate::controls::intent_properties::IdlePauseEffect;
use partitura_engine::base::Micros;

/// The wall-clock time without an intent after which a challenge pauses.
const IDLE_US: u64 = 180_000_000;

/// Why the playback has paused by itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum AutoPause {
    OutOfMemory { at_us: Micros },
    Idle,
}

impl Playback {
    /// Enforces the memory budget. Call this after each frame.
    ///
    /// If `is_over_budget`, first frees what was played ahead. If that is not enough, ends the seek and pauses. The
    /// plan stays, so the user can restart or go back.
    pub fn enforce_memory_budget(&mut self, mut is_over_budget: impl FnMut() -> bool) {
        if !is_over_budget() {
            return;
        }
        // Stop playing ahead, both for keyframes and for the result of the last change.
        self.scouts = false;
        self.outlook = None;
        self.drop_waiting_tabs();
        for (_, run) in self.runs.iter_mut() {
            let after_now = run.now() + 1;
            run.travel.forget_keyframes_from(after_now);
        }

        let is_moving = self.is_playing() || self.seek.is_some();
        if is_moving && is_over_budget() {
            self.seek = None;
            self.search = None;
            self.set_playing(false);
            self.auto_pause = Some(AutoPause::OutOfMemory { at_us: self.now() });
            self.news = Some("Paused: this run has used up its memory. A restart keeps your changes.".to_owned());
        }
    }

    /// Whether the run stands where it has reached the memory budget.
    pub fn is_out_of_memory(&self) -> bool {
        self.auto_pause == Some(AutoPause::OutOfMemory { at_us: self.now() })
    }

    /// Pauses a challenge that was left alone. It plays without being asked to, and has no end.
    pub(super) fn pause_if_idle(&mut self, wall_us: u64) {
        let is_idle = self
            .touched_us
            .is_some_and(|touched_us| wall_us >= touched_us + IDLE_US);
        if is_idle && self.run().scenario().challenge.is_some() {
            self.set_playing(false);
            self.auto_pause = Some(AutoPause::Idle);
            self.news = Some("Paused to save memory. Your next change starts it again.".to_owned());
        }
    }

    /// Applies an intent's `effect` to a challenge that has paused by itself.
    pub(super) fn end_idle_pause(&mut self, effect: IdlePauseEffect) {
        if self.auto_pause != Some(AutoPause::Idle) || effect == IdlePauseEffect::Keeps {
            return;
        }
        if effect == IdlePauseEffect::Resumes {
            self.set_playing(true);
        }
        self.auto_pause = None;
    }
}
