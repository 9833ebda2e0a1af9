//! The search field with its results. The arrow keys move the focus through them, and Enter in the field opens the
//! first.

use super::index::{self, Coverage, KeptIndex};
use super::results;
use crate::browser::focus;
use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::use_store;

pub(super) const FIELD_ID: &str = "search-field";

#[derive(PartialEq, Properties)]
pub(super) struct SearchFieldProps {
    /// The initial text of the search field.
    #[prop_or_default]
    pub query: String,
    pub takes_focus: bool,
    /// Called with each new query.
    #[prop_or_default]
    pub on_query: Callback<String>,
    /// Called when a result is chosen.
    #[prop_or_default]
    pub on_leave: Callback<()>,
}

/// The search field with its results. `kept.coverage` says how many of the searchable texts are indexed so far.
#[partitura_component::component]
pub(super) fn SearchField(props: &SearchFieldProps) -> Html {
    let (kept, dispatch) = use_store::<KeptIndex>();
    let query = use_state(|| props.query.clone());
    let container = use_node_ref();
    let load = Callback::from(move |()| index::load(&dispatch));
    use_effect_with(props.takes_focus, |takes_focus| {
        if *takes_focus {
            // Deferred until an enclosing dialog has opened.
            spawn_local(async { focus(FIELD_ID) });
        }
    });
    let has_query = !query.trim().is_empty();
    // The search index is only loaded once there is a query.
    let first_load = load.clone();
    use_effect_with(has_query, move |has_query| {
        if *has_query {
            first_load.emit(());
        }
    });
    let found = use_memo(((*query).clone(), kept.clone()), |(query, kept)| kept.index.find(query));
    let setter = query.setter();
    let set_query = props.on_query.reform(move |text: String| {
        setter.set(text.clone());
        text
    });
    let oninput = set_query.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let suggest = set_query.reform(|word: &'static str| {
        focus(FIELD_ID);
        word.to_owned()
    });
    let onkeydown = {
        let container = container.clone();
        move |event: KeyboardEvent| {
            container
                .cast()
                .iter()
                .for_each(|container| press(container, &event, &set_query));
        }
    };
    html! {
        <div class="search" role="search" ref={container} {onkeydown}>
            <input
                id={FIELD_ID}
                type="search"
                aria-label="Search"
                placeholder="Search: hot key, DLQ, ISR, outbox …"
                autocomplete="off"
                autocapitalize="none"
                autocorrect="off"
                spellcheck="false"
                enterkeyhint="go"
                data-testid="search"
                value={(*query).clone()}
                {oninput}
            />
            <div class="search-status" role="status" data-testid="search-status">
                if has_query { { results::status(&found, &query, kept.coverage) } }
            </div>
            if has_query {
                <div class="search-results" data-testid="search-results">
                    // Some of the texts have failed to load.
                    if kept.coverage == Coverage::Partial {
                        <button type="button" class="quiet" onclick={load.reform(drop)}>{ "Try again" }</button>
                    }
                    if !found.hits.is_empty() {
                        { results::groups(&found, &props.on_leave) }
                    } else if matches!(kept.coverage, Coverage::Partial | Coverage::Complete) {
                        // That nothing matches is known only once the loading has ended.
                        { results::nothing(&suggest, &props.on_leave) }
                    }
                </div>
            }
        </div>
    }
}

/// Handles a key in the field or on a result. The field is the first of the stops that the arrow keys move through.
fn press(container: &Element, event: &KeyboardEvent, set_query: &Callback<String>) {
    let Ok(list) = container.query_selector_all("input, .search-hit") else {
        return;
    };
    let stops: Vec<HtmlElement> = (0..list.length())
        .filter_map(|index| list.get(index)?.dyn_into().ok())
        .collect();
    let focused = document().active_element();
    let Some(current) = stops.iter().position(|stop| focused.as_ref() == Some(stop.as_ref())) else {
        return;
    };
    match event.key().as_str() {
        "ArrowDown" => _ = stops[(current + 1) % stops.len()].focus(),
        "ArrowUp" => _ = stops[current.saturating_sub(1)].focus(),
        // Enter in the field opens the first result.
        "Enter" if current == 0 && stops.len() > 1 => stops[1].click(),
        // Escape closes a dialog at once, instead of first clearing the field.
        "Escape" => match container.closest("dialog") {
            Ok(Some(dialog)) => dialog.unchecked_into::<web_sys::HtmlDialogElement>().close(),
            _ => {
                focus(FIELD_ID);
                set_query.emit(String::new());
            }
        },
        _ => return,
    }
    event.prevent_default();
}
