//! The box of a process.

use super::cross_symbol;
use crate::{Ink, Point, Rect, Shape};

const CORNER: f64 = 11.0;

/// The box of a process or of a part. Its symptom colours its edge.
pub fn card(rect: Rect, is_down: bool, symptom: Option<Ink>) -> Vec<Shape> {
    if is_down {
        return dead_card(rect, Ink::Bad);
    }
    let (edge, width) = symptom.map_or((Ink::Edge, 1.0), |ink| (ink, 2.0));
    vec![Ink::Panel.fill().edged(edge, width).rect(rect, CORNER)]
}

/// The box of a process that does not run: tinted and dashed. In red it has a cross on its corner, too.
pub fn dead_card(rect: Rect, ink: Ink) -> Vec<Shape> {
    let mut shapes = vec![
        Ink::Paper.fill().rect(rect, CORNER),
        ink.fill().faded(0.11).rect(rect, CORNER),
        ink.stroke(1.8).dashed().rect(rect, CORNER),
    ];
    if ink == Ink::Bad {
        let radius = (0.3 * rect.h).min(9.0);
        shapes.extend(cross_symbol(Point::new(rect.right() - 4.0, rect.y + 4.0), radius, ink));
    }
    shapes
}

/// The place of a process that has nothing to do, or has left in good order.
pub fn empty_card(rect: Rect) -> Shape {
    Ink::Paper.fill().edged(Ink::Edge, 1.0).dashed().rect(rect, CORNER)
}
