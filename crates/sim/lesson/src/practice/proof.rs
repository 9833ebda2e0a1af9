//! The *Show me* link: opens the run that proves an answer, and remembers the page to return to.

use super::{PracticePage, PracticeSection, QuestionBank};
use serde::{Deserialize, Serialize};

/// A *Show me* request: the question whose answer a run should prove, and the page that the person came from.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Proof {
    /// The id of the question.
    pub id: String,
    /// The part of the site that has opened the run.
    #[serde(rename = "place")]
    pub section: PracticeSection,
    /// Whether the question was asked in a round.
    pub in_round: bool,
}

impl Proof {
    /// Returns the page from which the run was opened.
    #[must_use]
    pub fn return_page(&self) -> PracticePage {
        match self.section {
            PracticeSection::CheatSheet => PracticePage::CheatSheet(Some(self.id.clone())),
            PracticeSection::Practice if self.in_round => PracticePage::Round,
            PracticeSection::Practice => PracticePage::Question(self.id.clone()),
        }
    }
}

/// A *Show me* request with the link of the run that it opened. A browser tab keeps it as JSON across a reload.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenedProof {
    /// The question, and the page to return to.
    #[serde(flatten)]
    pub proof: Proof,
    /// The link to the question's run. It lets a reloaded page recognise the run before the questions are loaded.
    pub link: String,
}

impl OpenedProof {
    /// Looks up the link to the run that proves a practice question's answer. Returns `None` for an unknown question.
    #[must_use]
    pub fn new(proof: Proof, bank: &QuestionBank) -> Option<Self> {
        let link = bank.find(&proof.id)?.link.clone();
        Some(Self { proof, link })
    }

    /// Whether the link points to a simulated time (`at=`) rather than to a lesson step.
    #[must_use]
    pub fn is_of_a_moment(&self) -> bool {
        self.link.contains(";at=")
    }

    /// Whether the URL fragment opens the same lesson as the question's link. Only the lesson is compared, because the
    /// page writes the person's actions into the URL.
    #[must_use]
    pub fn has_lesson_of(&self, fragment: &str) -> bool {
        fragment.split(';').nth(1) == self.link.split(';').nth(1)
    }
}

#[cfg(test)]
mod tests {
    use super::super::{CheatSheet, PracticeAddress, sample};
    use super::*;

    fn opened(id: &str) -> Option<OpenedProof> {
        let PracticeAddress::Show(proof) = CheatSheet::link(id) else {
            panic!("a line leads to a run");
        };
        OpenedProof::new(proof, &sample::bank())
    }

    #[test]
    fn a_tab_keeps_the_link_and_the_way_back() {
        let kept = r##"{"id":"a1","place":"cheat-sheet","inRound":false,"link":"#v1;scenario=about-a;step=1"}"##;
        assert_eq!(serde_json::from_str(kept).ok(), opened("a1"));
        assert_eq!(serde_json::to_string(&opened("a1")).unwrap(), kept);
        assert_eq!(opened("gone"), None);
    }

    #[test]
    fn a_changed_run_is_still_that_of_the_question() {
        let opened = opened("a1").unwrap();
        assert!(opened.has_lesson_of("#v1;scenario=about-a;at=12.000;acks=1"));
        for other in ["#v1;scenario=about-b;step=1", "#practice;round", ""] {
            assert!(!opened.has_lesson_of(other), "{other}");
        }
    }
}
