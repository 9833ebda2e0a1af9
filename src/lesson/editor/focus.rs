//! Moves the keyboard focus to a field or a button of the editor.

use super::handle::EditorHandle;
use super::state::FocusTarget;
use crate::dialogs::share;
use partitura_lesson::FieldPath;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::NodeRef;

impl EditorHandle {
    /// Applies the pending focus request in the editor's state. Call it after the forms are rendered.
    pub(super) fn move_focus(&self, root: &NodeRef) {
        let (Some(target), Some(root)) = (self.state().focus.clone(), root.cast::<Element>()) else {
            return;
        };
        self.update(|state| state.focus = None);
        let opens_share = matches!(target, FocusTarget::Share);
        // `.strong` is the main button. It gets the focus before the dialog opens, so that the dialog returns it there.
        let control = match target {
            FocusTarget::MainButton | FocusTarget::Share => find(&root, ".strong"),
            FocusTarget::Field(path) => nearest_field(&root, path).inspect(|field| unfold_only(&root, field)),
        };
        let _ = control.map(|control| control.unchecked_into::<HtmlElement>().focus());
        if opens_share {
            let from_start = true;
            share::open(&self.context, from_start);
        }
    }
}

fn find(root: &Element, selector: &str) -> Option<Element> {
    root.query_selector(selector).ok()?
}

/// Finds the field at `path`, or else the first field of the nearest enclosing TOML table.
fn nearest_field(root: &Element, path: FieldPath) -> Option<Element> {
    let near = std::iter::successors(Some(path), FieldPath::parent).find_map(|path| {
        find(root, &format!(r#"[data-field="{path}"], [data-field^="{path}."]"#))
            .or_else(|| find(root, &format!(r#"[data-part="{path}"] > summary"#)))
    });
    near.or_else(|| find(root, ".field"))
}

/// Expands the sections that contain `field`, and collapses all others. Their `toggle` events then update the editor's
/// state.
fn unfold_only(root: &Element, field: &Element) {
    let Ok(parts) = root.query_selector_all("details") else {
        return;
    };
    for part in (0..parts.length()).filter_map(|index| parts.item(index)) {
        let has_field = part.contains(Some(field));
        let _ = part
            .unchecked_into::<Element>()
            .toggle_attribute_with_force("open", has_field);
    }
}
