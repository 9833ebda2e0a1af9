//! As much of a shell as the commands in Kafka's documentation and in tutorials need.

mod arithmetic;
mod awk;
mod builtins;
mod condition;
mod containers;
mod filters;
mod folders;
mod launch;
mod parse;
mod pasted;
mod program;
mod session;
mod well_known;

pub(crate) use builtins::{BUILTINS, builtin};
pub(crate) use filters::Flags;
pub(crate) use launch::{Launch, bare, launch};
pub(crate) use parse::{Stage, Then, Unparsed, first_pipeline};
pub(crate) use pasted::{joined_lines, without_prompt};
pub(crate) use program::{Branch, Program};
pub(crate) use session::{Files, Session, find_file};
pub(crate) use well_known::advice;

/// The most bytes of a file, and of what a pipe holds.
pub(crate) const MAX_BYTES: usize = 2_000_000;
/// The most files, and the most variables.
pub(crate) const MAX_FILES: usize = 100;
/// The most lines of `seq`, and the most rounds of a loop.
const MAX_NUMBERS: usize = 10_000;

/// Compiles a pattern that is written in the code.
pub(crate) fn pattern(text: &str) -> regex_lite::Regex {
    regex_lite::Regex::new(text).expect("the tests run each pattern")
}
