//! The error for a text that is not a valid action.

use crate::base::{UnknownBroker, into_message};
use crate::setup::{SettingError, suggestion_suffix};

/// Why a text is not a valid action.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ParseActionError {
    /// No action or setting has this name.
    #[error("no such action{}", suggestion_suffix(*suggestion))]
    Unknown {
        /// The most similar name.
        suggestion: Option<&'static str>,
    },
    /// The action has more than one topic or group as its prefix.
    #[error("an action has at most one name in front, as in payments/rate:500")]
    TooManyPrefixes,
    /// The text names a setting, but no value.
    #[error("an action is name:value, such as rate:500")]
    MissingValue,
    /// The values do not match the action's pattern.
    #[error("{reason}: write it as {example}")]
    InvalidArguments {
        /// What is wrong with them.
        reason: String,
        /// A valid use of the action.
        example: &'static str,
    },
    /// The action changes a setting, which rejects the change.
    #[error(transparent)]
    Setting(#[from] SettingError),
    /// The action names a broker that does not exist.
    #[error(transparent)]
    Broker(#[from] UnknownBroker),
}

into_message!(ParseActionError);
