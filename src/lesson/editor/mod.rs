//! The place of the editor on the page. Its forms are in `static/tools/editor.js`.

mod author;

use crate::browser::{announce, call_tool};
use crate::context::{Pace, Problems, RunContext, use_run};
use author::Author;
use web_sys::{Node, Storage};
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{Store, use_store_value};

/// Set for this tab while the editor is open, so that it is back after a reload.
const EDITING: &str = "partitura.editing";

#[derive(Default, Clone, PartialEq, Store)]
struct EditorNode(Option<Node>);

fn of_tab() -> Option<Storage> {
    gloo::utils::window().session_storage().ok()?
}

/// Opens the editor with the person's draft.
pub fn open(context: &RunContext) {
    call(context, "tools/editor", "open");
}

/// Opens the editor with a copy of the open lesson.
pub fn open_copy(context: &RunContext) {
    call(context, "tools/editor", "copy");
}

/// Calls a function of a script, with the page as an [`Author`].
pub fn call(context: &RunContext, script: &'static str, function: &'static str) {
    let context = context.clone();
    spawn_local(async move {
        if let Err(problem) = call_tool(script, function, &[Author::new(context.clone()).into()]).await {
            context.report(Problems::beside_the_run("This did not open.", vec![problem]));
        }
    });
}

/// Opens the editor again after a reload, and tells it of each change of the run.
#[hook]
pub fn use_editor() {
    let context = use_run(Pace::Still);
    use_effect_with(context.clone(), |context| {
        if of_tab().and_then(|tab| tab.get_item(EDITING).ok()?).is_some() {
            call(context, "tools/editor", "resume");
        }
    });
    let page = context.read();
    let is_editing = page.layout.is_editing;
    use_effect_with(is_editing, |is_editing| {
        let _ = of_tab().map(|tab| {
            if *is_editing {
                tab.set_item(EDITING, "")
            } else {
                tab.remove_item(EDITING)
            }
        });
    });
    use_effect_with(page.counts.intents, move |_| {
        if is_editing {
            announce("run-changed");
        }
    });
}

#[component]
pub fn Editor() -> Html {
    use_store_value::<EditorNode>()
        .0
        .clone()
        .map(Html::VRef)
        .unwrap_or_default()
}
