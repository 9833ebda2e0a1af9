//! A double tap never presses a second, different button, although that may have taken the place of the first one.

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, MouseEvent, PointerEvent};

/// The most time and distance between the two taps of a finger, in milliseconds and pixels.
const MAX_MS: f64 = 400.0;
const MAX_PX: i32 = 30;

/// A press on a button or a link.
struct Press {
    click: MouseEvent,
    /// What the button said then.
    text: Option<String>,
}

impl Press {
    fn new(click: &MouseEvent) -> Option<Self> {
        let button = click
            .target()?
            .dyn_into::<Element>()
            .ok()?
            .closest("button, a")
            .ok()??;
        Some(Self {
            click: click.clone(),
            text: button.text_content(),
        })
    }

    /// Whether both presses are one double tap. Safari on iOS counts the clicks of a mouse, but not the taps of a finger.
    fn repeats(&self, first: &Self, is_touch: bool) -> bool {
        let (own, first) = (&self.click, &first.click);
        let distance = (own.screen_x() - first.screen_x()).abs() + (own.screen_y() - first.screen_y()).abs();
        match own.detail() {
            1 => is_touch && distance < MAX_PX && own.time_stamp() - first.time_stamp() < MAX_MS,
            clicks => clicks == 2,
        }
    }
}

/// Drops such second presses, until the result is dropped.
pub(super) fn guard() -> [EventListener; 2] {
    let window = gloo::utils::window();
    let options = EventListenerOptions {
        phase: EventListenerPhase::Capture,
        passive: false,
    };
    let is_touch = Rc::new(Cell::new(false));
    let pointer = EventListener::new(&window, "pointerdown", {
        let is_touch = is_touch.clone();
        move |event| is_touch.set(event.unchecked_ref::<PointerEvent>().pointer_type() == "touch")
    });
    let mut last: Option<Press> = None;
    let click = EventListener::new_with_options(&window, "click", options, move |event| {
        let press = event.dyn_ref().and_then(Press::new);
        match (last.take(), press) {
            (Some(first), Some(second)) if second.text != first.text && second.repeats(&first, is_touch.get()) => {
                event.prevent_default();
                event.stop_propagation();
            }
            (_, press) => last = press,
        }
    });
    [pointer, click]
}
