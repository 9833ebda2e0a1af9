//! What `run` plays: a scenario file, or the runs of a link.

use crate::end::Failure;
use crate::input::{fragment_of, read_link, read_scenario};
use partitura_engine::base::Micros;
use partitura_engine::sim::{Command, World};
use partitura_lesson::Scenario;
use partitura_run::link::Link;
use std::path::Path;

/// A scenario, and what a person did in it.
pub(super) struct Run {
    pub(super) scenario: Scenario,
    /// By time.
    pub(super) actions: Vec<(Micros, Command)>,
}

/// Reads a link or a file. A link has two runs if it compares them. A damaged link is refused with all its problems,
/// because the answers would be those of another run.
pub(super) fn read(source: &Path) -> Result<(Vec<Run>, Option<Link>), Failure> {
    let Some(fragment) = source.to_str().filter(|_| !source.exists()).and_then(fragment_of) else {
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

/// A run on its way.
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

    /// Handles at most that many inputs and one action. Returns whether the run is at `until`. As on the page, an
    /// action comes after everything else in its microsecond.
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
