//! The views of a run. Each has a folder with its name on the screen, and keeps its own state there.

mod clients;
pub mod drawing;
mod flow;
mod groups;
mod keys;
mod log;
mod mark_area;
mod system;

pub use keys::{KeysView, is_key_file, open_key_file};

use crate::context::{Pace, use_run};
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_scene::marks::StepMark;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ViewProps {
    /// The side whose run is drawn. When two runs are compared, the page renders the view once for each.
    pub side: Side,
}

/// The open view of one run.
#[partitura_component::component]
pub fn Picture(&ViewProps { side }: &ViewProps) -> Html {
    let view = match use_run(Pace::Still).read().layout.view {
        // *Keys* takes the whole page. A slide shows the flow instead.
        ViewId::Keys => ViewId::Flow,
        view => view,
    };
    let picture = match view {
        // These share their elements. So a tab of the stage keeps the canvases, and knows its size at once.
        ViewId::Flow | ViewId::Brokers | ViewId::Disks => html! {
            <div class="drawing" data-testid={view.name()}>
                <drawing::DrawingView {view} {side} />
                if view == ViewId::Flow { <flow::FlowParts {side} /> }
            </div>
        },
        ViewId::Log => html! { <log::LogView {side} /> },
        ViewId::Groups => html! { <groups::GroupsView {side} /> },
        ViewId::Clients => html! { <clients::ClientsView {side} /> },
        _ => html! { <system::SystemView {side} /> },
    };
    html! { <div class="stage-frame"><SymptomDescription {side} /><StepMarks {side} /><>{ picture }</></div> }
}

/// Renders a hidden list of the open step's highlights, each with the name of its area in the picture now. Tests
/// compare the two.
#[partitura_component::component]
fn StepMarks(&ViewProps { side }: &ViewProps) -> Html {
    let shown = use_run(Pace::Picture(side)).shown(side);
    let mark = |mark: &StepMark| {
        html! { <i data-marked={mark.target.clone()} data-name={mark.name.clone()} data-label={mark.label.clone()} /> }
    };
    html! { <div hidden=true>{ for shown.pointed.marks.iter().map(mark) }</div> }
}

/// Renders the run's symptoms for screen readers. In every view, they start the picture's text description.
#[partitura_component::component]
fn SymptomDescription(&ViewProps { side }: &ViewProps) -> Html {
    let symptoms = use_run(Pace::ScreenReader).shown(side).marked_symptoms();
    html! {
        if let Some(description) = symptoms.description() {
            <p class="visually-hidden" data-testid="trouble-summary">{ description }</p>
        }
    }
}
