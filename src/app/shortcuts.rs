//! Keyboard shortcuts of the page.

use crate::components::focus::focus_picture;
use crate::context::{PageState, RunContext};
use crate::dialogs::legend;
use crate::keyboard::{KeyPress, is_within};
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
use web_sys::{Event, HtmlElement, KeyboardEvent};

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

/// Listens for shortcuts until the result is dropped.
pub(super) fn listen(context: &RunContext) -> Keyboard {
    // Whether the focus came from a click in a picture, or in the menu of one of its parts.
    let is_picture_clicked = Rc::new(Cell::new(false));
    let window = gloo::utils::window();
    let on_key = |phase: EventListenerPhase| {
        let context = context.clone();
        let is_picture_clicked = is_picture_clicked.clone();
        let options = EventListenerOptions { phase, passive: false };
        EventListener::new_with_options(&window, "keydown", options, move |event: &Event| {
            if let Some(event) = event.dyn_ref::<KeyboardEvent>() {
                handle(
                    &context,
                    event,
                    &is_picture_clicked,
                    matches!(phase, EventListenerPhase::Capture),
                );
            }
        })
    };
    // Some shortcuts must come before the focused element's own handler, and the others after it.
    let capture = on_key(EventListenerPhase::Capture);
    let bubble = on_key(EventListenerPhase::Bubble);
    let pointer = EventListener::new(&window, "pointerdown", move |event| {
        is_picture_clicked.set(is_within(event, "[data-picture], .menu, .menu-veil"));
    });
    Keyboard {
        _listeners: [capture, bubble, pointer],
    }
}

/// Handles a key press. Runs twice for each: in the capture phase (`is_capture`), and in the bubble phase.
///
/// A picture moves its focus with the arrow keys, but only if the user reached it by keyboard. After a click, all
/// shortcuts take precedence. Shift with an arrow key always does.
fn handle(context: &RunContext, event: &KeyboardEvent, is_picture_clicked: &Cell<bool>, is_capture: bool) {
    if event.key() == "Tab" || is_within(event, ".menu") {
        is_picture_clicked.set(false);
    }
    // The user can turn off the shortcuts on character keys. The event is then stopped, because the slides and the
    // flashcards have listeners of their own. Typing is a default action, and still works.
    if is_character(event) && store::read::<Preferences>().ignores_character_keys {
        return event.stop_immediate_propagation();
    }
    let Some(key) = KeyPress::for_page(event).and_then(|press| Key::of(&press)) else {
        return;
    };
    // Space and the arrows scroll a page without a run, and the practice has keys of its own.
    if context.read().layout.is_at_start && !matches!(key, Key::Search | Key::Help) {
        return;
    }

    let is_after_click =
        is_picture_clicked.get() && is_within(event, "[data-picture]") && !is_within(event, "[role=slider]");
    // Only a shortcut that takes precedence over the focused element is handled in the capture phase. The others wait
    // for the bubble phase.
    if is_capture {
        let takes_precedence = is_after_click || matches!(key, Key::Skip(_));
        if !takes_precedence {
            return;
        }
        event.stop_propagation();
    }
    event.prevent_default();
    if event.repeat() && !key.repeats() {
        return;
    }
    match key {
        // Otherwise releasing Space would press the focused button.
        Key::TogglePlay => leave_button(),
        // This shortcut focuses the picture by keyboard, so the arrow keys then move inside it.
        Key::Picture => is_picture_clicked.set(false),
        _ => {}
    }
    press(context, key);
}

/// Whether the key is a letter, a digit or a punctuation mark, without Ctrl, Alt or Meta.
fn is_character(event: &KeyboardEvent) -> bool {
    let has_modifier = event.ctrl_key() || event.alt_key() || event.meta_key();
    !has_modifier && event.key().trim().chars().count() == 1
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

/// Blurs a focused button or checkbox. Otherwise releasing Space would press it, even though the default of `keydown`
/// was prevented.
fn leave_button() {
    let focused = gloo::utils::document().query_selector(":is(button, input):focus");
    if let Ok(Some(button)) = focused {
        let _ = button.unchecked_into::<HtmlElement>().blur();
    }
}

impl Key {
    /// Returns the shortcut of a key press, if it has one.
    fn of(press: &KeyPress) -> Option<Self> {
        Some(match press.key.as_str() {
            "z" if press.is_command && !press.has_shift => Self::Revert(UndoDirection::Undo),
            "z" if press.is_command => Self::Revert(UndoDirection::Redo),
            // Meta with Y opens the history of a browser on macOS.
            "y" if press.is_command && !press.has_meta => Self::Revert(UndoDirection::Redo),
            _ if press.is_command => return None,
            " " => Self::TogglePlay,
            "." => Self::Step,
            "," => Self::StepBack,
            arrow @ ("ArrowRight" | "ArrowLeft") if press.has_shift => Self::Skip(arrow == "ArrowRight"),
            // Remote controls for presentations send Page Down and Page Up.
            "ArrowRight" | "PageDown" => Self::Next,
            "ArrowLeft" | "PageUp" => Self::Back,
            "ArrowUp" => Self::Faster,
            "ArrowDown" => Self::Slower,
            "?" => Self::Help,
            "/" => Self::Search,
            "p" => Self::Present,
            "g" => Self::Picture,
            "v" => Self::View(!press.has_shift),
            other => Self::Choice(
                other
                    .parse()
                    .ok()
                    .filter(|number| (1..=Preset::ALL.len()).contains(number))?,
            ),
        })
    }

    /// Whether holding the key down repeats its shortcut, as it does for those that move through the run or change its
    /// speed.
    fn repeats(self) -> bool {
        matches!(
            self,
            Self::Step | Self::StepBack | Self::Skip(_) | Self::Faster | Self::Slower
        )
    }
}
