//! Plays a design in one trouble, on one seed.

use super::arrivals::Arrivals;
use super::cast::Cast;
use super::tally::Tally;
use super::{Design, causes, waits};
use crate::link::write_action;
use crate::{Action, Plan};
use partitura_engine::base::{Micros, NodeId};
use partitura_engine::setup::check_nodes;
use partitura_engine::sim::{Command, ProcessState, World};
use partitura_engine::trace::ProcessFault;
use partitura_lesson::challenge::{ChallengeTrouble, DemandTest, Flaw, FlawLimits};
use serde::{Deserialize, Serialize};

/// How often the run looks for consumers that have crashed, and the time between two points of a course.
pub(super) const TICK_US: Micros = 250_000;
/// A consumer that has crashed starts again after this time, as its supervisor would see to.
const RESTART_US: Micros = 2_000_000;
/// A record that has not arrived this long after the trouble is lost. It is more than `delivery.timeout.ms`.
const PATIENCE_US: Micros = 130_000_000;
/// The run goes on for this long after the last record has arrived, because a repeat may follow it.
const AFTERMATH_US: Micros = 2_000_000;
/// Inputs between two looks at the events, of which the trace keeps only the last.
const SLICE: u32 = 256;

/// One run of an examination.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct TroubleRun {
    /// All chance comes from it.
    pub seed: u64,
    /// The place of the trouble in its challenge.
    pub trouble: usize,
}

/// What came of a run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct TroubleOutcome {
    /// The run.
    pub run: TroubleRun,
    /// What happened to the design, as the actions of a link.
    pub actions: Vec<(Micros, String)>,
    /// One for each demand that names the trouble, or one for a follow-up question.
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
    /// Its kind.
    pub flaw: Flaw,
    /// A number of records, or microseconds.
    pub amount: u64,
    /// The most that was allowed.
    pub limit: u64,
    /// Its cause, without a capital or a full stop.
    pub cause: String,
    /// Its amount at the start of the run, and after each quarter of a second.
    pub course: Vec<u64>,
}

/// Plays the runs of one design. The troubles of a seed share its healthy beginning.
pub struct Examiner {
    design: Design,
    healthy: Option<Playing>,
}

/// A run in progress.
#[derive(Clone)]
pub(super) struct Playing {
    pub(super) world: World,
    pub(super) tally: Tally,
    actions: Vec<Action>,
    /// The consumers that have crashed, each with the time of its next start.
    restarts: Vec<(u8, Micros)>,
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
    /// A message if the challenge has no such trouble, or if one of its actions is impossible in this design.
    pub fn play(&mut self, run: TroubleRun) -> Result<TroubleOutcome, String> {
        let (design, challenge) = (&self.design, &self.design.challenge);
        let trouble = challenge
            .troubles
            .get(run.trouble)
            .ok_or("the challenge has no such trouble")?;
        self.healthy.take_if(|healthy| healthy.world.setup().seed != run.seed);
        let healthy = self.healthy.get_or_insert_with(|| Playing::healthy(design, run.seed));
        let mut playing = healthy.clone();
        let arrivals = playing.play_trouble(design, trouble);
        let arrivals = arrivals.map_err(|problem| format!("the trouble {} cannot be played: {problem}", trouble.id))?;
        let end_us = challenge.healthy_until_us + trouble.lasts_us;
        let report = |database: usize, flaw: Flaw, limit: u64| {
            let (own, database) = (&arrivals[database], &challenge.databases[database]);
            // The end of the run no longer shows why a record had to wait.
            let wait = own.longest_wait().filter(|_| flaw == Flaw::Late);
            let wait = wait.or(own.first(Flaw::Lost).map(|sent_us| (sent_us, playing.world.now())));
            let waited = || {
                let (sent_us, at_us) = wait?;
                let moment = sent_us.midpoint(at_us).min(end_us.max(sent_us + 2 * TICK_US));
                waits::cause(design, database, &healthy.replayed(&playing.actions, moment))
            };
            let cause = causes::of(flaw, design, database, (&playing, own)).or_else(waited);
            FlawReport {
                flaw,
                amount: own.amount(flaw),
                limit,
                cause: cause.unwrap_or_else(|| format!("{} is written too slowly", database.name)),
                course: own.course(flaw, (0..=playing.world.now()).step_by(TICK_US as usize)),
            }
        };
        let find = |demand: Option<usize>, database: Option<usize>, limits: &FlawLimits| {
            let worst = |flaw: Flaw| {
                let places = (0..arrivals.len()).filter(|place| database.is_none_or(|own| own == *place));
                let amounts = places.rev().map(|place| (arrivals[place].amount(flaw), place));
                amounts.max_by_key(|(amount, _)| *amount).unwrap_or_default()
            };
            let failed = limits.iter().find(|(flaw, limit)| worst(**flaw).0 > **limit);
            Finding {
                demand,
                amounts: limits.keys().map(|flaw| (*flaw, worst(*flaw).0)).collect(),
                failure: failed.map(|(flaw, limit)| report(worst(*flaw).1, *flaw, *limit)),
            }
        };
        let demands = challenge.demands_on(run.trouble);
        let findings = demands.filter_map(|(place, demand)| match &demand.test {
            DemandTest::Played { database, limits, .. } => Some(find(Some(place), *database, limits)),
            DemandTest::Cost(_) => None,
        });
        let mut findings: Vec<Finding> = findings.collect();
        if findings.is_empty() {
            findings.push(find(None, None, &challenge.laxest_limits()));
        }
        let written = |action: &Action| (action.at_us, write_action(&action.command, &design.setup.broker_ids));
        Ok(TroubleOutcome {
            run,
            actions: playing.actions.iter().map(written).collect(),
            findings,
        })
    }
}

impl Playing {
    fn healthy(design: &Design, seed: u64) -> Self {
        let mut setup = design.setup.clone();
        setup.seed = seed;
        let mut playing = Self {
            world: World::new(&setup),
            tally: Tally::new(design),
            actions: Vec::new(),
            restarts: Vec::new(),
        };
        playing.run_until(design.challenge.healthy_until_us);
        playing.world = playing.world.keyframe();
        playing
    }

    /// The run of these actions at a moment, which is not earlier than this one.
    fn replayed(&self, actions: &[Action], moment: Micros) -> World {
        let mut world = self.world.clone();
        for action in actions.iter().filter(|action| action.at_us <= moment) {
            world.run_until(action.at_us);
            world.command(&action.command);
        }
        world.run_until(moment);
        world
    }

    /// Plays the trouble, and then waits for its records. Returns what has reached each database.
    fn play_trouble(&mut self, design: &Design, trouble: &ChallengeTrouble) -> Result<Vec<Arrivals>, String> {
        let start_us = self.world.now();
        let cast = Cast::new(design, &self.world, &self.tally);
        for step in &trouble.steps {
            self.advance(start_us + step.at_us);
            for command in cast.commands_of(step, design)? {
                match (check_nodes(&command, &design.setup), &command) {
                    (Ok(()), _) => self.act(command),
                    // A design without Connect is spared its crash.
                    (Err(_), Command::Process { node, .. }) if matches!(node, NodeId::System(_)) => {}
                    (Err(problem), _) => return Err(problem.message),
                }
            }
        }
        let end_us = start_us + trouble.lasts_us;
        self.advance(end_us);
        let workload = &design.setup.topics[design.source()].workload;
        if design.challenge.window_us() > 0 {
            // Only later records close a window, and late ones are still to come.
            self.advance(end_us + if workload.late_percent > 0 { workload.late_us } else { 0 });
        } else if design.setup.systems.service_topic.is_empty() {
            self.act(design.setup.addressed(Command::Rate(0), design.source()));
        } else {
            self.act(Command::ServiceRate(0));
        }
        let (mut pause_us, give_up_us) = (2 * TICK_US, self.world.now() + PATIENCE_US);
        let is_complete = |arrivals: &Arrivals| arrivals.amount(Flaw::Lost) == 0;
        while self.world.now() < give_up_us && !self.arrivals(design, end_us).iter().all(is_complete) {
            self.advance(give_up_us.min(self.world.now() + pause_us));
            pause_us += pause_us / 2;
        }
        self.advance(self.world.now() + AFTERMATH_US);
        Ok(self.arrivals(design, end_us))
    }

    fn arrivals(&self, design: &Design, end_us: Micros) -> Vec<Arrivals> {
        let databases = design.challenge.databases.iter().enumerate();
        let arrivals = databases.map(|(place, database)| {
            let dedup = (design.writer_of(database)).is_some_and(|group| design.setup.groups[group].downstream.dedup);
            Arrivals::new(&self.tally, place, database.needs, dedup, end_us)
        });
        arrivals.collect()
    }

    fn act(&mut self, command: Command) {
        self.world.command(&command);
        self.tally.absorb(&self.world);
        let at_us = self.world.now();
        self.actions.push(Action { at_us, command });
    }

    /// Plays up to a moment, and starts the consumers again that crash on the way.
    fn advance(&mut self, until_us: Micros) {
        while self.world.now() < until_us {
            let now = until_us.min((self.world.now() / TICK_US + 1) * TICK_US);
            self.run_until(now);
            for number in (1..=u8::MAX).take(self.world.consumer_count()) {
                let node = NodeId::Consumer(number);
                // A link has room for only this many actions.
                let has_room = self.actions.len() < Plan::MOST_ACTIONS / 2;
                let is_known = self.restarts.iter().any(|(other, _)| *other == number);
                if self.world.process_of(node) == Some(ProcessState::Crashed) && has_room && !is_known {
                    self.restarts.push((number, now + RESTART_US));
                }
            }
            let due: Vec<_> = self.restarts.extract_if(.., |(_, at_us)| *at_us <= now).collect();
            for (number, _) in due {
                self.act(Command::Process {
                    node: NodeId::Consumer(number),
                    fault: ProcessFault::Start,
                });
            }
        }
    }

    fn run_until(&mut self, moment: Micros) {
        loop {
            let is_there = self.world.run_some(moment, SLICE);
            self.tally.absorb(&self.world);
            if is_there {
                return;
            }
        }
    }
}
