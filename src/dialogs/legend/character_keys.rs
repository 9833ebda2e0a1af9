//! The switch for shortcuts that are a single character. Speech input triggers those by accident (WCAG 2.1.4).

use crate::browser::storage;
use crate::components::form::checkbox;
use yew::prelude::*;
use yewdux::{Store, use_store};

const STORAGE_KEY: &str = "partitura.character-keys";

/// Whether letters, digits and punctuation act as shortcuts.
#[derive(Clone, Copy, PartialEq)]
pub struct CharacterKeys {
    pub are_on: bool,
}

impl Store for CharacterKeys {
    fn new(_: &yewdux::Context) -> Self {
        let stored = storage().and_then(|storage| storage.get_item(STORAGE_KEY).ok()?);
        Self {
            are_on: stored.as_deref() != Some("off"),
        }
    }

    fn should_notify(&self, old: &Self) -> bool {
        self != old
    }
}

#[partitura_component::component]
pub(super) fn CharacterKeysSwitch() -> Html {
    let (keys, dispatch) = use_store::<CharacterKeys>();
    let on_toggle = dispatch.reduce_mut_callback_with(|keys, are_on| {
        keys.are_on = are_on;
        if let Some(storage) = storage() {
            let _ = storage.set_item(STORAGE_KEY, if keys.are_on { "on" } else { "off" });
        }
    });
    checkbox("Single-character shortcuts", keys.are_on, &on_toggle)
}
