//! A sentence that names keys. A browser must not translate those: `book` and `Buch` hash to different partitions.

use partitura_engine::sim::Focus;
use partitura_format::split_at_names;
use yew::prelude::*;

/// Renders `text`, with each key of the shown topic's workload in an element that is not translated.
pub fn keyed_text(text: &str, focus: Focus) -> Html {
    let texts = focus.dictionary();
    let is_key = |name: &str| {
        texts
            .find_key(name)
            .is_some_and(|key| focus.keys().contains(&texts.plain(key)))
    };
    let part = |(part, is_key): (&str, bool)| {
        if is_key {
            html! { <span translate="no">{ part }</span> }
        } else {
            Html::from(part)
        }
    };
    split_at_names(text, is_key).into_iter().map(part).collect()
}
