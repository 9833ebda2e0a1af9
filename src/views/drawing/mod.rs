//! The view *System*: the map of all parts, and its scenes.

use super::ViewProps;
use super::flow::{Animator, Choice, DotSource, Things, Travellers, use_description};
use crate::board::{self, BoardMarks, BoardTools};
use crate::components::button::button;
use crate::components::size::use_size;
use crate::components::trouble_badge::trouble_badge;
use crate::context::{MenuOf, Pace, RunContext, use_run};
use crate::dialogs::sizing;
use crate::views::mark_area::mark_areas;
use partitura_draw::Rect;
use partitura_run::board::PartId;
use partitura_run::intent::Intent;
use partitura_run::view_id::ViewId;
use partitura_run::{RecordName, Side};
use partitura_scene::drawing::{Drawing, DrawingRequest, PICTURES, Picture};
use partitura_scene::views::brokers::Target;
use partitura_scene::views::flow::{FlowTarget, FlowThing};
use std::rc::Rc;
use yew::prelude::*;
use yewdux::{Store, use_store_value};

/// The record that a person follows, and the number of its run. It holds for all pictures, and for both of two runs.
#[derive(Default, Clone, PartialEq, Store)]
struct FollowedRecord(Option<(RecordName, u64)>);

#[component]
pub fn DrawingView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Picture(side));
    let followed = use_store_value::<FollowedRecord>();
    let (room, animator) = (use_node_ref(), use_mut_ref(Animator::<Drawing>::default));
    let (size, update) = (use_size(room.clone()), use_force_update());
    let places = use_mut_ref(Vec::new);
    let on_choice = use_memo(side, |side| {
        let places = places.clone();
        context.callback_of(*side, move |context, choice| {
            choose_on_board(context, choice, places.borrow().clone());
        })
    });
    let dots = use_memo(side, |&side| {
        let context = context.clone();
        DotSource::new(move |drawing: &Drawing, found| drawing.dots(context.read().run(side).now(), found))
    });

    let (page, shown) = (context.read(), context.shown(side));
    let (playback, picture) = (&page.playback, Picture::of(page.layout.view));
    let is_playing = playback.is_playing() && !playback.is_seeking();
    let record = followed.0.as_ref().filter(|(_, run)| *run == playback.run_number());
    let drawing = size.map(|size| {
        let request = DrawingRequest {
            view: picture.view,
            playback,
            side,
            shown: &shown,
            size,
            record: record.map(|(name, _)| name).filter(|_| !playback.is_asking()),
        };
        let jumps = (playback.run_number(), playback.jumps());
        (animator.borrow_mut()).lay_out(|motion| Drawing::new(request, motion), &dots, is_playing, jumps)
    });
    let words = use_description(is_playing, || Some(drawing.as_ref()?.sentences.join(" ")));
    let summary = if side == Side::Left {
        "stage-summary"
    } else {
        "stage-summary-right"
    };
    let has_tools = page.layout.is_lab && !page.layout.is_presenting && !playback.is_comparing();
    let is_board = board::is_open(&page);
    let parts = drawing
        .as_ref()
        .filter(|_| is_board)
        .map(|drawing| &drawing.board_places);
    places.borrow_mut().clone_from(parts.unwrap_or(&Vec::new()));
    let sheet = drawing.as_ref().map(|drawing| {
        let redraw = Callback::from(move |()| update.force_update());
        html! {
            <div class="flow-sheet" style={format!("width:{}px;height:{}px", drawing.size.0, drawing.size.1)}>
                <p id={summary} class="visually-hidden" data-testid="stage-summary">{ words }</p>
                <Travellers<Drawing>
                    scene={drawing.clone()}
                    layers={drawing.layers.clone()}
                    labels={drawing.labels.clone()}
                    {animator}
                    {redraw}
                />
                <Things
                    things={Rc::<[FlowThing]>::from(&*drawing.things)}
                    size={drawing.size}
                    on_choice={(*on_choice).clone()}
                    label={picture.about}
                    {summary}
                />
                { mark_areas(&drawing.mark_places(&shown)) }
                if is_board { <BoardMarks places={drawing.board_places.clone()} /> }
            </div>
        }
    });
    html! {
        <div class="flow-view drawing-view" data-testid={picture.view.name()}>
            if has_tools {
                <header data-screen-only="">
                    { tools(&context, picture.view, side) }
                    if is_board { <p class="board-invitation">{ "Click a part to change or connect it." }</p> }
                    { trouble_badge(drawing.as_ref().and_then(|drawing| drawing.mark.as_ref())) }
                </header>
            }
            <div class="flow-room" ref={room} data-picture="">{ sheet }</div>
            if is_board { <BoardTools /> }
        </div>
    }
}

/// The other pictures of this run, and the calculator.
fn tools(context: &RunContext, open: ViewId, side: Side) -> Html {
    let page = context.read();
    let world = page.run(side).focus().world();
    let scenes = PICTURES
        .iter()
        .skip(1)
        .filter(|picture| picture.view == open || (picture.applies)(world));
    let way = |&Picture { view, about, .. }: &Picture| {
        button("quiet", format!("open-{}", view.name()))
            .title(about)
            .pressed(view == open)
            .on(context.callback(move |context, _| context.open_view(view)))
            .text(view.title())
    };
    let sizing = button("quiet", "sizing").on(context.callback(|context, _| sizing::open(context)));
    let follow = (open == ViewId::System).then(|| {
        button("quiet", "follow-record")
            .title("Names the next record of the topic, and shows how far it comes")
            .pressed(page.run(side).account().system.trails.is_awaiting())
            .on(context.callback(|context, _| context.execute(Intent::FollowRecord)))
            .text("Follow a record")
    });
    html! { <>{ follow }{ for scenes.map(way) }if !page.run(side).is_live() { { sizing.text("How big?") } }</> }
}

/// A click in a part of the board opens its card, which also leads to the menu of the thing that was clicked.
fn choose_on_board(context: &RunContext, choice: Choice, places: Vec<(PartId, Rect)>) {
    // Most of the thing must lie in the part. A region, which surrounds parts, is none of them.
    let is_inside = |(_, part): &(PartId, Rect)| {
        let is_in = |thing: Rect| 2.0 * thing.overlap_area(part) > thing.w * thing.h;
        choice.rect.is_some_and(is_in)
    };
    let is_plain = !choice.is_menu && !matches!(choice.target, FlowTarget::Record(_));
    let Some((part, _)) = places.into_iter().find(is_inside).filter(|_| is_plain) else {
        return choose(context, choice);
    };
    let has_menu = matches!(
        choice.target,
        FlowTarget::Part(..) | FlowTarget::Consumer(_) | FlowTarget::Lane(_)
    );
    let on_faults = has_menu.then(|| context.callback(move |context, ()| choose(context, choice.clone())));
    board::choose_part(context, part, on_faults);
}

fn choose(context: &RunContext, choice: Choice) {
    let Choice {
        target, at, is_menu, ..
    } = choice;
    let menu = |of| context.change(|page| page.layout.menu = Some((of, at)));
    let is_presenting = context.read().layout.is_presenting;
    match target {
        FlowTarget::Record(name) if context.change(|page| page.open_real_record(&name)) => {}
        FlowTarget::Record(name) => {
            let record = Some((name, context.read().playback.run_number()));
            let toggle = |old: &mut FollowedRecord| old.0 = record.filter(|new| old.0.as_ref() != Some(new));
            context.dispatch::<FollowedRecord>().reduce_mut(toggle);
        }
        // On a slide, a click only points.
        _ if is_presenting && !is_menu => {}
        FlowTarget::Part(part, inside) => menu(MenuOf::Part(part, inside)),
        FlowTarget::Consumer(number) => menu(MenuOf::Thing(Target::Consumer(number))),
        FlowTarget::Broker(id) => menu(MenuOf::Thing(Target::Broker(id))),
        FlowTarget::Controller(number) => menu(MenuOf::Thing(Target::Controller(number))),
        FlowTarget::Elsewhere(destination) => context.open_view(destination),
        FlowTarget::Lane(index) => menu(MenuOf::Thing(Target::Partition(index))),
        FlowTarget::Key(_) | FlowTarget::Nothing => {}
    }
}
