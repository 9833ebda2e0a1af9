//! Errors in links.

use super::Link;
use std::fmt;

/// A part of a link that cannot be read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LinkProblem {
    /// The number of the part; the version is part 1. `None` if the problem concerns the whole link.
    pub part: Option<usize>,
    /// The start of the part's text.
    pub text: String,
    /// The description of the problem.
    pub message: String,
}

impl LinkProblem {
    pub(super) fn whole(message: impl Into<String>) -> Self {
        Self {
            part: None,
            text: String::new(),
            message: message.into(),
        }
    }

    pub(super) fn from_part(part: usize, text: &str, message: impl Into<String>) -> Self {
        const SHOWN: usize = 60;
        let text = match text.char_indices().nth(SHOWN) {
            Some((end, _)) => format!("{}…", &text[..end]),
            None => text.to_owned(),
        };
        Self {
            part: Some(part),
            text,
            message: message.into(),
        }
    }
}

/// Formats the problem, such as `part 4 "partitons=8": no such setting; did you mean partitions?`.
impl fmt::Display for LinkProblem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.part {
            Some(part) => write!(f, "part {part} \"{}\": {}", self.text, self.message),
            None => f.write_str(&self.message),
        }
    }
}

/// The run is too large for a link.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LinkTooLong {
    /// The length that the link would have, in characters.
    pub chars: usize,
}

impl fmt::Display for LinkTooLong {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let max_chars = Link::MAX_CHARS;
        write!(
            f,
            "it would have {} characters, but at most {max_chars} are safe: use fewer keys of your own, or less text",
            self.chars
        )
    }
}

impl std::error::Error for LinkTooLong {}
