//! Acts on the running system, at the moment on the screen.

use super::{IntentOutcome, Playback};
use crate::plan::live_change::{check_typed, live_commands};
use crate::{ActionOrigin, Run, RunChange, TargetSides};
use partitura_engine::setup::Setting;
use partitura_engine::sim::Command;

impl Playback {
    /// Executes commands now, in both runs if two are compared. Stops at the first one that is refused.
    pub(super) fn act(&mut self, commands: &[Command], origin: ActionOrigin) -> IntentOutcome {
        // Finish any seek first, so that the commands run at the moment that the user sees.
        self.reach_moment();
        // A new action replaces the later actions that the user has already seen play. Unseen ones, as from a link,
        // stay.
        let seen_us = self.furthest();
        let act = |run: &mut Run| run.act_together(commands, origin, seen_us).map(|()| RunChange::Live);
        // A command never restarts the run, so no message about a restart is needed.
        let outcome = self.change(TargetSides::Both, act, "");
        if let (IntentOutcome::Done | IntentOutcome::Said(_), Some(last)) = (&outcome, commands.last()) {
            // Looks ahead in the background for the result of the command.
            self.await_result(last);
        }
        outcome
    }

    /// Changes a setting. In the free mode, whose run is continuous, and on the stage, the value applies from now on if
    /// the running system can take it. Otherwise this does what [`Run::set`] does, which may replay the run.
    pub(super) fn change_setting(&mut self, setting: &'static Setting, value: &str) -> IntentOutcome {
        if let Err(problem) = check_typed(setting, value) {
            self.problems.insert(setting.name, problem.clone());
            return IntentOutcome::Refused(problem);
        }
        // Finish any seek first, so that the change happens at the moment that the user sees.
        self.reach_moment();
        let has_past = self.now() > 0;
        let keeps_past = self.run().keeps_past(self.is_comparing(), self.mode.is_stage());
        // A live setting has a command of its own, which `set` uses below. Others may still take effect through
        // commands.
        if has_past && keeps_past && !setting.is_live() {
            self.problems.remove(setting.name);
            if setting.canonical(value) == Ok(self.run().value(setting)) {
                return IntentOutcome::Done;
            }
            match live_commands(self.run().focus(), &[(setting, value)]) {
                Ok(Some(commands)) => return self.redeploy(&commands),
                // The value needs a new run.
                Ok(None) => {}
                Err(problem) => {
                    self.problems.insert(setting.name, problem.clone());
                    return IntentOutcome::Refused(problem);
                }
            }
        }

        let outcome = self.set(Some(setting), value, self.on());
        if let (IntentOutcome::Done, Ok(command)) = (&outcome, setting.command(value)) {
            // Looks ahead in the background for the result of the command.
            self.await_result(&command);
        }
        outcome
    }

    /// Executes the commands of a setting. If that starts a consumer that is down, says so, unless the stage's headline does.
    fn redeploy(&mut self, commands: &[Command]) -> IntentOutcome {
        let restarts_group = commands
            .iter()
            .any(|command| matches!(command, Command::RedeployConsumers(_)));
        let revived = self
            .run()
            .revived_by_redeployment()
            .filter(|_| restarts_group && !self.mode.is_stage());
        match (self.act(commands, ActionOrigin::Menu), revived) {
            (IntentOutcome::Done, Some(number)) => {
                IntentOutcome::Said(format!("The redeployment starts consumer {number}, too."))
            }
            (outcome, _) => outcome,
        }
    }

    /// Finishes the seek of a continuous run. An action on the way there would change what the user has seen.
    pub(super) fn reach_moment(&mut self) {
        if let Some(seek) = self.seek
            && self.run().is_continuous()
        {
            self.advance_to(seek.to, || true);
            self.arrive(seek);
        }
    }
}
