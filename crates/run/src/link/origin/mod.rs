//! Lessons of one's own in links: a file, or a run with a title and a task.

use super::{Link, versus, write};
use partitura_lesson::{Scenario, ScenarioErrors};
use std::rc::Rc;

/// What a run starts from, if that is not a built-in lesson as it comes.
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

/// The words of a handout. Both are plain text, and may be empty.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Task {
    /// Replaces the title of the lesson.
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
    /// Reads a scenario's file, or returns its mistakes.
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
    /// The scenario that the settings and actions of the link apply to.
    ///
    /// # Panics
    /// In a browser, if its [scenario](Link::scenario_of) is not there.
    #[must_use]
    pub fn lesson(&self) -> Rc<Scenario> {
        if let Some(origin) = &self.origin {
            return origin.scenario.clone();
        }
        let scenario = Scenario::built_in(&self.scenario);
        Rc::new(scenario.expect("invariant scenario-is-valid: the scenario of a link is there"))
    }

    /// Gives the run a task. Its changes become a part of its scenario: they are not those of the reader, who can
    /// return to them. A lesson that was changed loses its steps.
    ///
    /// # Errors
    ///
    /// A message if the actions are not possible as a script. The link stays as it is.
    pub fn hand_out(&mut self, task: Task) -> Result<(), String> {
        let mut origin = Origin::from_scenario(self.lesson());
        if let Some(before) = &self.origin {
            origin.clone_from(before);
        }
        let mut given = self.clone();
        let only_right = self
            .versus
            .as_ref()
            .map(|right| versus::added(&self.actions, &right.actions));
        if only_right == Some(None) {
            // A script is for both runs, and the right one lacks some of these actions.
            given.actions.clear();
        }
        let changes = write::changes(&given, origin.scenario.setup.seed);
        if !changes.is_empty() {
            origin.scenario = Rc::new(given.plan(origin.scenario).scripted()?);
            if origin.is_changed() {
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
            (scenario.title, scenario.question) = (task.title.clone(), None);
        }
        origin.task = Some(task);
        self.origin = Some(Rc::new(origin));
        Ok(())
    }
}

#[cfg(test)]
mod tests;
