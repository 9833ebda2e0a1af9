//! The one component for all drawn views: a canvas, and above it the areas that can be clicked.

use super::Canvases;
use super::choose::choose;
use super::hit_areas::HitAreas;
use super::state::{ShownDrawings, use_choices};
use crate::board::{self, BoardMarks};
use crate::browser::{now_ms, prefers_reduced_motion, wake_frames};
use crate::components::printing::Printing;
use crate::context::{Pace, use_run, use_unless_seeking};
use crate::stage::SlotControls;
use crate::views::mark_area::mark_areas;
use partitura_draw::svg_elements;
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_scene::drawing::{Drawing, DrawingRequest};
use partitura_scene::style::Style;
use partitura_scene::views::DrawnView;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;
use yewdux::use_store_value;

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

/// Draws a view of one run on two canvases, one for the shapes that stand still and one for those that move. Adds the
/// hit areas, the highlights, and a description for screen readers.
#[partitura_component::component]
pub fn DrawnPicture(props: &DrawnPictureProps) -> Html {
    let side = props.side;
    let context = use_run(Pace::Picture(props.side));
    let choices = use_choices(props.is_preview);
    let canvases = context.dispatch::<Canvases>().get();
    // A new canvas fades in from the last picture on its side. A preview has no side, and so does not.
    let canvas = use_memo((), |()| canvases.add((!props.is_preview).then_some(side)));
    let is_printing = use_store_value::<Printing>().0;
    // The time and the text of this view's last description for screen readers. A playing run renews it only at
    // intervals.
    let described = use_memo(props.view, |_| RefCell::new((f64::NEG_INFINITY, AttrValue::default())));
    let on_choice = use_memo(side, |&side| {
        context.callback_of(side, move |context, choice| choose(context, side, choice))
    });
    let at_us = canvases.drawing_time_us();
    // A picture learns its size after the frame loop's turn, so the browser would show an empty canvas for one frame.
    use_effect({
        let canvas = canvas.clone();
        move || canvas.borrow_mut().paint_if_new(canvases.drawing_time_us())
    });
    let page = context.read();
    let playback = &page.playback;
    use_unless_seeking(playback, || {
        let Some(view) = DrawnView::of(props.view) else {
            return Html::default();
        };

        // Lay out the view. The animator keeps the drawing, and the frame loop paints it.
        let shown = context.shown_now(side);
        let (described_ms, description) = &mut *described.borrow_mut();
        let is_playing = playback.is_playing();
        let request = DrawingRequest {
            run: page.run(side),
            style: Style::from_playback(playback),
            shown: &shown,
            size: props.size,
            choices: &choices,
            wants_description: !is_playing || now_ms() - *described_ms >= DESCRIBED_EVERY_MS,
        };
        let mut canvas = canvas.borrow_mut();
        canvas.animator.is_motion_reduced = prefers_reduced_motion();
        let drawing = Rc::new(canvas.animator.draw(at_us, view, playback, request));
        canvas.size = drawing.size;
        let [back, front] = canvas.elements.clone();
        wake_frames();
        if request.wants_description {
            *described_ms = now_ms();
            *description = drawing.sentences.join(" ").into();
        }
        // Clicks and exports need the drawing that is on the screen.
        context.dispatch::<ShownDrawings>().get().keep(side, &drawing);
        let summary_id = match side {
            _ if props.is_preview => "live-summary",
            Side::Left => "stage-summary",
            Side::Right => "stage-summary-right",
        };
        html! {
            <div class="drawing-sheet" style={format!("width:{}px;height:{}px", drawing.size.0, drawing.size.1)}>
                <p id={summary_id} class="visually-hidden" data-testid="stage-summary">{ description.clone() }</p>
                <canvas ref={back} class="drawing-backdrop" aria-hidden="true" />
                <canvas ref={front} class="drawing-canvas" aria-hidden="true" data-testid="canvas" />
                if is_printing { { svg(&drawing) } }
                if !props.is_preview {
                    <HitAreas
                        key={props.view.name()}
                        drawing={drawing.clone()}
                        {is_playing}
                        on_choice={(*on_choice).clone()}
                        label={view.about}
                        summary={summary_id}
                    />
                }
                if !drawing.slots.is_empty() && !page.layout.is_embedded { <SlotControls slots={drawing.slots.clone()} /> }
                { mark_areas(&shown.pointed.needed_bounds(&drawing.targets)) }
                if board::is_open(&page) { <BoardMarks part_bounds={drawing.board_bounds.clone()} /> }
            </div>
        }
    })
}

/// Renders a drawing as SVG, which is sharp on paper.
fn svg(drawing: &Drawing) -> Html {
    let (width, height) = drawing.size;
    let elements = svg_elements(&drawing.still().shapes, None);
    let size = format!(r#"width="{width}" height="{height}" viewBox="0 0 {width} {height}""#);
    Html::from_html_unchecked(
        format!(r#"<svg class="drawing-picture" {size} aria-hidden="true">{elements}</svg>"#).into(),
    )
}
