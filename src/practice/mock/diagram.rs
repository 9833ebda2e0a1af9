//! The candidate's design as a still picture.

use crate::browser::is_phone;
use crate::practice::parts::picture;
use partitura_exam::plan_of;
use partitura_scene::design_picture::design_picture;
use yew::prelude::*;

/// The picture's width and height on a desktop, in CSS pixels. The page scales it to fit.
const DESK: (f64, f64) = (760.0, 260.0);
const PHONE: (f64, f64) = (460.0, 230.0);

#[derive(PartialEq, Properties)]
pub(super) struct DiagramProps {
    pub challenge: String,
    /// The contents of the design's file.
    pub design: String,
}

#[partitura_component::component]
pub(super) fn Diagram(DiagramProps { challenge, design }: &DiagramProps) -> Html {
    let size = if is_phone() { PHONE } else { DESK };
    let drawn = plan_of(challenge, design)
        .ok()
        .and_then(|plan| design_picture(plan, size));
    drawn.map_or_default(|drawn| picture(&drawn, "Your design"))
}
