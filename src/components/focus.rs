//! Brings the keyboard focus to the picture.

use crate::browser::focus_in_place;
use gloo::utils::document;
use wasm_bindgen::JsCast;
use web_sys::SvgElement;

/// Focuses the open view, so that the next Tab moves into it.
pub fn focus_stage() {
    if let Ok(Some(view)) = document().query_selector(".stage-area, .keys-view") {
        focus_in_place(view.unchecked_ref());
    }
}

/// Focuses the element of the picture at which Tab stops.
pub fn focus_picture() {
    if let Ok(Some(element)) = document().query_selector(r#".stage-frame [tabindex="0"]"#) {
        // HTML and SVG elements have the same method.
        let _ = element.unchecked_into::<SvgElement>().focus();
    }
}

/// Moves the focus to the open view, if the element that had the focus is gone.
pub fn recover_focus() {
    if document().active_element() == document().body().map(Into::into) {
        focus_stage();
    }
}
