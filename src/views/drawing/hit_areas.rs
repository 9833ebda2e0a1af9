//! The hit areas of a picture, for mouse and keyboard, and their tooltips.

use crate::components::svg::px;
use crate::context::{Pace, use_revision};
use gloo::events::EventListener;
use partitura_draw::{ArrowKey, Rect};
use partitura_scene::drawing::{Click, Drawing, Hotspot};
use partitura_scene::target::Target;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, SvgElement};
use yew::prelude::*;
use yew::virtual_dom::Key;

/// A click on an element of a picture, or the same with the keyboard.
#[derive(Clone)]
pub struct PictureClick {
    pub click: Click,
    /// The bounding box of the clicked element.
    pub rect: Rect,
    /// The position at which a menu would open, in window coordinates.
    pub at: (f64, f64),
    /// Whether the user asked for the context menu, by right click or by keyboard.
    pub is_menu: bool,
}

#[derive(Properties)]
pub struct HitAreasProps {
    pub drawing: Rc<Drawing>,
    pub is_playing: bool,
    pub on_choice: Callback<PictureClick>,
    /// A short summary of the picture, for its `aria-label`.
    pub label: &'static str,
    /// The DOM id of the picture's text description.
    pub summary: &'static str,
}

impl PartialEq for HitAreasProps {
    fn eq(&self, other: &Self) -> bool {
        let own = &self.drawing;
        let others = &other.drawing;
        (self.is_playing, own.size, &own.hotspots) == (other.is_playing, others.size, &others.hotspots)
    }
}

/// Renders transparent hit areas over the clickable elements of a picture. One of them is a tab stop, and the arrow
/// keys move between them.
#[partitura_component::component]
pub fn HitAreas(props: &HitAreasProps) -> Html {
    let focused = use_state_eq(String::new);
    let hovered = use_state_eq(|| None::<String>);
    // A tooltip under the mouse has no focus, so Escape is caught at the window.
    use_effect_with(hovered.setter(), |hovered| {
        let hovered = hovered.clone();
        let listener = EventListener::new(&gloo::utils::window(), "keydown", move |event| {
            if event
                .dyn_ref::<KeyboardEvent>()
                .is_some_and(|event| event.key() == "Escape")
            {
                hovered.set(None);
            }
        });
        move || drop(listener)
    });
    let host = use_node_ref();
    let hotspots = &props.drawing.hotspots;
    let (width, height) = props.drawing.size;
    // Tab stops at the area that had the focus last, or else at the first partition, or else at the first area.
    let first = hotspots
        .iter()
        .find(|hotspot| matches!(hotspot.click.target, Some(Target::Partition(_))))
        .or(hotspots.first());
    let tab_stop = hotspots
        .iter()
        .find(|hotspot| hotspot.id == *focused)
        .or(first)
        .map(|hotspot| &hotspot.id);

    // Reports a click on the area that `event` is for. `at` is where a menu would open, and `is_menu` asks for one.
    let choose = {
        let drawing = props.drawing.clone();
        let on_choice = props.on_choice.clone();
        let focused = focused.clone();
        move |event: &Event, at: Option<(f64, f64)>, is_menu: bool| {
            let Some((element, id)) = thing_of(event) else { return };
            let Some(hotspot) = drawing.hotspots.iter().find(|hotspot| hotspot.id == id) else {
                return;
            };
            event.prevent_default();
            focused.set(id);
            // A keyboard event has no pointer position, or reports (0, 0). A point near the element's lower left corner
            // is used then.
            let bounds = element.get_bounding_client_rect();
            let at = at
                .filter(|at| *at != (0.0, 0.0))
                .unwrap_or((bounds.left() + 12.0, bounds.bottom()));
            on_choice.emit(PictureClick {
                click: hotspot.click.clone(),
                rect: hotspot.rect,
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
        let drawing = props.drawing.clone();
        let host = host.clone();
        let choose = choose.clone();
        let focused = focused.clone();
        move |event: KeyboardEvent| {
            let Some((_, id)) = thing_of(&event) else { return };
            if event.ctrl_key() || event.alt_key() || event.meta_key() {
                return;
            }
            if matches!(event.key().as_str(), "Enter" | " ") {
                let is_menu = event.shift_key();
                choose(&event, None, is_menu);
            } else if let Some(step) = ArrowKey::named(&event.key()) {
                if let Some(next) = drawing.neighbour(&id, step) {
                    focused.set(drawing.hotspots[next].id.clone());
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

    // Each of these callbacks sets the area whose tooltip is shown. The focus shows one only if it came by keyboard.
    let hover = |id_of: fn(&Event) -> Option<String>| {
        let hovered = hovered.clone();
        Callback::from(move |event: Event| hovered.set(id_of(&event)))
    };
    let mouse_over = hover(|event| thing_of(event).map(|(_, id)| id));
    let leave = hover(|_| None);
    let keyboard_focus = hover(|event| {
        thing_of(event)
            .filter(|(element, _)| element.matches(":focus-visible") == Ok(true))
            .map(|(_, id)| id)
    });

    // While the run plays, the labels change only at the slow pace for screen readers. They leave out the metrics, so
    // that an area is not rendered again for each new number.
    let revision = use_revision(Pace::ScreenReader);
    let label_revision = props.is_playing.then_some(revision);
    let area = |hotspot: &Hotspot| {
        let mut hotspot = hotspot.clone();
        if props.is_playing {
            hotspot.metrics.clear();
        }
        let key = Key::from(&*hotspot.id);
        let is_stop = Some(&hotspot.id) == tab_stop;
        html! { <Area {key} {hotspot} {is_stop} {label_revision} /> }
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
                onmousemove={mouse_over.reform(MouseEvent::into)}
                onmouseleave={leave.reform(MouseEvent::into)}
                onfocusin={keyboard_focus.reform(FocusEvent::into)}
                onfocusout={leave.reform(FocusEvent::into)}
                {onkeydown}
            >
                { for hotspots.iter().map(area) }
            </svg>
            if let Some(hotspot) = hotspots.iter().find(|hotspot| Some(&hotspot.id) == hovered.as_ref()) {
                { tip(hotspot, (width, height)) }
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct AreaProps {
    hotspot: Hotspot,
    is_stop: bool,
    /// While this stays the same, so does the label. `None` during a pause, when the label is always up to date.
    label_revision: Option<u64>,
}

/// The transparent rectangle over one element of a picture, with its label for screen readers. `is_stop` makes it the
/// picture's tab stop.
#[partitura_component::component]
fn Area(props: &AreaProps) -> Html {
    let AreaProps { hotspot, is_stop, .. } = props;
    let current_label = || AttrValue::from(hotspot.description.clone() + &hotspot.metrics);
    // While the run plays, the label is renewed only with each `label_revision`, so that a screen reader is not
    // flooded. In a pause there is no revision, and the label is always current.
    let throttled_label = use_memo(props.label_revision, |revision| revision.map(|_| current_label()));
    // In a small window, a layout can leave an element less than no room. SVG refuses a negative size.
    let rect = hotspot.rect;
    let [x, y, width, height] = [rect.x, rect.y, rect.w.max(0.0), rect.h.max(0.0)].map(px);
    html! {
        <rect
            {x} {y} {width} {height}
            rx="9"
            role={if hotspot.click == Click::NOTHING { "img" } else { "button" }}
            tabindex={if *is_stop { "0" } else { "-1" }}
            aria-label={(*throttled_label).clone().unwrap_or_else(current_label)}
            data-testid={hotspot.id.clone()}
            data-value={hotspot.value.map(|value| value.to_string())}
        />
    }
}

/// Returns the hit area that is the target of `event`, and the id of its hotspot.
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
fn tip(hotspot: &Hotspot, (width, height): (f64, f64)) -> Html {
    const WIDTH: f64 = 248.0;
    const HEIGHT: f64 = 80.0;
    const GAP: f64 = 8.0;
    /// On a tall element, the tooltip stays within this distance of its top.
    const MAX_OFFSET: f64 = 120.0;
    let margin = WIDTH / 2.0 + GAP;
    // The x of the tooltip's centre, which keeps it inside the picture. The `max` is for a picture that is narrower.
    let centre_x = hotspot.rect.centre().x.clamp(margin, (width - margin).max(margin));
    let end = hotspot.rect.bottom().min(hotspot.rect.y + MAX_OFFSET);
    let above = end + HEIGHT > height;
    let top = if above { hotspot.rect.y - GAP } else { end + GAP };
    let style = format!("left:{centre_x:.0}px;top:{top:.0}px;width:{WIDTH}px");
    let class = classes!("stage-tip", above.then_some("above"));
    html! { <div {class} {style} aria-hidden="true" data-screen-only="">{ &hotspot.description }{ &hotspot.metrics }</div> }
}
