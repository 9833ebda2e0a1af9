//! A student's submission as a link: `#hand-in;NAME;PACKED`. The plain name in front identifies the sender of a corrupt
//! link.

use crate::address::unescaped;
use crate::{Assignment, AssignmentWork, ClassPage, pack, unpack};
use serde::{Deserialize, Serialize};

const START: &str = "#hand-in;";

/// A student's submission for an assignment.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct StudentSubmission {
    /// The student's name: one line of at most [`StudentSubmission::MAX_NAME`] characters.
    pub name: String,
    /// The student's first guesses and designs.
    pub work: AssignmentWork,
}

impl StudentSubmission {
    /// The maximum length of a name, in characters.
    pub const MAX_NAME: usize = 60;

    /// Creates a submission with a sanitised name. Returns `None` if the name is blank.
    #[must_use]
    pub fn new(name: &str, work: AssignmentWork) -> Option<Self> {
        let name = plain_name(name);
        if name.is_empty() {
            return None;
        }
        Some(Self { name, work })
    }

    /// Returns the URL fragment that holds the submission, with the `#`. A browser never sends a fragment to a server.
    #[must_use]
    pub fn fragment(&self) -> String {
        let name: String = form_urlencoded::byte_serialize(self.name.replace([';', '#'], " ").as_bytes()).collect();
        ClassPage::HandIn(format!("{name};{}", pack(self))).to_string()
    }

    /// Parses every submission link in `text`. A broken one gives an error such as `line 3 (Anna): …`, and so do other
    /// links of the app.
    pub(crate) fn all_in(text: &str) -> Vec<Result<Self, String>> {
        let text = unescaped(text);
        let mut found = Vec::new();
        let mut line = 1;
        // Each piece but the first follows a `#`, and so may be the fragment of a link.
        for (index, piece) in text.split('#').enumerate() {
            // `START` is `#hand-in;`, and the split has removed the `#`.
            if let Some(rest) = piece.strip_prefix(&START[1..]) {
                let name = rest.split([';', '\n']).next().unwrap_or_default();
                // Percent-decode the student's name for the error message, by parsing it as a form key without a value.
                let name = form_urlencoded::parse(name.as_bytes())
                    .next()
                    .map(|(name, _)| plain_name(&name));
                found.push(
                    Self::read(rest)
                        .map_err(|problem| format!("line {line} ({}): {problem}", name.unwrap_or_default())),
                );
            } else if index > 0
                && ["v1;", "v1z;", "assignment", "hand"]
                    .iter()
                    .any(|start| piece.starts_with(start))
            {
                // These are the starts of links to a run or an assignment, and of a damaged submission.
                found.push(Err(format!("line {line}: this link is not one that Hand in gives")));
            }
            line += piece.matches('\n').count();
        }
        found
    }

    fn read(rest: &str) -> Result<Self, String> {
        let read = rest.split_once(';').and_then(|(_, packed)| unpack(packed));
        let Self { name, work } = read.ok_or("the link is cut off, or a character is wrong")?;
        Assignment::parse(&work.assignment)?;
        Ok(Self::new(&name, work).ok_or("it has no name")?)
    }
}

/// Replaces control characters and bidirectional overrides with spaces, so that the text cannot control a terminal or
/// reverse what follows.
pub(crate) fn plain(text: &str) -> String {
    text.replace(
        |letter: char| letter.is_control() || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}'),
        " ",
    )
}

fn plain_name(name: &str) -> String {
    plain(name).trim().chars().take(StudentSubmission::MAX_NAME).collect()
}
