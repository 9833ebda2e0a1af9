//! Changes settings from now on, without a replay, so that the past of a run stays as it was.

use crate::Run;
use partitura_engine::setup::{Redeployment, Scope, Setting};
use partitura_engine::sim::{Command, Focus};
use partitura_engine::wire::check_topic_name;
use partitura_lesson::is_free_mode;

partitura_format::table! {
    /// What changing a setting does to a run, with its label in the panel.
    pub enum ChangeEffect {
        /// The running system takes the new value.
        Immediate = "applies at once",
        /// The clients restart with the new value.
        Redeployment = "redeploys the clients",
        /// A higher value applies at once, and a lower one needs a new run.
        OnlyUpwards = "fewer start a new run",
        /// The run is played again from its start.
        NewRun = "starts a new run",
    }
}

impl ChangeEffect {
    /// Returns the least that it takes to change `setting` for the topic or group of `focus`.
    fn of(setting: &Setting, focus: Focus) -> Self {
        let scope = setting.scope();
        if setting.is_live() {
            Self::Immediate
        } else if setting == Setting::PARTITIONS {
            Self::OnlyUpwards
        } else if setting.is_redeployable() && focus.setup().why_not_redeployable(scope, index(focus, scope)).is_none()
        {
            Self::Redeployment
        } else {
            Self::NewRun
        }
    }
}

impl Run {
    /// Whether changes apply from now on wherever a running system allows it. That is so in the free mode. In a
    /// lesson, a change asks "what if?" of the same script, and so replays it.
    pub fn is_continuous(&self) -> bool {
        is_free_mode(&self.scenario().id) && !self.is_live()
    }

    /// Whether a change of a setting keeps the past where it can. A comparison asks "what if?", too. The stage has no
    /// timeline on which a replay could be seen.
    pub(crate) fn keeps_past(&self, is_compared: bool, is_on_stage: bool) -> bool {
        (self.is_continuous() || is_on_stage) && !is_compared
    }

    /// Returns what changing `setting` in the workbench does to this run.
    pub fn change_effect(&self, setting: &Setting, is_compared: bool) -> ChangeEffect {
        let is_on_stage = false;
        if setting.is_live() || self.keeps_past(is_compared, is_on_stage) {
            ChangeEffect::of(setting, self.focus())
        } else {
            ChangeEffect::NewRun
        }
    }
}

/// Refuses a typed value that would fail only later. A link or a file may still have it, so that it keeps its run.
pub(crate) fn check_typed(setting: &Setting, value: &str) -> Result<(), String> {
    let name = value.trim();
    let is_valid = |name: &str| check_topic_name(name).is_ok();
    if setting == Setting::TOPIC && is_valid(name) && !is_valid(&format!("{name}-retry-1")) {
        return Err(
            "The name of a topic can have 241 characters, so that those of its retry topics fit into Kafka's 249."
                .to_owned(),
        );
    }
    Ok(())
}

/// Whether the running system can take another value of `setting` for the topic or group of `focus`.
pub fn can_change(focus: Focus, setting: &Setting) -> bool {
    ChangeEffect::of(setting, focus) != ChangeEffect::NewRun
}

/// Returns the commands that give the topic or group of `focus` these values from now on. The commands do not name that
/// topic or group yet. Returns `None` if one of the values needs a new run.
///
/// # Errors
/// Returns a message if a value is invalid, or contradicts another setting.
pub fn live_commands(focus: Focus, values: &[(&'static Setting, &str)]) -> Result<Option<Vec<Command>>, String> {
    let mut commands = Vec::new();
    for &(setting, value) in values {
        match ChangeEffect::of(setting, focus) {
            ChangeEffect::Immediate => commands.push(setting.command(value)?),
            // This is the partition count, which a running topic can only increase.
            ChangeEffect::OnlyUpwards => match setting.canonical(value)?.parse::<u16>() {
                Ok(count) if count > focus.partition_count() => commands.push(Command::AddPartitions(count)),
                _ => return Ok(None),
            },
            // The loop below handles these.
            ChangeEffect::Redeployment => {}
            ChangeEffect::NewRun => return Ok(None),
        }
    }

    // The same clients restart only once, for all their new values.
    for scope in [Scope::Topic, Scope::Group] {
        let mut of_clients = values.to_vec();
        of_clients.retain(|(setting, _)| setting.is_redeployable() && setting.scope() == scope);
        if !of_clients.is_empty() {
            let redeployment = Redeployment::new(scope, &of_clients)?;
            let current = match scope {
                // An earlier redeployment of the group may still be under way.
                Scope::Group => focus.desired_setup(focus.group),
                Scope::Topic | Scope::Run => focus.setup(),
            };
            // This only checks that the new values fit the other settings.
            redeployment.applied_to(current, index(focus, scope))?;
            commands.push(redeployment.command());
        }
    }
    Ok(Some(commands))
}

/// The index in the setup of the group or the topic of `focus`.
pub(crate) fn index(focus: Focus, scope: Scope) -> usize {
    if scope == Scope::Group {
        focus.group.0
    } else {
        focus.topic.0
    }
}
