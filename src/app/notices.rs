//! The toast and the banner.

use crate::components::button::button;
use crate::components::icon::{Icon, icon_svg};
use crate::context::Notices;
use gloo::timers::callback::Timeout;
use yew::prelude::*;
use yewdux::use_store;

/// How long a toast stays.
const TOAST_MS: u32 = 4_000;

/// A short message at the bottom of the page. Its live region is always in the DOM, so that screen readers announce the
/// text.
#[partitura_component::component]
pub(super) fn Toast() -> Html {
    let (notices, dispatch) = use_store::<Notices>();
    use_effect_with(notices.toasts, move |_| {
        let timer = Timeout::new(TOAST_MS, move || dispatch.reduce_mut(|notices| notices.toast = None));
        move || drop(timer)
    });
    html! {
        <div class="toast-area" role="status" aria-live="polite" data-testid="toast">
            if let Some(text) = &notices.toast { <p class="toast">{ text }</p> }
        </div>
    }
}

/// A banner that lists problems until the user closes it.
#[partitura_component::component]
pub(super) fn Banner() -> Html {
    let (notices, dispatch) = use_store::<Notices>();
    let Some(problems) = &notices.problems else {
        return Html::default();
    };
    let close = button("ghost square", "problems-close").title("Close").label("Close");
    let close = close.on(dispatch.reduce_mut_callback(|notices| notices.problems = None));
    html! {
        <section class="banner" role="alert" data-testid="problems">
            { icon_svg(Icon::Alert) }
            <div class="banner-text">
                <strong>{ &problems.title }</strong>
                { " " }{ &problems.outcome }
                if !problems.lines.is_empty() {
                    <ul>{ for problems.lines.iter().map(|line| html! { <li>{ line }</li> }) }</ul>
                }
            </div>
            { close.icon(Icon::Close) }
        </section>
    }
}
