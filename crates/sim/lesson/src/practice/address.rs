//! The addresses of the practice and the cheat sheet. `docs/guide/practice.md` lists them.

use super::Proof;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The two parts of the site that use the questions.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum PracticeSection {
    /// `#practice`.
    Practice,
    /// `#cheat-sheet`.
    CheatSheet,
}

/// A page of the interview practice or the cheat sheet. Displays as its URL fragment, with the `#`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum PracticePage {
    /// The start page, with the options for a round and the list of all questions.
    Home,
    /// The current question of the round, or its result.
    Round,
    /// Starts a round of questions on the lessons of the interview preparation path, then goes to
    /// [`PracticePage::Round`].
    PathRound,
    /// The mock interview stored in this browser, or, with `Some`, a report that is packed into the link.
    Mock(Option<String>),
    /// The on-call exercise, with the seed of its incident as the link has it. `None` draws a new incident.
    OnCall(Option<String>),
    /// The question with that id.
    Question(String),
    /// The cheat sheet, optionally at the line of the question with this id.
    CheatSheet(Option<String>),
}

impl PracticePage {
    /// Returns the section of the site that the page belongs to.
    #[must_use]
    pub fn section(&self) -> PracticeSection {
        match self {
            Self::CheatSheet(_) => PracticeSection::CheatSheet,
            _ => PracticeSection::Practice,
        }
    }
}

impl fmt::Display for PracticePage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Home => write!(f, "#practice"),
            Self::Round => write!(f, "#practice;round"),
            Self::PathRound => write!(f, "#practice;path=interview"),
            Self::Mock(None) => write!(f, "#practice;mock"),
            Self::Mock(Some(report)) => write!(f, "#practice;mock={report}"),
            Self::OnCall(None) => write!(f, "#practice;incident"),
            Self::OnCall(Some(seed)) => write!(f, "#practice;incident={seed}"),
            Self::Question(id) => write!(f, "#practice;question={id}"),
            Self::CheatSheet(None) => write!(f, "#cheat-sheet"),
            Self::CheatSheet(Some(id)) => write!(f, "#cheat-sheet;line={id}"),
        }
    }
}

/// The target of a URL of the interview practice or the cheat sheet: a page or a simulation run. Displays as its URL
/// fragment, with the `#`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)] // Plain data.
pub enum PracticeAddress {
    Page(PracticePage),
    /// The *Show me* link, which opens the run that proves a question's answer.
    Show(Proof),
}

impl PracticeAddress {
    /// Reads a fragment, with its `#`. Returns `None` for any other address, such as that of a run. Unknown parts are
    /// ignored.
    #[must_use]
    pub fn parse(fragment: &str) -> Option<Self> {
        let (name, rest) = fragment.split_once(';').unwrap_or((fragment, ""));
        let section = match name {
            "#practice" => PracticeSection::Practice,
            "#cheat-sheet" => PracticeSection::CheatSheet,
            _ => return None,
        };
        // After the name come parts such as `;question=id` or `;round`, which are encoded like those of a query.
        let query = rest.replace(';', "&");
        let part = |wanted: &str| {
            let mut parts = form_urlencoded::parse(query.as_bytes());
            parts.find_map(|(name, value)| (name == wanted).then(|| value.into_owned()))
        };
        let in_round = part("round").is_some();
        if let Some(id) = part("show") {
            return Some(Self::Show(Proof { id, section, in_round }));
        }
        Some(Self::Page(match (section, part("question")) {
            (PracticeSection::CheatSheet, _) => PracticePage::CheatSheet(part("line")),
            (PracticeSection::Practice, Some(id)) => PracticePage::Question(id),
            (PracticeSection::Practice, None) if part("mock").is_some() => {
                PracticePage::Mock(part("mock").filter(|report| !report.is_empty()))
            }
            (PracticeSection::Practice, None) if let Some(seed) = part("incident") => {
                PracticePage::OnCall(Some(seed).filter(|seed| !seed.is_empty()))
            }
            (PracticeSection::Practice, None) if in_round => PracticePage::Round,
            (PracticeSection::Practice, None) if part("path").is_some() => PracticePage::PathRound,
            (PracticeSection::Practice, None) => PracticePage::Home,
        }))
    }

    /// Returns the question id in the address, if it has one. The id is not checked against the existing questions.
    #[must_use]
    pub fn question_id(&self) -> Option<&str> {
        match self {
            Self::Page(PracticePage::Question(id) | PracticePage::CheatSheet(Some(id))) => Some(id),
            Self::Page(_) => None,
            Self::Show(proof) => Some(&proof.id),
        }
    }

    /// Returns the page of this address. For a *Show me* address, returns the fallback page to show if the question
    /// does not exist.
    #[must_use]
    pub fn page(&self) -> PracticePage {
        match self {
            Self::Page(page) => page.clone(),
            Self::Show(proof) => proof.return_page(),
        }
    }
}

impl fmt::Display for PracticeAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Page(page) => page.fmt(f),
            Self::Show(Proof { id, section, in_round }) => {
                let page = match section {
                    PracticeSection::CheatSheet => PracticePage::CheatSheet(None),
                    PracticeSection::Practice if *in_round => PracticePage::Round,
                    PracticeSection::Practice => PracticePage::Home,
                };
                write!(f, "{page};show={id}")
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_address_is_read_and_written_and_names_its_page() {
        for (fragment, page, id) in [
            ("#practice", "#practice", None),
            ("#practice;round", "#practice;round", None),
            ("#practice;path=interview", "#practice;path=interview", None),
            ("#practice;question=acks", "#practice;question=acks", Some("acks")),
            ("#practice;show=acks", "#practice;question=acks", Some("acks")),
            ("#practice;round;show=acks", "#practice;round", Some("acks")),
            ("#practice;mock", "#practice;mock", None),
            ("#practice;mock=eJ-_", "#practice;mock=eJ-_", None),
            ("#practice;incident", "#practice;incident", None),
            ("#practice;incident=7", "#practice;incident=7", None),
            ("#cheat-sheet", "#cheat-sheet", None),
            ("#cheat-sheet;line=acks", "#cheat-sheet;line=acks", Some("acks")),
            ("#cheat-sheet;show=acks", "#cheat-sheet;line=acks", Some("acks")),
        ] {
            let address = PracticeAddress::parse(fragment).unwrap();
            assert_eq!(address.to_string(), fragment);
            assert_eq!((address.page().to_string().as_str(), address.question_id()), (page, id));
        }
    }

    #[test]
    fn other_addresses_are_not_those_of_the_practice() {
        for fragment in ["", "#", "#practices", "#v1;scenario=practice", "#v1;practice"] {
            assert_eq!(PracticeAddress::parse(fragment), None, "{fragment}");
        }
    }

    #[test]
    fn escapes_are_read_and_unknown_parts_are_ignored() {
        let address = PracticeAddress::parse("#practice;;from=mail;question=a%20b").unwrap();
        assert_eq!(address.question_id(), Some("a b"));
    }
}
