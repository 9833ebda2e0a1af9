//! Checks settings that are valid one by one but may not work together, such as three replicas on two brokers.

use super::read::LinkSetting;
use super::{LinkProblem, upgrade};
use crate::plan::definition::{configured, is_set_by_preset, unscoped};
use partitura_engine::setup::{ScopedSetting, validate};
use partitura_lesson::Scenario;
use tiny_sort::stable::sort_by_key;

type Settings = Vec<(ScopedSetting, String)>;

/// Returns the settings of `chosen` that can be combined with those of `base`, in catalogue order, and the problems of
/// the others. Values that equal the ones in `base` or in the scenario are left out. `base` must be valid by itself.
pub(super) fn compatible_settings(
    base: &Settings,
    mut chosen: Vec<LinkSetting>,
    scenario: &Scenario,
    seed: u64,
) -> (Settings, Vec<LinkProblem>) {
    upgrade::move_to_topics(&mut chosen, base, &scenario.setup);
    let named = chosen
        .iter()
        .map(|chosen| (chosen.setting.clone(), chosen.value.clone()));
    let presets: Settings = base.iter().cloned().chain(named).collect();
    let is_change = |chosen: &LinkSetting| {
        // A preset such as `producer.client` sets this setting, too, so any value overrides that.
        if is_set_by_preset(&presets, &chosen.setting) {
            return true;
        }
        if let Some((_, value)) = base.iter().find(|(setting, _)| *setting == chosen.setting) {
            return chosen.value != *value;
        }
        // Even the scenario's own value is a change if it overrides the script, or if it is for one named topic or
        // group (`of`), which would otherwise inherit a value.
        chosen.setting.of.is_some()
            || chosen.value != chosen.setting.read(&scenario.setup)
            || chosen.setting.is_scripted(&scenario.setup)
    };
    let mut chosen: Vec<LinkSetting> = chosen.into_iter().filter(is_change).collect();
    sort_by_key(&mut chosen, |chosen| chosen.setting.sort_key());
    let all: Settings = chosen
        .iter()
        .map(|chosen| (chosen.setting.clone(), chosen.value.clone()))
        .collect();
    if playable(base, &all, scenario, seed).is_ok() {
        return (all, Vec::new());
    }

    // They do not all work together, so add them one by one, and leave out each one that conflicts.
    let mut kept = Settings::new();
    let mut add = |chosen: &LinkSetting| {
        let mut more = kept.clone();
        more.push((chosen.setting.clone(), chosen.value.clone()));
        sort_by_key(&mut more, |(setting, _)| setting.sort_key());
        playable(base, &more, scenario, seed).map(|()| kept = more)
    };
    // A setting can need a later one, as `keys=weights` needs `own.weights`. So each gets a second try.
    chosen.retain(|chosen| add(chosen).is_err());
    let mut problems = Vec::new();
    for chosen in &chosen {
        if let Err(message) = add(chosen) {
            let message = format!("{message}; it is left out");
            problems.push(LinkProblem::from_part(chosen.number, &chosen.text, message));
        }
    }
    (kept, problems)
}

fn playable(base: &Settings, settings: &Settings, scenario: &Scenario, seed: u64) -> Result<(), String> {
    let is_kept = |(setting, _): &&(ScopedSetting, String)| settings.iter().all(|(other, _)| other != setting);
    let mut whole: Settings = base.iter().filter(is_kept).chain(settings).cloned().collect();
    // `settings` may remove a topic or a group that `base` has settings for.
    let lists = unscoped(&whole, scenario);
    whole.retain(|one| settings.contains(one) || one.0.index(&lists).is_ok());
    let setup = configured(scenario, &whole, seed)?;
    validate(&setup).map_err(|problem| problem.message)?;
    for (setting, _) in settings {
        setting.check_effect(&setup)?;
    }
    Ok(())
}
