//! The line above a picture: what is wrong now, or what has just happened.

use super::keyed_text::keyed_text;
use gloo::timers::callback::Timeout;
use partitura_engine::sim::Focus;
use partitura_format::clock_s;
use partitura_scene::status_line::StatusLine;
use yew::prelude::*;

/// One action often causes several events in a row. A screen reader gets only the state that lasts this long.
/// A lesson's caption can last just one second, and must not be dropped.
const DEBOUNCE_MS: u32 = 700;

/// A longer headline of the stage gets smaller type, so that the picture stays in place.
const LONG_CHARS: usize = 72;

/// Renders the status line. With `has_time`, it also shows the time of its event, or the latest event beside a symptom.
pub fn status_line(line: &StatusLine, focus: Focus, has_time: bool) -> Html {
    let is_long = line.text.chars().count() > LONG_CHARS;
    html! {
        <>
            <p class={classes!("caption-text", line.tone.name(), line.text.is_empty().then_some("is-empty"), is_long.then_some("is-long"))} data-testid="caption">
                <i aria-hidden="true"></i><strong class="tabular">{ keyed_text(&line.text, focus) }</strong>
                if has_time && let Some(news) = &line.beside { <small class="beside">{ news }</small> }
                if has_time && let Some(at_us) = line.at_us { <small class="mono">{ clock_s(at_us) }</small> }
            </p>
            <LiveRegion text={line.announcement.clone()} />
        </>
    }
}

#[derive(PartialEq, Properties)]
struct LiveRegionProps {
    text: AttrValue,
}

#[partitura_component::component]
fn LiveRegion(props: &LiveRegionProps) -> Html {
    let announced = use_state_eq(|| props.text.clone());
    let setter = announced.setter();
    use_effect_with(props.text.clone(), move |text| {
        let text = text.clone();
        let timer = Timeout::new(DEBOUNCE_MS, move || setter.set(text));
        move || drop(timer)
    });
    html! { <p class="visually-hidden" role="status" data-testid="spoken-status">{ &*announced }</p> }
}
