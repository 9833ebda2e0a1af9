//! *Show me*: the run that proves an answer, and the way back from it.

use super::{PracticePage, PracticeSection, QuestionBank};
use serde::{Deserialize, Serialize};

/// The question whose run is asked for, and where the person came from.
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
    /// The page that has opened the run.
    #[must_use]
    pub fn way_back(&self) -> PracticePage {
        match self.section {
            PracticeSection::CheatSheet => PracticePage::CheatSheet(Some(self.id.clone())),
            PracticeSection::Practice if self.in_round => PracticePage::Round,
            PracticeSection::Practice => PracticePage::Question(self.id.clone()),
        }
    }
}

/// A proof with the run that it has opened. A tab keeps it as JSON across a reload.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct OpenedProof {
    /// The question, and the way back.
    #[serde(flatten)]
    pub proof: Proof,
    /// The question's link. With it, a reloaded page knows the run before the questions have arrived.
    pub link: String,
}

impl OpenedProof {
    /// `None` if there is no such question.
    #[must_use]
    pub fn new(proof: Proof, bank: &QuestionBank) -> Option<Self> {
        let link = bank.find(&proof.id)?.link.clone();
        Some(Self { proof, link })
    }

    /// Whether the link names a moment, and no step.
    #[must_use]
    pub fn is_of_a_moment(&self) -> bool {
        self.link.contains(";at=")
    }

    /// Whether the fragment opens the lesson of this run. The page writes into the address what the person does in a
    /// run. So after a reload only the lesson is the same as in the question's link.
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
