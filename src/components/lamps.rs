//! The lamps of the alerts, beside the brokers or the disks.

use super::button::button;
use super::shapes::Shapes;
use super::svg::text;
use partitura_engine::base::EventId;
use partitura_scene::alerts::{LampButton, LampPanel};
use yew::prelude::*;

/// The wires, for a place behind the things that they pass.
pub fn lamp_wires(panel: &LampPanel) -> Html {
    html! { <g class="overlay" aria-hidden="true"><Shapes name="lamp-wires" shapes={panel.wires.clone()} /></g> }
}

pub fn lamps(panel: &LampPanel) -> Html {
    html! {
        <g class="overlay" aria-hidden="true" data-testid="lamps">
            <Shapes name="lamps" shapes={panel.shapes.clone()} />
            { for panel.labels.iter().map(text) }
        </g>
    }
}

/// A button above each lamp that is lit. `scale` is CSS pixels for each unit of the picture.
pub fn lamp_buttons(panel: &LampPanel, scale: f64, on_why: &Callback<EventId>) -> Html {
    let one = |lamp: &LampButton| {
        let (rect, fired) = (lamp.rect, lamp.fired);
        let [left, top, width, height] = [rect.x, rect.y, rect.w, rect.h].map(|units| (units * scale).round());
        let why = button("", format!("why-{}", lamp.metric))
            .screen_only()
            .title(format!("{} Why?", lamp.words))
            .label(format!("{} Why?", lamp.words))
            .on(on_why.reform(move |_| fired));
        let style = format!("left:{left}px;top:{top}px;width:{width}px;height:{height}px");
        html! { <div key={lamp.metric} class="lamp-button" {style}>{ why.text("") }</div> }
    };
    panel.buttons.iter().map(one).collect()
}
