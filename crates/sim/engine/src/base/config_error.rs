//! The error for a config that Kafka rejects.

use super::into_message;
use std::fmt::Display;

/// Why Kafka rejects a config. The messages of topic configs are Kafka's own.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ConfigError {
    /// Topics have no config with this name.
    #[error("Unknown topic config name: {0}")]
    UnknownTopicConfig(String),
    /// A value has the wrong type or is out of range (`ConfigException`).
    #[error("Invalid value {value} for configuration {name}: {reason}")]
    InvalidValue {
        /// The name of the config.
        name: String,
        /// The rejected value.
        value: String,
        /// The rule that the value breaks.
        reason: String,
    },
    /// Any other violation, such as two configs that contradict each other.
    #[error("{0}")]
    Other(String),
}

into_message!(ConfigError);

impl ConfigError {
    /// Creates a [`ConfigError::InvalidValue`].
    pub fn invalid_value(name: &str, value: impl Display, reason: &str) -> Self {
        Self::InvalidValue {
            name: name.to_owned(),
            value: value.to_string(),
            reason: reason.to_owned(),
        }
    }
}
