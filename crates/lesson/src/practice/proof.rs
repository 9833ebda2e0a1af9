//! *Show me*: the run that proves an answer, and the way back from it.

use super::{InterviewQuestion, PracticePage, PracticeSection};
use serde::{Deserialize, Serialize};

/// The question whose run is open, and where the person came from. A tab keeps it as JSON across a reload, so the
/// names of its fields must not change.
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

impl InterviewQuestion {
    /// Whether the fragment opens the lesson of this question's run. The page writes into the address what the person
    /// does in a run. So after a reload only the lesson is the same as in the question's link.
    #[must_use]
    pub fn has_lesson_of(&self, fragment: &str) -> bool {
        fragment.split(';').nth(1) == self.link.split(';').nth(1)
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;

    #[test]
    fn the_proof_that_a_tab_has_kept_is_read() {
        let kept = r#"{"id":"acks","place":"cheat-sheet","inRound":false}"#;
        let proof: Proof = serde_json::from_str(kept).unwrap();
        assert_eq!(proof.way_back().to_string(), "#cheat-sheet;line=acks");
        assert_eq!(serde_json::to_string(&proof).unwrap(), kept);
    }

    #[test]
    fn a_changed_run_is_still_that_of_the_question() {
        let bank = sample::bank();
        let question = bank.find("a1").unwrap();
        assert!(question.has_lesson_of("#v1;scenario=about-a;at=12.000;acks=1"));
        for other in ["#v1;scenario=about-b;step=1", "#practice;round", ""] {
            assert!(!question.has_lesson_of(other), "{other}");
        }
    }
}
