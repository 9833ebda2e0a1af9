//! The hidden file input that *Open a file* triggers.

use crate::context::{Pace, files, use_run};
use yew::prelude::*;

#[partitura_component::component]
pub(super) fn FileField() -> Html {
    let onchange = use_run(Pace::Still).callback(|context, event: Event| files::read(context, files::chosen(&event)));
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
