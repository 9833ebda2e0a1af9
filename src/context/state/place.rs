//! The reader's place in a lesson: their guesses, the open step, and whether they have finished. Each change of the page
//! saves it, and a link to the lesson restores it.

use super::PageState;
use crate::browser::today;
use crate::store;
use partitura_exam::Homework;
use partitura_lesson::practice::{JudgedGuess, PathId, SavedGuess, SavedGuesses};
use partitura_lesson::{Ask, NamedAnswer, Revision, Scenario, lesson_address};
use partitura_run::controls::guess::{GivenAnswer, Guess};
use partitura_scene::lesson::order::next_after;
use partitura_store::{ContinueLink, FinishedLessons, TabState};

/// What is saved of a lesson. Only its changes are written, so a tab never undoes what another one has saved.
#[derive(Default, PartialEq)]
pub(super) struct LessonPlace {
    guesses: Vec<GuessState>,
    /// `None` while the lesson is only being looked at.
    position: Option<LessonPosition>,
}

#[derive(PartialEq)]
struct GuessState {
    step: usize,
    given: GivenAnswer,
    is_given_by_user: bool,
    tried: Vec<usize>,
    is_solved: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum LessonPosition {
    Step(usize),
    Finished,
}

impl PageState {
    /// The start page, the editor, an embedded page and the proof of a practice answer have no place to keep.
    fn has_place(&self) -> bool {
        let is_other_page = self.layout.is_at_start || self.layout.is_embedded || self.playback.mode().is_editor();
        !is_other_page && self.playback.step().is_some() && !self.proof.is_unchanged()
    }

    fn scenario(&self) -> &Scenario {
        self.playback.run().scenario()
    }

    fn is_homework(&self) -> bool {
        self.layout.path == Some(PathId::Assignment) && self.origin.is_none()
    }

    /// The name under which the guesses are saved. A file or a task may have the id of a built-in lesson.
    fn saved_name(&self) -> String {
        let Scenario { id, title, .. } = self.scenario();
        match self.origin {
            Some(_) => format!("file:{id}:{title}"),
            None => id.clone(),
        }
    }

    fn place(&self) -> LessonPlace {
        let playback = &self.playback;
        let guesses = playback.guesses().map(|(guess, ask)| GuessState {
            step: guess.step,
            given: guess.given,
            is_given_by_user: guess.is_given_by_user(),
            tried: Vec::from_iter((0..ask.choices().len()).filter(|choice| guess.has_tried(*choice))),
            is_solved: guess.solution.is_some(),
        });
        // A link into the middle of a lesson, as from a term's tooltip, counts only once the reader does something.
        let position = match playback.step_number() {
            _ if self.is_touched && playback.is_played_through() => Some(LessonPosition::Finished),
            step if self.is_touched || step == 0 => Some(LessonPosition::Step(step)),
            _ => None,
        };
        LessonPlace {
            guesses: guesses.collect(),
            position,
        }
    }

    /// Gives a lesson that has just opened its saved guesses. A class is asked afresh, whatever its teacher has guessed.
    pub(super) fn restore_place(&mut self, is_summary: bool) {
        let guesses = match self.has_place() && !self.layout.is_presenting {
            true => self.saved_guesses(),
            false => Vec::new(),
        };
        self.playback.restore_guesses(guesses);
        if is_summary {
            self.playback.restore_summary();
        }
        self.follow_step();
        self.take_place_as_saved();

        let is_today = Revision::find(&self.scenario().id, self.scenario().revision).is_some_and(Revision::is_current);
        if self.has_place() && self.origin.is_none() && is_today {
            store::change(|saved: &mut SavedGuesses| saved.forget_removed_questions(self.scenario()));
        }
        self.save_place();
    }

    /// Makes the guesses that the playback has now no news, so that none is saved or deleted for them. A verdict may
    /// still be missing from the store.
    pub(super) fn take_place_as_saved(&mut self) {
        let mut guesses = self.place().guesses;
        for guess in &mut guesses {
            guess.is_solved = false;
        }
        self.saved_place = LessonPlace {
            guesses,
            position: None,
        };
        self.save_homework();
    }

    fn saved_guesses(&self) -> Vec<Guess> {
        let saved: SavedGuesses = store::read();
        let homework: Homework = store::read();
        let shown = store::read::<TabState>().assignment;
        let name = self.saved_name();
        // A link that a classmate has copied names the path, but this browser may not have the assignment.
        let is_assigned = self.is_homework() && homework.includes(&name);
        let restore = |step: usize, ask: &Ask| {
            let guess = saved.get(&name, &ask.name).cloned().unwrap_or_default();
            // An assignment counts its own first answers, whatever was guessed outside it.
            let answer = if is_assigned {
                homework.first_answer(&shown, &name, &ask.name)?
            } else if self.asks_again(step, &guess) {
                return None;
            } else {
                guess.answer.as_ref()?
            };
            let mut tried = Vec::new();
            for choice in guess.tried.iter().filter(|_| guess.answer.as_ref() == Some(answer)) {
                if let Some(GivenAnswer::Choice(index)) = GivenAnswer::from_named(choice, ask) {
                    tried.push(index);
                }
            }
            Some(Guess::restored(step, GivenAnswer::from_named(answer, ask)?, tried))
        };
        let steps = self.scenario().steps.iter().enumerate();
        steps
            .filter_map(|(index, step)| restore(index, step.ask.as_ref()?))
            .collect()
    }

    /// Whether the practice page has opened this step to repeat its question, and it has no new answer yet.
    fn asks_again(&self, step: usize, guess: &SavedGuess) -> bool {
        let is_open_question = step == self.playback.step_number() && self.playback.is_asking();
        self.layout.path == Some(PathId::Practice) && is_open_question && guess.is_judged()
    }

    /// Writes what has changed since the last call.
    pub(in crate::context) fn save_place(&mut self) {
        if self.layout.is_at_start || self.playback.step().is_none() {
            return;
        }
        let place = self.place();
        if place == self.saved_place {
            return;
        }
        let before = std::mem::replace(&mut self.saved_place, place);
        if !self.has_place() {
            return;
        }
        if before.guesses != self.saved_place.guesses {
            self.save_homework();
            // A guess in a changed run is about something else than the lesson asks.
            if !self.playback.has_left_lesson() {
                store::change(|saved| self.note_guesses(&before.guesses, saved));
            }
        }
        if let Some(position) = self.saved_place.position
            && before.position != Some(position)
            && self.origin.is_none()
        {
            self.save_position(position);
        }
    }

    /// A question that a link has skipped counts as passed, because its answer is on the screen.
    fn save_homework(&self) {
        if self.has_place() && self.is_homework() && self.playback.guesses().next().is_some() {
            store::change(|homework: &mut Homework| {
                for (guess, _) in self.playback.guesses() {
                    homework.note_guess(self.scenario(), guess.step, guess.given);
                }
            });
        }
    }

    fn note_guesses(&self, before: &[GuessState], saved: &mut SavedGuesses) {
        let name = self.saved_name();
        for (index, step) in self.scenario().steps.iter().enumerate() {
            let [old, new] = [before, &self.saved_place.guesses].map(|guesses| {
                let mut guesses = guesses.iter();
                guesses.find(|guess| guess.step == index && guess.is_given_by_user)
            });
            let Some(ask) = step.ask.as_ref().filter(|_| old != new) else {
                continue;
            };
            let saved = saved.get_mut(&name, &ask.name);
            let answer = new.and_then(|guess| guess.given.to_named(ask));
            if old.map(|guess| guess.given) != new.map(|guess| guess.given) {
                saved.set_answer(answer.clone());
            }
            // Another tab may have saved another answer since.
            let Some(new) = new.filter(|_| saved.answer == answer) else {
                continue;
            };
            let name_of = |choice: &usize| NamedAnswer::Choice(ask.choices()[*choice].name.clone());
            saved.tried = new.tried.iter().map(name_of).collect();
            if let Some(judged) = self.judged(index) {
                saved.judge(judged, today());
            }
        }
    }

    /// Returns the guess at a step of a built-in lesson, once it is known to be right or wrong.
    fn judged(&self, step: usize) -> Option<JudgedGuess> {
        let (guess, ask) = self.playback.guesses().find(|(guess, _)| guess.step == step)?;
        let verdict = guess.verdict(ask).filter(|_| self.origin.is_none())?;
        let (answer, why) = verdict.solution?;
        Some(JudgedGuess {
            is_right: verdict.right?,
            lesson: self.scenario().id.clone(),
            revision: self.scenario().revision,
            step: step + 1,
            question: ask.question.to_string(),
            given: verdict.given?,
            answer,
            why: why.to_string(),
            missed_on: None,
        })
    }

    /// Makes *Continue* lead to the open step, or to the next lesson after a finished one.
    fn save_position(&self, position: LessonPosition) {
        let scenario = self.scenario();
        // Any other path is a short visit from its own page. Without its path, a guess would not count as homework.
        let is_kept = |path: &PathId| matches!(path, PathId::Interview | PathId::Assignment);
        let path = self.layout.path.filter(is_kept);
        let next = match position {
            LessonPosition::Step(step) => {
                let today = Revision::step_today(&scenario.id, scenario.revision, step + 1);
                today.map(|(id, step)| ContinueLink {
                    link: match path {
                        Some(path) => path.address_of(id, Some(step)),
                        None => lesson_address(id, Some(step)),
                    },
                    text: scenario.question.as_ref().unwrap_or(&scenario.title).clone(),
                })
            }
            LessonPosition::Finished => {
                store::change(|finished: &mut FinishedLessons| finished.insert(&scenario.id));
                let next = if self.is_homework() {
                    None
                } else {
                    next_after(&scenario.id, path)
                };
                next.map(|next| ContinueLink {
                    link: next.address,
                    text: next.question.to_owned(),
                })
            }
        };
        store::change(|open| *open = next);
    }

    /// Whether the lesson offers to ask its questions again. An assignment does not, because its first answers count.
    pub fn can_start_again(&self) -> bool {
        let mut guesses = self.playback.guesses();
        let has_later_guess = guesses.any(|(guess, _)| guess.step > 0 && guess.is_given_by_user());
        self.playback.step_number() == 0 && self.playback.plays_as_written() && has_later_guess && !self.is_homework()
    }
}
