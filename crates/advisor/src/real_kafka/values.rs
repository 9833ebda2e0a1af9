//! The values of one topic, one group or the cluster, as Kafka writes them.

use super::lines::Lines;
use partitura_engine::setup::{Scope, Setting, SettingKind, Setup};
use std::cell::RefCell;

/// The settings of one scope. It remembers which were read, so that the others can be listed.
pub(super) struct Values<'a> {
    setup: &'a Setup,
    scope: Scope,
    index: Option<usize>,
    read: RefCell<Vec<&'static Setting>>,
}

impl<'a> Values<'a> {
    pub(super) fn of_topic(setup: &'a Setup, topic: usize) -> Self {
        Self::new(setup, Scope::Topic, Some(topic))
    }

    pub(super) fn of_group(setup: &'a Setup, group: usize) -> Self {
        Self::new(setup, Scope::Group, Some(group))
    }

    pub(super) fn of_cluster(setup: &'a Setup) -> Self {
        Self::new(setup, Scope::Run, None)
    }

    fn new(setup: &'a Setup, scope: Scope, index: Option<usize>) -> Self {
        let read = RefCell::default();
        Self {
            setup,
            scope,
            index,
            read,
        }
    }

    /// The value of a setting of this scope. Kafka takes only whole milliseconds, so a part of one is rounded up.
    pub(super) fn get(&self, setting: &'static Setting) -> String {
        self.read.borrow_mut().push(setting);
        let value = setting.read_of(self.index, self.setup);
        match (setting.kind, value.parse::<f64>()) {
            (SettingKind::Millis { .. }, Ok(millis)) => millis.ceil().to_string(),
            _ => value,
        }
    }

    /// The value of a setting in this scope; `None` if it is the default.
    pub(super) fn changed(&self, setting: &'static Setting) -> Option<String> {
        Some(self.get(setting)).filter(|value| *value != setting.default())
    }

    /// The names and values of those whose values are not the default.
    pub(super) fn all_changed(&self, settings: &[&'static Setting]) -> Vec<(&'static str, String)> {
        settings
            .iter()
            .filter_map(|setting| Some((setting.name, self.changed(setting)?)))
            .collect()
    }

    /// Leaves these out of [`Self::list_the_rest`], because another file has them.
    pub(super) fn skip(&self, settings: &[&'static Setting]) {
        self.read.borrow_mut().extend(settings);
    }

    /// Adds a comment with the changed settings that were not read, so that no setting is dropped without a word.
    pub(super) fn list_the_rest(&self, lines: &mut Lines) {
        let is_left = |setting: &&Setting| {
            let is_a_list = setting.is_name() || setting.name.starts_with("own.") || setting.name.starts_with("more.");
            setting.scope() == self.scope && !is_a_list && !self.read.borrow().contains(setting)
        };
        let rest = Setting::all().filter(is_left).filter_map(|setting| {
            let value = setting.read_of(self.index, self.setup);
            (value != setting.default()).then(|| format!("{}={value}", setting.name))
        });
        let rest: Vec<String> = rest.collect();
        if !rest.is_empty() {
            lines.paragraph(&format!(
                "The simulation also had these, which this file does not set: {}",
                rest.join(", ")
            ));
        }
    }
}
