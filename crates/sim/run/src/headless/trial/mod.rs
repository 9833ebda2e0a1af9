//! Trials: headless runs whose state is read at a few points in time.

mod placement;
mod reading;
mod script;

pub use placement::PlacedTopic;
pub use reading::{PartitionReading, Reading, WriteAvailability};
pub use script::Script;

use crate::Plan;
use partitura_engine::base::Micros;
use partitura_engine::sim::World;
use reading::WriteOutages;

/// The interval at which a trial checks for unwritable partitions.
const SAMPLE_US: Micros = 500_000;

/// A headless run, and the times at which its state is read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Trial {
    /// The settings and actions of the run.
    pub script: Script,
    /// The times of the readings, in ascending order.
    pub moments_us: Vec<Micros>,
}

/// A reading for each moment of a trial, or a sentence that says why it cannot be played.
pub(crate) type TrialOutcome = Result<Vec<Reading>, String>;

impl Trial {
    /// Plays the run, and reads its first topic and group.
    ///
    /// # Errors
    /// The first setting or action that the simulator refuses.
    pub fn play(&self) -> TrialOutcome {
        Self::play_plan(&self.script.plan()?, &self.moments_us)
    }

    /// Plays `plan`, and returns a reading of the run at each of `moments_us`, as [`Trial::play`] does for a script.
    ///
    /// # Errors
    /// The first setting or action that the simulator refuses.
    pub fn play_plan(plan: &Plan, moments_us: &[Micros]) -> TrialOutcome {
        let mut world = World::new(&plan.scripted()?.setup);
        let mut readings = Vec::new();
        for &moment in moments_us {
            let mut outages = WriteOutages::new(world.now());
            // Sample the write outages on the way to `moment`. The time before the first reading is preparation, so its
            // outages do not count.
            while !readings.is_empty() && world.now() + SAMPLE_US < moment {
                world.run_until(world.now() + SAMPLE_US);
                outages.note(&world.first().view());
            }
            world.run_until(moment);
            readings.push(Reading::from_world(&world, outages));
        }
        Ok(readings)
    }
}

#[cfg(test)]
mod tests;
