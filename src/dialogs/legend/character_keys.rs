//! The switch for shortcuts that are a single character. Speech input triggers those by accident (WCAG 2.1.4).

use crate::components::form::checkbox;
use crate::store::{self, use_stored};
use partitura_store::Preferences;
use yew::prelude::*;

#[partitura_component::component]
pub(super) fn CharacterKeysSwitch() -> Html {
    let are_on = !use_stored::<Preferences>().ignores_character_keys;
    let on_toggle = Callback::from(|are_on: bool| {
        store::change(|preferences: &mut Preferences| preferences.ignores_character_keys = !are_on);
    });
    checkbox("Single-character shortcuts", are_on, &on_toggle)
}
