//! The contents of the cheat sheet: one line for each question, by subject.

use super::{PracticeAddress, PracticeSection, Proof, QuestionBank, QuestionSubject};

/// The part of the cheat sheet that is shown and printed.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct CheatSheet {
    /// The id of the only subject to show. `None` means all subjects.
    pub subject: Option<String>,
}

impl CheatSheet {
    /// The cheat sheet's subjects. Each of their questions has a line.
    pub fn subjects<'b>(&self, bank: &'b QuestionBank) -> impl Iterator<Item = &'b QuestionSubject> {
        bank.chosen_subjects(self.subject.as_deref())
    }

    /// Clears the subject filter if it hides the question `id`.
    pub fn include_line(&mut self, bank: &QuestionBank, id: &str) {
        if !self.subjects(bank).any(|subject| subject.position(id).is_some()) {
            self.subject = None;
        }
    }

    /// Returns the link on the cheat sheet's line for the question `id`, which opens the run that proves the answer.
    #[must_use]
    pub fn link(id: &str) -> PracticeAddress {
        PracticeAddress::Show(Proof {
            id: id.to_owned(),
            section: PracticeSection::CheatSheet,
            in_round: false,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;

    #[test]
    fn the_chosen_subject_stays_unless_a_line_of_another_one_is_asked_for() {
        let bank = sample::bank();
        let mut sheet = CheatSheet {
            subject: Some("b".to_owned()),
        };
        let mut shown_for = |id| -> Vec<&str> {
            sheet.include_line(&bank, id);
            sheet.subjects(&bank).map(|subject| subject.id.as_str()).collect()
        };
        assert_eq!(shown_for("b2"), ["b"]);
        assert_eq!(shown_for("a2"), ["a", "b"]);
    }
}
