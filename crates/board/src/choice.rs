//! One choice of a part, and how it is made from the part's settings.

use super::ChosenValues;
use partitura_engine::setup::{Scope, ScopedSetting, Setting, Setup};
use partitura_format::time_exact;
use partitura_lesson::challenge::Challenge;
use partitura_run::Run;

/// One decision.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Choice {
    /// What is decided.
    pub label: &'static str,
    /// The name of its main setting.
    pub setting: &'static Setting,
    /// What follows from its present value, in whole sentences. It is empty if the label says enough.
    pub note: String,
    /// How it is decided.
    pub control: ChoiceControl,
}

/// How a choice is made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ChoiceControl {
    /// A number from 1 to `most`.
    Number {
        /// The present one.
        value: u64,
        /// The largest.
        most: u64,
    },
    /// One of a list. A value from *All settings* that is not in the list is added to it.
    List {
        /// At least two.
        options: Vec<ChoiceOption>,
        /// The place of the present one.
        current: usize,
    },
}

/// An entry of a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChoiceOption {
    /// The entry in plain words.
    pub label: String,
    /// What it sets. The first is the choice's own setting.
    pub values: ChosenValues,
}

impl Choice {
    /// A part shows this many choices at once. They are the ones that matter most for it as it is.
    pub const MAIN: usize = 4;
}

/// Reads the values of one part.
pub(super) struct Chooser<'r> {
    pub(super) run: &'r Run,
    pub(super) setup: &'r Setup,
    pub(super) challenge: Option<&'r Challenge>,
    /// The index of its topic or group.
    pub(super) home: usize,
}

impl Chooser<'_> {
    /// The value at this moment, after the actions of the person.
    pub(super) fn value(&self, setting: &'static Setting) -> String {
        let names = self.setup.names(setting.scope());
        let of = (setting.scope() != Scope::Run).then(|| names[self.home].to_owned());
        self.run.value_of(&ScopedSetting { setting, of })
    }

    pub(super) fn number(&self, label: &'static str, setting: &'static Setting, most: u64) -> Choice {
        let mut value = self.value(setting).parse().unwrap_or(0);
        // The run may have added partitions.
        if setting == Setting::PARTITIONS {
            let topic = self.run.world().topics().nth(self.home);
            value = topic.map_or(0, |topic| topic.partition_count().into()).max(value);
        }
        Choice {
            label,
            setting,
            note: self.note(setting),
            control: ChoiceControl::Number { value, most },
        }
    }

    pub(super) fn times(&self, label: &'static str, setting: &'static Setting, millis: &[u64]) -> Choice {
        let entry = |ms: &u64| {
            (
                if *ms == 0 {
                    "0 s".to_owned()
                } else {
                    time_exact(ms * 1_000)
                },
                ms.to_string(),
            )
        };
        self.list(label, setting, &millis.iter().map(entry).collect::<Vec<_>>())
    }

    pub(super) fn list(
        &self,
        label: &'static str,
        setting: &'static Setting,
        entries: &[(impl AsRef<str>, impl AsRef<str>)],
    ) -> Choice {
        let options = entries.iter();
        let options = options.map(|(label, value)| option(label.as_ref(), &[(setting, value.as_ref())]));
        self.one_of(label, options.collect())
    }

    pub(super) fn one_of(&self, label: &'static str, mut options: Vec<ChoiceOption>) -> Choice {
        let setting = options[0].values[0].0;
        let is_current = |option: &ChoiceOption| {
            option
                .values
                .iter()
                .all(|(setting, value)| self.value(setting) == *value)
        };
        let current = options.iter().position(is_current).unwrap_or_else(|| {
            let value = self.value(setting);
            options.push(option(&value, &[(setting, &value)]));
            options.len() - 1
        });
        Choice {
            label,
            setting,
            note: self.note(setting),
            control: ChoiceControl::List { options, current },
        }
    }
}

pub(super) fn option(label: &str, values: &[(&'static Setting, &str)]) -> ChoiceOption {
    ChoiceOption {
        label: label.to_owned(),
        values: values
            .iter()
            .map(|(setting, value)| (*setting, (*value).to_owned()))
            .collect(),
    }
}
