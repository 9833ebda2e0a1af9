//! The contents of the cheat sheet: one line for each question. Those of the common questions come first.

use super::{COMMON, InterviewQuestion, PracticeAddress, PracticeSection, Proof, QuestionBank};

/// The lines of one subject in one part of the cheat sheet.
#[derive(Debug, Clone)]
pub struct SheetSection<'b> {
    /// The title of the subject.
    pub title: &'b str,
    /// The questions, of which there is at least one.
    pub questions: Vec<&'b InterviewQuestion>,
}

/// The two parts of the cheat sheet. Each question is in one of them.
#[derive(Debug, Clone)]
pub struct CheatSheet<'b> {
    /// What a candidate needs on the morning of the interview.
    pub essentials: Vec<SheetSection<'b>>,
    /// All other lines.
    pub more: Vec<SheetSection<'b>>,
}

impl<'b> CheatSheet<'b> {
    /// Divides the questions of `bank`.
    #[must_use]
    pub fn new(bank: &'b QuestionBank) -> Self {
        let [essentials, more] = [true, false].map(|is_common| {
            let is_in_part = |question: &&InterviewQuestion| COMMON.contains(&&*question.id) == is_common;
            let sections = bank.subjects.iter().map(|subject| SheetSection {
                title: &subject.title,
                questions: subject.questions.iter().filter(is_in_part).collect(),
            });
            sections.filter(|section| !section.questions.is_empty()).collect()
        });
        Self { essentials, more }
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
