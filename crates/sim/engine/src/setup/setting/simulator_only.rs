//! The settings that only the simulator has, and their labels.
//!
//! Links and files name them like Kafka's settings: `sink.dedup`. A learner who said that name in an interview would
//! not be understood, so the page shows the pattern instead: *idempotent consumer*.

use super::Setting;

impl Setting {
    /// Whether neither Kafka nor the software around it has a setting with this name and meaning.
    #[must_use]
    pub fn is_simulator_only(&self) -> bool {
        self.label.is_some()
    }

    /// Returns the name to show: Kafka's name, or a descriptive label if only the simulator has the setting.
    #[must_use]
    pub fn label(&self) -> &'static str {
        self.label.unwrap_or(self.name)
    }

    /// The setting with a value, for a title: `acks=all`, or `idempotent consumer: on`.
    #[must_use]
    pub fn label_with(&self, value: &str) -> String {
        match self.label() {
            label if label == self.name => format!("{label}={value}"),
            label => format!("{label}: {value}"),
        }
    }
}
