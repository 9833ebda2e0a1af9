//! The result page of the study plan: the wrong guesses, and a link to the answers to say aloud.

use crate::site::use_first_focus;
use crate::store::use_stored;
use partitura_lesson::practice::{JudgedGuess, PathId, PathPage, SavedGuesses};
use partitura_lesson::{BEFORE_AN_INTERVIEW, question_of};
use yew::prelude::*;

/// Renders the result of the study plan: how many guesses were right, and a card for each wrong one.
#[partitura_component::component]
pub(super) fn PathResult() -> Html {
    let heading = use_first_focus(());
    let saved = use_stored::<SavedGuesses>();
    let judged = saved.judged();
    let of_lesson = |lesson: &'static str| judged.iter().copied().filter(move |guess| guess.lesson == lesson);
    let guesses = || BEFORE_AN_INTERVIEW.into_iter().flat_map(of_lesson);
    let missed = || guesses().filter(|guess| !guess.is_right);
    let count = guesses().count();
    let wrong = missed().count();
    let title = match count {
        0 => "You have made no guess yet".to_owned(),
        _ => format!("You guessed {} of {count} right", count - wrong),
    };
    let lead = match (count, wrong) {
        (0, _) => "Each lesson of the path asks what will happen. Wrong guesses are listed here, with their answers.",
        (_, 0) => "One page is left: the answers to say aloud.",
        _ => "Look at these again. Then one page is left: the answers to say aloud.",
    };
    html! {
        <main class="path">
            <h1 ref={heading} tabindex="-1">{ title }</h1>
            <p class="practice-lead">{ lead }</p>
            if wrong > 0 { <ol class="path-guesses" aria-label="Wrong guesses">{ for missed().map(card) }</ol> }
            <div class="practice-buttons practice-grade">
                <a class="strong" href={PathPage::Say.address()}>{ "Say it aloud" }</a>
                <a class="quiet" href={PathPage::Plan.address()}>{ "The lessons of the path" }</a>
            </div>
        </main>
    }
}

/// Renders a wrong guess with the right answer, and a link back to its step.
fn card(guess: &JudgedGuess) -> Html {
    let (lesson, step) = guess.step_today();
    let way_back = format!("See it again: step {step} of “{}”", question_of(lesson).unwrap_or(""));
    html! {
        <li class="practice-box">
            <h2>{ &guess.question }</h2>
            <dl>
                <dt>{ "You said" }</dt><dd>{ &guess.given }</dd>
                <dt>{ "The answer" }</dt><dd><b>{ &guess.answer }{ ". " }</b>{ &guess.why }</dd>
            </dl>
            <a href={guess.address(PathId::Interview)}>{ way_back }</a>
        </li>
    }
}
