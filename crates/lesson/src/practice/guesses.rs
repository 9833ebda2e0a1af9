//! The guesses that were made in lessons, and when a wrong one is asked again.

use serde::{Deserialize, Serialize};

/// A person's guess at the question of a lesson step, with the right answer, both worded as in the lesson.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct JudgedGuess {
    /// The id of the lesson.
    pub lesson: String,
    /// The number of the step, counted from 1.
    pub step: usize,
    /// The question that the step asked.
    pub question: String,
    /// The answer that the person gave.
    pub given: String,
    /// The right answer, as the run showed it.
    pub answer: String,
    /// The explanation of the right answer.
    pub why: String,
    /// Whether the guess counts as right. A numeric guess can be right without matching the answer exactly.
    pub is_right: bool,
    /// The day of the last wrong guess, in days since 1970. A right guess on a later day resets it to `None`.
    pub missed_on: Option<u32>,
}

/// The last guess at each question, by lesson and step. Browsers keep it as JSON. Days count from 1970, in local time.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct JudgedGuesses(Vec<JudgedGuess>);

impl JudgedGuesses {
    /// Records a guess, replacing any earlier one for the same step. A right guess on the day of a wrong one proves
    /// nothing, so the question stays missed. `today` is in days since 1970.
    pub fn note(&mut self, mut guess: JudgedGuess, today: u32) {
        let earlier = self
            .0
            .extract_if(.., |one| one.lesson == guess.lesson && one.step == guess.step)
            .last();
        let was_missed = earlier.is_some_and(|earlier| earlier.missed_on >= Some(today));
        guess.missed_on = (was_missed || !guess.is_right).then_some(today);
        let index = self
            .0
            .partition_point(|one| (&one.lesson, one.step) < (&guess.lesson, guess.step));
        self.0.insert(index, guess);
    }

    /// The guesses in one lesson.
    pub fn of(&self, lesson: &str) -> impl Iterator<Item = &JudgedGuess> {
        self.0.iter().filter(move |guess| guess.lesson == lesson)
    }

    /// Returns the guesses to ask again: the wrong ones at once, because the interview may be tomorrow, and once more
    /// on a later day. `today` is in days since 1970.
    pub fn due(&self, today: u32) -> impl Iterator<Item = &JudgedGuess> {
        self.0
            .iter()
            .filter(move |guess| !guess.is_right || guess.missed_on.is_some_and(|day| day < today))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missed_guess_is_due_at_once_and_again_until_it_is_known_on_a_later_day() {
        let mut guesses = JudgedGuesses::default();
        let turns = [(1, true), (1, false), (1, true), (2, false), (5, true)];
        let due = turns.map(|(day, is_right)| {
            guesses.note(
                JudgedGuess {
                    is_right,
                    ..JudgedGuess::default()
                },
                day,
            );
            assert!(guesses.of("").map(|guess| guess.is_right).eq([is_right]));
            [day, day + 1].map(|day| guesses.due(day).count())
        });
        assert_eq!(due, [[0, 0], [1, 1], [0, 1], [1, 1], [0, 0]]);
    }

    #[test]
    fn the_guesses_of_an_earlier_version_are_read() {
        let stored = r#"[{"lesson":"a","step":2,"question":"?","given":"3","answer":"4","why":".","isRight":false}]"#;
        assert_eq!(
            serde_json::from_str::<JudgedGuesses>(stored).unwrap().of("a").count(),
            1
        );
    }
}
