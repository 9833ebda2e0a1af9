//! The line that the person types, and the keys that work in it.

use super::state::ConsoleMsg;
use crate::browser::focus_in_place;
use partitura_console::Prompt;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, HtmlInputElement};
use yew::prelude::*;

/// A handle to read and write the console's input field. The text lives in the DOM, because completion and pasting
/// depend on the cursor.
#[derive(Clone, Default, PartialEq)]
pub struct FieldHandle(NodeRef);

impl FieldHandle {
    fn input(&self) -> Option<HtmlInputElement> {
        self.0.cast()
    }

    pub fn line(&self) -> String {
        self.input().map_or_default(|input| input.value())
    }

    /// Start and end of the selection, in UTF-16 units. Without one, both are the cursor.
    fn selection(&self) -> Option<(usize, usize)> {
        let input = self.input()?;
        Some((
            input.selection_start().ok()?? as usize,
            input.selection_end().ok()?? as usize,
        ))
    }

    /// The text before and the text after the cursor or the selection.
    pub fn around_selection(&self) -> (String, String) {
        let units: Vec<u16> = self.line().encode_utf16().collect();
        let (start, end) = self.selection().unwrap_or((units.len(), units.len()));
        let text = |part: Option<&[u16]>| String::from_utf16_lossy(part.unwrap_or_default());
        (text(units.get(..start)), text(units.get(end..)))
    }

    /// Replaces the line, and puts the cursor between its two parts.
    pub fn set_line(&self, before: &str, after: &str) {
        if let Some(input) = self.input() {
            let cursor = before.encode_utf16().count() as u32;
            input.set_value(&format!("{before}{after}"));
            let _ = input.set_selection_range(cursor, cursor);
        }
    }

    /// Moves the focus into the field, and leaves the output where the person has scrolled it.
    pub fn focus(&self) {
        if let Some(input) = self.input() {
            focus_in_place(&input);
        }
    }
}

#[derive(PartialEq, Properties)]
pub struct CommandFieldProps {
    pub prompt: Prompt,
    pub field: FieldHandle,
    pub send: Callback<ConsoleMsg>,
}

/// Renders the console's prompt and input field, and turns its keys and multi-line pastes into messages.
#[partitura_component::component]
pub fn CommandField(CommandFieldProps { prompt, field, send }: &CommandFieldProps) -> Html {
    let onkeydown = send.filter_reform({
        let prompt = *prompt;
        let field = field.clone();
        move |event: KeyboardEvent| take_key(&event, prompt, &field).inspect(|_| event.prevent_default())
    });
    let onpaste = send.filter_reform(|event: Event| {
        let text = event
            .dyn_ref::<ClipboardEvent>()?
            .clipboard_data()?
            .get_data("text")
            .ok()?;
        // The browser pastes a text without a line break itself.
        if !text.contains('\n') {
            return None;
        }
        event.prevent_default();
        Some(ConsoleMsg::Paste(text))
    });
    html! {
        <label class="console-line">
            <span class="console-prompt" aria-hidden="true">{ prompt.text() }</span>
            <input
                ref={&field.0}
                aria-label="Command"
                autocapitalize="off"
                autocomplete="off"
                autocorrect="off"
                spellcheck="false"
                placeholder={prompt.hint()}
                onkeydown={move |event| _ = onkeydown.emit(event)}
                onpaste={move |event| _ = onpaste.emit(event)}
            />
        </label>
    }
}

/// Translates a key press into a message, or returns `None` to leave the key to the browser. Ctrl-C also clears the
/// typed line.
fn take_key(event: &KeyboardEvent, prompt: Prompt, field: &FieldHandle) -> Option<ConsoleMsg> {
    Some(match (event.ctrl_key(), crate::keyboard::key_name(event).as_str()) {
        // If text is selected, Ctrl-C is left to the browser, which copies it.
        (true, "c") if field.selection().is_none_or(|(start, end)| start == end) => {
            field.set_line("", "");
            ConsoleMsg::Interrupt
        }
        (true, "d") => ConsoleMsg::EndInput,
        (true, "l") => ConsoleMsg::Clear,
        (false, "Enter") => ConsoleMsg::Enter,
        (false, "ArrowUp") => ConsoleMsg::Earlier,
        (false, "ArrowDown") => ConsoleMsg::Later,
        // On an empty line Tab leaves the field, so that the keyboard is not trapped.
        (false, "Tab") if !event.shift_key() && prompt == Prompt::Command && !field.line().is_empty() => {
            ConsoleMsg::Complete
        }
        _ => return None,
    })
}
