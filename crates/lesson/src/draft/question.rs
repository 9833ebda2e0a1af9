//! The question of a step in a draft. The author says what is counted, and the run decides which answer is right.

use super::{Draft, FieldPath};
use crate::ask::MAX_CHOICES;
use partitura_engine::observe::{Measure, MeasureScope};
use toml_edit::{Array, InlineTable, Item, Table};

const MIN_CHOICES: usize = 2;
const BOUNDS: [&str; 2] = ["at_least", "at_most"];

/// What a checkpoint counts. Each field is as in the file, and empty if the file does not have it.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Counted {
    /// The name of the measure.
    pub observe: String,
    /// The name of the topic.
    pub topic: String,
    /// The name of the group.
    pub group: String,
    /// The index of the partition.
    pub partition: String,
    /// The key of the records.
    pub key: String,
    /// The number of the step from which it counts, from 1.
    pub since: String,
}

impl Counted {
    /// The measure, unless its name is wrong.
    #[must_use]
    pub fn measure(&self) -> Option<&'static Measure> {
        Measure::named(&self.observe).ok()
    }

    /// Returns this with another measure: of the whole run if possible, and else of partition 0.
    #[must_use]
    pub fn with_measure(&self, name: &str) -> Self {
        let needs_partition = Measure::named(name).is_ok_and(|measure| measure.of == MeasureScope::Partition);
        Self {
            observe: name.to_owned(),
            partition: if needs_partition { "0" } else { "" }.to_owned(),
            key: String::new(),
            ..self.clone()
        }
    }

    /// Whether the measure exists without a partition and a key.
    #[must_use]
    pub fn allows_whole_run(&self) -> bool {
        self.measure().is_some_and(|measure| measure.allows(false, false))
    }

    /// Whether the form asks for a partition.
    #[must_use]
    pub fn offers_partition(&self) -> bool {
        self.measure().is_some_and(|measure| measure.allows(true, false))
    }

    /// Whether the form asks for a key: the measure is kept by key, or the file has one.
    #[must_use]
    pub fn offers_key(&self) -> bool {
        let is_by_key = |measure: &Measure| {
            matches!(
                measure.of,
                MeasureScope::Key | MeasureScope::RunOrKey | MeasureScope::Any
            )
        };
        !self.key.is_empty() || self.measure().is_some_and(is_by_key)
    }
}

impl Draft {
    /// Gives a step a question with two empty choices.
    pub fn ask_with_choices(&mut self, step: usize) {
        self.add_question(step);
        (0..MIN_CHOICES).for_each(|_| _ = self.add_choice(step));
    }

    /// Gives a step a question for a number.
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

    /// Whether the question may have one choice less.
    #[must_use]
    pub fn can_remove_choice(&self, step: usize) -> bool {
        self.choices(step).len() > MIN_CHOICES
    }

    /// Adds an empty choice that counts the same as the first one. Returns its path.
    pub fn add_choice(&mut self, step: usize) -> FieldPath {
        let counted = self.conditions(step).first().map(|first| self.counted(first));
        let mut choice = InlineTable::from_iter([("answer", ""), ("why", "")]);
        let condition = InlineTable::from_iter([("observe", "lost")]);
        choice.insert("when", Array::from_iter([condition]).into());
        let (choices, index) = (
            FieldPath::step(step).key("ask").key("choices"),
            self.choices(step).len(),
        );
        self.insert(&choices, index, choice.into());
        if let Some(counted) = counted {
            self.set_counted(&choices.index(index).key("when").index(0), &counted);
        }
        choices.index(index)
    }

    /// The checkpoints of all choices of a step's question.
    #[must_use]
    pub fn conditions(&self, step: usize) -> Vec<FieldPath> {
        let choices = self.choices(step).into_iter();
        choices.flat_map(|choice| self.entries(&choice.key("when"))).collect()
    }

    /// Whether all choices count the same. Those from a file may each count something else.
    #[must_use]
    pub fn choices_count_the_same(&self, step: usize) -> bool {
        let counted: Vec<Counted> = self.conditions(step).iter().map(|path| self.counted(path)).collect();
        counted
            .first()
            .is_some_and(|first| counted.iter().all(|other| other == first))
    }

    /// What a checkpoint counts.
    #[must_use]
    pub fn counted(&self, checkpoint: &FieldPath) -> Counted {
        let text = |name| self.text(&checkpoint.key(name));
        Counted {
            observe: text("observe"),
            topic: text("topic"),
            group: text("group"),
            partition: text("partition"),
            key: text("key"),
            since: text("since"),
        }
    }

    /// Changes what a checkpoint counts. Its bounds stay.
    pub fn set_counted(&mut self, checkpoint: &FieldPath, counted: &Counted) {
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

    /// A draft whose only step is the clip of `step`. So unfinished texts do not matter.
    pub(super) fn only_clip(&self, step: usize) -> Self {
        let mut draft = self.only_run();
        let (original, copy) = (FieldPath::step(step), FieldPath::step(draft.push_step(0, "?", "?")));
        for name in ["at", "run", "topic", "group"] {
            if let Some(value) = self.item(&original.key(name)).and_then(Item::as_value) {
                draft.set(&copy.key(name), value.clone());
            }
        }
        draft
    }

    /// A file with the run and the clip of that step. It stays the same while the author writes texts.
    #[must_use]
    pub fn file_of_clip(&self, step: usize) -> String {
        let mut draft = self.only_clip(step);
        draft.set_title("");
        draft.file()
    }

    /// A file whose only step is the clip of `step`, and asks for that number.
    #[must_use]
    pub fn file_asking_for(&self, step: usize, counted: &Counted) -> String {
        let mut draft = self.only_clip(step);
        draft.ask_for_number(0);
        let ask = FieldPath::step(0).key("ask");
        draft.set_text(&ask.key("question"), "?");
        draft.set_text(&ask.key("why"), "?");
        let counted = Counted {
            since: if counted.since.is_empty() { "" } else { "1" }.to_owned(),
            ..counted.clone()
        };
        draft.set_counted(&ask.key("number"), &counted);
        draft.file()
    }
}
