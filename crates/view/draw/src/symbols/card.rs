//! The card: a rounded box that represents a process.

use super::cross_symbol;
use crate::{Ink, Point, Rect, Shape};

const CORNER: f64 = 11.0;

/// Draws the box of a process or of a component of a design. `symptom` colours the border. If `is_down`, the box is red
/// and dashed.
pub fn card(rect: Rect, is_down: bool, symptom: Option<Ink>) -> Vec<Shape> {
    if is_down {
        return dead_card(rect, Ink::Bad);
    }
    let (edge, width) = symptom.map_or((Ink::Edge, 1.0), |ink| (ink, 2.0));
    vec![Ink::Panel.fill().edged(edge, width).rect(rect, CORNER)]
}

/// Draws the tinted, dashed box of a process that is not running. With `Ink::Bad`, it also gets a cross on its corner.
pub fn dead_card(rect: Rect, ink: Ink) -> Vec<Shape> {
    let mut shapes = vec![
        Ink::Paper.fill().rect(rect, CORNER),
        ink.fill().faded(0.11).rect(rect, CORNER),
        ink.stroke(1.8).dashed().rect(rect, CORNER),
    ];
    if ink == Ink::Bad {
        let radius = (0.3 * rect.h).min(9.0);
        shapes.extend(cross_symbol(Point::new(rect.right() - 2.5, rect.y + 2.0), radius, ink));
    }
    shapes
}

/// Draws the empty, dashed box of a process that is idle or has shut down cleanly.
pub fn empty_card(rect: Rect) -> Shape {
    Ink::Paper.fill().edged(Ink::Edge, 1.0).dashed().rect(rect, CORNER)
}
