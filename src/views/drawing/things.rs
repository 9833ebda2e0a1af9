//! The hit areas of a picture, for mouse and keyboard, and their tooltips.

use crate::components::svg::px;
use partitura_draw::{ArrowKey, Rect};
use partitura_scene::drawing::{Click, Drawing, Thing};
use partitura_scene::target::Target;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, SvgElement};
use yew::prelude::*;
use yew::virtual_dom::Key;

/// A click on an element of a picture, or the same with the keyboard.
#[derive(Clone)]
pub struct Choice {
    pub click: Click,
    /// The bounding box of the clicked element.
    pub rect: Rect,
    /// The position at which a menu would open, in window coordinates.
    pub at: (f64, f64),
    /// Whether the user asked for the context menu, by right click or by keyboard.
    pub is_menu: bool,
}

#[derive(Properties)]
pub struct ThingsProps {
    pub drawing: Rc<Drawing>,
    pub is_playing: bool,
    pub on_choice: Callback<Choice>,
    /// A short summary of the picture, for its `aria-label`.
    pub label: &'static str,
    /// The DOM id of the picture's text description.
    pub summary: &'static str,
}

impl PartialEq for ThingsProps {
    fn eq(&self, other: &Self) -> bool {
        let (own, others) = (&self.drawing, &other.drawing);
        (self.is_playing, own.size, &own.things) == (other.is_playing, others.size, &others.things)
    }
}

/// Renders transparent hit areas over the clickable elements of a picture. One of them is a tab stop, and the arrow
/// keys move between them.
#[partitura_component::component]
pub fn Things(props: &ThingsProps) -> Html {
    let (focused, hovered, host) = (
        use_state_eq(String::new),
        use_state_eq(|| None::<String>),
        use_node_ref(),
    );
    let (things, (width, height)) = (&props.drawing.things, props.drawing.size);
    let first = things
        .iter()
        .find(|thing| matches!(thing.click.target, Some(Target::Partition(_))))
        .or(things.first());
    let stop = things
        .iter()
        .find(|thing| thing.id == *focused)
        .or(first)
        .map(|thing| &thing.id);
    let choose = {
        let (drawing, on_choice, focused) = (props.drawing.clone(), props.on_choice.clone(), focused.clone());
        move |event: &Event, at: Option<(f64, f64)>, is_menu: bool| {
            let Some((element, id)) = thing_of(event) else { return };
            let Some(thing) = drawing.things.iter().find(|thing| thing.id == id) else {
                return;
            };
            event.prevent_default();
            focused.set(id);
            // A keyboard event has no pointer position, so the element's corner is used.
            let beside = element.get_bounding_client_rect();
            let at = at
                .filter(|at| *at != (0.0, 0.0))
                .unwrap_or((beside.left() + 12.0, beside.bottom()));
            on_choice.emit(Choice {
                click: thing.click.clone(),
                rect: thing.rect,
                at,
                is_menu,
            });
        }
    };
    let on_mouse = |is_menu: bool| {
        let choose = choose.clone();
        move |event: MouseEvent| {
            choose(
                &event,
                Some((event.client_x().into(), event.client_y().into())),
                is_menu,
            );
        }
    };
    let onkeydown = {
        let (drawing, host, choose, focused) = (props.drawing.clone(), host.clone(), choose.clone(), focused.clone());
        move |event: KeyboardEvent| {
            let Some((_, id)) = thing_of(&event) else { return };
            if event.ctrl_key() || event.alt_key() || event.meta_key() {
                return;
            }
            if matches!(event.key().as_str(), "Enter" | " ") {
                choose(&event, None, event.shift_key());
            } else if let Some(step) = ArrowKey::named(&event.key()) {
                if let Some(next) = drawing.neighbour(&id, step) {
                    focused.set(drawing.things[next].id.clone());
                    move_focus(&host, next);
                }
            } else {
                return;
            }
            // Elsewhere on the page, these keys have another meaning.
            event.prevent_default();
            event.stop_propagation();
        }
    };
    let hover = |id_of: fn(&Event) -> Option<String>| {
        let hovered = hovered.clone();
        Callback::from(move |event: Event| hovered.set(id_of(&event)))
    };
    let (enter, leave) = (hover(|event| Some(thing_of(event)?.1)), hover(|_| None));
    let by_keyboard = hover(|event| {
        thing_of(event)
            .filter(|(element, _)| element.matches(":focus-visible") == Ok(true))
            .map(|(_, id)| id)
    });
    let area = |thing: &Thing| {
        let mut thing = thing.clone();
        if props.is_playing {
            thing.metrics.clear();
        }
        let (key, is_stop) = (Key::from(&*thing.id), Some(&thing.id) == stop);
        html! { <Area {key} {thing} {is_stop} /> }
    };
    html! {
        <>
            <svg
                ref={host}
                class="drawing-things"
                viewBox={format!("0 0 {width} {height}")}
                role="group"
                aria-label={format!("The picture. {}", props.label)}
                aria-describedby={props.summary}
                data-screen-only=""
                onclick={on_mouse(false)}
                oncontextmenu={on_mouse(true)}
                onmousemove={enter.reform(MouseEvent::into)}
                onmouseleave={leave.reform(MouseEvent::into)}
                onfocusin={by_keyboard.reform(FocusEvent::into)}
                onfocusout={leave.reform(FocusEvent::into)}
                {onkeydown}
            >
                { for things.iter().map(area) }
            </svg>
            if let Some(thing) = things.iter().find(|thing| Some(&thing.id) == hovered.as_ref()) {
                { tip(thing, (width, height)) }
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct AreaProps {
    thing: Thing,
    is_stop: bool,
}

#[partitura_component::component]
fn Area(AreaProps { thing, is_stop }: &AreaProps) -> Html {
    let [x, y, width, height] = [thing.rect.x, thing.rect.y, thing.rect.w, thing.rect.h].map(px);
    html! {
        <rect
            {x} {y} {width} {height}
            rx="9"
            role={if thing.click == Click::NOTHING { "img" } else { "button" }}
            tabindex={if *is_stop { "0" } else { "-1" }}
            aria-label={thing.description.clone() + &thing.metrics}
            data-testid={thing.id.clone()}
            data-value={thing.value.map(|value| value.to_string())}
        />
    }
}

fn thing_of(event: &Event) -> Option<(Element, String)> {
    let element: Element = event.target()?.dyn_into().ok()?;
    let id = element.get_attribute("data-testid")?;
    Some((element, id))
}

fn move_focus(host: &NodeRef, index: usize) {
    let areas = host
        .cast::<Element>()
        .and_then(|host| host.query_selector_all("rect").ok());
    let area = areas.and_then(|areas| areas.item(index as u32));
    if let Some(area) = area.and_then(|area| area.dyn_into::<SvgElement>().ok()) {
        let _ = area.focus();
    }
}

/// Renders the tooltip below an element, or above it near the lower edge of the picture. Screen readers get the same
/// text as a label.
fn tip(thing: &Thing, (width, height): (f64, f64)) -> Html {
    const SIZE: (f64, f64) = (248.0, 80.0);
    let margin = SIZE.0 / 2.0 + 8.0;
    let left = thing.rect.centre().x.clamp(margin, (width - margin).max(margin));
    let end = thing.rect.bottom().min(thing.rect.y + 120.0);
    let above = end + SIZE.1 > height;
    let top = if above { thing.rect.y - 8.0 } else { end + 8.0 };
    let style = format!("left:{left:.0}px;top:{top:.0}px;width:{}px", SIZE.0);
    let class = classes!("stage-tip", above.then_some("above"));
    html! { <div {class} {style} aria-hidden="true" data-screen-only="">{ &thing.description }{ &thing.metrics }</div> }
}
