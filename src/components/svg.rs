//! Plain shapes in SVG.

use partitura_draw::{Align, Label, Point, Rect};
use std::fmt::Write;
use yew::{AttrValue, Classes, Html, classes, html};

/// A length to a tenth of a pixel, without trailing zeros.
pub fn px(value: f64) -> AttrValue {
    partitura_draw::px(value).into()
}

pub fn rect(class: impl Into<Classes>, rect: &Rect, corner: f64) -> Html {
    let [x, y, width, height, rx] = [rect.x, rect.y, rect.w, rect.h, corner].map(px);
    html! { <rect class={class.into()} {x} {y} {width} {height} {rx} /> }
}

/// A rectangle with a hairline, moved by half a pixel so that the line is sharp.
pub fn outline(class: impl Into<Classes>, around: &Rect, corner: f64) -> Html {
    let whole = Rect::new(around.x.round(), around.y.round(), around.w.round(), around.h.round());
    rect(class, &whole.inset(0.5), corner)
}

/// A path; nothing if it is empty.
pub fn path(class: impl Into<Classes>, d: String) -> Html {
    if d.is_empty() {
        return Html::default();
    }
    html! { <path class={class.into()} {d} /> }
}

/// Adds a rectangle to a path: many in one element.
pub fn boxes(path: &mut String, rect: &Rect) {
    let [x, y, w, h] = [rect.x, rect.y, rect.w, rect.h].map(px);
    let _ = write!(path, "M{x} {y}h{w}v{h}h-{w}z");
}

/// The path of straight lines through the points.
pub fn polyline(points: &[Point]) -> String {
    let mut path = String::new();
    for point in points {
        let verb = if path.is_empty() { 'M' } else { 'L' };
        let _ = write!(path, "{verb}{} {}", px(point.x), px(point.y));
    }
    path
}

/// A label with the colours of `brokers.css`.
pub fn text(label: &Label) -> Html {
    let class = classes!(
        label.ink.token().trim_start_matches("--"),
        label.strong.then_some("heavy"),
        label.mono.then_some("mono"),
        label.detail.map(|detail| format!("of-{detail}"))
    );
    let anchor = match label.align {
        Align::Start => None,
        Align::Middle => Some("middle"),
        Align::End => Some("end"),
    };
    html! {
        <text {class} x={px(label.at.x)} y={px(label.at.y)} font-size={px(label.size)} text-anchor={anchor}>
            { &label.text }
        </text>
    }
}
