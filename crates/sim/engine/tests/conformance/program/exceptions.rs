//! The names of exceptions. Their classes are compared, and their messages are not.

use super::{items, text};
use partitura_engine::base::ErrorCode;
use partitura_engine::local_call::{Exception, ThrownException};
use serde_json::Value;

/// Kafka's table of errors. The last column has the class.
const ERRORS: &str = include_str!("../../measured/errors.csv");

pub(crate) fn class_name(exception: Exception) -> &'static str {
    let name = match exception {
        Exception::Of(ErrorCode::NetworkException) => ErrorCode::RequestTimedOut.name(),
        other => other.name(),
    };
    let row = ERRORS.lines().find(|row| row.split(',').nth(1) == Some(name));
    row.and_then(|row| row.rsplit(',').next()).unwrap_or(name)
}

/// The classes of an exception and of its cause.
pub(crate) fn thrown_names(thrown: ThrownException) -> Value {
    [thrown.class].into_iter().chain(thrown.cause).map(class_name).collect()
}

/// The classes in a recorded list of `Class: message`.
pub(crate) fn classes(recorded: &Value) -> Value {
    items(recorded).map(|line| text(line).split(':').next()).collect()
}
