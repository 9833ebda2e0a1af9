//! `partitura storm --screen`: runs the checks of `partitura-screen-checks` on a storm, and on the report of `run`.

#[cfg(test)]
mod tests;

use super::differences::outcome;
use crate::run::summary::Topic;
use partitura_engine::sim::Focus;
use partitura_invariants::Storm;
use partitura_invariants::storm::StormOutcome;
use partitura_screen_checks::screen::{Report, check_storm};
use partitura_screen_checks::stage;

/// Plays a storm, and reports wrong numbers as a violation of `screen-matches-logs`. Then presses random buttons on the
/// stage, and reports a false sentence as a violation of `headline-is-true`.
pub(super) fn play(storm: &Storm) -> StormOutcome {
    let checked = check_storm(storm, report);
    let world = checked.playback.run().world();
    let problem = (!checked.mismatches.is_empty()).then(|| checked.mismatches.join("\n"));
    let mut coverage = checked.coverage;
    let mut result = outcome(storm, world, "screen-matches-logs", problem);
    if result.violation.is_none() {
        // The stage is checked on a run of its own: a lesson or the free mode, which the storm's seed chooses.
        match stage::play(storm.calm_setup.seed) {
            Ok(of_stage) => coverage.extend(of_stage),
            Err(problem) => result = outcome(storm, world, "headline-is-true", Some(problem)),
        }
    }
    StormOutcome { coverage, ..result }
}

fn report(focus: Focus) -> Report {
    let Topic {
        partitions, outcome, ..
    } = Topic::of(focus);
    Report {
        lags: partitions.iter().map(|partition| partition.lag).collect(),
        dead_letters: outcome.outcomes.dead_letters,
        skipped: outcome.skipped,
        has_overdue_retries: !outcome.overdue_retries.is_empty(),
        groups: outcome
            .groups
            .into_iter()
            .map(|group| (group.group, group.balance))
            .collect(),
    }
}
