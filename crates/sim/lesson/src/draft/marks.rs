//! Reads and edits the highlights of a step in a lesson draft.

use super::{Draft, FieldPath};
use crate::{Pointer, Scenario, Target};
use partitura_engine::base::BrokerId;
use toml_edit::{InlineTable, Item};

/// An entry of a step's `highlight`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DraftHighlight {
    /// The path of the entry, which is a string or a table.
    pub path: FieldPath,
    /// The highlighted target as written in the file, such as `broker 3`.
    pub target: String,
    /// The label of the highlight. Empty if there is none.
    pub label: String,
}

impl Draft {
    /// Returns the highlights of a step.
    #[must_use]
    pub fn marks(&self, step: usize) -> Vec<DraftHighlight> {
        let mark = |path: FieldPath| DraftHighlight {
            target: self.text(&path) + &self.text(&path.key("target")),
            label: self.text(&path.key("label")),
            path,
        };
        let entries = self.entries(&FieldPath::step(step).key("highlight"));
        entries.into_iter().map(mark).collect()
    }

    /// Adds a highlight of the target `name`, unless the step already has one. Returns the path of the label field.
    /// `name` has a broker's position in the cluster, but a file needs its configured id. If the draft's run is
    /// invalid, the position serves as the id.
    pub fn add_mark(&mut self, step: usize, name: &str) -> FieldPath {
        let id = |position| {
            let run = self.scenario_of_run();
            run.map_or(u32::from(position), |run| run.setup.broker_ids.of(BrokerId(position)))
        };
        let target = match name.parse() {
            Ok(Target::Broker(position)) => format!("broker {}", id(position)),
            Ok(Target::Replica(partition, position)) => format!("replica {partition}@{}", id(position)),
            _ => name.to_owned(),
        };
        if let Some(known) = self.marks(step).into_iter().find(|mark| mark.target == target) {
            return known.path.key("label");
        }
        let list = FieldPath::step(step).key("highlight");
        let index = self.entries(&list).len();
        self.insert(&list, index, InlineTable::from_iter([("target", target)]).into());
        list.index(index).key("label")
    }

    /// Sets the label of the mark at that path.
    pub fn set_mark_label(&mut self, mark: &FieldPath, label: &str) {
        if self.item(mark).is_some_and(Item::is_str) {
            self.set(mark, InlineTable::from_iter([("target", self.text(mark))]).into());
        }
        self.set_text(&mark.key("label"), label);
    }

    /// The highlights of a step as the page draws them, regardless of when each is shown. Empty if one of them is
    /// invalid.
    #[must_use]
    pub fn step_pointers(&self, step: usize) -> Vec<Pointer> {
        let marks = self.marks(step);
        if marks.is_empty() {
            return Vec::new();
        }
        // Parse a lesson of only this step and its highlights, so that unfinished texts cannot make it invalid.
        let mut clip = self.only_clip(step);
        let list = FieldPath::step(0).key("highlight");
        for (index, mark) in marks.into_iter().enumerate() {
            let entry = InlineTable::from_iter([("target", mark.target), ("label", mark.label)]);
            clip.insert(&list, index, entry.into());
        }
        let steps = Scenario::parse(&clip.file()).map_or_default(|lesson| lesson.steps);
        steps.into_iter().flat_map(|step| step.highlight).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FILE: &str = "format = 1\nid = 'a'\ntitle = 'A'\nsummary = 'A.'\nuntil = 9\n\
        [settings]\nbroker.ids = '11,12,16'\n\
        [[step]]\nat = 1\ntitle = 'A'\ntext = 'A.'\nhighlight = ['group']\n";

    #[test]
    fn the_class_sees_the_marks_that_the_author_has_seen() {
        let mut draft = Draft::open(FILE).unwrap();
        let label = draft.add_mark(0, "broker 3");
        assert_eq!(draft.add_mark(0, "broker 3"), label, "it is marked once");
        let marks = draft.marks(0);
        assert_eq!([&*marks[0].target, &*marks[1].target], ["group", "broker 16"]);
        draft.set_mark_label(&marks[0].path, "reads");
        draft.set_mark_label(&marks[1].path, "");
        let pointers = draft.step_pointers(0);
        assert_eq!(pointers, Scenario::parse(&draft.file()).unwrap().steps[0].highlight);
        let found: Vec<_> = pointers.iter().map(|one| (&one.target, one.label.as_deref())).collect();
        assert_eq!(found, [(&Target::Group, Some("reads")), (&Target::Broker(3), None)]);
    }
}
