//! The box that takes a pasted text or a file.

use crate::browser::transferred_text;
use crate::components::button::button;
use crate::components::code_block::code_block;
use crate::components::form::note;
use gloo::file::futures::read_as_bytes;
use gloo::file::{File, FileList};
use partitura_import::{COMMAND, MAX_BYTES};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, DataTransfer, HtmlElement, HtmlInputElement, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;

/// The bytes of a text or a file, or a message that says why there are none.
pub type Paste = Result<Rc<[u8]>, &'static str>;

#[derive(PartialEq, Properties)]
pub struct PasteBoxProps {
    pub on_paste: Callback<Paste>,
    /// Whether nothing was pasted yet.
    pub is_empty: bool,
}

/// The box that takes a cluster's description, whether pasted, dropped, typed or chosen as a file. While nothing has
/// been pasted (`is_empty`), it also shows the command that prints one.
#[partitura_component::component]
pub fn PasteBox(PasteBoxProps { on_paste, is_empty }: &PasteBoxProps) -> Html {
    let chooser = use_node_ref();
    let area = use_node_ref();
    use_effect_with(area.clone(), |area| {
        // Deferred until the dialog has opened, because opening moves the focus.
        let area = area.clone();
        spawn_local(async move { _ = area.cast::<HtmlElement>().map(|area| area.focus()) });
    });

    // The text stays out of the box: it can have megabytes, or be a file with passwords.
    let on_text = {
        let on_paste = on_paste.clone();
        Callback::from(move |text: Vec<u8>| {
            if !text.trim_ascii().is_empty() {
                on_paste.emit(Ok(text.into()));
            }
        })
    };
    let onpaste = on_text.reform(|event: Event| {
        take_text(
            &event,
            event.unchecked_ref::<ClipboardEvent>().clipboard_data().as_ref(),
        )
    });
    let ondrop = on_text.reform(|event: DragEvent| take_text(&event, event.data_transfer().as_ref()));
    let onchange = on_text.reform(|event: Event| {
        let area = event.target_unchecked_into::<HtmlTextAreaElement>();
        let text = area.value();
        area.set_value("");
        text.into_bytes()
    });

    let on_chosen = {
        let on_paste = on_paste.clone();
        move |event: Event| {
            let chooser = event.target_unchecked_into::<HtmlInputElement>();
            let files = chooser.files().map(|files| FileList::from(files).to_vec());
            read_files(files.unwrap_or_default(), on_paste.clone());
            // Otherwise choosing the same file again would fire no event.
            chooser.set_value("");
        }
    };
    let choose = {
        let chooser = chooser.clone();
        Callback::from(move |_| chooser.cast::<HtmlElement>().iter().for_each(HtmlElement::click))
    };
    html! {
        <div class="stack">
            if *is_empty {
                { note("Run this command, and paste its output. Nothing leaves this page.") }
                { code_block(COMMAND) }
            }
            <div class="stack-row">
                <textarea
                    ref={area}
                    class="field"
                    rows="1"
                    autocorrect="off"
                    placeholder="Paste here"
                    aria-label="Paste here"
                    {onpaste}
                    {ondrop}
                    {onchange}
                />
                { button("quiet", "").on(choose).text("Choose a file") }
                <input ref={chooser} type="file" hidden=true onchange={on_chosen} />
            </div>
        </div>
    }
}

/// Returns the text of a paste or a drop, and keeps the browser from inserting it.
fn take_text(event: &Event, transfer: Option<&DataTransfer>) -> Vec<u8> {
    event.prevent_default();
    transfer.map_or_default(transferred_text)
}

/// Reads a chosen or dropped file. Does nothing if there is none.
pub fn read_files(files: Vec<File>, on_paste: Callback<Paste>) {
    spawn_local(async move {
        let paste = match &files[..] {
            [] => return,
            [file] => {
                // One byte more than the limit, so that a larger file is refused.
                let bytes = read_as_bytes(&file.slice(0, file.size().min(MAX_BYTES as u64 + 1))).await;
                bytes
                    .map(Rc::from)
                    .map_err(|_| "The browser could not open this. It may be a folder.")
            }
            _ => Err("Drop one file at a time."),
        };
        on_paste.emit(paste);
    });
}
