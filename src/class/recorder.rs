//! Keeps a student's first guesses and designs in this browser.

use crate::challenge::use_design_on;
use crate::context::{Keep, Pace, use_run};
use partitura_exam::Homework;
use partitura_lesson::practice::PathId;
use yew::prelude::*;

impl Keep for Homework {
    const KEY: &'static str = "partitura.homework";
}

/// Stores a student's guesses and designs as homework, and draws nothing. A guess is stored before its clip shows the
/// answer.
#[partitura_component::component]
pub fn HomeworkRecorder() -> Html {
    use_design_on(PathId::Assignment, |context, challenge, file| {
        context.keep(|kept: &mut Homework| kept.note_design(challenge, file));
    });
    let context = use_run(Pace::Controls);
    let page = context.read();
    // Only the guesses in a built-in lesson are homework.
    let guesses: Vec<_> = if page.origin.is_none() {
        page.playback
            .guesses()
            .map(|(guess, _)| (guess.step, guess.given))
            .collect()
    } else {
        Vec::new()
    };
    let context = context.clone();
    let lesson = page.playback.run().scenario().clone();
    use_effect_with((lesson.id.clone(), guesses), move |(_, guesses)| {
        context.keep(|kept: &mut Homework| {
            guesses
                .iter()
                .for_each(|(step, given)| kept.note_guess(&lesson, *step, *given));
        });
    });
    Html::default()
}
