//! The search results grouped by kind, their status line, and the empty state.

use super::index::Coverage;
use partitura_format::{counted, shortened};
use partitura_handbook::search::{Hit, HitKind, SearchResults};
use yew::prelude::*;

/// The queries suggested when nothing is found.
const SUGGESTIONS: [&str; 6] = ["partition", "hot key", "rebalance", "DLQ", "exactly once", "outbox"];

pub(super) fn status(found: &SearchResults, query: &str, coverage: Coverage) -> String {
    let count = counted(found.hits.len() as u64, "result");
    let outcome = match (&found.corrected, coverage) {
        (_, Coverage::Nothing | Coverage::Loading) => return "Searching the lessons and the handbook …".to_owned(),
        _ if found.hits.is_empty() => format!("Nothing found for “{}”.", shortened(query.trim(), 40)),
        (Some(corrected), _) => format!("{count} for “{corrected}”."),
        (None, _) => format!("{count}."),
    };
    match coverage {
        Coverage::Partial => format!("{outcome} Some texts did not arrive, so results may be missing."),
        _ => outcome,
    }
}

/// Renders the search results, with a heading for each kind. The hits of one kind are adjacent.
pub(super) fn groups(found: &SearchResults, on_leave: &Callback<()>) -> Html {
    let row = |hit: &Hit| {
        html! {
            <li key={format!("{} {}", hit.address, hit.title)}>
                <a class="search-hit" href={hit.address.clone()} onclick={on_leave.reform(drop)}>
                    <b>{ &hit.title }</b>
                    if !hit.note.is_empty() { { " " }<small>{ &hit.note }</small> }
                    if !hit.excerpt.is_empty() { { " " }<span>{ &hit.excerpt }</span> }
                </a>
            </li>
        }
    };
    let group = |hits: &[Hit]| {
        let kind: HitKind = hits[0].kind;
        html! {
            <div key={kind.title()} class="search-group">
                <h2>{ kind.title() }</h2>
                <ul aria-label={kind.title()}>{ for hits.iter().map(row) }</ul>
            </div>
        }
    };
    html! { <div class="search-groups">{ for found.hits.chunk_by(|a, b| a.kind == b.kind).map(group) }</div> }
}

pub(super) fn nothing(suggest: &Callback<&'static str>, on_leave: &Callback<()>) -> Html {
    let word = |word: &'static str| {
        html! { <button type="button" class="quiet" onclick={suggest.reform(move |_| word)}>{ word }</button> }
    };
    html! {
        <div class="search-nothing">
            <h2>{ "Try fewer words, or one of these" }</h2>
            <div>{ for SUGGESTIONS.map(word) }</div>
            <div>
                <a href="#handbook" onclick={on_leave.reform(drop)}>{ "Or look through the chapters of the handbook" }</a>
            </div>
        </div>
    }
}
