//! Reads the setting values of one topic, one group or the cluster, in Kafka's format.

use crate::lines::CommentedFile;
use partitura_engine::base::{GroupIndex, TopicIndex};
use partitura_engine::setup::{Scope, ScopedSetting, Setting, SettingKind, Setup};
use std::cell::RefCell;

/// The setting values of one topic, one group or the cluster. Tracks which settings were read, so that the others can
/// be listed.
pub(crate) struct SettingValues<'a> {
    setup: &'a Setup,
    scope: Scope,
    index: Option<usize>,
    read: RefCell<Vec<&'static Setting>>,
}

impl<'a> SettingValues<'a> {
    pub(crate) fn of_topic(setup: &'a Setup, topic: TopicIndex) -> Self {
        Self::new(setup, Scope::Topic, Some(topic.0))
    }

    pub(crate) fn of_group(setup: &'a Setup, group: GroupIndex) -> Self {
        Self::new(setup, Scope::Group, Some(group.0))
    }

    pub(crate) fn of_cluster(setup: &'a Setup) -> Self {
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
    pub(crate) fn get(&self, setting: &'static Setting) -> String {
        self.read.borrow_mut().push(setting);
        let value = setting.read_of(self.index, self.setup);
        match (setting.kind, value.parse::<f64>()) {
            (SettingKind::Millis { .. }, Ok(millis)) => millis.ceil().to_string(),
            _ => value,
        }
    }

    /// The value of a setting in this scope; `None` if it is the default, or has no effect.
    pub(crate) fn changed(&self, setting: &'static Setting) -> Option<String> {
        let value = self.get(setting);
        (value != setting.default() && self.has_effect(setting)).then_some(value)
    }

    fn has_effect(&self, setting: &'static Setting) -> bool {
        let of = self.index.map(|index| self.setup.names(self.scope)[index].to_owned());
        ScopedSetting { setting, of }.check_effect(self.setup).is_ok()
    }

    /// Returns the name and value of each of `settings` that differs from its default.
    pub(crate) fn all_changed(&self, settings: &[&'static Setting]) -> Vec<(&'static str, String)> {
        settings
            .iter()
            .filter_map(|setting| Some((setting.name, self.changed(setting)?)))
            .collect()
    }

    /// Excludes `settings` from [`Self::list_the_rest`], because they are covered elsewhere.
    pub(crate) fn skip(&self, settings: &[&'static Setting]) {
        self.read.borrow_mut().extend(settings);
    }

    /// Adds a comment that lists the changed settings that were not read, so that none is dropped silently.
    pub(crate) fn list_the_rest(&self, lines: &mut CommentedFile) {
        let is_left = |setting: &&Setting| {
            // Names and lists are left out: `own.*` lists keys and their weights, and `more.*` further topics and
            // groups.
            let is_skipped = setting.is_name() || setting.name.starts_with("own.") || setting.name.starts_with("more.");
            setting.scope() == self.scope && !is_skipped && !self.read.borrow().contains(setting)
        };
        let rest = Setting::all().filter(is_left).filter_map(|setting| {
            let value = setting.read_of(self.index, self.setup);
            (value != setting.default() && self.has_effect(setting)).then(|| format!("{}={value}", setting.name))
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
