//! The dialog *Legend*: the symbols in the picture, and the keyboard shortcuts.

mod character_keys;

use crate::components::dialog::Dialog;
use crate::components::svg::px;
use crate::context::{Pace, RunContext, use_run};
use partitura_draw::svg_elements;
use partitura_scene::details::ShownDetails;
use partitura_scene::drawing::SAMPLE;
use partitura_scene::views::legend;
use yew::prelude::*;
use yewdux::{Store, use_store};

const KEYS: &[(&[&str], &str)] = &[
    (&["Space"], "Play or pause"),
    (&["."], "Next event"),
    (&[","], "Previous event"),
    (&["Shift", "← →"], "Five seconds back or forward"),
    (&["Ctrl", "Z"], "Undo. With Shift: redo"),
    (&["→", "Page Down"], "Next step"),
    (&["←", "Page Up"], "Previous step"),
    (&["1", "… 9"], "Answer a question, or do an action of the free mode"),
    (&["↑"], "Faster"),
    (&["↓"], "Slower"),
    (&["P"], "Present: large type for a projector"),
    (&["V"], "The next view, from far to near. With Shift: the one before"),
    (&["G"], "Go to the picture"),
    (&["Enter"], "In the picture: look inside a thing, or open its menu"),
    (
        &["Shift", "Enter"],
        "In the picture: always open the menu, like a right click",
    ),
    (&["/"], "Search"),
    (&["?"], "This list"),
];

#[derive(Default, Clone, PartialEq, Store)]
struct LegendState {
    is_open: bool,
}

pub fn open(context: &RunContext) {
    context.dispatch().set(LegendState { is_open: true });
}

/// The dialog that explains the symbols of the open view and lists the keyboard shortcuts.
#[partitura_component::component]
pub fn Legend() -> Html {
    let (state, dispatch) = use_store::<LegendState>();
    let context = use_run(Pace::Still);
    if !state.is_open {
        return Html::default();
    }
    let row = |term: Html, meaning: &str| html! { <div class="help-row"><dt>{ term }</dt><dd>{ meaning }</dd></div> };
    let marks = legend(
        context.read().layout.view,
        ShownDetails::from_playback(&context.read().playback),
    )
    .into_iter()
    .map(|(shapes, meaning)| {
        let [width, height] = [SAMPLE.w, SAMPLE.h].map(px);
        let sample = html! {
            <svg class="drawing-picture" {width} {height} aria-hidden="true">
                // Without a theme, the colours are the page's CSS variables.
                { Html::from_html_unchecked(svg_elements(&shapes, None).into()) }
            </svg>
        };
        row(sample, &meaning)
    });
    let keys = KEYS.iter().map(|(keys, meaning)| {
        row(
            keys.iter()
                .map(|key| html! { <kbd translate="no">{ *key }</kbd> })
                .collect(),
            meaning,
        )
    });
    html! {
        <Dialog title="Legend" id="help-dialog" on_close={dispatch.reduce_mut_callback(|state| state.is_open = false)}>
            <dl class="marks-explained">{ for marks }</dl>
            <h3>{ "Keyboard" }</h3>
            <character_keys::CharacterKeysSwitch />
            <dl>{ for keys }</dl>
            <p>{ "Keys do not work while you type in a field." }</p>
        </Dialog>
    }
}
