//! The addresses of the pages for a class. `docs/guide/class.md` lists them.

use std::fmt;

/// A page for teaching a class. Displays as its URL fragment, with the `#`. The text of an
/// [`Assignment`](crate::Assignment) in it is not validated yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClassPage {
    /// The ready-made class, with the notes for its teacher.
    Ready,
    /// The slide of the ready-made class's part at this index. The number in the URL counts from 1.
    Slide(usize),
    /// A teacher chooses the parts of an assignment.
    Compose(String),
    /// The questions of an assignment, to print.
    Worksheet(String),
    /// The questions of an assignment with their answers, to print.
    Answers(String),
    /// A student's page for an assignment. An empty text means the assignment that was opened last.
    Assignment(String),
    /// The *Mark a class* page, on which a teacher grades submissions.
    Mark,
    /// The link of a student's submission ([`StudentSubmission`](crate::StudentSubmission)). Opening it adds the
    /// submission to the grading.
    HandIn(String),
}

impl ClassPage {
    /// The URL fragment of the ready-made class's assignment, short enough to type.
    pub const STUDENT: &str = "#class;student";

    /// Reads a fragment with its `#`, such as `#class;slide=3` or `#assignment;…`. `None` for any other address.
    #[must_use]
    pub fn parse(fragment: &str) -> Option<Self> {
        let fragment = unescaped(fragment);
        let (name, rest) = fragment.split_once(';').unwrap_or((&fragment, ""));
        let (page, parts) = rest.split_once('=').unwrap_or((rest, ""));
        Some(match (name, page) {
            ("#class", "new") => Self::Compose(parts.to_owned()),
            ("#class", "worksheet") => Self::Worksheet(parts.to_owned()),
            ("#class", "answers") => Self::Answers(parts.to_owned()),
            // An address counts the slides from 1, and `Slide` from 0.
            ("#class", "slide") => Self::Slide(parts.parse::<usize>().unwrap_or(1).saturating_sub(1)),
            // The student's page of the ready-made class.
            ("#class", "student") => Self::Assignment(crate::ready_class::assignment().to_string()),
            ("#class", "mark") => Self::Mark,
            ("#class", _) => Self::Ready,
            ("#assignment", _) => Self::Assignment(rest.to_owned()),
            ("#hand-in", _) => Self::HandIn(rest.to_owned()),
            _ => return None,
        })
    }
}

/// Decodes percent-encoded `#`, `;` and `,`, because some programs escape them when they forward a link.
pub(crate) fn unescaped(text: &str) -> String {
    let signs = [("%23", "#"), ("%3B", ";"), ("%3b", ";"), ("%2C", ","), ("%2c", ",")];
    signs
        .iter()
        .fold(text.to_owned(), |text, (escaped, sign)| text.replace(escaped, sign))
}

impl fmt::Display for ClassPage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Ready => write!(f, "#class"),
            Self::Slide(index) => write!(f, "#class;slide={}", index + 1),
            Self::Compose(parts) => write!(f, "#class;new={parts}"),
            Self::Worksheet(parts) => write!(f, "#class;worksheet={parts}"),
            Self::Answers(parts) => write!(f, "#class;answers={parts}"),
            Self::Assignment(parts) => write!(f, "#assignment;{parts}"),
            Self::Mark => write!(f, "#class;mark"),
            Self::HandIn(rest) => write!(f, "#hand-in;{rest}"),
        }
    }
}
