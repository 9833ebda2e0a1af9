//! Undo and redo. A run follows from its plan, so a version of the playback is little more than its plans and its
//! moment.

use super::branch::Branch;
use super::control::CountedUse;
use super::stage::StageState;
use super::{IntentOutcome, Playback};
use crate::controls::guess::Guess;
use crate::controls::intent::{Intent, UndoDirection};
use crate::controls::intent_properties::{BranchEffect, IntentProperties};
use crate::plan::stored_tabs::EarlierRun;
use crate::{Plan, Sides};
use partitura_engine::base::Micros;
use partitura_engine::sim::Selection;

/// The maximum number of changes that can be undone.
const MAX: usize = 100;

/// A snapshot of the playback before or after a change, for undo and redo.
pub(super) struct Version {
    /// A description of the change, for display.
    change: String,
    run: Branch,
    at_us: Micros,
    selection: Selection,
    step: usize,
    counted: Option<u64>,
    guesses: Vec<Guess>,
    control: Option<CountedUse>,
    /// Whether the change is a use of the step's control.
    is_of_control: bool,
    branches: Vec<Branch>,
    stage: StageState,
}

impl Playback {
    /// Returns a description of the change that would be undone or redone next, if any.
    pub fn next_change(&self, way: UndoDirection) -> Option<&str> {
        self.versions[way as usize].last().map(|version| &*version.change)
    }

    /// Clears the undo and redo stacks, for changes that the page has made rather than the user.
    pub fn forget_versions(&mut self) {
        self.versions = Default::default();
    }

    /// Whether the user has changed the run, even if that was undone.
    pub(super) fn has_versions(&self) -> bool {
        self.versions.iter().any(|stack| !stack.is_empty())
    }

    /// The runs that undo leads to, the newest first.
    pub(super) fn earlier_runs(&self) -> Vec<EarlierRun> {
        let earlier = |version: &Version| EarlierRun {
            change: version.change.clone(),
            plan: version.run.plans.left.clone(),
            at_us: version.at_us,
        };
        self.versions[UndoDirection::Undo as usize]
            .iter()
            .rev()
            .map(earlier)
            .collect()
    }

    /// Makes `runs`, the newest first, those that undo leads to.
    pub(super) fn restore_undo(&mut self, runs: Vec<EarlierRun>) {
        let version = |EarlierRun { change, plan, at_us }| {
            let mut version = self.version(change);
            version.run.plans = Sides::alone(plan);
            Version { at_us, ..version }
        };
        self.versions[UndoDirection::Undo as usize] = runs.into_iter().rev().map(version).collect();
    }

    /// Carries out an intent, and records it for undo if it changes the run or answers a question.
    pub(super) fn carry_out_and_keep(&mut self, intent: Intent, properties: IntentProperties) -> IntentOutcome {
        let Some(change) = properties.undo_text else {
            return self.carry_out(intent);
        };
        let before = self.version(change);
        let now = self.now();
        let continues_drag = properties.is_drag && self.has_just(&before.change);
        let outcome = self.carry_out(intent);

        if self.plans() != before.run.plans {
            // The lesson step's control no longer explains all changes.
            self.control.used = None;
            let diverges_us = self.diverges_at(&before.run);
            // If the change replaces a future that the user has already watched, that future is kept as a branch.
            let is_in_the_past = diverges_us.is_some_and(|at| (now..before.run.seen.until_us).contains(&at));
            let adds_branch = properties.branches == BranchEffect::Adds || is_in_the_past;
            self.branch_off(adds_branch.then(|| before.run.clone()));
            if properties.branches == BranchEffect::Clears {
                self.branches.clear();
            }
        } else if self.guesses.len() == before.guesses.len() {
            // Neither the plans nor the answers have changed, so there is nothing to undo.
            return outcome;
        }
        if !continues_drag {
            self.keep_version(before);
        }
        outcome
    }

    /// Whether the last change has this description, and was made a moment ago. A drag is one step of undo.
    fn has_just(&self, change: &str) -> bool {
        const MAX_GAP_US: Micros = 1_500_000;
        let last_us = self.run().plan().actions.last().map(|action| action.at_us);
        let gap_us = last_us.and_then(|last_us| self.now().checked_sub(last_us));
        self.next_change(UndoDirection::Undo) == Some(change) && gap_us.is_some_and(|us| us <= MAX_GAP_US)
    }

    /// Pushes a version onto the undo stack, and clears the redo stack.
    pub(super) fn keep_version(&mut self, before: Version) {
        let [undo, redo] = &mut self.versions;
        if undo.len() == MAX {
            undo.remove(0);
        }
        undo.push(before);
        redo.clear();
    }

    /// The version before a use of the open step's control.
    pub(super) fn control_version(&self) -> Option<Version> {
        Some(Version {
            is_of_control: true,
            ..self.version(format!("“{}”", self.control()?.name))
        })
    }

    /// Reverts the control's changes and removes them from undo and redo, before another step opens.
    pub(super) fn leave_control(&mut self) {
        self.take_control_back();
        for versions in &mut self.versions {
            versions.retain(|version| !version.is_of_control);
        }
    }

    /// Goes to the version before the last change, or back to the one after it.
    pub(super) fn revert(&mut self, way: UndoDirection) -> IntentOutcome {
        let (verb, done, other) = match way {
            UndoDirection::Undo => ("undo", "Undone", UndoDirection::Redo),
            UndoDirection::Redo => ("redo", "Redone", UndoDirection::Undo),
        };
        let Some(version) = self.versions[way as usize].pop() else {
            return IntentOutcome::Said(format!("There is nothing to {verb}."));
        };
        let said = format!("{done}: {}.", version.change);
        // The current state goes on the opposite stack, so that this step can be reversed.
        let current = Version {
            is_of_control: version.is_of_control,
            ..self.version(version.change)
        };
        self.versions[other as usize].push(current);

        self.guesses = version.guesses;
        self.branches = version.branches;
        self.stage = version.stage;
        self.open_step(version.step);
        self.counted = version.counted;
        self.load(&version.run.plans);
        self.control.used = version.control;
        self.show(&version.selection);
        self.seen = Some(version.run.seen);
        // Seek to the version's moment and stay paused. Part of the seek is played at once, so that no keyframe flashes
        // up.
        self.go_to(version.at_us, false);
        self.arrive_soon();
        IntentOutcome::Said(said)
    }

    /// Plays plans that were on the screen before, and pauses at that moment.
    pub(super) fn play_plans(&mut self, plans: &Sides<Plan>, at_us: Micros) -> IntentOutcome {
        self.load(plans);
        self.go_to(at_us, false);
        self.arrive_soon();
        IntentOutcome::Done
    }

    pub(super) fn plans(&self) -> Sides<Plan> {
        self.runs.map(|run| run.plan().clone())
    }

    /// Takes a snapshot of the playback. `change` describes the change that it undoes or redoes.
    fn version(&self, change: String) -> Version {
        Version {
            change,
            run: Branch {
                plans: self.plans(),
                seen: self.seen_so_far(),
            },
            at_us: self.moment(),
            selection: self.run().selection().clone(),
            step: self.step,
            counted: self.counted,
            guesses: self.guesses.clone(),
            control: self.control.used.clone(),
            is_of_control: false,
            branches: self.branches.clone(),
            stage: self.stage.clone(),
        }
    }
}
