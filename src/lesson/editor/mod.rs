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
mod storage;

pub use checks::hand_out;
pub use opening::{open, open_copy};

use crate::components::button::button;
use crate::context::{Pace, use_run};
use drafts::DraftsForm;
use fields::Fields;
use gloo::events::{EventListener, EventListenerOptions};
use handle::EditorHandle;
use state::EditorState;
use yew::prelude::*;
use yewdux::use_store_value;

/// Runs the editor's effects that are needed even while it is hidden: records changes of the run, reopens the editor
/// after a reload, and warns before an unsaved draft is lost.
#[hook]
pub fn use_editor() {
    let context = use_run(Pace::Still);
    use_effect_with(context.clone(), |context| {
        if storage::was_editing_before_reload() {
            open(context);
        }
        let editor = EditorHandle::new(context);
        let options = EventListenerOptions::enable_prevent_default();
        let warn = EventListener::new_with_options(&gloo::utils::window(), "beforeunload", options, move |event| {
            // If the browser's storage has refused a draft, closing the page would lose it.
            if editor.state().drafts.has_refused() {
                event.prevent_default();
            }
        });
        move || drop(warn)
    });
    let editor = EditorHandle::new(&context);
    let page = context.read();
    use_effect_with(page.playback.mode().is_editor(), |is_editing| {
        storage::remember_editing(*is_editing);
    });
    // The counter rises with every intent of the user, and any of them may have changed the run.
    use_effect_with(page.counts.intents, move |_| editor.follow_run());
}

/// The lesson editor: the forms of the open draft and its actions, or only a way back during a preview.
#[partitura_component::component]
pub fn Editor() -> Html {
    let editor = EditorHandle::new(&use_run(Pace::Still));
    let state = use_store_value::<EditorState>();
    picture::use_step_picture(&state);
    metric::use_step_changes(&editor, &state);
    let root = use_node_ref();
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
                    <div class="editor-messages" role="status">{ messages::view(&editor, &state) }</div>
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
