//! The hidden file input that *Open a file* triggers.

use crate::context::{Pace, files, use_run};
use crate::views::{is_key_file, open_key_file};
use yew::prelude::*;

#[partitura_component::component]
pub(super) fn FileField() -> Html {
    let onchange = use_run(Pace::Still).callback(|context, event: Event| {
        let chosen = files::chosen(&event);
        match chosen.as_ref().and_then(|files| files.get(0)) {
            Some(file) if is_key_file(&file.name()) => open_key_file(context, file),
            _ => files::read(context, chosen),
        }
    });
    html! {
        <input
            id={files::FIELD}
            type="file"
            hidden=true
            aria-label="A scenario file"
            data-testid="file"
            {onchange}
        />
    }
}
