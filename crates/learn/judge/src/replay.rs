//! A run of a fault scenario, for a person to watch.

use super::playing::TICK_US;
use super::{Finding, FlawReport, TestOutcome};
use partitura_engine::base::Micros;
use partitura_lesson::challenge::Challenge;
use partitura_run::plan::link::read_action;
use partitura_run::{Action, Plan};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// The time that a replay shows before each event.
const LEAD_US: Micros = 1_000_000;
/// The time that a replay shows after each event.
const TRAIL_US: Micros = 2_000_000;
/// The shortest idle period that a replay skips.
const MIN_SKIP_US: Micros = 3_000_000;

/// A test run of a fault scenario, for a person to watch.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replay {
    /// The title of its fault scenario.
    pub title: String,
    /// The title of the challenge's requirement that the replay tests. `None` for an interviewer's follow-up question.
    pub demand: Option<String>,
    /// The simulated time at which the replay starts.
    pub from_us: Micros,
    /// The violation that the run shows, if any.
    pub report: Option<FlawReport>,
    seed: u64,
    actions: Vec<(Micros, String)>,
}

impl Replay {
    pub(super) fn new(challenge: &Challenge, outcome: &TestOutcome, finding: &Finding) -> Self {
        Self {
            title: challenge.fault_scenarios[outcome.run.fault_scenario].title.clone(),
            demand: finding.demand.map(|index| challenge.requirements[index].title.clone()),
            from_us: challenge.healthy_until_us - LEAD_US,
            report: finding.failure.clone(),
            seed: outcome.run.seed,
            actions: outcome.actions.clone(),
        }
    }

    /// Builds the plan that reproduces the run. `design` is the plan that was tested.
    ///
    /// # Errors
    /// Returns a message if an action cannot be parsed.
    pub fn plan(&self, design: &Plan) -> Result<Plan, String> {
        let mut plan = design.only_settings();
        let ids = design.setup()?.broker_ids;
        plan.seed = self.seed;
        for (at_us, text) in &self.actions {
            let command = read_action(text, &ids)?;
            plan.insert(plan.actions.len(), Action::new(*at_us, command))?;
        }
        Ok(plan)
    }

    /// Returns the amount of the violation at `now`: a number of records, or microseconds for `ViolationKind::Late`.
    /// Returns 0 if the run has no violation.
    #[must_use]
    pub fn amount_at(&self, now: Micros) -> u64 {
        let course = self.report.as_ref().map_or(&[][..], |report| &report.course);
        course
            .get((now / TICK_US) as usize)
            .or(course.last())
            .copied()
            .unwrap_or(0)
    }

    /// Returns the idle periods that the replay can skip, in ascending order. They are between its actions, and before
    /// its violation exceeds the limit.
    #[must_use]
    pub fn waits(&self) -> Vec<Range<Micros>> {
        let failure_us = self.report.as_ref().and_then(|report| {
            let tick = report.course.iter().position(|amount| *amount > report.limit)?;
            Some(tick as u64 * TICK_US)
        });
        let actions = self.actions.iter().map(|(at_us, _)| *at_us);
        let before = actions.filter(|at_us| failure_us.is_none_or(|failure_us| *at_us < failure_us));
        let events: Vec<Micros> = [self.from_us].into_iter().chain(before).chain(failure_us).collect();
        let waits = events
            .windows(2)
            .map(|pair| pair[0] + TRAIL_US..pair[1].saturating_sub(LEAD_US));
        waits.filter(|wait| wait.end >= wait.start + MIN_SKIP_US).collect()
    }
}
