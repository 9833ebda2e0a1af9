//! Buttons, with the attributes that screen readers and tests need.

use super::icon::{Icon, icon_svg};
use yew::{AttrValue, Callback, Html, MouseEvent, html};

/// A builder for a button. Attributes that are not set are left out.
#[derive(Default)]
#[must_use]
pub struct Button {
    class: AttrValue,
    test_id: AttrValue,
    title: Option<AttrValue>,
    label: Option<AttrValue>,
    pressed: Option<bool>,
    current: Option<&'static str>,
    menu: bool,
    expanded: Option<bool>,
    disabled: bool,
    unavailable: bool,
    described_by: Option<AttrValue>,
    screen_only: bool,
    onclick: Callback<MouseEvent>,
}

/// Starts building a button with the given class and `data-testid`.
pub fn button(class: impl Into<AttrValue>, test_id: impl Into<AttrValue>) -> Button {
    Button {
        class: class.into(),
        test_id: test_id.into(),
        ..Button::default()
    }
}

fn aria_bool(is: bool) -> &'static str {
    if is { "true" } else { "false" }
}

impl Button {
    pub fn title(mut self, title: impl Into<AttrValue>) -> Self {
        self.title = Some(title.into());
        self
    }

    /// Sets `aria-label`, for a button whose name for screen readers differs from its text.
    pub fn label(mut self, label: impl Into<AttrValue>) -> Self {
        self.label = Some(label.into());
        self
    }

    pub fn pressed(mut self, is_pressed: bool) -> Self {
        self.pressed = Some(is_pressed);
        self
    }

    /// Sets `aria-current`.
    pub fn current(mut self, current: Option<&'static str>) -> Self {
        self.current = current;
        self
    }

    /// Marks the button as opening a menu. `is_open` is `None` if the page does not know whether the menu is open.
    pub fn menu(mut self, is_open: Option<bool>) -> Self {
        self.menu = true;
        self.expanded = is_open;
        self
    }

    /// Marks the button as opening a panel that is now collapsed.
    pub fn folded(mut self) -> Self {
        self.expanded = Some(false);
        self
    }

    pub fn disabled(mut self, is_disabled: bool) -> Self {
        self.disabled = is_disabled;
        self
    }

    /// Like [`Self::disabled`], for a button that can have the focus when it stops working, and must keep that.
    pub fn unavailable(mut self, is_unavailable: bool) -> Self {
        self.unavailable = is_unavailable;
        self
    }

    /// Sets `aria-describedby`.
    pub fn described_by(mut self, id: Option<AttrValue>) -> Self {
        self.described_by = id;
        self
    }

    /// Leaves the button out of pictures that are saved as files.
    pub fn screen_only(mut self) -> Self {
        self.screen_only = true;
        self
    }

    pub fn on(mut self, onclick: Callback<MouseEvent>) -> Self {
        self.onclick = onclick;
        self
    }

    pub fn text(self, text: impl Into<AttrValue>) -> Html {
        self.html(html! { text.into() })
    }

    pub fn icon(self, icon: Icon) -> Html {
        self.html(icon_svg(icon))
    }

    /// Finishes the button, with `inner` as its content.
    pub fn html(self, inner: Html) -> Html {
        html! {
            <button
                type="button"
                class={self.class}
                title={self.title}
                aria-label={self.label}
                aria-pressed={self.pressed.map(aria_bool)}
                aria-current={self.current}
                aria-haspopup={self.menu.then_some("menu")}
                aria-expanded={self.expanded.map(aria_bool)}
                data-testid={(!self.test_id.is_empty()).then_some(self.test_id)}
                data-screen-only={self.screen_only.then_some("")}
                disabled={self.disabled}
                aria-disabled={self.unavailable.then_some("true")}
                aria-describedby={self.described_by}
                onclick={if self.unavailable { Callback::noop() } else { self.onclick }}
            >
                { inner }
            </button>
        }
    }
}

/// Renders a group of buttons. Each choice has a label, whether it is selected, and a click handler.
pub fn choice(label: &'static str, test_id: &str, choices: &[(&'static str, bool, Callback<MouseEvent>)]) -> Html {
    let button = |(name, on, onclick): &(&'static str, bool, Callback<MouseEvent>)| {
        let button = button("choice", format!("{test_id}-{name}"));
        button.pressed(*on).on(onclick.clone()).text(*name)
    };
    html! {
        <div class="choices" role="group" aria-label={label} data-screen-only="">
            { for choices.iter().map(button) }
        </div>
    }
}
