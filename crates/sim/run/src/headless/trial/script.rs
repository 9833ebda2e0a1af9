//! Describes a run as text, as a link does: settings and actions on top of the free mode's scenario.

use crate::plan::link::{Link, Task};
use crate::{Action, Plan};
use partitura_engine::base::Micros;
use partitura_engine::setup::{ScopedSetting, Setting, parse_action_for};
use partitura_lesson::{EMPTY, Scenario, ViewId};
use std::rc::Rc;
use tiny_sort::stable::sort_by_key;

/// The scenario file of the free mode. It is embedded because the Web Worker has no lesson files, and the page may not
/// have fetched this one.
const SCENARIO_FILE: &str = include_str!("../../../../../../scenarios/empty-cluster.toml");

/// The settings and actions of a trial, as text. Actions name brokers by the ids in `broker.ids`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Script {
    /// The seed for all randomness in the run.
    pub seed: u64,
    /// The view in which the script's link opens. If `None`, the page chooses.
    pub view_id: Option<ViewId>,
    settings: Vec<(String, String)>,
    actions: Vec<(Micros, String)>,
}

impl Script {
    /// Sets a value, for all topics and groups or for one.
    pub fn set(&mut self, setting: impl Into<ScopedSetting>, value: impl std::fmt::Display) {
        self.set_named(&setting.into().to_string(), value);
    }

    /// Sets a value by the setting's name, such as `acks` or `orders/min.insync.replicas`. The name is not validated
    /// until [`Script::plan`].
    pub fn set_named(&mut self, name: &str, value: impl std::fmt::Display) {
        self.settings.retain(|(known, _)| known != name);
        self.settings.push((name.to_owned(), value.to_string()));
    }

    /// Returns the value set for `setting`, or `None` if the script does not set it for all topics and groups.
    pub fn value(&self, setting: &Setting) -> Option<&str> {
        let found = self.settings.iter().find(|(known, _)| known == setting.name);
        found.map(|(_, value)| value.as_str())
    }

    /// Adds an action at `at_ms`. Actions with the same time keep their order.
    pub fn act(&mut self, at_ms: u64, action: impl Into<String>) {
        let at_us = at_ms * 1_000;
        let index = self.actions.partition_point(|(earlier, _)| *earlier <= at_us);
        self.actions.insert(index, (at_us, action.into()));
    }

    /// The plan of the run.
    ///
    /// # Errors
    /// The first setting or action that the simulator refuses.
    pub fn plan(&self) -> Result<Plan, String> {
        let mut plan = Plan::new(scenario()?);
        plan.seed = self.seed;
        let named = |(name, value): &(String, String)| Ok((ScopedSetting::named(name)?, value.clone()));
        let mut settings = self.settings.iter().map(named).collect::<Result<Vec<_>, String>>()?;
        // Settings without a name prefix come first, because they create the topics and groups that the others name.
        sort_by_key(&mut settings, |(setting, _)| setting.sort_key());
        for (setting, value) in settings {
            plan.set(setting, &value)?;
        }
        let setup = plan.setup()?;
        for (at_us, text) in &self.actions {
            let command = parse_action_for(text, &setup.broker_ids, setup.brokers)?;
            plan.insert(plan.actions.len(), Action::new(*at_us, command))?;
        }
        Ok(plan)
    }

    /// Returns the URL fragment, without `#`, that opens the run at `at_us` with a task, and optionally a second run on
    /// the right.
    ///
    /// # Errors
    /// As [`Script::plan`], or if the link would be too long.
    pub fn link(&self, right: Option<&Script>, at_us: Micros, task: &Task) -> Result<String, String> {
        let mut link = Link::from_plan(&self.plan()?, None, Some(at_us));
        if let Some(right) = right {
            link = link.beside(&right.plan()?);
        }
        link.view_id = self.view_id;
        link.hand_out(Task {
            title: task.title.chars().take(Task::MAX_TITLE).collect(),
            text: task.text.chars().take(Task::MAX_TEXT).collect(),
        })?;
        link.to_fragment().map_err(|too_long| too_long.to_string())
    }
}

fn scenario() -> Result<Rc<Scenario>, String> {
    let mut scenario = Scenario::built_in(EMPTY);
    if scenario.is_none() && Scenario::load_built_in(EMPTY, SCENARIO_FILE) {
        scenario = Scenario::built_in(EMPTY);
    }
    scenario
        .map(Rc::new)
        .ok_or_else(|| format!("the scenario {EMPTY} is damaged"))
}
