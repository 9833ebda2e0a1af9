//! The label that a step of a lesson puts on a part of a view.

use yew::{Html, html};

pub fn step_label(text: &str) -> Html {
    html! { <b class="step-label" data-lesson-label="">{ text }</b> }
}
