//! The search: a field on the start page, and a dialog everywhere else. `partitura_handbook::search` finds the results.

mod field;
mod index;
mod results;

use crate::browser::focus;
use crate::components::dialog::Dialog;
use crate::context::{Pace, RunContext, address, use_run};
use field::{FIELD_ID, SearchField};
use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::platform::spawn_local;
use yew::prelude::*;
use yewdux::{Store, use_store};

/// The value of `counts.focus_changes` when the search dialog was opened, so that opening another run or page
/// closes it.
/// `None` if closed.
#[derive(Default, Clone, PartialEq, Store)]
struct OpenSearch(Option<u64>);

/// Focuses the search field of the start page, or opens the search dialog on any other page.
pub fn open(context: &RunContext) {
    if context.read().layout.shows_start_page() {
        return focus(FIELD_ID);
    }
    let dispatch = context.dispatch();
    let focus_changes = context.read().counts.focus_changes;
    // Open only after a closing menu has restored the focus, because the dialog later restores it to the same element.
    spawn_local(async move { dispatch.set(OpenSearch(Some(focus_changes))) });
}

#[partitura_component::component]
pub fn SearchDialog() -> Html {
    let (open, dispatch) = use_store::<OpenSearch>();
    let is_open = open.0 == Some(use_run(Pace::Still).read().counts.focus_changes);
    let on_close = dispatch.reduce_mut_callback(|open| open.0 = None);
    html! {
        if is_open {
            <Dialog title="Search" class="search-dialog" on_close={on_close.clone()}>
                <SearchField takes_focus=true on_leave={on_close} />
            </Dialog>
        }
    }
}

/// The search field of the start page. Replaces the static field in `index.html`, and keeps what was typed there.
#[partitura_component::component]
pub fn StartSearch() -> Html {
    // Take the text of the static field and whether it has the focus, once, and then remove the field.
    let early = use_memo((), |()| {
        let field = document().query_selector("#search > input").ok().flatten();
        field.map(Element::unchecked_into::<HtmlInputElement>).map(|field| {
            let early = (
                field.value(),
                document().active_element().as_ref() == Some(field.as_ref()),
            );
            field.remove();
            early
        })
    });
    let linked = use_memo((), |()| address::search_query().map(|query| (query, true)));
    let (query, takes_focus) = (*linked).clone().or((*early).clone()).unwrap_or_default();
    // What was typed before the app was there has no address yet.
    use_effect_with(query.clone(), |query| {
        if !query.is_empty() {
            address::write_search_query(query);
        }
    });
    let on_query = Callback::from(|query: String| address::write_search_query(&query));
    html! { <SearchField {query} {takes_focus} {on_query} /> }
}
