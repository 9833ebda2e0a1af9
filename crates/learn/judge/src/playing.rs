//! One run of a design: its fault-free beginning, a fault scenario, and the wait for the last records.

use super::Design;
use super::arrivals::Arrivals;
use super::deliveries::Deliveries;
use super::delivery_path::{members_and_consumers, read};
use super::fault_targets::FaultTargets;
use partitura_engine::base::{GroupIndex, Micros, NodeId};
use partitura_engine::command::ProcessFault;
use partitura_engine::observe::Metric;
use partitura_engine::setup::{Scope, check_nodes};
use partitura_engine::sim::{Command, ProcessState, World};
use partitura_lesson::challenge::{FaultAction, FaultScenario, FaultStep, ViolationKind};
use partitura_run::{Action, Plan};

/// The interval at which the run checks for crashed consumers, and at which violations are sampled.
pub(super) const TICK_US: Micros = 250_000;
/// The delay after which a crashed consumer is restarted, as its supervisor would do.
const RESTART_US: Micros = 2_000_000;
/// A record that has not arrived this long after the fault scenario counts as lost. It is more than
/// `delivery.timeout.ms`.
pub(super) const ARRIVAL_TIMEOUT_US: Micros = 130_000_000;
/// The time for which the run continues after the last record has arrived, plus one database write, because a duplicate
/// may follow.
const AFTERMATH_US: Micros = 2_000_000;
/// The number of simulation inputs handled between two reads of the trace, which keeps only the latest events.
const SLICE: u32 = 256;

/// A test run of a design in progress.
#[derive(Clone)]
pub(super) struct RunningTest {
    pub(super) world: World,
    pub(super) deliveries: Deliveries,
    pub(super) actions: Vec<Action>,
    /// The consumers that have crashed, each with the time of its next start.
    restarts: Vec<(u8, Micros)>,
}

impl RunningTest {
    /// Simulates the design without faults, up to the time at which the fault scenarios begin.
    pub(super) fn healthy(design: &Design, seed: u64) -> Self {
        let mut setup = design.setup.clone();
        setup.seed = seed;
        let mut playing = Self {
            world: World::new(&setup),
            deliveries: Deliveries::new(design),
            actions: Vec::new(),
            restarts: Vec::new(),
        };
        playing.run_until(design.challenge.healthy_until_us);
        playing.world = playing.world.keyframe();
        playing
    }

    /// Replays the actions of the run `later` from this state, and calls `look` at each of the ascending times
    /// `moments`. Returns the world at the last one.
    pub(super) fn replay(&self, later: &Self, moments: &[Micros], mut look: impl FnMut(&World)) -> World {
        let mut world = self.world.clone();
        let mut actions = later.actions[self.actions.len()..].iter().peekable();
        for &moment in moments {
            while let Some(action) = actions.next_if(|action| action.at_us <= moment) {
                world.run_until(action.at_us);
                world.command(&action.command);
            }
            world.run_until(moment);
            look(&world);
        }
        world
    }

    /// Whether a consumer of that group has crashed, and has started again.
    pub(super) fn has_restarted(&self, group: GroupIndex) -> bool {
        self.actions.iter().any(|action| match action.command {
            Command::Process {
                node,
                fault: ProcessFault::Start,
            } => self.world.application_of(node) == Some(group),
            _ => false,
        })
    }

    /// Plays the fault scenario, and then waits for its records. Returns what has reached each database.
    pub(super) fn play_fault_scenario(
        &mut self,
        design: &Design,
        fault_scenario: &FaultScenario,
    ) -> Result<Vec<Arrivals>, String> {
        let start_us = self.world.now();
        let targets = FaultTargets::new(design, &self.world, &self.deliveries);

        // An extended fault delays all later steps by its extension. Of steps at the same time, the longest counts.
        let mut delay_us = 0;
        // The time of the latest step and its extension, which joins the delay once a later step comes.
        let mut pending_extension = None;
        // The steps of `ending` restore the settings that the fault scenario has changed.
        for step in fault_scenario.steps.iter().chain(&ending(design, fault_scenario)) {
            if let Some((_, longer_us)) = pending_extension.take_if(|(at_us, _)| *at_us < step.at_us) {
                delay_us += longer_us;
            }
            let extension_us = FaultTargets::extension_us(step, fault_scenario, design);
            pending_extension = pending_extension.max(Some((step.at_us, extension_us)));
            self.advance(start_us + delay_us + step.at_us);
            for command in targets.commands_of(step, design, &self.world)? {
                match (check_nodes(&command, &design.setup), &command) {
                    (Ok(()), _) => self.act(command),
                    // A design without Kafka Connect skips the crash of Connect.
                    (
                        Err(_),
                        Command::Process {
                            node: NodeId::System(_),
                            ..
                        },
                    ) => {}
                    (Err(problem), _) => return Err(problem.message),
                }
            }
        }

        let end_us = start_us + delay_us + fault_scenario.lasts_us;
        self.advance(end_us);
        let workload = &design.setup.topics[design.source()].workload;
        if design.challenge.window_us() > 0 {
            // Keep the workload running: only later records close a window, and late ones are still to come.
            self.advance(end_us + if workload.late_percent > 0 { workload.late_us } else { 0 });
        } else if design.setup.systems.service_topic.is_empty() {
            // Stop the workload, so that the records in flight can all arrive.
            self.act(design.setup.addressed(Command::Rate(0), design.source().0));
        } else {
            // The same, if the source is a service.
            self.act(Command::ServiceRate(0));
        }
        self.wait_for_records(design, end_us);
        Ok(self.arrivals(design, end_us))
    }

    /// Simulates until all records have arrived and the groups have recovered, or until [`ARRIVAL_TIMEOUT_US`] is over.
    /// `end_us` is the end of the fault scenario.
    fn wait_for_records(&mut self, design: &Design, end_us: Micros) {
        let mut pause_us = 2 * TICK_US;
        let give_up_us = self.world.now() + ARRIVAL_TIMEOUT_US;
        let is_complete = |arrivals: &Arrivals| arrivals.amount(ViolationKind::Lost) == 0;
        while self.world.now() < give_up_us {
            if self.has_recovered(design) && self.arrivals(design, end_us).iter().all(is_complete) {
                break;
            }
            self.advance(give_up_us.min(self.world.now() + pause_us));
            // Each check goes through all records, so check less and less often.
            pause_us += pause_us / 2;
        }

        // A duplicate may still follow, so go on for a moment, and for the slowest write to a database.
        let writes = design.challenge.databases.iter().map(|one| one.write_us + one.dedup_us);
        self.advance(self.world.now() + AFTERMATH_US + writes.max().unwrap_or(0));
    }

    /// Whether the groups have recovered from their crashes. Until then, a duplicate can still arrive although no
    /// record is missing.
    fn has_recovered(&self, design: &Design) -> bool {
        let groups = design.setup.group_indexes().filter(|group| self.has_restarted(*group));
        let mut groups = groups.map(|group| self.world.on(design.setup.topics_of(group)[0], group));
        self.restarts.is_empty()
            && groups.all(|focus| {
                let (members, consumers) = members_and_consumers(focus);
                members == consumers && read(focus, Metric::GROUP_STABLE) > 0
            })
    }

    fn arrivals(&self, design: &Design, end_us: Micros) -> Vec<Arrivals> {
        let databases = design.challenge.databases.iter().enumerate();
        let arrivals = databases.map(|(index, database)| {
            let dedup = (design.writer_of(database)).is_some_and(|group| design.setup.groups[group].downstream.dedup);
            let mut arrivals = Arrivals::new(&self.deliveries, index, database.needs, dedup, end_us);
            for (at_us, group) in &self.deliveries.discarded {
                if design.groups_to(database).contains(group) {
                    arrivals.note(ViolationKind::Discarded, *at_us, 1);
                }
            }
            arrivals
        });
        arrivals.collect()
    }

    fn act(&mut self, command: Command) {
        self.world.command(&command);
        self.deliveries.absorb(&self.world);
        let at_us = self.world.now();
        self.actions.push(Action::new(at_us, command));
    }

    /// Simulates up to `until_us`, restarting the consumers that crash on the way.
    fn advance(&mut self, until_us: Micros) {
        while self.world.now() < until_us {
            let next_tick_us = (self.world.now() / TICK_US + 1) * TICK_US;
            let now = until_us.min(next_tick_us);
            self.run_until(now);
            for number in (1..=u8::MAX).take(self.world.consumer_count()) {
                let node = NodeId::Consumer(number);
                // The run must fit into a link, which holds a limited number of actions. Restarts stop at half of that.
                let has_capacity = self.actions.len() < Plan::MAX_ACTIONS / 2;
                let is_scheduled = self.restarts.iter().any(|(other, _)| *other == number);
                if self.world.process_of(node) == Some(ProcessState::Crashed) && has_capacity && !is_scheduled {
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
            let has_arrived = self.world.run_some(moment, SLICE);
            self.deliveries.absorb(&self.world);
            if has_arrived {
                return;
            }
        }
    }
}

/// Returns the steps that restore the settings that a fault scenario has changed, so that it ends on time.
fn ending(design: &Design, fault_scenario: &FaultScenario) -> Vec<FaultStep> {
    let mut ending: Vec<FaultStep> = Vec::new();
    for step in &fault_scenario.steps {
        let FaultAction::Set(setting, value) = &step.action else {
            continue;
        };
        let usual = match setting.scope() {
            // These settings shape the workload. Without windows, it is stopped after the fault scenario anyway.
            Scope::Topic | Scope::Run if design.challenge.window_us() == 0 => continue,
            Scope::Topic => setting.read_of(Some(design.source().0), &design.setup),
            Scope::Group | Scope::Run => setting.read(&design.setup),
        };
        let is_changed = *value != usual;
        let restore = FaultStep {
            at_us: fault_scenario.lasts_us,
            database: step.database,
            action: FaultAction::Set(setting, usual),
        };
        // Only the last change of a setting decides whether it must be restored.
        ending.retain(|other| *other != restore);
        if is_changed {
            ending.push(restore);
        }
    }
    ending
}
