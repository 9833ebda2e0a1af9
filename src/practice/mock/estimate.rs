//! The estimation stage of the mock interview, before the design. Shows the arithmetic once the candidate has answered.

use super::changing;
use crate::components::button::button;
use crate::components::form::NumberField;
use crate::site::heading;
use partitura_exam::{Estimate, MockStage};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct EstimateCardProps {
    pub estimate: Estimate,
    /// The answer, once it is given. An empty one means that the candidate does not know.
    pub given: Option<String>,
}

/// The estimation stage of the mock interview. Asks for a number, and once it is `given`, shows whether it is in range
/// and how to calculate it.
#[partitura_component::component]
pub(super) fn EstimateCard(EstimateCardProps { estimate, given }: &EstimateCardProps) -> Html {
    let typed = use_state(String::new);
    // Stores the first answer in the interview. An empty one means "I do not know".
    let give = changing(|interview, answer: String| {
        _ = interview.estimate.get_or_insert(answer);
    });
    let value = (*typed).clone();
    let onsubmit = give.reform({
        let value = value.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            value.clone()
        }
    });
    let body = match given {
        None => html! {
            <form class="practice-buttons" {onsubmit}>
                <NumberField
                    label={format!("Your estimate, in {}", estimate.unit)} value={value.clone()} has_decimals=true
                    on_input={move |text| typed.set(text)}
                />
                <button class="strong" disabled={value.is_empty()}>{ "That is my estimate" }</button>
                { button("quiet", "").on(give.reform(|_| String::new())).text("I do not know") }
            </form>
        },
        Some(given) => {
            let (class, title) = match (estimate.accepts(given), given.is_empty()) {
                (true, _) => ("right", format!("{given} {} is in range.", estimate.unit)),
                (false, false) => ("wrong", format!("{given} {} is out of range.", estimate.unit)),
                (false, true) => ("wrong", "This is the arithmetic.".to_owned()),
            };
            let next = button("strong", "").on(changing(|interview, _| interview.stage = MockStage::Design));
            html! {
                <>
                    <section class={classes!("verdict", class)} role="status" data-testid="verdict">
                        <h2>{ title }</h2><p>{ &estimate.arithmetic }</p>
                    </section>
                    <p class="practice-buttons">{ next.text("Next") }</p>
                </>
            }
        }
    };
    html! { <>{ heading(estimate.question) }<p class="practice-lead">{ &estimate.facts }</p>{ body }</> }
}
