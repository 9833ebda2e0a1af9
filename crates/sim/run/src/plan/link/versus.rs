//! The right run of a link, stored as its differences from the left run.

use super::Link;
use crate::plan::definition::{is_set_by_preset, unscoped};
use crate::{Action, Plan};
use partitura_engine::setup::ScopedSetting;
use partitura_lesson::Scenario;
use std::rc::Rc;
use tiny_sort::stable::sort_by_key;

/// The differences of a link's right run from its left run, when two runs are compared.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Versus {
    /// The seed of all randomness in the right run.
    pub seed: u64,
    /// Settings whose values differ from the left run, in catalogue order.
    pub settings: Vec<(ScopedSetting, String)>,
    /// All actions of the right run by time, including those that both runs share.
    pub actions: Vec<Action>,
}

impl Link {
    /// Adds `right` to the link as the right run of a comparison. Of its settings, only those that differ from the left
    /// run's are stored.
    #[must_use]
    pub fn beside(self, right: &Plan) -> Self {
        let chosen = |settings: &[(ScopedSetting, String)], setting: &ScopedSetting| {
            let own = settings.iter().find(|(changed, _)| changed == setting);
            own.map(|(_, value)| value.clone())
        };
        // Each setup without the settings for named topics and groups. It says which exist, and what they inherit.
        let left_base = unscoped(&self.settings, &right.scenario);
        let right_base = unscoped(&right.settings, &right.scenario);
        let mut changed: Vec<&ScopedSetting> = self
            .settings
            .iter()
            .chain(&right.settings)
            .map(|(setting, _)| setting)
            .collect();
        sort_by_key(&mut changed, |setting| setting.sort_key());
        changed.dedup();
        let settings = changed.into_iter().filter_map(|setting| {
            // The right run may lack the topic or the group that the setting is for.
            setting.index(&right_base).ok()?;
            let left_value = chosen(&self.settings, setting);
            let right_value = chosen(&right.settings, setting);
            // A value that only the right run has chosen is stored even if it equals the left one, as long as it
            // overrides something: the value that a named topic or group inherits, the script, or a preset.
            let is_only_right = left_value.is_none() && right_value.is_some();
            let overrides = is_only_right
                && (setting.of.is_some()
                    || setting.is_scripted(&right.scenario.setup)
                    || is_set_by_preset(&right.settings, setting));
            let left_value = left_value.unwrap_or_else(|| setting.read(&left_base));
            let right_value = right_value.unwrap_or_else(|| setting.read(&right_base));
            (overrides || right_value != left_value).then(|| (setting.clone(), right_value))
        });
        let versus = Versus {
            seed: right.seed,
            settings: settings.collect(),
            actions: right.actions.clone(),
        };
        Self {
            versus: Some(versus),
            ..self
        }
    }

    /// The plan of the right run, if the link has one. `scenario` must be the one with the id [`Link::scenario`].
    #[must_use]
    pub fn right_plan(&self, scenario: Rc<Scenario>) -> Option<Plan> {
        let versus = self.versus.as_ref()?;
        let mut plan = self.plan(scenario);
        plan.seed = versus.seed;
        for (setting, value) in &versus.settings {
            // Cannot fail: links that were read and runs that were played contain only valid values.
            let _ = plan.set(setting.clone(), value);
        }
        plan.actions.clone_from(&versus.actions);
        Some(plan)
    }
}

/// Returns the actions that `right` has in addition to `left`. `None` if `right` lacks an action of
/// `left` or has another order.
pub(super) fn added(left: &[Action], right: &[Action]) -> Option<Vec<Action>> {
    let mut common = left.iter().peekable();
    let more = right.iter().filter(|action| common.next_if_eq(action).is_none());
    let more: Vec<Action> = more.cloned().collect();
    (merge_actions(left, &more) == right).then_some(more)
}

/// Merges the shared actions with those of the right run only, by time. At the same time, shared actions come first.
pub(super) fn merge_actions(common: &[Action], more: &[Action]) -> Vec<Action> {
    let mut all = [common, more].concat();
    sort_by_key(&mut all, |action| action.at_us);
    all
}
