//! Loads and plays the input of `partitura run`: a scenario file, or the runs of a link.

use crate::end::Failure;
use crate::input::{fragment_of_argument, read_link, read_scenario};
use partitura_engine::base::Micros;
use partitura_engine::sim::{Command, World};
use partitura_lesson::Scenario;
use partitura_run::plan::link::Link;
use std::path::Path;

/// A scenario, and the actions that a user took while it played.
pub(super) struct Run {
    pub(super) scenario: Scenario,
    /// The user's actions, sorted by time.
    pub(super) actions: Vec<(Micros, Command)>,
}

/// Loads the runs of a link or a scenario file. A link that compares two runs yields both. A damaged link is an error
/// that lists all its problems, because its results would describe a different run.
pub(super) fn read(source: &Path) -> Result<(Vec<Run>, Option<Link>), Failure> {
    let Some(fragment) = fragment_of_argument(source) else {
        let scenario = read_scenario(source)?;
        return Ok((
            vec![Run {
                scenario,
                actions: Vec::new(),
            }],
            None,
        ));
    };
    let link = read_link(fragment)?;
    let mut runs = Vec::new();
    for plan in [link.plan(link.lesson())]
        .into_iter()
        .chain(link.right_plan(link.lesson()))
    {
        let setup = plan.setup().map_err(Failure::BadInput)?;
        runs.push(Run {
            scenario: Scenario {
                setup,
                ..Scenario::clone(&plan.scenario)
            },
            actions: plan
                .actions
                .into_iter()
                .map(|action| (action.at_us, action.command))
                .collect(),
        });
    }
    Ok((runs, Some(link)))
}

/// A run in progress: the simulated world, and the actions that are still to come.
#[derive(Clone)]
pub(super) struct Playing<'r> {
    pub(super) world: World,
    ahead: &'r [(Micros, Command)],
}

impl<'r> Playing<'r> {
    pub(super) fn new(run: &'r Run) -> Self {
        Self {
            world: World::new(&run.scenario.setup),
            ahead: &run.actions,
        }
    }

    /// Handles at most `inputs` simulation inputs and one action. Returns whether the run has reached `until`. As on
    /// the web page, an action runs after everything else in the same microsecond.
    pub(super) fn run_some(&mut self, until: Micros, inputs: u32) -> bool {
        let Some(((at, command), later)) = self.ahead.split_first().filter(|((at, _), _)| *at <= until) else {
            return self.world.run_some(until, inputs);
        };
        if self.world.run_some(*at, inputs) {
            self.world.command(command);
            self.ahead = later;
        }
        false
    }

    pub(super) fn run_until(&mut self, until: Micros) {
        while !self.run_some(until, u32::MAX) {}
    }
}
