//! Plays the buttons of the free mode, and the crash at the worst moment.

#[cfg(test)]
mod tests;

use super::{IntentOutcome, Playback};
use crate::controls::preset::{Preset, READY_US, fault, first_leader};
use crate::controls::stage::{RecordKind, send};
use crate::{ActionOrigin, Plan, Run, Sides, TargetSides};
use partitura_engine::base::{BrokerId, Micros};
use partitura_engine::command::ProcessFault;
use partitura_engine::setup::Setting;
use partitura_lesson::Speed;

/// The rate of the runs that compare `acks`, in records per second.
const COMPARED_RATE: &str = "20";
/// The compared producers start once the topic exists. Otherwise `send()` blocks for a different time in each run.
const COMPARED_START_MS: &str = "2500";

impl Playback {
    /// Carries out a preset now, and plays on.
    pub(super) fn try_out(&mut self, preset: Preset) -> IntentOutcome {
        // Finish a seek first, because an action on the way would change what the user has already seen.
        self.reach_moment();
        if self.mode.is_stage() && !preset.is_due(self.run()) {
            return IntentOutcome::Refused(preset.advice().to_owned());
        }
        let actions = match preset.actions(self.run()) {
            Ok(actions) => actions,
            Err(reason) => return IntentOutcome::Refused(reason),
        };
        match self.act(&actions.commands, ActionOrigin::Button(preset)) {
            IntentOutcome::Done => {
                // In the workbench, any button can change the run of a tab.
                if !self.has_own_tab() {
                    self.stage.tab = Some(preset.tab());
                }
                self.play_on();
                // The headline of the stage says what has happened.
                if self.mode.is_stage() {
                    IntentOutcome::Done
                } else {
                    IntentOutcome::Said(actions.notice)
                }
            }
            other => other,
        }
    }

    /// Starts two new runs that differ only in `acks`, and crashes the same leader in both.
    pub(super) fn compare_acks(&mut self) -> Result<IntentOutcome, String> {
        // Start from the scenario without the user's changes.
        let mut plan = self.run().plan().unchanged().with_own_traffic_streams();
        plan.set(Setting::RATE, COMPARED_RATE)?;
        plan.set(Setting::START_PRODUCERS_MS, COMPARED_START_MS)?;
        // Only a run can tell which broker leads the partition by then.
        let mut healthy = Run::open(plan.clone())?;
        healthy.advance_to(READY_US, || true);
        let leader = first_leader(healthy.focus()).ok_or("P0 has no leader.")?;
        plan.crash_at_worst_moment(leader, READY_US, &[])?;

        let mut left = plan.clone();
        let mut right = plan;
        left.set(Setting::ACKS, "1")?;
        right.set(Setting::ACKS, "all")?;
        self.watch_crash(
            &Sides {
                left,
                right: Some(right),
            },
            leader,
            READY_US,
        );
        // Later changes apply to the run with `acks=all`.
        self.on = TargetSides::Right;
        let notice = "This is a new run: the same crash with acks=1 and with acks=all. Undo brings yours back.";
        Ok(IntentOutcome::Said(notice.to_owned()))
    }

    pub(super) fn crash_at_worst_moment(&mut self, broker: BrokerId) -> Result<IntentOutcome, String> {
        let now = self.moment();
        let is_stage = self.mode().is_stage();
        // The stage's stream is slow or off, so it may bring the leader no record in time.
        let sends = if is_stage && first_leader(self.run().focus()) == Some(broker) {
            send(self.run(), RecordKind::BeforeCrash)?
        } else {
            Vec::new()
        };
        let mut plans = self.plans();
        for (_, plan) in plans.iter_mut() {
            plan.crash_at_worst_moment(broker, now, &sends)?;
            plan.setup()?;
        }
        self.watch_crash(&plans, broker, now);
        // The headline of the stage says what happens, and a notice would cover the leader's log.
        if is_stage {
            return Ok(IntentOutcome::Done);
        }
        let notice = "The broker takes writes while it is cut off from its followers. Then it dies.";
        Ok(IntentOutcome::Said(notice.to_owned()))
    }

    /// Plays `plans` in real time from `from_us`, and announces the failover.
    fn watch_crash(&mut self, plans: &Sides<Plan>, broker: BrokerId, from_us: Micros) {
        self.load(plans);
        self.player.set_speed(Speed::Permille(1_000));
        self.go_to(from_us, true);
        self.arrive_soon();
        if self.seek.is_none() {
            self.await_result(&fault(broker, ProcessFault::Crash));
        }
    }
}
