//! A minimal shell: just enough to run the commands in Kafka's documentation and in tutorials.

mod arithmetic;
mod awk;
mod builtins;
mod condition;
mod containers;
mod filters;
mod folders;
mod input;
mod launch;
mod parse;
mod pasted;
mod printing;
mod program;
mod session;
mod well_known;

pub(crate) use builtins::{BUILTINS, builtin};
pub(crate) use filters::Flags;
pub(crate) use input::Input;
pub(crate) use launch::{Launch, command_name, launch};
pub(crate) use parse::{ListOperator, ShellParseError, Stage, Target, check, first_pipeline};
pub(crate) use pasted::{joined_lines, without_prompt};
pub(crate) use program::{Branch, Program};
pub(crate) use session::{Ending, Session, StringMap, find_file};
pub(crate) use well_known::advice;

/// The maximum size of a file, or of the contents of a pipe.
pub(crate) const MAX_BYTES: usize = 2_000_000;
/// The maximum number of files, and also of variables.
pub(crate) const MAX_FILES: usize = 100;
/// The maximum number of lines that `seq` prints, and of iterations of a `for` loop.
const MAX_NUMBERS: usize = 10_000;
/// The maximum nesting depth of scripts.
pub(crate) const MAX_DEPTH: usize = 16;

/// Returns whether a variable can have this name.
fn is_name(text: &str) -> bool {
    text.starts_with(|first: char| !first.is_ascii_digit())
        && text.chars().all(|next| next.is_ascii_alphanumeric() || next == '_')
}

/// Returns the name and the value of a word that assigns a variable.
pub(crate) fn assignment(word: &str) -> Option<(&str, &str)> {
    word.split_once('=').filter(|(name, _)| is_name(name))
}

/// Parses a number, unless it has a leading zero. To Bash, that can mean padding or an octal number.
fn whole_number(text: &str) -> Option<i64> {
    let number: i64 = text.parse().ok()?;
    (number.to_string() == text).then_some(number)
}

/// Compiles a hard-coded regular expression. Panics if it is invalid.
pub(crate) fn pattern(text: &str) -> regex_lite::Regex {
    regex_lite::Regex::new(text).expect("the tests run each pattern")
}
