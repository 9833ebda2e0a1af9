//! A scenario as both sides play it.

use crate::metric::Quantity;
use partitura_engine::base::Micros;
pub(crate) use partitura_engine::base::SECOND;
use partitura_engine::setup::Setup;
use partitura_engine::sim::{Command, World};
use partitura_lesson::Scenario;

/// The time between two samples of the real cluster.
pub(crate) const SAMPLE_INTERVAL_US: Micros = 2 * SECOND;
/// How long both sides run on without traffic, so that no total depends on a record in flight.
const DRAIN_US: Micros = 4 * SECOND;

/// A scenario, followed by a few seconds without traffic.
#[derive(Debug, Clone)]
pub(crate) struct Experiment {
    pub(crate) scenario: Scenario,
    /// The scenario's setup, with a script that stops the producers at the scenario's end.
    pub(crate) setup: Setup,
    /// When the totals are read. A multiple of [`SAMPLE_INTERVAL_US`].
    pub(crate) end_us: Micros,
}

impl Experiment {
    /// Cuts the script off at the scenario's end, and stops all producers there. The run continues until the records in
    /// flight have arrived, and ends on a sample.
    pub(crate) fn new(scenario: Scenario) -> Self {
        let until_us = scenario.until_us;
        let mut setup = scenario.setup.clone();
        setup.commands.retain(|(at_us, _)| *at_us <= until_us);
        setup.commands.sort_by_key(|(at_us, _)| *at_us);
        for topic in 0..setup.topics.len() {
            let stop = setup.addressed(Command::Rate(0), topic);
            setup.commands.push((until_us, stop));
        }
        Self {
            scenario,
            setup,
            end_us: (until_us + DRAIN_US).next_multiple_of(SAMPLE_INTERVAL_US),
        }
    }

    pub(crate) fn id(&self) -> &str {
        &self.scenario.id
    }

    /// Starts a simulated run that captures its workload. Run 0 is the scenario's own; the others have other traffic.
    pub(crate) fn start(&self, run: u64) -> World {
        let mut world = World::with_traffic_seed(&self.setup, self.setup.seed.wrapping_add(run));
        world.capture_workload();
        world
    }

    /// The times at which the real value of a quantity is read.
    pub(crate) fn sample_times(&self, quantity: Quantity) -> impl Iterator<Item = Micros> + use<> {
        let first_us = if quantity.is_series() {
            SAMPLE_INTERVAL_US
        } else {
            self.end_us
        };
        (first_us..=self.end_us).step_by(SAMPLE_INTERVAL_US as usize)
    }
}
