//! A sentence that names keys. A browser must not translate those: `book` and `Buch` hash to different partitions.

use partitura_engine::base::Dictionary;
use partitura_format::split_at_names;
use yew::prelude::*;

/// Renders `text`, with each of the run's `keys` in an element that is not translated.
pub fn keyed_text(text: &str, keys: &Dictionary) -> Html {
    let part = |(part, is_key): (&str, bool)| {
        if is_key {
            html! { <span translate="no">{ part }</span> }
        } else {
            Html::from(part)
        }
    };
    let parts = split_at_names(text, |name| keys.find_key(name).is_some());
    parts.into_iter().map(part).collect()
}
