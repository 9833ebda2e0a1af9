//! Records that are too many to follow.

use crate::{Colour, Ink, Paint, Point, Shape};

/// A record in flight.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Dot {
    /// Where it is.
    pub centre: Point,
    /// The colour of its key.
    pub ink: Ink,
    /// The record is not of the story, and steps back.
    pub is_quiet: bool,
}

impl Dot {
    /// The dot of the record with that number, on a level band. It always has the same place across the band.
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

    /// How it is painted, and its radius.
    pub fn look(&self) -> (Paint, f64) {
        let (opacity, radius) = if self.is_quiet { (0.85, 2.8) } else { (1.0, 3.4) };
        (self.ink.fill().faded(opacity), radius)
    }

    /// For a picture that stands still.
    pub fn shape(&self) -> Shape {
        let (paint, radius) = self.look();
        paint.circle(self.centre, radius)
    }
}
