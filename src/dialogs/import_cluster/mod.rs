//! The dialog *Import a cluster*. Its results and texts come from `partitura_import`, which runs in the Web Worker.

mod input;
mod report;

use crate::browser::take_import_request;
use crate::components::dialog::Dialog;
use crate::context::{Pace, RunContext, use_run};
use crate::views::{is_key_file, open_key_file};
use gloo::events::EventListener;
use input::{Paste, PasteBox};
use partitura_run::controls::intent::Intent;
use report::ImportResult;
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{Store, use_selector, use_store};

/// The event that `static/boot.js` sends when the user drops files or presses the button on the start page.
const REQUESTED: &str = "import-cluster";

/// The state of the dialog. It lasts while the page is open, so that the user can come back from a run, and is never
/// persisted.
#[derive(Default, Clone, PartialEq, Store)]
struct ImportState {
    is_open: bool,
    /// Whether the dialog reopens on the start page, because the user left it there for a run.
    opens_at_start: bool,
    paste: Option<Paste>,
    /// The number of pastes so far. Each gets a new result.
    pastes: u32,
}

impl ImportState {
    fn replace_paste(&mut self, paste: Paste) {
        self.paste = Some(paste);
        self.pastes += 1;
    }
}

/// Opens the dialog, and pauses the run behind it.
pub fn open(context: &RunContext) {
    if context.read().playback.is_playing() {
        context.execute(Intent::TogglePlay);
    }
    let dispatch = context.dispatch::<ImportState>();
    // Deferred until a closing menu has restored the focus, so that the dialog later returns it to the same element.
    spawn_local(async move { dispatch.reduce_mut(|state| state.is_open = true) });
}

/// Whether the dialog covers the page.
#[hook]
pub fn use_is_open() -> bool {
    *use_selector(|state: &ImportState| state.is_open)
}

/// The dialog *Import a cluster*: a box to paste into, and the report on the last paste.
#[partitura_component::component]
pub fn ImportDialog() -> Html {
    let (state, dispatch) = use_store::<ImportState>();
    let context = use_run(Pace::Still);
    let is_at_start = context.read().layout.is_at_start;
    let on_paste = dispatch.reduce_mut_callback_with(ImportState::replace_paste);
    use_effect_with(is_at_start, {
        let dispatch = dispatch.clone();
        let on_paste = on_paste.clone();
        move |&is_at_start| {
            // Reopen the dialog if the user has left it for a run, and is back on the start page.
            if is_at_start && dispatch.get().opens_at_start {
                dispatch.reduce_mut(|state| {
                    state.is_open = true;
                    state.opens_at_start = false;
                });
            }
            let answer_request = move || match take_import_request().as_deref() {
                None => {}
                Some([file]) if is_key_file(&file.name()) && !dispatch.get().is_open => {
                    open_key_file(&context, AsRef::<web_sys::File>::as_ref(file).clone());
                }
                Some(files) => {
                    dispatch.reduce_mut(|state| state.is_open = true);
                    input::read_files(files.to_vec(), on_paste.clone());
                }
            };
            // The start page can request the dialog before the app has loaded.
            answer_request();
            let listener = EventListener::new(&gloo::utils::window(), REQUESTED, move |_| answer_request());
            move || drop(listener)
        }
    });
    if !state.is_open {
        return Html::default();
    }

    let on_close = dispatch.reduce_mut_callback(|state| state.is_open = false);
    // Leaving the dialog for a run closes it. If it was opened on the start page, it reopens on the return there.
    let on_leave = dispatch.reduce_mut_callback(move |state| {
        state.is_open = false;
        state.opens_at_start = is_at_start;
    });
    let result = state.paste.clone();
    let result = result.map(|paste| html! { <ImportResult key={state.pastes} {paste} {on_leave} /> });
    html! {
        <Dialog title="Import a cluster" class="import-cluster" {on_close}>
            <div class="stack">
                <PasteBox {on_paste} is_empty={state.paste.is_none()} />
                <div class="stack" aria-live="polite">{ for result }</div>
            </div>
        </Dialog>
    }
}
