//! The errors of the crate's public API.

use crate::{ActionError, ConditionNotMet};
use std::io;
use std::net::SocketAddr;
use std::time::Duration;

/// Why a server could not start, or could not do what was asked.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum ServeError {
    /// The scenario, a setting, a user, the token or an injected error is invalid.
    #[error("{0}")]
    InvalidInput(String),
    /// A port could not be opened, usually because it is in use.
    #[error("cannot listen on {address}: {source}. Choose another with {option}")]
    Bind {
        /// The address that was tried.
        address: SocketAddr,
        /// The command-line option that changes it.
        option: &'static str,
        /// The operating system's error.
        source: io::Error,
    },
    /// The TLS certificate or its key cannot be used.
    #[error("{0}")]
    Tls(String),
    /// An I/O operation failed, such as creating a temporary file.
    #[error("cannot {operation}: {source}")]
    Io {
        /// What the server tried to do.
        operation: String,
        /// The operating system's error.
        source: io::Error,
    },
    /// An action is invalid, or has no effect at the moment.
    #[error(transparent)]
    Action(#[from] ActionError),
    /// A condition still did not hold at the time limit.
    #[error("after {} ms, {state}", limit.as_millis())]
    Timeout {
        /// How long the caller waited.
        limit: Duration,
        /// The actual state.
        state: ConditionNotMet,
    },
    /// The cluster's thread has ended.
    #[error("the cluster has stopped")]
    Stopped,
}

impl ServeError {
    /// Returns a function for `map_err` that says which operation has failed.
    pub(crate) fn io(operation: impl Into<String>) -> impl FnOnce(io::Error) -> Self {
        |source| Self::Io {
            operation: operation.into(),
            source,
        }
    }
}
