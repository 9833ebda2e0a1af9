//! The search of *Settings*: its field, and the settings that it finds.

use partitura_engine::setup::Setting;
use partitura_format::counted;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The DOM id of the search field.
pub(super) const FIELD: &str = "setting-search";
/// The maximum number of results shown. A single letter matches nearly all settings, which would be slow to render.
const MAX: usize = 25;

/// Renders the search field. `found` is the number of results, or `None` without a query.
pub(super) fn field(query: &str, found: Option<usize>, on_query: &Callback<String>) -> Html {
    let oninput = on_query.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let onkeydown = {
        let on_query = on_query.clone();
        let has_query = !query.is_empty();
        move |event: KeyboardEvent| match event.key().as_str() {
            "Escape" if has_query => {
                event.stop_propagation();
                on_query.emit(String::new());
            }
            "Enter" | "ArrowDown" => {
                event.prevent_default();
                focus_first_result();
            }
            _ => {}
        }
    };
    let count = found.map(|found| counted(found as u64, "setting"));
    html! {
        <div class="setting-search" role="search" aria-label="Settings">
            <input
                id={FIELD}
                class="field"
                type="search"
                placeholder="Search all settings"
                aria-label="Search all settings"
                autocomplete="off"
                autocorrect="off"
                autocapitalize="off"
                spellcheck="false"
                data-testid={FIELD}
                value={query.to_owned()}
                {oninput}
                {onkeydown}
            />
            <small role="status">{ count }</small>
        </div>
    }
}

fn focus_first_result() {
    let fields = ".found-setting :is(input, select, textarea, [data-testid^='setting-'] button)";
    let first = gloo::utils::document().query_selector(fields);
    if let Ok(Some(first)) = first {
        let _ = first.unchecked_into::<HtmlElement>().focus();
    }
}

/// Renders the matching settings, each with its description, because the query may have matched that.
pub(super) fn results(query: &str, found: &[&'static Setting], row: &dyn Fn(&'static Setting) -> Html) -> Html {
    let result = |setting: &&'static Setting| {
        html! { <div class="found-setting" key={setting.name}>{ row(setting) }<p>{ setting.about }</p></div> }
    };
    html! {
        <div data-testid="found-settings">
            <div>{ for found.iter().take(MAX).map(result) }</div>
            if found.is_empty() {
                <p class="empty">
                    { format!("No setting has “{}” in its name or its description. ", query.trim()) }
                    { match Setting::suggest(query.trim()) {
                        Some(meant) => format!("Did you mean {}?", meant.name),
                        None => "Try a shorter word, such as retry or commit.".to_owned(),
                    } }
                </p>
            } else if found.len() > MAX {
                <p class="empty">{ format!("{} more. Add a word to find them.", found.len() - MAX) }</p>
            }
        </div>
    }
}
