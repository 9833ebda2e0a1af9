//! An invisible slider over the axis. The browser makes it follow a mouse, a finger and the arrow keys.

use crate::context::{Pace, use_run};
use partitura_format::clock_ms;
use partitura_run::controls::intent::Intent;
use partitura_scene::timeline::layout::percent;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// The slider on the timeline that seeks in the run. Its value is a percentage of the timeline's length.
#[partitura_component::component]
pub fn Scrubber() -> Html {
    // The arrow keys start from the slider's value, so it is updated often while it has the focus. Otherwise only a
    // screen reader uses the value, and a slow pace is enough.
    let has_focus = use_state_eq(|| false);
    let context = use_run(if *has_focus { Pace::Controls } else { Pace::ScreenReader });
    let on_focus = Callback::from(move |is_focused| has_focus.set(is_focused));

    let playback = &context.read().playback;
    let now_us = playback.run().now();
    let span_us = playback.span();
    let on_intent = context.on_intent();
    let on_input = on_intent.reform(|event: InputEvent| {
        Intent::Scrub(event.target_unchecked_into::<HtmlInputElement>().value_as_number() / 100.0)
    });
    // iOS starts a drag only on the thumb, which is one pixel wide here. So a touch anywhere on the track seeks too.
    let on_touch = on_intent.filter_reform(|event: PointerEvent| {
        if event.pointer_type() != "touch" {
            return None;
        }
        let track = event.target_unchecked_into::<Element>().get_bounding_client_rect();
        let fraction = (f64::from(event.client_x()) - track.left()) / track.width();
        Some(Intent::Scrub(fraction.clamp(0.0, 1.0)))
    });
    let on_touch = Callback::from(move |event| _ = on_touch.emit(event));
    html! {
        <input
            class="scrubber"
            type="range"
            step="any"
            value={percent(now_us, span_us).to_string()}
            aria-label="Moment of the run"
            aria-valuetext={clock_ms(now_us)}
            data-testid="scrubber"
            onfocus={on_focus.reform(|_| true)}
            onblur={on_focus.reform(|_| false)}
            oninput={on_input}
            onpointermove={on_touch.clone()}
            onpointerup={on_touch}
        />
    }
}
