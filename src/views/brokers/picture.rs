//! The picture as SVG, with the canvas of the flights above it.

use super::failover;
use super::flights::FlightHandle;
use super::parts::{Part, backdrop, summary_row};
use super::rolling::rolling;
use crate::components::lamps::{lamp_buttons, lamp_wires, lamps};
use crate::components::size::use_size;
use crate::components::svg::{path, polyline, px, rect, text};
use crate::components::trouble_badge::trouble_badge;
use crate::views::mark_area::mark_areas;
use gloo::timers::callback::Interval;
use gloo::utils::{document, window};
use partitura_draw::{ArrowKey, Rect};
use partitura_engine::base::EventId;
use partitura_engine::observe::ClusterView;
use partitura_scene::destination::Destination;
use partitura_scene::marks::Pointed;
use partitura_scene::palette::Palette;
use partitura_scene::target::Target;
use partitura_scene::views::brokers::describe::describe;
use partitura_scene::views::brokers::grid::Counts;
use partitura_scene::views::brokers::layout::{Captions, Layout};
use partitura_scene::views::brokers::tags::{Tag, Tagged};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::{Closure, JsValue};
use web_sys::{
    Element, EventTarget, HtmlCanvasElement, MediaQueryList, MutationObserver, MutationObserverInit, SvgElement,
};
use yew::html;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct PictureProps {
    pub view: Rc<ClusterView>,
    pub palette: Rc<Palette>,
    pub captions: Rc<Captions>,
    /// What the open step points at.
    pub highlights: Vec<Target>,
    /// What a lesson writes beside things.
    pub labels: Vec<(Tagged, String)>,
    /// What the open step marks.
    pub pointed: Rc<Pointed>,
    pub selected: Option<Target>,
    /// Leads inside a thing. Without it, a click opens the thing's menu.
    pub on_inside: Option<Callback<Destination>>,
    /// Opens the menu of a thing, at that place of the window.
    pub on_menu: Callback<(Target, f64, f64)>,
    /// After a click on a lamp, with the event of its alert.
    pub on_why: Callback<EventId>,
    /// After a click on the row that sums up the other partitions.
    pub on_next_page: Callback<()>,
    /// The canvas of the frame loop.
    pub flights: FlightHandle,
    /// The counts of the other picture, if there are two: both are drawn to one scale.
    pub beside: Option<Counts>,
    /// The id of the description, which differs between two pictures.
    pub summary: &'static str,
}

/// How often the description follows the run.
const DESCRIBED_EVERY_MS: u32 = 2_000;

#[component]
pub fn BrokersPicture(props: &PictureProps) -> Html {
    let (host, canvas) = (use_node_ref(), use_node_ref());
    let size = use_size(host.clone());
    use_surroundings(&props.flights);
    let (view, palette, captions) = (props.view.clone(), props.palette.clone(), props.captions.clone());
    let layout = use_memo(
        (view, palette, captions, size, props.beside),
        |(view, palette, captions, size, beside)| {
            let beside = beside.unwrap_or_else(|| Counts::from_view(view));
            size.map(|size| Rc::new(Layout::beside(view, palette, captions, size, beside)))
        },
    );
    {
        let (canvas, flights, palette) = (canvas.clone(), props.flights.clone(), props.palette.clone());
        use_effect_with(layout.clone(), move |layout| {
            if let Some(layout) = &**layout {
                flights.place(canvas.cast::<HtmlCanvasElement>().as_ref(), layout, &palette);
            }
        });
    }
    let summary = use_description(&props.view, &props.captions);
    let focused = use_state(|| None::<Target>);
    let current = |layout: &Layout| {
        let focused = focused.filter(|target| layout.focus.contains(*target));
        focused.unwrap_or_else(|| layout.focus.first())
    };

    let hovered = use_state_eq(|| None::<Target>);
    let hover = {
        let hovered = hovered.clone();
        Callback::from(move |target| hovered.set(target))
    };
    // A thing that moves under a resting mouse is not meant.
    let onmouseover = hover.filter_reform(|event: MouseEvent| {
        let has_moved = event.movement_x() != 0 || event.movement_y() != 0;
        has_moved.then(|| target_of(event.target()))
    });
    let onmouseleave = hover.reform(|_: MouseEvent| None);
    let onfocusin = hover.filter_reform(|event: FocusEvent| {
        let element = event.target()?.dyn_into::<Element>().ok()?;
        let by_keyboard = element.matches(":focus-visible").unwrap_or(false);
        by_keyboard.then(|| target_of(event.target()))
    });
    let onfocusout = hover.reform(|_: FocusEvent| None);
    let chosen = Chosen {
        on_inside: props.on_inside.clone(),
        on_menu: props.on_menu.clone(),
    };
    let onclick = {
        let (chosen, focused) = (chosen.clone(), focused.clone());
        move |event: MouseEvent| {
            if let Some(target) = target_of(event.target()) {
                focused.set(Some(target));
                let at = (event.client_x().into(), event.client_y().into());
                chosen.emit(target, event.shift_key(), Some(at), event.target());
            }
        }
    };
    let oncontextmenu = {
        let (chosen, focused) = (chosen.clone(), focused.clone());
        move |event: MouseEvent| {
            if let Some(target) = target_of(event.target()) {
                event.prevent_default();
                focused.set(Some(target));
                // The menu key has no place.
                let at = (f64::from(event.client_x()), f64::from(event.client_y()));
                chosen.emit(target, true, Some(at).filter(|at| *at != (0.0, 0.0)), event.target());
            }
        }
    };
    let onkeydown = {
        let (focused, host, layout) = (focused.clone(), host.clone(), layout.clone());
        move |event: KeyboardEvent| {
            let Some(target) = target_of(event.target()) else {
                return;
            };
            if event.ctrl_key() || event.alt_key() || event.meta_key() {
                return;
            }
            if matches!(event.key().as_str(), "Enter" | " ") {
                chosen.emit(target, event.shift_key(), None, event.target());
            } else if let (Some(step), Some(layout)) = (ArrowKey::named(&event.key()), &*layout) {
                let next = layout.focus.next(target, step);
                focused.set(Some(next));
                move_focus(&host, next);
            } else {
                return;
            }
            // Elsewhere on the page, arrow keys have another meaning.
            event.prevent_default();
            event.stop_propagation();
        }
    };

    html! {
        <div class="stage" ref={host} data-picture="" data-testid="stage">
            <p id={props.summary} class="visually-hidden" data-testid="stage-summary">{ &*summary }</p>
            if let Some(layout) = &*layout {
                <div class="stage-sheet" style={format!("height:{}px", layout.size().1)}>
                    <svg
                        class={classes!("picture", layout.grid.parts.close_up.then_some("close-up"))}
                        width={px(layout.size().0)}
                        height={px(layout.size().1)}
                        viewBox={format!("0 0 {} {}", px(layout.grid.size.0), px(layout.grid.size.1))}
                        role="group"
                        aria-label="The picture: partitions by brokers"
                        aria-describedby={props.summary}
                        {onclick}
                        {oncontextmenu}
                        onmouseover={move |event| { onmouseover.emit(event); }}
                        {onmouseleave}
                        onfocusin={move |event| { onfocusin.emit(event); }}
                        {onfocusout}
                        {onkeydown}
                    >
                        { drawing(layout, props, current(layout)) }
                    </svg>
                    <canvas ref={canvas} class="flights" aria-hidden="true" data-testid="flights" />
                    { for layout.lamps.iter().map(|panel| lamp_buttons(panel, layout.scale, &props.on_why)) }
                    { mark_areas(&layout.mark_places(&props.pointed, &props.palette)) }
                    <p class="stage-mark">{ trouble_badge(layout.mark.as_ref()) }</p>
                    if let Some(target) = *hovered {
                        { tip(layout, target) }
                    }
                </div>
            }
        </div>
    }
}

fn drawing(layout: &Rc<Layout>, props: &PictureProps, current: Target) -> Html {
    let part = |(index, target): (usize, Target)| {
        let selected = props.selected == Some(target) && !matches!(target, Target::Controller(_));
        html! {
            <Part key={target.hook()} layout={layout.clone()} {target} {index} {selected} tab={current == target} />
        }
    };
    let parts = |targets: Vec<Target>| -> Html { targets.into_iter().enumerate().map(part).collect() };
    let rings = layout.pointers(&props.highlights);
    html! {
        <>
            <g>{ parts(layout.columns.iter().map(|one| Target::Broker(one.broker)).collect()) }</g>
            { failover::below_cells(layout) }
            { backdrop(layout) }
            { for layout.lamps.iter().map(lamp_wires) }
            <g>{ parts(layout.quorum.seats.iter().map(|one| Target::Controller(one.number)).collect()) }</g>
            <g>{ parts(layout.rows.iter().map(|one| Target::Partition(one.partition)).collect()) }</g>
            <g>{ parts(layout.cells.iter().map(|one| Target::Replica(one.partition, one.broker)).collect()) }</g>
            if !layout.grid.parts.close_up { { part((0, Target::Group)) } }
            <g>{ parts(layout.consumers.iter().map(|one| Target::Consumer(one.number)).collect()) }</g>
            { part((0, Target::Producers)) }
            { for layout.summary.iter().map(|summary| summary_row(summary, &props.on_next_page)) }
            { for layout.rolling.iter().map(rolling) }
            { for layout.lamps.iter().map(lamps) }
            { failover::above_cells(layout) }
            <g class="highlights" data-lesson-label="" aria-hidden="true">{ for rings.iter().map(ring) }</g>
            <g class="tags" data-testid="tags">{ for layout.tags(&props.labels).iter().map(tag) }</g>
        </>
    }
}

/// A click or Enter leads inside a thing, or else opens its menu. A right click or Shift+Enter always opens the menu.
#[derive(Clone)]
struct Chosen {
    on_inside: Option<Callback<Destination>>,
    on_menu: Callback<(Target, f64, f64)>,
}

impl Chosen {
    /// The menu opens at the mouse, or beside the name of the thing.
    fn emit(&self, target: Target, wants_menu: bool, at: Option<(f64, f64)>, element: Option<EventTarget>) {
        if let (Some(on_inside), Some(inside), false) = (&self.on_inside, target.inside(), wants_menu) {
            on_inside.emit(inside);
        } else {
            let (x, y) = at.or_else(|| place_of(element)).unwrap_or_default();
            self.on_menu.emit((target, x, y));
        }
    }
}

fn place_of(element: Option<EventTarget>) -> Option<(f64, f64)> {
    let element: Element = element?.dyn_into().ok()?;
    let rect = element.closest("[data-target]").ok()??.get_bounding_client_rect();
    Some((rect.left() + 12.0, rect.top() + rect.height().min(56.0)))
}

fn ring(place: &Rect) -> Html {
    rect("highlight", place, (place.w.min(place.h) / 4.0).min(11.0))
}

fn tag(tag: &Tag) -> Html {
    html! {
        <g data-lesson-label="">
            { for tag.ring.iter().map(ring) }
            { path("tag-line", tag.line.map_or_else(String::new, |line| polyline(&line))) }
            { rect("tag", &tag.frame, tag.frame.h / 2.0) }
            { text(&tag.label) }
        </g>
    }
}

/// Width of a tooltip, and the greatest height that one usually has, in CSS pixels.
const TIP: (f64, f64) = (248.0, 96.0);

/// The tooltip is below the thing, or above it near the end of the sheet. Screen readers get the same text as a label.
fn tip(layout: &Layout, target: Target) -> Html {
    let (Some(text), Some(near)) = (layout.title(target), layout.highlight(target)) else {
        return Html::default();
    };
    let (scale, (width, height)) = (layout.scale, layout.size());
    let end = match target {
        Target::Broker(_) | Target::Group => near.y + layout.grid.header,
        _ => near.bottom(),
    };
    let margin = TIP.0 / 2.0 + 8.0;
    let left = (near.centre().x * scale).clamp(margin, (width - margin).max(margin));
    let above = end * scale + TIP.1 > height;
    let top = if above { near.y * scale - 8.0 } else { end * scale + 8.0 };
    let class = classes!("stage-tip", above.then_some("above"));
    let style = format!("left:{left:.0}px;top:{top:.0}px;width:{}px", TIP.0);
    html! { <div {class} {style} aria-hidden="true" data-screen-only="">{ text.to_owned() }</div> }
}

/// The picture in words. It changes seldom, because it is read aloud.
#[hook]
fn use_description(view: &Rc<ClusterView>, captions: &Rc<Captions>) -> AttrValue {
    let summary = use_state_eq(|| AttrValue::from(describe(view, captions)));
    let latest = use_mut_ref(|| (view.clone(), captions.clone()));
    *latest.borrow_mut() = (view.clone(), captions.clone());
    let said = summary.clone();
    use_effect_with((), move |()| {
        let interval = Interval::new(DESCRIBED_EVERY_MS, move || {
            let (view, captions) = &*latest.borrow();
            said.set(describe(view, captions).into());
        });
        move || drop(interval)
    });
    (*summary).clone()
}

fn target_of(element: Option<EventTarget>) -> Option<Target> {
    let element: Element = element?.dyn_into().ok()?;
    let named = element.closest("[data-target]").ok()??;
    Target::from_hook(&named.get_attribute("data-target")?)
}

fn move_focus(host: &NodeRef, target: Target) {
    let Some(host) = host.cast::<Element>() else { return };
    let found = host
        .query_selector(&format!("[data-target=\"{}\"]", target.hook()))
        .ok()
        .flatten();
    if let Some(element) = found.and_then(|element| element.dyn_into::<SvgElement>().ok()) {
        let _ = element.focus();
    }
}

/// Reports changes of the theme, of the zoom of a slide and of `prefers-reduced-motion` to the canvas.
#[hook]
pub(super) fn use_surroundings(flights: &FlightHandle) {
    use_effect_with(flights.clone(), |flights| {
        let themed = flights.clone();
        let theme = Closure::<dyn FnMut()>::new(move || themed.theme_changed());
        let observer = MutationObserver::new(theme.as_ref().unchecked_ref()).ok();
        let what = MutationObserverInit::new();
        what.set_attributes(true);
        what.set_attribute_filter(
            &[JsValue::from_str("data-theme"), JsValue::from_str("style")]
                .into_iter()
                .collect::<web_sys::js_sys::Array>(),
        );
        if let (Some(observer), Some(root)) = (&observer, document().document_element()) {
            let _ = observer.observe_with_options(&root, &what);
        }
        let query = window().match_media("(prefers-reduced-motion: reduce)").ok().flatten();
        flights.set_still(query.as_ref().is_some_and(MediaQueryList::matches));
        let (asked, told) = (query.clone(), flights.clone());
        let motion = Closure::<dyn FnMut()>::new(move || {
            told.set_still(asked.as_ref().is_some_and(MediaQueryList::matches));
        });
        if let Some(query) = &query {
            query.set_onchange(Some(motion.as_ref().unchecked_ref()));
        }
        move || {
            if let Some(observer) = observer {
                observer.disconnect();
            }
            if let Some(query) = query {
                query.set_onchange(None);
            }
            drop((theme, motion));
        }
    });
}
