//! A menu that follows the WAI-ARIA pattern: arrow keys move between entries, Enter chooses, Escape closes, and the
//! focus then returns to its previous element.

use crate::browser::window_size;
use gloo::events::EventListener;
use gloo::utils::{document, window};
use partitura_scene::menu::{Entry, Menu, MenuAction};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::{Callback, Component, Context, Html, KeyboardEvent, MouseEvent, NodeRef, Properties, html};

/// Properties of a menu.
#[derive(PartialEq, Properties)]
pub struct MenuProps {
    /// The menu's title and entries.
    pub menu: Rc<Menu>,
    /// The position in the window at which the menu opens.
    pub at: (f64, f64),
    /// Called with the chosen action.
    pub on_choose: Callback<MenuAction>,
    /// Called when the menu should close.
    pub on_close: Callback<()>,
}

/// An open menu. It closes when the component is removed.
pub struct MenuPopup {
    list: NodeRef,
    /// The element that had the focus before the menu opened.
    previous_focus: Option<Element>,
    on_resize: Option<EventListener>,
}

impl Component for MenuPopup {
    type Message = ();
    type Properties = MenuProps;

    fn create(_ctx: &Context<Self>) -> Self {
        Self {
            list: NodeRef::default(),
            previous_focus: document().active_element(),
            on_resize: None,
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        // When the menu opens, keep it inside the window, and focus its first entry.
        if !first {
            return;
        }
        let Some(list) = self.list.cast::<HtmlElement>() else {
            return;
        };
        // The size is known only after rendering.
        let at = ctx.props().at;
        let placed = list.clone();
        keep_inside(&list, at);
        self.on_resize = Some(EventListener::new(&window(), "resize", move |_| {
            keep_inside(&placed, at);
        }));
        if let Some(entry) = entries(&list).first() {
            let _ = entry.focus();
        }
    }

    fn destroy(&mut self, _ctx: &Context<Self>) {
        let before = self.previous_focus.take().filter(|element| element.is_connected());
        if let Some(before) = before {
            // The chosen action may move the focus again.
            let _ = before.unchecked_into::<HtmlElement>().focus();
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let close = props.on_close.reform(|_: MouseEvent| ());
        let on_context = props.on_close.reform(|event: MouseEvent| event.prevent_default());
        html! {
            <aside aria-label="Menu">
                // The veil lies behind the menu, so a click beside the menu closes it.
                <div class="menu-veil" onclick={close} oncontextmenu={on_context}></div>
                <div
                    ref={self.list.clone()}
                    class="menu"
                    role="menu"
                    aria-label={props.menu.title.clone()}
                    data-testid="menu"
                    onkeydown={self.on_key(props)}
                >
                    <p class="menu-title" role="presentation">{ &props.menu.title }</p>
                    { for props.menu.entries.iter().map(|entry| item(entry, &props.on_choose)) }
                </div>
            </aside>
        }
    }
}

/// Positions the menu at the given point, or as near to it as the window allows.
fn keep_inside(list: &HtmlElement, (x, y): (f64, f64)) {
    const MARGIN_PX: f64 = 8.0;
    let (width, height) = window_size();
    for (side, wanted, menu_size, space) in [
        ("left", x, list.offset_width(), width),
        ("top", y, list.offset_height(), height),
    ] {
        let position = wanted.min(space - f64::from(menu_size) - MARGIN_PX).max(MARGIN_PX);
        let _ = list.style().set_property(side, &format!("{position:.0}px"));
    }
}

/// Renders a menu entry, below its heading if it has one. A refused entry is disabled, and shows why instead of its
/// note.
fn item(entry: &Entry, on_choose: &Callback<MenuAction>) -> Html {
    let does = entry.does.clone();
    let refused = entry.refused;
    let on_click = on_choose.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        if refused.is_none() {
            on_click.emit(does.clone());
        }
    });
    html! {
        <>
        if let Some(heading) = entry.heading {
            <p class="menu-heading" role="presentation">{ heading }</p>
        }
        <button
            type="button"
            role="menuitem"
            tabindex="-1"
            aria-disabled={refused.is_some().then_some("true")}
            aria-current={entry.current.then_some("true")}
            {onclick}
        >
            <strong>{ &entry.label }</strong>
            if let Some(note) = refused.or(Some(&*entry.note).filter(|note| !note.is_empty())) {
                <span>{ note.to_owned() }</span>
            }
        </button>
        </>
    }
}

fn entries(list: &Element) -> Vec<HtmlElement> {
    let children = list.children();
    let all = (0..children.length()).filter_map(|index| children.item(index));
    all.filter(|element| element.has_attribute("tabindex"))
        .filter_map(|element| element.dyn_into().ok())
        .collect()
}

impl MenuPopup {
    /// Returns the key handler of the menu. The arrow keys move the focus and wrap around, and Escape or Tab closes the
    /// menu.
    fn on_key(&self, props: &MenuProps) -> Callback<KeyboardEvent> {
        let list = self.list.clone();
        let on_close = props.on_close.clone();
        Callback::from(move |event: KeyboardEvent| {
            // Key presses in an open menu must not trigger the shortcuts of the page.
            event.stop_propagation();
            let Some(list) = list.cast::<Element>() else { return };
            let entries = entries(&list);
            let focused = document().active_element();
            let current = entries
                .iter()
                .position(|entry| Some(AsRef::<Element>::as_ref(entry)) == focused.as_ref());
            // At least 1, so that an empty menu causes no division by zero.
            let count = entries.len().max(1);
            let next = match event.key().as_str() {
                "ArrowDown" => current.map_or(0, |current| (current + 1) % count),
                "ArrowUp" => current.map_or(0, |current| (current + count - 1) % count),
                "Home" => 0,
                "End" => count - 1,
                "Escape" | "Tab" => {
                    event.prevent_default();
                    on_close.emit(());
                    return;
                }
                _ => return,
            };
            event.prevent_default();
            if let Some(entry) = entries.get(next) {
                let _ = entry.focus();
            }
        })
    }
}
