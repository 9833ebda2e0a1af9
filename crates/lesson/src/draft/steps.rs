//! Adds, records, sorts and removes the steps of a draft.

use super::path::{FieldPath, walk};
use super::{Draft, comments};
use crate::Speed;
use crate::file::write::escape_marks;
use partitura_engine::base::Micros;
use partitura_engine::sim::Selection;
use tiny_sort::stable::sort_by_key;
use toml_edit::{ArrayOfTables, Item, Table};

/// A recorded step starts and ends at whole milliseconds.
const MILLISECOND_US: Micros = 1_000;
/// The fields of a step that describe its run.
const MARKS_AND_CHECKS: [&str; 7] = ["highlight", "figure", "rest", "skip", "fast", "shows", "expect"];

/// What the page shows while a step is recorded.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StepRecording {
    /// The moment of the run.
    pub now_us: Micros,
    /// The speed of the playback.
    pub speed: Speed,
    /// The topic and the group that are shown.
    pub selection: Selection,
    /// The name of the view, if it is one that a step can open.
    pub view: Option<&'static str>,
}

impl Draft {
    /// The number of steps.
    #[must_use]
    pub fn step_count(&self) -> usize {
        self.entries(&FieldPath::new("step")).len()
    }

    /// The start of a step; 0 if it cannot be read.
    #[must_use]
    pub fn step_start(&self, step: usize) -> Micros {
        self.micros(&FieldPath::step(step).key("at")).unwrap_or(0)
    }

    /// The end of a step's clip.
    #[must_use]
    pub fn step_end(&self, step: usize) -> Micros {
        let length_us = self.micros(&FieldPath::step(step).key("run")).unwrap_or(0);
        self.step_start(step).saturating_add(length_us)
    }

    /// The latest end of a clip; 0 without steps.
    #[must_use]
    pub fn end_of_steps(&self) -> Micros {
        let ends = (0..self.step_count()).map(|step| self.step_end(step));
        ends.max().unwrap_or(0)
    }

    /// Adds a step without words, behind all steps that do not start later. Returns its index.
    pub fn add_step(&mut self, now_us: Micros) -> usize {
        let last = self.push_step(now_us - now_us % MILLISECOND_US, "", "");
        self.sort_steps()[last]
    }

    /// Adds the task of a handout as the first step. Without other steps, it is at `now_us`.
    pub fn add_task(&mut self, task: &str, now_us: Micros) {
        let at_us = if self.step_count() > 0 {
            self.step_start(0)
        } else {
            now_us
        };
        let last = self.push_step(at_us, "Your task", &escape_marks(task));
        self.set_text(&FieldPath::step(last).key("speed"), "1×");
        self.arrange_steps(&[last].into_iter().chain(0..last).collect::<Vec<_>>());
    }

    pub(super) fn push_step(&mut self, at_us: Micros, title: &str, text: &str) -> usize {
        let index = self.step_count();
        self.change_steps(|steps| steps.push(Table::new()));
        let step = FieldPath::step(index);
        self.set_micros(&step.key("at"), at_us);
        self.set(&step.key("title"), title.into());
        self.set(&step.key("text"), text.into());
        index
    }

    /// Lets a step last until now, and show what the page shows.
    pub fn record_step(&mut self, index: usize, page: &StepRecording) {
        let step = FieldPath::step(index);
        match page.now_us.saturating_sub(self.step_start(index)) {
            0 => self.remove(&step.key("run")),
            length_us => self.set_micros(&step.key("run"), length_us.next_multiple_of(MILLISECOND_US)),
        }
        self.set_text(&step.key("speed"), &page.speed.to_string());
        for (name, shown) in [("topic", &page.selection.topic), ("group", &page.selection.group)] {
            self.set_text(&step.key(name), shown.as_deref().unwrap_or_default());
        }
        if let Some(view) = page.view {
            self.set_step_view(index, view);
        }
    }

    /// Sorts the steps by their starts. Returns the new index for each old one.
    pub fn sort_steps(&mut self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.step_count()).collect();
        sort_by_key(&mut order, |step| self.step_start(*step));
        if !order.is_sorted() {
            self.arrange_steps(&order);
        }
        let mut new_indexes: Vec<usize> = (0..order.len()).collect();
        sort_by_key(&mut new_indexes, |new| order[*new]);
        new_indexes
    }

    /// Removes a step, and the checkpoints that count from it.
    pub fn remove_step(&mut self, index: usize) {
        let others: Vec<usize> = (0..self.step_count()).filter(|step| *step != index).collect();
        self.remove(&FieldPath::step(index));
        self.renumber(&others);
    }

    /// Whether a step has highlights, a metric, skips, shown events or checkpoints.
    #[must_use]
    pub fn has_marks_and_checks(&self, step: usize) -> bool {
        MARKS_AND_CHECKS
            .iter()
            .any(|name| self.has(&FieldPath::step(step).key(name)))
    }

    /// Removes them. They may not fit a run that the author has changed.
    pub fn remove_marks_and_checks(&mut self, step: usize) {
        for name in MARKS_AND_CHECKS {
            self.remove(&FieldPath::step(step).key(name));
        }
    }

    /// `order` has the old index of each step.
    fn arrange_steps(&mut self, order: &[usize]) {
        self.change_steps(|steps| *steps = order.iter().filter_map(|old| steps.get(*old).cloned()).collect());
        self.renumber(order);
    }

    /// Changes the list of steps, which is written as `[[step]]` from then on.
    fn change_steps(&mut self, change: impl FnOnce(&mut ArrayOfTables)) {
        if !self.document.contains_array_of_tables("step") {
            let mut steps = ArrayOfTables::new();
            if let Some(list) = self.document.get("step") {
                steps = list.clone().into_array_of_tables().unwrap_or_default();
                comments::keep(&mut self.document, |document| {
                    document.remove("step");
                    document.insert("step", steps.clone().into());
                });
            }
            if !self.document.contains_array_of_tables("step") {
                self.add(&FieldPath::default(), "step", steps.into());
            }
        }
        if let Some(steps) = self.document.get_mut("step").and_then(Item::as_array_of_tables_mut) {
            change(steps);
        }
        self.order_tables();
    }

    /// Checkpoints name steps by number, so they get the new numbers. `order` has the old index of each step.
    fn renumber(&mut self, order: &[usize]) {
        let (steps, mut found) = (FieldPath::new("step"), Vec::new());
        let Some(item) = self.item(&steps) else { return };
        walk(item, &steps, &mut |path, item| {
            if let Some(number) = item.as_integer().filter(|_| path.ends_with("since")) {
                found.push((path.clone(), number));
            }
        });
        // From the end, so that the indexes stay valid.
        for (since, number) in found.into_iter().rev() {
            match (order.iter().position(|old| *old as i64 + 1 == number), since.parent()) {
                (Some(new), _) => self.set_number(&since, &(new + 1).to_string()),
                (None, Some(checkpoint)) if checkpoint.index_in("expect").is_some() => self.remove(&checkpoint),
                (None, _) => {}
            }
        }
    }
}
