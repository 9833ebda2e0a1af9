//! The finished diagrams that a new lesson can start from.

use super::handle::EditorHandle;
use crate::components::button::button;
use crate::components::form::note;
use yew::prelude::*;

/// The lessons that a new draft can start from, as pairs of lesson id and button label.
const STARTERS: [(&str, &str); 4] = [
    ("keys-and-partitions", "Keys to partitions"),
    ("salting", "Hot partitions, salting"),
    ("broker-dies", "Leader failover"),
    ("retry-topics", "Retries, DLQ"),
];

pub(super) fn view(editor: &EditorHandle) -> Html {
    let one = |(id, subject): (&'static str, &'static str)| {
        button("quiet", "")
            .on(editor.callback(move |editor, _| editor.start_copy(id)))
            .text(subject)
    };
    html! {
        <>
            { note("Or start from a finished diagram:") }
            <div class="stack-row">{ for STARTERS.map(one) }</div>
        </>
    }
}
