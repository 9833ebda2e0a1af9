//! The toast and the banner.

use super::frame_banner::FrameBanner;
use super::store_banner::StoreBanner;
use crate::components::banner::banner;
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

/// A banner that lists problems until the user closes it. Without any, it says what is wrong with the store.
#[partitura_component::component]
pub(super) fn Banner() -> Html {
    let (notices, dispatch) = use_store::<Notices>();
    let problems = notices.problems.as_ref().map(|problems| {
        let body = html! {
            <>
                { &problems.outcome }
                if !problems.lines.is_empty() {
                    <ul>{ for problems.lines.iter().map(|line| html! { <li>{ line }</li> }) }</ul>
                }
            </>
        };
        let close = dispatch.reduce_mut_callback(|notices| notices.problems = None);
        banner("problems", &problems.title, body, close)
    });
    html! { <><StoreBanner is_covered={problems.is_some()} />{ problems }<FrameBanner /></> }
}
