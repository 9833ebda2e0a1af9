//! The settings of a run as text for the panel.

use partitura_engine::base::ShortMap;
use partitura_engine::setup::{Scope, Setting, notes_with_actions};
use partitura_run::Run;
use partitura_run::plan::live_change::ChangeEffect;

/// The values of a run's settings, as text for the panel *Settings*.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Values {
    /// The current value by setting name.
    pub now: ShortMap<&'static str, String>,
    /// The value by setting name without the user's changes.
    pub original: ShortMap<&'static str, String>,
    /// What a change does to the run, by setting name.
    pub effects: ShortMap<&'static str, ChangeEffect>,
    /// The current seed.
    pub seed: u64,
    /// The scenario's seed.
    pub original_seed: u64,
    /// Number of changes and actions by the user.
    pub changes: usize,
    /// The topic that these values belong to, if the run has several topics.
    pub topic: Option<String>,
    /// The group that these values belong to; `None` if they apply to all groups.
    pub group: Option<String>,
    /// Whether the settings are a design for a challenge, which prescribes most of them.
    pub is_design: bool,
}

impl Values {
    /// Returns numbers that change when a run's values may have changed by themselves, because reading all values is too
    /// slow for each refresh of the panel. Some follow a command with a delay, so they are also read once a second.
    #[must_use]
    pub fn version(run: &Run, is_playing: bool) -> [u64; 3] {
        let now = run.now();
        let scripted = run.world().setup().commands.iter().map(|(at_us, _)| *at_us);
        let all = scripted.chain(run.plan().actions.iter().map(|action| action.at_us));
        let executed = all.filter(|at_us| *at_us <= now).count();
        let moment = if is_playing { now / 1_000_000 } else { now };
        [executed as u64, run.focus().partition_count().into(), moment]
    }

    /// The current values of a run. `is_compared` says whether another run is beside it.
    #[must_use]
    pub fn from_run(run: &Run, is_compared: bool) -> Self {
        // Even the unchanged plan can have settings: the initial load of the free mode, which is not the user's change.
        let unchanged = run.plan().unchanged();
        let original = |setting: &'static Setting| {
            let kept = unchanged.settings.iter().find(|(scoped, _)| scoped.setting == setting);
            kept.map_or_else(|| run.original_value(setting), |(_, value)| value.clone())
        };
        Self {
            now: Setting::all()
                .map(|setting| (setting.name, run.value(setting)))
                .collect(),
            original: Setting::all()
                .map(|setting| (setting.name, original(setting)))
                .collect(),
            effects: Setting::all()
                .map(|setting| (setting.name, run.change_effect(setting, is_compared)))
                .collect(),
            seed: run.plan().seed,
            original_seed: run.scenario().setup.seed,
            changes: run.plan().changes() - unchanged.changes(),
            topic: run.scope_prefix(Scope::Topic).map(str::to_owned),
            group: run.scope_prefix(Scope::Group).map(str::to_owned),
            is_design: run.scenario().challenge.is_some(),
        }
    }
}

/// Returns the settings that Kafka accepts but does not apply as written: one sentence each, without a full stop. This
/// tries each setting, so it is too slow to repeat while a run plays.
#[must_use]
pub fn notes(run: &Run) -> Vec<String> {
    let actions = run.plan().actions.iter();
    let mut notes = notes_with_actions(
        run.world().setup(),
        actions.map(|action| (action.at_us, action.command.clone())),
    );
    notes.extend(run.world().narrow_side_topics());
    notes
}
