//! Custom lessons in links: a scenario file, or a run with a title and a task.

use super::{Link, versus, write};
use partitura_lesson::{Revision, Scenario, ScenarioErrors};
use std::rc::Rc;

/// The starting point of a run that is not a plain built-in lesson: a scenario file, a handout with a task, or both.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Origin {
    /// The scenario that is played. It includes the changes that came with the task.
    pub scenario: Rc<Scenario>,
    /// The text of the file, if the link carries one.
    pub file: Option<Rc<str>>,
    /// What the reader is asked to do.
    pub task: Option<Task>,
    /// The changes that came with the task, as parts of a link, each with a `;` in front.
    pub(super) given: String,
}

/// The title and the instructions of a handout. Both are plain text, and may be empty.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Task {
    /// The title that replaces the lesson's own.
    pub title: String,
    /// The text that is shown beside the run.
    pub text: String,
}

impl Task {
    /// The longest title, in characters.
    pub const MAX_TITLE: usize = 80;
    /// The longest text, in characters.
    pub const MAX_TEXT: usize = 2_000;
}

impl Origin {
    /// Parses a scenario file, or returns its errors.
    pub fn from_file(text: &str) -> Result<Self, ScenarioErrors> {
        Ok(Self {
            file: Some(text.into()),
            ..Self::from_scenario(Rc::new(Scenario::parse(text)?))
        })
    }

    /// The origin of a scenario without a file or a task.
    pub fn from_scenario(scenario: Rc<Scenario>) -> Self {
        Self {
            scenario,
            file: None,
            task: None,
            given: String::new(),
        }
    }

    /// Whether changes came with the task, so that the run is not that of the lesson's file.
    pub fn is_changed(&self) -> bool {
        !self.given.is_empty()
    }
}

impl Link {
    /// Returns the scenario that the settings and actions of the link apply to.
    ///
    /// # Panics
    /// In a browser, if its [scenario](Link::scenario_of) has not been loaded.
    #[must_use]
    pub fn lesson(&self) -> Rc<Scenario> {
        if let Some(origin) = &self.origin {
            return origin.scenario.clone();
        }
        let scenario = Revision::find(&self.scenario, self.revision).and_then(Revision::scenario);
        Rc::new(scenario.expect("invariant scenario-is-valid: the scenario of a link is there"))
    }

    /// Turns the link into a handout with `task`. The link's changes become part of its scenario, so they are the
    /// baseline that the reader can return to. A lesson that was changed loses its steps.
    ///
    /// # Errors
    ///
    /// If the actions cannot be written as a script. The link is then unchanged.
    pub fn hand_out(&mut self, task: Task) -> Result<(), String> {
        let mut origin = Origin::from_scenario(self.lesson());
        if let Some(before) = &self.origin {
            origin.clone_from(before);
        }

        // `given` has the changes that become part of the scenario.
        let mut given = self.clone();
        // The actions that only the right run of a comparison has: `None` without a comparison, and `Some(None)` if the
        // right run does not have all actions of the left one.
        let only_right = self
            .versus
            .as_ref()
            .map(|right| versus::added(&self.actions, &right.actions));
        if only_right == Some(None) {
            // A script would apply to both runs, but the right run lacks some of these actions.
            given.actions.clear();
        }

        // The changes as the text of a link, which the origin keeps in `given`.
        let changes = write::changes(&given, origin.scenario.setup.seed);
        if !changes.is_empty() {
            origin.scenario = Rc::new(given.plan(origin.scenario).scripted()?);
            if origin.is_changed() {
                // The link is a handout already. In a link, a title ends a set of changes, so an empty one makes the
                // parser apply the earlier changes before these.
                origin.given.push_str(";title=");
            }
            origin.given.push_str(&changes);
            self.settings.clear();
            self.actions.drain(..given.actions.len());
            self.step = None;
            if let (Some(right), Some(Some(actions))) = (&mut self.versus, only_right) {
                right.actions = actions;
            }
        }

        if !task.title.is_empty() {
            let scenario = Rc::make_mut(&mut origin.scenario);
            scenario.title = task.title.clone();
            scenario.question = None;
        }
        origin.task = Some(task);
        self.origin = Some(Rc::new(origin));
        Ok(())
    }
}

#[cfg(test)]
mod tests;
