//! Tells a screen reader what the lesson shows: the focus goes to its heading, and a status element has the rest.
//!
//! The visible text is no live region, because its terms are buttons. Screen readers drop those from their sentences.

use super::{attempts, verdict};
use crate::browser::focus_in_place;
use crate::context::{Pace, use_run};
use gloo::timers::callback::Timeout;
use gloo::utils::document;
use partitura_lesson::{Answers, Text};
use partitura_run::playback::Playback;
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// A change of the focus interrupts speech, so the text follows a moment after the heading.
const TEXT_DELAY_MS: u32 = 500;

/// Announces each new text of the lesson to screen readers: moves the focus to its heading, and then puts the text into
/// a hidden status element.
#[partitura_component::component]
pub(super) fn Announcement() -> Html {
    let context = use_run(Pace::Controls);
    let text = plain_text(&context.read().playback);
    let announced = use_state_eq(String::new);
    let is_first = use_mut_ref(|| true);
    let setter = announced.setter();
    use_effect_with(text, move |text| {
        let text = text.clone();
        // A screen reader reads a new page by itself. Later, the text follows the heading after a delay, because a
        // change of the focus interrupts speech. Dropping the timers cancels them.
        let timers = (!is_first.replace(false)).then(|| {
            [
                Timeout::new(0, focus_heading),
                Timeout::new(TEXT_DELAY_MS, move || setter.set(text)),
            ]
        });
        move || drop(timers)
    });
    html! { <p class="visually-hidden" role="status" data-testid="announcement">{ announced.as_str() }</p> }
}

/// Moves the focus from the lesson's buttons, or from a link or an answer that has gone, to the heading. Otherwise a
/// second Enter would skip a question that the reader has not heard.
pub fn focus_heading() {
    let is_in_lesson = document()
        .active_element()
        .is_some_and(|focused| focused.matches("body, .lesson-nav *, #start *") == Ok(true));
    // An embedded lesson must not take the focus from the page around it.
    if is_in_lesson
        && document().has_focus() == Ok(true)
        && let Ok(Some(heading)) = document().query_selector("#app .lesson-body h2")
    {
        focus_in_place(heading.unchecked_ref());
    }
}

/// Returns what the lesson shows below its heading, as plain text for screen readers.
fn plain_text(playback: &Playback) -> String {
    let Some(step) = playback.step() else {
        return String::new();
    };
    let mut sentences = Vec::new();
    if playback.is_at_summary() {
        sentences.extend(playback.run().scenario().remember.iter().map(Text::to_string));
    } else if playback.is_asking()
        && let Some(ask) = &step.ask
    {
        sentences.extend(ask.hint.iter().map(Text::to_string));
        match &ask.answers {
            Answers::Choices(choices) => {
                let numbered = choices.iter().zip(1..);
                sentences.extend(numbered.map(|(choice, number)| format!("Answer {number}: {}.", choice.answer)));
            }
            Answers::Number(number) => sentences.push(format!("Enter your guess, in {}.", number.unit)),
        }
    } else if let Some(situation) = playback.situation() {
        // The clip has yet to show the result.
        sentences.push(situation.text.to_string());
    } else if playback.is_trying_answers() && !playback.awaits_verdict() {
        // The answers are actions, and the step's own text does not describe the one that is played.
        sentences.extend(attempts::played(playback).map(|choice| choice.why.to_string()));
    } else if !playback.awaits_verdict() {
        // The result is known: the played action or the verdict on the guess comes before the explanation.
        sentences.extend(attempts::played(playback).map(attempts::heading));
        let guess = playback.guess().zip(step.ask.as_ref().filter(|ask| !ask.has_actions()));
        let verdict = guess.and_then(|(guess, ask)| guess.verdict(ask));
        sentences.extend(verdict.as_ref().map(verdict::plain_text));
        sentences.extend(step.paragraphs.iter().map(Text::to_string));
        sentences.extend(step.say.iter().map(|say| format!("Say it in the interview: {say}")));
    }
    sentences.join(" ")
}
