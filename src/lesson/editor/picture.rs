//! The form for the view and the details that a step shows, and their live preview in the picture while the author
//! edits the step.

use super::fields::Fields;
use super::handle::EditorHandle;
use super::state::EditorState;
use crate::components::button::button;
use crate::components::form::{SelectField, checkbox, note};
use crate::context::{Pace, use_run};
use partitura_lesson::{Detail, FieldPath, ViewId};
use partitura_run::playback::DraftedStep;
use yew::prelude::*;

/// Applies the view, the details and the highlights of the step being edited to the picture, so that the author sees
/// what the class will see.
#[hook]
pub(super) fn use_step_picture(state: &EditorState) {
    let context = use_run(Pace::Still);
    // Most editing actions reopen the draft's run, which resets the picture. This counter then rises, so that the
    // effects below run again.
    let reopenings = context.read().counts.focus_changes;
    let draft = if state.is_preview {
        None
    } else {
        state.open.as_ref().map(|open| &open.draft)
    };
    let step = state.pictured_step();
    let marks = draft.map(|draft| draft.marks(step));
    // Resolving the highlights parses a scenario, so it is done only when they change.
    let highlight = use_memo((marks, step, reopenings), |_| {
        draft.map(|draft| draft.step_pointers(step))
    });
    let drafted = draft.map(|draft| DraftedStep {
        details: draft.step_details(step),
        highlight: (*highlight).clone().unwrap_or_default(),
        is_marking: state.is_marking,
    });
    use_effect_with((drafted, reopenings), {
        let context = context.clone();
        move |(drafted, _)| context.change(|page| page.playback.set_drafted_step(drafted.clone()))
    });
    let view = draft.and_then(|draft| ViewId::named(draft.step_view(step)).ok());
    let is_recording = state.recorded.is_some();
    use_effect_with((view, step, reopenings), move |(view, ..)| {
        // While a step is being recorded, it takes its view from the screen, not the reverse.
        if !is_recording && let Some(view) = *view {
            context.open_view(view);
        }
    });
}

impl EditorHandle {
    pub(super) fn picture_step(&self, step: usize) {
        if self.state().pictured != Some(step) {
            self.update(|state| {
                state.pictured = Some(step);
                state.is_marking = false;
            });
        }
    }
}

impl Fields<'_> {
    /// Renders the collapsible form that chooses the view of `step`, and the details that its picture draws.
    pub(super) fn picture_form(&self, step: usize) -> Html {
        let view = self.draft.step_view(step);
        let details = self.draft.step_details(step);
        let title = |name: &str| ViewId::named(name).map_or("", ViewId::title);
        let options =
            Vec::from_iter(ViewId::of_the_run().map(|view| (view.name().to_owned(), view.title().to_owned())));
        let on_choose = self.editor.callback(move |editor, name: String| {
            editor.update(|state| _ = state.edit(|draft| draft.set_step_view(step, &name)));
            if let Ok(view) = ViewId::named(&name) {
                editor.context.open_view(view);
            }
        });
        let switch = |detail: Detail| {
            let toggle = self
                .editor
                .on_edit(move |draft, is_drawn| draft.set_detail(step, detail, is_drawn));
            html! { <div title={detail.meaning()}>{ checkbox(detail.name(), details.has(detail), &toggle) }</div> }
        };
        // A step without a `draw` list of its own inherits the details of the step before.
        let list = FieldPath::step(step).key("draw");
        let has_own = self.draft.has(&list);
        let inherit = button("ghost", "").on(self.editor.on_edit(move |draft, _| draft.remove(&list)));
        let content = html! {
            <>
                <SelectField label="View" {options} value={view} {on_choose} />
                <fieldset class="editor-details">
                    <legend>{ "Details in the picture" }</legend>
                    { for Detail::ALL.map(switch) }
                </fieldset>
                if step > 0 && has_own {
                    <div class="stack-row">{ inherit.text("Draw what the step before draws") }</div>
                } else if step > 0 {
                    { note("These are the details of the step before.") }
                }
            </>
        };
        self.part(&format!("picture.{step}"), "What it shows", title(view), content)
    }
}
