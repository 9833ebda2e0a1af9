//! A minimal shell: just enough to run the commands in Kafka's documentation and in tutorials.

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
pub(crate) use launch::{Launch, command_name, launch};
pub(crate) use parse::{ListOperator, ShellParseError, Stage, first_pipeline};
pub(crate) use pasted::{joined_lines, without_prompt};
pub(crate) use program::{Branch, Program};
pub(crate) use session::{Session, StringMap, find_file};
pub(crate) use well_known::advice;

/// The maximum size of a file, or of the contents of a pipe.
pub(crate) const MAX_BYTES: usize = 2_000_000;
/// The maximum number of files, and also of variables.
pub(crate) const MAX_FILES: usize = 100;
/// The maximum number of lines that `seq` prints, and of iterations of a `for` loop.
const MAX_NUMBERS: usize = 10_000;

/// Compiles a hard-coded regular expression. Panics if it is invalid.
pub(crate) fn pattern(text: &str) -> regex_lite::Regex {
    regex_lite::Regex::new(text).expect("the tests run each pattern")
}
