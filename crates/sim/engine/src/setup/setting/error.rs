//! The errors of settings.

use super::ScopedSetting;
use crate::base::{Scope, into_message};
use crate::setup::{LookupError, suggestion_suffix};

/// Why a setting cannot be found, set or changed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)] // The messages explain the fields.
pub enum SettingError {
    /// No setting has the requested name.
    #[error("no such setting{}", suggestion_suffix(*suggestion))]
    Unknown { suggestion: Option<&'static str> },
    /// The value has the wrong form or is out of range.
    #[error("{setting} {reason}")]
    InvalidValue { setting: &'static str, reason: String },
    /// The setting is fixed once the run has started.
    #[error("{setting} cannot be changed during a run")]
    NotLive { setting: &'static str },
    /// The name has a prefix, as in `payments/brokers`, but the setting applies to the whole run.
    #[error("{setting} cannot be set for one topic or group")]
    UnexpectedPrefix { setting: &'static str },
    /// The prefix is not a legal name.
    #[error("\"{prefix}\" is not a valid {} name", scope.name())]
    InvalidPrefix { prefix: String, scope: Scope },
    /// The prefix does not name a topic or group of the setup.
    #[error("{setting}: {reason}")]
    UnknownPrefix {
        setting: ScopedSetting,
        reason: LookupError,
    },
    /// The name has no prefix, but all topics or groups override the setting.
    #[error("each {0} has its own {setting}: write the {0} in front, as {example}/{setting}", scope.name())]
    MissingPrefix {
        setting: &'static str,
        scope: Scope,
        example: String,
    },
    /// Idempotence is enabled explicitly, but another setting rules it out.
    #[error("Kafka refuses enable.idempotence=true together with {conflict}: {remedy}, or enable.idempotence to false")]
    IdempotenceConflict { conflict: String, remedy: &'static str },
    /// The rest of the setup switches the setting off.
    #[error("{setting} has no effect {reason}")]
    NoEffect { setting: ScopedSetting, reason: String },
}

/// The first setting of a list that [`apply_all`](super::apply_all) could not apply.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{reason}")]
pub struct ApplyError {
    /// The setting's position in the list.
    pub index: usize,
    /// Why it could not be applied.
    pub reason: SettingError,
}

into_message!(SettingError, ApplyError);
