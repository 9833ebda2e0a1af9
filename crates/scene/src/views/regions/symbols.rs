//! The symbols for the parts of a region.

use partitura_draw::symbols::{ConsumerStatus, ConsumerSymbol, card};
use partitura_draw::{Ink, PathData, Point, Rect, Shape, symbols, text_at};

/// A kind of client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Client {
    Producer,
    Consumer,
}

/// The card of a client, with its symbol and its name.
pub(super) fn client(kind: Client, rect: Rect, name: &str, font: f64, is_down: bool) -> Vec<Shape> {
    let radius = 0.24 * rect.h.min(0.33 * rect.w);
    let ink = if is_down { Ink::Faint } else { Ink::Text };
    let centre = Point::new(rect.x + 1.7 * radius, rect.centre().y);
    let mut shapes = card(rect, is_down, None);
    match kind {
        Client::Producer => shapes.extend(symbols::producer(centre, radius, if is_down { ink } else { Ink::Soft })),
        Client::Consumer => {
            let mood = if is_down {
                ConsumerStatus::Crashed
            } else {
                ConsumerStatus::Works
            };
            shapes.extend(ConsumerSymbol::new(mood).shapes(centre, 1.2 * radius));
        }
    }
    let x = centre.x + 1.5 * radius;
    shapes.push(ink.text(text_at(x, centre.y, font, name).fit(rect.right() - x)));
    shapes
}

/// Returns the width and the height of a client's card, given the available `height`.
pub(super) fn client_size(font: f64, height: f64) -> (f64, f64) {
    let height = height.clamp(24.0, 3.1 * font);
    (0.8 * height + 5.6 * font, height)
}

/// A straight arrow.
pub(super) fn arrow(from: Point, to: Point, width: f64, ink: Ink) -> Shape {
    let mut path = PathData::lines(&[(from.x, from.y), (to.x, to.y)]);
    path.add_arrow(from, to, 3.0 + 1.4 * width);
    ink.stroke(width).path(path)
}
