//! Adds, records, sorts and removes the steps of a draft.

use super::path::{FieldPath, walk};
use super::{Draft, comments};
use crate::Speed;
use crate::file::write::escape_markup;
use partitura_engine::base::{MS, Micros};
use partitura_engine::sim::Selection;
use tiny_sort::stable::sort_by_key;
use toml_edit::{ArrayOfTables, Item, Table};

/// The fields of a step that depend on what happens in the run.
const MARKS_AND_CHECKS: [&str; 6] = ["highlight", "figure", "skip", "fast", "shows", "expect"];

/// The state of the page at the moment when the author records a step.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StepRecording {
    /// The current simulated time.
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

    /// Returns the simulated time at which a step stops playing.
    #[must_use]
    pub fn step_end(&self, step: usize) -> Micros {
        let length_us = self.micros(&FieldPath::step(step).key("run")).unwrap_or(0);
        self.step_start(step).saturating_add(length_us)
    }

    /// Returns the latest end time of any step, or 0 if there are no steps.
    #[must_use]
    pub fn end_of_steps(&self) -> Micros {
        let ends = (0..self.step_count()).map(|step| self.step_end(step));
        ends.max().unwrap_or(0)
    }

    /// Adds a step without title or text at `now_us`, after all steps that start no later. Returns its index.
    pub fn add_step(&mut self, now_us: Micros) -> usize {
        let last = self.push_step(now_us - now_us % MS, "", "");
        self.sort_steps()[last]
    }

    /// Adds the task of a handout as the first step. The step starts with the existing first step, or at `now_us` if
    /// there is none.
    pub fn add_task(&mut self, task: &str, now_us: Micros) {
        let at_us = if self.step_count() > 0 {
            self.step_start(0)
        } else {
            now_us
        };
        let last = self.push_step(at_us, "Your task", &escape_markup(task));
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

    /// Makes a step end at the page's current time, and stores the page's speed, topic, group and view in it.
    pub fn record_step(&mut self, index: usize, page: &StepRecording) {
        let step = FieldPath::step(index);
        match page.now_us.saturating_sub(self.step_start(index)) {
            0 => self.remove(&step.key("run")),
            length_us => self.set_micros(&step.key("run"), length_us.next_multiple_of(MS)),
        }
        self.set_text(&step.key("speed"), &page.speed.to_string());
        for (name, shown) in [("topic", &page.selection.topic), ("group", &page.selection.group)] {
            self.set_text(&step.key(name), shown.as_deref().unwrap_or_default());
        }
        if let Some(view) = page.view {
            self.set_step_view(index, view);
        }
    }

    /// Sorts the steps by start time. Returns the new index of each step, listed by old index.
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

    /// Removes a step, and the checkpoints whose `since` refers to it.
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

    /// Removes a step's highlights, metric, skips, shown events and checkpoints, which may no longer fit after the
    /// author has changed the run.
    pub fn remove_marks_and_checks(&mut self, step: usize) {
        for name in MARKS_AND_CHECKS {
            self.remove(&FieldPath::step(step).key(name));
        }
    }

    /// Reorders the steps. `order` lists their old indexes in the new order.
    fn arrange_steps(&mut self, order: &[usize]) {
        self.change_steps(|steps| *steps = order.iter().filter_map(|old| steps.get(*old).cloned()).collect());
        self.renumber(order);
    }

    /// Changes the list of steps, which is written as `[[step]]` from then on.
    fn change_steps(&mut self, change: impl FnOnce(&mut ArrayOfTables)) {
        if !self.document.contains_array_of_tables("step") {
            let mut steps = ArrayOfTables::new();
            // The steps are an inline list, which is converted with its comments.
            if let Some(list) = self.document.get("step") {
                steps = list.clone().into_array_of_tables().unwrap_or_default();
                comments::keep(&mut self.document, |document| {
                    document.remove("step");
                    document.insert("step", steps.clone().into());
                });
            }
            if !self.document.contains_array_of_tables("step") {
                // The file has no steps yet.
                self.add(&FieldPath::default(), "step", steps.into());
            }
        }
        if let Some(steps) = self.document.get_mut("step").and_then(Item::as_array_of_tables_mut) {
            change(steps);
        }
        self.order_tables();
    }

    /// Updates the step numbers in `since` fields after steps were moved or removed. `order` lists the old indexes in
    /// the new order.
    fn renumber(&mut self, order: &[usize]) {
        let steps = FieldPath::new("step");
        let mut since_fields = Vec::new();
        let Some(item) = self.item(&steps) else { return };
        walk(item, &steps, &mut |path, item| {
            if let Some(number) = item.as_integer()
                && path.ends_with("since")
            {
                since_fields.push((path.clone(), number));
            }
        });
        // `since` counts steps from 1. A checkpoint in `expect` that counts from a removed step is removed too. Go from
        // the end, so that the indexes stay valid.
        for (since, number) in since_fields.into_iter().rev() {
            let new_index = order.iter().position(|old| *old as i64 + 1 == number);
            match (new_index, since.parent()) {
                (Some(new), _) => self.set_number(&since, &(new + 1).to_string()),
                (None, Some(checkpoint)) if checkpoint.index_in("expect").is_some() => self.remove(&checkpoint),
                (None, _) => {}
            }
        }
    }
}
