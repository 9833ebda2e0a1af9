//! The editor's use of browser storage: the drafts, and whether the editor is open.

use crate::browser::storage;
use gloo::utils::window;
use partitura_lesson::DraftStorage;
use web_sys::Storage;
use web_sys::js_sys::{Math, Reflect};

/// The session storage key that is set while the editor is open, so that it reopens after a reload.
const EDITING: &str = "partitura.editing";

/// The browser's `localStorage`. Any access to it can fail.
#[derive(Default, Clone)]
pub(super) struct BrowserStorage;

impl DraftStorage for BrowserStorage {
    fn keys(&self) -> Vec<String> {
        let Some(storage) = storage() else { return Vec::new() };
        let indexes = 0..storage.length().unwrap_or(0);
        indexes.filter_map(|index| storage.key(index).ok()?).collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        storage()?.get_item(key).ok()?
    }

    fn set(&mut self, key: &str, text: &str) -> bool {
        storage().is_some_and(|storage| storage.set_item(key, text).is_ok())
    }

    fn remove(&mut self, key: &str) {
        let _ = storage().map(|storage| storage.remove_item(key));
    }

    fn random_id(&mut self) -> String {
        format!("{:x}", Math::random().to_bits())
    }
}

fn tab_storage() -> Option<Storage> {
    window().session_storage().ok()?
}

pub(super) fn remember_editing(is_editing: bool) {
    let _ = tab_storage().map(|tab| match is_editing {
        true => tab.set_item(EDITING, ""),
        false => tab.remove_item(EDITING),
    });
}

/// Whether the editor was open before this page was reloaded. Opening a link in the same tab does not count as a
/// reload.
pub(super) fn was_editing_before_reload() -> bool {
    let navigation = window()
        .performance()
        .map(|clock| clock.get_entries_by_type("navigation").get(0));
    let kind = navigation.and_then(|entry| Reflect::get(&entry, &"type".into()).ok()?.as_string());
    kind.as_deref() != Some("navigate") && tab_storage().and_then(|tab| tab.get_item(EDITING).ok()?).is_some()
}
