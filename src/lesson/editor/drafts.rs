//! The editor's section *Drafts*: opens another draft, a new one or a file, and deletes the open draft.

use super::fields::Fields;
use super::handle::EditorHandle;
use super::state::EditorState;
use crate::components::button::button;
use crate::components::form::{SelectField, note};
use crate::context::{Pace, files, use_run};
use crate::store::{self, use_is_saved};
use partitura_lesson::{Drafts, StoredDraft};
use web_sys::HtmlInputElement;
use yew::prelude::*;
use yewdux::use_store_value;

const PART: &str = "drafts";

/// The key of a draft, and its name in the list.
fn option(stored: &StoredDraft) -> (String, String) {
    let steps = stored.draft.step_count();
    let name = format!(
        "{} ({steps} {})",
        stored.draft.title(),
        if steps == 1 { "step" } else { "steps" }
    );
    (stored.key().to_owned(), name)
}

/// Renders the editor's section *Drafts*, which opens another draft, a new one or a file, or deletes the open one.
#[partitura_component::component]
pub(super) fn DraftsForm() -> Html {
    let editor = EditorHandle::new(&use_run(Pace::Still));
    let state = use_store_value::<EditorState>();
    let field = use_node_ref();
    let is_saved = use_is_saved::<Drafts>();
    // The list is memoized, because reading all drafts on every keystroke is too slow. It is read again when another
    // draft opens, or when the entry of the open draft changes while this section is unfolded.
    let key = state.open.as_ref().map(|open| open.key().to_owned());
    let visible_entry = if state.unfolded.contains(PART) {
        state.open.as_ref().map(option)
    } else {
        None
    };
    let options = use_memo((key.clone(), visible_entry), |_| {
        store::read::<Drafts>().all().iter().map(option).collect::<Vec<_>>()
    });
    let Some(open) = &state.open else {
        return Html::default();
    };

    let on_choose = editor.callback(|editor, key: String| {
        let chosen = store::read::<Drafts>()
            .all()
            .into_iter()
            .find(|stored| stored.key() == key);
        if let Some(stored) = chosen {
            editor.open_stored(stored);
        }
    });
    let on_file = editor.callback(|editor, event: Event| {
        if let Some(file) = files::chosen(&event).and_then(|files| files.get(0)) {
            editor.open_file(file);
        }
    });
    let ask_for_file = Callback::from({
        let field = field.clone();
        move |_| {
            if let Some(field) = field.cast::<HtmlInputElement>() {
                // Clears the input, so that the same file can be chosen again after it was edited.
                field.set_value("");
                field.click();
            }
        }
    });
    let content = html! {
        <>
            if is_saved { { note("This browser keeps each draft while you type.") } }
            <SelectField label="Open draft" options={(*options).clone()} value={key.unwrap_or_default()} {on_choose} />
            <div class="stack-row">
                { button("quiet", "").on(editor.on(EditorHandle::start_new)).text("New lesson") }
                { button("quiet", "").on(ask_for_file).text("Edit a file…") }
                { button("ghost", "").on(editor.on(EditorHandle::discard)).text("Delete this draft") }
            </div>
            <input ref={field} type="file" hidden=true onchange={on_file} />
        </>
    };
    let fields = Fields {
        editor: &editor,
        state: &state,
        draft: &open.draft,
    };
    fields.part(PART, "Drafts", &options.len().to_string(), content)
}
