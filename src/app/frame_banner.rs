//! Says what the page around a frame may have blocked.

use crate::browser::{FRAME_BLOCKS, is_framed};
use crate::components::banner::banner;
use crate::components::new_tab::new_tab;
use gloo::events::EventListener;
use gloo::utils::window;
use yew::prelude::*;

/// The banner after a download or a question in a frame. A browser blocks both in silence.
#[partitura_component::component]
pub(super) fn FrameBanner() -> Html {
    let is_shown = use_state_eq(|| false);
    use_effect_with(is_shown.setter(), |is_shown| {
        let is_shown = is_shown.clone();
        let listener = is_framed().then(|| EventListener::new(&window(), FRAME_BLOCKS, move |_| is_shown.set(true)));
        move || drop(listener)
    });
    if !*is_shown {
        return Html::default();
    }
    let body = html! { <>{ "Then the page around this one blocks downloads or questions. " }{ new_tab("quiet") }</> };
    banner(
        "frame-blocks",
        "Did nothing happen?",
        body,
        Callback::from(move |_| is_shown.set(false)),
    )
}
