//! Reads and edits the view of a step in a draft, and the details that its picture draws.

use super::{Draft, FieldPath};
use crate::{Detail, Details, ViewId};
use toml_edit::Array;

/// The default view, for a lesson that names none.
const USUAL_VIEW: &str = "brokers";

impl Draft {
    fn named_view(&self, path: &FieldPath) -> Option<&'static str> {
        let name = self.text(path);
        ViewId::of_the_run().map(ViewId::name).find(|view| *view == name)
    }

    /// Returns the lesson's view, which applies to every step that does not name its own.
    #[must_use]
    pub fn lesson_view(&self) -> &'static str {
        self.named_view(&FieldPath::new("view")).unwrap_or(USUAL_VIEW)
    }

    /// Returns the view that a step shows: its own, or else the lesson's.
    #[must_use]
    pub fn step_view(&self, step: usize) -> &'static str {
        let own = self.named_view(&FieldPath::step(step).key("view"));
        own.unwrap_or(self.lesson_view())
    }

    /// Sets the view of a step. The file names it only if it differs from the lesson's view.
    pub fn set_step_view(&mut self, step: usize, view: &str) {
        if view == self.step_view(step) {
            return;
        }
        let path = FieldPath::step(step).key("view");
        if view == self.lesson_view() {
            self.remove(&path);
        } else {
            self.set_text(&path, view);
        }
    }

    /// Returns the details that a step's picture draws: the step's own list, or else that of the previous step.
    #[must_use]
    pub fn step_details(&self, step: usize) -> Details {
        let mut lists = (0..=step).rev().map(|step| FieldPath::step(step).key("draw"));
        let Some(list) = lists.find(|list| self.has(list)) else {
            return Details::USUAL;
        };
        let entries = self.entries(&list);
        entries
            .iter()
            .filter_map(|entry| self.text(entry).parse().ok())
            .collect()
    }

    /// Turns a detail of a step's picture on or off. Later steps without a list of their own inherit the change.
    pub fn set_detail(&mut self, step: usize, detail: Detail, is_drawn: bool) {
        let before = self.step_details(step);
        let is_wanted = |other: &Detail| if *other == detail { is_drawn } else { before.has(*other) };
        let names = Detail::ALL.into_iter().filter(is_wanted).map(Detail::name);
        self.set(&FieldPath::step(step).key("draw"), Array::from_iter(names).into());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Scenario;

    const FILE: &str = "format = 1\nid = 'a'\ntitle = 'A'\nsummary = 'A.'\nuntil = 9\nview = 'flow'\n\
        [[step]]\nat = 1\ntitle = 'A'\ntext = 'A.'\nview = 'log'\n\
        [[step]]\nat = 2\ntitle = 'B'\ntext = 'B.'\n";

    /// The view and the details of each step. The editor and the lesson must agree on them.
    fn shown(draft: &Draft) -> Vec<String> {
        let steps = Scenario::parse(&draft.file()).unwrap().steps;
        let agreed = steps.iter().enumerate().map(|(index, step)| {
            let view = draft.step_view(index);
            let details = draft.step_details(index);
            assert_eq!((Some(view), details), (step.view, step.details));
            format!("{view}: {details}")
        });
        agreed.collect()
    }

    #[test]
    fn the_editor_shows_what_the_class_will_see() {
        let mut draft = Draft::open(FILE).unwrap();
        assert_eq!(shown(&draft), ["log: lag sync load", "flow: lag sync load"]);
        draft.set_detail(0, Detail::Hash, true);
        draft.set_step_view(0, "flow");
        assert_eq!(shown(&draft), ["flow: lag sync load hash"; 2]);
        draft.set_detail(1, Detail::Lag, false);
        draft.set_step_view(1, "brokers");
        assert_eq!(shown(&draft), ["flow: lag sync load hash", "brokers: sync load hash"]);
    }
}
