//! The way out of a frame.

use gloo::utils::window;
use yew::prelude::*;

/// Renders a link that opens the current address in a tab of its own.
pub fn new_tab(class: &'static str) -> Html {
    let href = window().location().href().unwrap_or_default();
    html! { <a {class} {href} target="_blank" rel="noopener">{ "Open in a new tab" }</a> }
}
