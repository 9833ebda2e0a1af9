//! Puts the change of a control into the run, or into the plan of a replay.

use crate::controls::intent::ControlInput;
use crate::plan::link::ControlUse;
use crate::playback::Playback;
use crate::{Action, ActionOrigin, Plan, Run};
use partitura_engine::base::Micros;
use partitura_engine::setup::{Scope, ScopedSetting, Setting, check_command};
use partitura_engine::sim::Command;
use partitura_lesson::{Control, ControlChange, ControlEffect, ControlKind, ControlValue};
use tiny_sort::stable::sort_by_key;

/// Once a plan has this many actions, the next use of a control starts from the unchanged lesson again, to keep the
/// link short enough.
const MAX_ACTIONS: usize = Plan::MAX_ACTIONS / 2;
/// The number of slices of a replay that are played at once: about 50,000 inputs. Later frames play the rest.
const SLICES_AT_ONCE: u32 = 200;

impl Playback {
    /// Applies an input to the open step's control, as live commands or by starting a replay. On an error, nothing has
    /// changed.
    pub(super) fn apply_control(&mut self, input: &ControlInput) -> Result<(), String> {
        let scenario = self.run().scenario().clone();
        let step = &scenario.steps[self.step];
        let Some(control) = &step.control else { return Ok(()) };
        let run = self.run();
        let now = self.now();
        let changes = run.changes_for(control, input)?;
        let is_full = run.plan().actions.len() >= MAX_ACTIONS;
        // With `start_us`, the unchanged lesson is replayed up to that time, and changed there. Without it, the change
        // is added to the current run. A full plan starts afresh, too, to keep its link short.
        let start_us = control.from_us.or(is_full.then(|| now.min(step.until_us())));
        let used = ControlUse {
            at_us: start_us.unwrap_or(now),
            value: match input {
                ControlInput::Value(index) => Some(*index),
                ControlInput::Press | ControlInput::Send(_) => None,
            },
        };

        // If the running world can take all changes, they are executed now.
        let commands: Option<Vec<Command>> = changes.iter().map(|change| run.live_command(change)).collect();
        if start_us.is_none()
            && let Some(commands) = commands
        {
            // All are checked first, so that a refusal leaves the run unchanged.
            commands.iter().try_for_each(|command| run.check(command))?;
            // Each command replaces all later actions of the plan.
            for command in commands {
                self.runs
                    .left
                    .act_instead(command, ActionOrigin::Control, Micros::MAX)?;
            }
            self.control.replay = None;
            self.watch_use(used);
            return Ok(());
        }

        // Otherwise a second run is played in the background, and replaces this one once it has caught up.
        let mut plan = if start_us.is_some() {
            Plan::new(scenario.clone())
        } else {
            run.plan().clone()
        };
        plan.actions.retain(|action| action.at_us <= used.at_us);
        // `HoldScript` drops the rest of the lesson's script, so that only the user's change takes effect. A clip that
        // is replayed keeps its own scripted commands.
        let hold_us = if control.from_us.is_some() {
            step.until_us()
        } else {
            used.at_us
        };
        if plan.has_more_script(hold_us) {
            plan.actions.push(Action::new(hold_us, Command::HoldScript));
        }
        for change in &changes {
            run.add_change(&mut plan, change, used.at_us)?;
        }
        sort_by_key(&mut plan.actions, |action| action.at_us);

        let mut replay = self.open_beside(plan)?;
        replay.open_step(self.step);
        // The replay has the memory budget of a single run.
        replay.keep_keyframes(self.span(), 1);
        self.control.replay = Some((Box::new(replay), used));
        // Play the first slices now. Later frames play the rest.
        let mut slices = 0..SLICES_AT_ONCE;
        self.continue_replay(|| slices.next().is_some());
        Ok(())
    }
}

impl Run {
    /// Returns the changes that an input to a lesson's control makes in the current state of the run. Fails if the
    /// input does not fit the kind of control, or if a change is impossible now.
    fn changes_for(&self, control: &Control, input: &ControlInput) -> Result<Vec<ControlChange>, String> {
        let effects = match (input, &control.kind) {
            (ControlInput::Value(index), _) if *index < control.values().len() => &control.values()[*index].effects,
            (ControlInput::Press, ControlKind::Button(effects)) => effects,
            (ControlInput::Send(key), ControlKind::Key(_)) => {
                let send = Command::Send {
                    key: Some(key.clone()),
                    value: key.clone(),
                    partition: None,
                };
                check_command(&send).map_err(|problem| problem.message)?;
                return Ok(vec![ControlChange::Action(send)]);
            }
            _ => return Err("The control of this step cannot do that.".to_owned()),
        };
        effects.iter().map(|effect| effect.change(self.focus())).collect()
    }

    /// The command that makes a change in the running world. `None` if it needs a replay.
    fn live_command(&self, change: &ControlChange) -> Option<Command> {
        match change {
            ControlChange::Setting(setting, value) => setting.command(value).ok(),
            // Kafka cannot remove partitions.
            ControlChange::Action(Command::AddPartitions(count)) if *count <= self.partition_count() => None,
            ControlChange::Action(command) => Some(command.clone()),
        }
    }

    /// Adds a control's change to the plan of a replay: as an action at `at_us` if a running world can take it, and
    /// else as a setting from the start.
    pub(super) fn add_change(&self, plan: &mut Plan, change: &ControlChange, at_us: Micros) -> Result<(), String> {
        match (self.live_command(change), change) {
            (Some(command), _) => {
                let command = self.addressed(command);
                plan.actions.push(Action {
                    at_us,
                    command,
                    origin: ActionOrigin::Control,
                });
                Ok(())
            }
            (None, ControlChange::Setting(setting, value)) => plan.set(self.scoped_if_plain(setting), value),
            (None, ControlChange::Action(command)) => {
                // The only such action asks for no more partitions than there are. Kafka cannot remove any, so the
                // replay starts with that count, and adds none later.
                let Command::AddPartitions(count) = command else {
                    return Ok(());
                };
                plan.actions.retain(|action| !self.adds_to_shown_topic(&action.command));
                self.set_in(plan, Setting::PARTITIONS, &count.to_string())
            }
        }
    }

    /// Whether a command adds partitions to the topic that is shown.
    fn adds_to_shown_topic(&self, command: &Command) -> bool {
        let (topic, command) = command.split();
        let topic = topic.unwrap_or(self.setup.default_name(Scope::Topic));
        matches!(command, Command::AddPartitions(_)) && *topic == *self.focus().topic().name
    }

    /// Scopes a setting that names no topic or group to the one that is shown.
    fn scoped_if_plain(&self, setting: &ScopedSetting) -> ScopedSetting {
        match setting.of {
            Some(_) => setting.clone(),
            None => self.scoped(setting.setting),
        }
    }

    fn partition_count(&self) -> u16 {
        u16::try_from(self.focus().view().partitions.len()).unwrap_or(u16::MAX)
    }

    /// Returns the index of the control value that matches the run's current settings. If none does, assumes the first
    /// value if that only has actions, because an action leaves no setting to compare. Otherwise returns `None`.
    pub(super) fn value_among(&self, values: &[ControlValue]) -> Option<usize> {
        let partitions = std::cell::LazyCell::new(|| self.partition_count());
        let is_set = |effect: &ControlEffect| match effect {
            ControlEffect::Fixed(ControlChange::Setting(setting, value)) => {
                Some(self.value_of(&self.scoped_if_plain(setting)) == *value)
            }
            ControlEffect::Fixed(ControlChange::Action(Command::AddPartitions(count))) => Some(*count == *partitions),
            _ => None,
        };
        let holds = |value: &ControlValue| value.effects.iter().filter_map(is_set).reduce(|all, one| all && one);
        let found = values.iter().position(|value| holds(value) == Some(true));
        found.or_else(|| holds(values.first()?).is_none().then_some(0))
    }
}
