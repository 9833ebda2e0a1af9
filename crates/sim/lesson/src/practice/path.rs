//! Guided paths through lessons and challenges, such as the interview preparation path.

/// A page of the interview preparation path, a guided sequence of lessons.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PathPage {
    /// The list of the path's lessons, with the minutes that each takes.
    Plan,
    /// The list of the person's wrong guesses.
    Result,
    /// One answer for each of the path's lessons, to say aloud, and a link to a challenge.
    Say,
}

impl PathPage {
    /// Returns the page's URL fragment, with the `#`.
    #[must_use]
    pub fn address(self) -> &'static str {
        match self {
            Self::Plan => "#interview",
            Self::Result => "#interview;result",
            Self::Say => "#interview;say",
        }
    }

    /// Parses a URL fragment, with its `#`. Returns `None` if it is not a page of the path.
    #[must_use]
    pub fn parse(fragment: &str) -> Option<Self> {
        // The story used to end on a page of its own.
        if fragment == "#interview;story" {
            return Some(Self::Say);
        }
        [Self::Plan, Self::Result, Self::Say]
            .into_iter()
            .find(|page| page.address() == fragment)
    }
}

partitura_format::table! {
    /// The page from which a run was opened. Each row has the value of `path=` in a link, the page's address, and the
    /// label of the link back to it.
    pub enum PathId: [&'static str; 3] {
        /// The interview preparation path, whose lessons follow each other.
        Interview = ["interview", PathPage::Result.address(), "Your guesses"],
        /// The practice page, which repeats a guess that was wrong on an earlier day.
        Practice = ["practice", "#practice", "Back to the flashcards"],
        /// A mock interview.
        Mock = ["mock", "#practice;mock", "Back to the interview"],
        /// A student's assignment.
        Assignment = ["assignment", "#assignment", "Your assignment"],
        /// The ready-made class, while a teacher presents it.
        Class = ["class", "#class", "Back to the class"],
        /// The page with the grades of a class.
        Marks = ["marks", "#class;mark", "Back to the marks"],
    }
}

impl PathId {
    /// The address of a lesson or a challenge on this path. `step` counts from 1.
    #[must_use]
    pub fn address_of(self, id: &str, step: Option<usize>) -> String {
        format!("{};path={}", crate::lesson_address(id, step), self.row()[0])
    }
}
