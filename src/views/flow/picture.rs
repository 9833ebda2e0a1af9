//! The picture as SVG, with the headings of its columns, and the canvas of the records in flight.

use super::animator::{Animator, DotSource};
use crate::components::button::button;
use crate::components::shapes::Shapes;
use crate::components::svg::px;
use crate::components::trouble_badge::trouble_badge;
use partitura_scene::brokers::focus::FocusStep;
use partitura_scene::flow::{ColumnHead, FlowModel, FlowScene, FlowTarget, FlowThing, Shape, describe, next_thing};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, SvgElement};
use yew::prelude::*;

/// A click on a thing, or Enter.
pub struct Choice {
    pub target: FlowTarget,
    /// Where a menu would open, in the window.
    pub at: (f64, f64),
    /// Whether it was the other button of the mouse, or the menu key.
    pub is_menu: bool,
}

#[derive(Properties, PartialEq)]
pub struct FlowPictureProps {
    pub model: Rc<FlowModel>,
    pub is_playing: bool,
    /// It changes when the run restarts or jumps.
    pub jumps: (u64, u64),
    pub dots: DotSource,
    /// `None` for a picture that is only looked at.
    #[prop_or_default]
    pub on_choice: Option<Callback<Choice>>,
    /// Whether the headings lead to other views.
    #[prop_or_default]
    pub has_links: bool,
    /// The id of the description, which differs between two pictures.
    pub summary: &'static str,
}

#[component]
pub fn FlowPicture(props: &FlowPictureProps) -> Html {
    let (animator, canvas, update) = (use_mut_ref(Animator::default), use_node_ref(), use_force_update());
    let scene = animator
        .borrow_mut()
        .lay_out(&props.model, &props.dots, props.is_playing, props.jumps);
    let draw = |in_flight: bool| scene.draw_travellers(|tile| animator.borrow().is_in_flight(tile) == in_flight);
    let ([records, names], [flying, flying_names]) = (draw(false), draw(true));
    {
        let canvas = canvas.clone();
        use_effect(move || {
            if let Some(canvas) = canvas.cast() {
                Animator::show(&animator, &canvas, Callback::from(move |()| update.force_update()));
            }
        });
    }
    let summary = use_description(&props.model, props.is_playing);
    let (width, height) = scene.columns.size;
    let labels: Rc<[Shape]> = scene.labels.iter().chain(&*names).cloned().collect();
    let view_box = format!("0 0 {width} {height}");
    html! {
        <div class="flow-sheet" style={format!("height:{height}px")}>
            <p id={props.summary} class="visually-hidden" data-testid="stage-summary">{ summary }</p>
            <svg class="flow-picture" width={px(width)} height={px(height)} viewBox={view_box} aria-hidden="true">
                <g>
                    { for scene.layers.iter().map(|layer| html! {
                        <Shapes key={&*layer.id} name={layer.id.clone()} shapes={layer.shapes.clone()} />
                    }) }
                </g>
                <Shapes name="travellers" shapes={records} />
                <g class="in-flight"><Shapes name="in-flight" shapes={flying} /></g>
                <g data-lesson-label="" data-testid="tags">
                    <Shapes name="labels" shapes={labels} />
                    <g class="in-flight"><Shapes name="names" shapes={flying_names} /></g>
                </g>
            </svg>
            <canvas ref={canvas} class="flights" aria-hidden="true" data-screen-only="" data-testid="flights" />
            if let Some(on_choice) = &props.on_choice {
                <Things scene={scene.clone()} on_choice={on_choice.clone()} summary={props.summary} />
            }
            <Heads heads={scene.heads.clone()} on_choice={props.on_choice.clone().filter(|_| props.has_links)} />
        </div>
    }
}

/// The picture in words. It changes seldom while the run plays, because it is read aloud.
#[hook]
fn use_description(model: &FlowModel, is_playing: bool) -> AttrValue {
    const EVERY_MS: f64 = 2_000.0;
    let (last, now_ms) = (
        use_mut_ref(|| (f64::NEG_INFINITY, AttrValue::default())),
        crate::browser::now_ms(),
    );
    let mut last = last.borrow_mut();
    if !is_playing || now_ms - last.0 >= EVERY_MS {
        *last = (now_ms, describe(model).into());
    }
    last.1.clone()
}

#[derive(Properties, PartialEq)]
struct HeadsProps {
    heads: Vec<ColumnHead>,
    on_choice: Option<Callback<Choice>>,
}

#[component]
fn Heads(props: &HeadsProps) -> Html {
    let head = |head: &ColumnHead| {
        let inner = match head.leads.clone().zip(props.on_choice.as_ref()) {
            None => html! { <span>{ &head.text }</span> },
            Some(((destination, about), on_choice)) => {
                let open = on_choice.reform(move |_| Choice {
                    target: FlowTarget::Elsewhere(destination.clone()),
                    at: (0.0, 0.0),
                    is_menu: false,
                });
                let text =
                    html! { <><span>{ &head.text }</span><i aria-hidden="true" data-screen-only="">{ "›" }</i></> };
                button("", format!("head-{}", head.name))
                    .title(about)
                    .on(open)
                    .html(text)
            }
        };
        let style = format!("left:{:.0}px;width:{:.0}px", head.span.0, head.span.1);
        html! { <div class="flow-head" {style}>{ inner }{ trouble_badge(head.mark.as_ref()) }</div> }
    };
    props.heads.iter().map(head).collect()
}

#[derive(Properties)]
struct ThingsProps {
    scene: Rc<FlowScene>,
    on_choice: Callback<Choice>,
    summary: &'static str,
}

impl PartialEq for ThingsProps {
    fn eq(&self, other: &Self) -> bool {
        (self.scene.columns.size, &self.scene.things) == (other.scene.columns.size, &other.scene.things)
    }
}

/// What can be clicked, as clear areas above the picture. One of them is a stop of the Tab key, and the arrow keys move
/// between them.
#[component]
fn Things(props: &ThingsProps) -> Html {
    let (focused, hovered, host) = (
        use_state_eq(String::new),
        use_state_eq(|| None::<String>),
        use_node_ref(),
    );
    let (things, (width, height)) = (&props.scene.things, props.scene.columns.size);
    let first = things
        .iter()
        .find(|thing| matches!(thing.target, FlowTarget::Lane(_)))
        .or(things.first());
    let stop = things
        .iter()
        .find(|thing| thing.id == *focused)
        .or(first)
        .map(|thing| &thing.id);
    let choose = {
        let (scene, on_choice, focused) = (props.scene.clone(), props.on_choice.clone(), focused.clone());
        move |event: &Event, at: Option<(f64, f64)>, is_menu: bool| {
            let Some((element, id)) = thing_of(event) else { return };
            let Some(thing) = scene.things.iter().find(|thing| thing.id == id) else {
                return;
            };
            event.prevent_default();
            focused.set(id);
            // A key of the keyboard has no place.
            let beside = element.get_bounding_client_rect();
            let at = at
                .filter(|at| *at != (0.0, 0.0))
                .unwrap_or((beside.left() + 12.0, beside.bottom()));
            on_choice.emit(Choice {
                target: thing.target.clone(),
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
        let (scene, host, choose, focused) = (props.scene.clone(), host.clone(), choose.clone(), focused.clone());
        move |event: KeyboardEvent| {
            let Some((_, id)) = thing_of(&event) else { return };
            if event.ctrl_key() || event.alt_key() || event.meta_key() {
                return;
            }
            if matches!(event.key().as_str(), "Enter" | " ") {
                choose(&event, None, event.shift_key());
            } else if let Some(step) = FocusStep::from_key(&event.key()) {
                if let Some(next) = next_thing(&scene.things, &id, step) {
                    focused.set(next.id.clone());
                    move_focus(&host, scene.things.iter().position(|thing| thing == next));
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
    let area =
        |thing: &FlowThing| html! { <Area key={&*thing.id} thing={thing.clone()} is_stop={Some(&thing.id) == stop} /> };
    html! {
        <>
            <svg
                ref={host}
                class="flow-things"
                viewBox={format!("0 0 {width} {height}")}
                role="group"
                aria-label="The picture: from keys through partitions to consumers"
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
    thing: FlowThing,
    is_stop: bool,
}

#[component]
fn Area(AreaProps { thing, is_stop }: &AreaProps) -> Html {
    let [x, y, width, height] = [thing.rect.x, thing.rect.y, thing.rect.w, thing.rect.h].map(px);
    html! {
        <rect
            {x} {y} {width} {height}
            rx="9"
            role="button"
            tabindex={if *is_stop { "0" } else { "-1" }}
            aria-label={thing.words.clone()}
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

fn move_focus(host: &NodeRef, place: Option<usize>) {
    let areas = host
        .cast::<Element>()
        .and_then(|host| host.query_selector_all("rect").ok());
    let area = areas.zip(place).and_then(|(areas, place)| areas.item(place as u32));
    if let Some(area) = area.and_then(|area| area.dyn_into::<SvgElement>().ok()) {
        let _ = area.focus();
    }
}

/// The tooltip is below its thing, or above it near the lower edge. Screen readers get the same words as a label.
fn tip(thing: &FlowThing, (width, height): (f64, f64)) -> Html {
    const SIZE: (f64, f64) = (248.0, 80.0);
    let margin = SIZE.0 / 2.0 + 8.0;
    let left = thing.rect.centre().x.clamp(margin, (width - margin).max(margin));
    let end = thing.rect.bottom().min(thing.rect.y + 120.0);
    let above = end + SIZE.1 > height;
    let top = if above { thing.rect.y - 8.0 } else { end + 8.0 };
    let style = format!("left:{left:.0}px;top:{top:.0}px;width:{}px", SIZE.0);
    let class = classes!("stage-tip", above.then_some("above"));
    html! { <div {class} {style} aria-hidden="true" data-screen-only="">{ &thing.words }</div> }
}
