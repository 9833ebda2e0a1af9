//! A student's submission as a link: `#hand-in;NAME;PACKED`. The plain name in front identifies the sender of a corrupt
//! link.

use crate::address::unescaped;
use crate::assignment::merge_note;
use crate::{Assignment, AssignmentWork, ClassPage, pack, unpack, unversioned};
use partitura_format::{listed_up_to, shortened};
use partitura_lesson::{MovedLesson, Revision};
use serde::{Deserialize, Serialize};
use serde_json::Value;

const START: &str = "#hand-in;";
/// The maximum number of things that one note lists.
pub(crate) const MAX_IN_NOTE: usize = 5;

/// The JSON in the link. The names of its fields must not change.
#[derive(Serialize, Deserialize)]
pub(crate) struct HandIn {
    pub(crate) format: u64,
    pub(crate) name: String,
    /// The id and the revision of each lesson and challenge, as the student's page had them.
    pub(crate) revisions: Vec<(String, u32)>,
    pub(crate) work: AssignmentWork,
}

impl HandIn {
    /// The version of the format.
    pub(crate) const FORMAT: u64 = 1;
}

/// A student's submission for an assignment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StudentSubmission {
    /// The student's name: one line of at most [`StudentSubmission::MAX_NAME`] characters.
    pub name: String,
    /// The student's first guesses and designs.
    pub work: AssignmentWork,
    /// The lessons and challenges of the assignment, in the revisions that the student was given.
    pub(crate) parts: Vec<Revision>,
    /// Remarks on the parts that are merged or unknown.
    pub(crate) notes: Vec<String>,
    /// The lesson of each guess that could not be read as an answer to one of its questions.
    pub(crate) unfit_guesses: Vec<String>,
}

impl StudentSubmission {
    /// The maximum length of a name, in characters.
    pub const MAX_NAME: usize = 60;

    /// Creates a submission for today's lessons, with a sanitised name. Returns `None` if the name is blank.
    #[must_use]
    pub fn new(name: &str, work: AssignmentWork) -> Option<Self> {
        let Assignment(ids) = Assignment::parse(&work.assignment).unwrap_or_default();
        Some(Self {
            parts: ids.into_iter().filter_map(Revision::current).collect(),
            ..Self::without_parts(name, work)?
        })
    }

    fn without_parts(name: &str, mut work: AssignmentWork) -> Option<Self> {
        let name = plain_name(name);
        if name.is_empty() {
            return None;
        }
        // The same work must give the same link, whichever assignments were opened in between.
        work.opened = 0;
        Some(Self {
            name,
            work,
            parts: Vec::new(),
            notes: Vec::new(),
            unfit_guesses: Vec::new(),
        })
    }

    /// The revision of a lesson or challenge that the student was given. `None` if it is not in the assignment.
    #[must_use]
    pub fn revision_of(&self, id: &str) -> Option<Revision> {
        self.parts.iter().copied().find(|part| part.id() == id)
    }

    /// The file of the student's design, if the student was given that revision of the challenge.
    pub(crate) fn design_for(&self, challenge: Revision) -> Option<&str> {
        if !self.parts.contains(&challenge) {
            return None;
        }
        self.work.design(challenge.id())
    }

    /// Returns the URL fragment that holds the submission, with the `#`. A browser never sends a fragment to a server.
    #[must_use]
    pub fn fragment(&self) -> String {
        let name: String = form_urlencoded::byte_serialize(self.name.replace([';', '#'], " ").as_bytes()).collect();
        let revisions = self.parts.iter().map(|part| (part.id().to_owned(), part.number()));
        let hand_in = HandIn {
            format: HandIn::FORMAT,
            name: self.name.clone(),
            revisions: revisions.collect(),
            work: self.work.clone(),
        };
        ClassPage::HandIn(format!("{name};{}", pack(&hand_in))).to_string()
    }

    /// Parses every submission link in `text`. A broken one gives an error such as `line 3 (Anna): …`, and so do other
    /// links of the app.
    #[must_use]
    pub fn all_in(text: &str) -> Vec<Result<Self, String>> {
        let text = unescaped(text);
        let mut found = Vec::new();
        let mut line = 1;
        // Each piece but the first follows a `#`, and so may be the fragment of a link.
        for (index, piece) in text.split('#').enumerate() {
            // `START` is `#hand-in;`, and the split has removed the `#`.
            if is_quoted_printable(piece) {
                found.push(Err(format!(
                    "line {line}: this mail is still quoted-printable, so copy its text from a mail program"
                )));
            } else if let Some(rest) = piece.strip_prefix(&START[1..]) {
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
        const DAMAGED: &str = "the link is cut off, or a character is wrong";
        let json: Option<Value> = rest.split_once(';').and_then(|(_, packed)| unpack(packed));
        let json = json.ok_or(DAMAGED)?;
        let (hand_in, unfit_guesses) = match json["format"].as_u64() {
            None => unversioned::hand_in(&json).ok_or(DAMAGED)?,
            Some(HandIn::FORMAT) => (
                serde_json::from_str(&json.to_string()).map_err(|_| DAMAGED)?,
                Vec::new(),
            ),
            Some(_) => return Err("it is from a newer Partitura, so update this one".to_owned()),
        };

        let mut submission = Self::without_parts(&hand_in.name, hand_in.work).ok_or("it has no name")?;
        submission.unfit_guesses = unfit_guesses;
        submission.find_parts(&hand_in.revisions);
        Ok(submission)
    }

    /// Finds the revisions that the hand-in lists, and notes those that this build does not have.
    fn find_parts(&mut self, revisions: &[(String, u32)]) {
        let mut unknown = Vec::new();
        for (id, number) in revisions {
            if let Some(revision) = Revision::find(id, *number) {
                self.add_part(revision);
            } else if let Some(merged) = MovedLesson::find(id) {
                // It was merged before any revision was kept, and so into the first revisions of its successors.
                for successor in merged.successors() {
                    self.add_part(Revision::find(successor, Revision::FIRST).expect("invariant scenario-is-valid"));
                }
                let note = merge_note(merged);
                if !self.notes.contains(&note) {
                    self.notes.push(note);
                }
            } else if Revision::current(id).is_some() {
                unknown.push(format!("revision {number} of {id}"));
            } else {
                unknown.push(shown_id(id));
            }
        }
        if !unknown.is_empty() {
            let unknown = listed_up_to(MAX_IN_NOTE, unknown);
            self.notes.push(format!(
                "Not marked, because this Partitura does not have it: {unknown}."
            ));
        }
    }

    fn add_part(&mut self, revision: Revision) {
        if self.revision_of(revision.id()).is_none() {
            self.parts.push(revision);
        }
    }
}

/// Makes an id from a hand-in safe to show, and short.
pub(crate) fn shown_id(id: &str) -> String {
    plain(&shortened(id, 40))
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

/// Whether the fragment at the start of `piece` is a submission that a soft line break of quoted-printable has cut.
fn is_quoted_printable(piece: &str) -> bool {
    let mut lines = piece.lines();
    let Some(first) = lines.next().and_then(|line| line.strip_suffix('=')) else {
        return false;
    };
    !first.contains(' ')
        && [first, lines.next().unwrap_or_default()]
            .concat()
            .starts_with(&START[1..])
}
