//! The *System* view: a map of all parts of the system, and its detail views.

use super::ViewProps;
use super::drawing::{DrawingHeader, DrawingView};
use crate::board::{self, BoardTools};
use crate::components::button::button;
use crate::context::{Pace, RunContext, use_run};
use crate::dialogs::sizing;
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_run::controls::intent::Intent;
use partitura_scene::views::{DRAWN_VIEWS, DrawnView};
use yew::prelude::*;

/// The view *System* or one of its detail views, with its toolbar and, for a design, the tools of the board.
#[partitura_component::component]
pub fn SystemView(&ViewProps { side }: &ViewProps) -> Html {
    let context = use_run(Pace::Controls);
    let page = context.read();
    let view = page.layout.view;
    let is_board = board::is_open(&page);
    html! {
        <div class="drawing" data-testid={view.name()}>
            if page.has_picture_tools() {
                <DrawingHeader {side}>
                    // A mock interview has only the tools that a candidate needs.
                    if !page.is_interview() { { tools(&context, view, side) } }
                    if is_board { <p class="board-invitation">{ "Click a part to change or connect it." }</p> }
                </DrawingHeader>
            }
            <DrawingView {view} {side} />
            if is_board { <BoardTools /> }
        </div>
    }
}

/// Renders the toolbar of the *System* view: buttons that follow a record, open the detail views, and open the sizing
/// calculator.
fn tools(context: &RunContext, open: ViewId, side: Side) -> Html {
    let page = context.read();
    let world = page.run(side).focus().world();
    let detail_views = DRAWN_VIEWS
        .iter()
        .filter(|view| view.id != ViewId::System && view.id.main_view() == ViewId::System);
    // A detail view is offered if the run has something to show in it, or if it is open already.
    let detail_views = detail_views.filter(|view| view.id == open || (view.applies)(world));
    let view_button = |&DrawnView { id: view, about, .. }: &DrawnView| {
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
            .pressed(page.run(side).projections().system.trails.is_awaiting())
            .on(context.callback(|context, _| context.execute(Intent::FollowRecord)))
            .text("Follow a record")
    });
    html! {
        <>
            { follow }
            { for detail_views.map(view_button) }
            if !page.run(side).is_live() { { sizing.text("How big?") } }
        </>
    }
}
