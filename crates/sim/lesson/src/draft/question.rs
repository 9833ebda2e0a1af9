//! The question of a step in a draft. The author says what is counted, and the run decides which answer is right.

use super::{Draft, FieldPath};
use crate::ask::MAX_CHOICES;
use partitura_engine::observe::{Metric, MetricScope};
use toml_edit::{Array, InlineTable, Item, Table};

const MIN_CHOICES: usize = 2;
const BOUNDS: [&str; 2] = ["at_least", "at_most"];

/// The metric that a checkpoint (an assertion about a run) observes, and its scope. Each field is the text from the
/// file, or empty if absent.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ObservedMetric {
    /// The name of the metric.
    pub observe: String,
    /// The name of the topic.
    pub topic: String,
    /// The name of the group.
    pub group: String,
    /// The index of the partition.
    pub partition: String,
    /// The key of the records.
    pub key: String,
    /// The number of the step at which counting starts. The first step is 1.
    pub since: String,
}

impl ObservedMetric {
    /// Looks up the metric. Returns `None` if `observe` names no known metric.
    #[must_use]
    pub fn metric(&self) -> Option<&'static Metric> {
        Metric::named(&self.observe).ok()
    }

    /// Returns a clone that observes the metric `name`: over the whole run if possible, otherwise for partition 0.
    #[must_use]
    pub fn with_metric(&self, name: &str) -> Self {
        let needs_partition = Metric::named(name).is_ok_and(|metric| metric.of == MetricScope::Partition);
        Self {
            observe: name.to_owned(),
            partition: if needs_partition { "0" } else { "" }.to_owned(),
            key: String::new(),
            ..self.clone()
        }
    }

    /// Whether the metric can be observed without naming a partition or a key.
    #[must_use]
    pub fn allows_whole_run(&self) -> bool {
        self.metric().is_some_and(|metric| metric.allows(false, false))
    }

    /// Whether the editor's form has a field for the partition.
    #[must_use]
    pub fn offers_partition(&self) -> bool {
        self.metric().is_some_and(|metric| metric.allows(true, false))
    }

    /// Whether the editor's form has a field for the record key: the metric can be observed per key, or the file
    /// already names a key.
    #[must_use]
    pub fn offers_key(&self) -> bool {
        let is_by_key =
            |metric: &Metric| matches!(metric.of, MetricScope::Key | MetricScope::RunOrKey | MetricScope::Any);
        !self.key.is_empty() || self.metric().is_some_and(is_by_key)
    }
}

impl Draft {
    /// Gives a step a question with two empty choices.
    pub fn ask_with_choices(&mut self, step: usize) {
        self.add_question(step);
        (0..MIN_CHOICES).for_each(|_| _ = self.add_choice(step));
    }

    /// Gives a step a question whose answer is a number.
    pub fn ask_for_number(&mut self, step: usize) {
        let ask = self.add_question(step);
        self.set(&ask.key("number"), InlineTable::from_iter([("observe", "lost")]).into());
        self.set_text(&ask.key("unit"), "records");
    }

    fn add_question(&mut self, step: usize) -> FieldPath {
        let step = FieldPath::step(step);
        self.remove(&step.key("ask"));
        self.add(&step, "ask", Item::Table(Table::from_iter([("question", "")])));
        step.key("ask")
    }

    /// The paths of the choices of a step's question.
    #[must_use]
    pub fn choices(&self, step: usize) -> Vec<FieldPath> {
        self.entries(&FieldPath::step(step).key("ask").key("choices"))
    }

    /// Whether the question may have one more choice.
    #[must_use]
    pub fn can_add_choice(&self, step: usize) -> bool {
        self.choices(step).len() < MAX_CHOICES
    }

    /// Whether a choice can be removed from the step's question.
    #[must_use]
    pub fn can_remove_choice(&self, step: usize) -> bool {
        self.choices(step).len() > MIN_CHOICES
    }

    /// Adds an empty choice to a step's question, observing the same metric as the first choice. Returns its path.
    pub fn add_choice(&mut self, step: usize) -> FieldPath {
        let counted = self.conditions(step).first().map(|first| self.counted(first));
        let mut choice = InlineTable::from_iter([("answer", ""), ("why", "")]);
        let condition = InlineTable::from_iter([("observe", "lost")]);
        choice.insert("when", Array::from_iter([condition]).into());
        let choices = FieldPath::step(step).key("ask").key("choices");
        let index = self.choices(step).len();
        self.insert(&choices, index, choice.into());
        if let Some(counted) = counted {
            self.set_counted(&choices.index(index).key("when").index(0), &counted);
        }
        choices.index(index)
    }

    /// Returns the paths of the `when` conditions of all choices of a step's question.
    #[must_use]
    pub fn conditions(&self, step: usize) -> Vec<FieldPath> {
        let choices = self.choices(step).into_iter();
        choices.flat_map(|choice| self.entries(&choice.key("when"))).collect()
    }

    /// Whether all choices of a step's question observe the same metric and scope. In a hand-written file they may
    /// differ.
    #[must_use]
    pub fn choices_count_the_same(&self, step: usize) -> bool {
        let counted: Vec<ObservedMetric> = self.conditions(step).iter().map(|path| self.counted(path)).collect();
        counted
            .first()
            .is_some_and(|first| counted.iter().all(|other| other == first))
    }

    /// Returns the metric and scope that the checkpoint at this path observes.
    #[must_use]
    pub fn counted(&self, checkpoint: &FieldPath) -> ObservedMetric {
        let text = |name| self.text(&checkpoint.key(name));
        ObservedMetric {
            observe: text("observe"),
            topic: text("topic"),
            group: text("group"),
            partition: text("partition"),
            key: text("key"),
            since: text("since"),
        }
    }

    /// Sets the metric and scope that a checkpoint observes. Its bounds are kept.
    pub fn set_counted(&mut self, checkpoint: &FieldPath, counted: &ObservedMetric) {
        self.rename_metric(checkpoint, counted);
        self.set_text(&checkpoint.key("observe"), &counted.observe);
        self.set_text(&checkpoint.key("topic"), &counted.topic);
        self.set_text(&checkpoint.key("group"), &counted.group);
        self.set_number(&checkpoint.key("partition"), &counted.partition);
        self.set_text(&checkpoint.key("key"), &counted.key);
        self.set_number(&checkpoint.key("since"), &counted.since);
    }

    /// The bound `at_least` or `at_most` of a checkpoint. `equals` counts as both.
    #[must_use]
    pub fn bound(&self, checkpoint: &FieldPath, name: &str) -> String {
        let name = if self.has(&checkpoint.key(name)) {
            name
        } else {
            "equals"
        };
        self.text(&checkpoint.key(name))
    }

    /// Sets the bound `at_least` or `at_most`, as a person has typed it.
    pub fn set_bound(&mut self, checkpoint: &FieldPath, name: &str, typed: &str) {
        let bounds = BOUNDS.map(|bound| (bound, self.bound(checkpoint, bound)));
        self.remove(&checkpoint.key("equals"));
        for (bound, before) in bounds {
            self.set_number(&checkpoint.key(bound), if bound == name { typed } else { &before });
        }
    }

    /// Returns a draft with the same run and one step, which has only the time range, topic and group of `step`.
    /// Unfinished texts then cannot make it invalid.
    pub(super) fn only_clip(&self, step: usize) -> Self {
        let mut draft = self.only_run();
        let original = FieldPath::step(step);
        let clip_step = FieldPath::step(draft.push_step(0, "?", "?"));
        for name in ["at", "run", "topic", "group"] {
            if let Some(value) = self.item(&original.key(name)).and_then(Item::as_value) {
                draft.set(&clip_step.key(name), value.clone());
            }
        }
        draft
    }

    /// Returns a lesson file with only the run and the clip (the time range) of `step`. The file does not change while
    /// the author edits texts.
    #[must_use]
    pub fn file_of_clip(&self, step: usize) -> String {
        let mut draft = self.only_clip(step);
        draft.set_title("");
        draft.file()
    }

    /// Returns a lesson file whose only step plays the clip of `step`, with a question whose answer is the value of
    /// `counted`.
    #[must_use]
    pub fn file_asking_for(&self, step: usize, counted: &ObservedMetric) -> String {
        let mut draft = self.only_clip(step);
        draft.ask_for_number(0);
        let ask = FieldPath::step(0).key("ask");
        draft.set_text(&ask.key("question"), "?");
        draft.set_text(&ask.key("why"), "?");
        let counted = ObservedMetric {
            since: if counted.since.is_empty() { "" } else { "1" }.to_owned(),
            ..counted.clone()
        };
        draft.set_counted(&ask.key("number"), &counted);
        draft.file()
    }
}
