//! A round of practice questions, its options, and when a missed question is repeated in it.

use super::{InterviewQuestion, Level, QuestionBank};
use serde::{Deserialize, Serialize};

/// The number of other questions after which a missed question is repeated, once, in the same round.
const OTHERS_BETWEEN: usize = 3;

/// The options for a round of practice questions.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct RoundOptions {
    /// The job level of the questions. `None` means all levels.
    pub level: Option<Level>,
    /// The id of a subject. `None` means all subjects except the true-or-false statements.
    pub subject: Option<String>,
    /// The largest number of questions. 0 means all.
    pub size: usize,
    /// The time for each question. 0 means no timer.
    pub seconds: u64,
}

impl Default for RoundOptions {
    fn default() -> Self {
        Self {
            level: None,
            subject: None,
            size: 10,
            seconds: 60,
        }
    }
}

impl RoundOptions {
    /// The questions of the chosen level and subject.
    pub fn matching<'b>(&self, bank: &'b QuestionBank) -> impl Iterator<Item = &'b InterviewQuestion> {
        let subjects = bank.chosen_subjects(self.subject.as_deref());
        let subjects = subjects.filter(|subject| self.subject.is_some() || !subject.is_true_or_false());
        let questions = subjects.flat_map(|subject| &subject.questions);
        questions.filter(|question| self.level.is_none_or(|level| question.level == level))
    }

    /// Returns the number of questions in a round with these options.
    #[must_use]
    pub fn round_size(&self, bank: &QuestionBank) -> usize {
        let matching = self.matching(bank).count();
        if self.size == 0 {
            matching
        } else {
            matching.min(self.size)
        }
    }
}

/// The progress of a round of practice questions, as lists of question ids.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Round {
    /// The questions that are still to be asked, the next one first.
    pub waiting: Vec<String>,
    /// The questions that were known at the first try.
    pub known: Vec<String>,
    /// The questions that were missed at the first try.
    pub missed: Vec<String>,
}

impl Round {
    /// The id of the question that is asked now; `None` after the last one.
    #[must_use]
    pub fn current(&self) -> Option<&str> {
        self.waiting.first().map(String::as_str)
    }

    /// Returns the number of the current question, from 1. `None` if it is being repeated after a miss, or if the round
    /// is over.
    #[must_use]
    pub fn current_number(&self) -> Option<usize> {
        let is_first_try = !self.missed.contains(self.waiting.first()?);
        is_first_try.then_some(self.known.len() + self.missed.len() + 1)
    }

    /// The number of different questions.
    #[must_use]
    pub fn size(&self) -> usize {
        let unasked = self.waiting.iter().filter(|id| !self.missed.contains(id));
        unasked.count() + self.known.len() + self.missed.len()
    }

    /// Records the answer to the current question, and returns its id. `None` if the round is over.
    pub(super) fn answer(&mut self, is_known: bool) -> Option<String> {
        if self.waiting.is_empty() {
            return None;
        }
        let id = self.waiting.remove(0);
        // Only the first try counts, and a question is repeated only once.
        if self.missed.contains(&id) {
            return Some(id);
        }
        if is_known {
            self.known.push(id.clone());
        } else {
            self.missed.push(id.clone());
            // A missed question is asked again after a few others.
            self.waiting.insert(OTHERS_BETWEEN.min(self.waiting.len()), id.clone());
        }
        Some(id)
    }
}

#[cfg(test)]
mod tests {
    use super::super::sample;
    use super::*;

    fn round(ids: &str) -> Round {
        Round {
            waiting: ids.split(' ').map(str::to_owned).collect(),
            ..Round::default()
        }
    }

    #[test]
    fn a_missed_question_comes_back_once_after_three_others() {
        let mut round = round("a b c d e");
        let mut asked = Vec::new();
        while let Some(id) = round.current() {
            let number = round.current_number().map_or("again".to_owned(), |n| n.to_string());
            asked.push(format!("{id} {number}"));
            round.answer(!matches!(id, "a" | "e"));
            assert_eq!(round.size(), 5);
        }
        assert_eq!(asked, ["a 1", "b 2", "c 3", "d 4", "a again", "e 5", "e again"]);
        assert_eq!(
            (round.known.join(" "), round.missed.join(" ")),
            ("b c d".into(), "a e".into())
        );
        assert_eq!(round.answer(true), None);
    }

    #[test]
    fn statements_come_only_in_a_round_of_their_own() {
        let mut bank = sample::bank();
        bank.subjects[1]
            .questions
            .iter_mut()
            .for_each(|one| one.is_true = Some(false));
        let mut options = RoundOptions::default();
        assert!(options.matching(&bank).all(|question| question.id.starts_with('a')));
        options.subject = Some("b".to_owned());
        assert_eq!(options.round_size(&bank), 6);
    }

    #[test]
    fn the_choices_limit_the_questions() {
        let bank = sample::bank();
        let mut options = RoundOptions::default();
        assert_eq!(options.round_size(&bank), 10);
        options.size = 0;
        assert_eq!(options.round_size(&bank), 12);
        (options.level, options.subject, options.size) = (Some(Level::Senior), Some("b".to_owned()), 5);
        let ids: Vec<&str> = options.matching(&bank).map(|question| question.id.as_str()).collect();
        assert_eq!((ids, options.round_size(&bank)), (vec!["b2", "b5"], 2));
    }
}
