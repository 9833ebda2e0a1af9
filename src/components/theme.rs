//! The theme: dark, light, or that of the system.

use super::icon::{Icon, icon_svg};
use crate::browser::media;
use crate::store;
use partitura_store::Preferences;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::MediaQueryList;
use yew::prelude::*;
use yewdux::{Store, use_store};

partitura_format::table! {
    /// The theme that the user has chosen, with its name and icon.
    #[derive(Default)]
    pub enum Theme: (&'static str, Icon) {
        #[default]
        System = ("system", Icon::System),
        Dark = ("dark", Icon::Moon),
        Light = ("light", Icon::Sun),
    }
}

impl Store for Theme {
    fn new(_: &yewdux::Context) -> Self {
        Self::stored()
    }

    fn should_notify(&self, old: &Self) -> bool {
        self != old
    }
}

#[derive(PartialEq, Properties)]
pub struct ThemeButtonProps {
    pub class: &'static str,
    /// Called after the new theme has been applied.
    pub on_change: Callback<()>,
}

/// Switches to the next theme.
#[partitura_component::component]
pub fn ThemeButton(props: &ThemeButtonProps) -> Html {
    let (theme, dispatch) = use_store::<Theme>();
    let next = theme.next();
    let icon = theme.row().1;
    let label = format!("Theme: {}. Switch to {}", theme.name(), next.name());
    let onclick = props.on_change.reform(move |_| {
        next.store();
        next.apply();
        dispatch.set(next);
    });
    html! {
        <button
            type="button"
            class={props.class}
            data-testid="theme"
            data-theme-choice={theme.name()}
            title={label.clone()}
            aria-label={label}
            {onclick}
        >
            { icon_svg(icon) }
        </button>
    }
}

impl Theme {
    /// Returns the stored theme, or `System` if none is stored.
    pub fn stored() -> Self {
        match &*store::read::<Preferences>().theme {
            "dark" => Theme::Dark,
            "light" => Theme::Light,
            _ => Theme::System,
        }
    }

    /// Stores the choice, if this browser can.
    pub fn store(self) {
        store::change(|preferences: &mut Preferences| preferences.theme = self.name().to_owned());
    }

    pub fn name(self) -> &'static str {
        self.row().0
    }

    /// Returns the theme that the button switches to. The cycle is `System`, the opposite of the system's theme (so
    /// that the page changes visibly), then the same as the system's.
    pub fn next(self) -> Self {
        let (as_system, opposite) = if system_is_dark() {
            (Theme::Dark, Theme::Light)
        } else {
            (Theme::Light, Theme::Dark)
        };
        match self {
            Theme::System => opposite,
            chosen if chosen == opposite => as_system,
            _ => Theme::System,
        }
    }

    pub fn apply(self) {
        let dark = match self {
            Theme::Dark => true,
            Theme::Light => false,
            Theme::System => system_is_dark(),
        };
        if let Some(root) = gloo::utils::document().document_element() {
            let _ = root.set_attribute("data-theme", if dark { "dark" } else { "light" });
        }
    }
}

/// Whether the system prefers a dark theme, or has no preference.
fn system_is_dark() -> bool {
    !system_is_light().is_some_and(|query| query.matches())
}

fn system_is_light() -> Option<MediaQueryList> {
    media("(prefers-color-scheme: light)")
}

/// Reports changes of the system's theme, until it is dropped.
pub struct SystemWatch {
    query: Option<MediaQueryList>,
    on_change: Closure<dyn FnMut()>,
}

impl SystemWatch {
    pub fn new(on_change: impl FnMut() + 'static) -> Self {
        let on_change = Closure::<dyn FnMut()>::new(on_change);
        let query = system_is_light();
        if let Some(query) = &query {
            let _ = query.add_event_listener_with_callback("change", on_change.as_ref().unchecked_ref());
        }
        Self { query, on_change }
    }
}

impl Drop for SystemWatch {
    fn drop(&mut self) {
        if let Some(query) = &self.query {
            let _ = query.remove_event_listener_with_callback("change", self.on_change.as_ref().unchecked_ref());
        }
    }
}
