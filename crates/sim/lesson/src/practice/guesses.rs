//! The guesses that were made in lessons, and when a wrong one is asked again.

use super::PathId;
use crate::{BUILT_IN, NamedAnswer, Revision, STORY, Scenario};
use partitura_engine::base::ShortMap;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;
use tiny_sort::stable::sort_by_key;

/// A person's guess at the question of a lesson step, with the right answer, both worded as in the lesson.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct JudgedGuess {
    /// The id of the lesson.
    pub lesson: String,
    /// The revision of the lesson that has asked.
    pub revision: u32,
    /// The number of the step in that revision, counted from 1.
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

impl JudgedGuess {
    /// Returns the lesson and the step number, from 1, that the guess's step is today.
    #[must_use]
    pub fn step_today(&self) -> (&str, usize) {
        Revision::step_today(&self.lesson, self.revision, self.step).unwrap_or((&self.lesson, self.step))
    }

    /// Returns the address of that step on `path`.
    #[must_use]
    pub fn address(&self, path: PathId) -> String {
        let (lesson, step) = self.step_today();
        path.address_of(lesson, Some(step))
    }
}

/// What a person has done at one question.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct SavedGuess {
    /// The answer that the lesson opens with. `None` if it asks again.
    pub answer: Option<NamedAnswer>,
    /// The choices whose actions have played to the end.
    pub tried: Vec<NamedAnswer>,
    /// Whether `judged` is about `answer`. It is not until the clip has shown the solution.
    is_judged: bool,
    /// The last guess whose solution the person has seen.
    judged: Option<JudgedGuess>,
}

impl SavedGuess {
    /// Replaces the answer. With `None`, the lesson asks again.
    pub fn set_answer(&mut self, answer: Option<NamedAnswer>) {
        self.answer = answer;
        self.tried.clear();
        self.is_judged = false;
    }

    /// Whether the person has seen the solution since the answer.
    #[must_use]
    pub fn is_judged(&self) -> bool {
        self.is_judged
    }

    /// Records the verdict on the answer. Only the first counts, because a replay of the clip is no new guess. A right
    /// guess on the day of a wrong one proves nothing, so the question stays missed. `today` is in days since 1970.
    pub fn judge(&mut self, mut guess: JudgedGuess, today: u32) {
        if self.is_judged {
            return;
        }
        let was_missed = self.judged.as_ref().and_then(|earlier| earlier.missed_on) >= Some(today);
        guess.missed_on = (was_missed || !guess.is_right).then_some(today);
        self.judged = Some(guess);
        self.is_judged = true;
    }
}

/// A person's guesses, by lesson and by the name of the question. Days count from 1970, in local time.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedGuesses(ShortMap<String, SavedGuess>);

impl SavedGuesses {
    /// Returns the key under which a guess is stored.
    #[must_use]
    pub fn key(lesson: &str, question: &str) -> String {
        format!("{lesson} {question}")
    }

    /// Returns the guess at the question with that name.
    #[must_use]
    pub fn get(&self, lesson: &str, question: &str) -> Option<&SavedGuess> {
        self.0.get(&Self::key(lesson, question))
    }

    /// Returns the guess at the question with that name, for a change. It is blank if there was none.
    pub fn get_mut(&mut self, lesson: &str, question: &str) -> &mut SavedGuess {
        self.0.or_default(Self::key(lesson, question))
    }

    /// Forgets the judged guesses at questions that a lesson no longer asks, because a wrong one would be due for ever.
    /// Those of a later revision stay: a newer tab has saved them.
    pub fn forget_removed_questions(&mut self, lesson: &Scenario) {
        let start = Self::key(&lesson.id, "");
        self.0.retain(|key, guess| {
            let name = key.strip_prefix(&start);
            let is_unknown = name.is_some_and(|name| lesson.question_named(name).is_none());
            let judged = guess.judged.as_ref();
            !is_unknown || judged.is_none_or(|judged| judged.revision > lesson.revision)
        });
    }

    /// Returns the last judged guess at each question, by lesson and step.
    #[must_use]
    pub fn judged(&self) -> Vec<&JudgedGuess> {
        let mut all = Vec::from_iter(self.0.values().filter_map(|guess| guess.judged.as_ref()));
        sort_by_key(&mut all, |guess| guess.step_today());
        all
    }

    /// Returns the guesses to ask again: the wrong ones at once, because the interview may be tomorrow, and once more
    /// on a later day. A lesson that was merged into another asks nothing any more. The newest come first: those of
    /// the last day, and of those the ones furthest on in the order of the lessons.
    #[must_use]
    pub fn due(&self, today: u32) -> Vec<&JudgedGuess> {
        let mut due = self.judged();
        due.retain(|guess| !guess.is_right || guess.missed_on.is_some_and(|day| day < today));
        due.retain(|guess| Revision::current(&guess.lesson).is_some());
        sort_by_key(&mut due, |guess| {
            let mut lessons = STORY.iter().chain(BUILT_IN.iter().map(|(id, _)| id));
            Reverse((guess.missed_on, lessons.position(|id| *id == guess.step_today().0)))
        });
        due
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn verdict(is_right: bool) -> JudgedGuess {
        JudgedGuess {
            lesson: "salting".to_owned(),
            revision: 2,
            is_right,
            ..JudgedGuess::default()
        }
    }

    fn guess(guesses: &mut SavedGuesses, is_right: bool, day: u32) {
        let saved = guesses.get_mut("salting", "why");
        saved.set_answer(Some(NamedAnswer::Number(1)));
        saved.judge(verdict(is_right), day);
    }

    #[test]
    fn the_newest_misses_come_first() {
        let mut guesses = SavedGuesses::default();
        for (lesson, day) in [
            ("retry-topics", 1),
            ("hot-partition", 2),
            ("salting", 2),
            ("broker-dies", 2),
        ] {
            let lesson = lesson.to_owned();
            guesses.get_mut(&lesson, "why").judge(
                JudgedGuess {
                    lesson,
                    ..JudgedGuess::default()
                },
                day,
            );
        }
        let lessons = Vec::from_iter(guesses.due(2).into_iter().map(|guess| &*guess.lesson));
        assert_eq!(lessons, ["broker-dies", "salting", "hot-partition", "retry-topics"]);
    }

    #[test]
    fn a_missed_guess_is_due_at_once_and_again_until_it_is_known_on_a_later_day() {
        let mut guesses = SavedGuesses::default();
        let turns = [(1, true), (1, false), (1, true), (2, false), (5, true)];
        let due = turns.map(|(day, is_right)| {
            guess(&mut guesses, is_right, day);
            assert!(guesses.judged().iter().map(|guess| guess.is_right).eq([is_right]));
            [day, day + 1].map(|day| guesses.due(day).len())
        });
        assert_eq!(due, [[0, 0], [1, 1], [0, 1], [1, 1], [0, 0]]);
    }

    #[test]
    fn a_replay_on_a_later_day_is_no_new_guess() {
        let mut guesses = SavedGuesses::default();
        guess(&mut guesses, false, 1);
        guess(&mut guesses, true, 1);
        guesses.get_mut("salting", "why").judge(verdict(true), 2);
        assert_eq!(guesses.due(2).len(), 1);
    }

    #[test]
    fn a_miss_stays_due_when_its_lesson_starts_again_but_not_when_its_question_is_gone() {
        let mut guesses = SavedGuesses::default();
        guess(&mut guesses, false, 1);
        guesses.get_mut("salting", "why").set_answer(None);
        let mut lesson = Scenario::built_in("salting").unwrap();
        let ask = lesson.steps.iter_mut().find_map(|step| step.ask.as_mut()).unwrap();
        ask.name = "why".to_owned();
        guesses.forget_removed_questions(&lesson);
        guesses.forget_removed_questions(&Scenario::built_in("broker-dies").unwrap());
        assert_eq!(guesses.due(1).len(), 1);

        // A tab with an earlier revision does not know the question either.
        lesson.steps.clear();
        lesson.revision = 1;
        guesses.forget_removed_questions(&lesson);
        assert_eq!(guesses.due(1).len(), 1);
        lesson.revision = 3;
        guesses.forget_removed_questions(&lesson);
        assert_eq!(guesses.due(1).len(), 0);
    }
}
