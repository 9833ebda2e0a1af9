//! The list of objections to a design, headed *An interviewer would object*.

use super::note_on_board;
use crate::context::RunContext;
use partitura_judge::Objection;
use yew::prelude::*;

/// Renders the objections, or nothing if there are none.
pub(super) fn view(context: &RunContext, objections: &[Objection]) -> Html {
    html! {
        if !objections.is_empty() {
            <h3 class="eyebrow">{ "An interviewer would object" }</h3>
            <ul data-testid="objections">{ for objections.iter().map(|objection| row(context, objection)) }</ul>
        }
    }
}

/// Renders one objection. Its text names the fix, so in a mock interview it is folded, and opening it is a hint.
fn row(context: &RunContext, Objection { title, text, link }: &Objection) -> Html {
    let explanation = html! {
        <>
            <p>{ text }</p>
            // In another tab, so that the design stays open.
            <p class="requirement-ways">
                <a class="link" href={format!("#{link}")} target="_blank">{ "See the harm" }</a>
            </p>
        </>
    };
    let opened = title.clone();
    let onclick =
        context.callback(move |context, _| note_on_board(context, |interview| interview.note_objection(&opened)));
    html! {
        <li key={title.clone()} class="requirement" data-state="objected">
            <i aria-hidden="true">{ "!" }</i>
            <h4>{ title }</h4>
            if context.read().is_interview() {
                <details><summary class="link" {onclick}>{ "Hint" }</summary>{ explanation }</details>
            } else {
                { explanation }
            }
        </li>
    }
}
