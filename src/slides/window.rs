//! The window around a slide: its zoom, the halo of the pointer, the full screen, and the keys that only slides have.

use super::{Msg, update};
use crate::browser::window_size;
use crate::context::{Pace, RunContext, use_run};
use crate::keyboard::{KeyPress, is_within};
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::utils::{document, document_element, window};
use wasm_bindgen::JsCast;
use web_sys::{CssStyleDeclaration, HtmlElement};
use yew::prelude::*;

/// The layout height of a slide before it is zoomed. Text is at least 10 pixels, so at least 1/40 of the height.
const HEIGHT_PX: f64 = 400.0;
/// The minimum layout width of a slide. A window narrower than 5:4 gets less zoom.
const MIN_WIDTH_PX: f64 = 500.0;
const ZOOM: &str = "--zoom";

/// Sets up the window's zoom, pointer halo and keys for slides, for as long as the component is mounted.
#[partitura_component::component]
pub fn SlideWindow() -> Html {
    let context = use_run(Pace::Still);
    // The pointer's position; `None` outside the window and after a key press.
    let pointer = use_state_eq(|| None::<(i32, i32)>);
    use_effect_with(context, {
        let pointer = pointer.setter();
        move |context| {
            fit();
            let listeners = listen(context, &pointer);
            move || {
                drop(listeners);
                let _ = root_style().remove_property(ZOOM);
                if document().fullscreen_element().is_some() {
                    document().exit_fullscreen();
                }
            }
        }
    });
    let style = pointer.map(|(x, y)| format!("translate: {x}px {y}px"));
    html! { <div class="halo" hidden={pointer.is_none()} {style}></div> }
}

/// Registers the window's listeners. `pointer` gets the position of the halo, which hides when the pointer leaves the
/// window or a key is pressed.
fn listen(context: &RunContext, pointer: &UseStateSetter<Option<(i32, i32)>>) -> [EventListener; 7] {
    let options = |phase| EventListenerOptions { phase, passive: false };
    let capture = |name, handle: Box<dyn FnMut(&Event)>| {
        EventListener::new_with_options(&window(), name, options(EventListenerPhase::Capture), handle)
    };
    let context = context.clone();
    let moved = pointer.clone();
    let left = pointer.clone();
    let typed = pointer.clone();
    let on_move = move |event: &Event| {
        let mouse = event.dyn_ref::<MouseEvent>();
        moved.set(mouse.map(|mouse| (mouse.client_x(), mouse.client_y())));
    };
    let on_out = move |event: &Event| {
        // Without an element that it enters, the pointer has left the window.
        if event.dyn_ref().and_then(MouseEvent::related_target).is_none() {
            left.set(None);
        }
    };
    let on_key = move |event: &Event| {
        if let Some(msg) = key_of(&context, event) {
            event.prevent_default();
            update(&context, msg);
        }
    };
    [
        capture("resize", Box::new(|_| fit())),
        // A click in the picture does nothing, so that a presenter can point at things.
        capture("mousedown", Box::new(only_point)),
        capture("click", Box::new(only_point)),
        capture("pointermove", Box::new(on_move)),
        capture("pointerout", Box::new(on_out)),
        capture("keydown", Box::new(move |_| typed.set(None))),
        // Shortcuts run while the event bubbles, so that a field or a menu can take the key first.
        EventListener::new_with_options(&window(), "keydown", options(EventListenerPhase::Bubble), on_key),
    ]
}

fn root_style() -> CssStyleDeclaration {
    document_element().unchecked_into::<HtmlElement>().style()
}

fn fit() {
    let (width, height) = window_size();
    let zoom = (height / HEIGHT_PX).min(width / MIN_WIDTH_PX).max(1.0);
    let _ = root_style().set_property(ZOOM, &zoom.to_string());
}

/// Suppresses clicks in a slide's picture, so that a presenter can point at things. A right click and Enter still open
/// their menus.
fn only_point(event: &Event) {
    if is_within(event, ".slide .drawing-things") {
        event.prevent_default();
        event.stop_propagation();
        // That has also cancelled the change of focus, which gives a frame the keyboard.
        _ = window().focus();
    }
}

/// Returns the message for a keyboard shortcut of the slides.
fn key_of(context: &RunContext, event: &Event) -> Option<Msg> {
    let layout = &context.read().layout;
    if layout.is_at_start {
        return None;
    }
    match KeyPress::plain_for_page(event)?.as_str() {
        // This shows the slide's next metric. It is the only shortcut that works in an embedded page.
        "n" => Some(Msg::NextNumber),
        _ if layout.is_embedded => None,
        // The start button of a remote control sends F5.
        "f" | "F5" => Some(Msg::FullScreen),
        "Escape" => Some(Msg::Leave),
        _ => None,
    }
}

/// Enters or leaves full screen. If the browser refuses, the slide still fills the window.
pub fn toggle_full_screen() {
    if document().fullscreen_element().is_some() {
        document().exit_fullscreen();
    } else {
        let _ = document_element().request_fullscreen();
    }
}
