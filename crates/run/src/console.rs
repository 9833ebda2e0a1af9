//! Attaches the console's terminal to a session.

use crate::link::{Link, Origin};
use crate::{Plan, Session};
use partitura_console::Run;
use partitura_engine::base::Micros;
use partitura_engine::sim::{Command, World};
use std::rc::Rc;

/// A run without a picture, for `partitura console`.
pub struct ConsoleRun {
    session: Session,
    origin: Option<Rc<Origin>>,
}

impl ConsoleRun {
    /// The run of a link at its moment, without the actions that come later.
    ///
    /// # Errors
    /// Why the link cannot be played.
    pub fn open(link: &Link) -> Result<Self, String> {
        let mut plan = link.plan(link.lesson());
        let at_us = link.at_us.or(plan.actions.last().map(|last| last.at_us)).unwrap_or(0);
        plan.actions.retain(|action| action.at_us <= at_us);
        let (session, origin) = (Session::open(plan)?, link.origin.clone());
        let mut run = Self { session, origin };
        run.wait(at_us);
        Ok(run)
    }

    /// The run of a scenario file, at its start.
    ///
    /// # Errors
    /// The file's mistakes, or why it cannot be played.
    pub fn of_file(text: &str) -> Result<Self, String> {
        let origin = Origin::of_file(text).map_err(|errors| errors.to_string())?;
        let session = Session::open(Plan::of(origin.scenario.clone()))?;
        let origin = Some(Rc::new(origin));
        Ok(Self { session, origin })
    }

    /// Lets this much time pass.
    pub fn wait(&mut self, time_us: Micros) {
        self.session.run(self.session.now() + time_us, || true);
    }
}

impl Run for ConsoleRun {
    fn world(&self) -> &World {
        self.session.world()
    }

    fn act(&mut self, command: Command) -> Result<(), String> {
        self.session.act(command)
    }

    fn link(&self) -> Result<String, String> {
        let mut link = Link::of_plan(self.session.plan(), None, Some(self.session.now()));
        link.origin.clone_from(&self.origin);
        let fragment = link.to_fragment().map_err(|why| format!("There is no link: {why}."))?;
        Ok(format!("#{fragment}"))
    }
}

#[cfg(test)]
mod tests;
