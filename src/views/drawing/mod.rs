//! The components shared by all drawn views. A view adds only its own buttons.

mod canvas;
mod choose;
pub mod file;
mod hit_areas;
mod pen;
mod picture;
mod state;

pub use canvas::{Canvases, use_with_picture};
pub use picture::DrawnPicture;
pub use state::{PictureChoices, use_choices};

use crate::components::size::use_size;
use crate::components::symptom_badge::symptom_badge;
use crate::context::{Pace, use_run};
use partitura_lesson::ViewId;
use partitura_run::Side;
use partitura_scene::symptom_marks::SymptomMark;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct DrawingViewProps {
    pub view: ViewId,
    pub side: Side,
}

/// A picture that fills the remaining space of its view, and scrolls if it needs more.
#[partitura_component::component]
pub fn DrawingView(&DrawingViewProps { view, side }: &DrawingViewProps) -> Html {
    let container = use_node_ref();
    let size = use_size(container.clone());
    html! {
        <div class="drawing-area" ref={container} data-picture="">
            { for size.map(|size| html! { <DrawnPicture {view} {side} {size} /> }) }
        </div>
    }
}

#[derive(PartialEq, Properties)]
pub struct DrawingHeaderProps {
    pub side: Side,
    #[prop_or_default]
    pub children: Html,
}

/// The buttons above a picture, and the worst symptom of its run.
#[partitura_component::component]
pub fn DrawingHeader(props: &DrawingHeaderProps) -> Html {
    let symptoms = use_run(Pace::Controls).shown(props.side).marked_symptoms();
    let mark = SymptomMark::from_worst(&symptoms);
    html! { <header>{ props.children.clone() }{ symptom_badge(mark.as_ref()) }</header> }
}
