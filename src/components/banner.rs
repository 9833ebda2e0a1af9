//! A message at the top of the page that stays until the user closes it.

use super::button::button;
use super::icon::{Icon, icon_svg};
use yew::prelude::*;

/// Renders a banner. `id` is its `data-testid`.
pub fn banner(id: &'static str, title: &str, body: Html, on_close: Callback<MouseEvent>) -> Html {
    let close = button("ghost square", format!("{id}-close"))
        .title("Close")
        .label("Close");
    html! {
        <section class="banner" role="alert" data-testid={id}>
            { icon_svg(Icon::Alert) }
            <div class="banner-text"><strong>{ title }</strong>{ " " }{ body }</div>
            { close.on(on_close).icon(Icon::Close) }
        </section>
    }
}
