//! The pages that lead through runs, such as the path before an interview.

/// A page of the path before an interview.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PathPage {
    /// The path's lessons, with their minutes.
    Plan,
    /// The wrong guesses.
    Result,
    /// The sentences of all its lessons, to say aloud, and the way to a challenge.
    Say,
}

impl PathPage {
    /// The path's fragment, with the `#`.
    #[must_use]
    pub fn address(self) -> &'static str {
        match self {
            Self::Plan => "#interview",
            Self::Result => "#interview;result",
            Self::Say => "#interview;say",
        }
    }

    /// `None` for any other address.
    #[must_use]
    pub fn parse(fragment: &str) -> Option<Self> {
        [Self::Plan, Self::Result, Self::Say]
            .into_iter()
            .find(|page| page.address() == fragment)
    }
}

partitura_format::table! {
    /// The page that has led to a run: its name after `path=` in a link, its address, and the link back to it.
    pub enum PathId: [&'static str; 3] {
        /// The lessons before an interview, which follow each other.
        Interview = ["interview", PathPage::Result.address(), "Your guesses"],
        /// A guess that was missed on an earlier day.
        Practice = ["practice", "#practice", "Back to the flashcards"],
        /// A mock interview.
        Mock = ["mock", "#practice;mock", "Back to the interview"],
        /// A student's assignment.
        Assignment = ["assignment", "#assignment", "Your assignment"],
        /// The ready class, while its teacher presents it.
        Class = ["class", "#class", "Back to the class"],
        /// The marks of a class.
        Marks = ["marks", "#class;mark", "Back to the marks"],
    }
}

impl PathId {
    /// The address of a lesson or a challenge on this path. `step` counts from 1.
    #[must_use]
    pub fn address_of(self, id: &str, step: Option<usize>) -> String {
        let step = step.map(|step| format!(";step={step}")).unwrap_or_default();
        format!("#v1;scenario={id}{step};path={}", self.row()[0])
    }
}
