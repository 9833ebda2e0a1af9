//! Brings the keyboard focus to the picture.

use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::{FocusOptions, HtmlElement};

/// The next Tab leads into the open view.
pub fn focus_stage() {
    if let Ok(Some(view)) = document().query_selector(".place-stage, .keys-view") {
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        let _ = view.unchecked_into::<HtmlElement>().focus_with_options(&options);
    }
}

/// The same, if the element that had the focus is gone.
pub fn recover_focus() {
    if document().active_element() == document().body().map(Into::into) {
        focus_stage();
    }
}
