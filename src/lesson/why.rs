//! The expandable section *Why?*: more detail on a step, and the evidence that its lesson is based on.

use super::text::prose;
use partitura_lesson::{Basis, Scenario, Text};
use yew::{Html, html};

pub(super) fn view(paragraphs: &[Text], scenario: &Scenario) -> Html {
    let glossary = &scenario.glossary;
    let line = |basis: &Basis| {
        html! { <><dt>{ basis.evidence.to_string() }</dt><dd>{ prose(&basis.text, glossary) }</dd></> }
    };
    html! {
        if !paragraphs.is_empty() || !scenario.rests_on.is_empty() {
            <details class="why" data-testid="step-why">
                <summary>{ "Why?" }</summary>
                { for paragraphs.iter().map(|text| html! { <p>{ prose(text, glossary) }</p> }) }
                <dl class="rests-on" data-testid="rests-on">{ for scenario.rests_on.iter().map(line) }</dl>
            </details>
        }
    }
}
