//! Plays a design in one fault scenario, on one seed, and holds what came of it against the demands.

use super::arrivals::Arrivals;
use super::overload::Overload;
use super::playing::{PATIENCE_US, Playing, TICK_US};
use super::way::{Way, has_broken_record};
use super::{Cause, Design, causes, waits};
use partitura_engine::base::Micros;
use partitura_engine::trace::OutcomeCounts;
use partitura_lesson::challenge::{Flaw, FlawLimits};
use partitura_run::Action;
use partitura_run::link::write_action;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// How often the search for the cause of a wait looks at a fault scenario, at most.
const LOOKS: u64 = 24;

/// One run of an examination.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct TestRun {
    /// All chance comes from it.
    pub seed: u64,
    /// The place of the fault scenario in its challenge.
    #[serde(rename = "trouble")]
    pub fault_scenario: usize,
}

/// What came of a run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TestOutcome {
    /// The run.
    pub run: TestRun,
    /// What happened to the design, as the actions of a link.
    pub actions: Vec<(Micros, String)>,
    /// One for each demand that names the fault scenario, or one for a follow-up question.
    pub findings: Vec<Finding>,
}

/// How one demand has fared in one run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The place of the demand; `None` for a follow-up question.
    pub demand: Option<usize>,
    /// The amount of each flaw that it limits, in the database that has the most.
    pub amounts: Vec<(Flaw, u64)>,
    /// The worst flaw that is above its limit.
    pub failure: Option<FlawReport>,
}

/// A flaw that is above its limit.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct FlawReport {
    /// The flaw's kind.
    pub flaw: Flaw,
    /// A number of records, or microseconds.
    pub amount: u64,
    /// The most that was allowed.
    pub limit: u64,
    /// What became of the records on the way to the database.
    #[serde(rename = "fates")]
    pub outcomes: OutcomeCounts,
    /// Whether the lost records are still on their way when the run ends.
    pub still_waits: bool,
    /// Why it is there.
    pub cause: Cause,
    /// The flaw's amount at the start of the run, and after each quarter of a second.
    pub course: Vec<u64>,
}

/// Plays the runs of one design. The fault scenarios of a seed share its healthy beginning.
pub struct Examiner {
    design: Design,
    healthy: Option<Playing>,
}

impl Examiner {
    /// An examiner that has played nothing yet.
    #[must_use]
    pub fn new(design: Design) -> Self {
        Self { design, healthy: None }
    }

    /// Plays a run to its end.
    ///
    /// # Errors
    /// A message if the challenge has no such fault scenario, or if one of its actions is impossible in this design.
    pub fn play(&mut self, run: TestRun) -> Result<TestOutcome, String> {
        let (design, challenge) = (&self.design, &self.design.challenge);
        let fault_scenario = challenge
            .fault_scenarios
            .get(run.fault_scenario)
            .ok_or("the challenge has no such trouble")?;
        self.healthy.take_if(|healthy| healthy.world.setup().seed != run.seed);
        let healthy = self.healthy.get_or_insert_with(|| Playing::healthy(design, run.seed));
        let mut playing = healthy.clone();
        let arrivals = playing.play_fault_scenario(design, fault_scenario);
        let arrivals =
            arrivals.map_err(|problem| format!("the trouble {} cannot be played: {problem}", fault_scenario.id))?;
        let played = FinishedRun {
            design,
            healthy,
            end: &playing,
            arrivals,
            until_us: challenge.healthy_until_us + fault_scenario.lasts_us,
        };
        let demands = challenge.demands_on(run.fault_scenario);
        let findings =
            demands.map(|(place, demand)| played.finding(Some(place), |one| demand.limits_for(one).cloned()));
        let mut findings: Vec<Finding> = findings.collect();
        if findings.is_empty() {
            findings.push(played.finding(None, |one| {
                Some(challenge.laxest_limits(one, fault_scenario.takes_down(one)))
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
    healthy: &'a Playing,
    end: &'a Playing,
    /// By database.
    arrivals: Vec<Arrivals>,
    /// The end of the fault scenario.
    until_us: Micros,
}

impl FinishedRun<'_> {
    /// `limits_for` gives the limits for the database at a place, if it has any.
    fn finding(&self, demand: Option<usize>, limits_for: impl Fn(usize) -> Option<FlawLimits>) -> Finding {
        let (mut amounts, mut excesses) = (FlawLimits::new(), Vec::new());
        let can_be = |(flaw, _): &(Flaw, u64)| *flaw != Flaw::Discarded || has_broken_record(&self.end.world);
        for (database, arrivals) in self.arrivals.iter().enumerate() {
            for (flaw, limit) in limits_for(database).into_iter().flatten().filter(can_be) {
                let (amount, most) = (arrivals.amount(flaw), amounts.entry(flaw).or_default());
                *most = amount.max(*most);
                excesses.extend((amount > limit).then_some((flaw, Reverse(amount), database, limit)));
            }
        }
        let worst = excesses.into_iter().min();
        Finding {
            demand,
            amounts: amounts.into_iter().collect(),
            failure: worst.map(|(flaw, _, database, limit)| self.report(database, flaw, limit)),
        }
    }

    fn report(&self, database: usize, flaw: Flaw, limit: u64) -> FlawReport {
        let (arrivals, now) = (&self.arrivals[database], self.end.world.now());
        let way = Way::new(self.design, &self.design.challenge.databases[database], &self.end.world);
        let cause = causes::of(flaw, &way, self.end, arrivals);
        let waited = || match flaw {
            Flaw::Late => self.cause_of_wait(&way, arrivals.longest_wait()?, limit),
            _ => self.cause_of_wait(&way, (arrivals.first(flaw)?, now), PATIENCE_US),
        };
        let unknown = || Cause::without_hint(format!("they are held up on the way to {}", way.database.name));
        FlawReport {
            flaw,
            amount: arrivals.amount(flaw),
            limit,
            outcomes: way.outcomes(),
            still_waits: flaw == Flaw::Lost && cause.is_none(),
            cause: cause.or_else(waited).unwrap_or_else(unknown),
            course: arrivals.course(flaw, (0..=now).step_by(TICK_US as usize)),
        }
    }

    /// Why a record has waited between these moments.
    fn cause_of_wait(&self, way: &Way, (sent_us, at_us): (Micros, Micros), allowed_us: Micros) -> Option<Cause> {
        let (design, start_us) = (self.design, self.healthy.world.now());
        let step_us = (self.until_us - start_us).div_ceil(LOOKS).next_multiple_of(2 * TICK_US);
        let moments = (0..=LOOKS).map(|look| start_us + look * step_us);
        let last_us = self.until_us.min(at_us);
        let moments: Vec<Micros> = moments.take_while(|moment| *moment <= last_us).collect();
        let mut overload = Overload::default();
        (self.healthy).replay(self.end, &moments, |world| overload.look(design, way.database, world));
        let middle = (self.healthy).replay(self.end, &[sent_us.midpoint(at_us).max(start_us)], |_| ());
        let has_crashed = way.groups.iter().any(|focus| self.end.has_restarted(focus.group));
        waits::cause(
            &Way::new(design, way.database, &middle),
            overload,
            allowed_us,
            has_crashed,
        )
    }
}
