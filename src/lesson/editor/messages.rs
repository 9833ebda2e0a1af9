//! The messages above the editor's buttons.

use super::handle::EditorHandle;
use super::state::{EditorState, FocusTarget, Message};
use crate::components::button::button;
use crate::components::form::{note, warning};
use partitura_lesson::{DraftMistake, FieldPath};
use yew::prelude::*;

const REFUSED: &str = "The browser cannot keep this draft. Save it as a file before you leave.";

/// Renders the editor's current message, below a warning if the browser has refused to store the draft.
pub(super) fn view(editor: &EditorHandle, state: &EditorState, is_saved: bool) -> Html {
    let message = match &state.message {
        Message::None if state.recorded.is_some() => {
            note("Recording. Click a broker or a consumer, or change a setting. You can pause.")
        }
        Message::None => Html::default(),
        Message::Note(text) => note(text.clone()),
        Message::Warning(text) => warning(text.clone()),
        Message::Removed { what, before } => {
            let before = before.clone();
            let put_back = button("quiet", "").on(editor.on(move |editor| editor.put_back(&before)));
            let removed = note(format!("{what} is removed."));
            html! { <div class="stack-row">{ removed }{ put_back.text("Put it back") }</div> }
        }
        Message::Mistakes {
            mistakes,
            warning: problem,
            offers_saving,
        } => html! {
            <>
                { mistake_list(editor, mistakes) }
                { problem.clone().map(warning) }
                if *offers_saving {
                    { button("quiet", "").on(editor.on(EditorHandle::save_unchecked)).text("Save it unfinished") }
                }
            </>
        },
    };
    html! {
        <>
            if !is_saved { { warning(REFUSED) } }
            { message }
        </>
    }
}

/// Lists the errors of the draft. A click on one focuses its field.
fn mistake_list(editor: &EditorHandle, mistakes: &[DraftMistake]) -> Html {
    let item = |mistake: &DraftMistake| {
        let field = FocusTarget::Field(mistake.path.clone());
        let reveal = editor.on(move |editor| editor.update(|state| state.focus = Some(field.clone())));
        html! { <li>{ button("", "").on(reveal).text(mistake.to_string()) }</li> }
    };
    // Variants come only from files, and have no form.
    let remove_variants = editor.on(|editor| {
        // The name goes into the message that offers to undo the removal.
        editor.remove("Each variant", |draft| draft.remove(&FieldPath::new("variant")));
    });
    html! {
        <>
            if !mistakes.is_empty() { <ul class="editor-mistakes">{ for mistakes.iter().map(item) }</ul> }
            if mistakes.iter().any(|mistake| mistake.path.starts_with("variant")) {
                { button("quiet", "").on(remove_variants).text("Remove the variants") }
            }
        </>
    }
}
