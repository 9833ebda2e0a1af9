//! The lesson questions that the user got wrong. Each is asked again in its lesson, with its picture.

use crate::browser::today;
use crate::store::use_stored;
use partitura_lesson::practice::{PathId, SavedGuesses};
use yew::prelude::*;

/// The maximum number of missed guesses listed. More would push the round off the screen; the rest appear once these
/// are answered.
const MAX: usize = 3;

/// Links to the first few lesson steps at which the user guessed wrong, and which are due to be asked again.
#[partitura_component::component]
pub fn MissedGuesses() -> Html {
    let saved = use_stored::<SavedGuesses>();
    let due = saved.due(today());
    html! {
        if !due.is_empty() {
            <section class="practice-box practice-missed" data-testid="missed-guesses">
                <h2>{ format!("You missed {} in the lessons. Guess again:", due.len()) }</h2>
                <ul class="practice-list">
                    for guess in due.iter().take(MAX) {
                        <li>
                            <a href={guess.address(PathId::Practice)}>{ &guess.question }</a>
                        </li>
                    }
                </ul>
            </section>
        }
    }
}
