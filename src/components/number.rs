//! Counts in the views.

use partitura_run::format::grouped;
use yew::{Html, html};

/// A count in bold. Tests find it by `id`, and read its exact value.
pub fn number(id: &str, count: u64) -> Html {
    html! { <b class="tabular" data-testid={id.to_owned()} data-value={count.to_string()}>{ grouped(count) }</b> }
}
