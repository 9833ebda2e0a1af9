//! Starts and ends the comparison of two runs, and applies changes to one of them or to both.

use super::{IntentOutcome, Playback};
use crate::plan::definition::SEED;
use crate::{Plan, Run, RunChange, Side, TargetSides};
use partitura_engine::setup::Setting;

impl Playback {
    /// Copies the setting `name`, or else the seed, from the run on `side` to the other one.
    pub(super) fn alike(&mut self, name: &'static str, side: Side) -> IntentOutcome {
        let run = self.runs.or_left(side);
        let setting = Setting::find(name);
        let value = match setting {
            Some(setting) => run.value(setting),
            None => run.plan().seed.to_string(),
        };
        self.set(setting, &value, TargetSides::from(side.other()))
    }

    /// Changes a setting, or the seed if `setting` is `None`.
    pub(super) fn set(&mut self, setting: Option<&'static Setting>, value: &str, on: TargetSides) -> IntentOutcome {
        let name = setting.map_or(SEED, |setting| setting.name);
        self.problems.remove(name);
        let said = format!("with {name} {}", value.trim());
        let outcome = match setting {
            None => self.change(on, |run| run.set_seed(value), &said),
            Some(setting) => self.change(on, |run| run.set(setting, value), &said),
        };
        if let IntentOutcome::Refused(problem) = &outcome {
            self.problems.insert(name, problem.clone());
        }
        outcome
    }

    /// Applies a change to the runs that `on` selects. If one of them restarts, both do, and seek back to the current
    /// time. If only one run refuses the change, the other keeps it, and a message says so. `said` describes the
    /// change, and ends the message about a restart.
    pub(super) fn change(
        &mut self,
        on: TargetSides,
        change: impl Fn(&mut Run) -> Result<RunChange, String>,
        said: &str,
    ) -> IntentOutcome {
        let now = self.moment();
        let playing = self.is_playing();
        let comparing = self.is_comparing();
        let mut restarted = false;
        let mut done = false;
        let mut refusal: Option<(Side, String)> = None;
        for (side, run) in self.runs.iter_mut().filter(|(side, _)| on.has(*side)) {
            match change(run) {
                Ok(change) => {
                    done = true;
                    restarted |= change == RunChange::Restarted;
                }
                Err(problem) => refusal = Some((side, problem)),
            }
        }
        if restarted {
            self.restart();
            self.pause_at = None;
            self.go_to(now, playing);
        }

        match refusal {
            Some((_, problem)) if !done => IntentOutcome::Refused(problem),
            Some((side, problem)) => {
                let other = side.other().word();
                IntentOutcome::Said(format!("Done on the {other} only. {}: {problem}", side.name()))
            }
            None if restarted && comparing => {
                IntentOutcome::Said(format!("Both replayed from 00:00, {}{said}.", where_of(on)))
            }
            None if restarted => IntentOutcome::Said(format!("This is a new run, replayed from 00:00 {said}.")),
            None => IntentOutcome::Done,
        }
    }

    /// Takes back all changes. Compared runs keep their traffic, so that they still differ only in what the user chose.
    pub(super) fn forget(&mut self) -> IntentOutcome {
        let is_comparing = self.is_comparing();
        let forget = |run: &mut Run| {
            if is_comparing {
                run.play(run.plan().unchanged().with_streams_of(run.setup()))
            } else {
                run.forget()
            }
        };
        self.change(self.on(), forget, "without your changes")
    }

    /// Opens a second run for comparison, of `plan` or else of the same plan. Both get the same traffic, and are
    /// replayed from the start, so that they are in step.
    pub(super) fn compare(&mut self, plan: Option<Plan>) -> IntentOutcome {
        let now = self.moment();
        let playing = self.is_playing();
        let left = self.run().plan().clone().with_own_traffic_streams();
        let is_new_run = left != *self.run().plan();
        let right = plan.map_or_else(|| left.clone(), Plan::with_own_traffic_streams);
        let right = match self.open_beside(right) {
            Ok(right) => right,
            Err(problem) => return IntentOutcome::Refused(problem),
        };
        if is_new_run && let Err(problem) = self.runs.left.play(left) {
            return IntentOutcome::Refused(problem);
        }

        self.runs.right = Some(right);
        // Further changes apply to the new run only.
        self.on = TargetSides::Right;
        self.pause_at = None;
        self.restart();
        self.go_to(now, playing);
        if is_new_run {
            let notice = "This is a new run, so that both sides get the same records. Undo brings yours back.";
            IntentOutcome::Said(notice.to_owned())
        } else {
            IntentOutcome::Done
        }
    }

    /// Ends the comparison, and keeps that run.
    pub(super) fn keep(&mut self, side: Side) {
        let right = self.runs.right.take();
        if side == Side::Right
            && let Some(right) = right
        {
            self.runs.left = right;
            // The left run is replaced.
            self.run_number += 1;
            self.problems.clear();
        }
    }

    /// Adds a right run before anything is played, as when a link is opened. Later changes apply to both runs.
    pub fn with_right(mut self, plan: Plan) -> Result<Self, String> {
        self.runs.right = Some(self.open_beside(plan)?);
        self.on = TargetSides::Both;
        Ok(self)
    }
}

/// The side that a message names.
fn where_of(on: TargetSides) -> &'static str {
    match on {
        TargetSides::Left => "the left one ",
        TargetSides::Right => "the right one ",
        TargetSides::Both => "",
    }
}
