//! The interface between a terminal and the simulation run that it is attached to.

use partitura_engine::sim::{Command, World};

/// A simulation run that a terminal can inspect and act on. The caller advances its simulated time.
pub trait Run {
    /// The world at this moment.
    fn world(&self) -> &World;

    /// Carries out an action now.
    ///
    /// # Errors
    /// A message for the user, if the run cannot accept the action.
    fn act(&mut self, command: Command) -> Result<(), String>;

    /// Asks the UI to show a topic, and optionally one of its consumer groups.
    fn show(&mut self, _topic: &str, _group: Option<&str>) {}

    /// Returns the link that replays this run.
    ///
    /// # Errors
    /// A message that says why the run has no link.
    fn link(&self) -> Result<String, String> {
        Err("This run has no link.".to_owned())
    }
}

impl Run for World {
    fn world(&self) -> &World {
        self
    }

    fn act(&mut self, command: Command) -> Result<(), String> {
        self.command(&command);
        Ok(())
    }
}
