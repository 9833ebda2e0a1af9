//! The lesson editor. While it is open, the page plays the run of a draft without its steps. Each change to that run
//! and each keystroke goes into the draft at once. The editing rules are in `partitura_lesson::Draft`.

mod checks;
mod control;
mod drafts;
mod fields;
mod focus;
mod forms;
mod handle;
mod marks;
mod messages;
mod metric;
mod opening;
mod picture;
mod question;
mod recording;
mod starters;
mod state;

pub use checks::hand_out;
pub use opening::{open, open_copy};

use crate::browser::is_reloaded;
use crate::components::button::button;
use crate::context::{Pace, use_after_intent, use_run};
use crate::store::{self, use_is_saved};
use drafts::DraftsForm;
use fields::Fields;
use handle::EditorHandle;
use partitura_lesson::Drafts;
use partitura_store::TabState;
use state::EditorState;
use yew::prelude::*;
use yewdux::use_store_value;

/// Does the editor's work that is needed even while it is hidden: records changes of the run, and reopens the editor
/// after a reload.
#[hook]
pub fn use_editor() {
    let context = use_run(Pace::Still);
    // Any intent of the user may have changed the run.
    use_after_intent(|context| EditorHandle::new(&context).follow_run());
    use_effect_with(context.clone(), |context| {
        if is_reloaded() && store::read::<TabState>().is_editing {
            open(context);
        }
    });
    let is_editing = context.read().playback.mode().is_editor();
    use_effect_with(is_editing, |is_editing| {
        store::change(|tab: &mut TabState| tab.is_editing = *is_editing);
    });
}

/// The lesson editor: the forms of the open draft and its actions, or only a way back during a preview.
#[partitura_component::component]
pub fn Editor() -> Html {
    let editor = EditorHandle::new(&use_run(Pace::Still));
    let state = use_store_value::<EditorState>();
    picture::use_step_picture(&state);
    metric::use_step_changes(&editor, &state);
    let root = use_node_ref();
    let is_saved = use_is_saved::<Drafts>();
    use_effect({
        let editor = editor.clone();
        let root = root.clone();
        move || editor.move_focus(&root)
    });
    let Some(open) = &state.open else {
        return Html::default();
    };
    let fields = Fields {
        editor: &editor,
        state: &state,
        draft: &open.draft,
    };
    let head = |title: &'static str, action: Html| {
        html! { <div class="editor-head"><h2 class="eyebrow">{ title }</h2>{ action }</div> }
    };
    let action = |class, text: &'static str, act: fn(&EditorHandle)| button(class, "").on(editor.on(act)).text(text);
    // `recorded` is the step that is being recorded, if any.
    let record = match state.recorded {
        Some(_) => action("strong recording", "End the step", EditorHandle::end_step),
        None => action("strong", "Record a step", EditorHandle::begin_step),
    };
    html! {
        <section ref={root} class="editor" aria-label="Editor">
            if state.is_preview {
                { head("Preview", action("strong", "Back to the editor", EditorHandle::show_forms)) }
            } else {
                { head("Write a lesson", action("ghost", "Close", EditorHandle::close)) }
                <div class="editor-body stack">
                    { fields.lesson_forms() }
                    if open.draft.step_count() == 0 { { starters::view(&editor) } }
                    { fields.script_form() }
                    <DraftsForm />
                </div>
                <div class="editor-foot stack">
                    <div class="editor-messages" role="status">{ messages::view(&editor, &state, is_saved) }</div>
                    { record }
                    <div class="stack-row">
                        { action("quiet", "Preview", EditorHandle::preview) }
                        { action("quiet", "Save as a file", EditorHandle::save) }
                        { action("quiet", "Hand out", EditorHandle::hand_out) }
                    </div>
                </div>
            }
        </section>
    }
}
