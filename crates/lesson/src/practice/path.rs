//! The path before an interview: its own pages, and the guesses that were made in its lessons.

use crate::BEFORE_AN_INTERVIEW;
use serde::{Deserialize, Serialize};

/// A page of the path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PathPage {
    /// Its lessons, with their minutes.
    Plan,
    /// The wrong guesses, and the way to a round of practice.
    Result,
}

impl PathPage {
    /// Its fragment, with the `#`.
    #[must_use]
    pub fn address(self) -> &'static str {
        match self {
            Self::Plan => "#interview",
            Self::Result => "#interview;result",
        }
    }

    /// `None` for any other address.
    #[must_use]
    pub fn parse(fragment: &str) -> Option<Self> {
        [Self::Plan, Self::Result]
            .into_iter()
            .find(|page| page.address() == fragment)
    }
}

/// A guess with its answer, in the words of the lesson.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PathGuess {
    /// The id of the lesson.
    pub lesson: String,
    /// From 1.
    pub step: usize,
    /// What the step has asked.
    pub question: String,
    /// What the person has said.
    pub given: String,
    /// What the run has shown.
    pub answer: String,
    /// The explanation of that answer.
    pub why: String,
    /// A number can be right without being the answer.
    pub is_right: bool,
}

/// The last guess at each question of the path, in the order of the path. Browsers keep it as JSON.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct PathGuesses(Vec<PathGuess>);

impl PathGuesses {
    /// Reads [`PathGuesses::to_json`]. A damaged text has no guesses.
    #[must_use]
    pub fn from_json(text: &str) -> Self {
        let mut guesses = Self::default();
        for guess in serde_json::from_str::<Vec<PathGuess>>(text).unwrap_or_default() {
            guesses.note(guess);
        }
        guesses
    }

    /// The text that a browser keeps.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::json!(self.0).to_string()
    }

    /// Replaces the earlier guess at that step. A lesson that is not on the path is ignored.
    pub fn note(&mut self, guess: PathGuess) {
        let place = |one: &PathGuess| Some((BEFORE_AN_INTERVIEW.iter().position(|id| *id == one.lesson)?, one.step));
        match self.0.binary_search_by_key(&place(&guess), place) {
            _ if place(&guess).is_none() => {}
            Ok(earlier) => self.0[earlier] = guess,
            Err(free) => self.0.insert(free, guess),
        }
    }

    /// The number of questions with a guess.
    #[must_use]
    pub fn count(&self) -> usize {
        self.0.len()
    }

    /// Those that were wrong.
    pub fn wrong(&self) -> impl Iterator<Item = &PathGuess> {
        self.0.iter().filter(|guess| !guess.is_right)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn guess(lesson: &str, step: usize, is_right: bool) -> PathGuess {
        PathGuess {
            lesson: lesson.to_owned(),
            step,
            question: "How many?".to_owned(),
            given: "3".to_owned(),
            answer: "4".to_owned(),
            why: "One more.".to_owned(),
            is_right,
        }
    }

    #[test]
    fn the_last_guess_counts_and_the_wrong_ones_are_in_the_order_of_the_path() {
        let [first, second, ..] = BEFORE_AN_INTERVIEW;
        let mut guesses = PathGuesses::default();
        for (lesson, step, is_right) in [
            (second, 2, false),
            (first, 5, false),
            (first, 2, false),
            ("not-on-the-path", 1, false),
            (first, 2, true),
        ] {
            guesses.note(guess(lesson, step, is_right));
        }
        let kept = PathGuesses::from_json(&guesses.to_json());
        assert_eq!(kept.count(), 3);
        assert!(kept.wrong().eq(&[guess(first, 5, false), guess(second, 2, false)]));
        assert_eq!(PathGuesses::from_json("[7"), PathGuesses::default());
    }
}
