//! A rolling restart as SVG: the track, the versions, and the operator's wrench.

use super::failover::gliding;
use crate::components::shapes::Shapes;
use crate::components::svg::text;
use partitura_draw::Point;
use partitura_scene::views::brokers::rolling::RollingLayout;
use yew::prelude::*;

/// A handle and an open jaw, in a circle with a radius of 8.
const WRENCH: &str = "M-3.8 3.8 0 0M4.6-1.7A2.7 2.7 0 1 1 1.7-4.6";

pub(super) fn rolling(rolling: &RollingLayout) -> Html {
    let operator = |(place, at): (usize, &Point)| {
        let inner = html! { <><circle r="8" /><path d={WRENCH} /></> };
        gliding(
            place.to_string(),
            classes!("operator"),
            inner,
            *at,
            2.0 * rolling.radius,
        )
    };
    html! {
        <g class="overlay" aria-hidden="true" data-testid="rolling">
            <Shapes name="rolling" shapes={rolling.shapes.clone()} />
            <g>{ for rolling.labels.iter().map(text) }</g>
            <g>{ for rolling.operators.iter().enumerate().map(operator) }</g>
        </g>
    }
}
