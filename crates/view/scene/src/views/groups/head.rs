//! The metrics above the chart of the view *Groups*, and the assignors that the user can try.

use crate::panel::result::Trial;
use partitura_engine::base::{Micros, PartitionId};
use partitura_engine::observe::GroupView;
use partitura_engine::setup::Setting;
use partitura_engine::trace::GroupHistory;
use partitura_format::{counted, grouped, time_down};
use partitura_run::Run;

/// One metric above the chart.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct GroupMetric {
    /// The id by which tests find the metric.
    pub id: &'static str,
    /// The caption above the value: `Rebalances`.
    pub name: &'static str,
    /// The formatted value; `–` while it is unknown.
    pub value: String,
    /// A short remark on the value, such as `3 members`.
    pub note: String,
    /// Whether the value is a cost or a warning.
    pub is_bad: bool,
}

fn metric(id: &'static str, name: &'static str, value: impl Into<String>, note: impl Into<String>) -> GroupMetric {
    GroupMetric {
        id,
        name,
        value: value.into(),
        note: note.into(),
        is_bad: false,
    }
}

const UNKNOWN: &str = "–";

/// Returns the metrics above the chart. `partitions` lists the partitions that the group's consumers have owned, with
/// their names.
pub fn metrics(
    group: &GroupView,
    history: Option<&GroupHistory>,
    run: &Run,
    partitions: &[(PartitionId, String)],
    now: Micros,
) -> Vec<GroupMetric> {
    let is_consumer_protocol = group.protocol == "consumer";
    let state = if group.state.is_empty() { UNKNOWN } else { group.state };
    // Only the coordinator knows the members and the generation.
    let (members, generation) = match group.coordinator {
        Some(_) => (counted(group.members.into(), "member"), group.generation.to_string()),
        None => ("no coordinator".to_owned(), UNKNOWN.to_owned()),
    };
    let mut state_metric = metric("state", "State", state, members);
    // An empty state is unknown, which is no reason for a warning.
    state_metric.is_bad = !matches!(group.state, "Stable" | "");

    let assignor = if is_consumer_protocol {
        run.value(Setting::GROUP_REMOTE_ASSIGNOR)
    } else {
        assignor_of(run)
    };
    let protocol = if group.protocol.is_empty() {
        UNKNOWN
    } else {
        group.protocol
    };
    let (generation_name, generation_note) = if is_consumer_protocol {
        ("Group epoch", "KIP-848")
    } else {
        ("Generation", "")
    };
    let generation = metric("generation", generation_name, generation, generation_note);
    let coordinator = group.coordinator.map_or_else(
        || "none".to_owned(),
        |broker| format!("broker {}", run.world().setup().broker_ids.of(broker)),
    );

    let mut metrics = vec![
        state_metric,
        metric("protocol", "Protocol", protocol, assignor),
        generation,
        metric("coordinator", "Coordinator", coordinator, ""),
    ];
    if let Some(history) = history {
        metrics.extend(costs(history, partitions, now));
    }
    metrics
}

/// Returns the metrics for the cost of rebalancing: the number of rebalances, the time without an owner, and the
/// members that the last rebalance stopped.
fn costs(history: &GroupHistory, partitions: &[(PartitionId, String)], now: Micros) -> [GroupMetric; 3] {
    let mut rebalancing_us = history.rebalancing_us;
    // Add the rebalance that is still in progress.
    if let Some(last) = history.rebalances().next_back().filter(|last| last.until_us.is_none()) {
        rebalancing_us += now - last.from_us;
    }
    let duration = match rebalancing_us {
        0 => String::new(),
        us => format!("{} in all", time_down(us)),
    };
    let rebalances = metric("rebalances", "Rebalances", grouped(history.rebalanced), duration);

    let unowned_times = partitions
        .iter()
        .map(|(partition, name)| (history.unowned_us(*partition, now), name));
    let total_unowned_us: Micros = unowned_times.clone().map(|(us, _)| us).sum();
    let worst = unowned_times.max_by_key(|(us, _)| *us).filter(|(us, _)| *us > 0);
    let note = worst.map(|(us, name)| format!("worst {name} {}", time_down(us)));
    let mut unowned = metric(
        "unowned",
        "Without owner",
        none_or(total_unowned_us),
        note.unwrap_or_default(),
    );
    unowned.is_bad = total_unowned_us > 0;
    [rebalances, unowned, stopped(history, now)]
}

fn none_or(us: Micros) -> String {
    if us == 0 { "never".to_owned() } else { time_down(us) }
}

/// Returns the metric for how many members the last rebalance stopped. An eager assignor stops all of them, a
/// cooperative one hardly any.
fn stopped(history: &GroupHistory, now: Micros) -> GroupMetric {
    const NAME: &str = "Last rebalance";
    let Some(last) = history.rebalances().next_back() else {
        return metric("stopped", NAME, UNKNOWN, "");
    };
    // `had_work` counts the members that had partitions when the rebalance began. Only those can be stopped.
    let stops = history.stops_of(last, now);
    if stops.had_work == 0 {
        return metric("stopped", NAME, UNKNOWN, "all were idle");
    }
    let value = format!("{} of {} stopped", stops.stopped, stops.had_work);
    let note = match stops.longest_us {
        0 => "no waiting".to_owned(),
        us => format!("for up to {}", time_down(us)),
    };
    GroupMetric {
        is_bad: stops.stopped > 0,
        ..metric("stopped", NAME, value, note)
    }
}

/// A classic assignor, or the protocol of KIP-848, that the user can try on the group.
#[derive(Debug, Clone, PartialEq)]
pub struct AssignorOption {
    /// The assignor's value in `partition.assignment.strategy`, or `KIP-848`.
    pub name: &'static str,
    /// A short description of how the assignor rebalances.
    pub about: &'static str,
    /// Whether the run currently uses this assignor.
    pub is_current: bool,
    /// The settings that replay the run with this assignor.
    pub trial: Trial,
}

/// The name and description of each assignor that the user can try.
const ALL: [(&str, &str); 5] = [
    (
        "range",
        "Eager: all members give up all partitions. Each gets a block of each topic, the first members one more.",
    ),
    (
        "roundrobin",
        "Eager: all members give up all partitions. These are dealt out one by one.",
    ),
    (
        "sticky",
        "Eager: all members give up all partitions, and get most of them back.",
    ),
    (
        "cooperative-sticky",
        "Only partitions that move are given up. This takes two rebalances (KIP-429).",
    ),
    (
        KIP_848,
        "The coordinator moves partitions without stopping the whole group (group.protocol=consumer).",
    ),
];
const KIP_848: &str = "KIP-848";

/// Returns the four classic assignors and KIP-848, in a fixed order. Each has a `Trial`: the settings that replay the
/// run with it, in place of the current one.
pub fn assignor_options(run: &Run) -> Vec<AssignorOption> {
    let protocol = Setting::GROUP_PROTOCOL;
    let strategy = Setting::PARTITION_ASSIGNMENT_STRATEGY;
    let current = if run.value(protocol) == "consumer" {
        KIP_848.to_owned()
    } else {
        assignor_of(run)
    };
    let option = |(name, about): (&'static str, &'static str)| {
        let settings = match name {
            KIP_848 => vec![(run.scoped(protocol), "consumer".to_owned())],
            _ => vec![
                (run.scoped(protocol), "classic".to_owned()),
                (run.scoped(strategy), name.to_owned()),
            ],
        };
        AssignorOption {
            name,
            about,
            is_current: name == current,
            trial: Trial::new(name, &current, settings),
        }
    };
    ALL.into_iter().map(option).collect()
}

/// Returns the first assignor in `partition.assignment.strategy`. All members have the same list.
pub fn assignor_of(run: &Run) -> String {
    let listed = run.value(Setting::PARTITION_ASSIGNMENT_STRATEGY);
    listed.split(',').next().unwrap_or_default().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;
    use partitura_lesson::Scenario;
    use partitura_run::Plan;
    use std::rc::Rc;

    #[test]
    fn without_a_coordinator_the_generation_is_unknown() {
        let run = Run::open(Plan::new(Rc::new(Scenario::built_in("world-cup").unwrap()))).unwrap();
        let all = metrics(&GroupView::default(), None, &run, &[], 0);
        let generation = all.iter().find(|metric| metric.id == "generation").unwrap();
        assert_eq!(generation.value, UNKNOWN);
    }

    #[test]
    fn range_is_the_default_and_each_other_assignor_is_a_trial() {
        let plan = Plan::new(Rc::new(Scenario::built_in("world-cup").unwrap()));
        let all = assignor_options(&Run::open(plan.clone()).unwrap());
        let now = |all: &[AssignorOption]| -> Vec<&str> {
            let now = all.iter().filter(|rival| rival.is_current);
            now.map(|rival| rival.name).collect()
        };
        assert_eq!((all.len(), now(&all).len()), (5, 1));
        for rival in &all {
            let other = rival.trial.plan(&plan).unwrap();
            assert_eq!(now(&assignor_options(&Run::open(other.clone()).unwrap())), [rival.name]);
        }
    }
}
