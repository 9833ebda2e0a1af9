//! The change that removes a risk.

use super::settings::Settings;
use partitura_engine::setup::Setting;
use partitura_format::counted;
use std::fmt::Display;

/// A new replication factor, new settings, or both.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Change {
    pub(super) replication_factor: Option<usize>,
    /// Pairs of Kafka's name for a setting and its new value.
    pub(super) settings: Vec<(&'static str, String)>,
}

impl Change {
    /// A change of one setting.
    pub(super) fn of(setting: &Setting, value: impl Display) -> Self {
        Self::default().with(setting, value)
    }

    pub(super) fn with(self, setting: &Setting, value: impl Display) -> Self {
        self.with_if(true, setting, value)
    }

    pub(super) fn with_if(mut self, is_needed: bool, setting: &Setting, value: impl Display) -> Self {
        if is_needed {
            self.settings.push((setting.name, value.to_string()));
        }
        self
    }

    pub(super) fn sets(&self, setting: &Setting) -> bool {
        self.settings.iter().any(|(name, _)| *name == setting.name)
    }

    pub(super) fn applied_to(&self, settings: &Settings) -> Settings {
        let mut changed = settings.clone();
        changed.values.extend(self.settings.iter().cloned());
        changed
    }

    /// Lists the parts of the change, such as `3 replicas` and `min.insync.replicas=2`.
    pub(super) fn phrases(&self) -> impl Iterator<Item = String> {
        let replicas = self.replication_factor.map(|count| counted(count as u64, "replica"));
        let settings = self.settings.iter().map(|(name, value)| format!("{name}={value}"));
        replicas.into_iter().chain(settings)
    }
}
