//! The browser's `localStorage` and `sessionStorage`. Any access to them can fail.

use gloo::utils::window;
use partitura_store::Storage;

/// A browser's storage, or `None` if the browser blocks it.
pub(super) struct WebStorage(Option<web_sys::Storage>);

impl WebStorage {
    pub(super) fn local() -> Self {
        Self(window().local_storage().ok().flatten())
    }

    pub(super) fn session() -> Self {
        Self(window().session_storage().ok().flatten())
    }

    pub(super) fn is_allowed(&self) -> bool {
        self.0.is_some()
    }
}

impl Storage for WebStorage {
    fn keys(&self) -> Vec<String> {
        let Some(storage) = &self.0 else { return Vec::new() };
        let indexes = 0..storage.length().unwrap_or(0);
        indexes.filter_map(|index| storage.key(index).ok()?).collect()
    }

    fn get(&self, key: &str) -> Option<String> {
        self.0.as_ref()?.get_item(key).ok()?
    }

    fn set(&self, key: &str, text: &str) -> bool {
        self.0
            .as_ref()
            .is_some_and(|storage| storage.set_item(key, text).is_ok())
    }

    fn remove(&self, key: &str) {
        if let Some(storage) = &self.0 {
            let _ = storage.remove_item(key);
        }
    }
}
