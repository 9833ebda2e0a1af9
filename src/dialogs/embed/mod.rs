//! Copies an iframe for the open run. If the browser refuses, a dialog shows the code.

use crate::browser::home;
use crate::browser::{copy_text, is_local_file};
use crate::components::dialog::Dialog;
use crate::context::{PageState, RunContext};
use gloo::utils::document;
use wasm_bindgen::JsValue;
use web_sys::{HtmlTextAreaElement, Url};
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{Store, use_store};

/// The code that the browser has refused to copy.
#[derive(Default, Clone, PartialEq, Store)]
struct EmbedCode(Option<AttrValue>);

pub fn copy(context: &RunContext) {
    if is_local_file() {
        return context.say("An iframe needs the page on a web server. This copy is a file.");
    }
    let code = code(&context.read());
    let context = context.clone();
    spawn_local(async move {
        match code {
            Err(problem) => context.say(format!("That did not work: {problem}.")),
            Ok(code) if copy_text(&code).await => context.say("Embed code copied."),
            Ok(code) => context.dispatch().set(EmbedCode(Some(code.into()))),
        }
    });
}

fn code(page: &PageState) -> Result<String, String> {
    let mut link = page.link();
    // Without a time in the link, a step opens at its question.
    if page.playback.is_lesson() {
        link.at_us = None;
    }
    let fragment = link.to_fragment().map_err(|problem| problem.to_string())?;
    iframe(&fragment, &page.playback.run().scenario().title).map_err(|_| "the browser makes no iframe".to_owned())
}

/// Returns the HTML of the iframe. The browser serializes the element, and so escapes its attributes.
fn iframe(fragment: &str, title: &str) -> Result<String, JsValue> {
    let source = Url::new_with_base(&format!("?embed#{fragment}"), &home())?.href();
    let iframe = document().create_element("iframe")?;
    for (name, value) in [("src", &*source), ("title", title), ("width", "800"), ("height", "450")] {
        iframe.set_attribute(name, value)?;
    }
    Ok(iframe.outer_html())
}

/// Shows the embed code, selected for copying, if the browser has refused to put it on the clipboard.
#[partitura_component::component]
pub fn EmbedDialog() -> Html {
    let (code, dispatch) = use_store::<EmbedCode>();
    let field = use_node_ref();
    use_effect_with((field.clone(), code.clone()), |(field, _)| {
        if let Some(field) = field.cast::<HtmlTextAreaElement>() {
            let _ = field.focus();
            field.select();
        }
    });
    let on_close = dispatch.set_callback(|()| EmbedCode(None));
    html! {
        if let Some(code) = &code.0 {
            <Dialog title="Copy the embed code" class="wide-content" {on_close}>
                <textarea ref={field} class="field" readonly=true aria-label="Embed code" value={code} />
            </Dialog>
        }
    }
}
