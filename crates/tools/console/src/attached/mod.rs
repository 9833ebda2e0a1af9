//! Attaches the console's terminal to a run.

mod playback;

pub use playback::{ConsoleEffects, LinkWriter, PlaybackConsole};

use crate::Run as TerminalRun;
use partitura_engine::base::Micros;
use partitura_engine::sim::{Command, World};
use partitura_run::plan::link::{Link, Origin};
use partitura_run::{Plan, Run};
use std::rc::Rc;

/// A run without a picture, for `partitura console`.
pub struct ConsoleRun {
    run: Run,
    origin: Option<Rc<Origin>>,
}

impl ConsoleRun {
    /// Opens the run of a link and advances it to the link's moment, dropping any later actions.
    ///
    /// # Errors
    /// If the link cannot be played.
    pub fn open(link: &Link) -> Result<Self, String> {
        let mut plan = link.plan(link.lesson());
        let at_us = link.at_us.or(plan.actions.last().map(|last| last.at_us)).unwrap_or(0);
        plan.actions.retain(|action| action.at_us <= at_us);
        let run = Run::open(plan)?;
        let origin = link.origin.clone();
        let mut run = Self { run, origin };
        run.wait(at_us);
        Ok(run)
    }

    /// Opens the run of a scenario file, at its start.
    ///
    /// # Errors
    /// If the file is invalid or cannot be played.
    pub fn from_file(text: &str) -> Result<Self, String> {
        let origin = Origin::from_file(text).map_err(|errors| errors.to_string())?;
        let run = Run::open(Plan::new(origin.scenario.clone()))?;
        let origin = Some(Rc::new(origin));
        Ok(Self { run, origin })
    }

    /// Lets this much time pass.
    pub fn wait(&mut self, time_us: Micros) {
        self.run.advance_to(self.run.now() + time_us, || true);
    }
}

impl TerminalRun for ConsoleRun {
    fn world(&self) -> &World {
        self.run.world()
    }

    fn act(&mut self, command: Command) -> Result<(), String> {
        self.run.act(command)
    }

    fn link(&self) -> Result<String, String> {
        let mut link = Link::from_plan(self.run.plan(), None, Some(self.run.now()));
        link.origin.clone_from(&self.origin);
        let fragment = link.to_fragment().map_err(|why| format!("There is no link: {why}."))?;
        Ok(format!("#{fragment}"))
    }
}

#[cfg(test)]
mod tests;
