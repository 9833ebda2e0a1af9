//! Opens the dialog *Share*, which is in `static/tools/share.js`.

use crate::context::{PageState, RunContext};

pub fn open(context: &RunContext) {
    // The link is that of this moment, so the run waits while the dialog is open.
    context.change(PageState::pause);
    let script = if context.read().layout.is_editing {
        "tools/editor"
    } else {
        "tools/share"
    };
    crate::lesson::editor::call(context, script, "share");
}
