//! As much of a shell as the commands in Kafka's documentation need.

use std::collections::BTreeMap;

mod builtins;
mod filters;
mod parse;

pub(crate) use builtins::{BUILTINS, builtin};
pub(crate) use parse::{Stage, Then, Unparsed, first_pipeline};

/// Texts by name: files, or variables. They stay in the terminal, and are in no link.
pub(crate) type Files = BTreeMap<String, String>;

/// The most bytes of a file, and of what a pipe holds.
pub(crate) const MOST_BYTES: usize = 2_000_000;
/// The most files, and the most variables.
pub(crate) const MOST_FILES: usize = 100;
