//! Branches. A change in the past starts a new future, and the old one stays on the timeline.

use super::time::SeenTimeline;
use super::{IntentOutcome, Playback};
use crate::derived::history::Mark;
use crate::{Action, Plan, Run, Sides};
use partitura_engine::base::Micros;
use partitura_engine::sim::Command;
use std::rc::Rc;

/// The maximum number of branches, because more would push the picture aside. Undo still leads to older ones.
const MAX: usize = 3;

/// An alternative future of the run, which the user left by making a change in the past.
#[derive(Clone)]
pub(super) struct Branch {
    pub(super) plans: Sides<Plan>,
    pub(super) seen: Rc<SeenTimeline>,
}

/// A branch as the timeline shows it: an alternative future that the user has left.
#[derive(Debug, Clone, PartialEq)]
pub struct BranchLane {
    /// The time at which the branch diverges from the run on the screen.
    pub from_us: Micros,
    /// The furthest time that the user reached in the branch.
    pub until_us: Micros,
    /// The branch's first difference: `without "crash broker 3"`.
    pub label: String,
    /// The branch's timeline markers from the point of divergence on.
    pub marks: Vec<Mark>,
}

impl Playback {
    /// Returns a lane of the timeline for each branch, the oldest first. A branch is a future that the user has left by
    /// changing the past. Its label says how it differs from the current run.
    pub fn lanes(&self) -> Vec<BranchLane> {
        let own = self.run().plan();
        let lane = |branch: &Branch| {
            let other = &branch.plans.left;
            let until_us = branch.seen.until_us;
            let from_us = self.diverges_at(branch).unwrap_or(0).min(until_us);
            // The text of the first action that `plan` has and `base` lacks. `HoldScript` is not the user's action.
            let only_in = |plan: &Plan, base: &Plan| {
                let is_extra =
                    |action: &&Action| action.command != Command::HoldScript && !base.actions.contains(action);
                Some(self.run().text_for(&plan.actions.iter().find(is_extra)?.command))
            };
            let has_same_settings = own.starts_like(other);
            let label = match (has_same_settings, only_in(other, own), only_in(own, other)) {
                (true, Some(its), _) => format!("with “{its}”"),
                (true, None, Some(ours)) => format!("without “{ours}”"),
                (true, None, None) => "before your change".to_owned(),
                (false, ..) => "with other settings".to_owned(),
            };
            let marks = branch.seen.histories.left.marks().iter();
            BranchLane {
                from_us,
                until_us,
                label,
                marks: marks.filter(|mark| mark.at_us >= from_us).cloned().collect(),
            }
        };
        self.branches.iter().map(lane).collect()
    }

    /// Returns the earliest time at which one of the runs diverges from its counterpart in `branch`, or `None` if none
    /// does.
    pub(super) fn diverges_at(&self, branch: &Branch) -> Option<Micros> {
        let divergence = |(side, run): (_, &Run)| run.plan().diverges_at(branch.plans.get(side)?);
        self.runs.iter().filter_map(divergence).min()
    }

    /// Goes to the end of a branch.
    pub(super) fn return_to(&mut self, branch: usize) -> IntentOutcome {
        let Some(Branch { plans, seen }) = self.branches.get(branch).cloned() else {
            return IntentOutcome::Done;
        };
        self.play_plans(&plans, seen.until_us)
    }

    /// Updates the branches after the plans have changed: adds the abandoned future, and removes the branch that
    /// equals the new plans.
    pub(super) fn branch_off(&mut self, abandoned: Option<Branch>) {
        let plans = self.plans();
        let same = self.branches.iter().position(|branch| branch.plans == plans);
        self.seen = same.map(|same| self.branches.remove(same).seen);
        self.branches.extend(abandoned);
        if self.branches.len() > MAX {
            self.branches.remove(0);
        }
    }
}
