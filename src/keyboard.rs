//! Decides who gets a key press: an input method, the focused element, or the shortcuts of the page.
//!
//! **Invariant:** each shortcut gets its key from [`KeyPress::for_page`].

use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::window;
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, KeyboardEvent};
use yew::TargetCast;

/// The `keyCode` of a key that an input method has taken.
const IME_KEY_CODE: u32 = 229;

thread_local! {
    /// What the pointer has pressed last, unless the keyboard has moved the focus since.
    static CLICKED: RefCell<Option<Element>> = RefCell::default();
}

/// A key press that neither an input method nor the focused element uses.
pub struct KeyPress {
    /// The key as [`key_name`] gives it.
    pub key: String,
    /// Whether Ctrl or Meta is held.
    pub is_command: bool,
    pub has_meta: bool,
    pub has_shift: bool,
    /// Whether the key is being held down.
    pub is_repeat: bool,
}

impl KeyPress {
    /// Reads a `keydown` event. `None` if it is not for the page's shortcuts.
    pub fn for_page(event: &Event) -> Option<Self> {
        let event = event.dyn_ref::<KeyboardEvent>()?;
        if event.alt_key() || event.default_prevented() || is_composing(event) {
            return None;
        }
        let press = Self {
            key: key_name(event),
            is_command: event.ctrl_key() || event.meta_key(),
            has_meta: event.meta_key(),
            has_shift: event.shift_key(),
            is_repeat: event.repeat(),
        };
        let focused = event.target_dyn_into::<Element>();
        let is_used = focused.is_some_and(|focused| press.is_used_by(&focused));
        (!is_used).then_some(press)
    }

    /// Like [`KeyPress::for_page`], but only the first press of a key without Ctrl or Meta.
    pub fn plain_for_page(event: &Event) -> Option<String> {
        let press = Self::for_page(event)?;
        (!press.is_command && !press.is_repeat).then_some(press.key)
    }

    /// Whether the `focused` element keeps this key. A click leaves the focus behind without the user asking for it, so
    /// a control that does not take text keeps its keys only if it was reached by keyboard.
    fn is_used_by(&self, focused: &Element) -> bool {
        let within = |selector| is_in(focused, selector);
        let key = self.key.as_str();
        // Shift with an arrow key selects text, and means nothing to other controls.
        let is_arrow = key.starts_with("Arrow") && !self.has_shift;
        let is_page_key = key.starts_with("Page");
        if within("dialog, .menu") {
            true
        } else if within("textarea, [contenteditable], .console input") {
            !(key == "Enter" && self.is_command)
        } else if within("[type=range]") {
            is_arrow && !is_clicked(focused)
        } else if within("[type=checkbox], [type=radio]") {
            (key == " " || is_arrow && within("[type=radio]")) && !is_clicked(focused)
        } else if within("select") {
            let is_own_key = is_arrow || key.chars().count() == 1;
            is_own_key && !self.is_command && !is_clicked(focused)
        } else if within("input") {
            // A remote control sends Page Down, Page Up and F5.
            !(is_page_key || key == "F5" || key == "Enter")
        } else if key == "Enter" {
            !self.is_command && within("a, button, summary")
        } else if key == " " {
            // A click on one button often moves the focus to the next.
            within("a, button, summary, [role=button]") && CLICKED.with_borrow(Option::is_none)
        } else {
            // The up and down arrows scroll the panel and the lesson's text. Its heading gets the focus unasked.
            matches!(key, "ArrowUp" | "ArrowDown") && within(".panel-body, .lesson-body") && !within("h2")
        }
    }
}

/// Returns the name of a key, with a letter in lower case. A layout without Latin letters, or with digits only behind
/// Shift, gets the name that the key has on an American keyboard.
pub fn key_name(event: &KeyboardEvent) -> String {
    let (key, code) = (event.key(), event.code());
    if let Some(digit) = code.strip_prefix("Digit")
        && !event.shift_key()
    {
        return digit.to_owned();
    }
    if key.is_ascii() {
        return if key.len() == 1 { key.to_ascii_lowercase() } else { key };
    }
    match (code.strip_prefix("Key"), code.as_str()) {
        (Some(letter), _) => letter.to_ascii_lowercase(),
        (_, "Period") => ".".to_owned(),
        (_, "Comma") => ",".to_owned(),
        (_, "Slash") if event.shift_key() => "?".to_owned(),
        (_, "Slash") => "/".to_owned(),
        _ => key,
    }
}

/// Whether a key press belongs to an input method. Safari ends the composition before the Enter that confirms it.
fn is_composing(event: &KeyboardEvent) -> bool {
    event.is_composing() || event.key_code() == IME_KEY_CODE
}

/// Whether the pointer has given a control the focus, directly or through its label.
fn is_clicked(control: &Element) -> bool {
    CLICKED.with_borrow(|clicked| {
        let label = clicked
            .as_ref()
            .and_then(|clicked| clicked.closest("label").ok().flatten());
        clicked.as_ref() == Some(control) || label.is_some_and(|label| label.contains(Some(control)))
    })
}

fn is_in(element: &Element, selector: &str) -> bool {
    matches!(element.closest(selector), Ok(Some(_)))
}

/// Whether the target of the event is in an element with that selector.
pub fn is_within(event: &Event, selector: &str) -> bool {
    event.target_dyn_into().is_some_and(|target| is_in(&target, selector))
}

/// Follows how the focus moves, and hides the keys of an input method from all other listeners. That lasts until the
/// result is dropped.
pub fn listen() -> [EventListener; 2] {
    let first = EventListenerOptions::run_in_capture_phase();
    let on_key = |event: &Event| match event.dyn_ref::<KeyboardEvent>() {
        Some(key) if is_composing(key) => event.stop_immediate_propagation(),
        Some(key) if key.key() == "Tab" => CLICKED.set(None),
        _ => {}
    };
    [
        EventListener::new_with_options(&window(), "keydown", first, on_key),
        EventListener::new_with_options(&window(), "pointerdown", first, |event| {
            CLICKED.set(event.target_dyn_into());
        }),
    ]
}
