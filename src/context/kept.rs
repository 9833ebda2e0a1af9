//! Values that are persisted as JSON in the browser's local storage. If storage is unavailable, they last until the
//! page is closed.

use super::RunContext;
use crate::browser::storage;
use gloo::events::EventListener;
use gloo::storage::{LocalStorage, Storage};
use serde::Serialize;
use serde::de::DeserializeOwned;
use yewdux::{Context, Dispatch, Store};

pub trait Keep: Clone + Default + PartialEq + Serialize + DeserializeOwned + 'static {
    /// The key of the value in local storage.
    const KEY: &'static str;
}

/// A store for a value that is persisted in local storage. It picks up changes made by other tabs.
#[derive(Clone, PartialEq)]
pub struct Kept<T>(pub T);

impl<T: Keep> Store for Kept<T> {
    fn new(context: &Context) -> Self {
        // `storage()` is checked first, because `gloo` throws if the browser refuses its storage.
        let stored = || {
            Self(
                storage()
                    .and_then(|_| LocalStorage::get(T::KEY).ok())
                    .unwrap_or_default(),
            )
        };
        let context = context.clone();
        // Another tab has changed the storage. The listener stays for as long as the page is open.
        EventListener::new(&gloo::utils::window(), "storage", move |_| {
            Dispatch::new(&context).set(stored());
        })
        .forget();
        stored()
    }

    fn should_notify(&self, old: &Self) -> bool {
        self != old
    }
}

impl RunContext {
    /// Changes a persisted value, and writes it to local storage if it has changed.
    pub fn keep<T: Keep>(&self, change: impl FnOnce(&mut T)) {
        let store = self.dispatch::<Kept<T>>();
        let before = store.get();
        store.reduce_mut(|kept| change(&mut kept.0));
        if store.get() != before && storage().is_some() {
            let _ = LocalStorage::set(T::KEY, &store.get().0);
        }
    }
}
