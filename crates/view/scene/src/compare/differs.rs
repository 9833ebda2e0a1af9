//! Finds the settings that differ between two runs, and derives the titles of the runs from them.

use partitura_engine::setup::{ScopedSetting, Setting};
use partitura_format::{counted, shortened};
use partitura_run::plan::definition::SEED;
use partitura_run::{Run, Sides};
use tiny_sort::stable::sort_by_key;

/// A setting whose values differ between the two runs.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub struct Difference {
    pub name: &'static str,
    /// The topic or group whose setting differs, unless it is the one that is shown.
    pub elsewhere: Option<String>,
    /// The current value on the left.
    pub left: String,
    /// The current value on the right.
    pub right: String,
}

/// Maximum number of differences in a title.
const NAMED: usize = 2;
/// Maximum length of a value in a title, in characters.
const SHOWN: usize = 24;

/// The settings that differ at this moment, in catalogue order. Only settings that the user has changed can differ.
#[must_use]
pub fn differences(left: &Run, right: &Run) -> Vec<Difference> {
    let plans = [left.plan(), right.plan()];
    let set_by_user = plans
        .iter()
        .flat_map(|plan| &plan.settings)
        .map(|(setting, _)| setting.clone());
    let mut changed: Vec<ScopedSetting> = set_by_user.collect();
    // Equal actions on both sides make no difference.
    if plans[0].actions != plans[1].actions {
        // In a continuous run (the free mode), an action may have redeployed the clients with other settings.
        if left.is_continuous() {
            let client_settings = Setting::all().filter(|setting| setting.is_redeployable());
            changed.extend(client_settings.map(|setting| left.scoped(setting)));
        }
        let actions = plans.iter().flat_map(|plan| &plan.actions);
        changed.extend(actions.filter_map(|action| {
            // Some commands change a setting. `of` is the topic or the group that the command names, if any.
            let (of, command) = action.command.split();
            let (setting, _value) = Setting::of_command(command)?;
            Some(ScopedSetting {
                setting,
                of: of.map(str::to_owned),
            })
        }));
    }

    // An inherited setting that names no topic or group is compared for the one that is shown.
    for scoped in &mut changed {
        if scoped.of.is_none() && scoped.setting.is_inherited() {
            *scoped = left.scoped(scoped.setting);
        }
    }
    sort_by_key(&mut changed, ScopedSetting::sort_key);
    changed.dedup();

    let mut differences = Vec::new();
    if left.plan().seed != right.plan().seed {
        differences.push(Difference {
            name: SEED,
            elsewhere: None,
            left: left.plan().seed.to_string(),
            right: right.plan().seed.to_string(),
        });
    }
    let settings = changed.iter().map(|scoped| {
        let is_shown = *scoped == left.scoped(scoped.setting);
        Difference {
            name: scoped.setting.name,
            elsewhere: if is_shown { None } else { scoped.of.clone() },
            left: left.value_of(scoped),
            right: right.value_of(scoped),
        }
    });
    differences.extend(settings.filter(|difference| difference.left != difference.right));
    differences
}

/// Formats the first `NAMED` settings that the user chose for the whole run as a title. Long values are shortened.
fn chosen(run: &Run) -> String {
    let settings = run.plan().settings.iter();
    // The comparison itself has set the random streams.
    let named = settings
        .filter(|(scoped, _)| scoped.setting != Setting::TRAFFIC_RANDOM)
        .take(NAMED);
    let named: Vec<String> = named
        .map(|(scoped, value)| {
            let of = scoped.of.as_ref().map_or(String::new(), |name| format!("{name}/"));
            format!(
                "{of}{} = {}, from the start",
                scoped.setting.label(),
                shortened(value, SHOWN)
            )
        })
        .collect();
    if named.is_empty() {
        "unchanged".to_owned()
    } else {
        named.join(", ")
    }
}

/// The titles of the two runs, such as `key = subject` and `key = salt:8`.
#[must_use]
pub fn titles(left: &Run, right: &Run, differences: &[Difference]) -> Sides<String> {
    if differences.is_empty() {
        // The plans can differ although no value does right now: one run has had a value from the start, and the
        // script of the other has set the same value since.
        if left.plan().settings != right.plan().settings {
            return Sides {
                left: chosen(left),
                right: Some(chosen(right)),
            };
        }
        let has_same_actions = left.plan().actions == right.plan().actions;
        let right = if has_same_actions {
            "the same so far"
        } else {
            "other actions"
        };
        return Sides {
            left: "unchanged".to_owned(),
            right: Some(right.to_owned()),
        };
    }

    let title = |value_of: fn(&Difference) -> &str| {
        let named = differences.iter().take(NAMED).map(|difference| {
            let value = value_of(difference);
            let value = if value.is_empty() { "none" } else { value };
            let label = Setting::find(difference.name).map_or(difference.name, Setting::label);
            format!("{label} = {}", shortened(value, SHOWN))
        });
        let more = differences.len().saturating_sub(NAMED);
        let more = (more > 0).then(|| format!("and {}", counted(more as u64, "other")));
        named.chain(more).collect::<Vec<_>>().join(", ")
    };
    Sides {
        left: title(|difference| &difference.left),
        right: Some(title(|difference| &difference.right)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_lesson::Scenario;
    use partitura_run::Plan;
    use std::rc::Rc;

    fn run(settings: &[(&str, &str)]) -> Run {
        let mut plan = Plan::new(Rc::new(Scenario::built_in("world-cup").unwrap()));
        for (name, value) in settings {
            plan.set(Setting::named(name).unwrap(), value).unwrap();
        }
        Run::open(plan).unwrap()
    }

    fn called(left: &Run, right: &Run) -> (String, String) {
        let titles = titles(left, right, &differences(left, right));
        (titles.left, titles.right.unwrap())
    }

    #[test]
    fn a_value_for_the_whole_run_is_named_even_when_the_other_runs_script_reaches_the_same_value() {
        let own = run(&[]);
        let rate = Setting::find("rate").unwrap();
        let mut left = run(&[]);
        let mut right = run(&[("rate", &last_of_script(&own, rate))]);
        assert!(
            right.plan().settings.len() == 1,
            "though a value that the script comes to"
        );
        for side in [&mut left, &mut right] {
            side.advance_to(own.scenario().until_us, || true);
        }
        assert_eq!(left.value(rate), right.value(rate));
        let (left, right) = called(&left, &right);
        assert_eq!(left, "unchanged");
        assert!(
            right.starts_with("rate = ") && right.ends_with(", from the start"),
            "{right}"
        );
    }

    fn last_of_script(run: &Run, setting: &'static Setting) -> String {
        let script = run.scenario().setup.commands.iter().rev();
        let mut values = script.filter_map(|(_, command)| Setting::of_command(command));
        values.find(|(changed, _)| *changed == setting).unwrap().1
    }

    #[test]
    fn the_titles_name_only_the_settings_that_differ() {
        let left = run(&[("partitions", "8"), ("acks", "1")]);
        let right = run(&[("partitions", "8"), ("acks", "0"), ("brokers", "5")]);
        assert_eq!(
            called(&left, &right),
            ("brokers = 3, acks = 1".to_owned(), "brokers = 5, acks = 0".to_owned())
        );
        let more = run(&[("brokers", "5"), ("rate", "7"), ("consumers", "2")]);
        assert!(
            called(&run(&[]), &more).1.ends_with(", and 1 other"),
            "{:?}",
            called(&run(&[]), &more)
        );
    }

    #[test]
    fn a_live_setting_differs_from_the_moment_it_changes_on_one_side() {
        let left = run(&[]);
        let mut right = run(&[]);
        assert_eq!(called(&left, &right).1, "the same so far");
        let rate = Setting::named("rate").unwrap();
        right.set(rate, "777").unwrap();
        assert_eq!(called(&left, &right).1, "rate = 777");
        let answer = right.set(rate, &left.value(rate));
        assert!(answer.is_ok() && differences(&left, &right).is_empty());
        assert_eq!(called(&left, &right).1, "other actions");
    }
}
