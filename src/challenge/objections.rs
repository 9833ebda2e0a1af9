//! The list of objections to a design, headed *An interviewer would object*.

use partitura_design::judge::Objection;
use yew::prelude::*;

/// Renders the objections, or nothing if there are none.
pub(super) fn view(objections: &[Objection]) -> Html {
    html! {
        if !objections.is_empty() {
            <h3 class="eyebrow">{ "An interviewer would object" }</h3>
            <ul data-testid="objections">
                for Objection { title, text, link } in objections {
                    <li class="requirement" data-state="objected">
                        <i aria-hidden="true">{ "!" }</i>
                        <h4>{ title }</h4>
                        <p>{ text }</p>
                        // In another tab, so that the design stays open.
                        <p class="requirement-ways">
                            <a class="link" href={format!("#{link}")} target="_blank">{ "See the harm" }</a>
                        </p>
                    </li>
                }
            </ul>
        }
    }
}
