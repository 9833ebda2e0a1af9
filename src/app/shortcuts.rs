//! Keyboard shortcuts of the page. They do not apply where the focused element uses the key itself.

use crate::components::focus::focus_picture;
use crate::context::{PageState, RunContext};
use crate::dialogs::legend;
use crate::presets;
use crate::slides;
use crate::store;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use partitura_run::controls::guess::GivenAnswer;
use partitura_run::controls::intent::{Intent, UndoDirection};
use partitura_run::controls::preset::Preset;
use partitura_run::time::speed;
use partitura_store::Preferences;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlButtonElement, KeyboardEvent};

/// A key with a shortcut.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Key {
    TogglePlay,
    Step,
    StepBack,
    /// Skips five seconds: forward if `true`, else back.
    Skip(bool),
    Revert(UndoDirection),
    Next,
    Back,
    Faster,
    Slower,
    /// Chooses the answer or the action with this number, from 1.
    Choice(usize),
    Help,
    Search,
    Present,
    /// Moves the keyboard focus into the picture.
    Picture,
    /// Opens the next view of the header if `true`, else the previous one.
    View(bool),
}

/// The keyboard listeners. The shortcuts work until this is dropped.
pub(super) struct Keyboard {
    _listeners: [EventListener; 3],
}

/// How the focused element got the focus: by pointer or by keyboard.
#[derive(Default)]
struct FocusOrigin {
    /// Whether the focus came from a click. After a click on a button, Space pauses the run; after Tab, it presses the
    /// button.
    is_clicked: Cell<bool>,
    /// Whether the focus came from a click in a picture, or in the menu of one of its parts.
    is_picture_clicked: Cell<bool>,
}

/// Listens for shortcuts until the result is dropped. Also notes clicks, because an element keeps some keys for itself
/// only if it got the focus by keyboard.
pub(super) fn listen(context: &RunContext) -> Keyboard {
    let origin = Rc::new(FocusOrigin::default());
    let window = gloo::utils::window();
    let on_key = |phase: EventListenerPhase| {
        let context = context.clone();
        let origin = origin.clone();
        let options = EventListenerOptions { phase, passive: false };
        EventListener::new_with_options(&window, "keydown", options, move |event: &Event| {
            if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                handle(&context, event, &origin, matches!(phase, EventListenerPhase::Capture));
            }
        })
    };
    // Some shortcuts must come before the focused element's own handler, and the others after it.
    let capture = on_key(EventListenerPhase::Capture);
    let bubble = on_key(EventListenerPhase::Bubble);
    let pointer = EventListener::new(&window, "pointerdown", move |event| {
        origin.is_clicked.set(true);
        origin
            .is_picture_clicked
            .set(is_within(event, "[data-picture], .menu, .menu-veil"));
    });
    Keyboard {
        _listeners: [capture, bubble, pointer],
    }
}

/// Handles a key press. Runs twice for each: in the capture phase (`is_capture`), and in the bubble phase.
///
/// A picture moves its focus with the arrow keys, but only if the user reached it by keyboard. After a click, all
/// shortcuts take precedence. Shift with an arrow key always does.
fn handle(context: &RunContext, event: &KeyboardEvent, origin: &FocusOrigin, is_capture: bool) {
    let is_in_menu = is_within(event, ".menu");
    // After Tab, the focus no longer comes from a click.
    if event.key() == "Tab" {
        origin.is_clicked.set(false);
    }
    if event.key() == "Tab" || is_in_menu {
        origin.is_picture_clicked.set(false);
    }
    // The user can turn off the shortcuts on character keys. The event is then stopped, because the slides and the
    // flashcards have listeners of their own. Typing is a default action, and still works.
    if is_character(event) && store::read::<Preferences>().ignores_character_keys {
        return event.stop_immediate_propagation();
    }
    let Some(key) = key_of(event, origin.is_clicked.get()) else {
        return;
    };
    // Space and the arrows scroll a page without a run, and the practice has keys of its own.
    if context.read().layout.is_at_start && !matches!(key, Key::Search | Key::Help) {
        return;
    }

    let is_after_click =
        origin.is_picture_clicked.get() && is_within(event, "[data-picture]") && !is_within(event, "[role=slider]");
    // Only a shortcut that takes precedence over the focused element is handled in the capture phase. The others wait
    // for the bubble phase.
    if is_capture {
        let takes_precedence = is_after_click || matches!(key, Key::Skip(_));
        if is_in_menu || !takes_precedence {
            return;
        }
        event.stop_propagation();
    }
    event.prevent_default();
    match key {
        // Otherwise releasing Space would press the focused button.
        Key::TogglePlay => leave_button(),
        // This shortcut focuses the picture by keyboard, so the arrow keys then move inside it.
        Key::Picture => origin.is_picture_clicked.set(false),
        _ => {}
    }
    press(context, key);
}

/// Whether the key is a letter, a digit or a punctuation mark, without Ctrl, Alt or Meta.
fn is_character(event: &KeyboardEvent) -> bool {
    let has_modifier = event.ctrl_key() || event.alt_key() || event.meta_key();
    !has_modifier && event.key().trim().chars().count() == 1
}

/// Whether the target of the event is in an element with that selector.
fn is_within(event: &Event, selector: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| target.closest(selector).ok().flatten().is_some())
}

/// Carries out the shortcut of `key`.
fn press(context: &RunContext, key: Key) {
    let page = context.read();
    let speed = page.playback.speed();
    let has_slide = page.layout.is_presenting && !page.layout.is_at_start;
    let is_answer = matches!(key, Key::Choice(number) if number <= choices(&page));
    let view = page.layout.view;
    drop(page);
    context.execute(match key {
        Key::TogglePlay => Intent::TogglePlay,
        Key::Step => Intent::StepEvent,
        Key::StepBack => Intent::StepBack,
        Key::Skip(forward) => Intent::Skip { forward },
        Key::Revert(direction) => Intent::Revert(direction),
        Key::Next | Key::Back if has_slide => return slides::turn(context, key == Key::Next),
        Key::Next => Intent::NextStep,
        Key::Back => Intent::PreviousStep,
        Key::Faster => Intent::Speed(speed::faster(speed)),
        Key::Slower => Intent::Speed(speed::slower(speed)),
        // A digit, counted from 1, answers the open question if it has such a choice. Otherwise it triggers a preset
        // action.
        Key::Choice(number) if is_answer => Intent::Answer(GivenAnswer::Choice(number - 1)),
        Key::Choice(number) => return presets::press(context, Preset::ALL[number - 1]),
        Key::Present => return slides::toggle(context),
        Key::Picture => return focus_picture(),
        Key::View(is_next) => return context.open_view(view.neighbour(is_next)),
        Key::Search => return crate::search::open(context),
        Key::Help => return legend::open(context),
    });
}

/// The number of answers that can be chosen now. Actions can be tried one after the other.
fn choices(page: &PageState) -> usize {
    let playback = &page.playback;
    let is_open = playback.is_asking() || playback.is_lesson() && playback.action_question().is_some();
    if !is_open || playback.is_at_summary() {
        return 0;
    }
    let ask = playback.step().and_then(|step| step.ask.as_ref());
    ask.map_or(0, |ask| ask.choices().len())
}

/// Blurs a focused button. Otherwise releasing Space would press it, even though the default of `keydown` was
/// prevented.
fn leave_button() {
    let focused = gloo::utils::document().active_element();
    if let Some(button) = focused.and_then(|element| element.dyn_into::<HtmlButtonElement>().ok()) {
        let _ = button.blur();
    }
}

/// Returns the shortcut that `event` triggers, unless the focused element uses the key itself. `is_clicked` says
/// whether that element got the focus from a click.
fn key_of(event: &KeyboardEvent, is_clicked: bool) -> Option<Key> {
    if event.alt_key() || event.default_prevented() {
        return None;
    }
    let is_command = event.ctrl_key() || event.meta_key();
    let key = match event.key().as_str() {
        "z" | "Z" if is_command && !event.shift_key() => Key::Revert(UndoDirection::Undo),
        "z" | "Z" if is_command => Key::Revert(UndoDirection::Redo),
        "y" if event.ctrl_key() => Key::Revert(UndoDirection::Redo),
        _ if is_command => return None,
        " " => Key::TogglePlay,
        "." => Key::Step,
        "," => Key::StepBack,
        arrow @ ("ArrowRight" | "ArrowLeft") if event.shift_key() => Key::Skip(arrow == "ArrowRight"),
        // Remote controls for presentations send Page Down and Page Up.
        "ArrowRight" | "PageDown" => Key::Next,
        "ArrowLeft" | "PageUp" => Key::Back,
        "ArrowUp" => Key::Faster,
        "ArrowDown" => Key::Slower,
        "?" => Key::Help,
        "/" => Key::Search,
        "p" | "P" => Key::Present,
        "g" | "G" => Key::Picture,
        "v" | "V" => Key::View(!event.shift_key()),
        other => Key::Choice(
            other
                .parse()
                .ok()
                .filter(|number| (1..=Preset::ALL.len()).contains(number))?,
        ),
    };

    let within = |selector: &str| is_within(event, selector);
    let is_used_by_element = match key {
        // A remote control works while the field for a guess has the focus.
        Key::Next | Key::Back if event.key().starts_with("Page") && within(".slide") => false,
        // The timeline's slider keeps its keys only if the user reached it by keyboard.
        _ if within(".scrubber") => !is_clicked && matches!(key, Key::Next | Key::Back | Key::Faster | Key::Slower),
        // Only a text field has its own undo, and a use for Shift with an arrow key.
        Key::Revert(_) | Key::Skip(_) if within("select, [type=range], [type=checkbox]") && !within("dialog") => false,
        _ if within("input, textarea, select, dialog, [contenteditable]") => true,
        Key::TogglePlay => !is_clicked && within("button, summary, [role=button], a"),
        // The up and down arrows scroll the panel and the lesson text. They stay shortcuts on its heading, because that
        // gets the focus without the user asking.
        Key::Faster | Key::Slower => within(".panel-body, .lesson-body") && !within("h2"),
        _ => false,
    };
    // Holding a key down repeats only the shortcuts that move through the run or change its speed.
    let is_unwanted_repeat = event.repeat()
        && !matches!(
            key,
            Key::Step | Key::StepBack | Key::Skip(_) | Key::Faster | Key::Slower
        );
    (!is_used_by_element && !is_unwanted_repeat).then_some(key)
}
