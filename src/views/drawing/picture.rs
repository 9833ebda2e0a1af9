//! The one component for all drawn views: a drawing as SVG, and above it the canvas of its records in flight.

use super::animator::{Animator, FindUnderWay};
use super::choose::choose;
use super::hit_areas::HitAreas;
use super::state::{ShownDrawings, use_choices};
use crate::board::{self, BoardMarks};
use crate::browser::now_ms;
use crate::components::shapes::Shapes;
use crate::components::svg::px;
use crate::context::{Pace, use_run, use_unless_seeking};
use crate::views::mark_area::mark_areas;
use partitura_draw::Shape;
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_run::redraw::DuePart;
use partitura_scene::drawing::{Drawing, DrawingRequest};
use partitura_scene::style::Style;
use partitura_scene::views::DrawnView;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The minimum interval between updates of the picture's text description while the run plays. It is long because
/// screen readers read the text aloud.
const DESCRIBED_EVERY_MS: f64 = 2_000.0;

#[derive(Properties, PartialEq)]
pub struct DrawnPictureProps {
    pub view: ViewId,
    pub side: Side,
    /// The width and height available to the picture, in CSS pixels.
    pub size: (f64, f64),
    /// Whether the picture is a preview, which is not interactive.
    #[prop_or_default]
    pub is_preview: bool,
}

#[partitura_component::component]
pub fn DrawnPicture(props: &DrawnPictureProps) -> Html {
    let side = props.side;
    let context = use_run(Pace::Picture(props.side));
    let choices = use_choices(props.is_preview);
    let animator = use_mut_ref(Animator::default);
    let canvas = use_node_ref();
    let described = use_mut_ref(|| (f64::NEG_INFINITY, AttrValue::default()));
    let on_choice = use_memo(side, |&side| {
        context.callback_of(side, move |context, choice| choose(context, side, choice))
    });
    let under_way = use_memo(side, |&side| -> FindUnderWay {
        let context = context.clone();
        Rc::new(move |drawing, found| drawing.add_under_way(context.read().run(side), found))
    });
    use_effect({
        let animator = animator.clone();
        let canvas = canvas.clone();
        // The headline and the counter are drawn along with the picture, so that all show one moment.
        let redraw = context.callback(move |context, ()| context.advance(|_| ((), Some(DuePart::Picture(side)))));
        move || {
            if let Some(canvas) = canvas.cast() {
                Animator::show(&animator, &canvas, redraw);
            }
        }
    });
    let page = context.read();
    let playback = &page.playback;
    animator.borrow_mut().is_frozen = playback.is_seeking();
    use_unless_seeking(playback, || {
        let Some(view) = DrawnView::of(props.view) else {
            return Html::default();
        };

        let shown = context.shown_now(side);
        let mut described = described.borrow_mut();
        let is_playing = playback.is_playing();
        let request = DrawingRequest {
            run: page.run(side),
            style: Style::from_playback(playback),
            shown: &shown,
            size: props.size,
            choices: &choices,
            wants_description: !is_playing || now_ms() - described.0 >= DESCRIBED_EVERY_MS,
        };
        let jumps = (playback.run_number(), playback.jumps());
        let drawing =
            (animator.borrow_mut()).lay_out(|motion| view.draw(request, motion), &under_way, is_playing, jumps);
        if request.wants_description {
            *described = (now_ms(), drawing.sentences.join(" ").into());
        }
        context.dispatch::<ShownDrawings>().get().keep(side, &drawing);
        let summary = match side {
            _ if props.is_preview => "live-summary",
            Side::Left => "stage-summary",
            Side::Right => "stage-summary-right",
        };
        html! {
            <div class="drawing-sheet" style={format!("width:{}px;height:{}px", drawing.size.0, drawing.size.1)}>
                <p id={summary} class="visually-hidden" data-testid="stage-summary">{ described.1.clone() }</p>
                { svg(&drawing, &animator) }
                <canvas ref={canvas} class="flights" aria-hidden="true" data-testid="flights" />
                if !props.is_preview {
                    <HitAreas
                        drawing={drawing.clone()}
                        {is_playing}
                        on_choice={(*on_choice).clone()}
                        label={view.about}
                        {summary}
                    />
                }
                { mark_areas(&shown.pointed.needed_bounds(&drawing.targets)) }
                if board::is_open(&page) { <BoardMarks part_bounds={drawing.board_bounds.clone()} /> }
            </div>
        }
    })
}

/// Renders a drawing as SVG. Records in flight are included at their destinations, but are only visible in print.
fn svg(drawing: &Drawing, animator: &RefCell<Animator>) -> Html {
    let draw = |in_flight: bool| drawing.draw_travellers(|tile| animator.borrow().is_in_flight(tile) == in_flight);
    let [records, names] = draw(false);
    let [flying, flying_names] = draw(true);
    let labels: Rc<[Shape]> = drawing.labels.iter().chain(&*names).cloned().collect();
    let (width, height) = drawing.size;
    let view_box = format!("0 0 {width} {height}");
    html! {
        <svg class="drawing-picture" width={px(width)} height={px(height)} viewBox={view_box} aria-hidden="true">
            <g>
                { for drawing.layers.iter().filter(|layer| !layer.shapes.is_empty()).map(|layer| html! {
                    <Shapes
                        key={&*layer.id}
                        name={layer.id.clone()}
                        shapes={layer.shapes.clone()}
                        scrolled={layer.scrolled}
                    />
                }) }
            </g>
            <Shapes name="hints" shapes={Rc::<[Shape]>::from(&*drawing.hints)} />
            <Shapes name="travellers" shapes={records} />
            <g class="in-flight"><Shapes name="in-flight" shapes={flying} /></g>
            <g data-lesson-label="" data-testid="tags">
                <Shapes name="labels" shapes={labels} />
                <g class="in-flight"><Shapes name="names" shapes={flying_names} /></g>
            </g>
        </svg>
    }
}
