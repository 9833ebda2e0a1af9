//! Dots, which show records in flight when there are too many to follow individually.

use crate::{Colour, Ink, Point, Shape};

/// Draws a record in flight as a dot in the colour of its key. A quiet dot is smaller and fainter, because the picture
/// highlights other records.
pub fn dot(centre: Point, colour: Colour, is_dimmed: bool) -> Shape {
    let ink = if colour == Colour::NONE {
        Ink::Soft
    } else {
        Ink::Key(colour)
    };
    let (opacity, radius) = if is_dimmed { (0.85, 2.8) } else { (1.0, 3.4) };
    ink.fill().faded(opacity).circle(centre, radius)
}
