//! The bar at the top of each page.

use super::icon::{Icon, icon_svg};
use yew::{Html, classes, html};

/// Renders the bar: the link to the start page, followed by `content`. With `is_heading`, that link is the page's heading.
pub fn header(class: &'static str, is_heading: bool, content: Html) -> Html {
    let tag = if is_heading { "h1" } else { "p" };
    html! {
        <header class={classes!("top", class)}>
            <@{tag} class="brand">
                <a href="#" title="All questions" data-testid="home">{ icon_svg(Icon::Logo) }<span>{ "Partitura" }</span></a>
            </@>
            { content }
        </header>
    }
}
