//! The runs of the stage's tabs, as a browser keeps them.

use super::link::Link;
use crate::Plan;
use crate::controls::stage::StageTab;
use crate::derived::remedy::SettingChange;
use partitura_engine::base::{Micros, ShortMap};
use partitura_engine::setup::Setting;
use partitura_lesson::Scenario;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The tabs that the user has changed, and the names for the others.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredTabs {
    /// The names of the topic, its keys and the group, by their settings.
    names: ShortMap<String, String>,
    /// By the tab's name in a link.
    tabs: ShortMap<String, StoredTab>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct StoredTab {
    /// The run at its moment.
    link: String,
    /// The versions that *Undo* leads to, the newest first.
    undo: Vec<StoredVersion>,
}

/// A version has the first `actions` of the run of its `link`. Without a link, it has those of the version after it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct StoredVersion {
    change: String,
    at_us: Micros,
    actions: usize,
    link: Option<String>,
}

/// A tab's run, with its moment and its history.
pub(crate) struct TabRun {
    pub(crate) plan: Plan,
    pub(crate) at_us: Micros,
    /// The newest first.
    pub(crate) undo: Vec<EarlierRun>,
}

/// A tab's run before a change.
pub(crate) struct EarlierRun {
    pub(crate) change: String,
    pub(crate) plan: Plan,
    pub(crate) at_us: Micros,
}

impl StoredTabs {
    /// Returns the stored run of `tab`, if it has one that can be played.
    pub(crate) fn run_of(&self, tab: StageTab) -> Option<TabRun> {
        let stored = self.tabs.get(tab.id())?;
        let (plan, at_us) = read(&stored.link, tab)?;
        let mut later = plan.clone();
        let undo = stored.undo.iter().map_while(|version| {
            if let Some(link) = &version.link {
                later = read(link, tab)?.0;
            }
            later.actions.truncate(version.actions);
            Some(EarlierRun {
                change: version.change.clone(),
                plan: later.clone(),
                at_us: version.at_us,
            })
        });
        let undo = undo.collect();
        Some(TabRun { plan, at_us, undo })
    }

    /// Stores the run of `tab`. If that is too long for a link, the tab keeps what it had.
    pub(crate) fn set_run(&mut self, tab: StageTab, run: &TabRun) {
        let Some(link) = write(&run.plan, run.at_us) else {
            return;
        };
        let mut later = &run.plan;
        let undo = run.undo.iter().map_while(|EarlierRun { change, plan, at_us }| {
            let is_start_of_later = later.starts_like(plan) && later.actions.starts_with(&plan.actions);
            later = plan;
            Some(StoredVersion {
                change: change.clone(),
                at_us: *at_us,
                actions: plan.actions.len(),
                link: if is_start_of_later {
                    None
                } else {
                    Some(write(plan, *at_us)?)
                },
            })
        });
        let undo = undo.collect();
        self.tabs.insert(tab.id().to_owned(), StoredTab { link, undo });
    }

    pub(crate) fn set_names(&mut self, names: Vec<SettingChange>) {
        self.names.extend(
            names
                .into_iter()
                .map(|(setting, value)| (setting.name.to_owned(), value)),
        );
    }

    pub(crate) fn take_names_of(&mut self, other: &Self) {
        self.names.clone_from(&other.names);
    }

    /// Returns the plan of `tab` with no other change than the user's names.
    pub(crate) fn unchanged_plan(&self, tab: StageTab) -> Plan {
        let scenario = Scenario::built_in(tab.scenario_id()).expect("invariant scenario-is-valid: a tab is built in");
        let mut plan = Plan::new(Rc::new(scenario));
        for setting in [Setting::TOPIC, Setting::GROUP_ID, Setting::OWN_KEYS] {
            let mut named = plan.clone();
            // The workbench allows names that a tab cannot have.
            let fits = |name: &String| named.set(setting, name).is_ok() && named.setup().is_ok();
            if self.names.get(setting.name).is_some_and(fits) {
                plan = named;
            }
        }
        plan
    }
}

fn write(plan: &Plan, at_us: Micros) -> Option<String> {
    Link::from_plan(plan, None, Some(at_us)).to_fragment().ok()
}

fn read(fragment: &str, tab: StageTab) -> Option<(Plan, Micros)> {
    // The page has not loaded the file of any other scenario.
    Link::scenario_of(fragment)
        .scenario()
        .filter(|scenario| scenario.id == tab.scenario_id())?;
    let (link, _) = Link::parse(fragment);
    let plan = link.plan(link.lesson());
    plan.setup().ok()?;
    Some((plan, link.at_us?))
}
