//! A run of a fault scenario, for a person to watch.

use super::playing::TICK_US;
use super::{Finding, FlawReport, TestOutcome};
use partitura_engine::base::Micros;
use partitura_lesson::challenge::Challenge;
use partitura_run::link::read_action;
use partitura_run::{Action, Plan};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// A replay shows this long before each event, and this long after it.
const LEAD_US: Micros = 1_000_000;
const TRAIL_US: Micros = 2_000_000;
/// A shorter wait is played.
const MIN_SKIP_US: Micros = 3_000_000;

/// A run of a fault scenario, to watch.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replay {
    /// The title of its fault scenario.
    pub title: String,
    /// The title of the challenge's requirement that the replay tests. `None` for an interviewer's follow-up question.
    pub demand: Option<String>,
    /// Where to begin to watch.
    pub from_us: Micros,
    /// What goes wrong, if anything does.
    pub report: Option<FlawReport>,
    seed: u64,
    actions: Vec<(Micros, String)>,
}

impl Replay {
    pub(super) fn new(challenge: &Challenge, outcome: &TestOutcome, finding: &Finding) -> Self {
        Self {
            title: challenge.fault_scenarios[outcome.run.fault_scenario].title.clone(),
            demand: finding.demand.map(|index| challenge.demands[index].title.clone()),
            from_us: challenge.healthy_until_us - LEAD_US,
            report: finding.failure.clone(),
            seed: outcome.run.seed,
            actions: outcome.actions.clone(),
        }
    }

    /// The plan that plays it. `design` is the plan that was tested.
    ///
    /// # Errors
    /// A message if an action cannot be read.
    pub fn plan(&self, design: &Plan) -> Result<Plan, String> {
        let (mut plan, ids) = (design.only_settings(), design.setup()?.broker_ids);
        plan.seed = self.seed;
        for (at_us, text) in &self.actions {
            let command = read_action(text, &ids)?;
            plan.insert(plan.actions.len(), Action { at_us: *at_us, command })?;
        }
        Ok(plan)
    }

    /// The amount of the flaw at a moment of the run.
    #[must_use]
    pub fn amount_at(&self, now: Micros) -> u64 {
        let course = self.report.as_ref().map_or(&[][..], |report| &report.course);
        course
            .get((now / TICK_US) as usize)
            .or(course.last())
            .copied()
            .unwrap_or(0)
    }

    /// The spans of virtual time in which the run only waits, in ascending order. They lie between its actions, and
    /// before the moment at which its flaw passes the limit.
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
