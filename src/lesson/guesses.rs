//! Keeps the guesses of the built-in lessons in this browser.

use crate::browser::today;
use crate::context::{Keep, Pace, PageState, use_run};
use partitura_lesson::practice::{JudgedGuess, JudgedGuesses};
use yew::prelude::*;

impl Keep for JudgedGuesses {
    const KEY: &'static str = "partitura.interview";
}

/// Stores each guess once the run has shown its answer, and draws nothing.
#[partitura_component::component]
pub fn GuessRecorder() -> Html {
    let context = use_run(Pace::Controls);
    let guesses = judged(&context.read());
    use_effect_with(guesses, move |guesses| {
        context.keep(|kept: &mut JudgedGuesses| guesses.iter().for_each(|guess| kept.note(guess.clone(), today())));
    });
    Html::default()
}

/// Returns the user's guesses in the open lesson that are known to be right or wrong. Empty unless the lesson is built
/// in and the user has not changed its run.
fn judged(page: &PageState) -> Vec<JudgedGuess> {
    let playback = &page.playback;
    // Only a run that starts from a file or a task has an origin.
    let is_as_written = page.origin.is_none() && !playback.has_left_lesson();
    if !is_as_written {
        return Vec::new();
    }
    let guesses = playback.guesses().filter_map(|(guess, ask)| {
        let verdict = guess.verdict(ask)?;
        let (answer, why) = verdict.solution?;
        Some(JudgedGuess {
            is_right: verdict.right?,
            lesson: playback.run().scenario().id.clone(),
            step: guess.step + 1,
            question: ask.question.to_string(),
            given: verdict.given?,
            answer,
            why: why.to_string(),
            missed_on: None,
        })
    });
    guesses.collect()
}
