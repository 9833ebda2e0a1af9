//! Keeps the guesses of the path in this browser.

use crate::browser::storage;
use crate::context::{Pace, PageState, use_run};
use partitura_lesson::practice::{PathGuess, PathGuesses};
use yew::prelude::*;
use yewdux::{Context, Store};

const STORAGE_KEY: &str = "partitura.interview";

/// Without a storage, the guesses last until the page is closed.
#[derive(Clone, PartialEq)]
pub(super) struct KeptGuesses(pub(super) PathGuesses);

impl Store for KeptGuesses {
    fn new(_: &Context) -> Self {
        let text = storage().and_then(|storage| storage.get_item(STORAGE_KEY).ok()?);
        Self(PathGuesses::from_json(&text.unwrap_or_default()))
    }

    fn should_notify(&self, old: &Self) -> bool {
        self != old
    }
}

/// Draws nothing. It notes a guess when the run has shown the answer.
#[component]
pub fn GuessRecorder() -> Html {
    let context = use_run(Pace::Controls);
    let (guess, dispatch) = (judged_guess(&context.read()), context.dispatch::<KeptGuesses>());
    use_effect_with(guess, move |guess| {
        let Some(guess) = guess else { return };
        dispatch.reduce_mut(|kept| kept.0.note(guess.clone()));
        if let Some(storage) = storage() {
            let _ = storage.set_item(STORAGE_KEY, &dispatch.get().0.to_json());
        }
    });
    Html::default()
}

/// The guess of the open step, if the lesson runs as written.
fn judged_guess(page: &PageState) -> Option<PathGuess> {
    let playback = &page.playback;
    let is_as_written = page.origin.is_none() && !playback.is_off_the_story();
    let ask = playback.step()?.ask.as_ref().filter(|_| is_as_written)?;
    let verdict = playback.guess()?.verdict(ask)?;
    let (answer, why) = verdict.solution?;
    Some(PathGuess {
        lesson: playback.run().scenario().id.clone(),
        step: playback.step_number() + 1,
        question: ask.question.to_string(),
        given: verdict.given?,
        answer,
        why: why.to_string(),
        is_right: verdict.right?,
    })
}
