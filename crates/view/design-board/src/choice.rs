//! A design choice for a part, such as its `acks`, and how it is built from the part's settings.

use super::ChosenValues;
use partitura_engine::setup::{Scope, ScopedSetting, Setting, Setup};
use partitura_format::time_exact;
use partitura_lesson::challenge::Challenge;
use partitura_run::Run;

/// A design decision about a part or the cluster, such as the partition count, with the control that changes it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Choice {
    /// The label of the choice, such as "Replication factor".
    pub label: &'static str,
    /// The main setting that the choice changes.
    pub setting: &'static Setting,
    /// The consequences of the current value, in whole sentences. Empty if the label says enough.
    pub note: String,
    /// The input control with which the user makes the choice.
    pub control: ChoiceControl,
}

/// The input control of a design choice: a number or a list of options.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ChoiceControl {
    /// A number from 1 to `max`.
    Number {
        /// The current value.
        value: u64,
        /// The maximum value.
        max: u64,
    },
    /// A selection from a list. A value that was set in *All settings* and is not in the list is added to it.
    List {
        /// The options, of which there are at least two.
        options: Vec<ChoiceOption>,
        /// The index of the current option in `options`.
        current: usize,
    },
}

/// One option in the list of a design choice.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChoiceOption {
    /// The option's label, in plain language.
    pub label: String,
    /// The settings and values that the option applies. The first is the main setting of the choice.
    pub values: ChosenValues,
}

impl Choice {
    /// The number of choices that a part shows at once. These are the most important ones for its current
    /// configuration.
    pub const MAIN: usize = 4;
}

/// Builds the design choices of one part from its current settings.
pub(super) struct Chooser<'r> {
    pub(super) run: &'r Run,
    pub(super) setup: &'r Setup,
    pub(super) challenge: Option<&'r Challenge>,
    /// The index in the setup of the topic or group that holds the part's settings.
    pub(super) home: usize,
}

impl Chooser<'_> {
    /// Returns the current value of `setting` for this part, including changes by the user's actions.
    pub(super) fn value(&self, setting: &'static Setting) -> String {
        let names = self.setup.names(setting.scope());
        let of = (setting.scope() != Scope::Run).then(|| names[self.home].to_owned());
        self.run.value_of(&ScopedSetting { setting, of })
    }

    /// Builds a choice of a number from 1 to `max`.
    pub(super) fn number(&self, label: &'static str, setting: &'static Setting, max: u64) -> Choice {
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
            control: ChoiceControl::Number { value, max },
        }
    }

    /// Builds a choice among durations, which are given in milliseconds.
    pub(super) fn times(&self, label: &'static str, setting: &'static Setting, millis: &[u64]) -> Choice {
        self.amounts(label, setting, millis, |ms| time_exact(ms * 1_000))
    }

    /// Builds a choice among amounts, which `text` writes with their unit. The current amount is always one of them.
    pub(super) fn amounts(
        &self,
        label: &'static str,
        setting: &'static Setting,
        amounts: &[u64],
        text: impl Fn(u64) -> String,
    ) -> Choice {
        let current = self.value(setting).parse().ok();
        let other = current.filter(|current| !amounts.contains(current));
        let all = amounts.iter().copied().chain(other);
        let entries: Vec<_> = all.map(|amount| (text(amount), amount.to_string())).collect();
        self.list(label, setting, &entries)
    }

    /// Builds a choice among values of one setting. Each entry is a label and a value.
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

    /// Builds a choice among `options`. If none matches the current settings, the current value is added to them.
    pub(super) fn one_of(&self, label: &'static str, mut options: Vec<ChoiceOption>) -> Choice {
        // An option is a list of settings with their values. The first is the main setting of the choice.
        let (setting, _) = options[0].values[0];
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
