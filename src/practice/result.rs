//! The page after the last question of a round.

use super::home::{repeat_button, start_round};
use super::list::question_list;
use super::progress::{ProgressHandle, ProgressMsg};
use crate::site::use_first_focus;
use partitura_format::counted;
use partitura_lesson::practice::{PracticePage, Round};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct RoundResultProps {
    pub progress: ProgressHandle,
    pub round: Round,
}

/// The result of a round of flashcards: which questions the user knew or missed, and the buttons for another round.
#[partitura_component::component]
pub fn RoundResult(RoundResultProps { progress, round }: &RoundResultProps) -> Html {
    let heading = use_first_focus(());
    let part = |title: &'static str, ids: &[String]| {
        html! {
            if !ids.is_empty() {
                <h2>{ title }</h2>
                { question_list(ids.iter().filter_map(|id| progress.bank.find(id)), &progress.memory) }
            }
        }
    };
    html! {
        <main>
            <h1 ref={heading} tabindex="-1">
                { format!("You knew {} of {}", round.known.len(), counted(round.size() as u64, "question")) }
            </h1>
            <p class="practice-lead">{ "A question that you missed comes back until you know it twice in a row." }</p>
            <div class="practice-buttons">
                <button class="strong" onclick={start_round(progress, || ProgressMsg::StartRound)}>
                    { "Next round" }
                </button>
                { repeat_button(progress) }
                <a class="quiet" href={PracticePage::Home.to_string()}>{ "Choose other questions" }</a>
            </div>
            { part("Missed at the first try", &round.missed) }
            { part("Known at the first try", &round.known) }
        </main>
    }
}
