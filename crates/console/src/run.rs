//! What a terminal needs of the run that it is attached to.

use partitura_engine::sim::{Command, World};

/// A run that can be read and acted on. The caller lets its time pass.
pub trait Run {
    /// The world at this moment.
    fn world(&self) -> &World;

    /// Carries out an action now.
    ///
    /// # Errors
    /// A sentence for the person, if the run cannot take the action.
    fn act(&mut self, command: Command) -> Result<(), String>;

    /// Asks to show a topic, and one of its groups.
    fn show(&mut self, _topic: &str, _group: Option<&str>) {}

    /// The link that plays this run again.
    ///
    /// # Errors
    /// Why there is none.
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
