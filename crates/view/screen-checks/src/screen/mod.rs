//! Compares the numbers that a user sees with an independent count.
//!
//! `events` and `logs` count from the trace and the brokers' logs, without the engine's metrics or the run's
//! projections, and `compare` holds each surface against them.

mod compare;
mod events;
mod lags;
mod logs;
mod report;

pub use report::{Report, Reporter};

use compare::Comparison;
pub(super) use events::EventCounts;
pub(super) use lags::{recount_waiting, removed_after_fetch};
pub(super) use logs::{TopicBacklog, has_other_writers, read as read_backlogs};
use partitura_engine::base::Micros;
use partitura_engine::sim::Selection;
use partitura_invariants::storm::REMOVALS_TOPIC;
use partitura_invariants::{Coverage, Storm};
use partitura_lesson::Scenario;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;
use partitura_run::{Plan, Run};
use std::rc::Rc;

/// How far the run advances at a time. The trace must still have all events of such a step.
const STEP_US: Micros = 170_000;
/// The number of steps between two comparisons. Their interval is no multiple of a usual timer.
const STEPS_PER_COMPARISON: u64 = 9;
/// How long a storm is watched after its faults have ended. This includes a redrive.
const CALM_US: Micros = 16_000_000;

/// The result of checking one scenario.
pub struct Checked {
    /// The run at its end.
    pub playback: Playback,
    /// How often each number was compared.
    pub coverage: Coverage,
    /// The first mismatch of each number.
    pub mismatches: Vec<String>,
}

/// Plays a storm, and compares the numbers of its main topic, and of its topic with removals.
pub fn check_storm(storm: &Storm, reporter: Reporter) -> Checked {
    let scenario = Scenario {
        until_us: storm.calm_us + CALM_US,
        ..storm.scenario(None)
    };
    let of_removals = check_topic_of_removals(&scenario, reporter);
    let mut checked = check(scenario, reporter);
    if let Some(of_removals) = of_removals {
        checked.coverage.extend(of_removals.coverage);
        checked.mismatches.extend(of_removals.mismatches);
    }
    checked
}

/// Plays the scenario in small steps, counts its events independently, and regularly compares the counts with the
/// numbers on the screen.
pub fn check(scenario: Scenario, reporter: Reporter) -> Checked {
    check_shown(open(scenario), reporter, Comparison::compare)
}

/// Compares the lags of the topic that is compacted, cut and deleted, if the storm has one.
fn check_topic_of_removals(scenario: &Scenario, reporter: Reporter) -> Option<Checked> {
    scenario.setup.find_topic(REMOVALS_TOPIC)?;
    let mut playback = open(scenario.clone());
    playback.execute(Intent::Show(Selection {
        topic: Some(REMOVALS_TOPIC.to_owned()),
        group: None,
    }));
    finish_seek(&mut playback);
    Some(check_shown(playback, reporter, Comparison::compare_lags))
}

fn check_shown(
    mut playback: Playback,
    reporter: Reporter,
    compare: fn(&mut Comparison, &Playback, &Report, &EventCounts),
) -> Checked {
    let steps = playback.run().scenario().until_us / STEP_US;
    let mut events = EventCounts::default();
    let mut comparison = Comparison::default();

    for step in 1..=steps {
        playback.execute(Intent::GoTo(step * STEP_US));
        finish_seek(&mut playback);
        events.catch_up(playback.run().focus());
        if step % STEPS_PER_COMPARISON == 0 {
            compare(&mut comparison, &playback, &reporter(playback.run().focus()), &events);
        }
    }
    Checked {
        playback,
        coverage: comparison.coverage,
        mismatches: comparison.mismatches,
    }
}

/// Opens the scenario as the page does, and shows the first group that has retry topics or a DLQ, if there is one.
pub fn open(scenario: Scenario) -> Playback {
    let groups = &scenario.setup.groups;
    let group = groups.iter().find(|group| group.application.forwards_records());
    let selection = Selection {
        topic: None,
        group: group.map(|group| group.name().to_owned()),
    };

    let run = Run::open(Plan::new(Rc::new(scenario))).expect("invariant storm-is-within-the-settings");
    let mut playback = Playback::at(run, None, Some(0)).without_scouts();
    playback.execute(Intent::Show(selection));
    finish_seek(&mut playback);
    playback
}

/// Plays until the playback is at the moment that it seeks.
pub fn finish_seek(playback: &mut Playback) {
    while playback.seek().is_some() {
        playback.frame(0, || true);
    }
}
