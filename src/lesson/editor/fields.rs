//! The fields of the editor's forms. Each edits the draft at its path.

use super::handle::EditorHandle;
use super::state::EditorState;
use crate::components::button::button;
use crate::components::form::{FieldProps, NumberField, TextField};
use partitura_lesson::{Draft, FieldPath};
use web_sys::Element;
use yew::prelude::*;
use yew::props;

/// The context for rendering the editor's forms: the draft, the editor's state, and the handle that changes them.
#[derive(Clone, Copy)]
pub(super) struct Fields<'a> {
    pub editor: &'a EditorHandle,
    pub state: &'a EditorState,
    pub draft: &'a Draft,
}

impl Fields<'_> {
    fn props(&self, label: &str, path: &FieldPath, set: fn(&mut Draft, &FieldPath, &str)) -> FieldProps {
        let name = path.to_string();
        let value = self.draft.text(path);
        let path = path.clone();
        let on_input = self.editor.on_edit(move |draft, text: String| set(draft, &path, &text));
        props!(FieldProps {
            label: label.to_owned(),
            value,
            name: AttrValue::from(name),
            on_input,
        })
    }

    pub(super) fn text_props(&self, label: &str, path: &FieldPath) -> FieldProps {
        self.props(label, path, Draft::set_text)
    }

    pub(super) fn number_props(&self, label: &str, path: &FieldPath) -> FieldProps {
        self.props(label, path, Draft::set_number)
    }

    pub(super) fn line(&self, label: &str, path: &FieldPath) -> Html {
        html! { <TextField ..self.text_props(label, path) /> }
    }

    pub(super) fn lines(&self, label: &str, path: &FieldPath, rows: u8) -> Html {
        html! { <TextField {rows} ..self.text_props(label, path) /> }
    }

    pub(super) fn number(&self, label: &str, path: &FieldPath) -> Html {
        html! { <NumberField ..self.number_props(label, path) /> }
    }

    /// Renders a button that removes the value at `path` from the draft. `what` names that value in the undo message.
    pub(super) fn remover(&self, text: &'static str, what: &'static str, path: &FieldPath) -> Html {
        let path = path.clone();
        let remove = self
            .editor
            .on(move |editor| editor.remove(what, |draft| draft.remove(&path)));
        html! { <div class="stack-row">{ button("ghost", "").on(remove).text(text) }</div> }
    }

    /// Renders a collapsible section of the form. `aside` is shown to the right of its title.
    pub(super) fn part(&self, name: &str, title: &str, aside: &str, content: Html) -> Html {
        let ontoggle = self.editor.callback(|editor, event: Event| {
            let part = event.target_unchecked_into::<Element>();
            let name = part.get_attribute("data-part").unwrap_or_default();
            editor.update(|state| match part.has_attribute("open") {
                true => _ = state.unfolded.insert(name),
                false => _ = state.unfolded.remove(&name),
            });
        });
        html! {
            <details data-part={name.to_owned()} open={self.state.unfolded.contains(name)} {ontoggle}>
                <summary><b>{ title }</b><small>{ aside }</small></summary>
                <div class="stack">{ content }</div>
            </details>
        }
    }
}
