//! Tracks the settings whose intended value is unknown because of a mistake in the file, so that follow-up errors about
//! them are not reported.

use partitura_engine::setup::{Setting, suggest_action};

/// The settings whose intended value is unknown because of an earlier mistake in the file.
#[derive(Debug, Clone, Default)]
pub(crate) struct UncertainSettings {
    settings: Vec<&'static str>,
    all: bool,
}

impl UncertainSettings {
    /// Adds a setting whose value could not be read.
    pub(crate) fn add(&mut self, setting: &'static str) {
        self.settings.push(setting);
    }

    /// Adds all settings, because none could be read.
    pub(crate) fn add_all(&mut self) {
        self.all = true;
    }

    /// Adds the settings that an unreadable part of the script may change: it can add keys and partitions.
    pub(crate) fn add_script(&mut self) {
        self.settings.extend([Setting::OWN_KEYS.name, Setting::PARTITIONS.name]);
    }

    /// Adds the settings that an unreadable action may change.
    pub(crate) fn add_action(&mut self, action: &str) {
        if suggest_action(action).is_none_or(|name| ["add-partitions", Setting::OWN_KEYS.name].contains(&name)) {
            self.add_script();
        }
    }

    /// Whether the intended value of `setting` is unknown because of an earlier mistake.
    pub(crate) fn contains(&self, setting: impl AsRef<str>) -> bool {
        self.all || self.settings.contains(&setting.as_ref())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unreadable_action_may_add_partitions_unless_it_resembles_another_action() {
        let covers = |action: &str| {
            let mut doubts = UncertainSettings::default();
            doubts.add_action(action);
            doubts.contains("partitions")
        };
        assert!(covers("add-partition:48") && covers("partitions-added:48") && covers("enlarge"));
        assert!(!covers("crush:b1"));
    }
}
