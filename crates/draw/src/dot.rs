//! Dots, which show records in flight when there are too many to follow individually.

use crate::{Colour, Ink, Paint, Point, Shape};

/// A record in flight, drawn as a small dot.
#[derive(Debug, Clone, Copy, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct Dot {
    pub centre: Point,
    /// The colour of the record's key.
    pub ink: Ink,
    /// Whether the dot is drawn smaller and fainter, because the picture highlights other records.
    pub is_quiet: bool,
}

impl Dot {
    /// Creates the dot of a record on a horizontal band of the given `width`. The vertical offset from `middle` is a
    /// hash of `sequence`, so it is the same in every frame.
    pub fn on_band(middle: Point, width: f64, sequence: u32, colour: Colour, is_quiet: bool) -> Self {
        let across = f64::from(sequence.wrapping_mul(2_654_435_761) >> 16) / 65_536.0 - 0.5;
        Self {
            centre: Point::new(middle.x, middle.y + across * (width - 6.0).max(0.0)),
            ink: if colour == Colour::NONE {
                Ink::Soft
            } else {
                Ink::Key(colour)
            },
            is_quiet,
        }
    }

    /// Returns the dot's paint and radius.
    pub fn look(&self) -> (Paint, f64) {
        let (opacity, radius) = if self.is_quiet { (0.85, 2.8) } else { (1.0, 3.4) };
        (self.ink.fill().faded(opacity), radius)
    }

    /// Returns the dot as a shape, for a static picture.
    pub fn shape(&self) -> Shape {
        let (paint, radius) = self.look();
        paint.circle(self.centre, radius)
    }
}
