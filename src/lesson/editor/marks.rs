//! The form for the highlights of a step. The author clicks a part of the picture, and gives it a label.

use super::fields::Fields;
use super::handle::EditorHandle;
use super::state::FocusTarget;
use crate::components::button::button;
use crate::components::form::{SelectField, TextField, note};
use crate::context::{Pace, PageState, use_run};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::document;
use partitura_lesson::{DraftHighlight, Pointer};
use std::collections::BTreeSet;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

impl EditorHandle {
    /// Pauses the run within the clip of `step`, so that the next click on the picture highlights a part.
    fn begin_marking(&self, step: usize) {
        self.context.change(PageState::pause);
        let clip = self.with_draft(|draft| draft.step_start(step)..=draft.step_end(step));
        let now_us = self.context.read().playback.run().now();
        // While a step is being recorded, it extends to the current moment, so the run must not jump.
        if let Some(clip) = clip
            && !clip.contains(&now_us)
            && self.state().recorded.is_none()
        {
            self.go_to(*clip.end());
        }
        self.update(|state| {
            // The picture shows this step from now on.
            state.pictured = Some(step);
            state.is_marking = true;
        });
    }

    fn end_marking(&self) {
        self.update(|state| state.is_marking = false);
    }

    fn mark(&self, name: &str) {
        self.update(|state| {
            let step = state.pictured_step();
            state.focus = state.edit(|draft| draft.add_mark(step, name)).map(FocusTarget::Field);
            state.is_marking = false;
        });
    }
}

impl Fields<'_> {
    /// Renders the collapsible form with the highlights of `step`, and the button that starts or ends choosing another.
    pub(super) fn marks_form(&self, step: usize) -> Html {
        let editor = self.editor;
        let marks = self.draft.marks(step);
        let is_marking = self.state.is_marking && self.state.pictured_step() == step;
        let toggle = editor.on(move |editor| match is_marking {
            true => editor.end_marking(),
            false => editor.begin_marking(step),
        });
        let content = html! {
            <>
                <div class="stack">{ for marks.iter().map(|mark| self.mark_form(mark)) }</div>
                <div class="stack-row">{ button("quiet", "").pressed(is_marking).on(toggle).text("Mark a part") }</div>
                if is_marking { <PartChooser editor={editor.clone()} /> }
            </>
        };
        let aside = match marks.len() {
            0 => "optional".to_owned(),
            count => count.to_string(),
        };
        self.part(&format!("marks.{step}"), "What it marks", &aside, content)
    }

    /// Renders the label field of one highlight, and the button that removes the highlight.
    fn mark_form(&self, DraftHighlight { path, target, .. }: &DraftHighlight) -> Html {
        let edited = path.clone();
        let removed = path.clone();
        let on_input = self
            .editor
            .on_edit(move |draft, label: String| draft.set_mark_label(&edited, &label));
        let remove = button("ghost square", "").label(format!("Remove the mark of {target}"));
        let remove = remove.on(self
            .editor
            .on(move |editor| editor.remove("The mark", |draft| draft.remove(&removed))));
        let field = self.text_props(&format!("Label of {target}"), &path.key("label"));
        html! {
            <div class="editor-mark">
                <TextField placeholder="none" max_length={Pointer::LONGEST_LABEL} {on_input} ..field />
                { remove.text("×") }
            </div>
        }
    }
}

#[derive(PartialEq, Properties)]
struct PartChooserProps {
    editor: EditorHandle,
}

/// Lets the author choose a part of the picture to highlight: by clicking it, or from a list for keyboard users.
#[partitura_component::component]
fn PartChooser(PartChooserProps { editor }: &PartChooserProps) -> Html {
    // Renders again while the run plays, so that the list follows the parts in the picture.
    use_run(Pace::Panel);
    let names = use_state_eq(BTreeSet::new);
    // The parts are read from the DOM, so this has to wait until after each render.
    use_effect({
        let names = names.setter();
        move || names.set(names_in_the_picture())
    });
    use_effect_with(editor.clone(), |editor| {
        // Listens in the capture phase, so that the clicked part does not handle the click itself.
        let editor = editor.clone();
        let capture = EventListenerOptions::run_in_capture_phase();
        let clicks = EventListener::new_with_options(&document(), "click", capture, move |event| {
            if let Some(name) = event.target().and_then(|area| name_of(area.dyn_ref()?)) {
                event.stop_propagation();
                editor.mark(&name);
            }
        });
        move || drop(clicks)
    });
    if names.is_empty() {
        return note("This view has nothing to mark. Choose another one in “What it shows”.");
    }
    let options = names.iter().map(|name| (name.clone(), name.clone()));
    let options: Vec<_> = [(String::new(), "Choose …".to_owned())]
        .into_iter()
        .chain(options)
        .collect();
    let on_choose = editor.callback(|editor, name: String| editor.mark(&name));
    html! { <SelectField label="Click a part of the picture, or choose it here" {options} value="" {on_choose} /> }
}

fn name_of(area: &Element) -> Option<String> {
    area.get_attribute("data-mark")
}

fn names_in_the_picture() -> BTreeSet<String> {
    let mut names = BTreeSet::new();
    if let Ok(areas) = document().query_selector_all("[data-mark]") {
        let areas = (0..areas.length()).filter_map(|index| areas.item(index));
        names.extend(areas.filter_map(|area| name_of(area.dyn_ref()?)));
    }
    names
}
