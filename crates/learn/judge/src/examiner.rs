//! Simulates a design in one fault scenario on one seed, and checks the result against the requirements.

use super::arrivals::Arrivals;
use super::delivery_path::{DeliveryPath, has_broken_record};
use super::overload::OverloadTracker;
use super::playing::{ARRIVAL_TIMEOUT_US, RunningTest, TICK_US};
use super::{Cause, Design, causes, waits};
use partitura_engine::base::Micros;
use partitura_engine::trace::OutcomeCounts;
use partitura_lesson::challenge::{ViolationKind, ViolationLimits};
use partitura_run::Action;
use partitura_run::plan::link::write_action;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// The maximum number of intervals at which a fault scenario is sampled to find the cause of a delay.
const MAX_SAMPLES: u64 = 24;

/// One simulation run in the test of a design: a seed and a fault scenario.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct TestRun {
    /// The seed for all randomness in the run.
    pub seed: u64,
    /// The index of the fault scenario in its challenge.
    #[serde(rename = "trouble")]
    pub fault_scenario: usize,
}

/// The outcome of one test run of a design.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[allow(missing_docs)] // Plain data.
pub struct TestOutcome {
    pub run: TestRun,
    /// The actions applied during the run, each with its time, written as in a link.
    pub actions: Vec<(Micros, String)>,
    /// One finding for each requirement that names the fault scenario, or a single one for a follow-up question.
    pub findings: Vec<Finding>,
}

/// The result of checking one requirement in one run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The index of the requirement, or `None` for a follow-up question.
    pub demand: Option<usize>,
    /// The amount of each kind of violation that the requirement limits, as the maximum over the databases.
    pub amounts: Vec<(ViolationKind, u64)>,
    /// The worst violation that exceeds its limit. `None` if the requirement held.
    pub failure: Option<FlawReport>,
}

/// A report on a kind of violation, such as lost or late records, that exceeds its limit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FlawReport {
    /// The kind of violation.
    pub flaw: ViolationKind,
    /// The number of affected records, or for `ViolationKind::Late` the maximum latency in microseconds.
    pub amount: u64,
    /// The largest allowed `amount`, in the same unit.
    pub limit: u64,
    /// The counts of what happened to the records on the path to the database.
    #[serde(rename = "fates")]
    pub outcomes: OutcomeCounts,
    /// The outcomes of the records that are missing from the database, if that is the violation.
    pub missing: OutcomeCounts,
    /// Whether the records counted as lost are still in flight when the run ends.
    pub still_waits: bool,
    /// The cause of the violation.
    pub cause: Cause,
    /// The amount of the violation over time, sampled at the start of the run and then every quarter of a second.
    pub course: Vec<u64>,
}

/// Executes the test runs of one design. The fault scenarios of a seed share one cached, fault-free beginning.
pub struct Examiner {
    design: Design,
    healthy: Option<RunningTest>,
}

impl Examiner {
    /// Creates an examiner for `design`.
    #[must_use]
    pub fn new(design: Design) -> Self {
        Self { design, healthy: None }
    }

    /// Simulates a run to its end, and checks it against the requirements.
    ///
    /// # Errors
    /// Returns a message if the challenge has no such fault scenario, or if one of its actions is impossible in this
    /// design.
    pub fn play(&mut self, run: TestRun) -> Result<TestOutcome, String> {
        let design = &self.design;
        let challenge = &self.design.challenge;
        let fault_scenario = challenge
            .fault_scenarios
            .get(run.fault_scenario)
            .ok_or("the challenge has no such fault scenario")?;

        // All fault scenarios share a healthy beginning. The cached one fits only the seed that it was played with.
        self.healthy.take_if(|healthy| healthy.world.setup().seed != run.seed);
        let healthy = self
            .healthy
            .get_or_insert_with(|| RunningTest::healthy(design, run.seed));
        let mut playing = healthy.clone();
        let arrivals = playing.play_fault_scenario(design, fault_scenario);
        let arrivals = arrivals
            .map_err(|problem| format!("the fault scenario {} cannot be played: {problem}", fault_scenario.id))?;

        let played = FinishedRun {
            design,
            healthy,
            end: &playing,
            arrivals,
            until_us: challenge.healthy_until_us + fault_scenario.lasts_us,
        };
        let requirements = challenge.requirements_on(run.fault_scenario);
        let findings = requirements.map(|(index, requirement)| {
            played.finding(Some(index), |database| requirement.limits_for(database).cloned())
        });
        let mut findings: Vec<Finding> = findings.collect();
        // A fault scenario that no requirement names is a follow-up question. It is judged by the laxest limits of all
        // requirements.
        if findings.is_empty() {
            findings.push(played.finding(None, |database| {
                Some(challenge.laxest_limits(database, fault_scenario.takes_down(database)))
            }));
        }
        let written = |action: &Action| (action.at_us, write_action(&action.command, &design.setup.broker_ids));
        Ok(TestOutcome {
            run,
            actions: playing.actions.iter().map(written).collect(),
            findings,
        })
    }
}

/// A run that is over.
struct FinishedRun<'a> {
    design: &'a Design,
    healthy: &'a RunningTest,
    end: &'a RunningTest,
    /// The arrivals at each database, by database index.
    arrivals: Vec<Arrivals>,
    /// The end of the fault scenario.
    until_us: Micros,
}

impl FinishedRun<'_> {
    /// Checks the run against one requirement. `limits_for` returns the limits for the database at an index, if it has
    /// any.
    fn finding(&self, requirement: Option<usize>, limits_for: impl Fn(usize) -> Option<ViolationLimits>) -> Finding {
        let mut amounts = ViolationLimits::new();
        let mut excesses = Vec::new();
        // Only a poison pill can be discarded, so that limit is left out of a run without one.
        let is_possible =
            |(flaw, _): &(ViolationKind, u64)| *flaw != ViolationKind::Discarded || has_broken_record(&self.end.world);
        for (database, arrivals) in self.arrivals.iter().enumerate() {
            for (flaw, limit) in limits_for(database).into_iter().flatten().filter(is_possible) {
                let amount = arrivals.amount(flaw);
                let max = amounts.entry(flaw).or_default();
                *max = amount.max(*max);
                if amount > limit {
                    excesses.push((flaw, Reverse(amount), database, limit));
                }
            }
        }

        // The worst kind of violation sorts first, and within a kind the largest amount.
        let worst = excesses.into_iter().min();
        Finding {
            demand: requirement,
            amounts: amounts.into_iter().collect(),
            failure: worst.map(|(flaw, _, database, limit)| self.report(database, flaw, limit)),
        }
    }

    /// Describes a violation of `limit` at the database with that index, and finds its cause.
    fn report(&self, database: usize, flaw: ViolationKind, limit: u64) -> FlawReport {
        let arrivals = &self.arrivals[database];
        let now = self.end.world.now();
        let path = DeliveryPath::new(self.design, &self.design.challenge.databases[database], &self.end.world);
        let cause = causes::of(flaw, &path, self.end, arrivals);
        // If the end of the run shows no cause, the records are only delayed, and a replay must find out why.
        // For a late record it examines the longest wait, and otherwise the first affected record until now.
        let waited = || match flaw {
            ViolationKind::Late => self.cause_of_wait(&path, arrivals.longest_wait()?, limit),
            _ => self.cause_of_wait(&path, (arrivals.first(flaw)?, now), ARRIVAL_TIMEOUT_US),
        };
        let unknown = || Cause::without_hint(format!("they are held up on the way to {}", path.database.name));
        FlawReport {
            flaw,
            amount: arrivals.amount(flaw),
            limit,
            outcomes: path.outcomes(),
            missing: match flaw {
                ViolationKind::Lost => path.outcomes_of_missing(),
                _ => OutcomeCounts::default(),
            },
            still_waits: flaw == ViolationKind::Lost && cause.is_none(),
            cause: cause.or_else(waited).unwrap_or_else(unknown),
            // The amount of the violation at each tick of the run.
            course: arrivals.time_series(flaw, (0..=now).step_by(TICK_US as usize)),
        }
    }

    /// Replays the run from its fault-free beginning, to find why a record that was sent at `sent_us` waited until
    /// `at_us`. `allowed_us` is the latency that it was allowed.
    fn cause_of_wait(
        &self,
        path: &DeliveryPath,
        (sent_us, at_us): (Micros, Micros),
        allowed_us: Micros,
    ) -> Option<Cause> {
        let design = self.design;
        let start_us = self.healthy.world.now();
        // Sample the fault scenario at even intervals until the wait ends, to see what is overloaded.
        let step_us = (self.until_us - start_us)
            .div_ceil(MAX_SAMPLES)
            .next_multiple_of(2 * TICK_US);
        let moments = (0..=MAX_SAMPLES).map(|sample| start_us + sample * step_us);
        let last_us = self.until_us.min(at_us);
        let moments: Vec<Micros> = moments.take_while(|moment| *moment <= last_us).collect();
        let mut overload = OverloadTracker::default();
        (self.healthy).replay(self.end, &moments, |world| {
            overload.sample(design, path.database, world);
        });

        // What holds the record up shows best halfway through its wait. A replay cannot go back before its start.
        let halfway_us = sent_us.midpoint(at_us).max(start_us);
        let middle = (self.healthy).replay(self.end, &[halfway_us], |_| ());
        let has_crashed = path.groups.iter().any(|focus| self.end.has_restarted(focus.group));
        waits::cause(
            &DeliveryPath::new(design, path.database, &middle),
            overload,
            allowed_us,
            has_crashed,
        )
    }
}
