//! A button or link with a keyboard shortcut.

use crate::keyboard::KeyPress;
use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::document;
use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ShortcutProps {
    /// The shortcut key, as `KeyboardEvent.key` names it.
    pub shortcut: &'static str,
    pub class: &'static str,
    pub text: &'static str,
    /// The link target. If set, the element is a link instead of a button.
    #[prop_or_default]
    pub href: Option<AttrValue>,
    #[prop_or_default]
    pub onclick: Callback<MouseEvent>,
}

/// Returns a ref for the element that is clicked when the user presses `shortcut`.
#[hook]
pub fn use_shortcut(shortcut: &'static str) -> NodeRef {
    let node = use_node_ref();
    use_effect_with((shortcut, node.clone()), |(shortcut, node)| {
        let shortcut = *shortcut;
        let node = node.clone();
        let options = EventListenerOptions::enable_prevent_default();
        let listener = EventListener::new_with_options(&document(), "keydown", options, move |event| {
            if KeyPress::for_page(event).is_some_and(|press| is_pressed(shortcut, &press))
                && let Some(button) = node.cast::<HtmlElement>()
            {
                event.prevent_default();
                button.click();
            }
        });
        move || drop(listener)
    });
    node
}

/// A button, or a link if it has an `href`, that shows its keyboard shortcut and is clicked by it.
#[partitura_component::component]
pub fn ShortcutButton(props: &ShortcutProps) -> Html {
    let node = use_shortcut(props.shortcut);
    html! {
        <@{if props.href.is_some() { "a" } else { "button" }}
            ref={node}
            class={props.class}
            href={&props.href}
            aria-keyshortcuts={props.shortcut}
            onclick={&props.onclick}
        >
            { props.text }
            <kbd translate="no" aria-hidden="true">{ props.shortcut }</kbd>
        </@>
    }
}

/// Whether `press` triggers `shortcut`. Enter may have Ctrl, which it needs in a link, a button or a text area.
fn is_pressed(shortcut: &str, press: &KeyPress) -> bool {
    press.key.eq_ignore_ascii_case(shortcut) && !press.is_repeat && (shortcut == "Enter" || !press.is_command)
}
