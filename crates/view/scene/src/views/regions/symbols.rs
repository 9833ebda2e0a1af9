//! The symbols for the parts of a region.

use crate::drawing::{ConsumerLook, ProducerCard};
use crate::process::ProcessStatus;
use partitura_draw::{Ink, PathData, Point, Rect, Shape};

/// A kind of client.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Client {
    Producer,
    Consumer,
}

/// The card of a client, with its symbol and its name.
pub(super) fn client(kind: Client, rect: Rect, name: &str, font: f64, is_down: bool) -> Vec<Shape> {
    match kind {
        Client::Producer => {
            let mut card = ProducerCard::filling(rect, name, font);
            card.is_down = is_down;
            // No symptom colours the border.
            card.shapes(None)
        }
        Client::Consumer => {
            let status = if is_down {
                ProcessStatus::Crashed
            } else {
                ProcessStatus::Running
            };
            let look = ConsumerLook {
                status,
                ..ConsumerLook::several(name.to_owned())
            };
            look.card(font).shapes(rect)
        }
    }
}

/// Returns the width and the height of a client's card, given the available `height`.
pub(super) fn client_size(font: f64, height: f64) -> (f64, f64) {
    (8.0 * font, height.clamp(24.0, 2.6 * font))
}

/// A straight arrow.
pub(super) fn arrow(from: Point, to: Point, width: f64, ink: Ink) -> Shape {
    let mut path = PathData::lines(&[(from.x, from.y), (to.x, to.y)]);
    path.add_arrow(from, to, 3.0 + 1.4 * width);
    ink.stroke(width).path(path)
}
