//! Restarts and replaces the runs. Whatever was known about the old ones is dropped here, and not by the callers.

use super::Playback;
use crate::{Plan, Sides};

impl Playback {
    /// Drops what was played ahead of the runs, and what that has found. The forecast of a clip stays, because it depends
    /// only on the open step.
    pub(super) fn drop_played_ahead(&mut self) {
        self.reset_lookahead();
        self.drop_outlook();
    }

    /// Forgets the predicted result of the last change.
    pub(super) fn drop_outlook(&mut self) {
        self.ahead = None;
        self.outlook = None;
    }

    /// Puts the runs at their start.
    pub(super) fn restart(&mut self) {
        self.runs.iter_mut().for_each(|(_, run)| run.restart());
        self.run_number += 1;
        self.drop_played_ahead();
        self.problems.clear();
    }

    /// Replaces the runs with those of `plans`, at their start. Panics if a plan cannot be played.
    pub(super) fn load(&mut self, plans: &Sides<Plan>) {
        const PLAYED: &str = "invariant plan-was-played-before";
        self.runs.left.play(plans.left.clone()).expect(PLAYED);
        // An existing right run is reused, because `play` keeps its keyframes from before the plans diverge.
        let kept = self.runs.right.take();
        self.runs.right = plans.right.clone().map(|plan| match kept {
            Some(mut right) => {
                right.play(plan).expect(PLAYED);
                right
            }
            None => self.open_beside(plan).expect(PLAYED),
        });
        self.start_new_runs();
    }

    /// Starts runs that have just got other plans, and that the user has not seen any of.
    pub(super) fn start_new_runs(&mut self) {
        self.restart();
        self.replacements += 1;
        self.pause_at = None;
        self.later = None;
        self.seen = None;
    }
}
