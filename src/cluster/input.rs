//! The input box for pasted text and files, with the result of parsing each input.

use super::store::{ClusterStore, SharedReport};
use crate::browser::{reserve_memory, transferred_text};
use crate::components::button::button;
use crate::components::code_block::code_block;
use crate::components::form::{note, warning};
use gloo::file::futures::read_as_bytes;
use gloo::file::{File, FileList};
use partitura_advisor::read::MAX_BYTES;
use partitura_advisor::{COMMANDS, Receipt, Session};
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, HtmlElement, HtmlInputElement, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{Dispatch, use_dispatch};

/// The approximate bytes of memory that the analysis needs for each byte of `--describe` output.
const MEMORY_PER_INPUT_BYTE: usize = 8;
/// How many of the latest inputs show their parse result beside the box even if nothing is wrong with them.
const LAST_RECEIPTS: usize = 2;

#[derive(PartialEq, Properties)]
pub struct PasteBoxProps {
    pub report: SharedReport,
    /// The result sections. Text that is pasted onto them is read, too.
    pub children: Html,
}

#[partitura_component::component]
pub fn PasteBox(PasteBoxProps { report, children }: &PasteBoxProps) -> Html {
    let dispatch = use_dispatch::<ClusterStore>();
    let chooser = use_node_ref();
    let area = use_node_ref();
    use_effect_with(area.clone(), |area| {
        // Deferred until the dialog has opened, because opening moves the focus.
        let area = area.clone();
        spawn_local(async move { _ = area.cast::<HtmlElement>().map(|area| area.focus()) });
    });
    let read_text = dispatch.reduce_mut_callback_with(|store, text: Option<Vec<u8>>| {
        if let Some(text) = text.filter(|text| !text.trim_ascii().is_empty()) {
            store.change(|session| add(session, &text, None));
        }
    });
    let onpaste = read_text.reform(|event| pasted(&event));
    let ondrop = read_text.reform(|event| dropped(&event));
    let on_typed = read_text.reform(|event| typed(&event));
    let on_chosen = {
        let dispatch = dispatch.clone();
        move |event: Event| {
            let chooser = event.target_unchecked_into::<HtmlInputElement>();
            read_files(
                &dispatch,
                chooser
                    .files()
                    .map(|files| FileList::from(files).to_vec())
                    .unwrap_or_default(),
            );
            chooser.set_value("");
        }
    };
    let choose = {
        let chooser = chooser.clone();
        Callback::from(move |_| chooser.cast::<HtmlElement>().iter().for_each(HtmlElement::click))
    };
    let forget = dispatch.reduce_mut_callback(ClusterStore::forget_all);
    let is_empty = report.receipts.is_empty();
    // The list is short so that the section *Now* stays in view. *What was read* lists the other receipts.
    let needs_a_look =
        |(index, receipt): &(usize, &Receipt)| index + LAST_RECEIPTS >= report.receipts.len() || !receipt.is_clean();
    html! {
        <div {onpaste} {ondrop} ondragover={|event: DragEvent| event.prevent_default()}>
            <section class="cluster-input">
                <div class="stack">
                    <textarea
                        ref={area}
                        class="field"
                        rows="2"
                        placeholder="Paste here, or drop files"
                        aria-label="Paste here"
                        onchange={on_typed}
                    />
                    <div class="stack-row">
                        { button("quiet", "").on(choose).text("Choose files") }
                        { button("ghost", "").disabled(is_empty).on(forget).text("Forget all") }
                        <input ref={chooser} type="file" multiple=true hidden=true onchange={on_chosen} />
                    </div>
                    if is_empty {
                        { note("Paste what Kafka's tools, kcat or rpk print. Or a compose file, Strimzi resources, \
                                Helm values, the settings of a client, or a file of keys. Several pastes add up.") }
                        { note("Nothing leaves this page. Passwords and hosts are dropped as they are read.") }
                    }
                </div>
                <div class="stack">
                    <ul role="list" class="cluster-receipts" aria-live="polite" data-testid="cluster-read">
                        { for report.receipts.iter().enumerate().filter(needs_a_look).map(|(_, one)| receipt(one)) }
                    </ul>
                    <details open={is_empty}>
                        <summary>{ "Commands to paste from. They only read." }</summary>
                        { code_block(COMMANDS) }
                    </details>
                </div>
            </section>
            { children.clone() }
        </div>
    }
}

/// Returns the pasted text, or `None` for a paste into a number field. The text is kept out of the box, because it may
/// contain passwords.
fn pasted(event: &Event) -> Option<Vec<u8>> {
    if event
        .target_dyn_into::<HtmlInputElement>()
        .is_some_and(|field| field.type_() == "number")
    {
        return None;
    }
    event.prevent_default();
    Some(transferred_text(&event.dyn_ref::<ClipboardEvent>()?.clipboard_data()?))
}

/// Returns the dropped text. Dropped files are handled by `static/boot.js` instead.
fn dropped(event: &DragEvent) -> Option<Vec<u8>> {
    event.prevent_default();
    Some(transferred_text(&event.data_transfer()?))
}

fn typed(event: &Event) -> Option<Vec<u8>> {
    let area = event.target_dyn_into::<HtmlTextAreaElement>()?;
    let text = area.value();
    area.set_value("");
    Some(text.into_bytes())
}

fn add(session: &mut Session, text: &[u8], file: Option<&str>) {
    reserve_memory(text.len().min(MAX_BYTES) * MEMORY_PER_INPUT_BYTE);
    session.add(text, file);
}

pub fn receipt(receipt: &Receipt) -> Html {
    let name = receipt.file.as_ref().map(|name| html! { <b>{ name }{ " " }</b> });
    let Some(refusal) = &receipt.refusal else {
        let cautions = receipt.cautions.iter().map(|caution| warning(caution.clone()));
        return html! { <li><p>{ name }{ receipt.sentences.join(" ") }</p>{ for cautions }</li> };
    };
    html! {
        <li class="cluster-refused">
            <p>{ name }<strong>{ "Not read. " }</strong>{ &refusal.reason }</p>
            if let Some(command) = &refusal.command {
                { note("The output of this would do:") }
                { code_block(command) }
            }
        </li>
    }
}

/// Reads the files in order, then updates the report once.
pub fn read_files(dispatch: &Dispatch<ClusterStore>, files: Vec<File>) {
    let dispatch = dispatch.clone();
    spawn_local(async move {
        let mut texts = Vec::new();
        for file in &files {
            // One byte more than the advisor reads, so that it can refuse a larger file.
            texts.push((
                file.name(),
                read_as_bytes(&file.slice(0, file.size().min(MAX_BYTES as u64 + 1))).await,
            ));
        }
        if texts.is_empty() {
            return;
        }
        dispatch.reduce_mut(|store| {
            store.change(|session| {
                for (name, bytes) in &texts {
                    match bytes {
                        Ok(bytes) => add(session, bytes, Some(name)),
                        Err(_) => session.add_unreadable(name, "The browser could not open it. It may be a folder."),
                    }
                }
            });
        });
    });
}
